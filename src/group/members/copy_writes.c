/*-------------------------------------------------------------------------
 *
 * copy_writes.c
 *	  Finding out whether a copy of a node has writes of its own.
 *
 * See copy_writes.h for the rule.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/copy_writes.h"
#include "group/members/membership_calls.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/node.h"
#include "node/catalog/refusals.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_past.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "utils/snapmgr.h"

/* May one of our entries have rows of the application, or DDL?  The others are bookkeeping. */
static bool
is_of_application(const CvgNodeRow *node, const CvgLogRow *row)
{
	CvgEntryHeader header = cvg_log_header(row, node->replica_id);
	CvgBody		body;

	if (cvg_sealed_body_decode(&header, row->body, &body, NULL) != CVG_OK)
		return true;
	for (int i = 0; i < body.ndescriptors; i++)
	{
		const CvgDescriptor *desc = cvg_descriptor_lookup(cvg_body_hash(&body, i));

		if (desc == NULL || !cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) ||
			cvg_slice_eq(desc->table, cvg_slice_cstring("commands")))
			return true;
	}
	return false;
}

/*
 * Return the seq and timestamp of the application's last entry that no peer is known to have, after
 * the time "since" and up to the seq "until".  The seq is 0 if there is none.
 */
static CvgLogRow
last_unconfirmed(const CvgNodeRow *node, Snapshot snapshot, TimestampTz since, int64 until)
{
	CvgLogScan *scan = cvg_log_scan_begin(node->origin, node->confirmed_seq + 1, until, snapshot);
	CvgLogRow	last = {0};
	CvgLogRow	row;

	while (cvg_log_scan_next(scan, &row))
	{
		CHECK_FOR_INTERRUPTS();
		if (row.stamp > since && is_of_application(node, &row))
			last = (CvgLogRow) {.seq = row.seq,.stamp = row.stamp};
	}
	cvg_log_scan_end(scan);
	return last;
}

/* Return the last such entry that a physical copy has not inherited from the original. */
static CvgLogRow
last_own_write(CvgDb *db, int64 until)
{
	CvgTrusted	caller = cvg_trusted_begin();
	TimestampTz since = cvg_was_refused_before(db) ? 0 : cvg_node_since();
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgNodeRow	node = {0};
	CvgLogRow	last;

	(void) cvg_node_read(snapshot, &node);
	last = last_unconfirmed(&node, snapshot, since, until);
	UnregisterSnapshot(snapshot);
	cvg_trusted_end(&caller);
	return last;
}

bool
cvg_copy_has_own_writes(const char *member, const char *address, bool since_start)
{
	CvgDb	   *db = cvg_db();
	int64		until = since_start ? PG_INT64_MAX : cvg_db_past_unlocked(db)->boot_seq;
	CvgLogRow	last = last_own_write(db, until);
	char	   *fields = psprintf("{\"write\": " INT64_FORMAT ", \"stamp\": " INT64_FORMAT "}",
								  last.seq, last.stamp);
	char	   *request = cvg_membership_request("identify", db->node_name, fields);

	return last.seq != 0 &&
		!cvg_json_is(cvg_membership_ask(member, address, request, NULL), "has_write", "true");
}

/* Set the CvgClockEntry "arg" to the last unconfirmed write in the statement's snapshot. */
static void
find_unsent(void *arg)
{
	CvgClockEntry *write = arg;
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgNodeRow	node;

	if (!cvg_node_read(GetActiveSnapshot(), &node))
		return;

	/* the manager stores a confirmation only seconds later */
	if (db != NULL)
	{
		LWLockAcquire(&db->lock, LW_SHARED);
		if (db->ready && strcmp(db->replica_id, node.replica_id) == 0)
			node.confirmed_seq = Max(node.confirmed_seq, cvg_db_past(db)->confirmed_seq);
		LWLockRelease(&db->lock);
	}
	write->id = cvg_slice_cstring(pstrdup(node.replica_id));
	write->value = last_unconfirmed(&node, GetActiveSnapshot(), 0, PG_INT64_MAX).stamp;
}

/* converge_internal.last_unsent_write(): return that write as a clock, or null. */
CVG_FUNCTION(last_unsent_write)
{
	CvgClockEntry write = {0};

	/* a dump must neither keep the change log locked, nor fail because that is damaged */
	cvg_rethrow_if_canceled(cvg_attempt_undone(find_unsent, &write));
	if (write.value == 0)
		PG_RETURN_NULL();
	PG_RETURN_DATUM(cvg_varlena_copy(cvg_make_clock(&write, 1)));
}
