/*-------------------------------------------------------------------------
 *
 * foreign_keys.h
 *	  Listing the foreign keys that refer to a table or to any of its partitions.
 *
 * Concurrent writes on different nodes can leave rows that refer to a deleted row.
 * deleted_parents.c and the repair functions in api/mend use these descriptions to build queries
 * that find such rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_FOREIGN_KEYS_H
#define CVG_LOSS_FOREIGN_KEYS_H

#include "node/compat.h"

/* One column of a foreign key.  The attribute numbers are those of the root tables. */
typedef struct CvgKeyPair
{
	AttrNumber	referring;
	AttrNumber	referred;
	const char *equals;			/* the operator, as OPERATOR(schema.name) */
	bool		as_text;		/* the referring column holds the value's text */
} CvgKeyPair;

/*
 * A foreign key.  It may be declared on a partition or refer to one, but rows are always read and
 * written through the roots of the partition trees.
 */
typedef struct CvgForeignKey
{
	Oid			id;				/* of the constraint */
	Oid			child;			/* the root of the referring table */
	Oid			parent;			/* the root of the referenced table */
	Oid			declared_on;	/* "child", or one of its partitions */
	Oid			declared_to;	/* "parent", or one of its partitions */
	List	   *pairs;			/* of CvgKeyPair */
} CvgForeignKey;

/* Return the CvgForeignKeys that refer to a table, which must not be a partition. */
extern List *cvg_foreign_keys_to(Oid parent);

/* Return the root of a partition's tree, or the table itself if it is no partition. */
extern Oid	cvg_root_table(Oid relid);

/* Return an operator as OPERATOR(schema.name), which does not depend on search_path. */
extern const char *cvg_qualified_operator(Oid operator);

/* Return the equality operator of a type's default operator class, as OPERATOR(schema.name). */
extern const char *cvg_equals_operator(Oid type);

#endif							/* CVG_LOSS_FOREIGN_KEYS_H */
