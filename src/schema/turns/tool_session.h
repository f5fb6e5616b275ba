/*-------------------------------------------------------------------------
 *
 * tool_session.h
 *	  What this session has read and committed, as far as that tells a migration tool.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_TOOL_SESSION_H
#define CVG_TURNS_TOOL_SESSION_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* No tool waits for so long between reading its versions, running a step and recording it. */
#define CVG_TOOL_PAUSE_MS	600000

/* Note that the session reads a version table, or one that is no tool's. */
extern void cvg_tool_reads_versions(Oid relid);
extern void cvg_tool_reads_other(void);

/* What is known of this session, before its present transaction. */
typedef struct CvgToolSession
{
	Oid			versions;		/* the version table that it has last read or recorded in, or 0 */
	bool		is_untouched;	/* it has read no table of the application, and has no step */
	bool		has_just_looked;	/* it has lately used "versions", and no other table since */
	bool		has_open_step;	/* it has since committed what may be a step, or announced one */
	bool		has_begun;		/* it has lately recorded on a side that may not deploy */
} CvgToolSession;

/* Return that. */
extern CvgToolSession cvg_tool_session(void);

/*
 * May a transaction that does nothing but record in this table be for a step that has committed, in
 * any session of this node?
 */
extern bool cvg_tool_may_follow_step(Oid versions);

/* A migration that is about to commit. */
typedef struct CvgToolCommit
{
	Oid			recorded;		/* the version table that it records in, or 0 */
	bool		only_records;	/* it does nothing else */
	bool		only_tools_tables;	/* it has no command, and no rows of other tables */
	List	   *reshaped;		/* OIDs of the schemas whose tables it changes */
	bool		is_apart;		/* it has gone on without some node */
	bool		may_not_deploy; /* it records on a side that may not deploy */
} CvgToolCommit;

/* Remember this transaction, if it commits. */
extern void cvg_tool_commits(CvgToolCommit commit);

#endif							/* CVG_TURNS_TOOL_SESSION_H */
