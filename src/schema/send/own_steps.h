/*-------------------------------------------------------------------------
 *
 * own_steps.h
 *	  Collecting the DDL commands that this transaction sends, for the record written at its commit.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_OWN_STEPS_H
#define CVG_SCHEMA_SEND_OWN_STEPS_H

#include "node/compat.h"

#include "schema/notes/record.h"

/* Add a command that was sent under this id to the transaction's steps. */
extern void cvg_step_sent(const char *id, const char *text);

/* Say that the last step is a concurrent refresh, and which writes were visible when it began. */
extern void cvg_step_is_concurrent_refresh(CvgSlice seen);

/* Set the touches (CvgTouch *) of the step that was added with this id.  The list is copied. */
extern void cvg_step_touched(const char *id, List *touches);

/* Say that the step with this id is a CREATE TABLE AS that has filled this table. */
extern void cvg_step_has_copied(const char *id, Oid relid);

/* Has a step of this transaction made a table that way? */
extern bool cvg_steps_copy_into(Oid relid);

/* Say that the step with this id has created this table with LIKE, as for a future partition. */
extern void cvg_step_has_created_like(const char *id, Oid relid);

/* Has a step of this transaction created a table that way? */
extern bool cvg_steps_create_like(Oid relid);

/* Return the touches (CvgTouch *) of all steps of this transaction. */
extern List *cvg_steps_touches(void);

/* Has a step of this transaction added a column of this name to the table? */
extern bool cvg_steps_add_column(Oid relid, const char *column);

/*
 * Has a step of this transaction added or changed one of these columns (String) of the table, or
 * dropped any?  NIL stands for all columns.
 */
extern bool cvg_steps_alter_columns(Oid relid, List *columns);

/* Add details to a step, besides the server's settings, which it has.  They are copied. */
extern void cvg_step_add_details(const char *id, const CvgStepDetails *details);

/* Return the name of a member without which this transaction's migration goes on, or NULL. */
extern const char *cvg_steps_passed_over(void);

#endif							/* CVG_SCHEMA_SEND_OWN_STEPS_H */
