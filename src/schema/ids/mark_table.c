/*-------------------------------------------------------------------------
 *
 * mark_table.c
 *	  Reading and writing the rows of converge.sequence_marks.
 *
 * From a "shared" sequence, each node generates only the values of its own sequence offset, such as
 * 2 of 16: 2, 18, 34 and so on.  A "mark" is a row of this replicated table, by which a node tells
 * the others how far it has got in such a sequence.  marks.c decides which marks a transaction
 * writes, and explains their kinds.  A node that was restored from a backup learns from its marks
 * which values it must skip.  It has a new replica id then; cvg_is_incarnation() tells whether a
 * replica id belongs to a node.
 *
 * Marks are written just before the application's transaction commits, and must not disturb it.  So
 * they are read and deleted without SQL: the transaction's snapshot does not matter, and a mark
 * that another transaction is deleting is not waited for.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/log/incarnation.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/replicated.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "replication/capture/capture.h"
#include "schema/ids/mark_table.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/varlena.h"

/* The columns of the table. */
enum
{
	MARK_SEQUENCE = 1,
	MARK_REPLICA_ID,
	MARK_STAMP,
	MARK_KIND,
	MARK_SHARE,
	MARK_FIRST,
	MARK_LAST
};

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

bool
cvg_is_marks_table(Oid relid)
{
	return relid == cvg_table_oid(CVG_T_SEQUENCE_MARKS);
}

char *
cvg_mark_sequence_name(Oid relid)
{
	const char *parts[] = {get_namespace_name(get_rel_namespace(relid)), get_rel_name(relid)};
	StringInfoData name;

	if (parts[0] == NULL || parts[1] == NULL)
		return NULL;
	initStringInfo(&name);
	for (int i = 0; i < lengthof(parts); i++)
	{
		appendStringInfoString(&name, i == 0 ? "\"" : ".\"");
		for (const char *c = parts[i]; *c != '\0'; c++)
			appendBinaryStringInfo(&name, *c == '"' ? "\"\"" : c, *c == '"' ? 2 : 1);
		appendStringInfoChar(&name, '"');
	}
	return name.data;
}

/* Return a mark with the values of a row, none of which may be null. */
static CvgIdMark *
make_mark(const Datum *values)
{
	CvgIdMark  *mark = palloc_object(CvgIdMark);

	mark->sequence = TextDatumGetCString(values[MARK_SEQUENCE - 1]);
	mark->replica_id = TextDatumGetCString(values[MARK_REPLICA_ID - 1]);
	mark->stamp = DatumGetInt64(values[MARK_STAMP - 1]);
	mark->kind = TextDatumGetCString(values[MARK_KIND - 1]);
	mark->share = DatumGetInt32(values[MARK_SHARE - 1]);
	mark->first = DatumGetInt64(values[MARK_FIRST - 1]);
	mark->last = DatumGetInt64(values[MARK_LAST - 1]);
	return mark;
}

/* Begin a scan of the marks under a sequence's name. */
static void
scan_marks(CvgRows *rows, const char *name, LOCKMODE lockmode)
{
	ScanKeyData key;

	ScanKeyInit(&key, MARK_SEQUENCE, BTEqualStrategyNumber, F_TEXTEQ, CStringGetTextDatum(name));
	cvg_rows_scan(rows, CVG_T_SEQUENCE_MARKS, NULL, 1, &key, lockmode);
}

/* Return the mark in the current row of a scan. */
static CvgIdMark *
current_mark(const CvgRows *rows)
{
	Datum		values[MARK_LAST];

	for (int i = 0; i < MARK_LAST; i++)
		values[i] = cvg_rows_get(rows, i + 1);
	return make_mark(values);
}

List *
cvg_marks_named(const char *name)
{
	List	   *marks = NIL;
	CvgRows		rows;

	if (name == NULL)
		return NIL;
	scan_marks(&rows, name, AccessShareLock);
	while (cvg_rows_next(&rows))
		marks = lappend(marks, current_mark(&rows));
	cvg_rows_end(&rows);
	return marks;
}

CvgIdMark *
cvg_mark_read(TupleTableSlot *row)
{
	slot_getsomeattrs(row, MARK_LAST);
	return memchr(row->tts_isnull, true, MARK_LAST) != NULL ? NULL : make_mark(row->tts_values);
}

bool
cvg_mark_is_own_range(const CvgIdMark *mark)
{
	return cvg_mark_is(mark, CVG_MARK_RANGE) &&
		cvg_is_incarnation(cvg_slice_cstring(mark->replica_id), cvg_slice_cstring(cvg_node_name));
}

List *
cvg_marks_of_own_range(void)
{
	List	   *marks = NIL;

	foreach_ptr(CvgIdMark, mark, cvg_marks_named(""))
	{
		if (cvg_mark_is_own_range(mark))
			marks = lappend(marks, mark);
	}
	return marks;
}

CvgIdMark *
cvg_mark_in_row(TupleTableSlot *row, CvgSequence **seq)
{
	CvgIdMark  *mark = cvg_mark_read(row);
	List	   *names;

	if (mark == NULL ||
		!SplitIdentifierString(pstrdup(mark->sequence), '.', &names) || list_length(names) != 2)
		return NULL;
	*seq = cvg_sequence(cvg_relation_named(linitial(names), lsecond(names)));
	return *seq != NULL ? mark : NULL;
}

bool
cvg_marks_know_share(void)
{
	return cvg_trusted_sql("SELECT FROM converge.sequence_marks WHERE share = $1 LIMIT 1", "i",
						   cvg_own_numbers().number) > 0;
}

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

/* Have a deleted row replicated, by calling the trigger that a DELETE would fire. */
static void
fire_capture_trigger(Relation rel, TupleTableSlot *row)
{
	LOCAL_FCINFO(call, 0);
	Trigger    *trigger = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_CAPTURE);
	TriggerData event = {.type = T_TriggerData,.tg_event = TRIGGER_EVENT_DELETE | TRIGGER_EVENT_ROW,
						 .tg_relation = rel,.tg_trigger = trigger,.tg_trigslot = row};
	FmgrInfo	function;

	if (trigger == NULL || !cvg_trigger_fires(trigger))
		return;
	fmgr_info(trigger->tgfoid, &function);
	InitFunctionCallInfoData(*call, &function, 0, InvalidOid, (Node *) &event, NULL);
	(void) FunctionCallInvoke(call);
}

/*
 * Delete a mark, unless another transaction does so.  An SQL DELETE would go by the snapshot of the
 * application's transaction, and take predicate locks.
 */
static void
delete_mark(const CvgIdMark *mark)
{
	CvgRows		rows;

	scan_marks(&rows, mark->sequence, RowExclusiveLock);
	while (cvg_rows_next(&rows))
	{
		const CvgIdMark *found = current_mark(&rows);

		if (found->stamp != mark->stamp || strcmp(found->replica_id, mark->replica_id) != 0)
			continue;
		if (cvg_rows_try_delete(&rows))
			fire_capture_trigger(rows.rel, rows.scan->slot);
		break;
	}
	cvg_rows_end(&rows);
}

void
cvg_mark_changes_write(void *arg)
{
	const CvgMarkChanges *changes = arg;
	int			nest = 0;

	/* our statements must not wait for other nodes, whatever the session has asked for */
	cvg_pin_setting(&nest, cvg_read_level <= CVG_LEVEL_ONE, "converge.read_consistency", "one");
	cvg_pin_setting(&nest, cvg_guarantees == 0, "converge.session_guarantees", "");
	cvg_pin_setting(&nest, cvg_max_staleness_ms < 0, "converge.max_staleness", "-1");
	foreach_ptr(CvgIdMark, mark, changes->removed)
		delete_mark(mark);
	CommandCounterIncrement();
	foreach_ptr(CvgIdMark, mark, changes->added)
		(void) cvg_sql("INSERT INTO converge.sequence_marks VALUES ($1, $2, $3, $4, $5, $6, $7)"
					   " ON CONFLICT DO NOTHING", "sslsill", mark->sequence, mark->replica_id,
					   mark->stamp, mark->kind, mark->share, mark->first, mark->last);
	cvg_codec_leave(nest);
}

void
cvg_marks_add_json(const char *rows)
{
	(void) cvg_trusted_sql("INSERT INTO converge.sequence_marks"
						   " SELECT sequence, replica_id, stamp, kind, share, first, last"
						   " FROM jsonb_populate_recordset(NULL::converge.sequence_marks, "
						   "$1::jsonb) ON CONFLICT DO NOTHING", "s", rows);
}
