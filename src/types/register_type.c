/*-------------------------------------------------------------------------
 *
 * register_type.c
 *	  Registers of jsonb, converge.lwwreg and converge.mvreg, and the flags
 *	  converge.ewflag and converge.dwflag.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/crdt/register.h"
#include "types/crdt_type.h"
#include "types/mangled.h"

CVG_CRDT_TYPE(lwwreg);
CVG_CRDT_TYPE(mvreg);
CVG_CRDT_TYPE(ewflag);
CVG_CRDT_TYPE(dwflag);

/* --- registers ----------------------------------------------------------- */

static Datum
register_set(CvgSlice reg, Jsonb *json)
{
	CvgBuf		buf = cvg_new_varlena();

	(void) cvg_check_json(cvg_crdt_ops_of(reg), json, NULL);
	return cvg_crdt_result(cvg_register_set(reg, cvg_draw_dots(reg, 1), cvg_jsonb_text(json), &buf), reg, &buf);
}

/* The latest of concurrent values; NULL if nothing has been written. */
static Datum
register_value(FunctionCallInfo fcinfo)
{
	CvgDotted	item;

	if (!cvg_register_get(PG_GETARG_CVG_SLICE(0), &item))
		PG_RETURN_NULL();
	return cvg_text_jsonb(item.payload);
}

/* One row per value, with who wrote it and when. */
static Datum
register_values(FunctionCallInfo fcinfo)
{
	CvgReader	items = cvg_dotted_begin(PG_GETARG_CVG_SLICE(0));
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	CvgDotted	item;

	while (cvg_dotted_next(&items, &item))
		cvg_srf_put(rsi, (Datum[]) {cvg_text_jsonb(item.payload), cvg_varlena_copy(item.dot.replica),
					Int64GetDatum(item.dot.stamp)});
	return (Datum) 0;
}

#define REGISTER_FUNCTIONS(type) \
	CVG_EXPRESSION(type##_set, register_set(PG_GETARG_CVG_SLICE(0), PG_GETARG_JSONB_P(1))); \
	CVG_EXPRESSION(type##_from_jsonb, cvg_crdt_plain(register_set(cvg_##type##_ops.bottom, PG_GETARG_JSONB_P(0)))); \
	CVG_EXPRESSION(type##_value, register_value(fcinfo)); \
	CVG_EXPRESSION(type##_values, register_values(fcinfo)); \
	CVG_PREDICATE(type##_is_conflicted, cvg_register_count(PG_GETARG_CVG_SLICE(0)) > 1)

REGISTER_FUNCTIONS(lwwreg);
REGISTER_FUNCTIONS(mvreg);

/* --- flags --------------------------------------------------------------- */

static Datum
flag_set(CvgSlice flag, bool enable)
{
	CvgBuf		buf = cvg_new_varlena();

	return cvg_crdt_result(cvg_flag_set(flag, cvg_draw_dots(flag, 1), enable, &buf), flag, &buf);
}

CVG_EXPRESSION(flag_enable, flag_set(PG_GETARG_CVG_SLICE(0), true));
CVG_EXPRESSION(flag_disable, flag_set(PG_GETARG_CVG_SLICE(0), false));
CVG_EXPRESSION(ewflag_from_boolean, cvg_crdt_plain(flag_set(cvg_ewflag_ops.bottom, PG_GETARG_BOOL(0))));
CVG_EXPRESSION(dwflag_from_boolean, cvg_crdt_plain(flag_set(cvg_dwflag_ops.bottom, PG_GETARG_BOOL(0))));
CVG_PREDICATE(flag_value, cvg_flag_value(PG_GETARG_CVG_SLICE(0)));

static int
compare_boolean(CvgSlice flag, Datum value, bool *isnull)
{
	return (int) cvg_flag_value(flag) - (int) DatumGetBool(value);
}

CVG_EQUALITY(flag, boolean, compare_boolean);
