/*-------------------------------------------------------------------------
 *
 * copy_writes.c
 *	  Finding out whether a physical copy of a node has writes of its own.
 *
 * See copy_writes.h for the rule.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/copy_writes.h"
#include "group/members/membership_calls.h"
#include "node/backend/json_fields.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/node.h"
#include "node/catalog/refusals.h"
#include "node/shmem/own_past.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "utils/snapmgr.h"

/* May one of our entries have rows of the application, or DDL?  The others are bookkeeping. */
static bool
is_of_application(CvgDb *db, const CvgLogRow *row)
{
	CvgEntryHeader header = cvg_log_header(row, db->replica_id);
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
 * Return the seq and timestamp of the application's last entry up to the seq "until" that no peer
 * is known to have, and that was not inherited from the original.  The seq is 0 if there is none.
 */
static CvgLogRow
last_own_write(CvgDb *db, int64 until)
{
	CvgTrusted	caller = cvg_trusted_begin();
	TimestampTz since = cvg_was_refused_before(db) ? 0 : cvg_node_since();
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgNodeRow	node = {0};
	CvgLogRow	last = {0};
	CvgLogRow	row;
	CvgLogScan *scan;

	(void) cvg_node_read(snapshot, &node);
	scan = cvg_log_scan_begin(db->origin, node.confirmed_seq + 1, until, snapshot);
	while (cvg_log_scan_next(scan, &row))
	{
		CHECK_FOR_INTERRUPTS();
		if (row.stamp > since && is_of_application(db, &row))
			last = (CvgLogRow) {.seq = row.seq,.stamp = row.stamp};
	}
	cvg_log_scan_end(scan);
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
