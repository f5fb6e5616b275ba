/*-------------------------------------------------------------------------
 *
 * init.h
 *	  Functions that only init.c uses: steps for utility statements, and what _PG_init calls.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_INIT_H
#define CVG_INIT_H

#include "node/compat.h"

#include "node/backend/utility.h"

extern void cvg_tools_utility(CvgUtility *u);
extern void cvg_auto_ddl_utility(CvgUtility *u);
extern void cvg_resync_utility(CvgUtility *u);
extern void cvg_keys_utility(CvgUtility *u);
extern void cvg_held_writers_utility(CvgUtility *u);
extern void cvg_statement_holds_utility(CvgUtility *u);
extern void cvg_group_utility(CvgUtility *u);
extern void cvg_guard_utility(CvgUtility *u);
extern void cvg_make_way_utility(CvgUtility *u);
extern void cvg_copy_utility(CvgUtility *u);
extern void cvg_load_utility(CvgUtility *u);
extern void cvg_statement_utility(CvgUtility *u);
extern void cvg_uncaptured_utility(CvgUtility *u);

extern void cvg_position_hook_init(void);
extern void cvg_copied_init(void);
extern void cvg_event_triggers_init(void);
extern void cvg_execstamp_init(void);
extern void cvg_statement_init(void);
extern void cvg_token_init(void);
extern void cvg_guard_init(void);
extern void cvg_group_sessions_init(void);
extern void cvg_note_handlers_init(void);
extern void cvg_turn_init(void);
extern void cvg_held_writers_init(void);
extern void cvg_statement_holds_init(void);
extern void cvg_stale_reads_init(void);
extern void cvg_own_steps_init(void);
extern void cvg_launcher_register(void);

#endif							/* CVG_INIT_H */
