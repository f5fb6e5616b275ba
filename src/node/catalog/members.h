/*-------------------------------------------------------------------------
 *
 * members.h
 *	  What we store about other nodes: converge.members, former_members, peer_state and peer_facts.
 *
 * While the server runs, most of this is in shared memory (group/members/reports.h).  Unless noted
 * otherwise, call these functions inside cvg_sql_begin(); results live until cvg_sql_end().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_MEMBERS_H
#define CVG_CATALOG_MEMBERS_H

#include "node/compat.h"

#include "core/base/base.h"
#include "datatype/timestamp.h"

/* A node that we have heard of. */
typedef struct CvgMemberRow
{
	const char *node_name;
	const char *replica_id;		/* the latest */
	bool		forgotten;
} CvgMemberRow;

extern CvgMemberRow *cvg_member_rows(uint64 *n);

/*
 * Any session may write.  A removed member stays removed until it has another replica id, so a
 * writer takes the lock before it reads that id in shared memory: it might put an older one back
 * otherwise.
 */
extern void cvg_member_rows_lock(void);
extern void cvg_member_row_write(const CvgMemberRow *member);

/*
 * A member's former replica id, for which the log is still kept
 * (group/members/former_incarnations.c).
 */
typedef struct CvgFormerRow
{
	const char *replica_id;
	const char *node_name;
	CvgSlice	progress;		/* a clock */
	TimestampTz since;
} CvgFormerRow;

extern CvgFormerRow *cvg_former_rows(uint64 *n);

/* Replace all rows.  Needs SPI. */
extern void cvg_former_rows_write(const CvgFormerRow *rows, int n);

/* The names (char *) of paused peers.  Any session may call the second function. */
extern List *cvg_peer_state_paused(void);
extern void cvg_peer_state_write(const char *peer, bool paused);

/*
 * Store what a peer reported about itself (group/members/facts.c), given as jsonb text.  Needs SPI.
 */
extern void cvg_peer_facts_write(const char *node_name, const char *about);

/* Did a peer that has not been forgotten replicate a table of this name when it last reported? */
extern bool cvg_peer_facts_have_table(const char *node_name, Oid relid);

/*
 * The definitions of our replicated tables, as jsonb text that lives until the next call.  Needs
 * SPI.
 */
extern const char *cvg_own_definitions(void);

#endif							/* CVG_CATALOG_MEMBERS_H */
