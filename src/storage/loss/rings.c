/*-------------------------------------------------------------------------
 *
 * rings.c
 *	  Finding rings: rows that are their own ancestors, by a foreign key to their own table.
 *
 * One node moves a folder into another, while a second node moves the other into the first.  Each
 * move is valid, and together they take both out of the tree.
 *
 * A *move* is a write that gives an existing row another parent.  A first insert is none: whoever
 * refers to a row has its insert, and so those of its ancestors.  A ring in which all moves are one
 * node's was there for that node to see, and is the user's.
 *
 * Row states do not say what a writer had seen of other rows.  So the orphan finder keeps a clock
 * of *settled* moves: all nodes had them, we had all that those had written before, and a search
 * found no ring.  Any later writer has seen them.  We report a ring if it has unsettled moves of
 * two replicas.  That includes moves which followed each other too closely for a search to come
 * between.
 *
 * A search reads the state of each row, and walks upwards from the unsettled moves.  It visits no
 * row twice, so long chains cost no more than trees.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "catalog/pg_type.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/loss/foreign_keys.h"
#include "storage/loss/rings.h"
#include "storage/rows/rowscan.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* Where a row is.  It has no padding, and so can be a hash key. */
typedef struct Place
{
	Oid			leaf;
	BlockNumber block;
	uint32		offset;
} Place;

/* A row that a walk has come to. */
typedef struct Visit
{
	Place		place;			/* hash key */
	Place		parent;
	uint64		walk;
} Visit;

/* The state of a search. */
typedef struct Walker
{
	CvgRingSearch *search;
	Bitmapset  *columns;		/* the referring ones, as places in the table's descriptor */
	SPIPlanPtr	parent_plan;
	HTAB	   *visits;
	uint64		walks;
	MemoryContext mcxt;			/* for the results */
} Walker;

bool
cvg_key_can_form_rings(const CvgOrphanKey *key)
{
	/* the reports that a branch has settle nothing, and its office looks */
	return key->table == key->parent && key->covers == NULL && cvg_own_branch() == NULL &&
		OidIsValid(cvg_registered_root(key->table));
}

/* The key's own OID is taken by the record of its orphans, so this is that of its first trigger. */
Oid
cvg_ring_record_id(const CvgOrphanKey *key)
{
	return atooid(cvg_trusted_text("SELECT COALESCE(min(oid), 0) FROM pg_trigger"
								   " WHERE tgconstraint = $1", "o", key->id));
}

/* ----------------------------------------------------------------
 *		Moves
 * ----------------------------------------------------------------
 */

/* Return the places of a key's referring columns in the descriptor of its replicated table. */
static Bitmapset *
referring_columns(const CvgOrphanKey *key)
{
	const CvgRel *rel = cvg_rel_by_oid(cvg_registered_root(key->table));
	Bitmapset  *columns = NULL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT attname FROM pg_constraint k JOIN pg_attribute"
								 " ON attrelid = conrelid AND attnum = ANY (conkey)"
								 " WHERE k.oid = $1", "o", key->id))
	{
		int			column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(row[0]));

		if (column >= 0)
			columns = bms_add_member(columns, column);
	}
	return columns;
}

/* Return the move that a row's state shows, which points into the state; stamp 0 if it has none. */
static CvgDot
move_of(const Walker *w, const CvgRel *rel, CvgSlice state)
{
	CvgDot		birth;
	CvgDot		latest;

	if (state.len == 0)
		return (CvgDot) {};
	latest = birth = cvg_rowstate_birth(state);
	for (int i = -1; (i = bms_next_member(w->columns, i)) >= 0;)
	{
		int			unit = rel->columns[i].unit;
		CvgDot		dot = unit >= 0 ? cvg_rowstate_unit_dot(state, rel->units[unit]) : birth;

		if (cvg_dots_cmp(dot, latest) > 0)
			latest = dot;
	}

	/* some ORMs save a row by deleting it and inserting it again */
	return cvg_dots_cmp(latest, birth) > 0 || cvg_rowstate_ever_deleted(state) ? latest :
		(CvgDot) {};
}

/* Is this a move that the search has to mind? */
static bool
is_unsettled(const Walker *w, CvgDot move)
{
	CvgSlice	settled = w->search->settled;

	return move.stamp > (settled.len > 0 ? cvg_vclock_get(settled, move.replica) : 0);
}

/* Return the row at a place, in the current memory context. */
static CvgRingRow *
read_row(const Walker *w, Place place)
{
	Relation	leaf = table_open(place.leaf, AccessShareLock);
	TupleTableSlot *slot = table_slot_create(leaf, NULL);
	CvgRingRow *row = palloc0_object(CvgRingRow);

	row->leaf = place.leaf;
	ItemPointerSet(&row->tid, place.block, place.offset);
	if (table_tuple_fetch_row_version(leaf, &row->tid, GetActiveSnapshot(), slot))
		row->move = move_of(w, cvg_rel(leaf),
							cvg_slice_copy(cvg_rel_state_as_of(cvg_rel(leaf), slot,
															   GetActiveSnapshot())));
	ExecDropSingleTupleTableSlot(slot);
	table_close(leaf, NoLock);
	return row;
}

/* ----------------------------------------------------------------
 *		Walks
 * ----------------------------------------------------------------
 */

/* Return the place of a row of a table or partition. */
static Place
place_of(Oid leaf, ItemPointer tid)
{
	return (Place) {leaf, ItemPointerGetBlockNumber(tid), ItemPointerGetOffsetNumber(tid)};
}

/* Return the place in a row of a result, which has the columns tableoid and ctid. */
static Place
place_in(const SPITupleTable *result, uint64 i)
{
	Datum		values[2];
	bool		nulls[2];

	heap_deform_tuple(result->vals[i], result->tupdesc, values, nulls);
	return place_of(DatumGetObjectId(values[0]), (ItemPointer) DatumGetPointer(values[1]));
}

/* Find the parent of a visited row, and return whether it has one. */
static bool
find_parent(const Walker *w, Visit *visit)
{
	MemoryContext caller = CurrentMemoryContext;
	ItemPointerData tid;
	bool		found;

	ItemPointerSet(&tid, visit->place.block, visit->place.offset);
	if (SPI_execute_plan(w->parent_plan,
						 (Datum[]) {ObjectIdGetDatum(visit->place.leaf), PointerGetDatum(&tid)},
						 NULL, true, 1) != SPI_OK_SELECT)
		elog(ERROR, "could not look for the parent of a row");
	if ((found = SPI_processed > 0))
		visit->parent = place_in(SPI_tuptable, 0);
	SPI_freetuptable(SPI_tuptable);
	MemoryContextSwitchTo(caller);
	return found;
}

/* Add the ring through a visited row to the results, if it has unsettled moves of two replicas. */
static void
judge_ring(Walker *w, const Visit *start)
{
	MemoryContext caller = MemoryContextSwitchTo(w->mcxt);
	const Visit *visit = start;
	const CvgRingRow *first = NULL;
	List	   *ring = NIL;
	bool		is_concurrent = false;

	do
	{
		CvgRingRow *row = read_row(w, visit->place);

		CHECK_FOR_INTERRUPTS();
		ring = lappend(ring, row);
		if (is_unsettled(w, row->move))
		{
			first = first != NULL ? first : row;
			is_concurrent |= !cvg_slice_eq(row->move.replica, first->move.replica);
		}
		visit = hash_search(w->visits, &visit->parent, HASH_FIND, NULL);
	} while (visit != start);
	if (is_concurrent)
		w->search->rings = lappend(w->search->rings, ring);
	else
		list_free_deep(ring);
	MemoryContextSwitchTo(caller);
}

/* Go from a row to its ancestors, until one has no parent or was visited. */
static void
walk_from(Walker *w, Place place)
{
	w->walks++;
	for (;;)
	{
		bool		was_visited;
		Visit	   *visit = hash_search(w->visits, &place, HASH_ENTER, &was_visited);

		CHECK_FOR_INTERRUPTS();
		if (was_visited && visit->walk == w->walks)
			judge_ring(w, visit);
		if (was_visited)
			return;
		visit->walk = w->walks;
		if (!find_parent(w, visit))
			return;
		place = visit->parent;
	}
}

/* Has a search found as many rings as are wanted? */
static bool
has_enough(const CvgRingSearch *search)
{
	return search->limit > 0 && list_length(search->rings) >= search->limit;
}

/* Add a move to the clock of those that a search has read. */
static void
note_move(Walker *w, CvgDot move)
{
	CvgSlice   *moves = &w->search->moves;

	if (move.stamp > cvg_vclock_get(*moves, move.replica))
	{
		MemoryContext caller = MemoryContextSwitchTo(w->mcxt);
		CvgBuf		out = cvg_new_buf();

		if (cvg_vclock_set(*moves, move.replica, move.stamp, &out) == CVG_OK)
		{
			pfree(unconstify(uint8 *, moves->data));
			*moves = cvg_buf_slice(&out);
		}
		MemoryContextSwitchTo(caller);
	}
}

/*
 * Walk from the unsettled moves in a table.  Those of the first replica that we meet can be left
 * out, since a ring needs one of another.
 */
static void
walk_from_moves(Walker *w)
{
	CvgSlice	spared = {0};

	foreach_oid(leaf, cvg_table_tree(w->search->key->table, AccessShareLock))
	{
		CvgRowScan *scan;
		CvgScannedRow *row;

		if (get_rel_relkind(leaf) != RELKIND_RELATION || has_enough(w->search))
			continue;
		scan = cvg_row_scan_begin_at(leaf, GetActiveSnapshot(), CVG_ALL_ROWS, 0);
		while ((row = cvg_row_scan_next(scan)) != NULL)
		{
			CvgDot		move = move_of(w, row->info, row->state);
			HeapTuple	tuple;

			if (!is_unsettled(w, move))
				continue;
			note_move(w, move);
			if (spared.len == 0)
				spared = cvg_slice_copy(move.replica);
			if (!cvg_slice_eq(move.replica, spared) && !has_enough(w->search) &&
				(tuple = cvg_row_scan_tuple(scan)) != NULL)
				walk_from(w, place_of(leaf, &tuple->t_self));
		}
	}
}

/* Walk from the rows that the search selects. */
static void
walk_from_selected(Walker *w)
{
	const CvgOrphanKey *key = w->search->key;
	SPITupleTable *selected;

	if (cvg_spi_execute(psprintf("SELECT c.tableoid, c.ctid FROM %s c WHERE %s",
								 cvg_own_rows(key->table), w->search->among),
						0, NULL, NULL, NULL, true, 0) != SPI_OK_SELECT)
		elog(ERROR, "could not look for the rows of rings");
	selected = SPI_tuptable;
	for (uint64 i = 0; i < selected->numvals && !has_enough(w->search); i++)
		walk_from(w, place_in(selected, i));
}

void
cvg_search_rings(CvgRingSearch *search)
{
	const CvgOrphanKey *key = search->key;
	Walker		w = {search,.mcxt = CurrentMemoryContext};
	CvgBuf		none = cvg_new_buf();
	CvgAsOwner	outer;

	LockRelationOid(key->table, AccessShareLock);
	w.columns = referring_columns(key);
	search->rings = NIL;
	cvg_vclock_empty(&none);
	search->moves = cvg_buf_slice(&none);
	SPI_connect();
	w.visits = CVG_HASH_CREATE("pg_converge ring search", Place, Visit, CurrentMemoryContext);
	outer = cvg_as_owner(key->table, CVG_NO_SETTINGS);
	w.parent_plan = cvg_spi_prepare(psprintf("SELECT p.tableoid, p.ctid FROM %1$s c JOIN %1$s p"
											 " ON %2$s WHERE c.tableoid OPERATOR(pg_catalog.=) $1"
											 " AND c.ctid OPERATOR(pg_catalog.=) $2",
											 cvg_own_rows(key->table), key->matches),
									2, (Oid[]) {OIDOID, TIDOID}, CURSOR_OPT_GENERIC_PLAN);
	cvg_as_owner_end(&outer);

	/* whatever the statistics say, a step must not read the table */
	outer = cvg_as_owner(key->table, CVG_SETTINGS_IF_CODE);
	cvg_pin_setting(&outer.nest, false, "row_security", "off");
	cvg_pin_setting(&outer.nest, false, "enable_seqscan", "off");
	cvg_pin_setting(&outer.nest, false, "jit", "off");
	if (search->among != NULL)
		walk_from_selected(&w);
	else
		walk_from_moves(&w);
	cvg_as_owner_end(&outer);
	SPI_finish();
}

/* ----------------------------------------------------------------
 *		Results
 * ----------------------------------------------------------------
 */

char *
cvg_ring_row_sql(const CvgRingRow *row)
{
	return psprintf("c.tableoid OPERATOR(pg_catalog.=) '%u' AND c.ctid OPERATOR(pg_catalog.=) "
					"'(%u,%u)'", row->leaf, ItemPointerGetBlockNumber(&row->tid),
					ItemPointerGetOffsetNumber(&row->tid));
}

char *
cvg_rings_selection(const CvgRingSearch *search)
{
	const char *rows = "false";

	foreach_ptr(List, ring, search->rings)
		rows = psprintf("%s OR %s", rows, cvg_ring_row_sql(linitial(ring)));
	return search->rings == NIL ? NULL :
		cvg_select_rows(search->key,
						psprintf("FROM %s c WHERE %s", cvg_own_rows(search->key->table), rows));
}
