/*-------------------------------------------------------------------------
 *
 * column_roles.c
 *	  What the type, constraints and values of a column say about its conflicts.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "access/sysattr.h"
#include "catalog/pg_type.h"
#include "storage/loss/column_roles.h"
#include "utils/builtins.h"
#include "utils/date.h"
#include "utils/datetime.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* ----------------------------------------------------------------
 *		Types and constraints
 * ----------------------------------------------------------------
 */

bool
cvg_column_is_reference(Relation rel, AttrNumber attnum)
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

bool
cvg_column_is_unique(Relation rel, AttrNumber attnum)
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

bool
cvg_type_is_quantity(Oid type)
{
	type = getBaseType(type);
	return cvg_type_is_integer(type) || type == NUMERICOID || type == FLOAT4OID ||
		type == FLOAT8OID || type == MONEYOID;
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

/*
 * Return by how many seconds a text that begins like 2026-03-01T12:00:00 is ahead of "at", or NaN
 * for any other text.  Its time zone is ignored.
 */
static double
text_ahead(const char *value, TimestampTz at)
{
	static const char form[] = "0000-00-00T00:00:00";
	int			fields[6] = {0};
	int			n = 0;

	for (int i = 0; form[i] != '\0'; i++)
	{
		if (form[i] == '0' && value[i] >= '0' && value[i] <= '9')
			fields[n] = 10 * fields[n] + value[i] - '0';
		else if (form[i] != '0' && (value[i] == form[i] || (form[i] == 'T' && value[i] == ' ')))
			n++;
		else
			return NAN;
	}
	return (double) (date2j(fields[0], fields[1], fields[2]) - POSTGRES_EPOCH_JDATE) *
		SECS_PER_DAY + fields[3] * SECS_PER_HOUR + fields[4] * SECS_PER_MINUTE + fields[5] -
		(double) at / USECS_PER_SEC;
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
		return text_ahead(written.value, written.at);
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
