/*-------------------------------------------------------------------------
 *
 * column_roles.h
 *	  Guessing what a column is for, from its name and its values.
 *
 * When a conflict overwrites a value, it matters whether that was a balance or only an
 * "updated_at".  Apply uses these guesses to decide which overwritten values to record for
 * converge.check(), and api/mend uses them to choose the repairs that check() offers.
 *
 * They are only guesses.  They never decide how rows are merged, nor make check() print a command
 * that writes without offering an alternative.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_COLUMN_ROLES_H
#define CVG_TABLE_COLUMN_ROLES_H

#include "node/compat.h"

#include "utils/relcache.h"
#include "utils/timestamp.h"

/* The likely purpose of a column. */
typedef enum CvgColumnRole
{
	CVG_ROLE_DATA,				/* none of the following */
	CVG_ROLE_BOOKKEEPING,		/* when or by whom the row was created, changed or seen */
	CVG_ROLE_REFERENCE,			/* the id of something else */
	CVG_ROLE_NEXT_NUMBER,		/* the number that is given out next, or was last */
	CVG_ROLE_TALLY,				/* how many there are of something */
	CVG_ROLE_AMOUNT				/* a stock or a balance, which goes up and down */
} CvgColumnRole;

/* Guess the role of a column from its name, type and constraints, and from its table's name. */
extern CvgColumnRole cvg_column_role(Relation rel, AttrNumber attnum);

/* Is the type smallint, integer or bigint, or a domain over one of them? */
extern bool cvg_type_is_integer(Oid type);

/* A value that was written to a column. */
typedef struct CvgTimedValue
{
	const char *value;			/* as text; NULL for a null */
	TimestampTz at;				/* when it was written */
} CvgTimedValue;

/*
 * Do two values of a column merely reflect the time of their writes?  They do if each is close to
 * that time, or if both are equally far from it, like the expiry of a session.  Numbers count if
 * they are Unix times.  If one value is null, the other alone decides.
 */
extern bool cvg_values_follow_clock(Oid type, CvgTimedValue a, CvgTimedValue b);

#endif							/* CVG_TABLE_COLUMN_ROLES_H */
