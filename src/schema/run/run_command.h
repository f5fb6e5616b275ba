/*-------------------------------------------------------------------------
 *
 * run_command.h
 *	  Running replicated commands (node/catalog/commands.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_RUN_COMMAND_H
#define CVG_SCHEMA_RUN_RUN_COMMAND_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "nodes/parsenodes.h"

struct CvgRecord;

/* ---- command_text.c ---- */

/* What the issuing node did with the table that a command creates. */
typedef enum CvgNewTable
{
	CVG_NEW_TABLE_UNSAID,		/* each node follows its own converge.replicate_schema() */
	CVG_NEW_TABLE_REPLICATED,
	CVG_NEW_TABLE_LOCAL
} CvgNewTable;

/* This session's settings that the meaning of a command depends on, palloc'ed. */
extern void cvg_command_settings(char **settings, CvgNewTable new_table);

/* Record in a command's settings which time "now" has meant for its issuer. */
extern void cvg_command_set_time(CvgCommand *command, TimestampTz time);

/* May the text have a literal, such as 'now', whose value depends on the time? */
extern bool cvg_names_the_time(const char *text);

/* Return the time that "now" means in a received command: the issuer's, or this transaction's. */
extern TimestampTz cvg_command_time(const CvgCommand *command, Node *stmt);

/* Set the time that now() returns in the current transaction.  Returns the former one. */
extern TimestampTz cvg_set_transaction_time(TimestampTz time);

/* What a command's settings say about its new table. */
extern CvgNewTable cvg_command_says_of_table(const CvgCommand *command);

/* ERROR unless the text is a single command, of a kind that can be sent. */
extern RawStmt *cvg_command_parse(const char *text);

/*
 * A hash of what a command means in this session: its search path and its words, whatever their
 * spacing, case and comments.  All nodes and releases compute the same.
 */
extern uint64 cvg_command_digest(const char *text);

/*
 * Adopt the settings of the session that issued the command.  Undo with AtEOXact_GUC(false,
 * result).
 */
extern int	cvg_command_enter(const CvgCommand *command);

typedef enum CvgEdited
{
	CVG_EDITED_NOTHING,			/* run it as it is */
	CVG_EDITED_SOME,			/* run the changed statement instead of the text */
	CVG_EDITED_AWAY				/* nothing is left to be done */
} CvgEdited;

/* Prepare the statement of another node's command.  Called with the command's role and settings. */
typedef CvgEdited (*CvgEditFn) (RawStmt *raw, void *arg);

/* ---- run_command.c ---- */

/* Does it say CONCURRENTLY? */
extern bool cvg_command_is_concurrent(Node *stmt);

/* Run it as the current role, in this transaction; CONCURRENTLY is ignored. */
extern void cvg_command_execute(const char *text, RawStmt *raw);

/*
 * Run another node's command with the privileges that it may have here.  accept is a value of
 * converge.accept_ddl; ERROR if that does not allow the command.
 */
extern void cvg_command_run(const CvgCommand *command, int accept);

/* Likewise, after its statement has been edited. */
extern void cvg_command_run_edited(const CvgCommand *command, int accept, CvgEditFn edit,
								   void *arg);

/* Likewise, if the record of its migration may not be stored yet. */
extern void cvg_command_run_recorded(const CvgCommand *command, const struct CvgRecord *record,
									 int accept, CvgEditFn edit, void *arg);

/* Does converge.accept_ddl allow the command, and is there a role to run it as? */
extern bool cvg_command_is_accepted(const CvgCommand *command);

/*
 * The text to record for its failure.  If what it creates exists, this says whether that differs.
 */
extern char *cvg_command_describe_error(const CvgCommand *command, const ErrorData *error);

/* Record its result; error is NULL on success. */
extern void cvg_command_record(const CvgCommand *command, const char *error);

/* Is the error transient, such as a lock conflict or a full disk? */
extern bool cvg_command_may_retry(const ErrorData *error);

/* Is another node's command running? */
extern bool cvg_command_is_foreign(void);

/* What such a command says about the table that it creates. */
extern CvgNewTable cvg_command_new_table(void);

/* For such a command: defer some work on a table, once, until the rest of its entry is applied. */
extern void cvg_command_leave(void (*work) (Oid relid), Oid relid);

/* How much work is deferred; and forget what has been added since there was so much. */
extern int	cvg_command_left(void);
extern void cvg_command_take_back(int count);

/* Do the deferred work, and return the OIDs of its tables. */
extern List *cvg_command_finish(void);

/* The error of the last command that failed in this transaction, or NULL. */
extern const char *cvg_command_failure(void);

#endif							/* CVG_SCHEMA_RUN_RUN_COMMAND_H */
