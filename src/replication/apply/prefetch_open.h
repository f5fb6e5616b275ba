/*-------------------------------------------------------------------------
 *
 * prefetch_open.h
 *	  Open tables and read values for prefetching, without waits, errors or user code.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_PREFETCH_OPEN_H
#define CVG_APPLY_PREFETCH_OPEN_H

#include "node/compat.h"

#include "access/nbtree.h"
#include "storage/table/relinfo.h"

/* A table or index that is open for one batch of prefetches. */
typedef struct CvgPrefetchRel
{
	Oid			relid;
	Relation	rel;			/* NULL if it is locked or gone */
	BlockNumber last_block;		/* of the latest request ... */
	bool		last_resident;	/* ... and whether it was in shared buffers */

	/* a table */
	CvgRel	   *info;			/* NULL unless apply has used it since it last changed */
	List	   *indexes;		/* of CvgPrefetchRel, once listed: those that can be searched */
	bool		listed;

	/* a btree */
	BTScanInsert key;			/* without values; NULL if the index cannot be searched */
	BlockNumber root;
	uint32		root_level;
} CvgPrefetchRel;

/*
 * Open a table or a btree with AccessShareLock until cvg_prefetch_close_all().  They return NULL
 * rather than wait.  All calls of a batch are made in the same memory context.
 */
extern CvgPrefetchRel *cvg_prefetch_open_table(Oid relid);
extern CvgPrefetchRel *cvg_prefetch_open_index(Oid relid);
extern List *cvg_prefetch_indexes(CvgPrefetchRel *table);

/* Release the locks.  After an error the abort does that, and only the second call is needed. */
extern void cvg_prefetch_close_all(void);
extern void cvg_prefetch_forget_all(void);

/* Decode an enum or a simple built-in type; false for NULL, other types and invalid bytes. */
extern bool cvg_prefetch_decode(const CvgCodec *codec, CvgValue value, Datum *result);

/* The leaf partition of a key, or the table itself if it is a plain one; NULL if unknown. */
extern CvgPrefetchRel *cvg_prefetch_route(CvgPrefetchRel *root, const Datum *key);

#endif							/* CVG_APPLY_PREFETCH_OPEN_H */
