/*-------------------------------------------------------------------------
 *
 * losses.c
 *	  Recording the values and rows that conflicts have probably cost users.
 *
 * The exported functions are described in losses.h.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "commands/sequence.h"
#include "core/row/rowstate.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/catalog/losses.h"
#include "node/catalog/meta.h"
#include "node/catalog/record_limits.h"
#include "node/catalog/replicated.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

/* The column written_at as a CvgStamp. */
#define WRITTEN_STAMP	"(extract(epoch FROM written_at - '2000-01-01 00:00+00') * 1e6)::int8"

/* The SQL expression for what is acknowledged separately within a table: a column, or a kind. */
#define SUBJECT		"COALESCE(column_name, kind)"

/*
 * The subjects that a published one stands for.  Where one node sees a move, another may see a
 * delete, if the row has come back to its key.  So both are published as "deleted".
 */
#define SUBJECTS_OF(published) \
	"ANY (CASE " published " WHEN 'deleted' THEN '{deleted, moved}' ELSE ARRAY[" published "] END)"

static const char *const kind_names[] = {
	[CVG_LOSS_OVERWRITTEN] = "overwritten",
	[CVG_LOSS_OVERLAPPED] = "overlapped",
	[CVG_LOSS_MISCOUNTED] = "miscounted",
	[CVG_LOSS_NUMBER_REUSED] = "number_reused",
	[CVG_LOSS_OUT_OF_RANGE] = "out_of_range",
	[CVG_LOSS_BELOW_ZERO] = "below_zero",
	[CVG_LOSS_COUNTED_TWICE] = "counted_twice",
	[CVG_LOSS_REPLACED] = "replaced",
	[CVG_LOSS_DELETED] = "deleted",
	[CVG_LOSS_REVIVED] = "revived",
	[CVG_LOSS_DOUBLED] = "doubled",
	[CVG_LOSS_UNITED] = "united",
	[CVG_LOSS_COLUMN_DROPPED] = "column_dropped",
	[CVG_LOSS_TABLE_DROPPED] = "table_dropped",
	[CVG_LOSS_DAMAGED] = "damaged",
	[CVG_LOSS_REPAIRED] = "repaired",
	[CVG_LOSS_DUPLICATE] = "duplicate",
	[CVG_LOSS_STRATEGY_CHANGED] = "strategy_changed",
	[CVG_LOSS_REFUSED] = "refused",
	[CVG_LOSS_UNRECOVERED] = "unrecovered",
	[CVG_LOSS_MOVED] = "moved",
	[CVG_LOSS_MISDIRECTED] = "misdirected",
	[CVG_LOSS_RETURNED] = "returned"
};

static uint64 nrecorded = 0;

/* Return a text Datum for CVG_ROW(), or 0, which becomes NULL, for a null pointer. */
static Datum
text_or_null(const char *value)
{
	return value != NULL ? CStringGetTextDatum(value) : (Datum) 0;
}

/* Return the vector clock of a row state, which covers the writes that the row contains. */
static CvgSlice
clock_of(CvgSlice state)
{
	CvgBuf		clock = cvg_new_buf();

	cvg_rowstate_clock(state, &clock);
	return cvg_buf_slice(&clock);
}

/*
 * Return a converge.vclock that covers two row states, either of which may be empty.  Returns 0 if
 * both are empty, or if their clocks cannot be joined.
 */
static Datum
joined_clock(CvgSlice a, CvgSlice b)
{
	CvgBuf		both = cvg_new_buf();

	if (a.len == 0 && b.len == 0)
		return (Datum) 0;
	if (cvg_vclock_join(clock_of(a.len > 0 ? a : b), clock_of(b.len > 0 ? b : a), &both) != CVG_OK)
		return (Datum) 0;
	return cvg_varlena_copy(cvg_buf_slice(&both));
}

int64
cvg_loss_record(const CvgLoss *loss)
{
	CvgSlice	writer = loss->lost_write.replica;
	int64		birth = cvg_record_birth(loss->local_state, loss->remote_state);
	CvgStamp	defined_at = loss->defined_at != 0 ? loss->defined_at : cvg_record_now();
	bool		names_other = loss->kind == CVG_LOSS_UNITED || loss->kind == CVG_LOSS_DUPLICATE ||
		loss->numbered_key != (Datum) 0;
	Relation	rel;
	int64		id;

	Assert((size_t) loss->kind < lengthof(kind_names));
	/* avoid SPI: with hot rows, every other change can be a loss */
	rel = table_open(cvg_relation_named(CVG_SCHEMA, "loss_log"), RowExclusiveLock);
	id = nextval_internal(cvg_relation_named(CVG_SCHEMA, "loss_log_id_seq"), false);
	cvg_meta_insert(rel,
						 CVG_ROW(Int64GetDatum(id),
								 TimestampTzGetDatum(GetCurrentTimestamp()),
								 Int64GetDatum(loss->lost_write.stamp),
								 Int64GetDatum(loss->stamp_here),
								 ObjectIdGetDatum(loss->relid),
								 ObjectIdGetDatum(loss->numbered_relid),
								 BoolGetDatum(loss->acknowledged),
								 BoolGetDatum(loss->was_here),
								 BoolGetDatum(loss->was_raised),
								 CStringGetTextDatum(kind_names[loss->kind]),
								 loss->key,
								 text_or_null(loss->column),
								 loss->lost,
								 loss->kept,
								 loss->texts,
								 writer.len > 0 ? cvg_varlena_copy(writer) : (Datum) 0,
								 joined_clock(loss->local_state, loss->remote_state),
								 text_or_null(loss->strategy),
								 loss->numbered_key,
								 text_or_null(loss->dropped_table),
								 Int64GetDatum(birth),
								 Int64GetDatum(defined_at),
								 loss->belongs_to,
								 Int64GetDatum(loss->defined_at != 0 ? CVG_TAG_PENDING :
											   cvg_key_tag(loss->key)),
								 Int64GetDatum(names_other ? CVG_TAG_PENDING : CVG_TAG_NONE)));
	table_close(rel, NoLock);
	nrecorded++;
	return id;
}

void
cvg_loss_of_move(CvgLoss *loss, CvgMoveEvent event, const CvgMoveTag *tag)
{
	loss->kind = CVG_LOSS_MOVED;
	loss->strategy = psprintf("%c%s", event, cvg_move_tag_text(tag, (char[CVG_MOVE_TAG_TEXT]) {0}));
}

void
cvg_loss_of_copied_row(CvgLoss *loss, CvgCopiedRow what, const CvgMoveTag *tag)
{
	loss->strategy = psprintf("%c%s", what, tag == NULL ? "" :
							  cvg_move_tag_text(tag, (char[CVG_MOVE_TAG_TEXT]) {0}));
}

bool
cvg_late_child_is_recorded(const CvgLoss *loss)
{
	return cvg_trusted_indexed_sql("SELECT FROM (SELECT * FROM converge.loss_log"
								   " WHERE relid = $1 AND key_tag IN (0, $2) OFFSET 0) l"
								   " WHERE strategy = $3 AND birth = $4 LIMIT 1", "olsl",
								   loss->relid, cvg_key_tag(loss->key), loss->strategy,
								   cvg_record_birth(loss->local_state, loss->remote_state)) > 0;
}

void
cvg_loss_is_mended(int64 id)
{
	/* a clock covers earlier losses too; the review of those will be published with this one's */
	(void) cvg_trusted_indexed_sql("WITH l AS (UPDATE converge.loss_log SET acknowledged = true"
								   "   WHERE id = $1 RETURNING relid, clock)"
								   " INSERT INTO converge.acknowledgments AS a"
								   " SELECT relid, 'deleted', clock FROM l WHERE NOT EXISTS ("
								   "   SELECT FROM converge.loss_log o WHERE NOT acknowledged"
								   "     AND o.relid = l.relid AND id <> $1"
								   "     AND " SUBJECT " = " SUBJECTS_OF("'deleted'") ")"
								   " ON CONFLICT (relid, subject)"
								   " DO UPDATE SET clock = converge.merge(a.clock, excluded.clock)",
								   "l", id);
}

bool
cvg_loss_is_of_stand_in(int64 id)
{
	return cvg_trusted_indexed_sql("SELECT FROM converge.loss_log WHERE id = $1"
								   " AND kind = 'moved' AND strategy ~ '^[sa]'", "l", id) > 0;
}

void
cvg_stand_in_has_gone(Oid relid, Datum key)
{
	/* the caller applies a peer's changes, and must not wait for a user */
	if (key != (Datum) 0)
		(void) cvg_trusted_indexed_sql("UPDATE converge.loss_log SET acknowledged = true"
									   " WHERE id = ANY (ARRAY(SELECT id FROM (SELECT *"
									   "     FROM converge.loss_log"
									   "     WHERE relid = $1 AND key_tag IN (0, $3)"
									   "     FOR UPDATE SKIP LOCKED) l WHERE kind = 'moved'"
									   "   AND strategy ~ '^[sa]' AND key = $2::jsonb))",
									   "osl", relid, cvg_json_text(key), cvg_key_tag(key));
}

void
cvg_displaced_rows_are_back(Oid relid, List *tags)
{
	/* as above, do not wait for a user */
	if (tags != NIL)
		(void) cvg_trusted_sql("UPDATE converge.loss_log SET acknowledged = true"
							   " WHERE id = ANY (ARRAY(SELECT id FROM converge.loss_log"
							   "   WHERE relid = $1 AND kind = 'moved' AND NOT acknowledged"
							   "     AND strategy IN (SELECT 'k' || unnest($2::text[]))"
							   "   FOR UPDATE SKIP LOCKED))", "os", relid, cvg_array_text(tags));
}

List *
cvg_move_losses(Oid relid, int rows)
{
	List	   *losses = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("WITH l AS (SELECT id, strategy, key, texts FROM converge.loss_log"
								 "   WHERE relid = $1 AND kind = 'moved' AND NOT acknowledged"
								 "     AND length(strategy) > 1)"
								 " SELECT strategy, key, texts FROM l JOIN (SELECT key, min(id)"
								 "   FROM l GROUP BY key ORDER BY 2 LIMIT $2) f USING (key)"
								 " ORDER BY f.min, l.id", "oi", relid, rows))
	{
		CvgMoveLoss *loss = palloc_object(CvgMoveLoss);

		*loss = (CvgMoveLoss) {row[0][0], row[0] + 1, row[1], row[2]};
		losses = lappend(losses, loss);
	}
	return losses;
}

bool
cvg_has_move_losses(Oid relid)
{
	return cvg_trusted_indexed_sql("SELECT FROM converge.loss_log WHERE relid = $1"
								   " AND kind = 'moved' LIMIT 1", "o", relid) > 0;
}

char *
cvg_recorded_move(Oid relid, const char *values)
{
	/* a later loss of the key is that of another row */
	return cvg_trusted_text("SELECT CASE WHEN kind = 'moved' AND strategy !~ '^[sakc]'"
							"   THEN substr(strategy, 2) END FROM converge.loss_log"
							" WHERE relid = $1 AND kind = ANY ('{moved, deleted}')"
							"   AND (key @> $2::jsonb OR lost @> $2::jsonb)"
							" ORDER BY id DESC LIMIT 1", "os", relid, values);
}

uint64
cvg_losses_recorded(void)
{
	return nrecorded;
}

bool
cvg_loss_is_recorded(const CvgLoss *loss)
{
	return cvg_trusted_indexed_sql("SELECT FROM (SELECT * FROM converge.loss_log"
								   " WHERE relid = $1 AND key_tag IN (0, $4) OFFSET 0) l"
								   " WHERE kind = $2 AND (lost = $3::jsonb"
								   "   OR kept = $5::jsonb AND NOT acknowledged) LIMIT 1",
								   "ossls", loss->relid, kind_names[loss->kind],
								   loss->lost != 0 ? cvg_json_text(loss->lost) : NULL,
								   cvg_key_tag(loss->key),
								   loss->lost == 0 ? cvg_json_text(loss->kept) : NULL) > 0;
}

bool
cvg_column_was_miscounted(Oid relid, const char *column)
{
	return cvg_trusted_indexed_sql("SELECT FROM converge.loss_log WHERE relid = $1"
								" AND column_name = $2 AND kind = 'miscounted' AND lost <> '1'"
								" LIMIT 1", "os", relid, column) > 0;
}

HTAB *
cvg_returned_writes(Oid relid)
{
	HTAB	   *set = CVG_HASH_CREATE("pg_converge returned rows", CvgStamp, CvgStamp,
									  CurrentMemoryContext);
	CvgTrusted	caller;
	uint64		n;

	caller = cvg_trusted_begin_indexed();
	n = cvg_sql("SELECT DISTINCT " WRITTEN_STAMP " FROM converge.loss_log"
				" WHERE relid = $1 AND kind = 'returned'", "o", relid);
	for (uint64 i = 0; i < n; i++)
		(void) hash_search(set, &(CvgStamp) {cvg_sql_int64(i, 1)}, HASH_ENTER, NULL);
	cvg_trusted_end(&caller);
	return set;
}

List *
cvg_seed_losses(Oid relid, const char *key)
{
	List	   *losses = NIL;

	/* only the losses from a dump have no clock */
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT id, key, column_name, defined_at, lost_by,"
								 " (extract(epoch FROM written_at - '2000-01-01 "
								 "00:00+00'::timestamptz)"
								 "  * 1000000)::int8,"
								 " lost #>> '{}', CASE WHEN clock IS NULL THEN kept #>> '{}' END"
								 " FROM converge.loss_log WHERE relid = $1 AND NOT acknowledged"
								 " AND kind = 'counted_twice' AND key @> $2::jsonb"
								 " AND (column_name, lost_by, lost #>> '{}') IS NOT NULL"
								 " ORDER BY key, id DESC", "os", relid, key))
	{
		CvgSeedLoss *loss = palloc_object(CvgSeedLoss);
		CvgDot		start = {cvg_slice_cstring(row[4]), strtoi64(row[5], NULL, 10)};

		*loss = (CvgSeedLoss) {strtoi64(row[0], NULL, 10), row[1], row[2],
							   strtoi64(row[3], NULL, 10), start, row[6], row[7]};
		losses = lappend(losses, loss);
	}
	return losses;
}

void
cvg_losses_retract_like(const CvgLoss *loss)
{
	CvgSlice	writer = loss->lost_write.replica;

	if (loss->key != (Datum) 0)
		(void) cvg_trusted_indexed_sql(
			"DELETE FROM converge.loss_log WHERE id = ANY (ARRAY(SELECT id FROM (SELECT *"
			"     FROM converge.loss_log WHERE relid = $1 AND key_tag IN (0, $2)"
			"     FOR UPDATE SKIP LOCKED) l"
			"   WHERE NOT acknowledged AND key = $3::jsonb AND kind = $4"
			"     AND ($5 IS NULL OR strategy = $5) AND ($6 IS NULL OR lost_by = $6)))",
			"olssss", loss->relid, cvg_key_tag(loss->key), cvg_json_text(loss->key),
			kind_names[loss->kind], loss->strategy,
			writer.len > 0 ? cvg_slice_string(writer) : NULL);
}

void
cvg_loss_retract(int64 id)
{
	(void) cvg_trusted_sql("DELETE FROM converge.loss_log WHERE id = $1", "l", id);
}

/* Return the CvgRecordedDeletes for table $1 that a condition, perhaps with a LIMIT, selects. */
static List *
recorded_deletes(const char *where, Oid relid)
{
	List	   *deletes = NIL;
	CvgTrusted	caller;
	uint64		n;

	caller = cvg_trusted_begin_indexed();
	n = cvg_sql(psprintf("SELECT COALESCE(lost_by, ''), key, texts, " WRITTEN_STAMP
						 " FROM converge.loss_log WHERE %s", where), "o", relid);
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		CvgRecordedDelete *recorded = palloc_object(CvgRecordedDelete);
		bool		isnull;
		Datum		texts = SPI_getbinval(SPI_tuptable->vals[i], SPI_tuptable->tupdesc, 3, &isnull);

		*recorded = (CvgRecordedDelete) {
			{cvg_slice_cstring(cvg_sql_text(i, 1)), cvg_sql_int64(i, 4)}, cvg_sql_text(i, 2),
			isnull ? (Datum) 0 : PointerGetDatum(PG_DETOAST_DATUM_COPY(texts))
		};
		deletes = lappend(deletes, recorded);
	}
	cvg_trusted_end(&caller);
	return deletes;
}

List *
cvg_revived_rows(Oid relid, bool of_ancestors)
{
	const char *tables = !of_ancestors ? "SELECT $1" :
		"WITH RECURSIVE up (relid) AS ("
		"   SELECT confrelid FROM pg_constraint WHERE conrelid = $1 AND contype = 'f'"
		"   UNION SELECT confrelid FROM pg_constraint JOIN up ON conrelid = relid"
		"     WHERE contype = 'f') TABLE up";

	return recorded_deletes(psprintf("id = ANY (ARRAY(SELECT max(id) FROM converge.loss_log"
									 "   WHERE kind = 'revived' AND acknowledged = ANY ('{f}')"
									 "   AND relid = ANY (ARRAY(%s)) GROUP BY relid, key"
									 "   ORDER BY 1 DESC LIMIT 100)) ORDER BY id DESC",
									 tables),
							relid);
}

List *
cvg_expired_children(Oid relid)
{
	return recorded_deletes("relid = $1 AND kind = 'deleted' AND acknowledged AND clock IS NULL"
							" AND lost_by IS NOT NULL", relid);
}

List *
cvg_losses_to_copies(Oid relid, int limit)
{
	return cvg_trusted_rows("SELECT COALESCE(key, lost, kept), texts,"
							"   converge_internal.key_condition(key), strategy"
							" FROM converge.loss_log WHERE relid = $1 AND NOT acknowledged"
							"   AND (kind IN ('unrecovered', 'refused', 'repaired')"
							"     OR kind = 'revived' AND clock IS NULL)"
							"   AND (kind <> 'unrecovered' OR key IS NOT NULL "
							"OR lost_by IS NOT NULL) ORDER BY id LIMIT $2", "oi", relid, limit);
}

HTAB *
cvg_refused_writes(Oid relid)
{
	List	   *rows = cvg_trusted_rows("SELECT id, key, " WRITTEN_STAMP " FROM converge.loss_log"
										" WHERE relid = $1 AND kind = 'refused'"
										"   AND NOT acknowledged AND key IS NOT NULL"
										"   AND written_at IS NOT NULL ORDER BY id", "o", relid);
	HTAB	   *all = rows == NIL ? NULL :
		CVG_HASH_CREATE("pg_converge refused writes", CvgStamp, CvgRefusedWrites,
						CurrentMemoryContext);

	foreach_ptr(CvgColumnText, row, rows)
	{
		CvgStamp	at = pg_strtoint64(row[2]);
		bool		found;
		CvgRefusedWrites *writes = hash_search(all, &at, HASH_ENTER, &found);

		writes->losses = lappend(found ? writes->losses : NIL, row);
	}
	return all;
}

Datum
cvg_united_before(Oid relid, const char *key, CvgStamp born_at)
{
	List	   *found = recorded_deletes(psprintf("relid = $1 AND kind = 'united' AND stamp_here = "
												  INT64_FORMAT " AND COALESCE(key = %s, true)"
												  " AND acknowledged IN (false, true)"
												  " ORDER BY -id LIMIT 1", (int64) born_at,
												  quote_literal_cstr(key)), relid);

	return found != NIL ? ((CvgRecordedDelete *) linitial(found))->texts : (Datum) 0;
}

List *
cvg_replaced_values(Oid relid, int64 loss_id, const char *present)
{
	static const char query[] =
		"SELECT attnum, v.value FROM converge.loss_log l, jsonb_each_text(jsonb_object(texts)) v,"
		"   pg_attribute WHERE id = $2 AND relid = $1 AND attrelid = $1 AND attnum = v.key::int2"
		" AND NOT attisdropped AND ($3 IS NULL"
		"   OR kept -> attname::text = $3::jsonb -> attname::text AND attname NOT IN (SELECT"
		"     column_name FROM converge.strategies WHERE \"table\" = $1 AND strategy <> 'lww'))";

	return cvg_trusted_rows(query, "ols", relid, loss_id, present);
}

void
cvg_united_changes_store(int64 loss_id, List *changes)
{
	int32		place = 0;
	Relation	rel;

	rel = table_open(cvg_relation_named(CVG_SCHEMA, "united_changes"), RowExclusiveLock);
	foreach_ptr(CvgUnitedChange, change, changes)
	{
		place++;
		cvg_meta_insert(rel,
							  CVG_ROW(Int64GetDatum(loss_id), Int64GetDatum(change->removed_as),
									  Int32GetDatum(place), Int32GetDatum(change->step),
									  ObjectIdGetDatum(change->relid), change->old_texts,
									  change->new_texts, Int64GetDatum(CVG_TAG_PENDING),
									  Int64GetDatum(CVG_TAG_PENDING)));
	}
	table_close(rel, NoLock);
}

/* Return a detoasted copy of an array in the latest SPI result. */
static Datum
copy_array(uint64 row, int column)
{
	bool		isnull;

	return PointerGetDatum(PG_DETOAST_DATUM_COPY(
		SPI_getbinval(SPI_tuptable->vals[row], SPI_tuptable->tupdesc, column, &isnull)));
}

List *
cvg_united_changes(int64 loss_id)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql("SELECT step::int8, relid::int8, removed_as, old_texts, new_texts"
							" FROM converge.united_changes WHERE loss_id = $1"
							" ORDER BY place DESC", "l", loss_id);
	List	   *changes = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		CvgUnitedChange *change = palloc_object(CvgUnitedChange);

		*change = (CvgUnitedChange) {(int32) cvg_sql_int64(i, 1), (Oid) cvg_sql_int64(i, 2),
									 cvg_sql_int64(i, 3), copy_array(i, 4), copy_array(i, 5)};
		changes = lappend(changes, change);
	}
	cvg_trusted_end(&caller);
	return changes;
}

void
cvg_united_changes_delete(int64 loss_id)
{
	(void) cvg_trusted_sql("DELETE FROM converge.united_changes WHERE loss_id = $1", "l", loss_id);
}

bool
cvg_losses_are_open(void)
{
	return cvg_trusted_indexed_sql("SELECT FROM converge.loss_log WHERE NOT acknowledged LIMIT 1",
								"") > 0;
}

List *
cvg_tables_with_dropped_losses(void)
{
	List	   *relids = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT DISTINCT relid FROM converge.dropped_losses", ""))
		relids = lappend_oid(relids, atooid(row[0]));
	return relids;
}

/* Delete the counts of dropped losses, "d", that meet a condition on $1, unless they are locked. */
static void
forget_dropped(const char *condition, const char *argument)
{
	(void) cvg_sql(psprintf("DELETE FROM converge.dropped_losses WHERE ctid = ANY (ARRAY("
							"  SELECT ctid FROM converge.dropped_losses d WHERE %s"
							"  FOR UPDATE SKIP LOCKED))", condition),
				   argument != NULL ? "s" : "", argument);
}

uint64
cvg_losses_acknowledge(CvgDb *db, List *relids, int64 first, int64 last)
{
	/*
	 * Read first the vector clock of the writes that are visible here, so that the query sees all
	 * losses among them.  It is published for a subject of which no loss stays open.
	 */
	Datum		visible = cvg_varlena_copy(cvg_visible_clock(db));
	Oid			output;
	bool		is_varlena;

	getTypeOutputInfo(get_atttype(cvg_relation_named(CVG_SCHEMA, "acknowledgments"), 3), &output,
					  &is_varlena);
	(void) cvg_sql("DELETE FROM converge.dropped_losses"
				   " WHERE relid = ANY ($1) AND first_id >= $2 AND last_id <= $3", "Oll",
				   relids, first, last);
	return cvg_sql("WITH seen AS (UPDATE converge.loss_log SET acknowledged = true"
				   "     WHERE relid = ANY ($1) AND id BETWEEN $2 AND $3 AND NOT acknowledged"
				   "     RETURNING *, CASE kind WHEN 'moved' THEN 'deleted' ELSE " SUBJECT " END"
				   "       AS subject),"
				   "   told AS (INSERT INTO converge.acknowledgments AS a"
				   "     SELECT relid, subject, converge.merge(converge.merge(clock),"
				   "       CASE WHEN EXISTS (SELECT FROM converge.loss_log o WHERE NOT acknowledged"
				   "           AND o.relid = seen.relid"
				   "           AND " SUBJECT " = " SUBJECTS_OF("seen.subject")
				   "           AND id NOT BETWEEN $2 AND $3 OFFSET 0)"
				   "         THEN converge.merge(clock) ELSE $4::converge.vclock END)"
				   "     FROM seen WHERE clock IS NOT NULL GROUP BY relid, subject"
				   "     ON CONFLICT (relid, subject)"
				   "     DO UPDATE SET clock = converge.merge(a.clock, excluded.clock))"
				   " SELECT relid::regclass, kind, key, column_name, lost, kept, lost_by"
				   " FROM seen ORDER BY id", "Olls", relids, first, last,
				   OidOutputFunctionCall(output, visible));
}

bool
cvg_losses_follow_peer(const char *facts)
{
	int			ndropped = list_length(cvg_tables_with_dropped_losses());
	uint64		n = cvg_indexed_sql(
		"UPDATE converge.loss_log SET acknowledged = true WHERE id = ANY (ARRAY("
		"  SELECT l.id FROM jsonb_to_recordset($1::jsonb -> 'acknowledged')"
		"      a (name text, subject text, clock converge.vclock)"
		"    JOIN converge_internal.replicated_names r USING (name),"
		"    LATERAL (SELECT id FROM converge.loss_log WHERE NOT acknowledged"
		"      AND relid = r.relid AND " SUBJECT " = " SUBJECTS_OF("a.subject")
		"      AND (kind <> 'moved' OR strategy !~ '^[rsa]')"	/* no peer has these */
		"      AND written_at <= (SELECT timestamptz '2000-01-01 00:00+00'"
		"        + max(value::int8) * interval '1 us'"
		"        FROM jsonb_each_text(converge.vclock_to_jsonb(a.clock)))"
		"      AND converge.vclock_le(clock, a.clock) FOR UPDATE SKIP LOCKED) l))", "s", facts);

	if (ndropped > 0)
		forget_dropped("EXISTS (SELECT FROM jsonb_to_recordset($1::jsonb -> 'acknowledged')"
					   "     a (name text, subject text, clock converge.vclock)"
					   "   JOIN converge_internal.replicated_names r USING (name)"
					   "   WHERE r.relid = d.relid AND d.subject = " SUBJECTS_OF("a.subject")
					   "     AND converge.vclock_le(d.clock, a.clock))", facts);
	return n > 0 || (ndropped > 0 && list_length(cvg_tables_with_dropped_losses()) < ndropped);
}

/*
 * Return the statement that deletes the losses that meet a condition, together with what
 * converge.unite() has stored for them.  "more" has further items for its WITH clause.
 */
static char *
delete_losses(const char *condition, const char *more)
{
	return psprintf("WITH gone AS (DELETE FROM converge.loss_log WHERE id IN ("
					"  SELECT id FROM converge.loss_log WHERE %s FOR UPDATE SKIP LOCKED)"
					"  RETURNING id, relid, acknowledged, dropped_table, clock,"
					"    " SUBJECT " AS subject)%s DELETE FROM converge.united_changes"
					" WHERE loss_id = ANY (ARRAY(SELECT id FROM gone))", condition, more);
}

void
cvg_losses_expire(TimestampTz oldest)
{
	(void) cvg_sql(delete_losses("at < $1 AND (acknowledged OR dropped_table IS NULL"
								 " AND relid NOT IN (SELECT oid FROM pg_class))", ""), "t", oldest);
	forget_dropped("dropped_table IS NULL AND relid NOT IN (SELECT oid FROM pg_class)", NULL);
}

/* For delete_losses(): add the unacknowledged ones to their counts. */
#define COUNT_DROPPED \
	", earlier AS (DELETE FROM converge.dropped_losses WHERE ctid = ANY (ARRAY(" \
	"    SELECT ctid FROM converge.dropped_losses WHERE (relid, subject) IN" \
	"      (SELECT relid, subject FROM gone WHERE NOT acknowledged) FOR UPDATE SKIP LOCKED))" \
	"  RETURNING *)," \
	" counted AS (INSERT INTO converge.dropped_losses" \
	"  SELECT relid, subject, dropped_table, sum(losses), min(first_id), max(last_id)," \
	"    CASE WHEN count(clock) = count(*) THEN converge.merge(clock) END" \
	"  FROM (TABLE earlier UNION ALL SELECT relid, subject, dropped_table, 1, id, id, clock" \
	"    FROM gone WHERE NOT acknowledged) d GROUP BY 1, 2, 3)"

/* Has a person seen a loss?  Deleted parents and duplicates are acknowledged from the start. */
#define IS_REVIEWED \
	"(acknowledged AND kind NOT IN ('duplicate', 'united')" \
	" AND (kind NOT IN ('deleted', 'moved') OR clock IS NOT NULL))"

#define PLACE_IN_KIND \
	"row_number() OVER (PARTITION BY relid, kind, column_name, " IS_REVIEWED " ORDER BY id DESC)"

/* A kind with whole rows, which can be restored, gets ten times the room of another. */
#define LOSS_ORDER \
	IS_REVIEWED ", (" PLACE_IN_KIND " - 1) *" \
	" CASE WHEN column_name IS NULL AND kind <> 'united' THEN 1 ELSE 10 END"

void
cvg_losses_trim(int limit, bool recount)
{
	static CvgRecordCount counts[] = {
		{"converge.loss_log",
		 "kind NOT IN ('repaired', 'refused', 'unrecovered', 'quarantined', 'set_aside',"
		 " 'strategy_changed') AND (kind <> 'moved' OR strategy !~ '^r')"},
		{"converge.loss_log", "kind = 'strategy_changed'"}
	};

	for (int i = 0; i < lengthof(counts); i++)
	{
		const char *surplus = cvg_surplus_records(&counts[i], LOSS_ORDER, limit,
												  (int64) limit + limit / 10, recount);

		if (surplus != NULL)
			(void) cvg_sql(delete_losses(surplus, COUNT_DROPPED), "");
	}
}

/* A duplicate that does not say with which row it was deleted has a successor without values. */
const CvgRecordSource cvg_loss_records = {
	"SELECT relid, id, 0, at, defined_at, birth, clock, key,"
	"   CASE WHEN column_name IS NULL THEN lost ELSE belongs_to END,"
	"   CASE WHEN column_name IS NULL AND kind <> 'united' THEN kept END,"
	"   CASE kind WHEN 'united' THEN kept WHEN 'duplicate' THEN COALESCE(belongs_to, '{}') END,"
	"   0, key_tag, other_tag FROM converge.loss_log",
	"WITH l AS (SELECT kind = 'revived' AND key IS NOT NULL AND NOT acknowledged AS stays"
	"   FROM converge.loss_log WHERE id = $1),"
	" d AS (DELETE FROM converge.loss_log WHERE id = $1 AND NOT (TABLE l) RETURNING kind),"
	" u AS (UPDATE converge.loss_log SET lost = NULL, kept = NULL, texts = NULL"
	"   WHERE id = $1 AND (TABLE l) AND kept IS NOT NULL RETURNING kind),"
	" n AS (DELETE FROM converge.united_changes"
	"   WHERE (TABLE d) = 'united' AND $1 IN (loss_id, removed_as))"
	" TABLE d UNION ALL TABLE u",
	"UPDATE converge.loss_log SET key_tag = $3,"
	" other_tag = CASE WHEN numbered_key IS NULL THEN $4 ELSE other_tag END WHERE id = $1",
	"UPDATE converge.loss_log SET key_tag = 0 WHERE relid = ANY ($1) AND key_tag <> 0"
};

const CvgRecordSource cvg_numbered_records = {
	"SELECT numbered_relid, id, 0, at, defined_at, 0, NULL, numbered_key, NULL::jsonb,"
	" NULL::jsonb, NULL::jsonb, 0, other_tag, NULL::int8 FROM converge.loss_log"
	" WHERE numbered_key IS NOT NULL",
	"UPDATE converge.loss_log SET numbered_key = NULL WHERE id = $1",
	"UPDATE converge.loss_log SET other_tag = $3 WHERE id = $1",
	"UPDATE converge.loss_log SET other_tag = 0 WHERE numbered_relid = ANY ($1)"
};

const CvgRecordSource cvg_united_records = {
	"SELECT c.relid, id, place, at, defined_at, 0, NULL, NULL::jsonb, jsonb_object(old_texts),"
	"   jsonb_object(new_texts), NULL::jsonb, 0, old_tag, new_tag"
	" FROM converge.united_changes c,"
	"   LATERAL (SELECT * FROM converge.loss_log WHERE id = loss_id OFFSET 0) l",
	"DELETE FROM converge.united_changes WHERE loss_id = $1 AND place = $2",
	"UPDATE converge.united_changes SET old_tag = $3, new_tag = $4"
	" WHERE loss_id = $1 AND place = $2",
	"UPDATE converge.united_changes SET old_tag = 0 WHERE relid = ANY ($1)",
	.by_number = true
};
