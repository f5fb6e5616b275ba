/*-------------------------------------------------------------------------
 *
 * references.h
 *	  The foreign keys from and to a table, with those of its partitions.
 *
 * Unlike storage/loss/foreign_keys.h, this reads the catalogs by index, so it suits a loop over
 * many tables.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_REFERENCES_H
#define CVG_REPLICATE_REFERENCES_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* A foreign key between tables that are not partitions.  They may be the same. */
typedef struct CvgReference
{
	Oid			child;
	Oid			parent;
	Oid			referred;		/* the parent, or the partition of it that the key names */
	List	   *columns;		/* the names of the referring columns */
	List	   *parent_columns;
	bool		is_required;	/* are all referring columns NOT NULL? */
	bool		cascades;		/* is it ON DELETE CASCADE? */
	bool		is_partial;		/* is it really from or to a single partition? */
} CvgReference;

/* Return the keys (CvgReference *) from a table. */
extern List *cvg_references_from(Oid relid);

/* Return the keys to a table.  One may come more than once. */
extern List *cvg_references_to(Oid relid);

#endif							/* CVG_REPLICATE_REFERENCES_H */
