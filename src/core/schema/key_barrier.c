/*-------------------------------------------------------------------------
 *
 * key_barrier.c
 *	  The barrier that lets all nodes change the key of a table at the same point.
 *
 * key_barrier.h explains the protocol and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/key_barrier.h"

bool
cvg_key_answer_allows(CvgKeyAnswer answer, bool needs_table)
{
	return answer == CVG_KEY_HELD || (answer == CVG_KEY_NO_TABLE && !needs_table);
}

bool
cvg_key_member_is_excused(CvgStamp heard_at, CvgStamp created_at)
{
	return created_at != 0 && heard_at < created_at;
}

bool
cvg_key_hold_is_over(CvgStamp hold, CvgStamp horizon, bool is_member)
{
	return !is_member || horizon >= hold;
}

bool
cvg_key_hold_binds(CvgStamp hold, CvgStamp own)
{
	/* the node of a later barrier is held by ours, so it cannot change the key before we end */
	return own == 0 || hold <= own;
}
