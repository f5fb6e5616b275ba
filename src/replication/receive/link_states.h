/*-------------------------------------------------------------------------
 *
 * link_states.h
 *	  A snapshot of the state of our links to all peers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_LINK_STATES_H
#define CVG_RECEIVE_LINK_STATES_H

#include "node/compat.h"

#include "core/stream/links.h"
#include "node/shmem.h"

/*
 * Return a palloc'ed copy of the state of all links, for the receiver in the peer slot "asked".
 * The links are indexed like the peer slots.
 */
extern CvgLinks cvg_link_states(CvgDb *db, int asked);

#endif							/* CVG_RECEIVE_LINK_STATES_H */
