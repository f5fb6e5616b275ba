/*-------------------------------------------------------------------------
 *
 * map.h
 *	  The bucket of a shard key, and the shard map, which says which group owns each bucket.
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

/* The number of buckets, which is also the modulus of a router's partitions.  It never changes. */
#define CVG_BUCKETS			256
#define CVG_ANY_BUCKET		(-1)

/* What the C code needs of the type converge.shard_map.  Shards are numbered from 1. */
typedef struct CvgShardMap
{
	int			this_shard;
	Datum		names;			/* text[], in the memory context of the call that read the map */
	TimestampTz stored_at;
	bool		paused;			/* nobody may write to the moving buckets */
	uint8		owner[CVG_BUCKETS];
	bool		moving[CVG_BUCKETS];
} CvgShardMap;

/* Return the bytes that stand for a key, and its bucket.  Keys of other types raise an error. */
extern CvgSlice cvg_shard_key_bytes(Datum key, Oid type);
extern int	cvg_shard_key_bucket(Datum key, Oid type);

/* Read the newest map that a snapshot shows, or raise an error if this node has none. */
extern void cvg_shard_map_read(Snapshot snapshot, CvgShardMap *map);

/*
 * Read the newest committed map.  If writes to the bucket are paused and may_wait is true, first
 * wait a few seconds for the pause to end.  The move might be waiting for the caller's locks, so
 * only a transaction that has none may wait.
 */
extern void cvg_shard_map_await(int bucket, bool may_wait, CvgShardMap *map);

/* Return the name of the shard that owns a bucket. */
extern char *cvg_shard_owner_name(const CvgShardMap *map, int bucket);

/* Raise error 40001 unless this node's group owns the bucket. */
extern void cvg_shard_require_owner(const CvgShardMap *map, int bucket);

/* Open a table of CVG_SHARD_SCHEMA whose first columns have these types, or return NULL. */
extern Relation cvg_shard_table_open(const char *name, Oid type1, Oid type2, LOCKMODE mode);

#endif							/* CVG_SHARDS_MAP_H */
