/*-------------------------------------------------------------------------
 *
 * column_roles.c
 *	  Guessing what a column is for, from its name and its values.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "access/sysattr.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_type.h"
#include "storage/table/column_roles.h"
#include "utils/builtins.h"
#include "utils/date.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* ----------------------------------------------------------------
 *		Names
 * ----------------------------------------------------------------
 */

/* Regular expressions for the names of each role, in snake case. */
static const char bookkeeping[] =
"^(date_?)?(created|inserted|added|joined|updated|modified|changed|touched)"
"(_?(at|on|by|by_id|date|time|timestamp|unix|ts))?$"
"|^(creation|create|update|modify|modification)_?(date|time)$|^[acm]time$"
"|last_?(seen|login|sign_?in|activ|access|used|visit|modif|updat|ip$)|^current_sign_in"
"|heartbeat|^(lock|row)_?version$|^opt_?lock$";

static const char reference[] = "(^|_)(u|g|uu|gu)?id$";

static const char next_number[] =
"(^|_)((next|last|max|latest)_?(no|nr|num|number|index|seq)|next_?(id|val|value))$";

static const char tally[] =
"(^|_)(count|counter|views|likes|hits|visits|votes|stars|clicks|downloads)$|^num_|_count_";

static const char amount[] = "(^|_)(stock|balance|points)$";

/* Return a palloc'ed copy of a name in snake case: "lastSeen" becomes "last_seen". */
static char *
in_snake_case(const char *name)
{
	StringInfoData out;

	initStringInfo(&out);
	for (const char *c = name; *c != '\0'; c++)
	{
		if (c > name && *c >= 'A' && *c <= 'Z' && c[-1] >= 'a' && c[-1] <= 'z')
			appendStringInfoChar(&out, '_');
		appendStringInfoChar(&out, (char) pg_ascii_tolower(*c));
	}
	return out.data;
}

/* Does a name match a regular expression? */
static bool
matches(const char *name, const char *pattern)
{
	return DatumGetBool(DirectFunctionCall2Coll(textregexeq, C_COLLATION_OID,
												CStringGetTextDatum(name),
												CStringGetTextDatum(pattern)));
}

/* Is a column part of a foreign key? */
static bool
is_in_foreign_key(Relation rel, AttrNumber attnum)
{
	foreach_node(ForeignKeyCacheInfo, key, RelationGetFKeyList(rel))
	{
		for (int i = 0; i < key->nkeys; i++)
		{
			if (key->conkey[i] == attnum)
				return true;
		}
	}
	return false;
}

/* Is a column part of a unique index?  Then it identifies rows, whatever its name suggests. */
static bool
is_unique(Relation rel, AttrNumber attnum)
{
	return bms_is_member(attnum - FirstLowInvalidHeapAttributeNumber,
						 RelationGetIndexAttrBitmap(rel, INDEX_ATTR_BITMAP_KEY));
}

bool
cvg_type_is_integer(Oid type)
{
	type = getBaseType(type);
	return type == INT2OID || type == INT4OID || type == INT8OID;
}

CvgColumnRole
cvg_column_role(Relation rel, AttrNumber attnum)
{
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(rel), attnum - 1);
	const char *name = in_snake_case(NameStr(att->attname));
	const char *table = in_snake_case(RelationGetRelationName(rel));
	Oid			type = getBaseType(att->atttypid);
	bool		is_integer = cvg_type_is_integer(type);

	if (matches(name, bookkeeping) && !is_unique(rel, attnum))
		return CVG_ROLE_BOOKKEEPING;
	if (is_in_foreign_key(rel, attnum))
		return CVG_ROLE_REFERENCE;

	/* the order matters: "next_id" matches both this pattern and that of a reference */
	if (is_integer && matches(name, next_number))
		return CVG_ROLE_NEXT_NUMBER;
	if (matches(name, reference))
		return CVG_ROLE_REFERENCE;
	if (is_integer && matches(table, next_number))
		return CVG_ROLE_NEXT_NUMBER;
	if (is_integer && matches(name, tally))
		return CVG_ROLE_TALLY;
	if ((is_integer || type == NUMERICOID || type == FLOAT8OID) && matches(name, amount))
		return CVG_ROLE_AMOUNT;
	return CVG_ROLE_DATA;
}

/* ----------------------------------------------------------------
 *		Times
 * ----------------------------------------------------------------
 */

/*
 * How far a value may be from the time of its write, and how much that distance may differ between
 * two writes.  now() is the start of the transaction, and an application has its own clock.
 */
#define NEAR_SECONDS	600.0
#define DRIFT_SECONDS	60.0

/*
 * Return by how many seconds a Unix time is ahead of "at".  The value may be in seconds,
 * milliseconds, microseconds or nanoseconds.  Returns NaN if it is within a year of "at" in none of
 * these units.
 */
static double
number_ahead(const char *value, TimestampTz at)
{
	double		number = strtod(value, NULL);

	for (int i = 0; i < 4; i++)
	{
		double		ahead = number / pow(1000, i) - (double) timestamptz_to_time_t(at);

		if (fabs(ahead) < SECS_PER_YEAR)
			return ahead;
	}
	return NAN;
}

/* Return by how many seconds a value is ahead of the time of its write, or NaN if it is no time. */
static double
seconds_ahead(Oid type, CvgTimedValue written)
{
	Datum		value;

	if (written.value == NULL)
		return NAN;
	if (type == INT4OID || type == INT8OID || type == NUMERICOID || type == FLOAT8OID)
		return number_ahead(written.value, written.at);
	if (type == DATEOID)
	{
		value = DirectFunctionCall1(date_in, CStringGetDatum(written.value));
		return ((double) DatumGetDateADT(value) - floor((double) written.at / USECS_PER_DAY)) *
			SECS_PER_DAY;
	}
	if (type != TIMESTAMPOID && type != TIMESTAMPTZOID)
		return NAN;
	value = DirectFunctionCall3(type == TIMESTAMPOID ? timestamp_in : timestamptz_in,
								CStringGetDatum(written.value), ObjectIdGetDatum(InvalidOid),
								Int32GetDatum(-1));
	return ((double) DatumGetTimestamp(value) - (double) written.at) / USECS_PER_SEC;
}

bool
cvg_values_follow_clock(Oid type, CvgTimedValue a, CvgTimedValue b)
{
	double		a_ahead = seconds_ahead(getBaseType(type), a);
	double		b_ahead = seconds_ahead(getBaseType(type), b);

	/* all comparisons with NaN are false */
	if (a.value == NULL || b.value == NULL)
		return fabs(a.value == NULL ? b_ahead : a_ahead) <= NEAR_SECONDS;
	return (fabs(a_ahead) <= NEAR_SECONDS && fabs(b_ahead) <= NEAR_SECONDS) ||
		fabs(a_ahead - b_ahead) <= DRIFT_SECONDS;
}
