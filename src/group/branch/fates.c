/*-------------------------------------------------------------------------
 *
 * fates.c
 *	  Handing in or recording the rows of a branch that a copy replaces.
 *
 * core/copy/hand_in.h decides, by comparing each row with the office's version.  But the copy has
 * no index.  So a row whose fate depends on that version is *put aside*, and removed.  Once the
 * copy is merged, the table's own index finds the version.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_type.h"
#include "core/log/incarnation.h"
#include "group/branch/fates.h"
#include "miscadmin.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/shmem/node_clocks.h"
#include "replication/apply/apply.h"
#include "schema/notes/erased_row.h"
#include "schema/notes/replicated_again.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "utils/memutils.h"
#include "utils/tuplestore.h"

/* A row of the branch. */
typedef struct OwnRow
{
	Oid			rootid;
	CvgRowLocation location;
	uint64		descriptor;
	CvgSlice	key;			/* as in a change */
	CvgSlice	state;
	CvgSlice	image;
} OwnRow;

/* What is needed of each table. */
typedef struct Table
{
	Oid			rootid;
	CvgHandIn	core;
	HTAB	   *erased;			/* see cvg_erased_keys() */
} Table;

/* The state of cvg_replace_users_rows(). */
typedef struct Replacing
{
	CvgFates   *fates;
	MemoryContext mcxt;
	HTAB	   *tables;
	Tuplestorestate *aside;		/* encoded OwnRows */
	TupleDesc	aside_desc;
} Replacing;

/* Return the Table for a root. */
static const Table *
table_of(Replacing *r, Oid rootid)
{
	bool		found;
	Table	   *table = hash_search(r->tables, &rootid, HASH_ENTER, &found);
	MemoryContext old;

	if (found)
		return table;
	old = MemoryContextSwitchTo(r->mcxt);
	table->core = r->fates->core;
	table->erased = cvg_erased_keys(rootid);

	/* otherwise we have sent the skipped rows again before we asked for the copy */
	if (r->fates->sent_until == 0)
		table->core.horizons = cvg_horizons_less_skipped(rootid, table->core.horizons);

	/* the office may have removed any of these rows (recovery/key_changes.h) */
	if (cvg_is_rekeyed(r->fates->rekeyed, rootid))
		table->core.horizons = cvg_make_clock(NULL, 0);
	MemoryContextSwitchTo(old);
	return table;
}

/* Return the bytes by which a row is looked up. */
static CvgSlice
lookup_key(const CvgRel *root, CvgSlice key, CvgSlice state)
{
	CvgBuf		birth;

	if (!(root->desc->flags & CVG_DESC_KEYLESS))
		return key;
	cvg_buf_init(&birth);
	cvg_rowstate_birth_bytes(state, &birth);
	return cvg_buf_slice(&birth);
}

/* Was a row deleted and erased after its last write here?  A dump has no tombstone of that. */
static bool
is_erased(const Table *table, const OwnRow *row)
{
	CvgRel	   *root = cvg_rel_by_oid(row->rootid);
	int64		keyhash;

	return table->erased != NULL && root->desc->nkeys > 0 && row->state.len > 0 &&
		row->location != CVG_ROW_TOMBSTONE &&
		row->descriptor == root->desc->hash && cvg_key_hash_again(root, row->key, &keyhash) &&
		cvg_erased_at(table->erased, keyhash) > cvg_rowstate_last_dot(row->state).stamp;
}

/* Return the rule for a row, by our present terms. */
static CvgRule
rule_of(const OwnRow *row)
{
	const CvgDescriptor *desc = cvg_rel_by_oid(row->rootid)->desc;
	const CvgDescriptor *former = row->descriptor == desc->hash ? NULL :
		cvg_descriptor_lookup(row->descriptor);

	return cvg_branch_rule(cvg_db()->node_name, former != NULL ? former : desc);
}

/* Return the fate of a row, given what the copy has under its key. */
static CvgRowFate
fate_of(Replacing *r, const OwnRow *row, const CvgFetchAnswer *theirs)
{
	const Table *table = table_of(r, row->rootid);
	CvgRule		rule = rule_of(row);
	CvgDifferingRow differing = {row->key, row->state, theirs->state,
		.on_delete = cvg_rel_by_oid(row->rootid)->desc->on_delete};

	differing.other_values = row->location == CVG_ROW_LIVE && theirs->found == 1 &&
		!cvg_slice_eq(row->image, theirs->image);
	return is_erased(table, row) ? CVG_FATE_REPLACED :
								   cvg_row_fate(&table->core, &rule, &differing);
}

/* Record a row as a loss, unless nothing is lost.  "kept" is the image that takes its place. */
static void
record_fate(CvgFates *fates, CvgRowFate fate, const OwnRow *row, CvgSlice kept)
{
	Relation	root;
	CvgLoss		loss;
	CvgLineage	lineage;

	Assert(fate != CVG_FATE_HANDED_IN);
	if (fate == CVG_FATE_REPLACED)
		return;

	/* new terms bring no deletes of the rows that were hidden for a while */
	if (fate == CVG_FATE_FORGOTTEN && fates->core.trusts_others &&
		!cvg_is_incarnation(cvg_rowstate_last_write(row->state).replica, fates->core.name))
		return;
	root = table_open(row->rootid, NoLock);
	loss = cvg_lost_row(root, fate == CVG_FATE_REFUSED ? CVG_LOSS_REFUSED :
						fate == CVG_FATE_UNRECOVERED ? CVG_LOSS_UNRECOVERED : CVG_LOSS_REPAIRED,
						row->key, row->state,
						row->location != CVG_ROW_TOMBSTONE ? row->image : cvg_slice(NULL, 0), kept);
	loss.acknowledged = fate == CVG_FATE_FORGOTTEN;
	if (row->state.len > 0 && cvg_stored_lineage(row->state, &lineage))
		cvg_loss_of_copied_row(&loss, lineage.is_renamed ? CVG_COPIED_RENAMED : CVG_COPIED_MOVED,
						   &lineage.tag);
	(void) cvg_loss_record(&loss);
	table_close(root, NoLock);
	fates->recorded++;
}

/* Add a row to those whose fate is decided after the merge. */
static void
put_aside(Replacing *r, const OwnRow *row)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_u32(&buf, row->rootid);
	cvg_put_u8(&buf, row->location);
	cvg_put_u64(&buf, row->descriptor);
	cvg_put_slice(&buf, row->key);
	cvg_put_slice(&buf, row->state);
	cvg_put_slice(&buf, row->image);
	tuplestore_putvalues(r->aside, r->aside_desc, (Datum[]) {cvg_varlena_copy(cvg_buf_slice(&buf))},
						 (bool[]) {false});
}

/* Return a row that put_aside() has encoded. */
static OwnRow
decode_row(CvgSlice bytes)
{
	CvgReader	reader = cvg_reader(bytes);
	OwnRow		row;

	row.rootid = cvg_get_u32(&reader);
	row.location = cvg_get_u8(&reader);
	row.descriptor = cvg_get_u64(&reader);
	row.key = cvg_get_slice(&reader, bytes.len);
	row.state = cvg_get_slice(&reader, bytes.len);
	row.image = cvg_get_slice(&reader, bytes.len);
	return row;
}

/* Carry out the fate of a row that differs, or put the row aside.  A CvgStaysFn for a Replacing. */
static bool
row_stays(CvgRowScan *scan, const CvgScannedRow *scanned, void *arg)
{
	Replacing  *r = arg;
	OwnRow		row;
	CvgRule		rule;
	CvgRowFate	fate;

	if (r->fates->sent_until != 0 &&
		cvg_rowstate_latest(scanned->state, cvg_slice_cstring(cvg_db()->replica_id)) >
		r->fates->sent_until)
		return true;

	/* a new office may never have had the columns of an old tombstone */
	cvg_row_scan_ignore_old_values(scan);
	row = (OwnRow) {scanned->info->rootid, scanned->location, scanned->descriptor,
		cvg_row_scan_key(scan), scanned->state, cvg_row_scan_image(scan)};
	rule = rule_of(&row);
	fate = fate_of(r, &row, &(CvgFetchAnswer) {0});
	if (fate == CVG_FATE_HANDED_IN)
	{
		cvg_relog_scanned(scan, scanned);
		r->fates->handed_in++;
	}
	else if (row.state.len > 0 && cvg_rule_reads(&rule, row.key))
		put_aside(r, &row);
	else
		record_fate(r->fates, fate, &row, cvg_slice(NULL, 0));
	return fate == CVG_FATE_HANDED_IN;
}

/* Decide on the rows that were put aside, and return those that are handed in, still encoded. */
static List *
decide_aside(Replacing *r)
{
	MemoryContext row_mcxt = AllocSetContextCreate(r->mcxt, "pg_converge row put aside",
												   ALLOCSET_DEFAULT_SIZES);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(r->aside_desc, &TTSOpsMinimalTuple);
	int			nest = cvg_codec_enter();
	List	   *handed_in = NIL;

	while (tuplestore_gettupleslot(r->aside, true, false, slot))
	{
		CvgFetchAnswer theirs = {0};
		CvgSlice	bytes;
		CvgRel	   *root;
		CvgRowFate	fate;
		OwnRow		row;

		CHECK_FOR_INTERRUPTS();
		MemoryContextReset(row_mcxt);
		MemoryContextSwitchTo(row_mcxt);
		bytes = cvg_datum_slice_copy(slot_getattr(slot, 1, &(bool) {false}));
		row = decode_row(bytes);
		root = cvg_rel_by_oid(row.rootid);
		cvg_row_lookup(root, cvg_rel_ordinary_key(root, lookup_key(root, row.key, row.state)),
					   &theirs);
		fate = fate_of(r, &row, &theirs);
		if (fate != CVG_FATE_HANDED_IN)
			record_fate(r->fates, fate, &row,
						theirs.found == 1 ? theirs.image : cvg_slice(NULL, 0));
		MemoryContextSwitchTo(r->mcxt);
		if (fate == CVG_FATE_HANDED_IN)
			handed_in = lappend(handed_in, DatumGetPointer(cvg_varlena_copy(bytes)));
	}
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);
	MemoryContextDelete(row_mcxt);
	return handed_in;
}

/* Log a row that was put aside, and merge it into the office's version. */
static void
hand_in_late(OwnRow row)
{
	const CvgRel *root = cvg_rel_by_oid(row.rootid);
	CvgBuf		change = cvg_new_buf();
	size_t		start = cvg_change_start(&change, CVG_OP_INSERT, 0, row.state);

	cvg_change_whole_row(&change, row.key, row.image);
	cvg_change_finish(&change, start);
	cvg_descriptor_store(root->desc_bytes);
	cvg_relog_image(root, row.descriptor, row.state, row.key, row.image);
	(void) cvg_apply_rows(row.descriptor, cvg_buf_slice(&change));
}

void
cvg_replace_users_rows(CvgCopy *copy, List *tables, CvgFates *fates)
{
	Replacing	r = {fates, CurrentMemoryContext,
		CVG_HASH_CREATE("pg_converge replaced tables", Oid, Table, CurrentMemoryContext),
		tuplestore_begin_heap(false, false, work_mem), CreateTemplateTupleDesc(1)};

	TupleDescInitEntry(r.aside_desc, 1, "row", BYTEAOID, -1, 0);
	cvg_copy_replace(copy, tables, false, row_stays, &r);
	foreach_ptr(bytea, bytes, decide_aside(&r))
	{
		hand_in_late(decode_row(cvg_datum_slice_copy(PointerGetDatum(bytes))));
		fates->handed_in++;
	}
	cvg_apply_settle(false);
	MemoryContextSwitchTo(r.mcxt);
	tuplestore_end(r.aside);
}

/* The state of cvg_record_revived_rows(). */
typedef struct Reviving
{
	CvgFates   *fates;
	CvgSlice	horizons;		/* our own */
	List	   *stale;			/* tables (OIDs) of which we may lack rows for another reason */
	CvgChange	change;
} Reviving;

/* Record a row of the copy if we have had it, and have nothing of it now.  A CvgCopiedRowFn. */
static void
record_if_revived(const CvgDescriptor *desc, const CvgSpooledRow *row, void *arg)
{
	Reviving   *r = arg;
	CvgDot		birth = cvg_rowstate_birth(row->state);
	Oid			rootid = cvg_history_oid(desc->schema,
										 cvg_numbered_name(desc->table, desc->number));
	CvgRel	   *root = OidIsValid(rootid) ? cvg_rel_by_oid(rootid) : NULL;
	CvgRule		rule = cvg_branch_rule(cvg_db()->node_name, desc);
	CvgReader	reader = cvg_reader(row->bytes);
	CvgFetchAnswer ours = {0};
	Relation	relation;
	CvgLoss		loss;

	if (root == NULL || root->desc->hash != desc->hash || row->discarded ||
		cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) ||
		list_member_oid(r->stale, rootid) || !cvg_rowstate_alive(row->state, desc->on_delete) ||
		birth.stamp > cvg_vclock_get(r->horizons, birth.replica) ||
		cvg_change_decode(&reader, &desc, 1, &r->change, NULL) != CVG_OK ||
		!cvg_rule_reads(&rule, r->change.key))
		return;
	cvg_row_lookup(root, lookup_key(root, r->change.key, row->state), &ours);
	if (ours.found != 0 || cvg_is_misplaced(r->fates->rekeyed, rootid, row->state))
		return;
	relation = table_open(rootid, AccessShareLock);
	loss = cvg_lost_row(relation, CVG_LOSS_REVIVED, r->change.key, cvg_slice(NULL, 0),
						cvg_slice(NULL, 0), cvg_image_of_change(desc, &r->change));
	if (loss.kept == 0 || !cvg_loss_is_recorded(&loss))
		(void) cvg_loss_record(&loss);
	table_close(relation, NoLock);
	r->fates->recorded++;
}

void
cvg_record_revived_rows(const char *peer, CvgFates *fates)
{
	Reviving   *r = palloc0_object(Reviving);
	int			nest = cvg_codec_enter();

	r->fates = fates;
	r->horizons = cvg_visible_clock(cvg_db());
	foreach_ptr(CvgStaleMark, mark, cvg_stale_marks())
		r->stale = lappend_oid(r->stale, mark->relid);
	cvg_spool_each_row(peer, record_if_revived, r);
	cvg_codec_leave(nest);
}
