/*-------------------------------------------------------------------------
 *
 * answer.c
 *	  Building the answers to a peer's request for entries: which entries, and in which order.
 *
 * pull.c and stream.c call this file; answer.h lists the steps.  Messages are built one by one, so
 * an answer is never held in memory as a whole.  Each message comes from a scan of its own with a
 * fresh snapshot, and the statement's snapshot is released whenever we wait or return a row.  So a
 * slow reader does not hold back vacuum.
 *
 * What may be sent.  Our own entries go up to the watermark, which is read and flushed before the
 * snapshot is taken.  Entries of other origins go up to their committed progress here, after those
 * commits are flushed: apply commits asynchronously, and we must not hand out what a crash could
 * take from us.
 *
 * Each entry that is sent names its predecessor, prev_seq.  That is not stored for our own entries,
 * including those of the replica ids that we had before a restore or promotion.  We use the entry
 * that was sent before, or else the peer's position, which request.c has found in our history.
 *
 * Entries of several origins are sent in the order of their timestamps, so causes come before their
 * effects.  Sent origin by origin, an entry could depend on one that comes only with a later
 * answer.  But a peer that was restored or promoted first gets what it once had, since its writers
 * wait for that (group/members/catch_up.c).  Those entries depend on no others.
 *
 * The log may be truncated while we read.  The floor is raised before that happens, and we check
 * the floor after each scan: a scan that began above it is complete.  Asking for one of our own
 * entries below the floor is an error.  For other origins we just stop, and the peer sees from our
 * progress that something is missing.
 *
 * Waiting.  With nothing to send, our callers sleep on db->news, holding no lock.  An empty answer
 * goes out when the peer's time limit is up, or at once after a kick.  Applying an entry wakes only
 * the backends whose peer asks us for that origin (CvgMemberTable.wants).  In a full mesh none
 * does, so a commit costs in proportion to the number of nodes and not to its square.
 *
 * Pacing.  Sending and applying an answer costs as much as ten transactions.  So under steady load
 * answers are a few milliseconds apart, and committing sessions need not wake us.  There is no
 * delay for the first entry after a pause, for a backlog, or while a commit waits for other nodes.
 *
 * A *hole* is one of our seqs that has no entry, because its transaction has aborted.  Unlike its
 * progress, a peer's *position* also counts what it has only received.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "access/xlog.h"
#include "core/base/backoff.h"
#include "core/log/progress.h"
#include "core/stream/pace.h"
#include "node/backend/varlena.h"
#include "node/backend/wait_event.h"
#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/report_requests.h"
#include "node/sql/release_snapshot.h"
#include "replication/branch/standby.h"
#include "replication/branch/strip.h"
#include "replication/reports/remarks.h"
#include "replication/serve/answer.h"
#include "replication/serve/request.h"
#include "replication/serve/smart_stop.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "storage/log/commit_wait.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* An answer is delayed only while the peer lacks fewer of our entries than this. */
#define PACE_ENTRIES	64

/* Entries of one origin that are still to be sent. */
typedef struct Range
{
	int			index;			/* of the origin's slot in shared memory */
	int32		origin;
	char		replica_id[CVG_NAME_LEN];
	bool		own;			/* is the origin our current replica id? */
	int64		next;			/* seq to look from */
	int64		until;			/* last seq that may be sent */
	int64		urgent;			/* the seqs up to this one go before all others */
	int64		prev;			/* the seq that was sent last, or the peer's position */
	CvgStamp	stamp;			/* a lower bound for the timestamp of the next entry */
} Range;

/* The ranges of the current answer.  A backend builds one answer at a time. */
static Range ranges[CVG_MAX_ORIGINS];

/* For each origin slot, the last seq that was sent since cvg_answer_restart(), or 0. */
static int64 sent[CVG_MAX_ORIGINS];

/* ----------------------------------------------------------------
 *		What there is to send
 * ----------------------------------------------------------------
 */

/* Does the request exclude the origin with this replica id?  The peer's own is always excluded. */
static bool
is_excepted(const CvgRequest *req, CvgSlice id)
{
	if (cvg_slice_eq(id, req->replica_id))
		return true;
	for (int i = 0; i < req->nexcept; i++)
	{
		if (cvg_slice_eq(id, req->except[i]))
			return true;
	}
	return false;
}

/*
 * Set a->wants to the origins that the request asks for.  Doing this once per request keeps the
 * wait cheap, however many nodes there are.
 */
static void
list_wanted(CvgAnswer *a)
{
	CvgDb	   *db = a->db;

	a->wants = PG_UINT64_MAX;	/* including origins that we learn of later */
	LWLockAcquire(&db->lock, LW_SHARED);
	a->norigins = cvg_db_origins(db)->n;
	for (int i = 0; i < a->norigins; i++)
	{
		if (i < CVG_OWN_BITS &&
			is_excepted(&a->req, cvg_slice_cstring(cvg_db_origins(db)->slots[i].replica_id)))
			a->wants &= ~cvg_origin_bit(i);
	}
	LWLockRelease(&db->lock);
}

/* Does the peer want the origin in slot i? */
static bool
is_wanted(const CvgAnswer *a, int i)
{
	Assert(LWLockHeldByMe(&a->db->lock));

	/* only the first origins have a bit of their own in a->wants */
	if (i < Min(a->norigins, CVG_OWN_BITS))
		return (a->wants & cvg_origin_bit(i)) != 0;
	return !is_excepted(&a->req, cvg_slice_cstring(cvg_db_origins(a->db)->slots[i].replica_id));
}

/*
 * Return the last seq of an origin that the peer has or was sent.  The origin has the replica id
 * "id", and is in slot i; i is negative if it has no slot.
 */
static int64
position_of(const CvgAnswer *a, int i, CvgSlice id)
{
	return Max(Max(cvg_vclock_get(a->req.progress, id), cvg_vclock_get(a->req.position, id)),
			   i >= 0 ? sent[i] : 0);
}

/* Return the last seq of our own that the peer has or was sent. */
static int64
own_position(const CvgAnswer *a)
{
	return position_of(a, cvg_own_slot(a->db), cvg_slice_cstring(a->db->replica_id));
}

/*
 * Add the seqs from "next" to "until" of an origin to the ranges, unless there are none.
 * "position" is the last seq that the peer has.
 */
static void
add_range(CvgAnswer *a, const CvgOriginSlot *slot, bool own, int64 position,
		  int64 next, int64 until)
{
	Range	   *range = &ranges[a->nranges];
	const CvgMemberSlot *peer = &cvg_db_members(a->db)->slots[cvg_serving.member];

	Assert(LWLockHeldByMe(&a->db->lock));
	Assert(a->nranges < CVG_MAX_ORIGINS);
	if (next > until)
		return;
	*range = (Range) {cvg_origin_index(a->db, slot), slot->id,.own = own,
					 .next = next,.until = until,.prev = position};

	/* the stripped entries of a branch may depend on their predecessors on the link */
	if (a->branch == NULL)
		range->urgent = Min(until, cvg_member_once_had(a->db, peer, range->index));
	strlcpy(range->replica_id, slot->replica_id, CVG_NAME_LEN);
	a->nranges++;
}

/* Return our first seq after "position" that is not known to be a hole. */
static int64
skip_holes(int64 position)
{
	if (position >= cvg_serving.holes_from && position < cvg_serving.holes_until)
		return cvg_serving.holes_until + 1;
	return position + 1;
}

/*
 * Fill "ranges" with the entries that the peer wants and lacks.  Returns the WAL position that must
 * be flushed before they are sent, or InvalidXLogRecPtr if they are all our own.
 */
static XLogRecPtr
find_ranges(CvgAnswer *a, int64 watermark)
{
	CvgDb	   *db = a->db;
	XLogRecPtr	lsn = InvalidXLogRecPtr;
	bool		may_send;

	a->nranges = 0;
	LWLockAcquire(&db->lock, LW_SHARED);

	/* a peer of an earlier release first has to tell us that it serves no node below the floor */
	may_send = !cvg_serving.is_earlier || cvg_db_members(db)->slots[cvg_serving.member].is_cleared;
	for (int i = 0; may_send && i < cvg_db_origins(db)->n; i++)
	{
		CvgOriginSlot *slot = &cvg_db_origins(db)->slots[i];
		int64		position;

		/* skip an origin whose own registration has not committed yet */
		if (slot->uncommitted != 0 || !is_wanted(a, i))
			continue;
		position = position_of(a, i, cvg_slice_cstring(slot->replica_id));
		if (slot->id == db->origin)
			add_range(a, slot, true, position, skip_holes(position), watermark);
		else if (a->req.want != CVG_WANT_OWN && cvg_floor_serves(slot->floor, position))
		{
			add_range(a, slot, false, position, position + 1, slot->seq);
			lsn = cvg_db_origins(db)->apply_lsn;
		}
	}
	LWLockRelease(&db->lock);
	return lsn;
}

/* Is the next entry of a range an urgent one? */
static bool
is_urgent(const Range *range)
{
	return range->next <= range->urgent;
}

/*
 * Return the range whose next entry may have the smallest timestamp, among the urgent ones if there
 * are any; NULL if all ranges are exhausted.  Sets *limit to the timestamp after which it is
 * another range's turn.
 */
static Range *
next_range(CvgAnswer *a, CvgStamp *limit)
{
	Range	   *best = NULL;
	bool		any_urgent = false;

	*limit = PG_INT64_MAX;
	for (int i = 0; i < a->nranges; i++)
		any_urgent |= is_urgent(&ranges[i]);
	for (int i = 0; i < a->nranges; i++)
	{
		Range	   *range = &ranges[i];

		if (range->next > range->until || is_urgent(range) != any_urgent)
			continue;
		if (best == NULL)
			best = range;
		else if (range->stamp < best->stamp)
		{
			*limit = Min(*limit, best->stamp);
			best = range;
		}
		else
			*limit = Min(*limit, range->stamp);
	}
	return best;
}

/*
 * Append a row of the log to the message "out", and advance its range.  Returns whether the message
 * may take further entries.  A large entry is not appended while its parts have yet to be sent
 * or, for a branch, to be stripped.
 */
static bool
add_entry(CvgAnswer *a, Range *range, const CvgLogRow *row, CvgBuf *out)
{
	CvgServedEntry e = {cvg_log_header(row, range->replica_id), range->origin, row->spill_key,
	row->body};
	CvgParts	parts;
	bool		is_large;

	if (range->own || row->prev_seq == 0)
		e.header.prev_seq = range->prev;
	cvg_message_read_entry(&e.header, e.sealed, &e.body);
	is_large = e.body.nparts > 0;
	if ((a->branch != NULL && !cvg_strip_entry(a->branch, &e)) ||
		(e.body.nparts > 0 && a->parts_are_sent != NULL && !a->parts_are_sent(a, &e)))
	{
		a->more = true;
		return false;
	}
	if (a->branch != NULL)
		cvg_stripped_send(&e);
	parts = (CvgParts) {e.header, e.origin, e.spill_key, e.body.nparts};
	cvg_message_add_entry(&a->messages, &e.header, e.sealed, &e.body, out);
	if (is_large && e.is_stripped)
		cvg_stripped_release();
	range->prev = sent[range->index] = row->seq;
	range->next = row->seq + 1;
	range->stamp = row->stamp + 1;
	if (range->own)
		a->last_own = (CvgSent) {range->origin, row->seq, row->stamp};

	/*
	 * A large entry ends the answer, since it keeps the peer busy.  Outside a stream, its parts
	 * follow it if the request has asked for them.
	 */
	a->more |= parts.n > 0;
	if (parts.n > 0 && a->parts_are_sent == NULL &&
		cvg_vclock_get(a->req.parts, e.header.origin) == e.header.seq && a->branch == NULL)
		a->messages.parts = parts;
	return out->len < CVG_MESSAGE_BYTES && parts.n == 0;
}

/*
 * Append entries of a range to the message "out", until the message is full or an entry's timestamp
 * exceeds "limit".  If the log was truncated past the start of the scan meanwhile, nothing is
 * appended; for our own entries that is an ERROR.
 */
static void
fill_from_range(CvgAnswer *a, Range *range, CvgStamp limit, CvgBuf *out)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	int64		until = is_urgent(range) ? range->urgent : range->until;
	CvgLogScan *scan = range->own ?
		cvg_log_scan_begin_own(a->db, range->origin, range->next, until, snapshot) :
		cvg_log_scan_begin(range->origin, range->next, until, snapshot);
	int64		begin = range->prev;
	size_t		start = out->len;
	CvgLogRow	row;
	bool		exhausted = true;

	Assert(range->next <= range->until);
	if (a->branch != NULL)
		cvg_terms_refresh();
	while (exhausted && cvg_log_scan_next(scan, &row))
	{
		if (row.stamp <= limit)
			exhausted = add_entry(a, range, &row, out);
		else
		{
			range->next = row.seq;
			range->stamp = row.stamp;
			exhausted = false;
		}
	}
	cvg_log_scan_end(scan);
	UnregisterSnapshot(snapshot);

	if (!cvg_floor_serves(cvg_request_floor(a->db, range->origin), begin))
	{
		sent[range->index] = begin;
		if (range->own)
			cvg_report_entries_removed(a->db, begin);
		if (a->branch != NULL)
			cvg_strip_restart(&a->req);
		out->len = start;
		a->messages.parts.n = 0;
		a->more = false;
		range->next = range->until + 1;
	}
	else if (exhausted)
		range->next = until + 1;
}

bool
cvg_answer_add_entries(CvgAnswer *a)
{
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_ENTRIES);
	Range	   *range;
	CvgStamp	limit;
	bool		any;

	while (buf.len < CVG_MESSAGE_BYTES && !a->more && (range = next_range(a, &limit)) != NULL)
		fill_from_range(a, range, limit, &buf);

	/* the first byte is the message type */
	any = buf.len > 1;
	if (any)
		cvg_message_put(&a->messages, &buf);
	else
		cvg_buf_free(&buf);
	return any;
}

bool
cvg_answer_has_more(CvgAnswer *a)
{
	CvgStamp	limit;

	return a->more || next_range(a, &limit) != NULL;
}

bool
cvg_answer_is_urgent(CvgAnswer *a, bool have)
{
	CvgDb	   *db = a->db;

	/*
	 * There was a kick; or a call for reports, or a reply to one, has to be passed on to this peer
	 * (an *echo*); or a commit waits for other nodes.
	 */
	return cvg_kicks(db) != cvg_serving.kick ||
		cvg_echoes_told(db, &cvg_db_members_unlocked(db)->slots[cvg_serving.member]) !=
		cvg_serving.passed.told ||
		(have && cvg_commits_wait(db));
}

void
cvg_answer_put_head(CvgAnswer *a, bool more, bool goes_on)
{
	CvgHead		head = {GetCurrentTimestamp(), more, goes_on};
	CvgCarrier	carrier = {cvg_serving.node_name, false, a->briefs != NULL, a->req.wait_ms,
	a->arrived_at};
	CvgBuf		buf = cvg_new_buf();

	cvg_request_sent(&a->last_own);
	if (a->messages.bytes > 0)
		cvg_serving.sent_at = head.now;

	/* the peer's next request will answer the kicks up to now */
	if (!goes_on)
	{
		cvg_serving.kick = cvg_kicks(a->db);
		cvg_serving.head_at = cvg_boot_clock();
	}
	head.reports = cvg_member_reports(a->db, &carrier, &cvg_serving.passed, &head.nreports);
	if (a->branch != NULL)
		cvg_await_standby(a->db);
	head.progress = head.reports[0].progress;
	if (a->briefs != NULL)
		cvg_brief_head_encode(a->briefs, &head, &buf);
	else
		cvg_head_encode(&head, &buf);
	cvg_message_put(&a->messages, &buf);
	a->messages.bytes = a->last_own.seq = a->nranges = 0;
	a->more = false;
}

/* ----------------------------------------------------------------
 *		Beginning an answer
 * ----------------------------------------------------------------
 */

bool
cvg_answer_wants_own(const CvgAnswer *a)
{
	return !is_excepted(&a->req, cvg_slice_cstring(a->db->replica_id));
}

bool
cvg_answer_look(CvgAnswer *a)
{
	int64		watermark = cvg_log_own_watermark(a->db);
	XLogRecPtr	lsn = find_ranges(a, watermark);

	if (a->nranges == 0)
		return false;
	if (!XLogRecPtrIsInvalid(lsn))
		XLogFlush(lsn);
	if (cvg_answer_add_entries(a) || a->more)
	{
		if (a->branch != NULL)
			cvg_await_standby(a->db);
		return true;
	}

	/* all seqs that we looked at are holes; remember that, so as not to scan them again */
	if (cvg_answer_wants_own(a))
	{
		cvg_serving.holes_from = own_position(a);
		cvg_serving.holes_until = Max(watermark, cvg_serving.holes_from);
	}
	a->nranges = 0;
	return false;
}

void
cvg_answer_pace(CvgAnswer *a)
{
	CvgDb	   *db = a->db;
	long		left = cvg_left_ms(cvg_serving.sent_at + cvg_serving.gap_us, GetCurrentTimestamp(),
								   Max(cvg_serving.gap_us, CVG_GAP_MAX_US) / 1000);

	if (left == 0 || cvg_answer_is_urgent(a, true) ||
		cvg_log_own_watermark(db) - own_position(a) >= PACE_ENTRIES)
		return;
	cvg_snapshot_give_back(a->call);
	ConditionVariablePrepareToSleep(&db->hurry);

	/* check again, now that we cannot miss the wakeup */
	if (!cvg_answer_is_urgent(a, true))
		(void) ConditionVariableTimedSleep(&db->hurry, left, cvg_wait_event(CVG_WAIT_PULL));
	ConditionVariableCancelSleep();
}

/*
 * Set up the set of table descriptors that were sent on this connection.  The set is emptied if the
 * last answer was cut off, since the peer may not have got them all.
 */
static void
prepare_descriptors(void)
{
	CvgServing *s = &cvg_serving;

	if (s->descriptors != NULL && s->responding)
	{
		hash_destroy(s->descriptors);
		s->descriptors = NULL;
	}
	if (s->descriptors == NULL)
		s->descriptors = CVG_HASH_CREATE("pg_converge descriptors sent", uint64, uint64,
										 TopMemoryContext);
	s->responding = true;
}

void
cvg_answer_begin(CvgAnswer *a, FunctionCallInfo call, CvgRequestDecoder decode)
{
	CvgSlice	request = cvg_datum_slice_copy(call->args[0].value);
	CvgStatus	status;

	a->db = cvg_db();
	a->branch = cvg_caller_branch() != NULL ? pstrdup(cvg_caller_branch()) : NULL;
	a->call = call;
	a->arrived_at = cvg_boot_clock();
	a->messages.mcxt = CurrentMemoryContext;
	cvg_smart_stop_mark();
	cvg_check_serving(a->db, true);
	status = decode(request, &a->req, NULL);
	if (status != CVG_OK)
		cvg_report_bad_request("request", status, a->req.protocol);
	a->own_origin = a->db->origin;
	cvg_request_check(a->db, &a->req);
	list_wanted(a);
	prepare_descriptors();
	a->messages.descriptors = cvg_serving.descriptors;
}

void
cvg_answer_end(void)
{
	/* log_min_duration_statement and similar settings measure from this time */
	SetCurrentStatementStartTimestamp();
}

void
cvg_answer_restart(const CvgAnswer *a)
{
	memset(sent, 0, sizeof(sent));
	if (a->branch != NULL)
		cvg_strip_restart(&a->req);
}
