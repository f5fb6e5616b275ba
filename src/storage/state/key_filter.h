/*-------------------------------------------------------------------------
 *
 * key_filter.h
 *	  Filters in shared memory that say which keys one of our tables cannot have.
 *
 * Every write to a replicated row would have to search converge.tombstones (deleted rows) or
 * converge.states (the metadata of rows) for its key, and mostly finds nothing.  A filter is a
 * bitmap, like a Bloom filter with one hash function, that spares most of these searches.
 * tombstone/filter.c and state_filter.c each use one filter.  The functions are described in
 * key_filter.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_KEY_FILTER_H
#define CVG_STATE_KEY_FILTER_H

#include "node/compat.h"

#include "node/shmem.h"

/* Each database has these filters. */
typedef enum CvgKeyFilter
{
	CVG_FILTER_TOMBSTONES,		/* storage/tombstone/filter.c */
	CVG_FILTER_SINGLES,			/* storage/state/state_filter.c */
	CVG_NUM_FILTERS
} CvgKeyFilter;

/* Opens one of the tables with AccessShareLock. */
typedef Relation (*CvgFilterOpenFn) (int table);

/* Adds the keys in one block of a table, uncommitted ones included, and returns their number. */
typedef int64 (*CvgFilterBlockFn) (CvgDb *db, Relation rel, BlockNumber block,
								   BufferAccessStrategy strategy);

/*
 * The recipe for building a filter from its tables, and the progress of the manager's current
 * build.
 */
typedef struct CvgFilterBuild
{
	CvgKeyFilter filter;
	int			ntables;		/* number of tables that have the keys */
	CvgFilterOpenFn open_table;
	CvgFilterBlockFn add_block;

	/* private */
	uint64		version;		/* of the filter when the build began; 0 if none is running */
	int			table;			/* index of the table that is being read */
	Oid			file;			/* its file number */
	BlockNumber next;			/* the next block to read */
	BlockNumber end;			/* blocks from here on need not be read */
	int64		cost;			/* keys and blocks that were read */
} CvgFilterBuild;

extern CvgDbArea cvg_key_filters_area;

extern uint32 cvg_key_filter_bit(Oid relid, int64 keyhash, uint32 nbits);
extern void cvg_key_filter_add(CvgDb *db, CvgKeyFilter filter, Oid relid, int64 keyhash);
extern bool cvg_key_filter_excludes(CvgDb *db, CvgKeyFilter filter, Oid relid, int64 keyhash);
extern void cvg_key_filter_missed(CvgDb *db, CvgKeyFilter filter);
extern uint64 cvg_key_filter_version(CvgDb *db, CvgKeyFilter filter);
extern void cvg_key_filter_distrust(CvgDb *db, CvgKeyFilter filter);
extern void cvg_key_filter_tend(CvgDb *db, CvgFilterBuild *build);

#endif							/* CVG_STATE_KEY_FILTER_H */
