/*-------------------------------------------------------------------------
 *
 * facts.h
 *	  What a receiver asks its peer now and then.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_FACTS_H
#define CVG_GROUP_FACTS_H

#include "compat.h"

#include "peer/conn.h"
#include "shmem.h"

/* Of one connection; zero at its start. */
typedef struct CvgAsked
{
	bool		has_versions;	/* the peer has the function, and it is prepared */
	bool		has_facts;
	TimestampTz versions_at;
} CvgAsked;

/* Ask what is due.  Call between two requests, outside of a transaction; scratch is reset. */
extern void cvg_ask_about_peer(CvgConn *conn, CvgDb *db, CvgPeerSlot *peer, CvgAsked *asked, MemoryContext scratch);

#endif							/* CVG_GROUP_FACTS_H */
