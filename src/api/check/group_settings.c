/*-------------------------------------------------------------------------
 *
 * group_settings.c
 *	  The settings that nodes compare, or copy when they join, in a canonical form.
 *
 * A session's own values will not do: it does not see a later ALTER DATABASE SET, and it may have
 * values of its role or from SET.  So we look up what the database and the server have now.  Each
 * value is then written in one canonical way, so that "60s" and "1min" compare equal.  The
 * canonical form is also valid input for the setting.  properties.sql declares the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/quorum.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/shmem/absence.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "parser/scansup.h"
#include "utils/builtins.h"
#include "utils/guc.h"
#include "utils/varlena.h"

/*
 * Returns the canonical form of a value of the setting "name", in the current memory context, or
 * the input itself.  May change its input.
 */
typedef char *(*CanonicalizeFn) (const char *name, char *value);

/*
 * Selects, for each setting in the list $1, its value for a new session in database $2 whose role
 * has no value of its own, its built-in default, and its place in the list.
 */
static const char value_query[] =
"SELECT COALESCE("
"    (SELECT substr(c, length(name) + 2) FROM pg_db_role_setting d, unnest(d.setconfig) c"
"      WHERE d.setrole = 0 AND d.setdatabase IN (0, $2) AND starts_with(lower(c), name || '=')"
"      ORDER BY d.setdatabase DESC LIMIT 1),"
"    CASE WHEN s.source IN ('default', 'configuration file', 'command line') THEN s.setting END,"
"    (SELECT f.setting FROM pg_file_settings f WHERE lower(f.name) = s.name AND f.error IS NULL"
"      ORDER BY f.seqno DESC LIMIT 1),"
"    s.boot_val), s.boot_val, n.place - 1"
"  FROM pg_settings s JOIN string_to_table($1, ' ') WITH ORDINALITY n (name, place) USING (name)"
"  ORDER BY n.place";

/* Return a value in lower case. */
static char *
lower_case(const char *name, char *value)
{
	return downcase_identifier(value, strlen(value), false, false);
}

/* Return "on" or "off" for any spelling of a boolean. */
static char *
canonical_bool(const char *name, char *value)
{
	bool		on = false;

	return pstrdup(parse_bool(value, &on) && on ? "on" : "off");
}

/*
 * Return converge.id_share_range in its standard spelling.  It is the range of sequence offsets
 * that keeps the ids of this group apart from those of other groups.
 */
static char *
canonical_share_range(const char *name, char *value)
{
	CvgShareRange range;

	return cvg_share_range_parse(value, &range) ? cvg_share_range_to_text(range) : value;
}

/* Return a time in the largest unit that divides it.  Zero and negative values get no unit. */
static char *
canonical_duration(const char *name, char *value)
{
	static const struct
	{
		const char *name;
		int64		ms;
	}			units[] = {{"d", 86400000}, {"h", 3600000}, {"min", 60000}, {"s", 1000}, {"ms", 1}};
	int			unit = GetConfigOptionFlags(name, false) & GUC_UNIT_TIME;
	double		number;
	int64		ms;
	int			i = 0;

	if (!parse_real(value, &number, unit, NULL))
		return value;
	if (number <= 0)
		return psprintf("%.0f", number);
	ms = (int64) (number * (unit == GUC_UNIT_S ? 1000 : 1));
	while (ms % units[i].ms != 0)
		i++;
	return psprintf(INT64_FORMAT "%s", ms / units[i].ms, units[i].name);
}

/* Order two strings of a list, for list_sort(). */
static int
compare_strings(const ListCell *a, const ListCell *b)
{
	return strcmp(lfirst(a), lfirst(b));
}

/* Sort a list of strings in place, and return the distinct ones, separated by commas. */
static char *
sorted_list(List *items)
{
	StringInfoData result;
	const char *previous = "";

	initStringInfo(&result);
	list_sort(items, compare_strings);
	foreach_ptr(char, item, items)
	{
		if (strcmp(item, previous) != 0)
			appendStringInfo(&result, "%s%s", result.len > 0 ? ", " : "", item);
		previous = item;
	}
	return result.data;
}

/*
 * Return a list of NOTIFY channels, sorted and without duplicates.  A name of only lower-case
 * letters, digits and underscores is never quoted: quote_identifier() would quote keywords, which
 * depend on the server's version.
 */
static char *
canonical_channels(const char *name, char *value)
{
	List	   *channels = NIL;
	List	   *quoted = NIL;

	if (!SplitIdentifierString(pstrdup(value), ',', &channels))
		return value;
	foreach_ptr(char, channel, channels)
	{
		bool		plain = channel[0] != '\0' &&
			channel[strspn(channel, "abcdefghijklmnopqrstuvwxyz0123456789_")] == '\0';

		quoted = lappend(quoted, plain ? channel : pstrdup(quote_identifier(channel)));
	}
	return sorted_list(quoted);
}

/*
 * Return converge.topology sorted by node, with datacenters and racks in lower case, since their
 * case does not matter.
 */
static char *
canonical_topology(const char *name, char *value)
{
	CvgTopology *topology = palloc_object(CvgTopology);
	List	   *locations = NIL;

	if (cvg_topology_parse(value, topology, NULL) != CVG_OK)
		return value;
	for (int i = 0; i < topology->nlocations; i++)
	{
		CvgNodeLocation *location = &topology->locations[i];

		locations = lappend(locations, psprintf("%s=%s%s%s", location->node,
										  lower_case(name, location->datacenter),
										  location->rack[0] != '\0' ? ":" : "",
										  lower_case(name, location->rack)));
	}
	return sorted_list(locations);
}

/* Return converge.max_absence sorted, in lower case, and with the largest units. */
static char *
canonical_absence(const char *name, char *value)
{
	List	   *items = NIL;

	foreach_ptr(CvgAllowance, item, cvg_allowances(value))
	{
		char	   *time = canonical_duration("converge.max_hint_age",	/* it has the same unit */
											  psprintf("%d", item->seconds));

		items = lappend(items, item->node == NULL ? time :
						psprintf("%s=%s", lower_case(name, item->node), time));
	}
	return sorted_list(items);
}

/* The settings that concern the whole group. */
static const struct
{
	const char *name;
	CanonicalizeFn canonicalize;
	bool		compared;		/* check() reports a difference */
	bool		copied;			/* join_group() copies it; never a consent to run DDL */
}			settings[] =
{
	{"converge.accept_ddl", lower_case, true, false},
	{"converge.accept_superuser_ddl", canonical_bool, false, false},
	{"converge.always_capture", canonical_bool, true, true},
	{"converge.default_state", lower_case, false, true},
	{"converge.fanout", lower_case, false, true},
	{"converge.id_margin", lower_case, true, true},
	{CVG_SHARE_RANGE_SETTING, canonical_share_range, true, true},
	{"converge.max_absence", canonical_absence, true, true},
	{"converge.max_clock_skew", canonical_duration, true, true},
	{"converge.new_schemas", lower_case, true, true},
	{"converge.notify_channels", canonical_channels, true, true},
	{"converge.replicate_ddl", canonical_bool, true, false},
	{"converge.require_leader", canonical_bool, false, false},	/* see leader.sql */
	{"converge.tombstone_retention", canonical_duration, true, true},
	{"converge.topology", canonical_topology, true, true},
};

/*
 * converge_internal.group_settings(): list each of these settings with its canonical value, and
 * whether that is the default, is compared, and is copied.
 */
CVG_FUNCTION(group_settings)
{
	const char *names = "";
	CvgTrusted	caller;
	uint64		n;

	InitMaterializedSRF(fcinfo, 0);
	for (int i = 0; i < lengthof(settings); i++)
		names = psprintf("%s%s ", names, settings[i].name);
	caller = cvg_trusted_begin();

	/* the settings do not exist unless the library was preloaded */
	n = cvg_sql(value_query, "so", names, MyDatabaseId);
	for (uint64 row = 0; row < n; row++)
	{
		int			i = (int) cvg_sql_int64(row, 3);
		const char *name = settings[i].name;
		char	   *value = settings[i].canonicalize(name, cvg_sql_text(row, 1));
		char	   *boot_value = settings[i].canonicalize(name, cvg_sql_text(row, 2));

		cvg_put_row(fcinfo, cvg_col_text(name), cvg_col(CStringGetTextDatum(value)),
					cvg_col_bool(strcmp(value, boot_value) == 0),
					cvg_col_bool(settings[i].compared), cvg_col_bool(settings[i].copied));
	}
	cvg_trusted_end(&caller);
	return (Datum) 0;
}

/*
 * converge_internal.server_defaults(): return, as a JSON object, the server-wide values of the
 * settings that change an application's results.  Only superusers may read the configuration files,
 * but any session can see these values, so anybody may call this.
 */
CVG_FUNCTION(server_defaults)
{
	static const char query[] =
		"SELECT json_object_agg(name, value) FROM (SELECT DISTINCT ON (s.name) s.name,"
		"   coalesce(f.setting, s.boot_val) AS value FROM pg_settings s"
		"   LEFT JOIN pg_file_settings f ON lower(f.name) = lower(s.name) AND f.error IS NULL"
		" WHERE s.name IN ('TimeZone', 'DateStyle', 'IntervalStyle', 'search_path',"
		"   'default_text_search_config', 'default_transaction_isolation',"
		"   'standard_conforming_strings') ORDER BY s.name, f.seqno DESC) d";

	PG_RETURN_TEXT_P(cstring_to_text(cvg_trusted_text(query, "")));
}
