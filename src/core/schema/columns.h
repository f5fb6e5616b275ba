/*-------------------------------------------------------------------------
 *
 * columns.h
 *	  Matching the columns of another definition of a table to ours.
 *
 * Columns of one name are numbered: the first to have the name is 1, and one that gets it later, by
 * being added or renamed, is 2.  A column whose values were recomputed, as by ALTER COLUMN TYPE ...
 * USING price * 100, counts as a new one that continues the old one's values.  Nodes that run the
 * same commands on a table arrive at the same numbers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_COLUMNS_H
#define CVG_CORE_SCHEMA_COLUMNS_H

#include "core/log/entry.h"

/* The first release that reads numbers, and names of types that say what a type is made of. */
#define CVG_RELEASE_NUMBERS		CVG_RELEASE(0, 3, 0)

/* A record of what a column of one of our tables was, or is. */
typedef struct CvgPastColumn
{
	int16		attnum;			/* identifies the column across renames */
	CvgSlice	name;			/* empty: it was dropped */
	CvgSlice	type_name;
	uint32		unit;			/* 0: in the key */
	int			number;			/* 0: recorded before columns had numbers */
	CvgStamp	since;			/* by this node's clock */
	CvgSlice	fill;			/* the value that existing rows got, as in a change; empty:
								 * unknown */
	char	   *derived;		/* or the expression that computed each row's value; or NULL */
} CvgPastColumn;

/* A column's first and last record, or NULL. */
extern const CvgPastColumn *cvg_past_first(const CvgPastColumn *past, int npast, int attnum);
extern const CvgPastColumn *cvg_past_last(const CvgPastColumn *past, int npast, int attnum);

/* When the table was first recorded; PG_INT64_MAX if never. */
extern CvgStamp cvg_past_began(const CvgPastColumn *past, int npast);

/*
 * The number of a column that has the name now: the one that it had under that name before, or the
 * next free one if it never had the name or its values are recomputed.
 */
extern int	cvg_past_next_number(const CvgPastColumn *past, int npast, int attnum, CvgSlice name,
								 bool anew);

/*
 * The unit of a column that is in no group.  Columns of one name have different units, so a row
 * state never confuses them, except that those recorded without numbers share one.
 */
extern uint32 cvg_past_unit(const CvgPastColumn *past, int npast, int attnum, CvgSlice name);

/*
 * Match the columns of another definition: then[i] is our record of its i-th column, or NULL if we
 * never had it.  If our table ever had exactly that definition, the records are those of the latest
 * such moment.  Otherwise the nodes have changed it in different orders, and each column is matched
 * by name and number.
 */
extern void cvg_past_find(const CvgPastColumn *past, int npast, const CvgDescriptor *theirs,
						  const CvgPastColumn **then);

/* The first release in which the key of a replicated table can change. */
#define CVG_RELEASE_KEYS		CVG_RELEASE(0, 4, 0)

/*
 * Did our table identify rows as this definition does, before its key last changed?  Only the set
 * of key columns is recorded, and not their order.
 */
extern bool cvg_past_had_key(const CvgPastColumn *past, int npast, const CvgDescriptor *theirs);

/*
 * List a column's records after "then" that recomputed its values, in order.  steps has room for
 * npast.
 */
extern int	cvg_past_steps(const CvgPastColumn *past, int npast, const CvgPastColumn *then,
						   const CvgPastColumn **steps);

/*
 * Do two names of types mean the same?  "name=base" says what a domain is made of, "name(a,b)" a
 * composite type, "name{a=2}" an enum.  Before 0.3.0 there was only the name.
 */
extern bool cvg_type_same(CvgSlice a, CvgSlice b);

/* A type's bare name, without what it is made of; and the base type of a domain. */
extern CvgSlice cvg_type_bare(CvgSlice type_name);
extern CvgSlice cvg_type_base(CvgSlice type_name);

#endif							/* CVG_CORE_SCHEMA_COLUMNS_H */
