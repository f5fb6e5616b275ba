/*-------------------------------------------------------------------------
 *
 * handed_moves.h
 *	  Mending the moves of which a branch hands in one half (core/copy/lost_moves.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_HANDED_MOVES_H
#define CVG_APPLY_HANDED_MOVES_H

#include "node/compat.h"

#include "replication/apply/apply_int.h"

/* At the end of an entry, leave one live version of each row that was noted in ap->handed. */
extern void cvg_mend_handed_moves(CvgApply *ap);

#endif							/* CVG_APPLY_HANDED_MOVES_H */
