/*-------------------------------------------------------------------------
 *
 * codec_settings.c
 *	  Settings that affect how values are encoded.
 *
 * cvg_codec_enter() pins every setting that the input or output function of a built-in type reads,
 * including TimeZone, so that equal rows have equal bytes.  Our own queries use these settings too, which
 * gives them a safe search_path.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/codec_settings.h"
#include "catalog/namespace.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/bytea.h"
#include "utils/float.h"
#include "utils/xml.h"

/* Declared in utils/pg_locale.h, which would require ICU's headers. */
extern PGDLLIMPORT char *locale_monetary;

#define SEARCH_PATH	"pg_catalog, pg_temp"

void
cvg_pin_setting(int *nestlevel, bool already, const char *name, const char *value)
{
	if (already)
		return;
	if (*nestlevel == 0)
		*nestlevel = NewGUCNestLevel();
	(void) set_config_option(name, value, PGC_USERSET, PGC_S_SESSION,
							 GUC_ACTION_SAVE, true, 0, false);
}

int
cvg_codec_enter(void)
{
	int			nestlevel = 0;

	cvg_pin_setting(&nestlevel, strcmp(namespace_search_path, SEARCH_PATH) == 0,
				"search_path", SEARCH_PATH);
	cvg_pin_setting(&nestlevel, DateStyle == USE_ISO_DATES, "datestyle", "ISO");
	cvg_pin_setting(&nestlevel, IntervalStyle == INTSTYLE_POSTGRES,
				"intervalstyle", "postgres");
	cvg_pin_setting(&nestlevel, extra_float_digits == 1, "extra_float_digits", "1");
	cvg_pin_setting(&nestlevel, bytea_output == BYTEA_OUTPUT_HEX, "bytea_output", "hex");
	cvg_pin_setting(&nestlevel, !quote_all_identifiers, "quote_all_identifiers", "off");
	cvg_pin_setting(&nestlevel, Array_nulls, "array_nulls", "on");
	cvg_pin_setting(&nestlevel, xmloption == XMLOPTION_CONTENT, "xmloption", "content");
	cvg_pin_setting(&nestlevel, strcmp(locale_monetary, "C") == 0, "lc_monetary", "C");
	cvg_pin_setting(&nestlevel,
				session_timezone != NULL &&
				strcmp(pg_get_timezone_name(session_timezone), "UTC") == 0,
				"timezone", "UTC");
	return nestlevel;
}

void
cvg_codec_leave(int nestlevel)
{
	if (nestlevel != 0)
		AtEOXact_GUC(true, nestlevel);
}
