/*-------------------------------------------------------------------------
 *
 * sql.c
 *	  Running our own code under known settings, and our own SQL statements through SPI.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/objectaddress.h"
#include "catalog/pg_authid.h"
#include "catalog/pg_type.h"
#include "jit/jit.h"
#include "node/backend/snapshot.h"
#include "node/backend/varlena.h"
#include "node/backend/worker_xact.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "optimizer/cost.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/bytea.h"
#include "utils/float.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"
#include "utils/xml.h"

/* ----------------------------------------------------------------
 *		Settings that affect how values are encoded
 *
 * cvg_codec_enter() pins every setting that the input or output function of a built-in type reads,
 * including TimeZone, so that equal rows have equal bytes.  Our own queries use these settings too, which
 * gives them a safe search_path.
 * ----------------------------------------------------------------
 */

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

void
cvg_lift_temp_file_limit(int *nestlevel)
{
	if (*nestlevel == 0)
		*nestlevel = NewGUCNestLevel();
	(void) set_config_option("temp_file_limit", "-1", PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE, true, 0, false);
}

bool
cvg_path_is_pinned(void)
{
	/* workers and the sessions of peers have an empty one, which SET stores in quotes */
	return strcmp(namespace_search_path, SEARCH_PATH) == 0 || namespace_search_path[0] == '\0' ||
		strcmp(namespace_search_path, "\"\"") == 0;
}

bool
cvg_has_dump_settings(void)
{
	return namespace_search_path[0] == '\0' && !check_function_bodies;
}

void
cvg_pin_path(int *nestlevel)
{
	cvg_pin_setting(nestlevel, strcmp(namespace_search_path, SEARCH_PATH) == 0, "search_path", SEARCH_PATH);
}

void
cvg_pin_input_formats(int *nestlevel)
{
	cvg_pin_setting(nestlevel, Array_nulls, "array_nulls", "on");
	cvg_pin_setting(nestlevel, xmloption == XMLOPTION_CONTENT, "xmloption", "content");
	cvg_pin_setting(nestlevel, strcmp(locale_monetary, "C") == 0, "lc_monetary", "C");
}

void
cvg_pin_formats(int *nestlevel)
{
	cvg_pin_input_formats(nestlevel);
	cvg_pin_setting(nestlevel, DateStyle == USE_ISO_DATES, "datestyle", "ISO");
	cvg_pin_setting(nestlevel, IntervalStyle == INTSTYLE_POSTGRES, "intervalstyle", "postgres");
	cvg_pin_setting(nestlevel, extra_float_digits == 1, "extra_float_digits", "1");
	cvg_pin_setting(nestlevel, bytea_output == BYTEA_OUTPUT_HEX, "bytea_output", "hex");
	cvg_pin_setting(nestlevel, !quote_all_identifiers, "quote_all_identifiers", "off");
	cvg_pin_setting(nestlevel,
					session_timezone != NULL && strcmp(pg_get_timezone_name(session_timezone), "UTC") == 0,
					"timezone", "UTC");
}

int
cvg_codec_enter(void)
{
	int			nestlevel = 0;

	cvg_pin_path(&nestlevel);
	cvg_pin_formats(&nestlevel);
	return nestlevel;
}

void
cvg_codec_leave(int nestlevel)
{
	if (nestlevel != 0)
		AtEOXact_GUC(true, nestlevel);
}

/* ----------------------------------------------------------------
 *		Statements
 * ----------------------------------------------------------------
 */

#define MAX_ARGS	16

void
cvg_sql_begin(void)
{
	cvg_worker_begin();
	SPI_connect();
	PushActiveSnapshot(GetTransactionSnapshot());
}

void
cvg_sql_end(void)
{
	PopActiveSnapshot();
	if (SPI_finish() != SPI_OK_FINISH)
		elog(ERROR, "SPI_finish failed");
	cvg_worker_commit();
}

void
cvg_sql_step_begin(void)
{
	MemoryContext mcxt = CurrentMemoryContext;

	cvg_sql_begin();
	MemoryContextSwitchTo(mcxt);
}

void
cvg_sql_step_end(void)
{
	MemoryContext mcxt = CurrentMemoryContext;

	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
}

static Oid
get_arg(char type, va_list *ap, Datum *value, char *null)
{
	*null = ' ';
	switch (type)
	{
		case 'i':
			*value = Int32GetDatum(va_arg(*ap, int32));
			return INT4OID;
		case 'l':
			*value = Int64GetDatum(va_arg(*ap, int64));
			return INT8OID;
		case 'o':
			*value = ObjectIdGetDatum(va_arg(*ap, Oid));
			return OIDOID;
		case 'b':
			*value = BoolGetDatum(va_arg(*ap, int));
			return BOOLOID;
		case 't':
			*value = TimestampTzGetDatum(va_arg(*ap, TimestampTz));
			return TIMESTAMPTZOID;
		case 's':
			{
				const char *text = va_arg(*ap, const char *);

				*null = text == NULL ? 'n' : ' ';
				*value = text == NULL ? (Datum) 0 : CStringGetTextDatum(text);
				return TEXTOID;
			}
		case 'O':
			{
				List	   *oids = va_arg(*ap, List *);
				Datum	   *elements = palloc(sizeof(Datum) * list_length(oids));

				for (int i = 0; i < list_length(oids); i++)
					elements[i] = ObjectIdGetDatum(list_nth_oid(oids, i));
				*value = PointerGetDatum(construct_array(elements, list_length(oids), OIDOID, sizeof(Oid), true, TYPALIGN_INT));
				return OIDARRAYOID;
			}
		case 'y':
			*value = cvg_varlena_copy(*va_arg(*ap, const CvgSlice *));
			return BYTEAOID;
	}
	elog(ERROR, "unknown argument type \"%c\"", type);
}

static uint64
run(const char *query, bool indexed, const char *types, va_list *ap)
{
	Oid			oids[MAX_ARGS];
	Datum		values[MAX_ARGS];
	char		nulls[MAX_ARGS] = "";
	int			nargs = strlen(types);
	bool		parallel = IsInParallelMode();
	int			rc;

	Assert(nargs <= MAX_ARGS);
	for (int i = 0; i < nargs; i++)
		oids[i] = get_arg(types[i], ap, &values[i], &nulls[i]);

	/* in a parallel query SPI must not begin a new command, and then takes no snapshot either */
	if (parallel)
		PushActiveSnapshot(cvg_latest_snapshot());
	rc = indexed ? cvg_spi_execute_indexed(query, nargs, oids, values, nulls, parallel) :
		cvg_spi_execute(query, nargs, oids, values, nulls, parallel, 0);
	if (parallel)
		PopActiveSnapshot();
	if (rc < 0)
		elog(ERROR, "could not execute \"%s\": %s", query, SPI_result_code_string(rc));
	return SPI_processed;
}

uint64
cvg_sql(const char *query, const char *types,...)
{
	va_list		ap;
	uint64		n;

	va_start(ap, types);
	n = run(query, false, types, &ap);
	va_end(ap);
	return n;
}

uint64
cvg_indexed_sql(const char *query, const char *types,...)
{
	va_list		ap;
	uint64		n;

	va_start(ap, types);
	n = run(query, true, types, &ap);
	va_end(ap);
	return n;
}

CvgTrusted
cvg_trusted_begin(void)
{
	CvgTrusted	caller = {.mcxt = CurrentMemoryContext,.pushed = !ActiveSnapshotSet()};

	GetUserIdAndSecContext(&caller.user, &caller.security);
	SetUserIdAndSecContext(BOOTSTRAP_SUPERUSERID, caller.security | SECURITY_LOCAL_USERID_CHANGE);
	caller.nest = cvg_codec_enter();
	/* JIT compilation takes longer than any of our statements */
	cvg_pin_setting(&caller.nest, !jit_enabled, "jit", "off");
	if (caller.pushed)			/* there is none at the end of a statement */
		PushActiveSnapshot(GetTransactionSnapshot());
	SPI_connect();
	return caller;
}

CvgTrusted
cvg_trusted_begin_indexed(void)
{
	CvgTrusted	caller = cvg_trusted_begin();

	cvg_pin_setting(&caller.nest, !enable_seqscan, "enable_seqscan", "off");
	return caller;
}

void
cvg_trusted_end(const CvgTrusted *caller)
{
	SPI_finish();
	if (caller->pushed)
		PopActiveSnapshot();
	cvg_codec_leave(caller->nest);
	SetUserIdAndSecContext(caller->user, caller->security);
}

uint64
cvg_trusted_sql(const char *query, const char *types,...)
{
	CvgTrusted	caller = cvg_trusted_begin();
	va_list		ap;
	uint64		n;

	va_start(ap, types);
	n = run(query, false, types, &ap);
	va_end(ap);
	cvg_trusted_end(&caller);
	return n;
}

uint64
cvg_trusted_indexed_sql(const char *query, const char *types,...)
{
	CvgTrusted	caller = cvg_trusted_begin();
	va_list		ap;
	uint64		n;

	va_start(ap, types);
	n = run(query, true, types, &ap);
	va_end(ap);
	cvg_trusted_end(&caller);
	return n;
}

char *
cvg_trusted_text(const char *query, const char *types,...)
{
	CvgTrusted	caller = cvg_trusted_begin();
	char	   *text = NULL;
	va_list		ap;

	va_start(ap, types);
	if (run(query, false, types, &ap) > 0 && SPI_tuptable != NULL)
		text = cvg_sql_text(0, 1);
	va_end(ap);
	if (text != NULL)
		text = MemoryContextStrdup(caller.mcxt, text);
	cvg_trusted_end(&caller);
	return text;
}

List *
cvg_trusted_rows(const char *query, const char *types,...)
{
	CvgTrusted	caller = cvg_trusted_begin();
	List	   *rows = NIL;
	va_list		ap;
	uint64		n;

	va_start(ap, types);
	n = run(query, false, types, &ap);
	va_end(ap);
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		char	  **row = palloc(sizeof(char *) * SPI_tuptable->tupdesc->natts);

		for (int k = 0; k < SPI_tuptable->tupdesc->natts; k++)
			row[k] = cvg_sql_text(i, k + 1);
		rows = lappend(rows, row);
	}
	cvg_trusted_end(&caller);
	return rows;
}

static Datum
get_column(uint64 row, int column, bool *isnull)
{
	Assert(row < SPI_tuptable->numvals);
	return SPI_getbinval(SPI_tuptable->vals[row], SPI_tuptable->tupdesc, column, isnull);
}

int64
cvg_sql_int64(uint64 row, int column)
{
	bool		isnull;
	Datum		value = get_column(row, column, &isnull);

	return isnull ? 0 : DatumGetInt64(value);
}

bool
cvg_sql_bool(uint64 row, int column)
{
	bool		isnull;

	return DatumGetBool(get_column(row, column, &isnull));
}

char *
cvg_sql_text(uint64 row, int column)
{
	return SPI_getvalue(SPI_tuptable->vals[row], SPI_tuptable->tupdesc, column);
}

CvgSlice
cvg_sql_bytes(uint64 row, int column)
{
	bool		isnull;
	Datum		value = get_column(row, column, &isnull);

	return isnull ? cvg_slice(NULL, 0) : cvg_datum_slice_copy(value);
}

char *
cvg_array_text(List *strings)
{
	return OidOutputFunctionCall(F_ARRAY_OUT, PointerGetDatum(strlist_to_textarray(strings)));
}

char *
cvg_qualified_name(Oid relid)
{
	return quote_qualified_identifier(get_namespace_name(get_rel_namespace(relid)), get_rel_name(relid));
}
