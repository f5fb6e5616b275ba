/*-------------------------------------------------------------------------
 *
 * init.c
 *	  Loading of the library.
 *
 * Everything that works in the background needs shared_preload_libraries.  If the library is loaded
 * later, it offers only its types and checks its settings; whatever needs more raises an error
 * (cvg_require_preload).  That is also so while pg_upgrade runs the server: the catalogs are
 * incomplete, and nothing of ours acts (cvg_extension_exists() returns false).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/majority/unique_values.h"
#include "group/members/duplicates.h"
#include "init.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/dump.h"
#include "node/catalog/user_settings.h"
#include "node/guc.h"
#include "node/peer/inbound.h"
#include "node/shmem.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/own_past.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/read_repairs.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/saved_stamps.h"
#include "node/shmem/stamps.h"
#include "node/shmem/stuck_entry.h"
#include "node/shmem/turn_state.h"
#include "schema/ids/ids.h"
#include "schema/replicate/replicate.h"
#include "storage/log/commit_wait.h"
#include "storage/log/open_spills.h"
#include "storage/log/ownlog.h"
#include "storage/log/throttle.h"
#include "storage/log/xactlog.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/crdt_column.h"
#include "storage/table/states.h"
#include "storage/tombstone/tombstone.h"
#include "upgrade/legacy/transfer.h"

/* 18: name and version of a module can be asked for. */
#ifdef PG_MODULE_MAGIC_EXT
PG_MODULE_MAGIC_EXT(.name = "pg_converge", .version = CVG_VERSION);
#else
PG_MODULE_MAGIC;
#endif

extern PGDLLEXPORT void _PG_init(void);

/* The steps that a utility statement goes through.  The first sees it first, and sees its end last. */
static const CvgUtilityStep utility_steps[] = {
	cvg_group_utility,			/* picks up settings; lets peers dump the schema */
	cvg_tools_utility,			/* adapts statements of pg_dump and other tools */
	cvg_held_writers_utility,	/* waits for migrations of other nodes */
	cvg_statement_holds_utility,	/* has other nodes hold what a migration locks */
	cvg_auto_ddl_utility,		/* sends DDL to the other nodes */
	cvg_resync_utility,			/* adapts commands that a resync runs before its rows */
	cvg_ids_utility,			/* follows commands that move a sequence */
	cvg_keys_utility,			/* follows commands that change a key */
	cvg_guard_utility,			/* refuses what would put the log out of order */
	cvg_copy_utility,			/* COPY means no column of ours */
	cvg_uncaptured_utility,		/* warns of writes that stay here */
	cvg_make_way_utility,		/* for DROP DATABASE and the like */
	cvg_statement_utility,		/* waits for what it must see */
	cvg_dump_utility,			/* labels in dumps */
	cvg_ids_copy_utility,		/* keeps the defaults of COPY in the id share */
	cvg_load_utility,			/* does COPY FROM itself */
	NULL
};

/* The utility steps when only the data types are needed. */
static const CvgUtilityStep types_only_steps[] = {cvg_dump_utility, NULL};

/* Shared state of modules that have nothing else to set up. */
static CvgDbArea *const db_areas[] = {
	&cvg_asking_area, &cvg_commits_area, &cvg_join_area, &cvg_manager_area, &cvg_members_area,
	&cvg_origins_area, &cvg_ownlog_area, &cvg_past_area, &cvg_peers_area, &cvg_quarantine_area,
	&cvg_read_repairs_area, &cvg_stamps_area, &cvg_turn_area
};

void
_PG_init(void)
{
	bool		whole = process_shared_preload_libraries_in_progress && !IsBinaryUpgrade;

	cvg_token_init();
	cvg_guc_init();
	cvg_user_settings_init();
	cvg_utility_init(whole ? utility_steps : types_only_steps);
	if (!whole)
		return;

	cvg_shmem_init();
	cvg_saved_stamps_init();
	for (int i = 0; i < lengthof(db_areas); i++)
		cvg_db_area_add(db_areas[i]);
	cvg_stuck_init();
	cvg_open_spills_init();
	cvg_duplicates_init();
	cvg_transfer_init();
	cvg_inbound_init();
	cvg_change_quarantine_init();
	cvg_places_init();			/* before the next one */
	cvg_turn_init();			/* likewise */
	cvg_xactlog_init();
	cvg_deleters_init();
	cvg_states_init();
	cvg_shelves_init(cvg_grave_written);	/* the later one hears of the commit first, before there is a seq */
	RegisterSubXactCallback(cvg_graves_subxact, NULL);
	cvg_reach_init();
	cvg_throttle_init();
	cvg_statement_init();
	cvg_execstamp_init();
	cvg_guard_init();
	cvg_copied_init();
	cvg_dot_source_init();
	cvg_position_hook_init();
	cvg_held_writers_init();
	cvg_statement_holds_init();
	cvg_stale_reads_init();
	cvg_ids_init();
	cvg_event_triggers_init();
	cvg_note_handlers_init();
	cvg_own_steps_init();
	cvg_group_sessions_init();	/* last, so that the other hooks see new settings */
	cvg_launcher_register();
}
