/*-------------------------------------------------------------------------
 *
 * guarded.c
 *	  Reserving the values that local writes put into guarded indexes.
 *
 * A *guarded* index is a unique index that is kept unique across all nodes.  Before a transaction
 * may use a value in one, it has to *ask* a majority of the nodes for it
 * (replication/session/unique_values.c).  A *place* is the hash that stands for such a value, and a
 * *bid* the request for it.  stamp.c calls this file before a row is written, and capture.c
 * afterwards, before the row is *captured* for the change log.
 *
 * The first row of a statement asks before it is written.  Then none of our rows is in the way of a
 * remote row that has to arrive first, and the index behaves as it would on a single server.  The
 * places of further rows are only *noted*.  We ask for them together, when CVG_MAX_BIDS, the most
 * that one request takes, have gathered or the first of the rows is captured.  So COPY asks once
 * for a batch.
 *
 * We do not ask for a value that the local index has already, since the server will refuse the row,
 * or ON CONFLICT will find the existing one.  But that row may have been deleted on another node a
 * moment ago.  So we first wait for the latest changes of the other nodes, once per statement.
 * Should the value be free by the time the row is written, the row asks afterwards.  So every row
 * that is captured has all its places.
 *
 * It is the server's own index that refuses a duplicate, so programs get the error that they know.
 * We only add a hint that says which node has written the value.
 *
 * A *quarantined* row, which violates a constraint here and is kept outside its table, is in no
 * index.  It keeps its values all the same, so we check those rows separately.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "core/row/claims.h"
#include "executor/executor.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "replication/capture/capture_int.h"
#include "replication/session/unique_values.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/quarantine/guarded.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

static HTAB *held = NULL;		/* places that we were granted, until their rows are captured */
static int	nnoted = 0;
static uint64 noted[CVG_MAX_BIDS];	/* places that we have yet to ask for */
static CommandId asked_in = InvalidCommandId;	/* the last command whose first row has asked */
static CommandId news_in = InvalidCommandId;	/* the last one that waited for others' changes */
static bool on_conflict = false;	/* the statement has ON CONFLICT, and accepts the local row
									 * without a wait */
static char holder[CVG_NAME_LEN];	/* the node to name in the hint, or "" */
static char holder_index[NAMEDATALEN];	/* the index that the hint is about */

/* ----------------------------------------------------------------
 *		Which node has a value
 * ----------------------------------------------------------------
 */

/*
 * Remember which node has written the value that an existing row has in a guarded index, for the
 * hint of a later unique violation.
 */
static void
note_holder(CvgRel *rel, const CvgGuarded *guarded, TupleTableSlot *slot)
{
	uint32		units[CVG_MAX_UNITS];
	CvgRank		rank;
	CvgSlice	state = cvg_rel_state(rel, slot);

	holder[0] = '\0';
	if (state.len == 0)
		return;					/* the row was written with triggers disabled */

	/* find the last write to the index's columns in the row's state, its replication metadata */
	rank = cvg_claim_rank(state, units, cvg_units_of(rel, guarded->attrs, units));

	/*
	 * rank.dot names the writer by its replica id: the node's name, perhaps with "~" and a suffix
	 */
	strlcpy(holder, pnstrdup((const char *) rank.dot.replica.data, rank.dot.replica.len),
			CVG_NAME_LEN);
	holder[strcspn(holder, "~")] = '\0';
	strlcpy(holder_index, get_rel_name(guarded->index), NAMEDATALEN);
}

/*
 * If the current error is a unique violation in holder_index, throw it again with a hint that names
 * the node.  Otherwise return.  Call in PG_CATCH; the error is copied into mcxt.
 */
static void
explain_refusal(MemoryContext mcxt)
{
	ErrorData  *error;

	if (holder[0] == '\0' || geterrcode() != ERRCODE_UNIQUE_VIOLATION)
		return;
	MemoryContextSwitchTo(mcxt);
	error = CopyErrorData();
	if (error->hint != NULL || error->constraint_name == NULL ||
		strcmp(error->constraint_name, holder_index) != 0)
		return;
	FlushErrorState();
	error->hint = psprintf("The value is already in use on node \"%s\".", holder);
	holder[0] = '\0';
	ReThrowError(error);
}

/*
 * Our step in ExecutorRun(): note whether the statement has ON CONFLICT, and add the hint to its
 * error if a guarded index refuses a row.
 */
void
cvg_guarded_executor_run(CvgExecution *e)
{
	MemoryContext mcxt = CurrentMemoryContext;
	const Plan *plan = e->query->plannedstmt->planTree;
	bool		outer = on_conflict;

	CVG_ASSERT_ARMED(e->query->operation != CMD_SELECT);
	/* cvg_guards_none: no index in the database is guarded */
	if (likely(cvg_guards_none) || e->query->operation == CMD_SELECT)
	{
		cvg_executor_go_on(e);
		return;
	}
	holder[0] = '\0';
	on_conflict = IsA(plan, ModifyTable) &&
		((const ModifyTable *) plan)->onConflictAction != ONCONFLICT_NONE;
	PG_TRY();
	{
		cvg_executor_go_on(e);
	}
	PG_CATCH();
	{
		on_conflict = outer;
		explain_refusal(mcxt);
		PG_RE_THROW();
	}
	PG_END_TRY();
	on_conflict = outer;
}

/* ----------------------------------------------------------------
 *		Places
 * ----------------------------------------------------------------
 */

/* Has this transaction been granted a place, for a row that is not captured yet? */
static bool
is_held(uint64 place)
{
	return held != NULL && hash_search(held, &place, HASH_FIND, NULL) != NULL;
}

/* Is a place among those that we have yet to ask for? */
static bool
is_noted(uint64 place)
{
	int			i = 0;

	while (i < nnoted && noted[i] != place)
		i++;
	return i < nnoted;
}

/*
 * Ask the other nodes for all noted places, and wait until they are granted.  ERROR if they are
 * not.
 */
static void
ask_for_noted(void)
{
	uint64		places[CVG_MAX_BIDS];
	int			n = nnoted;

	if (n == 0)
		return;
	/* after an error the transaction may go on from a savepoint, without these rows */
	memcpy(places, noted, sizeof(uint64) * n);
	nnoted = 0;
	if (held == NULL)
		held = CVG_HASH_CREATE("pg_converge places", uint64, uint64, TopTransactionContext);
	cvg_places_take(cvg_db(), places, n);
	for (int i = 0; i < n; i++)
		(void) hash_search(held, &places[i], HASH_ENTER, NULL);
}

/* Add a place to those that we have yet to ask for.  If the list is full, ask for those first. */
static void
note_place(uint64 place)
{
	Assert(nnoted <= CVG_MAX_BIDS);
	if (nnoted == CVG_MAX_BIDS)
		ask_for_noted();
	noted[nnoted++] = place;
	cvg_arm(CVG_ON_ROWS);
}

/*
 * Do two versions of a row differ in a column that a guarded index depends on?  A reference to the
 * whole row counts as a difference.
 */
static bool
attrs_changed(const CvgGuarded *guarded, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	int			bit = -1;

	while ((bit = bms_next_member(guarded->attrs, bit)) >= 0)
	{
		AttrNumber	attnum = bit + FirstLowInvalidHeapAttributeNumber;

		if (attnum <= 0 || !cvg_slot_same(oldslot, newslot, attnum))
			return true;
	}
	return false;
}

/*
 * Does a write need a place in this guarded index?  If so, set *place.  oldslot is NULL for an
 * insert.  Sets *kept if the old version had the same value; a place is then needed only if the
 * row's key changes, which is normally the primary key and identifies the row on all nodes.
 */
static bool
takes_place(Relation relation, const CvgGuards *guards, const CvgGuarded *guarded,
			TupleTableSlot *oldslot, TupleTableSlot *newslot, uint64 *place, bool *kept)
{
	uint64		before;
	bool		moves = oldslot != NULL && cvg_key_changed(cvg_rel(relation), oldslot, newslot);

	*kept = false;
	if ((oldslot != NULL && !moves && !attrs_changed(guarded, oldslot, newslot)) ||
		!cvg_guarded_place(guards, guarded, newslot, place))
		return false;
	*kept = oldslot != NULL && cvg_guarded_place(guards, guarded, oldslot, &before) &&
		before == *place;
	/* with a new key it is a new row, and other nodes may take the value from the old one */
	return moves || !*kept;
}

/* ----------------------------------------------------------------
 *		Is the value there already?
 * ----------------------------------------------------------------
 */

/*
 * Does the local index have a row with the same value as "slot"?  Rows count if they are committed
 * by now, or were written by this transaction.  If there is one, remember its node for the hint.
 */
static bool
index_has(Relation relation, const CvgGuards *guards, const CvgGuarded *guarded,
		  TupleTableSlot *slot)
{
	Relation	index = index_open(guarded->index, AccessShareLock);
	int			n = guarded->info->ii_NumIndexKeyAttrs;
	TupleTableSlot *other = table_slot_create(relation, NULL);
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];
	ScanKeyData keys[INDEX_MAX_KEYS];
	IndexScanDesc scan;
	bool		found;

	(void) cvg_wanted_values(guarded->info, slot, guards->estate, values, nulls);
	for (int i = 0; i < n; i++)
		ScanKeyEntryInitialize(&keys[i], nulls[i] ? SK_ISNULL | SK_SEARCHNULL : 0, i + 1,
							   guarded->info->ii_UniqueStrats[i], InvalidOid,
							   index->rd_indcollation[i], guarded->info->ii_UniqueProcs[i],
							   values[i]);
	scan = cvg_index_beginscan(relation, index, SnapshotSelf, NULL, n, 0);
	index_rescan(scan, keys, n, NULL, 0);
	found = index_getnext_slot(scan, ForwardScanDirection, other);
	if (found)
		note_holder(cvg_rel(relation), guarded, other);
	index_endscan(scan);
	ExecDropSingleTupleTableSlot(other);
	index_close(index, AccessShareLock);
	return found;
}

/*
 * Does an existing row have the value of "slot", so that we need not ask for it?  Before answering
 * yes, wait for the other nodes' latest changes and look again, once per command, unless the
 * statement has ON CONFLICT.
 */
static bool
value_is_in_use(Relation relation, const CvgGuards *guards, const CvgGuarded *guarded,
			 TupleTableSlot *slot)
{
	CommandId	now = GetCurrentCommandId(false);

	if (!index_has(relation, guards, guarded, slot))
		return false;
	if (on_conflict || news_in == now)
		return true;
	news_in = now;
	cvg_arm(CVG_ON_ROWS);
	(void) cvg_places_await_news(cvg_db());
	return index_has(relation, guards, guarded, slot);
}

/*
 * Does a quarantined row of the table have this place in the guarded index?  Reads all such rows,
 * as a JSON array.
 */
static bool
is_quarantined(Relation relation, const CvgGuards *guards, const CvgGuarded *guarded, uint64 place)
{
	CvgTrusted	caller = cvg_trusted_begin();
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsHeapTuple);
	Oid			types[] = {relation->rd_rel->reltype, TEXTOID};
	Datum		args[] = {(Datum) 0,
						  CStringGetTextDatum(cvg_quarantine_shown(cvg_rel(relation)->rootid))};
	/* domains and the index run the owner's code */
	CvgAsOwner	outer = cvg_as_owner_of(relation, CVG_SETTINGS_IF_CODE);
	bool		found = false;

	(void) cvg_spi_execute("SELECT pg_catalog.jsonb_populate_record($1, r) "
								 "FROM pg_catalog.jsonb_array_elements($2::pg_catalog.jsonb) r "
								 "WHERE pg_catalog.jsonb_typeof(r) OPERATOR(pg_catalog.=) 'object'",
								 2, types, args, "n ", true, 0);
	for (uint64 i = 0, n = SPI_processed; i < n && !found; i++)
	{
		bool		isnull;
		HeapTupleHeader row = DatumGetHeapTupleHeader(
			SPI_getbinval(SPI_tuptable->vals[i], SPI_tuptable->tupdesc, 1, &isnull));
		HeapTupleData tuple = {HeapTupleHeaderGetDatumLength(row),
							   {{0}},
							   RelationGetRelid(relation),
							   row};
		uint64		its;

		ExecForceStoreHeapTuple(&tuple, slot, false);
		found = cvg_guarded_place(guards, guarded, slot, &its) && its == place;
	}
	cvg_as_owner_end(&outer);
	ExecDropSingleTupleTableSlot(slot);
	cvg_trusted_end(&caller);
	return found;
}

/*
 * Raise a unique violation if a quarantined row has this place.  Such a row is not in the index,
 * but may return to its table, here or on another node.
 */
static void
check_quarantine(Relation relation, const CvgGuards *guards, const CvgGuarded *guarded,
				 uint64 place)
{
	CvgRel	   *rel = cvg_rel(relation);

	if (cvg_shelf_any_quarantined(rel->rootid, &rel->none_quarantined) &&
		is_quarantined(relation, guards, guarded, place))
		ereport(ERROR,
				(errcode(ERRCODE_UNIQUE_VIOLATION),
				 errmsg("duplicate key value violates unique constraint \"%s\"",
						get_rel_name(guarded->index)),
				 errdetail("The value belongs to a quarantined row."),
				 errhint("See converge.quarantined_rows."),
				 errtableconstraint(relation, get_rel_name(guarded->index))));
}

/*
 * Look up the values of a row in all guarded indexes, to remember the node of any row that is in
 * the way.  The server is about to refuse the row then.
 */
static void
note_holders(Relation relation, const CvgGuards *guards, TupleTableSlot *slot)
{
	uint64		place;

	for (int i = 0; i < guards->n; i++)
	{
		if (cvg_guarded_place(guards, &guards->indexes[i], slot, &place))
			(void) index_has(relation, guards, &guards->indexes[i], slot);
	}
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

/*
 * Before a row is written, note the places that it needs, and ask for them if it is the first such
 * row of the command.  oldslot is NULL for an insert.
 */
void
cvg_guard_write(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	const CvgGuards *guards = cvg_guards_of(relation);
	CommandId	now;

	if (guards == NULL)
		return;
	for (int i = 0; i < guards->n; i++)
	{
		const CvgGuarded *guarded = &guards->indexes[i];
		uint64		place;
		bool		kept;

		if (!takes_place(relation, guards, guarded, oldslot, newslot, &place, &kept) ||
			is_held(place) || is_noted(place) ||
			(!kept && value_is_in_use(relation, guards, guarded, newslot)))
			continue;
		note_place(place);
	}
	ResetPerTupleExprContext(guards->estate);
	now = GetCurrentCommandId(false);
	if (nnoted > 0 && asked_in != now)
	{
		asked_in = now;
		cvg_arm(CVG_ON_ROWS);
		ask_for_noted();

		/* another node's row with the value may have arrived while we waited for the answer */
		note_holders(relation, guards, newslot);
	}
}

/*
 * After a row is written, ask for those of its places that we do not hold yet.  ERROR if that
 * fails, or if a quarantined row has one of them.
 */
void
cvg_guard_written(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	const CvgGuards *guards = cvg_guards_of(relation);

	if (guards == NULL)
		return;
	for (int i = 0; i < guards->n; i++)
	{
		uint64		place;
		bool		kept;

		if (!takes_place(relation, guards, &guards->indexes[i], oldslot, newslot, &place, &kept))
			continue;
		if (!is_held(place))
		{
			if (!is_noted(place))
				note_place(place);
			ask_for_noted();
		}
		/*
		 * once the row is captured, the transaction has to ask again to give the value to another
		 * row
		 */
		if (held != NULL)
			(void) hash_search(held, &place, HASH_REMOVE, NULL);
		check_quarantine(relation, guards, &guards->indexes[i], place);
	}
	ResetPerTupleExprContext(guards->estate);
}

/* At the end of a transaction, forget the places that it was granted or has noted. */
void
cvg_guarded_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(held != NULL || nnoted > 0 || Min(asked_in, news_in) != InvalidCommandId);
	held = NULL;
	nnoted = 0;
	asked_in = news_in = InvalidCommandId;
}
