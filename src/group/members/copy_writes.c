/*-------------------------------------------------------------------------
 *
 * copy_writes.c
 *	  Finding out whether a copy or a dump of a node has writes that a member lacks.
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
#include "node/catalog/origins.h"
#include "node/catalog/refusals.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_past.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/reports/reports.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "utils/snapmgr.h"

/* May an entry have rows of the application, or DDL?  The others are bookkeeping. */
static bool
is_of_application(const char *replica_id, const CvgLogRow *row)
{
	CvgEntryHeader header = cvg_log_header(row, replica_id);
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
 * Return the seq and timestamp of the application's last entry in a scan of one origin's log, and
 * end the scan.  The seq is 0 if there is none.
 */
static CvgLogRow
last_write(CvgLogScan *scan, const char *replica_id)
{
	CvgLogRow	last = {0};
	CvgLogRow	row;

	while (cvg_log_scan_next(scan, &row))
	{
		CHECK_FOR_INTERRUPTS();
		if (is_of_application(replica_id, &row))
			last = (CvgLogRow) {.seq = row.seq,.stamp = row.stamp};
	}
	cvg_log_scan_end(scan);
	return last;
}

/* Return the last write that no peer is known to have, unless a physical copy has inherited it. */
static CvgLogRow
last_own_write(CvgDb *db, int64 until)
{
	CvgTrusted	caller = cvg_trusted_begin();
	TimestampTz since = cvg_was_refused_before(db) ? 0 : cvg_node_since();
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgNodeRow	node = {0};
	CvgLogRow	last;

	(void) cvg_node_read(snapshot, &node);
	last = last_write(cvg_log_scan_begin(node.origin, node.confirmed_seq + 1, until, snapshot),
					  node.replica_id);
	UnregisterSnapshot(snapshot);
	cvg_trusted_end(&caller);
	return last.stamp > since ? last : (CvgLogRow) {0};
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

/*
 * Return the seq of an origin's last write in the statement's snapshot, or 0 if that is not after
 * the seq "sent".  Any entry that has left the log may have been a write.
 */
static int64
last_write_after(const CvgOriginSlot *origin, int64 sent)
{
	CvgLogScan *scan = cvg_log_scan_begin(origin->id, sent + 1, PG_INT64_MAX, GetActiveSnapshot());
	int64		last = last_write(scan, origin->replica_id).seq;

	/* after the scan, since until then a TRUNCATE can hide entries even from an older snapshot */
	Snapshot	latest = RegisterSnapshot(GetLatestSnapshot());
	CvgProgressRow *rows;
	int			nrows = cvg_progress_read(latest, &rows);

	UnregisterSnapshot(latest);
	for (int i = 0; i < nrows; i++)
	{
		if (rows[i].origin == origin->id && rows[i].floor > sent)
			last = Max(last, rows[i].floor);
	}
	return last;
}

/*
 * Return the clock with the seq of each origin's last write that some member may lack.  Without a
 * manager, as on a standby, the members may lack anything.
 */
static CvgSlice
lacking_writes(const CvgNodeRow *node)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	bool		knows_members = db != NULL && db->ready && cvg_members_are_read(db);
	int			nmembers = 0;
	CvgMember  *members = knows_members ? cvg_members_known(db, &nmembers) : NULL;
	CvgOriginSlot *origins = palloc(sizeof(CvgOriginSlot) * CVG_MAX_ORIGINS);
	int			norigins = cvg_origins_read(GetActiveSnapshot(), origins);
	CvgClockEntry *writes = palloc(sizeof(CvgClockEntry) * norigins);
	int			n = 0;

	for (int i = 0; i < norigins; i++)
	{
		CvgSlice	id = cvg_slice_cstring(origins[i].replica_id);
		int64		sent = knows_members ? cvg_members_acknowledged(members, nmembers, id) : 0;

		/* a node that has removed all others may still have writes that none of them has got */
		if (knows_members && origins[i].id == node->origin)
			sent = Min(sent, cvg_db_past_unlocked(db)->confirmed_seq);
		if (sent == PG_INT64_MAX)
			continue;
		writes[n] = (CvgClockEntry) {id, last_write_after(&origins[i], sent)};
		n += writes[n].value != 0;
	}
	return n > 0 ? cvg_make_clock(writes, n) : cvg_slice(NULL, 0);
}

/* Return the clock that came with a dump, in a database that is not a node yet. */
static CvgSlice
restored_writes(void)
{
	CvgTrusted	caller = cvg_trusted_begin();
	CvgSlice	clock = {0};

	if (cvg_sql("SELECT converge.merge(clock) FROM converge.unsent_writes HAVING count(*) > 0",
				"") > 0)
	{
		MemoryContextSwitchTo(caller.mcxt);
		clock = cvg_sql_bytes(0, 1);
	}
	cvg_trusted_end(&caller);
	return clock;
}

/* Set the CvgSlice "arg" to the clock of the unsent writes in the statement's snapshot, if any. */
static void
find_unsent(void *arg)
{
	CvgSlice   *clock = arg;
	CvgNodeRow	node;

	*clock = cvg_node_read(GetActiveSnapshot(), &node) ? lacking_writes(&node) : restored_writes();
}

/* converge_internal.last_unsent_write(): return that clock, or null. */
CVG_FUNCTION(last_unsent_write)
{
	CvgSlice	clock = {0};

	/* a dump must neither keep the change log locked, nor fail because that is damaged */
	cvg_rethrow_if_canceled(cvg_attempt_undone(find_unsent, &clock));
	if (clock.len == 0)
		PG_RETURN_NULL();
	PG_RETURN_DATUM(cvg_varlena_copy(clock));
}

const char *
cvg_dump_unsent_problem(const char *progress)
{
	if (cvg_trusted_sql("SELECT FROM converge.unsent_writes"
						" WHERE converge.vclock_le(clock, $1::converge.vclock) IS NOT TRUE", "s",
						progress) == 0)
		return NULL;
	return "The dumped node had not sent all its changes, so rows that it has deleted may come "
		"back. Let the old server send them, or else run: DELETE FROM converge.unsent_writes;";
}
