/*-------------------------------------------------------------------------
 *
 * columns.h
 *	  Matching the columns of another definition of a table to ours.
 *
 * A change names its columns as they were on its node when it was written, in a *descriptor*.  Our
 * table may have been altered since, or not yet.  So every node keeps a history of each table's
 * columns, its *past*, with a record for each state that a column has had (node/catalog/history.c).
 * Apply looks up the columns of a descriptor in that history (storage/history/translate.c).
 *
 * Columns that have had the same name are told apart by a *number*: the first to have the name is
 * 1, and one that gets it later, by being added or renamed, is 2.  A column whose values were
 * recomputed, as by ALTER COLUMN TYPE ... USING price * 100, counts as a new one that continues the
 * old one's values.  So does one that was cast in a way that its type would not show, such as back
 * to a type that it has had (storage/history/alter_type_using.h).  Nodes that run the same commands
 * on a table arrive at the same numbers.
 *
 * In all functions, "past" has the npast records of one table, in any order.
 *
 * The id of a column's unit is a hash of its name and number.  The columns of a column group share
 * one.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_COLUMNS_H
#define CVG_CORE_SCHEMA_COLUMNS_H

#include "core/log/entry.h"

/* A record in the history of a table: what one column has been since some time. */
typedef struct CvgPastColumn
{
	int16		attnum;			/* identifies the column across renames */
	CvgSlice	name;			/* empty if the column was dropped */
	CvgSlice	type_name;
	uint32		unit;			/* its id in row states; 0 for a key or generated column */
	int			number;			/* 0: recorded before columns had numbers */
	CvgStamp	since;			/* when this record began to apply, by this node's clock */
	CvgSlice	fill;			/* the value that existing rows got, encoded as in a change; empty
								 * if unknown */
	char	   *derived;		/* or else the expression that computed each row's value; or NULL */
} CvgPastColumn;

/* How "derived" ends in a later record of a column if its values were only cast. */
#define CVG_ONLY_CAST	" /* cast */"

/* Return the earliest record of a column, or NULL. */
extern const CvgPastColumn *cvg_past_first(const CvgPastColumn *past, int npast, int attnum);

/* Return the latest record of a column, or NULL. */
extern const CvgPastColumn *cvg_past_last(const CvgPastColumn *past, int npast, int attnum);

/* Return the record of the same column that follows "after", or NULL. */
extern const CvgPastColumn *cvg_past_next(const CvgPastColumn *past, int npast,
										  const CvgPastColumn *after);

/* Return the time of the table's earliest record, or PG_INT64_MAX if there is none. */
extern CvgStamp cvg_past_began(const CvgPastColumn *past, int npast);

/*
 * Return the number of the column "attnum", which is called "name" now.  That is the number which
 * it had under this name before.  It is the next free one if the column never had the name, or if
 * its values have been recomputed since, or are being recomputed now ("anew").
 */
extern int	cvg_past_next_number(const CvgPastColumn *past, int npast, int attnum, CvgSlice name,
								 bool anew);

/*
 * Return the unit, the id in row states, of a column that is in no column group.  Columns that have
 * had the same name get different units, so a row state never confuses them.  Only those recorded
 * without numbers share one.
 */
extern uint32 cvg_past_unit(const CvgPastColumn *past, int npast, int attnum, CvgSlice name);

/*
 * Match the columns of another definition to ours: set then[i] to our record of its i-th column, or
 * to NULL if we never had that column.
 *
 * If our table ever had exactly that definition, the records are those of the latest such moment.
 * Otherwise the nodes have altered it in different orders, and each column is matched by name and
 * number.
 */
extern void cvg_past_find(const CvgPastColumn *past, int npast, const CvgDescriptor *theirs,
						  const CvgPastColumn **then);

/*
 * Did our table have the key of this definition at some time before its key last changed?  Only the
 * set of key columns is compared, since their order is not recorded.
 */
extern bool cvg_past_had_key(const CvgPastColumn *past, int npast, const CvgDescriptor *theirs);

/*
 * Store in "steps" the records after "then" that have recomputed the values of its column, oldest
 * first, and return their number.  Mere casts are left out.  "steps" must have room for npast
 * elements.
 */
extern int	cvg_past_steps(const CvgPastColumn *past, int npast, const CvgPastColumn *then,
						   const CvgPastColumn **steps);

/*
 * Do two type names from descriptors mean the same type?
 *
 * A name may be followed by details: "name=base" for a domain, "name(a,b)" for a composite type,
 * "name{a=2}" for an enum.  Before 0.3.0 there was only the name.
 */
extern bool cvg_type_same(CvgSlice a, CvgSlice b);

/* Return a type name without its details. */
extern CvgSlice cvg_type_bare(CvgSlice type_name);

/* Return the base type from the name of a domain, and any other type name as it is. */
extern CvgSlice cvg_type_base(CvgSlice type_name);

#endif							/* CVG_CORE_SCHEMA_COLUMNS_H */
