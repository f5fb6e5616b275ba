/*-------------------------------------------------------------------------
 *
 * column_roles.h
 *	  What the type, constraints and values of a column say about its conflicts.
 *
 * Apply uses this to decide which conflicts have lost something.  Names play no part: the same
 * writes have the same record, whatever the column is called.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_COLUMN_ROLES_H
#define CVG_LOSS_COLUMN_ROLES_H

#include "node/compat.h"

#include "utils/relcache.h"
#include "utils/timestamp.h"

/* Is a column part of a foreign key? */
extern bool cvg_column_is_reference(Relation rel, AttrNumber attnum);

/* Is a column part of a unique index that a foreign key could refer to? */
extern bool cvg_column_is_unique(Relation rel, AttrNumber attnum);

/* Is the type a number to which something can be added, or a domain over one? */
extern bool cvg_type_is_quantity(Oid type);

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
 * they are Unix times, and texts if they are in ISO format.  If one value is null, the other alone
 * decides.
 */
extern bool cvg_values_follow_clock(Oid type, CvgTimedValue a, CvgTimedValue b);

#endif							/* CVG_LOSS_COLUMN_ROLES_H */
