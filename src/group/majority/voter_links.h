/*-------------------------------------------------------------------------
 *
 * voter_links.h
 *	  Connections to the nodes that are asked for votes.
 *
 * Only cvg_voter_links_wait() waits, so a node that is far away, hangs or is switched off does not
 * delay the requests to the others.  A failing link raises no error; its calls get empty answers.
 * No function here may be called with CvgDb.lock held.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MAJORITY_VOTER_LINKS_H
#define CVG_MAJORITY_VOTER_LINKS_H

#include "node/compat.h"

#include "core/majority/ask.h"
#include "node/shmem.h"

typedef struct CvgVoterLinks CvgVoterLinks;

/* The identity of a request, which is passed back with its answer. */
typedef struct CvgVoterCall
{
	void	   *owner;			/* as given to cvg_voter_links_ask() */
	int			target;			/* the index of the node in CvgAsk.targets */
	int			turn;			/* CvgAsk.turn when the request was made */
} CvgVoterCall;

/* Delivers an answer, which is empty if the call has failed, and valid only during the call. */
typedef void (*CvgVoterAnswerFn) (CvgVoterCall call, CvgSlice answer);

/*
 * Create a set of links in the current memory context.  Use it either always inside a transaction
 * or always outside, and close it on all paths unless the process exits.
 */
extern CvgVoterLinks *cvg_voter_links_create(CvgDb *db, const char *application_name,
											 CvgVoterAnswerFn deliver);

/* Close all connections of a set.  Never raises an error. */
extern void cvg_voter_links_close(CvgVoterLinks *links);

/*
 * Send the current request of a question to one of its targets, other than this node.  Returns
 * false if that has to wait, because the link is connecting or carries another call.
 */
extern bool cvg_voter_links_ask(CvgVoterLinks *links, CvgAsk *ask, int target, void *owner);

/* Go on connecting, and deliver the answers that have arrived. */
extern void cvg_voter_links_poll(CvgVoterLinks *links);

/* Wait until there is something to poll, the latch is set, or cvg_boot_clock() reaches "until". */
extern void cvg_voter_links_wait(CvgVoterLinks *links, int64 until);

/*
 * Is a connection to one of these nodes being opened, with no failure since its last answer?
 * With "streaming", only nodes count that our receiver is connected to.
 */
extern bool cvg_voter_links_opening(CvgVoterLinks *links, const CvgElectorate *nodes,
									bool streaming);

/* Return how many microseconds a quorum of these nodes has lately taken to answer. */
extern int64 cvg_voter_links_latency(CvgVoterLinks *links, const CvgElectorate *nodes);

/* Return sentences that say which of these nodes could not be asked, and why; palloc'ed. */
extern char *cvg_voter_links_problems(CvgVoterLinks *links, const CvgElectorate *nodes);

#endif							/* CVG_MAJORITY_VOTER_LINKS_H */
