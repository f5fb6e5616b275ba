/*-------------------------------------------------------------------------
 *
 * map.h
 *	  The bucket of a shard key, and the shard map, which says which group owns each bucket.
 *
 * A *shard* is a group of nodes, and a *bucket* is the hash of a row's shard key, modulo 256.  A
 * *move* gives some buckets to another shard, and *pauses* their writers for its last step.  Each
 * change of the map is stored as a new version.  A *router* is a partitioned table that sends
 * statements to the shards that own their rows (router.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHARDS_MAP_H
#define CVG_SHARDS_MAP_H

#include "node/compat.h"

#include "datatype/timestamp.h"
#include "utils/snapshot.h"

/* The schema with the tables of a shard; nodes.sql creates them. */
#define CVG_SHARD_SCHEMA	"converge_shards"

/* The trigger that makes a table a sharded one.  Its UPDATE OF clause names the shard key. */
#define CVG_TRIGGER_SHARD_KEY	"!converge_shard_key"

/* The number of buckets, which is also the modulus of a router's partitions.  It never changes. */
#define CVG_BUCKETS			256
#define CVG_ANY_BUCKET		(-1)

/* What the C code needs of the type converge.shard_map.  Shards are numbered from 1. */
typedef struct CvgShardMap
{
	int			this_shard;		/* the shard of this node */
	Datum		names;			/* text[], in the memory context of the call that read the map */
	TimestampTz stored_at;		/* when this version was stored */
	bool		paused;			/* nobody may write to the moving buckets */
	bool		disputed;		/* nothing moves, but a newer map gives the "moving" buckets to
								 * another shard */
	uint8		owner[CVG_BUCKETS]; /* the shard of each bucket */
	bool		moving[CVG_BUCKETS];	/* is the bucket part of an unfinished move? */
} CvgShardMap;

/* Return the canonical bytes of a key, and its bucket.  ERROR if the type cannot be a shard key. */
extern CvgSlice cvg_shard_key_bytes(Datum key, Oid type);
extern int	cvg_shard_key_bucket(Datum key, Oid type);

/* Return the shard key column of a table; ERROR if it has none. */
extern bool cvg_is_sharded(Oid relid);
extern Form_pg_attribute cvg_shard_key_column(Relation rel);

/* Return the connection string of this node's shard, or NULL if it is in none. */
extern char *cvg_shard_map_conninfo(void);

/*
 * Fill *map with the newest map that a snapshot shows; with InvalidSnapshot, the newest committed
 * one.  ERROR if this node has none.
 */
extern void cvg_shard_map_read(Snapshot snapshot, CvgShardMap *map);

/*
 * Fill *map with the newest committed map.  If writes to the bucket (to any, for CVG_ANY_BUCKET)
 * are paused and may_wait is true, first wait a few seconds for the pause to end.  The move might
 * be waiting for the caller's locks, so only a transaction that has none may wait.
 */
extern void cvg_shard_map_await(int bucket, bool may_wait, CvgShardMap *map);

/* Return the name of the shard that owns a bucket. */
extern char *cvg_shard_owner_name(const CvgShardMap *map, int bucket);

/* Raise an error if the bucket is disputed. */
extern void cvg_shard_require_undisputed(const CvgShardMap *map, int bucket);

/* Raise error 40001 unless this node's group owns the bucket. */
extern void cvg_shard_require_owner(const CvgShardMap *map, int bucket);

/*
 * Open a table of CVG_SHARD_SCHEMA, or return NULL if it does not exist.  ERROR unless its first
 * two columns have these types.
 */
extern Relation cvg_shard_table_open(const char *name, Oid type1, Oid type2, LOCKMODE mode);

#endif							/* CVG_SHARDS_MAP_H */
