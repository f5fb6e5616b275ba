/*-------------------------------------------------------------------------
 *
 * auto_join_state.h
 *	  What converge.auto_join asks for on this server, and how far that is, in shared memory.
 *
 * The *wish* is the node name and the peers that the server's configuration has, and the database
 * that they concern.  A process in that database cannot read them from its own settings once
 * create_group() or join_group() has stored others for the database.  So the launcher, which is in
 * no database, publishes them here.  There is one wish for a server.
 *
 * All functions take a lock of their own, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_AUTO_JOIN_STATE_H
#define CVG_SHMEM_AUTO_JOIN_STATE_H

#include "node/compat.h"

#include "core/members/founding.h"
#include "node/shmem.h"
#include "storage/dsm.h"

#define CVG_WISH_PEERS_LEN	32768
#define CVG_WISH_TEXT_LEN	2048

/* What the server's configuration asks for. */
typedef struct CvgWish
{
	char	   *database;		/* "" if it asks for nothing */
	char	   *name;			/* converge.node_name */
	char	   *accept_peers;	/* converge.accept_peers */
	char	   *peers_text;		/* converge.peers */
	int			npeers;			/* its items; not needed for cvg_wish_publish() */
	CvgPeerSpec *peers;
	bool		name_is_new;	/* the server was started with another name, or without a wish */
} CvgWish;

/* How the latest attempt to fulfill the wish has ended. */
typedef enum CvgJoinOutcome
{
	CVG_OUTCOME_WAITS,			/* or it has not ended, or was killed */
	CVG_OUTCOME_FAILED,
	CVG_OUTCOME_DONE
} CvgJoinOutcome;

/* Why the database is no member yet, in the words of converge.check(). */
typedef struct CvgJoinStatus
{
	char		finding[CVG_WISH_TEXT_LEN]; /* "" if nothing is known */
	char		cause[CVG_WISH_TEXT_LEN];	/* sentences that may name hosts and files; or "" */
	char		hint[CVG_WISH_TEXT_LEN];
} CvgJoinStatus;

/* A member of a group that has a node of this database's name, and has called us as that node. */
typedef struct CvgCaller
{
	char		name[CVG_NAME_LEN];
	char		location[MAXPGPATH];	/* "" if it has none that converge.accept_peers allows */
	int			rivalry;		/* 0 if we had no group; negative if its group is the older one */
	Oid			dboid;			/* the database that it has called, */
	TimestampTz at;				/* and when */
} CvgCaller;

/* Set up the shared memory, and return whether it is new. */
extern bool cvg_wish_attach(void);

/*
 * Replace the wish, whose texts must fit.  "elsewhere" is a sentence that says why
 * converge.auto_join does nothing in other databases.
 */
extern void cvg_wish_publish(const CvgWish *wish, const char *elsewhere);

/* Return a number that changes with cvg_wish_publish(), which may follow a reload with a delay. */
extern uint32 cvg_wish_version(void);

/* Return the sentence "elsewhere" of cvg_wish_publish(). */
extern char *cvg_wish_elsewhere(void);

/* Return the wish if it concerns this database, or else NULL.  Needs a transaction. */
extern CvgWish *cvg_wish(void);

/* Return the hosts that the node is to accept, by default those of create_group(). */
static inline const char *
cvg_wished_hosts(const CvgWish *wish)
{
	return wish->accept_peers[0] != '\0' ? wish->accept_peers : "caller";
}

/* Return the address that a wish, which may be NULL, has for a node; NULL if it has none. */
extern char *cvg_wished_address(const CvgWish *wish, const char *name);

/*
 * Say that this process is about to found or join a group, or with CVG_CANDIDACY_FREE that it no
 * longer is.
 */
extern void cvg_intent_set(CvgCandidacy intent);

/* Return what cvg_intent_set() has last been given. */
extern CvgCandidacy cvg_intent(void);

/* Replace the outcome, and return the former one. */
extern CvgJoinOutcome cvg_join_outcome_swap(CvgJoinOutcome outcome);

/* Replace the status, and return whether that changes it. */
extern bool cvg_join_status_set(const char *finding, const char *cause, const char *hint);

/* Return a copy of the status. */
extern CvgJoinStatus *cvg_join_status(void);

/* Record what an inbound node has reported about itself. */
extern void cvg_inbound_candidate_note(const CvgCandidate *node);

/* Fill in what the inbound node of this name has lately reported, if it has. */
extern void cvg_inbound_candidate_get(CvgCandidate *node);

/* Forget all reports of inbound nodes, which are about to join. */
extern void cvg_inbound_candidates_forget(void);

/*
 * The *source* is the inbound peer through which this database is joining right now.  It offers its
 * spare connection here, because the database has no peer slots yet (node/peer/inbound.c).
 */

/* Name the source, or with "" say that there is none any more. */
extern void cvg_source_set(const char *peer);

/* Is this peer the source? */
extern bool cvg_is_source(const char *peer);

/* Offer the queues of a connection that this peer has opened, if it is the source. */
extern void cvg_source_offer(const char *peer, dsm_handle segment);

/* Is the offer of this process still there? */
extern bool cvg_source_is_offered(void);

/* Take the offer, if there is one and this peer is the source.  Its relay may have exited. */
extern bool cvg_source_take(const char *peer, dsm_handle *segment);

/* Record a call, in place of an earlier one of that node to that database. */
extern void cvg_caller_note(const CvgCaller *caller);

/* Return the callers (CvgCaller *) of this database that have not stopped calling. */
extern List *cvg_callers(void);

#endif							/* CVG_SHMEM_AUTO_JOIN_STATE_H */
