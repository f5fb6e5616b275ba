/*-------------------------------------------------------------------------
 *
 * tables.h
 *	  Finding which table of this node another node means by a name.
 *
 * A table may have been renamed or dropped between a write on one node and its arrival on another.
 * The write names it as it was called then, in a *descriptor* of the table.  So every node
 * records the names that its tables have had (node/catalog/history.c).
 *
 * Tables that have had the same name are told apart by a *number*, as columns are (columns.h).  The
 * first is 1.  A table that gets the name while an earlier one still exists under a new name is 2.
 * A table that is created after a DROP takes the place of the dropped one, as does a table that is
 * restored from a dump on one node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_TABLES_H
#define CVG_CORE_SCHEMA_TABLES_H

#include "core/log/entry.h"

/* A name that a table of this node has, or had. */
typedef struct CvgPastName
{
	uint32		id;				/* identifies the table, whatever it is called */
	CvgSlice	schema;
	CvgSlice	table;
	CvgStamp	since;			/* when it got this name */
	CvgStamp	gone;			/* when it stopped being replicated; 0 if it still is */
	int			number;			/* 0 if recorded while descriptors had no numbers; negative if so
								 * recorded, and computed since */
} CvgPastName;

/* In the next two functions, "names" has all n records of one name. */

/* Return the number that the table "id" has under this name, or would get with it. */
extern int	cvg_past_name_number(const CvgPastName *names, int n, uint32 id);

/*
 * Return the record of the table that has or had the name with this number.  Returns NULL if there
 * is none, as when the other node is ahead of this one.
 *
 * Among several, prefer "present", the table that has the name now (or 0); then one that is still
 * replicated; then the latest.
 */
extern const CvgPastName *cvg_past_name_find(const CvgPastName *names, int n, uint32 present,
											 int number);

/*
 * Return a name combined with its number, as requests contain it.  For number 1 that is the name
 * itself.  Other numbers follow the name after a zero byte, in a palloc'ed copy.
 */
extern CvgSlice cvg_numbered_name(CvgSlice name, int number);

/* Return the number in a result of cvg_numbered_name(), and cut *name down to the bare name. */
extern int	cvg_split_numbered_name(CvgSlice *name);

/* Read a name from a message, with its number if it has one.  Errors go into the reader. */
extern CvgSlice cvg_get_numbered_name(CvgReader *r);

#endif							/* CVG_CORE_SCHEMA_TABLES_H */
