/*-------------------------------------------------------------------------
 *
 * record_tags.c
 *	  Computing the pending key tags of records (node/catalog/row_records.h).
 *
 * The lock on a record's table keeps a migration from changing the key before the tag is stored.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/conflictlog.h"
#include "node/catalog/key_updates.h"
#include "node/catalog/losses.h"
#include "node/catalog/replicated.h"
#include "node/catalog/row_records.h"
#include "node/shmem/activity.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/loss/json_rows.h"
#include "storage/loss/record_tags.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* The records of each source in one transaction, and how long one call may take. */
#define BATCH		200
#define BUDGET_MS	300

/* How long to wait for a record that a user has locked, who may need one of ours next. */
#define ROW_LOCK_TIMEOUT	"50ms"

/* The work of one transaction. */
typedef struct Tagging
{
	Oid			relid;			/* of the last record */
	CvgJsonReader reader;
	List	   *key;			/* its columns; NIL if it has none, or is not replicated */
	bool		is_blocked;
} Tagging;

List *
cvg_record_sources(void)
{
	return list_make5((void *) &cvg_conflict_records, (void *) &cvg_loss_records,
					  (void *) &cvg_numbered_records, (void *) &cvg_united_records,
					  (void *) &cvg_key_update_records);
}

void
cvg_record_tags_reset(Oid rootid)
{
	foreach_ptr(const CvgRecordSource, source, cvg_record_sources())
		cvg_row_records_reset_tags(source, cvg_table_tree(rootid, NoLock));
}

/* Lock a table, and prepare to read its records.  Returns false if that would mean waiting. */
static bool
enter_table(Tagging *t, Oid relid)
{
	MemoryContext old;
	CvgRel	   *rel;

	if (relid == t->relid)
		return true;
	if (!ConditionalLockRelationOid(relid, RowExclusiveLock))
		return false;
	t->relid = relid;
	t->key = NIL;
	rel = get_rel_name(relid) != NULL ? cvg_rel_by_oid(relid) : NULL;
	if (rel == NULL || rel->rootid != relid)
		return true;
	old = MemoryContextSwitchTo(TopTransactionContext);
	t->reader = cvg_json_reader(rel);
	for (int i = 0; i < rel->desc->nkeys; i++)
		t->key = lappend_int(t->key, rel->desc->keycols[i]);
	MemoryContextSwitchTo(old);
	return true;
}

/* Return the tag for a key or a row of a record, which may be NULL. */
static int64
tag_of(Tagging *t, const CvgRowRecord *record, Jsonb *json)
{
	CvgJsonRow	row = {json, record->defined_at, record->source->by_number};

	return cvg_values_tag(cvg_json_values(&t->reader, row, t->key));
}

/* Give a record its tags.  A CvgRowRecordFn; "arg" is the Tagging. */
static void
tag_record(const CvgRowRecord *record, void *arg)
{
	Tagging    *t = arg;
	bool		by_number = record->source->by_number;
	Jsonb	   *second = by_number ? record->rows[1] : record->successor;

	if (!enter_table(t, record->relid))
		t->is_blocked = true;
	else
		cvg_row_record_set_tags(record,
								tag_of(t, record, by_number ? record->rows[0] : record->key),
								second != NULL ? tag_of(t, record, second) : CVG_TAG_NONE);
}

/* Tag a batch of each source, and return the number of records that were pending. */
static int
tag_batch(Tagging *t)
{
	int			nest = cvg_codec_enter();
	int			n = 0;

	cvg_pin_setting(&nest, false, "lock_timeout", ROW_LOCK_TIMEOUT);
	foreach_ptr(const CvgRecordSource, source, cvg_record_sources())
		n += cvg_row_records_pending(source, BATCH, tag_record, t);
	cvg_codec_leave(nest);
	return n;
}

void
cvg_record_tags_tend(CvgDb *db)
{
	static uint64 done_with = 0;
	TimestampTz enough = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), BUDGET_MS);
	bool		more;

	do
	{
		Tagging		t = {InvalidOid};
		uint64		activity;

		cvg_sql_begin();
		activity = cvg_activity_version();
		if (activity != done_with && tag_batch(&t) == 0)
			done_with = activity;
		cvg_sql_end();
		more = activity != done_with && !t.is_blocked;
	} while (more && GetCurrentTimestamp() < enough);
}
