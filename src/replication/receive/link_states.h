/*-------------------------------------------------------------------------
 *
 * link_states.h
 *	  The state of all links, from which core/stream/links.h decides whom to ask for what.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_LINK_STATES_H
#define CVG_RECEIVE_LINK_STATES_H

#include "node/compat.h"

#include "core/stream/links.h"
#include "node/shmem.h"

/* As the receiver in slot "asked" sees them.  Takes db->lock; allocates in the current context. */
extern CvgLinks cvg_link_states(CvgDb *db, int asked);

#endif							/* CVG_RECEIVE_LINK_STATES_H */
