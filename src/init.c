/*-------------------------------------------------------------------------
 *
 * init.c
 *	  Loading of the library.
 *
 * Everything that works in the background needs shared_preload_libraries.  If the library is loaded
 * later, it offers its types, records strategies and checks its settings; whatever needs more
 * raises an error (cvg_require_preload).  That is also so while pg_upgrade runs the server: the
 * catalogs are incomplete, and nothing of ours acts (cvg_extension_exists() returns false).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/setup/setup.h"
#include "init.h"
#include "leader/leader.h"
#include "node/catalog/change_quarantine.h"
#include "node/guc.h"
#include "node/peer/inbound.h"
#include "node/peer/join_options.h"
#include "node/shmem.h"
#include "node/shmem/absence.h"
#include "node/shmem/activity.h"
#include "node/shmem/join_state.h"
#include "node/shmem/late_snapshots.h"
#include "node/shmem/lead.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/own_past.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/read_repairs.h"
#include "node/shmem/refreshes.h"
#include "node/shmem/renumbering.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/rights_wishes.h"
#include "node/shmem/stamps.h"
#include "node/shmem/stuck_entry.h"
#include "node/shmem/turn_state.h"
#include "node/shmem/view_waits.h"
#include "node/sql/db_settings.h"
#include "node/sql/user_settings.h"
#include "replication/branch/standby.h"
#include "replication/reports/duplicates.h"
#include "schema/ids/ids.h"
#include "schema/replicate/replicate.h"
#include "shards/worker.h"
#include "steps.h"
#include "storage/log/commit_wait.h"
#include "storage/log/open_spills.h"
#include "storage/log/ownlog.h"
#include "storage/log/throttle.h"
#include "storage/merge/crdt_column.h"
#include "storage/quarantine/quarantine.h"
#include "storage/state/key_filter.h"
#include "storage/tombstone/tombstone.h"

/* 18: name and version of a module can be asked for. */
#ifdef PG_MODULE_MAGIC_EXT
PG_MODULE_MAGIC_EXT(.name = "pg_converge", .version = CVG_VERSION);
#else
PG_MODULE_MAGIC;
#endif

extern PGDLLEXPORT void _PG_init(void);

/* Shared state of modules that have nothing else to set up. */
static CvgDbArea *const db_areas[] = {
	&cvg_asking_area, &cvg_commits_area, &cvg_join_area, &cvg_manager_area, &cvg_members_area,
	&cvg_member_clocks_area,
	&cvg_origins_area, &cvg_ownlog_area, &cvg_past_area, &cvg_peers_area, &cvg_quarantine_area,
	&cvg_read_repairs_area, &cvg_stamps_area, &cvg_turn_area, &cvg_key_filters_area,
	&cvg_activity_area, &cvg_renumbering_area, &cvg_refreshes_area, &cvg_wishes_area,
	&cvg_view_waits_area, &cvg_standby_area, &cvg_lags_area, &cvg_lead_area,
	&cvg_job_takers_area
};

void
_PG_init(void)
{
	bool		whole = process_shared_preload_libraries_in_progress && !IsBinaryUpgrade;

	cvg_token_init();
	cvg_absence_define();
	cvg_clients_define();
	cvg_leader_define();
	cvg_join_options_define();
	cvg_guc_init();
	cvg_user_settings_init();
	cvg_steps_install(whole);
	if (!whole)
		return;

	for (int i = 0; i < lengthof(db_areas); i++)
		cvg_db_area_add(db_areas[i]);
	cvg_stuck_init();
	cvg_open_spills_init();
	cvg_duplicates_init();
	cvg_inbound_init();
	cvg_change_quarantine_init();
	cvg_deleters_init();
	cvg_shelves_init(cvg_grave_written);
	cvg_reach_init();
	cvg_throttle_init();
	cvg_dot_source_init();
	cvg_ids_init();
	cvg_note_handlers_init();
	cvg_db_settings_init();
	cvg_leader_init();
	cvg_shards_init();
	cvg_launcher_register();
}
