/*-------------------------------------------------------------------------
 *
 * prefetch_open.h
 *	  Opening tables and decoding values for prefetching, without waits, errors or user code.
 *
 * prefetch_pages.c uses these functions to find the pages that a *batch* of coming changes will
 * need.  All calls for one batch must be made in the same memory context.
 *
 * A CvgRel is what we cache about a replicated table; its *descriptor* lists the columns in the
 * form that changes refer to, and a *codec* converts the values of one column.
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
	BlockNumber last_block;		/* the block that was requested last ... */
	bool		last_resident;	/* ... and whether it was in shared buffers */

	/* a table */
	CvgRel	   *info;			/* NULL unless apply has used it since it last changed */
	List	   *indexes;		/* of CvgPrefetchRel, once listed: those that can be searched */
	bool		listed;			/* has "indexes" been filled in? */

	/* a btree */
	BTScanInsert key;			/* template of a search key; NULL if the index cannot be searched */
	BlockNumber root;
	uint32		root_level;
} CvgPrefetchRel;

/*
 * Open a table with AccessShareLock, until cvg_prefetch_close_all().  Returns NULL if it is gone,
 * or the lock is not free.
 */
extern CvgPrefetchRel *cvg_prefetch_open_table(Oid relid);

/*
 * Open an index of a table that is open, until cvg_prefetch_close_all().  Returns NULL if it is
 * gone or locked, or is not a btree that we can search.
 */
extern CvgPrefetchRel *cvg_prefetch_open_index(Oid relid);

/* Open the indexes of a table that we can search, and return them as a list of CvgPrefetchRel. */
extern List *cvg_prefetch_indexes(CvgPrefetchRel *table);

/* Close all relations of the batch, and release their locks. */
extern void cvg_prefetch_close_all(void);

/* Forget the relations of a batch that has failed.  The abort has closed them. */
extern void cvg_prefetch_forget_all(void);

/*
 * Decode a value of an enum or a simple built-in type.  Returns false for NULL, other types and
 * invalid bytes.  Ranges and type modifiers are not checked, so the result may only be compared and
 * hashed.
 */
extern bool cvg_prefetch_decode(const CvgCodec *codec, CvgValue value, Datum *result);

/*
 * Return the leaf partition for the values of a row's key, or the table itself if it is not
 * partitioned.  The result is a heap, and has its "info".  Returns NULL if we cannot tell.
 */
extern CvgPrefetchRel *cvg_prefetch_route(CvgPrefetchRel *root, const Datum *key);

#endif							/* CVG_APPLY_PREFETCH_OPEN_H */
