/*-------------------------------------------------------------------------
 *
 * discard.c
 *	  Showing quarantined rows, and discarding them on request or by a rule.
 *
 * Discarding a row is not a write: on nodes where the row is visible, it stays.  The discard is
 * logged as a delete with the row's unchanged state, which no ordinary delete has.  A node that has
 * the row quarantined, with no later write to it, turns it into a tombstone (the record of a
 * deleted row).  From then on the row is treated like any deleted one: a later write from a node
 * where it is visible brings it back, and otherwise the tombstone expires.
 *
 * Some tables get quarantined rows routinely.  A table that applications fill on demand, such as a
 * list of tags, often gets two rows for one thing; and late rows for a partition that was dropped
 * for its age would wait for ever.  The owner can set a rule for such a table, and the manager then
 * calls converge.unite(), which merges a duplicate with the visible row, or converge.discard() as
 * the owner.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/terms.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "node/sql/user_settings.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/loss/rowjson.h"
#include "storage/quarantine/branch_repairs.h"
#include "storage/quarantine/discard.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/key_names.h"
#include "storage/table/relinfo.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "types/types.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* Return the values in an image as a jsonb object, or 0 if they cannot be read. */
static Datum
show_image(Relation relation, CvgRel *rel, CvgSlice image)
{
	return cvg_image_json(relation, rel, image, cvg_descriptor_of_image(image));
}

void
cvg_quarantined_forget(const CvgQuarantinedRow *row)
{
	ItemPointerData tid = row->shelved.tid;

	if (!cvg_shelf_delete(CVG_QUARANTINE, &tid))
		elog(ERROR, "quarantined row disappeared while it was locked");
}

void
cvg_discard(const CvgQuarantinedRow *quarantined)
{
	CvgDb	   *db = cvg_db();
	CvgRel	   *rel = cvg_rel(quarantined->relation);
	const CvgShelved *row = &quarantined->shelved;
	CvgBuf	   *change;
	CvgKey		key;

	cvg_check_may_discard(rel->rootid);
	cvg_key_of_bytes(rel, row->key, &key);

	/* the timestamp is not used, but a transaction must take one before it logs a change */
	(void) cvg_xactlog_stamp(db);

	/* tell inserts, which may have cached that there is none, that a tombstone is coming */
	cvg_deleters_join(db, rel->rootid);
	cvg_quarantined_forget(quarantined);
	cvg_shelf_insert(CVG_TOMBSTONES, rel, &key, row->state, row->image, NULL, NULL);

	/* log a delete whose state is unchanged */
	change = cvg_xactlog_begin(rel->desc->hash, rel->desc_bytes, CVG_OP_DELETE, row->state);
	if (!(rel->desc->flags & CVG_DESC_KEYLESS))
		cvg_put_bytes(change, row->key.data, row->key.len);

	/* with CRDT columns, a delete says how far back this node's previous write to the row is */
	if (rel->desc->merges)
		cvg_change_back(change, 1, 0);	/* it builds on no earlier write */
	cvg_change_columns(change, 0);
	cvg_xactlog_end();
}

Datum
cvg_quarantined_key(Relation relation, const CvgShelved *row)
{
	CvgRel	   *rel = cvg_rel(relation);

	return rel->desc->nkeys > 0 ? cvg_key_json(relation, rel, row->key) :
		show_image(relation, rel, row->image);
}

/* Return a palloc'ed copy of the scan's current row. */
static CvgQuarantinedRow *
read_row(Relation relation, CvgShelfScan *scan)
{
	CvgQuarantinedRow *row = palloc_object(CvgQuarantinedRow);

	row->relation = relation;
	cvg_shelf_row(scan, &row->shelved);
	row->key = cvg_quarantined_key(relation, &row->shelved);
	return row;
}

List *
cvg_quarantined_rows(Relation relation, Datum key, int max)
{
	CvgRel	   *rel = cvg_check_replicated(relation);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	List	   *rows = NIL;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, rel->rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (list_length(rows) < max && cvg_shelf_next(&scan))
	{
		CvgQuarantinedRow *row = read_row(relation, &scan);

		if (row->key != (Datum) 0 &&
			(key == (Datum) 0 || DatumGetBool(DirectFunctionCall2(jsonb_contains, row->key, key))))
			rows = lappend(rows, row);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return rows;
}

List *
cvg_quarantined_rows_lock(Relation relation, Datum key)
{
	CvgRel	   *rel = cvg_check_replicated(relation);

	cvg_check_owner_of_all_rows(RelationGetRelid(relation));

	cvg_shelf_lock_quarantined(rel->rootid);
	return cvg_quarantined_rows(relation, key, INT_MAX);
}

CvgRowTexts *
cvg_quarantined_texts(const CvgQuarantinedRow *row)
{
	return cvg_image_texts(row->relation, cvg_rel(row->relation), row->shelved.image,
						   cvg_descriptor_of_image(row->shelved.image));
}

/* converge.discard(table, key): discard the matching quarantined rows, and return their number. */
CVG_FUNCTION(discard)
{
	Relation	relation = relation_open(PG_GETARG_OID(0), RowExclusiveLock);
	List	   *rows = cvg_quarantined_rows_lock(relation, PG_GETARG_DATUM(1));

	cvg_check_key_names(relation, PG_GETARG_JSONB_P(1));
	foreach_ptr(CvgQuarantinedRow, row, rows)
		cvg_discard(row);
	relation_close(relation, NoLock);
	PG_RETURN_INT64(list_length(rows));
}

/* ----------------------------------------------------------------
 *		Rules that merge or discard quarantined rows automatically
 * ----------------------------------------------------------------
 */

/*
 * Set or remove a rule for the table's owner.  The SQL arguments are the table and the rule's
 * value, which is NULL to remove the rule.  "out" is the value's output function, and set() stores
 * the text.
 */
static void
change_rule(FunctionCallInfo fcinfo, void (*set) (Oid relid, const char *value), Oid out)
{
	Oid			relid = PG_GETARG_OID(0);
	Relation	relation;
	CvgTrusted	caller;

	cvg_check_argument(fcinfo, 0, "table");
	relation = relation_open(relid, AccessShareLock);
	(void) cvg_check_replicated(relation);
	relation_close(relation, NoLock);
	cvg_check_owner(relid);
	caller = cvg_trusted_begin();
	set(relid, PG_ARGISNULL(1) ? NULL : OidOutputFunctionCall(out, PG_GETARG_DATUM(1)));
	cvg_trusted_end(&caller);
}

void
cvg_change_unite_rule(FunctionCallInfo fcinfo, bool takes_latest)
{
	change_rule(fcinfo, takes_latest ? cvg_quarantine_rule_unite_latest : cvg_quarantine_rule_unite,
				F_ARRAY_OUT);
}

/* converge.discard_after(table, interval): set or remove the rule to discard old rows. */
CVG_FUNCTION(discard_after)
{
	change_rule(fcinfo, cvg_quarantine_rule_discard, F_INTERVAL_OUT);
	PG_RETURN_VOID();
}

/*
 * converge_internal.received_until(node): the time up to which we have the writes of another member
 * with data, or null.
 *
 * That is its horizon.  But a member that has never written has none, and that of an idle one moves
 * only once a minute, along with the numbers of its reports.  So unless a running transaction holds
 * the horizon below those, it is enough to have all that the member had when it made a report.
 */
CVG_FUNCTION(received_until)
{
	CvgDb	   *db = cvg_db();
	char	   *node = text_to_cstring(PG_GETARG_TEXT_PP(0));
	bool		is_member;
	CvgStamp	until = cvg_horizon_of_node(db, node, &is_member);
	const CvgMemberSlot *member;
	int64		age = -1;

	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(node));
	if (member != NULL)
	{
		const CvgOriginSlot *origin =
			cvg_origin_slot_by_name(db, cvg_slice_cstring(member->replica_id));

		if (origin == NULL || origin->horizon >= member->generation - CVG_STAMP_RESERVE)
			age = cvg_heard_age(&member->heard, origin != NULL ? origin->seq : 0, cvg_boot_clock());
	}
	LWLockRelease(&db->lock);
	fcinfo->isnull = !is_member;
	PG_RETURN_INT64(age < 0 ? until : Max(until, GetCurrentTimestamp() - age));
}

/*
 * Merge or discard the row in "arg", a CvgRuleMatch, as its rule says.  Runs as the table's owner.
 */
static void
end_row(void *arg)
{
	const CvgRuleMatch *row = arg;

	if (row->takes_latest)
		(void) cvg_sql("SELECT converge.unite_latest($1, $2::jsonb, $3::text[])", "oss", row->relid,
					   row->key, row->columns);
	else if (row->columns != NULL)
		(void) cvg_sql("SELECT converge.unite($1, $2::jsonb, $3::text[])", "oss", row->relid,
					   row->key, row->columns);
	else
		(void) cvg_sql("SELECT converge.discard($1, $2::jsonb)", "os", row->relid, row->key);
}

/*
 * Log why a rule has failed, as the table's owner.  It is tried every few seconds, so a process
 * reports each kind of error once for a table, and then only at DEBUG1.
 */
static void
log_failure(Oid relid, const ErrorData *error)
{
	static HTAB *logged = NULL;
	uint64		kind = (uint64) relid << 32 | (uint32) error->sqlerrcode;
	const char *path = error->sqlerrcode == ERRCODE_UNDEFINED_TABLE ||
		error->sqlerrcode == ERRCODE_UNDEFINED_FUNCTION ? cvg_explain_user_path() : NULL;
	bool		is_known;

	if (logged == NULL)
		logged = CVG_HASH_CREATE("pg_converge failed rules", uint64, uint64, TopMemoryContext);
	(void) hash_search(logged, &kind, HASH_ENTER, &is_known);
	ereport(is_known ? DEBUG1 : LOG,
			(errcode(error->sqlerrcode),
			 errmsg("could not remove a quarantined row of table \"%s\": %s", get_rel_name(relid),
					error->message),
			 path != NULL ? errdetail_internal("%s", path) : 0,
			 errhint("Repair the row with a command from converge.choices().")));
}

/*
 * Apply the rules to a batch of quarantined rows, and return how many were merged or discarded.
 * The manager calls this.  A row that fails is left for a later call.  A branch applies no rules,
 * since it may not see the other row of a pair.
 */
CVG_FUNCTION(end_quarantined)
{
	CvgTrusted	caller = cvg_trusted_begin();
	CvgRuleMatch *rows = NULL;
	int			nrows = cvg_own_branch() == NULL ? cvg_quarantine_rule_rows(&rows) : 0;
	int			ended = 0;

	for (int i = 0; i < nrows; i++)
	{
		CvgAsOwner	outer = cvg_as_owner(rows[i].relid, CVG_ALL_SETTINGS);
		ErrorData  *error = cvg_attempt(end_row, &rows[i]);

		if (error == NULL)
			ended++;
		else
			log_failure(rows[i].relid, error);
		cvg_as_owner_end(&outer);
	}
	cvg_trusted_end(&caller);
	PG_RETURN_INT32(ended);
}

/* ----------------------------------------------------------------
 *		Keys and rows as JSON, for the view converge.quarantined_rows
 * ----------------------------------------------------------------
 */

/*
 * Decode the SQL arguments (table, bytes) as a key or as an image, and return jsonb.  The user must
 * own the table.  Returns NULL if the table is gone or no longer replicated.
 */
static Datum
show(FunctionCallInfo fcinfo, bool is_key)
{
	CvgSlice	bytes = PG_GETARG_CVG_SLICE(1);
	Relation	relation = try_relation_open(PG_GETARG_OID(0), AccessShareLock);
	CvgRel	   *rel;
	Datum		result = (Datum) 0;

	if (relation == NULL)
		PG_RETURN_NULL();
	cvg_check_owner_of_all_rows(RelationGetRelid(relation));
	rel = cvg_rel(relation);
	if (rel != NULL && (is_key || bytes.len > sizeof(uint64)))
		result = is_key ? cvg_key_json(relation, rel, bytes) : show_image(relation, rel, bytes);
	relation_close(relation, NoLock);
	fcinfo->isnull = result == (Datum) 0;
	return result;
}

/* converge.show_key(table, bytes): return the key of a quarantined row as jsonb. */
CVG_FUNCTION(show_key)
{
	return show(fcinfo, true);
}

/* converge.show_row(table, bytes): return the values of a quarantined row as jsonb. */
CVG_FUNCTION(show_row)
{
	return show(fcinfo, false);
}
