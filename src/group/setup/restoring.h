/*-------------------------------------------------------------------------
 *
 * restoring.h
 *	  Following a session that restores a dump.
 *
 * restoring.c has the rules.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_RESTORING_H
#define CVG_SETUP_RESTORING_H

#include "node/compat.h"

/* Is this session restoring a dump, for whose end converge.auto_join waits? */
extern bool cvg_restores_candidate(void);

#endif							/* CVG_SETUP_RESTORING_H */
