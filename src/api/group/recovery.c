/*-------------------------------------------------------------------------
 *
 * recovery.c
 *	  converge.recover_from() and recovery_plan().
 *
 * group/recovery/course.h has the steps of a recovery.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/group/branch_names.h"
#include "core/base/backoff.h"
#include "funcapi.h"
#include "group/members/dumped_horizons.h"
#include "group/members/give_orders.h"
#include "group/recovery/course.h"
#include "group/recovery/harm.h"
#include "miscadmin.h"
#include "node/backend/errors.h"
#include "node/backend/result_rows.h"
#include "node/backend/wait_event.h"
#include "node/catalog/history.h"
#include "node/catalog/versions.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/reports/admission.h"
#include "schema/notes/object_names.h"
#include "schema/replicate/split_tables.h"
#include "storage/log/attach.h"
#include "storage/merge/strategies.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

/* How often recovery_plan() looks for the offer. */
#define LOOK_MS		100

/* Check the caller of a function, and return the database. */
static CvgDb *
begin_call(const char *function)
{
	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to call %s", function)));
	cvg_check_sets_terms(function);
	cvg_await_members(cvg_db());
	return cvg_db();
}

/* converge.recover_from(names): name these branches, and leave the rest to the worker. */
CVG_FUNCTION(recover_from)
{
	CvgDb	   *db = begin_call("converge.recover_from()");
	List	   *names;
	bool		has_declared = false;

	cvg_check_argument(fcinfo, 0, "names");
	names = cvg_names_in(PG_GETARG_DATUM(0));
	if (names == NIL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("no branch is named"),
				 errhint("Name the branches that you trust; see converge.branches.")));
	foreach_ptr(char, name, names)
		has_declared |= cvg_branch_find(name) != NULL;
	foreach_ptr(char, name, names)
	{
		/* one that is newer than the backup is declared by the offer of another */
		if (!has_declared || !cvg_node_is_branch(name) || cvg_node_was_removed(db, name))
			cvg_check_is_branch(db, name);
	}
	(void) cvg_ids_left_after_orders(db, cvg_current_branches(db));
	foreach_ptr(char, name, names)
		cvg_recovery_begin(name, cvg_stamp_draw(db));
	ereport(NOTICE,
			(errmsg("the recovery begins when the branches next connect"),
			 errhint("It is over when converge.branches shows them all as active. "
					 "converge.check() fails if it needs you.")));
	PG_RETURN_VOID();
}

/* Wait for a new offer of a branch, with its counts. */
static char *
await_offer(CvgDb *db, const char *name)
{
	CvgStamp	asked_at = cvg_stamp_draw(db);
	TimestampTz began_at = GetCurrentTimestamp();
	char	   *offer;

	while ((offer = cvg_offer_read(name, asked_at)) == NULL)
	{
		/* a branch that has called is counting its rows */
		if (cvg_has_passed(Max(began_at, cvg_peer_get(db, name).asked_at), GetCurrentTimestamp(),
						   cvg_call_patience_ms()))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("branch \"%s\" has not called this node", name),
					 errhint("Start the branch, or see converge.check() there.")));
		cvg_ask_for_offer(db, name, true);
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	}
	return offer;
}

/* The result of recovery_plan(). */
typedef struct Listing
{
	FunctionCallInfo fcinfo;
	int32		nsteps;
} Listing;

/* Add a step to a plan.  "rows" is the text of a number, or NULL. */
static void
put_step(Listing *plan, const char *kind, const char *table, const char *command, const char *rows,
		 bool stops)
{
	cvg_put_row(plan->fcinfo, cvg_col(Int32GetDatum(++plan->nsteps)), cvg_col_text(kind),
				cvg_col_text(table), cvg_col_text(command),
				cvg_col_if(rows != NULL, Int64GetDatum(rows != NULL ? pg_strtoint64(rows) : 0)),
				cvg_col_bool(stops));
}

/* Return the name of the table that an item is about, or NULL. */
static const char *
table_of(const CvgLostItem *item)
{
	const char *table = NULL;

	if (item->kind == CVG_ITEM_NOTE)
		return quote_qualified_identifier(item->note.schema, item->note.table);
	for (int i = 0; item->step != NULL && i < item->step->ntouches; i++)
	{
		const CvgTouch *touch = &item->step->touches[i];

		if (strncmp(touch->thing.object, "table ", strlen("table ")) == 0 &&
			(table == NULL || (touch->kind == CVG_MAKES && touch->thing.part[0] == '\0')))
			table = touch->thing.object + strlen("table ");
	}
	return table;
}

/* Add those of the items to a plan that follow the rows, or else the others. */
static void
put_items(Listing *plan, List *items, bool follow_rows)
{
	CvgStamp	dumped_at = cvg_dumped_at();
	List	   *earlier = NIL;

	foreach_ptr(CvgLostItem, item, items)
	{
		/* a dump has the access of each table, but not the notes that have set it */
		bool		is_dumped = item->kind == CVG_ITEM_NOTE &&
			item->note.kind == CVG_NOTE_BRANCH_ACCESS && cvg_command_stamp(item->id) < dumped_at;

		earlier = lappend(earlier, item);
		if (item->follows_rows == follow_rows && cvg_item_text(item) != NULL && !is_dumped)
			put_step(plan, item->kind == CVG_ITEM_COMMAND &&
					 (item->stmt == NULL || !IsA(item->stmt, SelectStmt)) ?
					 "command" : "call", table_of(item), cvg_item_text(item), NULL,
					 cvg_foresee_harm(item, earlier).problem != NULL);
	}
}

/* Add the strategies of a descriptor to a plan, if they are news here. */
static void
put_strategies(Listing *plan, const CvgDescriptor *desc)
{
	const char *table = quote_qualified_identifier(cvg_slice_string(desc->schema),
												   cvg_slice_string(desc->table));
	Oid			relid = cvg_history_oid(desc->schema, cvg_numbered_name(desc->table, desc->number));
	const CvgDescriptor *ours = OidIsValid(relid) ? cvg_rel_by_oid(relid)->desc : NULL;

	for (const CvgColumn *column = desc->columns; column < desc->columns + desc->ncolumns; column++)
	{
		int			at = ours != NULL ? cvg_descriptor_column(ours, column->name) : -1;

		if ((column->flags & CVG_COL_STRATEGY) != 0 &&
			!cvg_slice_eq(column->set_by, cvg_slice_cstring(CVG_SET_BY_TYPE)) &&
			(at < 0 || (ours->columns[at].flags & CVG_COL_STRATEGY) == 0 ||
			 ours->columns[at].set_at < column->set_at))
			put_step(plan, "call", table,
					 psprintf("SELECT converge.set_strategy(%s, %s, %s)", quote_literal_cstr(table),
							  quote_literal_cstr(cvg_slice_string(column->name)),
							  quote_literal_cstr(cvg_slice_string(column->strategy))), NULL, false);
	}
}

/* converge.recovery_plan(name): list what recover_from() would take from a branch. */
CVG_FUNCTION(recovery_plan)
{
	CvgDb	   *db = begin_call("converge.recovery_plan()");
	Listing		plan = {fcinfo};
	const char *name;
	char	   *offers;
	List	   *items;

	cvg_check_argument(fcinfo, 0, "name");
	name = text_to_cstring(PG_GETARG_TEXT_PP(0));
	cvg_check_is_branch(db, name);
	offers = cvg_offers_add(NULL, name, await_offer(db, name));
	items = cvg_lost_items(offers);
	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgColumnText, row, cvg_lost_removals(db, offers))
		put_step(&plan, "removal", NULL,
				 psprintf("SELECT converge.expel_peer(%s)", quote_literal_cstr(row[0])), NULL,
				 false);
	put_items(&plan, items, false);
	foreach_ptr(CvgDescriptor, desc, cvg_offered_strategies(offers))
		put_strategies(&plan, desc);
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT k.kind, c.\"table\", k.n"
								 " FROM jsonb_to_recordset($1::jsonb -> $2 -> 'counts')"
								 "     c (\"table\" text, rows int8, deletes int8),"
								 "   LATERAL (VALUES ('rows', rows), ('deletes', "
								 "deletes)) k (kind, n) WHERE k.n > 0 ORDER BY 2, 1 DESC",
								 "ss", offers, name))
		put_step(&plan, row[0], row[1], NULL, row[2], false);
	put_items(&plan, items, true);
	return (Datum) 0;
}
