/*-------------------------------------------------------------------------
 *
 * ask_peers.h
 *	  What replicate() asks the peers before it locks the tables.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_ASK_PEERS_H
#define CVG_API_REPLICATE_ASK_PEERS_H

#include "compat.h"

#include "core/base/buf.h"
#include "core/gossip/peers.h"
#include "core/gossip/wire.h"
#include "nodes/pg_list.h"
#include "utils/relcache.h"

/* The configured peers (CvgPeerSpec *), or NIL if we must not contact them now. */
extern List *cvg_peers_to_ask(void);

/* A request for converge.holds(); what is one of CVG_ASK_*. */
extern CvgSlice cvg_table_question(uint8 what, List *relids);

/* The answer is empty if the peer is too old, or if it cannot be asked; then *error is set. */
extern CvgSlice cvg_ask_about_tables(const CvgPeerSpec *peer, CvgSlice request, ErrorData **error);

/* The peers' converge.own_facts, as a JSON array.  For one that cannot be asked, a NOTICE says what stays unknown. */
extern char *cvg_ask_about_peers(const char *unknown);

/* How the peers identify the rows of a table. */
typedef struct CvgPeerKey
{
	const char *columns;		/* of the key; NULL if no peer has named one */
	const char *keyless;		/* a peer that replicates it without a key, or NULL */
	bool		has_rows;		/* does such a peer have rows? */
} CvgPeerKey;

/* Ask them, if the table has no primary key and is not replicated here; and answer such a question. */
extern CvgPeerKey cvg_ask_key(Oid relid);
extern void cvg_tell_key(Oid relid, bool has_rows, CvgBuf *out);

/* The unique index to use as the key; InvalidOid if rows are identified by their birth. */
extern Oid	cvg_other_key(Relation rel, const CvgPeerKey *peers);

/* Ask for the past of those tables that were never replicated here; and answer for one table, or InvalidOid. */
typedef struct CvgPasts CvgPasts;
extern CvgPasts *cvg_past_ask(List *relids);
extern void cvg_past_tell(Oid relid, CvgBuf *out);

/* Take over what the peers said of a table, once it is replicated.  pasts may be NULL. */
extern void cvg_past_take(const CvgPasts *pasts, Oid relid);

#endif							/* CVG_API_REPLICATE_ASK_PEERS_H */
