/*-------------------------------------------------------------------------
 *
 * unique.c
 *	  SQL functions for unique indexes that a majority guards.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/table_check.h"
#include "catalog/guards.h"
#include "catalog/index.h"
#include "catalog/versions.h"
#include "commands/trigger.h"
#include "errors.h"
#include "log/attach.h"
#include "majority/question.h"
#include "majority/vote.h"
#include "table/guarded.h"
#include "table/tombstone.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

#define SET_UP_US	INT64CONST(20000000)

static Oid
table_of(Oid index)
{
	Oid			relid = get_rel_relkind(index) == RELKIND_INDEX || get_rel_relkind(index) == RELKIND_PARTITIONED_INDEX ?
		IndexGetRelation(index, true) : InvalidOid;

	if (!OidIsValid(relid))
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("\"%s\" is no index", get_rel_name(index) != NULL ? get_rel_name(index) : "?")));
	return relid;
}

/* The existing rows must already be unique. */
static void
check_rows(Oid relid)
{
	uint64		none = 0;

	if (cvg_shelf_any_quarantined(relid, &none))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has quarantined rows", get_rel_name(relid)),
				 errhint("See converge.quarantined_rows; solve these first.")));
}

CVG_FUNCTION(unique_everywhere)
{
	Oid			index = PG_GETARG_OID(0);
	Oid			relid = table_of(index);
	CvgDb	   *db = cvg_db();
	CvgQuestion question = {.wish = CVG_ASK_GUARD, .patience = SET_UP_US};
	char	   *definition;
	char	   *table;
	CvgBuf		told;

	cvg_check_owner(relid);
	definition = cvg_guarded_check(index, &table);
	check_rows(relid);
	cvg_require_release(db, CVG_RELEASE_VOTES, "a majority cannot guard values");
	cvg_buf_init(&told);
	cvg_guard_put(table, get_rel_name(index), definition, &told);
	if (told.len > CVG_GUARD_LEN)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("the definition of index \"%s\" is too long", get_rel_name(index))));
	memcpy(question.index, told.data, told.len);
	question.index_len = told.len;
	cvg_question(db, &question);
	if (question.result == CVG_ASK_NO_VOTERS)
		cvg_report_no_voters();
	if (question.result != CVG_ASK_GUARDED)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("not all nodes guard the values of index \"%s\" yet", get_rel_name(index)),
				 errdetail("Each member has to be reached from here, and to have an index like this one. %s", question.problem),
				 errhint("Call the function again when that is so, outside of a transaction that has written to the table.")));
	PG_RETURN_VOID();
}

CVG_FUNCTION(unique_here)
{
	char	   *index = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgGuardRow row;
	Oid			relid;

	(void) cvg_db();
	if (!cvg_guard_find(index, &row, &relid))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("no majority guards the values of an index \"%s\"", index),
				 errhint("See converge.guards.")));
	if (OidIsValid(relid))
		cvg_check_owner(relid);
	cvg_guard_remove(&row);
	PG_RETURN_VOID();
}

CVG_FUNCTION(guards_changed)
{
	if (!CALLED_AS_TRIGGER(fcinfo))
		cvg_report_not_trigger("guards_changed");
	cvg_guards_changed();
	return PointerGetDatum(NULL);
}
