/*-------------------------------------------------------------------------
 *
 * alter_type_using.h
 *	  How ALTER COLUMN TYPE turned old values into new ones.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ALTER_TYPE_USING_H
#define CVG_ALTER_TYPE_USING_H

#include "node/compat.h"

#include "node/catalog/history.h"
#include "nodes/parsenodes.h"

/* Forget the expressions noted for the previous command, which may have failed. */
extern void cvg_using_forget(void);

/*
 * Call before a column of a replicated table changes its type.  ERROR if values from nodes that
 * still have the old type could not be converted in the same way.
 */
extern void cvg_using_look(Oid relid, const AlterTableCmd *cmd);

/*
 * The text to record for the current command's conversion of a column; NULL if it is a plain cast.
 * *anew is set if it computes different values, so that the column counts as a new one.
 */
extern char *cvg_using_text(Oid relid, AttrNumber attnum, bool *anew);

/*
 * Vet a text that a peer has recorded.  If it calls anything but pure built-in functions, the
 * result cannot be applied.
 */
extern char *cvg_using_of_peer(const char *text);

/*
 * Apply a recorded expression to the result of another; NULL if that is impossible.  *settings is
 * set to those it ran with, for cvg_using_enter().
 */
extern Node *cvg_using_apply(const CvgPastColumn *step, Node *value, const char **settings);

/* Adopt that session's time zone and styles.  Undo with cvg_codec_leave(result). */
extern int	cvg_using_enter(const char *settings);

/* Parse an expression without analyzing it. */
extern Node *cvg_parse_expression(const char *text);

/* The parameter $id. */
extern Node *cvg_make_param(int id, Oid type, int32 typmod, Oid collation);

/*
 * Might an analyzed expression give a different result on another node, or at another time?  A tree
 * walker.
 */
extern bool cvg_differs_by_node(Node *node, void *context);

#endif							/* CVG_ALTER_TYPE_USING_H */
