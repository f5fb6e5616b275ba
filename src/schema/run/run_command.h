/*-------------------------------------------------------------------------
 *
 * run_command.h
 *	  Parsing and running replicated DDL commands (node/catalog/commands.h).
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
	CVG_NEW_TABLE_LOCAL,
	CVG_NEW_TABLE_UNSTABLE		/* replicated, in spite of cvg_has_unstable_key() */
} CvgNewTable;

/*
 * Fill an array of CVG_COMMAND_SETTINGS strings with this session's settings that the meaning of a
 * command depends on.  The strings are palloc'ed.
 */
extern void cvg_command_settings(char **settings, CvgNewTable new_table);

/* Record in a command's settings which time "now" has meant for its issuer. */
extern void cvg_command_set_time(CvgCommand *command, TimestampTz time);

/* May the text have a literal, such as 'now', whose value depends on the time? */
extern bool cvg_names_the_time(const char *text);

/* Return the time that "now" means in a received command: the issuer's, or this transaction's. */
extern TimestampTz cvg_command_time(const CvgCommand *command, Node *stmt);

/* Set the time that now() returns in the current transaction.  Returns the former one. */
extern TimestampTz cvg_set_transaction_time(TimestampTz time);

/* Return what the issuing node did with the table that a command creates. */
extern CvgNewTable cvg_command_new_table_setting(const CvgCommand *command);

/* Parse a command.  ERROR unless the text is one statement, of a kind that can be replicated. */
extern RawStmt *cvg_command_parse(const char *text);

/*
 * Return a hash of this session's search path and the tokens of a command, regardless of spacing,
 * case and comments.  All nodes and releases compute the same value.
 */
extern uint64 cvg_command_digest(const char *text);

/* Return a copy of a command that has the further settings from its migration's record. */
extern CvgCommand *cvg_command_with(const CvgCommand *command, List *settings);

/*
 * Adopt the settings of the session that issued the command.  Undo with AtEOXact_GUC(false,
 * result).
 */
extern int	cvg_command_enter(const CvgCommand *command);

/* What a CvgEditFn has done to a statement. */
typedef enum CvgEdited
{
	CVG_EDITED_NOTHING,			/* run it as it is */
	CVG_EDITED_SOME,			/* run the changed statement instead of the text */
	CVG_EDITED_AWAY				/* nothing is left to be done */
} CvgEdited;

/* Adapts the statement of a received command.  Called with the command's role and settings. */
typedef CvgEdited (*CvgEditFn) (RawStmt *raw, void *arg);

/* ---- run_command.c ---- */

/* Is the statement a CREATE INDEX, DROP INDEX or DETACH PARTITION with CONCURRENTLY? */
extern bool cvg_command_is_concurrent(Node *stmt);

/* Return the partition that a statement detaches, or InvalidOid.  Takes no lock. */
extern Oid	cvg_detached_by(const Node *stmt);

/* Is the statement a REFRESH MATERIALIZED VIEW CONCURRENTLY?  That one has a single transaction. */
extern bool cvg_is_concurrent_refresh(const Node *stmt);

/*
 * Run a command as the current role, in this transaction, without sending it or what it runs in
 * turn.  raw is the parsed text; "changed" says that it was edited, and so has to be run in place
 * of the text.  CONCURRENTLY is ignored.
 */
extern void cvg_command_execute(const char *text, RawStmt *raw, bool changed);

/*
 * Run another node's command with the privileges that it may have here.  accept is a value of
 * converge.accept_ddl; ERROR if that does not allow the command.
 */
extern void cvg_command_run(const CvgCommand *command, int accept);

/* Run a received command as cvg_command_run() does, after edit(raw, arg) has adapted it. */
extern void cvg_command_run_edited(const CvgCommand *command, int accept, CvgEditFn edit,
								   void *arg);

/*
 * Run a received command as cvg_command_run_edited() does, given the record of its migration, which
 * may not be stored yet.  If record is NULL, the stored one is used.  edit may be NULL.
 */
extern void cvg_command_run_recorded(const CvgCommand *command, const struct CvgRecord *record,
									 int accept, CvgEditFn edit, void *arg);

/*
 * Does converge.accept_ddl allow the command, and is there a role to run it as?  ERROR if that
 * cannot be found out now, for example because a table is locked.
 */
extern bool cvg_command_is_accepted(const CvgCommand *command);

/*
 * Return the text to record for a failed command.  If the table or column that it creates exists
 * already, the text also says whether the two definitions differ.
 */
extern char *cvg_command_describe_error(const CvgCommand *command, const ErrorData *error);

/* Store the result of a received command, and log a failure.  error is NULL on success. */
extern void cvg_command_record(const CvgCommand *command, const char *error);

/* Is the error transient, such as a lock conflict or a full disk? */
extern bool cvg_command_may_retry(const ErrorData *error);

/* Make a received command the running one, for the next functions.  record may be NULL. */
extern void cvg_command_begins(const CvgCommand *command, const struct CvgRecord *record);

/* A received command that is being run. */
typedef struct CvgRunning
{
	const char *id;				/* NULL if it runs in the background, and commits as it goes */
	const struct CvgRecord *record; /* of its migration; NULL to look that up */
	bool		is_concurrent;	/* it was issued with CONCURRENTLY */
} CvgRunning;

/* Return the running one. */
extern CvgRunning cvg_command_running(void);

/* Return what the issuer of the running command did with the table that it creates or detaches. */
extern CvgNewTable cvg_command_new_table(void);

/*
 * Return the timestamp after which the issuer of the running received command had no write of this
 * node.  It is PG_INT64_MAX unless the command has come with its migration's record.
 */
extern CvgStamp cvg_command_had_until(void);

/*
 * Defer work(relid) until the rest of the running command's source transaction has been applied.  A
 * repeated request for the same work and table is ignored.
 */
extern void cvg_command_defer(void (*work) (Oid relid), Oid relid);

/* Return the OIDs of the tables for which this work is deferred. */
extern List *cvg_command_deferred_tables(void (*work) (Oid relid));

/* Return the number of deferred calls, for cvg_command_discard_deferred(). */
extern int	cvg_command_deferred_count(void);

/* Discard all but the first "count" deferred calls, after a command was rolled back. */
extern void cvg_command_discard_deferred(int count);

/* Do the deferred work, and return the OIDs of its tables. */
extern List *cvg_command_run_deferred(void);

#endif							/* CVG_SCHEMA_RUN_RUN_COMMAND_H */
