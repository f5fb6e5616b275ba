/*-------------------------------------------------------------------------
 *
 * repair.c
 *	  SQL functions that compare a table with a peer and repair what differs: repair(), compare(),
 *	  row_on_nodes(), digest().
 *
 * differences.c finds the rows, and core/copy/difference.h decides what is done about each.  If the
 * rows' clocks prove that a write was lost, the node that has the write puts the row into its
 * change log again, for all nodes (storage/rows/relog.h).  Otherwise one version is chosen, and is
 * written as a new change (replication/capture/rewrite_row.c) or deleted.  That happens only on
 * this node, because a peer grants us no more than reading; so the peer's row is first taken over.
 *
 * The automatic comparison of the background worker uses the same code, through compare_rows().
 *
 * In a CvgFetchAnswer, one node's version of a row, "found" is 1 for a row and 2 for a tombstone.
 *
 * CVG_KEEP_PROVEN repairs only what clocks prove.  CVG_KEEP_KNOWN also keeps a row that somebody
 * has written with our triggers disabled.  With CVG_KEEP_HERE or CVG_KEEP_THERE, the user chooses.
 *
 * To *relog* a row is to log it again with the state that it has.  cvg_write_anew() instead makes a
 * new write, which wins over the peer's version.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "api/compare/differences.h"
#include "catalog/pg_type.h"
#include "core/members/peers.h"
#include "executor/spi.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/sql/own_statements.h"
#include "node/sql/try_catch.h"
#include "replication/apply/replace_rows.h"
#include "replication/capture/capture.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/rowjson.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/rows/rowhash.h"
#include "storage/table/key_names.h"
#include "utils/acl.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rls.h"
#include "utils/snapmgr.h"

#define PATIENCE_MS		10000	/* how long to wait for changes that are in transit */

/* A row that differs, and what is done about it. */
typedef struct RowRepair
{
	int			what;			/* CVG_REPAIR_* bits; 0 if the user has to choose */
	CvgSlice	key;
	CvgSlice	over;			/* its row state on the peer, or empty */
	bool		by_hand;		/* written here with triggers disabled, so it has no clock */
	CvgReplacement *versions;	/* for CVG_REPAIR_TAKE, _BURY and _WRITE */
} RowRepair;

/* Can a call on this node carry out a RowRepair? */
#define CAN_REPAIR(m)		((m)->what != 0 && (m)->what != CVG_REPAIR_ON_PEER)

/* The state of one call of an SQL function of this file. */
typedef struct CompareCall
{
	CvgComparison c;			/* first, so that its callbacks can cast to this struct */
	FunctionCallInfo fcinfo;
	MemoryContext mcxt;			/* of the function call */
	CvgKeep		keep;			/* which version wins if the clocks do not decide */
	bool		writes;			/* may rows be repaired? */
	List	   *repairs;		/* of RowRepair, one for each difference */

	/* for row_on_nodes(): the row as it was last seen on the current node, or all null */
	NullableDatum live;
	NullableDatum json;
	NullableDatum clock;
} CompareCall;

/*
 * Return the initial state for an SQL function whose first arguments are the table and the peer.
 * "found" is called for each difference.
 */
static CompareCall
begin_call(FunctionCallInfo fcinfo, void (*found) (CvgComparison *, const CvgDifferingRow *))
{
	CvgComparison c = {PG_GETARG_OID(0),.patience_ms = PATIENCE_MS,.found = found};

	cvg_check_argument(fcinfo, 1, "peer");
	c.peer = text_to_cstring(PG_GETARG_TEXT_PP(1));
	return (CompareCall) {c, fcinfo, CurrentMemoryContext, CVG_KEEP_PROVEN};
}

/*
 * Decide how a differing row is to be repaired, and add that to the call's list.  If the peer has
 * to send the row again, also add its key to c->again.
 */
static void
plan_repair(CvgComparison *c, const CvgDifferingRow *row)
{
	CompareCall *call = (CompareCall *) c;
	MemoryContext old = MemoryContextSwitchTo(call->mcxt);
	RowRepair  *m = palloc_object(RowRepair);

	*m = (RowRepair) {cvg_row_repair_actions(row->difference, &row->here, &row->there, call->keep),
	cvg_slice_copy(row->key), cvg_slice_copy(row->there.state), row->here.by_hand};
	if (call->writes && (m->what & (CVG_REPAIR_TAKE | CVG_REPAIR_BURY | CVG_REPAIR_WRITE)))
		m->versions = cvg_replacement(row->key, row->row_here, row->row_there);
	call->repairs = lappend(call->repairs, m);
	if (call->writes && (m->what & CVG_REPAIR_RELOG_THERE))
		c->again = lappend(c->again, &m->key);
	MemoryContextSwitchTo(old);
}

/* The physical position of a row. */
typedef struct RowLocation
{
	Oid			leaf;			/* the table or partition */
	ItemPointerData tid;
} RowLocation;

/* Store the position of a locked row in the RowLocation in arg. */
static void
save_location(Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg)
{
	RowLocation *location = arg;

	location->leaf = RelationGetRelid(leaf);
	location->tid = slot->tts_tid;
}

/*
 * Delete a row with an ordinary DELETE, so that foreign keys and the owner's triggers act, with the
 * owner's rights.  Returns false if the row is gone.  A row without a clock is first written again
 * to get one, or the delete would not be replicated.  All rows that it deletes become losses.
 */
static bool
remove_row(CvgRel *info, const RowRepair *row)
{
	bool		is_owner = GetUserId() == info->owner;
	CvgAsOwner	outer;
	RowLocation	location;

	if (row->by_hand && !cvg_write_anew(info, row->key, row->over))
		return false;
	if (!cvg_row_lock(info, row->key, save_location, &location))
		return false;
	if (!is_owner)
		outer = cvg_as_owner(info->rootid, CVG_ALL_SETTINGS);
	CVG_SUSPEND(CVG_PLAIN_DELETES | CVG_DUPLICATE_DELETES);
	{
		cvg_run_command("DELETE FROM ONLY %s WHERE ctid OPERATOR(pg_catalog.=) '(%u,%u)'",
						cvg_qualified_name(location.leaf), ItemPointerGetBlockNumber(&location.tid),
						ItemPointerGetOffsetNumber(&location.tid));
	}
	CVG_END_SCOPE();
	if (!is_owner)
		cvg_as_owner_end(&outer);
	return true;
}

/*
 * Take over the peer's version of the rows for which that is planned.  A repair that this fails for
 * is left to a person.  Writers of the table wait until the end of the transaction.
 */
static void
take_rows(Oid relid, List *repairs)
{
	List	   *taken = NIL;

	foreach_ptr(RowRepair, m, repairs)
	{
		if ((m->what & (CVG_REPAIR_TAKE | CVG_REPAIR_BURY)) == 0)
			continue;
		if (taken == NIL)
			(void) cvg_lock_table_tree(relid, ShareRowExclusiveLock);
		if ((m->what & CVG_REPAIR_TAKE) == 0)
			continue;
		m->versions->is_damage = m->what == CVG_REPAIR_TAKE;
		m->over = m->versions->ours.state;
		taken = lappend(taken, m->versions);
	}
	if (taken != NIL)
		cvg_replace_rows(relid, taken);
	foreach_ptr(RowRepair, m, repairs)
	{
		if (m->versions != NULL && (m->what & CVG_REPAIR_TAKE) && !m->versions->done)
			m->what = 0;
	}
}

/* Log a delete of a row that only the peer has.  Returns false if it has arrived since. */
static bool
bury_row(Oid relid, const RowRepair *m)
{
	Relation	rel = table_open(relid, NoLock);
	bool		buried;

	cvg_descriptor_store(m->versions->theirs.descriptor);
	buried = cvg_delete_anew(rel, m->key, m->versions->theirs.image, m->over);
	table_close(rel, NoLock);
	return buried;
}

/* Record the version that a repair has replaced or deleted as a loss, if it was a row. */
static void
keep_loser(Oid relid, const RowRepair *m)
{
	bool		is_ours = (m->what & CVG_REPAIR_TAKE) != 0;
	const CvgFetchAnswer *lost = is_ours ? &m->versions->ours : &m->versions->theirs;
	const CvgFetchAnswer *kept = is_ours ? &m->versions->theirs : &m->versions->ours;

	if (lost->found != 1)
		return;
	cvg_descriptor_store(lost->descriptor);
	cvg_keep_repaired(relid, m->key, lost->image,
					  kept->found == 1 ? kept->image : cvg_slice(NULL, 0));
}

/*
 * Carry out the planned repairs that need a write on this node, and return the number of rows.
 * Does nothing unless the call may write.
 */
static int64
repair_here(const CompareCall *call, CvgRel *info)
{
	List	   *repairs = call->writes ? call->repairs : NIL;
	int64		rows = 0;

	take_rows(info->relid, repairs);
	foreach_ptr(RowRepair, m, repairs)
	{
		if (m->what & CVG_REPAIR_RELOG_HERE)
			rows += cvg_relog_row(info, m->key);
	}
	foreach_ptr(RowRepair, m, repairs)
	{
		if (m->what & CVG_REPAIR_DELETE)
			rows += remove_row(info, m);
		else if ((m->what & CVG_REPAIR_WRITE) ? cvg_write_anew(info, m->key, m->over) :
				 (m->what & CVG_REPAIR_BURY) && bury_row(info->relid, m))
		{
			keep_loser(info->relid, m);
			rows++;
		}
		else
			rows += m->what == CVG_REPAIR_TAKE;
	}
	return rows;
}

/*
 * Count the rows that could not be repaired in a NOTICE.  Of the differences that the automatic
 * comparison has recorded for this table and peer, keep only these; the others are out of date.
 */
static void
report_unrepaired(const CompareCall *call)
{
	int64		left = 0;
	int64		elsewhere = 0;
	List	   *keys = NIL;

	foreach_ptr(RowRepair, m, call->repairs)
	{
		if (CAN_REPAIR(m))
			continue;
		left += m->what == 0;
		elsewhere += m->what != 0;
		keys = lappend(keys, &m->key);
	}
	cvg_comparison_settle(call->c.relid, call->c.peer, keys);
	if (left > 0)
		ereport(
			NOTICE,
			(errmsg_plural(INT64_FORMAT
						   " row differs, and row clocks cannot determine which version is correct",
						   INT64_FORMAT
						   " rows differ, and row clocks cannot determine which version is correct",
						   (unsigned long) left, left),
			 errhint("Inspect them with converge.compare(), "
					 "then call converge.repair() with keep => 'here' or 'there'.")));
	if (elsewhere > 0)
		ereport(NOTICE,
				(errmsg_plural(INT64_FORMAT " row must be repaired on peer \"%s\"",
							   INT64_FORMAT " rows must be repaired on peer \"%s\"",
							   (unsigned long) elsewhere, elsewhere, call->c.peer),
				 errhint("Call converge.repair() on that node, with this node as the peer.")));
}

/* Return the CvgKeep for the parameter "keep" of converge.repair(), or raise an error. */
static CvgKeep
parse_keep(const char *text)
{
	if (pg_strcasecmp(text, "known") == 0)
		return CVG_KEEP_KNOWN;
	if (pg_strcasecmp(text, "here") == 0)
		return CVG_KEEP_HERE;
	if (pg_strcasecmp(text, "there") == 0)
		return CVG_KEEP_THERE;
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("invalid value for parameter \"keep\": \"%s\"", text),
			 errhint("Available values: known, here, there.")));
}

/*
 * converge.repair(table, peer, keep): repair the rows that differ from a peer, and return their
 * number.
 */
CVG_FUNCTION(repair)
{
	CompareCall	call = begin_call(fcinfo, plan_repair);
	int64		rows;

	call.keep = parse_keep(text_to_cstring(PG_GETARG_TEXT_PP(2)));
	call.writes = true;
	cvg_compare(&call.c);
	rows = call.c.logged + repair_here(&call, call.c.info);
	report_unrepaired(&call);
	PG_RETURN_INT64(rows);
}

/* ----------------------------------------------------------------
 *		compare(), and compare_rows() for automatic comparisons
 * ----------------------------------------------------------------
 */

/* Return a row as a column of type jsonb, which is null for a tombstone or an absent row. */
static NullableDatum
row_column(Relation rel, CvgRel *info, const CvgFetchAnswer *row)
{
	const CvgDescriptor *desc = row->found == 1 ? cvg_answer_descriptor(row) : NULL;

	return cvg_col_pointer(desc != NULL ? cvg_image_json(rel, info, row->image, desc) : (Datum) 0);
}

/* Return the clock of a row or tombstone as a result column, which is null if it has no clock. */
static NullableDatum
clock_column(const CvgFetchAnswer *row)
{
	NullableDatum column;

	column.value = cvg_state_clock(row->state, &column.isnull);
	return column;
}

/*
 * Return the values of the result column "kind" for a difference: two if each node has lost a
 * write, and otherwise one.
 */
static List *
difference_names(CvgDifference difference)
{
	if (difference == CVG_LOST_BOTH)
		return list_make2("lost_here", "lost_there");

	/* gone: one node has the row, and the other has deleted and forgotten it, or never got it */
	if (difference == CVG_GONE || difference == CVG_DIFFERS_CONTENT)
		return list_make1(difference == CVG_GONE ? "gone" : "content");
	return list_make1(difference == CVG_LOST_SECOND ? "lost_there" : "lost_here");
}

/* Add the result rows of converge.compare() for one differing row. */
static void
put_difference(CvgComparison *c, const CvgDifferingRow *row)
{
	Datum		key = cvg_key_json(c->rel, c->info, row->key);
	NullableDatum here = row_column(c->rel, c->info, row->row_here);
	NullableDatum there = row_column(c->rel, c->info, row->row_there);

	foreach_ptr(char, kind, difference_names(row->difference))
		cvg_put_row(((CompareCall *) c)->fcinfo, cvg_col_pointer(key), cvg_col_text(kind), here,
					there, clock_column(row->row_here), clock_column(row->row_there));
}

/* converge.compare(table, peer): list the rows that differ from a peer. */
CVG_FUNCTION(compare)
{
	CompareCall	call = begin_call(fcinfo, put_difference);

	InitMaterializedSRF(fcinfo, 0);
	cvg_compare(&call.c);
	return (Datum) 0;
}

/*
 * Plan the repair of one differing row, and add its result rows for compare_rows().  The last
 * column says whether the row can be repaired.  It may be filled before the repair is made, because
 * an error during the repair also discards the result.
 */
static void
put_finding(CvgComparison *c, const CvgDifferingRow *row)
{
	CompareCall *call = (CompareCall *) c;

	plan_repair(c, row);
	foreach_ptr(char, kind, difference_names(row->difference))
		cvg_put_row(call->fcinfo, cvg_col(cvg_varlena_copy(row->key)), cvg_col_text(kind),
					clock_column(row->row_here), clock_column(row->row_there),
					cvg_col_bool(CAN_REPAIR((RowRepair *) llast(call->repairs))));
}

/*
 * compare_rows(table, peer, keys, mend): list the rows that differ, for the automatic comparison,
 * and optionally repair those that the clocks decide.  Null keys mean all rows.
 */
CVG_FUNCTION(compare_rows)
{
	CompareCall	call = begin_call(fcinfo, put_finding);
	Datum	   *keys;

	InitMaterializedSRF(fcinfo, 0);
	if (!PG_ARGISNULL(2))
	{
		deconstruct_array(PG_GETARG_ARRAYTYPE_P(2), BYTEAOID, -1, false, TYPALIGN_INT, &keys, NULL,
						  &call.c.nkeys);
		if (call.c.nkeys == 0)
			return (Datum) 0;
		call.c.keys = palloc_array(CvgSlice, call.c.nkeys);
		for (int i = 0; i < call.c.nkeys; i++)
			call.c.keys[i] = cvg_datum_slice(keys[i]);
	}
	call.writes = PG_GETARG_BOOL(3);
	call.c.at_branch = !call.writes && cvg_own_branch() != NULL;
	cvg_compare(&call.c);
	(void) repair_here(&call, call.c.info);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		row_on_nodes()
 * ----------------------------------------------------------------
 */

/*
 * How long row_on_nodes() waits for changes in transit; after that it shows the versions as they
 * are.  Without a node's horizon, the clock up to which it has applied all writes, nothing proves
 * that a row was lost.  A node learns its horizon within one heartbeat, the message of an idle
 * peer.
 */
#define ROW_PATIENCE_MS	(Min(cvg_heartbeat_interval_ms, 5000) + 1000)

/* Save one node's version of the row in the CompareCall, as result columns of row_on_nodes(). */
static void
save_row_version(CvgComparison *c, const CvgFetchAnswer *row)
{
	CompareCall *call = (CompareCall *) c;
	MemoryContext old = MemoryContextSwitchTo(call->mcxt);

	call->live = cvg_col_bool(row->found == 1);
	call->json = row_column(c->rel, c->info, row);
	call->clock = clock_column(row);
	MemoryContextSwitchTo(old);
}

/*
 * Compare the row with one peer, and add a result row with the peer's version.  If the peer's
 * version could not be fetched, raise a WARNING and return nulls for it.
 */
static void
put_peer_version(CompareCall *call, const char *peer)
{
	ErrorData  *error;

	call->c.peer = peer;
	call->c.again = NIL;
	call->live = call->json = call->clock = cvg_col_if(false, 0);
	error = cvg_attempt(cvg_compare, &call->c);
	if (error != NULL && (error->sqlerrcode == ERRCODE_QUERY_CANCELED || call->live.isnull))
		ereport(error->sqlerrcode == ERRCODE_QUERY_CANCELED ? ERROR : WARNING,
				(errcode(error->sqlerrcode),
				 errmsg("%s", error->message),
				 error->detail != NULL ? errdetail_internal("%s", error->detail) : 0,
				 error->hint != NULL ? errhint("%s", error->hint) : 0));
	cvg_put_row(call->fcinfo, cvg_col_text(peer), call->live, call->json, call->clock);
}

/*
 * converge.row_on_nodes(table, key): list one row as each node has it, and repair the differences
 * that the clocks decide.  Writes on this node come after the last peer was asked, because a
 * transaction that has written cannot compare rows.
 */
CVG_FUNCTION(row_on_nodes)
{
	CvgDb	   *db = cvg_db();
	Relation	rel = cvg_open_to_compare(PG_GETARG_OID(0));
	CvgSlice	key = cvg_key_from_json(rel, cvg_rel(rel), PG_GETARG_DATUM(1));
	CvgComparison c = {PG_GETARG_OID(0),.keys = &key,.nkeys = 1,.patience_ms = ROW_PATIENCE_MS,
	.found = plan_repair,.looked = save_row_version,.rel = rel,.info = cvg_rel(rel)};
	CompareCall	call = {c, fcinfo, CurrentMemoryContext, CVG_KEEP_PROVEN,.writes = !XactReadOnly};
	CvgFetchAnswer here = {0};
	CvgFetchAnswer beside = {0};
	CvgPeerSpec *peers;
	int			npeers = cvg_peers_now(&peers);
	int			nest;

	cvg_check_has_all_rows(cvg_node_name, "compare rows at");
	InitMaterializedSRF(fcinfo, 0);
	nest = cvg_codec_enter();
	cvg_row_lookup_both(c.info, key, &here, &beside);
	cvg_codec_leave(nest);
	save_row_version(&call.c, &here);
	cvg_put_row(fcinfo, cvg_col_text(db->node_name), call.live, call.json, call.clock);
	for (int i = 0; i < npeers; i++)
	{
		if (strcmp(peers[i].name, cvg_node_name) != 0 && cvg_shares_data_with(peers[i].name) &&
			!cvg_node_is_branch(peers[i].name))
			put_peer_version(&call, peers[i].name);
	}
	(void) repair_here(&call, cvg_rel(rel));
	table_close(rel, NoLock);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		digest()
 * ----------------------------------------------------------------
 */

/* The 128-bit sum of the hashes of a table's rows (storage/rows/rowhash.h), and their number. */
typedef struct Digest
{
	uint64		low;
	uint64		high;
	int64		rows;
} Digest;

/* Add the hash of a row to the Digest in arg. */
static void
add_row(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	Digest	   *digest = arg;

	digest->low += hash.low64;
	digest->high += hash.high64 + (digest->low < hash.low64 ? 1 : 0);
	digest->rows++;
}

/*
 * converge.digest(table): return a short text that is equal on two nodes exactly when the table's
 * rows and their clocks are, barring a 128-bit collision.  It is a sum, so it does not depend on
 * the order of the rows, nor on indexes, layout or collations.  The whole table is read with one
 * snapshot, with the caller's rights.
 */
CVG_FUNCTION(converge_digest)
{
	Relation	rel = table_open(PG_GETARG_OID(0), AccessShareLock);
	AclResult	acl = pg_class_aclcheck(RelationGetRelid(rel), GetUserId(), ACL_SELECT);
	Digest		digest = {0, 0, 0};

	if (acl != ACLCHECK_OK)
		aclcheck_error(acl, get_relkind_objtype(rel->rd_rel->relkind),
					   RelationGetRelationName(rel));
	if (check_enable_rls(RelationGetRelid(rel), InvalidOid, false) == RLS_ENABLED)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("cannot compute the digest of table \"%s\" because row-level security "
						"hides rows from the current user",
						RelationGetRelationName(rel))));
	(void) cvg_check_replicated(rel);
	cvg_rows_hash(rel, GetActiveSnapshot(), CVG_ALL_ROWS, false, add_row, &digest);
	table_close(rel, NoLock);
	PG_RETURN_TEXT_P(
		cstring_to_text(psprintf("%016llx%016llx:%lld", (unsigned long long) digest.high,
								 (unsigned long long) digest.low, (long long) digest.rows)));
}
