/*-------------------------------------------------------------------------
 *
 * tables.h
 *	  Which table of this node another one means.
 *
 * Tables of one name have numbers, as columns do (columns.h).  The first is 1.  A table that gets
 * the name while an earlier one still exists under a new name is 2.  A table that is created after
 * a DROP takes the place of the dropped one, as does a table that is restored from a dump on one
 * node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_TABLES_H
#define CVG_CORE_SCHEMA_TABLES_H

#include "core/log/entry.h"

/* A name that a table of this node has, or had. */
typedef struct CvgPastName
{
	uint32		id;				/* of the table, whatever it is called */
	CvgSlice	schema;
	CvgSlice	table;
	CvgStamp	since;
	CvgStamp	gone;			/* since when the table is not replicated; 0: it is */
	int			number;			/* 0: noted while descriptions had none; below 0: and counted
								 * since */
} CvgPastName;

/* In these functions, "names" are all records of one name. */

/* The number of a table that gets the name. */
extern int	cvg_past_name_number(const CvgPastName *names, int n, uint32 id);

/*
 * The table that has, or had, the name under this number; present: the one that is called so now,
 * or 0. NULL: there is none, as with a number that is ahead of this node.
 */
extern const CvgPastName *cvg_past_name_find(const CvgPastName *names, int n, uint32 present,
											 int number);

/*
 * Join a name and a number as requests have them, and split them again.  Number 1 is the bare name;
 * others follow it after a zero byte.
 */
extern CvgSlice cvg_numbered_name(CvgSlice name, int number);
extern int	cvg_name_number(CvgSlice *name);

/* Read a name that may have such a number. */
extern CvgSlice cvg_get_numbered_name(CvgReader *r);

#endif							/* CVG_CORE_SCHEMA_TABLES_H */
