/*-------------------------------------------------------------------------
 *
 * key_tags.c
 *	  A hash of a key in JSON, by which indexes find the records of a row.
 *
 * key_tags.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_database.h"
#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "mb/pg_wchar.h"
#include "miscadmin.h"
#include "node/catalog/key_tags.h"
#include "utils/builtins.h"
#include "utils/datetime.h"
#include "utils/formatting.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/*
 * Return a timestamp in ISO format and lower case as seconds in UTC, and any other text as it is.
 */
static char *
in_utc(char *text)
{
	struct pg_tm tm;
	int			zone[3] = {0, 0, 0};
	int			len = 0;
	const char *fraction;
	char		sign = '+';

	if (sscanf(text, "%6d-%2d-%2d%*1[t ]%2d:%2d:%2d%n", &tm.tm_year, &tm.tm_mon, &tm.tm_mday,
			   &tm.tm_hour, &tm.tm_min, &tm.tm_sec, &len) != 6)
		return text;
	fraction = text + len;
	len = (int) strspn(fraction, ".0123456789");
	(void) sscanf(fraction + len, "%c%2d:%2d:%2d", &sign, &zone[0], &zone[1], &zone[2]);
	if (strstr(fraction, " bc") != NULL)
		tm.tm_year = 1 - tm.tm_year;
	return psprintf(INT64_FORMAT "%.*s",
					(int64) date2j(tm.tm_year, tm.tm_mon, tm.tm_mday) * SECS_PER_DAY +
					(tm.tm_hour * SECS_PER_HOUR + tm.tm_min * SECS_PER_MINUTE + tm.tm_sec +
					 (sign == '-' ? 1 : -1) *
					 (zone[0] * SECS_PER_HOUR + zone[1] * SECS_PER_MINUTE + zone[2])),
					len, fraction);
}

/* Return the hash of one value of a key. */
static uint64
value_hash(const JsonbValue *value)
{
	const char *text = "";
	size_t		len;

	if (value->type == jbvString)
		text = in_utc(str_tolower(value->val.string.val, value->val.string.len,
								  DEFAULT_COLLATION_OID));
	else if (value->type == jbvNumeric)
		text = numeric_normalize(value->val.numeric);
	else if (value->type == jbvBool)
		text = value->val.boolean ? "t" : "f";
	len = strlen(text);
	while (len > 0 && text[len - 1] == ' ')
		len--;
	while (len > 0 && text[len - 1] == '0' && strchr(text, '.') != NULL)
		len--;
	len -= len > 0 && text[len - 1] == '.';
	return hash_bytes_extended((const uint8 *) text, (int) len, 0);
}

/* Return the sum of the hashes of an object's values, or the hash of a scalar. */
static uint64
sum_of_hashes(Jsonb *json)
{
	JsonbIterator *it = JsonbIteratorInit(&json->root);
	JsonbIteratorToken token;
	JsonbValue	value;
	uint64		sum = 0;

	while ((token = JsonbIteratorNext(&it, &value, true)) != WJB_DONE)
		sum += token == WJB_VALUE || token == WJB_ELEM ? value_hash(&value) : 0;
	return sum;
}

/* Return a sum of hashes as a tag that has no special meaning. */
static int64
as_tag(uint64 sum)
{
	return (int64) Max(sum, CVG_TAG_NONE + 1);
}

int64
cvg_values_tag(List *values)
{
	uint64		sum = 0;

	foreach_ptr(Jsonb, value, values)
		sum += sum_of_hashes(value);
	return values != NIL ? as_tag(sum) : CVG_TAG_UNKNOWN;
}

int64
cvg_key_tag(Datum key)
{
	return key != (Datum) 0 ? as_tag(sum_of_hashes(DatumGetJsonbP(key))) : CVG_TAG_UNKNOWN;
}

bool
cvg_type_has_tags(Oid type, Oid collation)
{
	static const Oid types[] = {
		INT2OID, INT4OID, INT8OID, NUMERICOID, BOOLOID, UUIDOID, TEXTOID, VARCHAROID, BPCHAROID,
		DATEOID, TIMEOID, TIMESTAMPOID, TIMESTAMPTZOID, INETOID, MACADDROID
	};
	Oid			output;
	bool		found;

	getTypeOutputInfo(type, &output, &(bool) {false});
	found = strcmp(get_func_name(output), "citextout") == 0;
	for (int i = 0; i < lengthof(types); i++)
		found |= type == types[i];
	return found && (!OidIsValid(collation) || get_collation_isdeterministic(collation));
}

char *
cvg_tag_locale(bool is_ascii)
{
	bool		is_turkish = strcmp(str_tolower("I", 1, DEFAULT_COLLATION_OID), "i") != 0;
	HeapTuple	database;
	char	   *locale;

	if (is_ascii && !is_turkish)
		return "";
	database = SearchSysCache1(DATABASEOID, ObjectIdGetDatum(MyDatabaseId));
	locale = psprintf("%s %c %d %s", GetDatabaseEncodingName(),
					  ((Form_pg_database) GETSTRUCT(database))->datlocprovider, is_turkish,
					  TextDatumGetCString(SysCacheGetAttr(DATABASEOID, database,
														  Anum_pg_database_datctype,
														  &(bool) {false})));
	ReleaseSysCache(database);
	return locale;
}
