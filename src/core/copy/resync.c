/*-------------------------------------------------------------------------
 *
 * resync.c
 *	  Catching up without a log: when a node merges a peer's rows, and which rows are sent.
 *
 * resync.h explains the protocol and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/resync.h"

#include "core/schema/tables.h"

/* ----------------------------------------------------------------
 *		When to begin
 * ----------------------------------------------------------------
 */

bool
cvg_gap_update(CvgLogGap *gap, const CvgLogBounds *peer, CvgSlice self,
			 CvgProgressFn progress, void *arg, int64 now)
{
	CvgLogGap	next = {.since = now};
	bool		behind_old = false;

	cvg_vclock_foreach(entry, peer->progress)
	{
		int64		here = cvg_slice_eq(entry.id, self) ? entry.value : progress(entry.id, arg);
		int			order = cvg_slice_cmp(entry.id, cvg_slice_cstring(gap->origin));

		/* no gap if we have all that the peer has, or its log still has our next entry */
		if (here >= entry.value || cvg_floor_serves(cvg_vclock_get(peer->floor, entry.id), here))
			continue;

		/* the same gap as before: keep its time */
		if (order == 0 && here == gap->here)
			return true;

		/* choose the first origin that sorts after the old one, or else the first of all */
		if (next.origin[0] == '\0' || (order > 0 && !behind_old))
		{
			cvg_id_copy(next.origin, entry.id);
			next.here = here;
			behind_old = order > 0;
		}
	}
	*gap = next;
	return gap->origin[0] != '\0';
}

bool
cvg_gap_is_final(const CvgLogGap *gap, const CvgOtherLink *rivals, int nrivals,
				 int64 heartbeat, int64 now)
{
	int			heartbeats = 0;

	for (const CvgOtherLink *rival = rivals; rival < rivals + nrivals; rival++)
	{
		if (rival->has_gap)
			continue;
		if (!rival->connected)
			heartbeats = Max(heartbeats, CVG_GAP_AWAIT_ABSENT);
		else if (rival->has_more)
			heartbeats = CVG_GAP_AWAIT_PRESENT;
	}
	return now - gap->since >= heartbeats * heartbeat;
}

/* ----------------------------------------------------------------
 *		The node that sends
 * ----------------------------------------------------------------
 */

bool
cvg_resync_snapshot(const CvgResyncSource *source, void *arg, int64 *until)
{
	int64		watermark;
	int64		last;
	int64		visible;

	source->horizon(arg);
	watermark = last = source->watermark(arg);
	source->snapshot(arg);
	visible = source->count_after(arg, watermark, &last);

	/* the entries after the watermark count only if the snapshot shows them without a hole */
	*until = visible == last - watermark ? last : watermark;
	return *until == last && source->has_dependencies(arg);
}

CvgStamp
cvg_resync_position(CvgSlice state, CvgSlice known)
{
	CvgStamp	position = 0;
	CvgBuf		clock;

	if (cvg_rowstate_covered(state, known))
		return 0;
	clock = cvg_new_buf();
	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(dot, cvg_buf_slice(&clock))
	{
		if (dot.value > cvg_vclock_get(known, dot.id))
			position = Max(position, dot.value);
	}
	cvg_buf_free(&clock);
	return position;
}

/* ----------------------------------------------------------------
 *		The node that merges
 * ----------------------------------------------------------------
 */

CvgStatus
cvg_resync_resume(CvgSlice known, CvgSlice horizon, CvgStamp position, CvgBuf *out)
{
	CvgClockEntry *entries = palloc(sizeof(CvgClockEntry) * (cvg_vclock_count(horizon) + 1));
	CvgBuf		arrived = cvg_new_buf();
	CvgStatus	status;
	int			n = 0;

	/* a write beyond the horizon may be missing from the snapshot, whatever its stamp */
	cvg_vclock_foreach(entry, horizon)
		entries[n++] = (CvgClockEntry) {entry.id, Min(entry.value, position)};
	status = cvg_vclock_from_entries(entries, n, &arrived);
	if (status == CVG_OK)
		status = cvg_vclock_join(known, cvg_buf_slice(&arrived), out);
	cvg_buf_free(&arrived);
	pfree(entries);
	return status;
}

bool
cvg_resync_merges(CvgSlice state, CvgSlice stable)
{
	return !cvg_rowstate_covered(state, stable);
}

CvgStatus
cvg_resync_seen(const CvgJoinStart *start, CvgSlice here, CvgBuf *out)
{
	CvgOrder	order = cvg_vclock_compare(here, start->progress);
	CvgClockEntry *entries =
		palloc(sizeof(CvgClockEntry) * (cvg_vclock_count(start->progress) + 1));
	CvgBuf		applied = cvg_new_buf();
	CvgBuf		told = cvg_new_buf();
	CvgStatus	status;
	int			n = 0;

	/*
	 * If the peer has all our entries, it has all our writes.  State that for every origin, since
	 * an entry that was moved to a later replica id keeps the writes of the former id.
	 */
	cvg_vclock_foreach(entry, start->progress)
	{
		if (order == CVG_BEFORE || order == CVG_EQUAL)
			entries[n++] = (CvgClockEntry) {entry.id, start->latest};
	}
	status = cvg_vclock_from_entries(entries, n, &applied);
	if (status == CVG_OK)
		status = cvg_vclock_join(start->horizon, start->stable, &told);
	if (status == CVG_OK)
		status = cvg_vclock_join(cvg_buf_slice(&told), cvg_buf_slice(&applied), out);
	cvg_buf_free(&applied);
	cvg_buf_free(&told);
	pfree(entries);
	return status;
}

bool
cvg_resync_advances(const CvgJoinStart *start, CvgSlice origin, CvgSlice self,
					int64 here, CvgReached *reached)
{
	*reached = (CvgReached) {
		.seq = cvg_vclock_get(start->progress, origin),
		.stamp = cvg_vclock_get(start->stamps, origin),
		.horizon = cvg_vclock_get(start->horizon, origin),

		/* the rows may build on any of our entries that the peer has */
		.own_seq = cvg_vclock_get(start->progress, self),
	};
	return !cvg_slice_eq(origin, self) && reached->seq > here;
}

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

/* The flags of a request for missing rows. */
#define WANTS_ONLY_WHOLE	2

void
cvg_log_bounds_encode(const CvgLogBounds *bounds, CvgBuf *out)
{
	cvg_put_u8(out, CVG_RESYNC_VERSION);
	cvg_put_clock(out, bounds->progress);
	cvg_put_clock(out, bounds->floor);
	cvg_put_clock(out, bounds->stable);
}

CvgStatus
cvg_log_bounds_decode(CvgSlice bytes, CvgLogBounds *bounds)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, CVG_RESYNC_VERSION);
	bounds->progress = cvg_get_clock(&r);
	bounds->floor = cvg_get_clock(&r);
	bounds->stable = cvg_get_clock(&r);
	return cvg_reader_finish(&r, NULL);
}

void
cvg_resync_request_encode(const CvgResyncRequest *req, CvgBuf *out)
{
	cvg_put_u8(out, CVG_RESYNC_VERSION);
	cvg_put_clock(out, req->known);
	cvg_put_slice(out, req->census);
	cvg_put_u8(out, req->compress);
	cvg_put_u8(out, req->only_whole ? WANTS_ONLY_WHOLE : 0);
	cvg_put_clock(out, req->whole_known);
	cvg_put_bytes(out, req->whole_tables.data, req->whole_tables.len);
}

CvgStatus
cvg_resync_request_decode(CvgSlice bytes, CvgResyncRequest *req)
{
	CvgReader	r = cvg_reader(bytes);
	uint8		flags;

	cvg_get_version(&r, CVG_RESYNC_VERSION);
	req->known = cvg_get_clock(&r);
	req->census = cvg_get_slice(&r, bytes.len);
	req->compress = cvg_get_u8(&r) != 0;
	flags = cvg_get_u8(&r);
	req->only_whole = (flags & WANTS_ONLY_WHOLE) != 0;
	req->whole_known = cvg_get_clock(&r);
	req->whole_tables = cvg_reader_rest(r);
	while (cvg_reader_has_more(&r))
	{
		(void) cvg_get_object_name(&r);
		(void) cvg_get_numbered_name(&r);
	}
	return cvg_reader_finish(&r, NULL);
}

bool
cvg_resync_next_row(CvgReader *r, CvgSpooledRow *row)
{
	size_t		start = r->pos;
	CvgReader	change;

	if (!cvg_reader_has_more(r))
		return false;
	change = cvg_reader(cvg_get_slice(r, r->len));
	if (!cvg_reader_ok(r))
		return false;
	row->bytes = cvg_slice(r->data + start, r->pos - start);

	/* a change begins with its kind, which is 0 for an insert, and its state (entry.h) */
	row->discarded = cvg_get_varint(&change) != 0;
	row->state = cvg_get_slice(&change, change.len);
	cvg_reader_validate(&change, row->state, cvg_rowstate_validate);
	cvg_reader_fail_if(r, !cvg_reader_ok(&change), CVG_E_MALFORMED);
	return cvg_reader_ok(r);
}
