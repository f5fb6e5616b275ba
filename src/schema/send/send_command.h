/*-------------------------------------------------------------------------
 *
 * send_command.h
 *	  Whether a command that runs here is sent to the other nodes, stays here, or is refused.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_SEND_COMMAND_H
#define CVG_SCHEMA_SEND_SEND_COMMAND_H

#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"

/* A command that is running in this session. */
typedef struct CvgOutgoing
{
	Node	   *stmt;
	const char *text;
	Oid			role;			/* that has issued it, */
	CvgCommand	session;		/* with these settings */
	TimestampTz began;			/* the transaction that it began in */
	bool		is_explicit;	/* from execute_ddl() */
	bool		as_owner;		/* other nodes can run it as the owner of a replicated table */
	bool		barred;			/* else they would need a superuser, and this node has not
								 * consented */
	bool		gives_table;	/* a replicated table gets another owner */
	bool		named;			/* statements of its kind name their targets */
	List	   *targets;		/* those that other nodes have, too */
	List	   *sources;		/* see cvg_statement_sources() */
	CvgEffects	effects;
	List	   *touches;
	uint64		definitions;	/* cvg_history_changes() before it ran */
	bool		decided;
	const char *id;				/* set once it is sent */
	const char *why_local;		/* set if it stays here; empty if that goes without saying */
	const char *objection;		/* set if it is sent, but some node will not run it */
	const char *hint;
	CvgSought  *unverified;		/* an object that it uses, and that some node may lack */
} CvgOutgoing;

/* The innermost such command, or NULL. */
extern CvgOutgoing *cvg_outgoing;

/*
 * Its stages, for issue_command.c.  Before it runs: look at it, which returns whether it is sent
 * first, and then send it if so.  Meanwhile, if need be: decide now.  Afterwards: verify the
 * outcome, and tell the user.
 */
extern bool cvg_outgoing_examine(CvgOutgoing *c);
extern void cvg_outgoing_begin(CvgOutgoing *c);
extern void cvg_outgoing_decide(CvgOutgoing *c);
extern void cvg_outgoing_finish(CvgOutgoing *c);

/* Is it a CREATE TABLE AS? */
extern bool cvg_copies_rows(Node *stmt);

/* Is a command running that was issued here, under converge.replicate_ddl or by execute_ddl()? */
extern bool cvg_command_is_issued(void);

/* Is the running command one for all nodes, as far as is known yet? */
extern bool cvg_command_may_be_sent(void);

/* Has the running command been sent, and will the other nodes run it? */
extern bool cvg_command_is_sent(void);

/*
 * Called when the running command has created a table, before it is replicated; "wanted" is what
 * the table's schema asks for on this node.  Returns whether to replicate the table, which for
 * another node's command is what that node did.
 */
extern bool cvg_command_made_table(Oid relid, bool wanted);

#endif							/* CVG_SCHEMA_SEND_SEND_COMMAND_H */
