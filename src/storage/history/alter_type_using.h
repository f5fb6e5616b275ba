/*-------------------------------------------------------------------------
 *
 * alter_type_using.h
 *	  Recording how ALTER COLUMN TYPE has converted a column, and repeating that conversion.
 *
 * The "history" of a table records the former names and types of its columns; a CvgPastColumn is
 * one such record.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_ALTER_TYPE_USING_H
#define CVG_HISTORY_ALTER_TYPE_USING_H

#include "node/compat.h"

#include "node/catalog/history.h"
#include "nodes/parsenodes.h"

/* Forget the conversions that cvg_using_examine() has kept, whose command has ended or failed. */
extern void cvg_using_forget(void);

/*
 * Examine an ALTER COLUMN TYPE on a replicated table before it runs, and keep its conversion for
 * cvg_using_text().  The caller holds AccessExclusiveLock.
 *
 * ERROR if there are other members, and values from nodes that still have the old type could not be
 * converted in the same way.
 */
extern void cvg_using_examine(Oid relid, const AlterTableCmd *cmd);

/*
 * Return the text to store in the history for the current command's conversion of a column, or NULL
 * if none is needed, as for a plain cast.  *anew is set if the conversion computes different
 * values, so that the column counts as a new column (core/schema/columns.h).
 */
extern char *cvg_using_text(Oid relid, AttrNumber attnum, bool *anew);

/*
 * Does an expression call a function that is volatile or not built in, which a peer must not make
 * us call?  This is an expression tree walker; context is not used.
 */
extern bool cvg_calls_unsafe_function(Node *node, void *context);

/*
 * Return a copy of a conversion that a peer has recorded, if it is safe to run here.  If it calls a
 * function that is volatile or not built in, return a placeholder that cvg_using_apply() rejects.
 */
extern char *cvg_using_of_peer(const char *text);

/*
 * Return an expression that applies the conversion in a history record to the expression "value",
 * or NULL if its types do not fit.  *settings is set to the settings under which the conversion
 * ran, for cvg_using_enter().
 */
extern Node *cvg_using_apply(const CvgPastColumn *step, Node *value, const char **settings);

/*
 * Set the time zone and styles that cvg_using_apply() has returned, or only our standard settings
 * if "settings" is NULL.  Undo this by passing the result to cvg_codec_leave().
 */
extern int	cvg_using_enter(const char *settings);

/* Return the raw parse tree of an SQL expression. */
extern Node *cvg_parse_expression(const char *text);

/* Return a Param node for the external parameter $id. */
extern Node *cvg_make_param(int id, Oid type, int32 typmod, Oid collation);

/*
 * Might an analyzed expression return a different result on another node, or at another time?  This
 * is an expression tree walker; context is not used.
 */
extern bool cvg_differs_by_node(Node *node, void *context);

#endif							/* CVG_HISTORY_ALTER_TYPE_USING_H */
