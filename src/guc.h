/*-------------------------------------------------------------------------
 *
 * guc.h
 *	  Settings; see guc.c for units and meaning.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GUC_H
#define CVG_GUC_H

#include "compat.h"

#include "core/gossip/peers.h"

extern char *cvg_node_name;
extern bool cvg_exchange;
extern bool cvg_ready;
extern bool cvg_mark_origins;
extern char *cvg_notify_channels;
extern char *cvg_node_database;
extern int	cvg_heartbeat_interval_ms;
extern int	cvg_max_clock_skew_ms;
extern int	cvg_connect_timeout_s;
extern int	cvg_max_retry_interval_ms;
extern int	cvg_pull_size_kb;
extern int	cvg_apply_batch_rows;
extern int	cvg_apply_rate_limit;
extern int	cvg_log_segment_size_mb;
extern int	cvg_max_hint_age_s;
extern int	cvg_max_log_size_mb;
extern bool cvg_log_conflicts;
extern int	cvg_conflict_retention_s;
extern int	cvg_tombstone_retention_s;
extern int	cvg_conflict_limit;
extern int	cvg_compare_interval_s;
extern bool cvg_auto_repair;
extern int	cvg_repair_rate;
extern double cvg_read_repair_chance;
extern int	cvg_accept_ddl;		/* CvgAcceptDdl */
extern bool cvg_replicate_ddl;
extern int	cvg_default_state;	/* CvgStatePlace */

/* Which commands of other nodes are run here. */
typedef enum CvgAcceptDdl
{
	CVG_ACCEPT_OFF,
	CVG_ACCEPT_TABLES,
	CVG_ACCEPT_ALL
} CvgAcceptDdl;

/* Where a table has the states of its rows. */
typedef enum CvgStatePlace
{
	CVG_STATES_IN_COLUMN,
	CVG_STATES_OUTSIDE
} CvgStatePlace;

/* The entries of converge.peers, as in the array of cvg_peers_parse(); returns how many. */
extern int	cvg_peers_now(CvgPeerSpec **peers);

/* How to reach one of them, palloc'ed; NULL, or ERROR, if there is no such peer. */
extern char *cvg_peer_conninfo(const char *name, bool missing_ok);

extern void cvg_guc_init(void);

#endif							/* CVG_GUC_H */
