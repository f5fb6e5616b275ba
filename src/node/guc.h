/*-------------------------------------------------------------------------
 *
 * guc.h
 *	  Settings; see guc.c for units and meaning.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GUC_H
#define CVG_GUC_H

#include "node/compat.h"

#include "core/members/peers.h"
#include "core/members/quorum.h"
#include "core/members/token.h"

extern char *cvg_node_name;		/* as it is in effect; see converge.auto_join */
extern bool cvg_auto_join;
extern bool cvg_exchange;
extern bool cvg_ready;
extern bool cvg_mark_origins;
extern bool cvg_legacy_literals;
extern bool cvg_compression;
extern bool cvg_fast_capture;
extern char *cvg_notify_channels;
extern char *cvg_node_database;
extern char *cvg_group_id;
extern char *cvg_accept_peers;
extern int	cvg_fanout;
extern int	cvg_heartbeat_interval_ms;
extern int64 cvg_max_clock_skew_ms;
extern int	cvg_connect_timeout_s;
extern int	cvg_deadlock_patience_ms;
extern int	cvg_max_retry_interval_ms;
extern int	cvg_pull_size_kb;
extern int	cvg_apply_batch_rows;
#define CVG_MAX_HELPERS 16
extern int	cvg_apply_helpers;
extern int	cvg_apply_rate_limit;
extern int	cvg_log_segment_size_mb;
extern int	cvg_max_hint_age_s;
extern int	cvg_max_log_size_mb;
extern bool cvg_log_conflicts;
extern int	cvg_conflict_retention_s;
extern int	cvg_tombstone_retention_s;
extern int	cvg_pack_states_after_s;
extern int	cvg_conflict_limit;
extern int	cvg_compare_interval_s;
extern bool cvg_auto_repair;
extern bool cvg_auto_resync;
extern int	cvg_repair_rate;
extern double cvg_read_repair_chance;
extern int	cvg_accept_ddl;		/* CvgAcceptDdl */
extern bool cvg_replicate_ddl;
extern int	cvg_default_state;	/* CvgStateLocation */

/* Which commands of other nodes are run here. */
typedef enum CvgAcceptDdl
{
	CVG_ACCEPT_OFF,
	CVG_ACCEPT_TABLES,
	CVG_ACCEPT_ALL
} CvgAcceptDdl;

/* Where a table has the states of its rows. */
typedef enum CvgStateLocation
{
	CVG_STATES_IN_COLUMN,
	CVG_STATES_OUTSIDE
} CvgStateLocation;

/* How much consistency a session wants. */
typedef enum CvgStalenessAction
{
	CVG_STALENESS_WAIT,			/* and fail at the timeout */
	CVG_STALENESS_ERROR,
	CVG_STALENESS_WARN
} CvgStalenessAction;

extern int	cvg_write_level;	/* CvgLevel */
extern int	cvg_read_level;		/* CvgLevel */
extern int	cvg_ddl_level;

/* The default of converge.ddl_consistency, which asks for more than one node only where needed. */
#define CVG_DDL_AUTO	(-1)
extern int	cvg_consistency_timeout_ms;
extern int	cvg_guarantees;		/* CvgGuarantee */
extern int	cvg_id_margin;
extern int	cvg_max_lag_ms;
extern int	cvg_max_staleness_ms;	/* -1: any */
extern int	cvg_staleness_action;	/* CvgStalenessAction */
extern CvgTopology cvg_topology;
extern uint32 cvg_topology_version; /* changes with the topology */

extern const char *cvg_level_name(CvgLevel level);

/* The entries of converge.peers, as in the array of cvg_peers_parse(); returns how many. */
extern int	cvg_peers_now(CvgPeerSpec **peers);

/* How to reach one of them, palloc'ed; NULL, or ERROR, if there is no such peer. */
extern char *cvg_peer_conninfo(const char *name, bool missing_ok);

extern void cvg_guc_init(void);

#endif							/* CVG_GUC_H */
