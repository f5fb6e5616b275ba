/*-------------------------------------------------------------------------
 *
 * guarded.c
 *	  Rows that take values of guarded indexes ask for them.
 *
 * The first row of a statement asks before it is written: then nothing of ours is in the way of
 * what has to come here first, and the index says what it says on one server.  The places of
 * further rows are noted, and asked for by the hundred: when there are so many, and when the
 * statement has written all, before any of them is captured.  So COPY asks once for a batch.
 *
 * A value that the index here has already is not asked for, for the server will refuse it, or ON
 * CONFLICT finds the row.  Perhaps it was deleted elsewhere a moment ago: so the other nodes are
 * asked for news first, once for a statement.  Should the value be free by the time the row is
 * written, the row asks afterwards: what is captured has all its places.
 *
 * It is the server's own index that refuses a value, so programs get the error that they know.  We
 * only add a hint that says which node has it.
 *
 * A quarantined row is in no index.  It keeps its values.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "core/row/claims.h"
#include "executor/executor.h"
#include "group/majority/unique_values.h"
#include "node/catalog/own_statements.h"
#include "node/catalog/sql.h"
#include "replication/capture/capture_int.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/guarded.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

static HTAB *held = NULL;		/* places of this transaction, until their rows are captured */
static int	nnoted = 0;
static uint64 noted[CVG_MAX_BIDS];
static CommandId asked_in = InvalidCommandId;	/* a row of this command has asked */
static CommandId news_in = InvalidCommandId;	/* it has asked for news */
static bool on_conflict = false;	/* the statement has ON CONFLICT, and takes the row that is here
									 * as it is */
static char holder[CVG_NAME_LEN];	/* a node, or "" */
static char holder_index[NAMEDATALEN];

/* ----------------------------------------------------------------
 *		Which node has a value
 * ----------------------------------------------------------------
 */

/* This row has a value that the current statement wants, too. */
static void
note_holder(CvgRel *rel, const CvgGuarded *guarded, TupleTableSlot *slot)
{
	uint32		units[CVG_MAX_UNITS];
	CvgRank		rank;
	CvgSlice	state = cvg_rel_state(rel, slot);

	holder[0] = '\0';
	if (state.len == 0)
		return;					/* it was written while triggers were off */
	rank = cvg_claim_rank(state, units, cvg_units_of(rel, guarded->attrs, units));

	/* a node has one name in all its lives */
	strlcpy(holder, pnstrdup((const char *) rank.dot.replica.data, rank.dot.replica.len),
			CVG_NAME_LEN);
	holder[strcspn(holder, "~")] = '\0';
	strlcpy(holder_index, get_rel_name(guarded->index), NAMEDATALEN);
}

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

/* If a guarded index refuses a row of the statement, add to the error who has the value. */
void
cvg_guarded_executor_run(CvgExecution *e)
{
	MemoryContext mcxt = CurrentMemoryContext;
	const Plan *plan = e->query->plannedstmt->planTree;
	bool		outer = on_conflict;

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

static bool
is_held(uint64 place)
{
	return held != NULL && hash_search(held, &place, HASH_FIND, NULL) != NULL;
}

static bool
is_noted(uint64 place)
{
	int			i = 0;

	while (i < nnoted && noted[i] != place)
		i++;
	return i < nnoted;
}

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

static void
note(uint64 place)
{
	if (nnoted == CVG_MAX_BIDS)
		ask_for_noted();
	noted[nnoted++] = place;
}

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

/* Does the row take a value there, and which?  *kept: it had the same under another key. */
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
	/* under another key it is another row, and others may take the value from the former one */
	return moves || !*kept;
}

/* ----------------------------------------------------------------
 *		Is the value there already?
 * ----------------------------------------------------------------
 */

/* In the index: as committed now, and of this transaction. */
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

static bool
row_is_there(Relation relation, const CvgGuards *guards, const CvgGuarded *guarded,
			 TupleTableSlot *slot)
{
	CommandId	now = GetCurrentCommandId(false);

	if (!index_has(relation, guards, guarded, slot))
		return false;
	if (on_conflict || news_in == now)
		return true;
	news_in = now;
	(void) cvg_places_await_news(cvg_db());
	return index_has(relation, guards, guarded, slot);
}

static bool
is_quarantined(Relation relation, const CvgGuards *guards, const CvgGuarded *guarded, uint64 place)
{
	CvgTrusted	caller = cvg_trusted_begin();
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsHeapTuple);
	Oid			types[] = {relation->rd_rel->reltype, TEXTOID};
	Datum		args[] = {(Datum) 0,
						  CStringGetTextDatum(cvg_quarantine_shown(cvg_rel(relation)->rootid))};
	/* domains and the index run the owner's code */
	CvgAsOwner	outer = cvg_as_owner_of(relation);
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

/* A quarantined row has no place in the index, and may be back in its table, here or elsewhere. */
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

/* The server is about to refuse what somebody else has got: whoever looks notes who that is. */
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
			(!kept && row_is_there(relation, guards, guarded, newslot)))
			continue;
		note(place);
	}
	ResetPerTupleExprContext(guards->estate);
	now = GetCurrentCommandId(false);
	if (nnoted > 0 && asked_in != now)
	{
		asked_in = now;
		ask_for_noted();
		note_holders(relation, guards, newslot);	/* also without rivals: a row may have come
													 * before the answer */
	}
}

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
				note(place);
			ask_for_noted();
		}
		/* once it is captured nobody asks again, unless the transaction gives it to another row */
		if (held != NULL)
			(void) hash_search(held, &place, HASH_REMOVE, NULL);
		check_quarantine(relation, guards, &guards->indexes[i], place);
	}
	ResetPerTupleExprContext(guards->estate);
}

/* Forget which guarded values this transaction has taken or noted. */
void
cvg_guarded_at_end(CvgXactEnd end)
{
	held = NULL;
	nnoted = 0;
	asked_in = news_in = InvalidCommandId;
}
