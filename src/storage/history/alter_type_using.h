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

/* Does a cast between these base types leave the text of each value as it is? */
extern bool cvg_cast_keeps_text(Oid from, Oid to);

/*
 * Can an ALTER COLUMN TYPE change values in a way that descriptors would not show?  They have only
 * the name of a type.  So it can if it rounds or truncates by a type modifier, or goes back to a
 * type that the column has had.  Such a conversion is *hidden*, and has to give the column its next
 * number.  False unless the table is replicated.  Needs no lock.
 */
extern bool cvg_conversion_is_hidden(Oid relid, const AlterTableCmd *cmd);

/* AlterTableCmd.num in another node's ALTER COLUMN TYPE that has given a new number there. */
#define CVG_NUMBERS_ANEW	1

/*
 * Examine an ALTER COLUMN TYPE on a replicated table before it runs, and keep its conversion for
 * cvg_using_text().  With "anew", the column gets its next number in any case.  The caller holds
 * AccessExclusiveLock.
 *
 * ERROR if there are other members, and values from nodes that still have the old type could not be
 * converted in the same way.
 */
extern void cvg_using_examine(Oid relid, const AlterTableCmd *cmd, bool anew);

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
