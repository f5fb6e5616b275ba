/*-------------------------------------------------------------------------
 *
 * arming.c
 *	  The variables of arming.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/arming.h"

/* The transaction in which a session starts has to find out whether the client is a router. */
int			cvg_armed = CVG_ON_SHARDS;
int			cvg_armed_lastingly = 0;

#ifdef USE_ASSERT_CHECKING
bool		cvg_step_is_unarmed = false;
#endif
