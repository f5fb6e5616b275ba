/*-------------------------------------------------------------------------
 *
 * stale_copies.c
 *	  Is a table that is to be replicated an old copy of what peers have?
 *
 * The rows that a table has when converge.replicate() is called are logged as new inserts.  If they
 * are an old copy of a table that other nodes replicate already, they would overwrite newer rows
 * there.  So replicate() first compares a digest of the rows with each peer's.  If they differ, the
 * table is refused.  If they are equal, the rows are either logged, or "adopted": they get the row
 * states that they have on that peer.  core/copy/copies.h has the rules, and calls back into this
 * file.  replicate.h describes the exported functions.
 *
 * This file also has the peer's side, converge.holds(), which answers this and the other questions
 * about tables in core/log/wire.h.
 *
 * A request has the kind of question; for CVG_ASK_ROWS_NOW a timestamp; then the schema and name of
 * each table.  The answer has the kind of question, then the answer for each table; for
 * CVG_ASK_ROWS_NOW then a byte that says whether one of the tables has a column with a merge
 * strategy.
 *
 * Rows that are logged get stamps that were reserved before the peers were asked, so that whatever
 * a peer writes after its answer wins over them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/relation.h"
#include "access/tableam.h"
#include "commands/trigger.h"
#include "core/copy/copies.h"
#include "core/copy/sums.h"
#include "core/log/entry.h"
#include "core/schema/tables.h"
#include "node/backend/wait_event.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/versions.h"
#include "node/peer/callers.h"
#include "node/peer/conn.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "schema/notes/backlog_holds.h"
#include "schema/replicate/replicate.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/rows/restamp.h"
#include "storage/state/states.h"
#include "storage/table/relinfo.h"
#include "storage/table/repack_log.h"
#include "storage/tombstone/tombstone.h"
#include "types/types.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define MAX_STAMPS	10000000	/* any further rows get their timestamps later */

/*
 * Return a digest of a table's rows without their states, which does not depend on the order of
 * rows and columns.  The argument points to the table's OID.
 */
static CvgSlice
table_digest(void *table)
{
	Oid			relid = *(Oid *) table;
	char	   *columns = cvg_ask_table("SELECT string_agg(quote_ident(attname), ',' "
										"ORDER BY attname COLLATE \"C\") FROM pg_attribute "
										"WHERE attrelid = $1 AND attnum > 0 AND NOT attisdropped "
										"AND attname <> '" CVG_STATE_COLUMN "'", relid);

	return cvg_slice_cstring(cvg_ask_table(psprintf("SELECT pg_catalog.concat_ws(' ', count(*), "
													"sum(hashtextextended(ROW(%s)::text COLLATE "
													"\"C\", 0))) FROM %s",
													columns, cvg_own_rows(relid)), relid));
}

/* ----------------------------------------------------------------
 *		The peer's side
 * ----------------------------------------------------------------
 */

/*
 * The next three functions are callbacks of CvgCopyAnswerOps.  "table" points to the table's OID.
 */

/*
 * Advance our clock past the timestamp in a request, so that our next writes are later than the
 * asker's rows.  It need not pass cvg_latest_stamp(), the latest that we accept from other nodes
 * now: later changes are held back here anyway.
 */
static void
observe_stamp(void *table, CvgStamp seen)
{
	if (seen != 0)
		cvg_stamp_observe(cvg_db(), Min(seen, cvg_latest_stamp()));
}

/* Wait for the transactions that are now writing to a table or its partitions. */
static void
await_writers(void *table)
{
	List	   *tags = NIL;

	foreach_oid(member, cvg_table_tree(*(Oid *) table, NoLock))
	{
		LOCKTAG    *tag = palloc0_object(LOCKTAG);

		SET_LOCKTAG_RELATION(*tag, MyDatabaseId, member);
		tags = lappend(tags, tag);
	}
	WaitForLockersMultiple(tags, ShareLock, false);
}

/* Does a table have rows, or tombstones of deleted rows? */
static bool
has_had_rows(void *table)
{
	Snapshot	snapshot;
	bool		any;

	if (cvg_has_rows(*(Oid *) table, "true"))
		return true;
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	any = cvg_shelf_has(CVG_TOMBSTONES, *(Oid *) table, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	UnregisterSnapshot(snapshot);
	return any;
}

/*
 * Append the answer about one table to "out".  "format" is the kind of question, and "table" may
 * include a number (cvg_numbered_name()).  Returns the table's OID if it is replicated here.
 */
static Oid
answer_for_table(uint8 format, CvgStamp stamp, CvgSlice schema, CvgSlice table, CvgBuf *out)
{
	static const CvgCopyAnswerOps ops = {observe_stamp, await_writers, has_had_rows, table_digest};
	CvgSlice	name = table;
	int			number = cvg_split_numbered_name(&name);
	Oid			relid = cvg_replicated_oid(schema, name);
	CvgPastTable past;

	Assert(format >= CVG_ASK_ROWS && format <= CVG_ASK_ROWS_NOW);

	/*
	 * A new node knows nothing of earlier tables of this name, so its number may be smaller than
	 * ours.  A larger one means a table that has not been renamed here yet.
	 */
	if (OidIsValid(relid) && cvg_history_table_number(relid) < number)
		relid = InvalidOid;

	/* the questions: its former names and columns; whether it is replicated; its key; its rows */
	if (format == CVG_ASK_PAST)
		cvg_past_put_answer(OidIsValid(relid) ? relid : cvg_history_oid(schema, table), out);
	else if (format == CVG_ASK_LIFE)	/* is it replicated, was it once, or never? */
		cvg_put_varint(out, OidIsValid(cvg_history_oid(schema, table)) ? CVG_LIFE_REPLICATED :
					   cvg_history_table(schema, table, &past) ? past.gone : CVG_LIFE_UNKNOWN);
	else if (format == CVG_ASK_KEY)
		cvg_put_key_answer(relid, OidIsValid(relid) && has_had_rows(&relid), out);
	else
		cvg_put_slice(out, cvg_copy_answer(&ops, &relid, OidIsValid(relid), stamp));
	return relid;
}

/* converge.holds(): answer a peer's encoded question about some tables.  Only peers may call it. */
CVG_FUNCTION(holds)
{
	int			nest = cvg_limit_lock_waits();
	CvgReader	reader;
	CvgBuf		out;
	uint8		format;
	CvgStamp	stamp = 0;
	bool		strategies = false;

	cvg_check_peer("holds");
	reader = cvg_reader(PG_GETARG_CVG_SLICE(0));
	format = cvg_get_u8(&reader);
	if (format < CVG_ASK_ROWS || format > CVG_ASK_BARRIERS)
		cvg_reader_fail(&reader, CVG_E_MALFORMED);
	if (format == CVG_ASK_ROWS_NOW)
		stamp = (CvgStamp) cvg_get_varint_max(&reader, PG_INT64_MAX);
	cvg_varlena_begin(&out);
	cvg_put_u8(&out, format);
	if (format == CVG_ASK_RUNS)
		cvg_put_runs_answer(&reader, &out);
	if (format == CVG_ASK_BARRIERS)
	{
		cvg_reader_fail_if(&reader, !cvg_reader_at_end(&reader), CVG_E_MALFORMED);
		cvg_put_barriers_answer(&out);
	}
	while (cvg_reader_ok(&reader) && !cvg_reader_at_end(&reader))
	{
		CvgSlice	schema = cvg_get_slice(&reader, NAMEDATALEN - 1);
		CvgSlice	table = cvg_get_slice(&reader, CVG_MAX_NAME);
		Oid			relid = cvg_reader_ok(&reader) ?
			answer_for_table(format, stamp, schema, table, &out) :
			InvalidOid;
		CvgStrategyRow *rows;

		strategies |= format == CVG_ASK_ROWS_NOW && OidIsValid(relid) &&
			cvg_column_strategies(relid, &rows) > 0;
	}
	if (format == CVG_ASK_ROWS_NOW)
		cvg_put_u8(&out, strategies);
	if (!cvg_reader_ok(&reader))
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid list of tables")));
	AtEOXact_GUC(true, nest);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}

/* ----------------------------------------------------------------
 *		Asking
 * ----------------------------------------------------------------
 */

bool
cvg_has_new_rows(Oid relid)
{
	if (cvg_states_outside(relid, NULL))
		return cvg_states_any_new(relid);
	return cvg_has_rows(relid, cvg_has_states(relid) ? CVG_STATE_COLUMN " IS NULL" : "true");
}

bool
cvg_is_restored(Oid relid)
{
	return cvg_gone_was_here(cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid))),
							 cvg_slice_cstring(get_rel_name(relid))) && cvg_has_rows(relid, "true");
}

const char *cvg_replicate_options = "";

char *
cvg_call_with_rows_of(Oid relid, const char *node)
{
	return psprintf("SELECT converge.replicate_from(%s, %s%s);",
					quote_literal_cstr(cvg_qualified_name(relid)), quote_literal_cstr(node),
					cvg_replicate_options);
}

char *
cvg_take_rows_hint(Oid relid, const char *peer)
{
	if (peer == NULL)
		return pstrdup("To replace the rows here with a peer's, use converge.replicate_from() "
					   "instead.");
	return psprintf("Save any rows that only this node has, to insert them afterwards. "
					"Then replace the rows here with the peer's: %s",
					cvg_call_with_rows_of(relid, peer));
}

/* The comparison with the peers for one call of replicate() or replicate_schema(). */
typedef struct Comparison
{
	CvgCopies	copies;			/* first, so that its callbacks can cast it */
	List	   *relids;			/* the tables that have rows to compare */
	List	   *peers;			/* of CvgPeerSpec */
} Comparison;

/* The latest comparison.  It is valid only in the transaction that took comparison_stamp. */
static Comparison *comparison;
static CvgStamp comparison_stamp;

/* Return the name of the peer with this index. */
static const char *
peer_name(const Comparison *a, int peer)
{
	return ((const CvgPeerSpec *) list_nth(a->peers, peer))->name;
}

/*
 * Ask the i-th peer for its digest of each table, and store these in "answers".  Returns false if
 * the peer cannot be asked, which is only worth a NOTICE.  ERROR if the peer has timed out waiting
 * for one of its writers.
 */
static bool
ask_peer(CvgCopies *c, int i, CvgSlice *answers)
{
	const CvgPeerSpec *peer = list_nth(((Comparison *) c)->peers, i);
	CvgSlice	request = cvg_table_question(CVG_ASK_ROWS_NOW, c->stamp,
											 ((Comparison *) c)->relids);
	ErrorData  *error;
	CvgReader	reader = cvg_reader(cvg_replicate_ask(peer, "converge.holds", request, &error));

	if (error != NULL && error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 errmsg("peer \"%s\" has an open transaction that writes to the table", peer->name),
				 errdetail("Its changes could be overwritten by the rows on this node."),
				 errhint("Try again after that transaction has finished. %s",
						 cvg_take_rows_hint(InvalidOid, NULL))));
	if (error != NULL)
		ereport(NOTICE,
				(errmsg("could not ask peer \"%s\" whether it already has these rows",
						peer->name),
				 errdetail_internal("%s", error->message),
				 errhint("%s", cvg_take_rows_hint(InvalidOid, NULL))));
	(void) cvg_get_u8(&reader);
	for (int k = 0; k < c->ntables; k++)
		answers[k] = cvg_get_slice(&reader, reader.len);
	if (cvg_get_u8(&reader) != 0)
		c->strategies = true;
	return cvg_reader_ok(&reader);
}

/*
 * Return the number of other members that store data.  With a name, count only that member, and
 * only if we have had a report from it.
 */
static int
count_members(const char *name)
{
	int			nmembers;
	CvgMemberSlot *members = cvg_members_get(cvg_db(), &nmembers);
	int			n = 0;

	for (const CvgMemberSlot *m = members; m < members + nmembers; m++)
		n += cvg_member_counts(m) &&
			(name == NULL || (m->received_at != 0 && strcmp(m->node_name, name) == 0));
	pfree(members);
	return n;
}

/* Is the peer with this index a member from which we have had a report? */
static bool
is_member(CvgCopies *c, int peer)
{
	return count_members(peer_name((Comparison *) c, peer)) > 0;
}

/* Return the digest of our own rows of the table with this index. */
static CvgSlice
own_digest(CvgCopies *c, int table)
{
	return table_digest(&(Oid) {list_nth_oid(((Comparison *) c)->relids, table)});
}

/*
 * Reserve a timestamp for each row of the tables, and return a later timestamp, for the request.
 *
 * Each row takes one microsecond.  We wait until all of these have passed, so that the peer's clock
 * is not pushed ahead.
 */
static CvgStamp
reserve_stamps(CvgCopies *c)
{
	int64		n = 0;
	TimestampTz passed;
	long		ms;

	foreach_oid(relid, ((Comparison *) c)->relids)
		n += strtoll(cvg_ask_table(psprintf("SELECT count(*) FROM %s", cvg_own_rows(relid)), relid),
					 NULL, 10);
	n = Min(n, MAX_STAMPS) + 1;
	cvg_reserve_first_stamps(n);
	passed = GetCurrentTimestamp() + n;
	while ((ms = TimestampDifferenceMilliseconds(GetCurrentTimestamp(), passed)) > 0)
		cvg_conns_wait(NULL, 0, ms, CVG_WAIT_CONNECT);
	return cvg_xactlog_stamp(cvg_db());
}

/* Raise the error that a table has other rows than on a peer which already replicates it. */
static void
refuse_copy(Oid relid, const char *peer)
{
	if (cvg_is_restored(relid) && OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_STAMP, true)))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("restored table \"%s\" has different rows than on peer \"%s\"",
						get_rel_name(relid), peer),
				 errdetail("The other nodes have modified the table since the dump, "
						   "and rows that they deleted would be deleted again on this node."),
				 errhint("%s", cvg_take_rows_hint(relid, peer))));
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("table \"%s\" has different rows than on peer \"%s\", "
					"which already replicates it",
					get_rel_name(relid), peer),
			 errdetail("The rows on this node would overwrite newer versions and restore deleted "
					   "rows on other nodes."),
			 errhint("%s", cvg_take_rows_hint(relid, peer))));
}

void
cvg_refuse_copies(List *relids)
{
	static const CvgCopiesOps ops = {reserve_stamps, ask_peer, is_member, own_digest};
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	List	   *peers = cvg_peers_to_ask();
	List	   *filled = NIL;

	comparison_stamp = 0;
	foreach_oid(relid, relids)
	{
		if (peers == NIL || get_rel_name(relid) == NULL || cvg_registration_find(relid, NULL))
			continue;
		cvg_check_owner(relid);
		if (cvg_has_new_rows(relid) || cvg_is_restored(relid))
			filled = lappend_oid(filled, relid);
	}
	if (filled != NIL)
	{
		Comparison *a = palloc_object(Comparison);

		*a = (Comparison) {{&ops, count_members(NULL), list_length(peers), list_length(filled)},
					  filled,
					  peers};
		if (!cvg_copies_ask(&a->copies))
			refuse_copy(list_nth_oid(filled, a->copies.other_table),
						peer_name(a, a->copies.other_peer));
		comparison = a;
		comparison_stamp = a->copies.stamp;
	}
	MemoryContextSwitchTo(old);
}

const char *
cvg_copied_from(Oid relid, CvgOnDelete policy)
{
	/* is the comparison of this transaction? */
	if (comparison_stamp == 0 || !cvg_xactlog_is_own(comparison_stamp))
		return NULL;
	for (int i = 0; i < comparison->copies.ntables; i++)
	{
		CvgCopyFate fate = list_nth_oid(comparison->relids, i) == relid ?
			cvg_copy_fate(&comparison->copies, i, policy) :
			CVG_COPY_LOG;

		if (fate == CVG_COPY_CHANGED)
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("table \"%s\" was modified while its rows were being compared with the "
							"peers", get_rel_name(relid)),
					 errdetail("It was a copy of a peer's table, "
							   "and the new changes would be lost."),
					 errhint("Do not write to the table on this node until it is replicated.")));
		if (fate == CVG_COPY_ADOPT)
			return peer_name(comparison, comparison->copies.tables[i].peer);
	}
	return NULL;
}

/* ----------------------------------------------------------------
 *		Adopting the states of a peer
 *
 * Each row of a copy becomes what it now is on the peer, with its state, and rows that the peer has
 * deleted since it was asked are deleted.  Nothing is logged.
 * ----------------------------------------------------------------
 */

#define BATCH_ROWS	1000		/* the most rows, and bytes, in one request */
#define BATCH_BYTES (8 * 1024 * 1024)

/* The state of cvg_adopt_rows(). */
typedef struct RowAdoption
{
	List	   *tree;			/* OIDs of the table and its partitions */
	CvgConn    *conn;			/* to the peer */
	/* the current relation, and a batch of its rows */
	Relation	relation;
	CvgRel	   *rel;
	CvgRestamp *restamp;
	int			n;				/* rows in the batch */
	TupleTableSlot *slots[BATCH_ROWS];
	CvgKey		keys[BATCH_ROWS];
} RowAdoption;

/*
 * Give the row in "slot" the peer's state, and the values that the peer has changed since we
 * compared.  "row" is the peer's version.
 */
static void
adopt_row(RowAdoption *a, TupleTableSlot *slot, const CvgFetchAnswer *row)
{
	CvgRel	   *rel = a->rel;
	CvgReplaced replaced;
	CvgDescriptor theirs;
	CvgImage	image;

	if (cvg_descriptor_decode(row->descriptor, &theirs, NULL) != CVG_OK ||
		cvg_image_decode(row->image, &image, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer sent an invalid row of table \"%s\"",
						get_rel_name(rel->rootid))));
	cvg_replaced_init_all(&replaced, rel);
	for (int i = 0; i < image.ncolumns; i++)
	{
		int			at = image.cols[i] < theirs.ncolumns ?
			cvg_descriptor_column(rel->desc, theirs.columns[image.cols[i]].name) : -1;
		bool		was_null;
		bool		isnull;
		Datum		was;
		Datum		value;

		/* skip columns that we lack, and the key, which is equal */
		if (at < 0 || rel->desc->columns[at].keypos > 0)
			continue;
		value = cvg_codec_get(&rel->columns[at].codec, image.values[i], &isnull);
		was = slot_getattr(slot, rel->columns[at].attnum, &was_null);
		if (was_null != isnull ||
			(!isnull &&
			 !datum_image_eq(was, value, rel->columns[at].codec.typbyval,
							 rel->columns[at].codec.typlen)))
			cvg_replaced_add(&replaced, rel->columns[at].attnum, value, isnull);
	}
	cvg_restamp_row(a->restamp, slot, row->state, &replaced);
}

/*
 * Delete a row that the peer has deleted, and store the peer's tombstone for it.  "state" is empty
 * if all nodes have forgotten that delete, and then no tombstone is left either.
 */
static void
delete_row(RowAdoption *a, TupleTableSlot *slot, const CvgKey *key, CvgSlice state)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgStateLookup lookup;
	CvgBuf		image = cvg_new_buf();

	simple_table_tuple_delete(a->relation, &slot->tts_tid, snapshot);
	UnregisterSnapshot(snapshot);
	cvg_repack_log(a->relation, slot, NULL);

	/* a state that is not in the column _converge has to be deleted separately */
	if (a->rel->state_attnum == 0)
	{
		cvg_state_find(a->rel, key, NULL, &lookup);
		cvg_state_delete(a->rel, key, &lookup);
	}
	if (state.len == 0)
		return;

	/* let other sessions know that the table may have a new tombstone */
	cvg_deleters_join(cvg_db(), a->rel->rootid);
	cvg_descriptor_store(a->rel->desc_bytes);
	cvg_rel_put_image(a->rel, slot, NULL, &image);
	cvg_shelf_insert(CVG_TOMBSTONES, a->rel, key, state, cvg_buf_slice(&image), NULL, NULL);
}

/*
 * Fetch the peer's version of each row of the batch, adopt or delete the row, and empty the batch.
 */
static void
adopt_batch(RowAdoption *a)
{
	const CvgDescriptor *desc = a->rel->desc;
	CvgSumsRequest req = {.what = CVG_SUMS_KEYS,.n = a->n,.schema = desc->schema};
	CvgSlice	message;
	CvgBuf		buf = cvg_new_buf();
	int			i = 0;

	Assert(a->n >= 0 && a->n <= BATCH_ROWS);

	if (a->n == 0)
		return;
	req.table = cvg_numbered_name(desc->table, desc->number);
	req.keys = palloc(sizeof(CvgSlice) * a->n);
	for (int k = 0; k < a->n; k++)
		req.keys[k] = a->keys[k].bytes;
	cvg_sums_request_encode(&req, &buf);
	cvg_conn_send(a->conn, "converge.digests", cvg_buf_slice(&buf), CVG_SLOW_ANSWER_MS);

	/* the messages before and after the rows (core/copy/sums.h) matter only for comparing */
	(void) cvg_conn_recv(a->conn, CVG_SLOW_ANSWER_MS, &message);
	while (cvg_conn_recv(a->conn, CVG_SLOW_ANSWER_MS, &message))
	{
		CvgSlice	descriptor = {NULL, 0};
		CvgReader	r = cvg_reader(message);

		for (; i < a->n && !cvg_reader_at_end(&r); i++)
		{
			CvgFetchAnswer row;

			cvg_sums_get_row(&r, &descriptor, &row);
			if (!cvg_reader_ok(&r))
				break;
			if (row.state.len > 0)
				cvg_stamp_observe(cvg_db(), cvg_rowstate_last_dot(row.state).stamp);
			if (row.found == 1)
				adopt_row(a, a->slots[i], &row);
			else
				delete_row(a, a->slots[i], &a->keys[i], row.state);
		}
	}
	if (i < a->n)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer sent an incomplete list of the rows of table \"%s\"",
						get_rel_name(a->rel->rootid))));
	a->n = 0;
}

/* Adopt all rows of a->relation, batch by batch. */
static void
adopt_relation(RowAdoption *a)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	TupleTableSlot *slot = table_slot_create(a->relation, NULL);
	TableScanDesc scan = cvg_table_beginscan(a->relation, snapshot);
	MemoryContext batch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge rows to adopt",
												ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(batch);

	Assert(a->n == 0);
	Assert(CheckRelationLockedByMe(a->relation, ShareRowExclusiveLock, true));

	while (table_scan_getnextslot(scan, ForwardScanDirection, slot))
	{
		CHECK_FOR_INTERRUPTS();
		a->slots[a->n] = cvg_copy_row(a->relation, slot);
		cvg_key_of_row(a->rel, a->slots[a->n], cvg_slice(NULL, 0), &a->keys[a->n]);
		if (++a->n < BATCH_ROWS && MemoryContextMemAllocated(batch, true) < BATCH_BYTES)
			continue;
		adopt_batch(a);
		MemoryContextReset(batch);
	}
	adopt_batch(a);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(batch);
	table_endscan(scan);
	ExecDropSingleTupleTableSlot(slot);
	UnregisterSnapshot(snapshot);
}

/* Adopt the rows of each leaf of the RowAdoption in arg, over this connection to the peer. */
static void
adopt_tree(CvgConn *conn, void *arg)
{
	RowAdoption *a = arg;

	a->conn = conn;
	cvg_conn_prepare(conn, "converge.digests", CVG_SLOW_ANSWER_MS);
	cvg_foreach_leaf(leaf, a->tree, NoLock)
	{
		int			nest;

		a->relation = leaf;
		a->rel = cvg_rel(leaf);
		a->restamp = cvg_restamp_begin(leaf, a->rel->state_attnum, false);
		nest = cvg_codec_enter();
		adopt_relation(a);
		cvg_codec_leave(nest);
		cvg_restamp_end(a->restamp);
	}
}

void
cvg_adopt_rows(List *tree, const char *peer)
{
	RowAdoption *a = palloc0_object(RowAdoption);

	a->tree = tree;
	cvg_conn_use(peer, cvg_peer_conninfo(peer, false), "pg_converge replicate()", adopt_tree, a);
}
