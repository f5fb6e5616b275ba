/*-------------------------------------------------------------------------
 *
 * init.h
 *	  Functions that only _PG_init() calls, and whose files have no header.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_INIT_H
#define CVG_INIT_H

#include "node/compat.h"

extern void cvg_token_init(void);
extern void cvg_note_handlers_init(void);
extern void cvg_launcher_register(void);

#endif							/* CVG_INIT_H */
