/*-------------------------------------------------------------------------
 *
 * send_command.h
 *	  Deciding whether a DDL command is sent to the other nodes, stays on this node, or is refused.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_SEND_COMMAND_H
#define CVG_SCHEMA_SEND_SEND_COMMAND_H

#include "schema/notes/record.h"
#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"

/* A command that is running in this session, and may be sent. */
typedef struct CvgOutgoing
{
	Node	   *stmt;
	const char *text;			/* the text to send; it may have been rewritten */
	Oid			role;			/* the issuing role */
	CvgCommand	session;		/* only its settings are set: those of the issuer */
	TimestampTz	began;			/* start time of the transaction that it began in */
	bool		is_explicit;	/* from execute_ddl() */
	bool		as_owner;		/* other nodes can run it as the owner of a replicated table */
	bool		barred;			/* other nodes would have to run it as a superuser, and
								 * converge.accept_superuser_ddl is off */
	const char *shared_change;	/* if barred, the result of cvg_changes_application() */
	bool		gives_table;	/* a replicated table gets another owner */
	bool		keeps_partition;	/* it detaches a partition, which stays replicated */
	bool		named;			/* statements of its kind name their targets */
	List	   *targets;		/* the objects it names that other nodes may have, too */
	bool		replaces;		/* it is the CREATE OR REPLACE of such an object */
	List	   *sources;		/* see cvg_statement_sources() */
	CvgEffects	effects;		/* what it has created, altered and dropped so far */
	List	   *touches;		/* CvgTouch *, for the record of its migration */
	CvgStepDetails details;		/* likewise; of the settings only the custom ones */
	List	   *removed_partitions; /* private to unreturned_rows.c */
	uint64		definitions;	/* cvg_history_changes() before it ran */
	bool		decided;		/* has the decision by its effects been made? */
	const char *id;				/* set once it is sent */
	const char *why_local;		/* set if it stays here; "" if that needs no NOTICE */
	const char *objection;		/* set if it is sent, but some node will not run it */
	const char *hint;			/* for the message about why_local or objection */
	CvgSought  *unverified;		/* an object that it uses, and that some node may lack */
} CvgOutgoing;

/* The innermost running command that may be sent, or NULL. */
extern CvgOutgoing *cvg_outgoing;

/* While this is set, a command that would stay here for want of consent is refused with it. */
extern const char *cvg_barred_refusal_hint;

/*
 * Stage 1, before the command runs: look up its targets, and find out whether it stays local or has
 * to be refused.  Returns true if it is to be sent before it runs.
 */
extern bool cvg_outgoing_examine(CvgOutgoing *c);

/* Stage 2, before the command runs: send it, if it has to be sent first. */
extern void cvg_outgoing_begin(CvgOutgoing *c);

/* Send, keep local or refuse the command by its effects so far.  Only the first call counts. */
extern void cvg_outgoing_decide(CvgOutgoing *c);

/*
 * Stage 3, after the command has run: decide if that is still open, record what it has affected,
 * and tell the user if it does not run everywhere.  ERROR if it must, but cannot.
 */
extern void cvg_outgoing_finish(CvgOutgoing *c);

/* Is the statement a CREATE TABLE AS? */
extern bool cvg_copies_rows(Node *stmt);

/* Is a command running that was issued here, under converge.replicate_ddl or by execute_ddl()? */
extern bool cvg_command_is_issued(void);

/*
 * Does the running command come from another node?  It may run in the background, or by run_ddl().
 */
extern bool cvg_command_is_received(void);

/* Is the running command one for all nodes, as far as is known yet? */
extern bool cvg_command_may_be_sent(void);

/* Has the running command been sent, and will the other nodes run it? */
extern bool cvg_command_is_sent(void);

/*
 * Return whether to replicate a table that the running command has just created.  "wanted" is what
 * the table's schema asks for on this node; for another node's command, that node's choice counts.
 * A command of this session is sent now, ahead of the table's rows.
 */
extern bool cvg_command_made_table(Oid relid, bool wanted);

/* Return the CREATE TABLE AS or CREATE MATERIALIZED VIEW inside an EXPLAIN, or else stmt. */
extern Node *cvg_effective_statement(Node *stmt);

#endif							/* CVG_SCHEMA_SEND_SEND_COMMAND_H */
