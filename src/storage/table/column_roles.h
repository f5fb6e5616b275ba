/*-------------------------------------------------------------------------
 *
 * column_roles.h
 *	  What a column is probably for, judging by its name and its values.
 *
 * These are guesses.  They decide what check() reports and which choices it offers.  They never
 * decide how rows are merged, nor make check() print a command that writes without an alternative.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_COLUMN_ROLES_H
#define CVG_TABLE_COLUMN_ROLES_H

#include "node/compat.h"

#include "utils/relcache.h"
#include "utils/timestamp.h"

typedef enum CvgColumnRole
{
	CVG_ROLE_DATA,				/* none of the following */
	CVG_ROLE_BOOKKEEPING,		/* when or by whom the row was made, changed or seen */
	CVG_ROLE_REFERENCE,			/* the id of something else */
	CVG_ROLE_NEXT_NUMBER,		/* the number that is given out next, or was last */
	CVG_ROLE_TALLY,				/* how many there are of something */
	CVG_ROLE_AMOUNT				/* a stock or a balance, which goes up and down */
} CvgColumnRole;

extern CvgColumnRole cvg_column_role(Relation rel, AttrNumber attnum);

/* Is it smallint, integer or bigint, or a domain over one? */
extern bool cvg_type_is_integer(Oid type);

/* A value as text, NULL if it is null, and when it was written. */
typedef struct CvgWritten
{
	const char *value;
	TimestampTz at;
} CvgWritten;

/*
 * Do both values only tell when they were written, or a time that is always equally far from that,
 * like the end of a session?  Numbers count if they are Unix times.
 */
extern bool cvg_values_follow_clock(Oid type, CvgWritten a, CvgWritten b);

#endif							/* CVG_TABLE_COLUMN_ROLES_H */
