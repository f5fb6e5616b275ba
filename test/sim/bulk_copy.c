/*
 * bulk_copy.c: a table is copied in parts, as core/copy/bulk_copy.h and resync.h decide.
 *
 * The peer has a heap with row versions and their transaction ids.  Between any two requests rows
 * are written, move without a write, go to the quarantine and back, or get another state in place;
 * the table is rewritten, transaction ids come round, tombstones are forgotten, and the peer is set
 * back.  Each answer may break off.  No key may be sent ahead twice, and in the end the new node
 * must have the very states of the last snapshot.
 */
#include "seeds.h"

#include "core/copy/bulk_copy.h"
#include "core/copy/resync.h"
#include "core/row/arrival.h"

#define NKEYS		8
#define NPLACES		12
#define NORIGINS	2
#define MAX_REQUESTS 6			/* of each kind; nothing disturbs the last one */

static const char *const ids[] = {"a", "b", "dumped", "new"};

typedef struct Row
{
	CvgRowLocation where;
	CvgSlice	state;
	int			location;		/* in the heap, if it is live */
	uint32		xmin;
} Row;

typedef struct Peer
{
	Row			rows[NKEYS];
	uint64		file;
	uint64		next_xid;
	uint64		running;		/* a transaction that has not written yet, or 0 */
	int64		progress[NORIGINS];
	CvgStamp	horizon[NORIGINS];
	CvgStamp	stable[NORIGINS];
} Peer;

static struct
{
	CvgStamp	now;
	Peer		peer;
	int			steps;			/* that the peer has taken */
	size_t		used;			/* of the arena */

	/* the new node */
	CvgCopyBasis basis;
	CvgSlice	stable;			/* left from a former life */
	CvgSlice	has[NKEYS];
}			w;

static CvgBuf out;

/* What a call has appended to "out", kept until the history ends. */
static CvgSlice
keep(CvgStatus status)
{
	static uint8 arena[256 * 1024];
	CvgSlice	kept = cvg_slice(arena + w.used, out.len);

	if (status != CVG_OK || w.used + out.len > sizeof(arena))
		abort();
	memcpy(arena + w.used, out.data, out.len);
	w.used += out.len;
	cvg_buf_reset(&out);
	return kept;
}

static CvgSlice
clock_of(const int64 *values)
{
	CvgClockEntry items[NORIGINS];

	for (int id = 0; id < NORIGINS; id++)
		items[id] = (CvgClockEntry) {cvg_slice_cstring(ids[id]), values[id]};
	return keep(cvg_vclock_from_entries(items, NORIGINS, &out));
}

/* ---- the peer ---- */

static Row *
row_at(int location)
{
	for (Row *row = w.peer.rows; row < w.peer.rows + NKEYS; row++)
	{
		if (row->where == CVG_ROW_LIVE && row->location == location)
			return row;
	}
	return NULL;
}

static void
move_row(Row *row)
{
	int			location;

	while (row_at(location = below(NPLACES)) != NULL)
		;
	row->location = location;
}

/* The server skips the ids that have a meaning of their own. */
static uint64
new_xid(void)
{
	while ((uint32) w.peer.next_xid < 3)
		w.peer.next_xid++;
	return w.peer.next_xid++;
}

static void
put_version(Row *row)
{
	bool		ends_running = w.peer.running != 0 && below(3) == 0;

	move_row(row);
	row->where = CVG_ROW_LIVE;
	row->xmin = (uint32) (ends_running ? w.peer.running : new_xid());
	if (ends_running)
		w.peer.running = 0;
}

static void
write_state(Row *row, CvgOp op, int id)
{
	static const uint32 unit = 1;
	CvgLocalWrite write = {op,.units = &unit,.nunits = op == CVG_OP_UPDATE};

	row->state = keep(cvg_rowstate_write_at(&write, row->state, cvg_slice_cstring(ids[id]), ++w.now,
											&out));
	if (id >= NORIGINS)
		return;
	w.peer.horizon[id] = w.now;
	w.peer.progress[id]++;
}

static void
write_row(Row *row)
{
	bool		exists = row->where == CVG_ROW_LIVE || row->where == CVG_ROW_QUARANTINED;
	CvgOp		op = !exists ? CVG_OP_INSERT : below(2) ? CVG_OP_UPDATE : CVG_OP_DELETE;

	write_state(row, op, below(NORIGINS));
	if (op == CVG_OP_DELETE)
		row->where = CVG_ROW_TOMBSTONE;
	else
		put_version(row);
}

static void
forget_tombstones(void)
{
	memcpy(w.peer.stable, w.peer.horizon, sizeof(w.peer.stable));
	for (Row *row = w.peer.rows; row < w.peer.rows + NKEYS; row++)
	{
		if (row->where == CVG_ROW_TOMBSTONE &&
			cvg_rowstate_covered(row->state, clock_of(w.peer.stable)))
			*row = (Row) {CVG_ROW_ABSENT};
	}
}

/* As VACUUM FULL does, which keeps the transaction ids. */
static void
rewrite_table(void)
{
	w.peer.file++;
	for (Row *row = w.peer.rows; row < w.peer.rows + NKEYS; row++)
		move_row(row);
}

static void
live(int steps)
{
	for (; steps > 0; steps--, w.steps++)
	{
		Row		   *row = &w.peer.rows[below(NKEYS)];
		int			what = below(40);

		if (what < 20)
			write_row(row);
		else if (what < 26 && (row->where == CVG_ROW_LIVE || row->where == CVG_ROW_QUARANTINED))
			put_version(row);
		else if (what < 29 && row->where == CVG_ROW_LIVE)
			row->where = CVG_ROW_QUARANTINED;
		else if (what < 32 && row->where == CVG_ROW_LIVE)
			write_state(row, CVG_OP_UPDATE, 0);
		else if (what >= 32 && what < 35 && w.peer.running == 0)
			w.peer.running = new_xid();
		else if (what == 35 || what == 36)
			rewrite_table();
		else if (what == 37 && w.peer.running == 0)
			w.peer.next_xid += PG_INT32_MAX - below(8);
		else if (what == 38)
			forget_tombstones();
	}
}

static bool
is_settled(const Row *row)
{
	return row->where == CVG_ROW_LIVE && cvg_copy_is_settled(&w.basis, row->xmin, w.peer.next_xid);
}

/* ---- the new node ---- */

/* Others come between two requests, and an answer breaks off; but not always. */
static bool
is_disturbed(int request, bool calm)
{
	if (calm || request == MAX_REQUESTS)
		return false;
	live(below(6));
	return below(3) > 0;
}

static void
load_table(bool calm)
{
	CvgCopyPosition position = {0};

	for (int request = 1; position.row < NPLACES; request++)
	{
		int			end = is_disturbed(request, calm) ? below(NPLACES) : NPLACES;
		int64		from = cvg_copy_resumes_at(&position, w.peer.file);

		if (from != position.row)
			memset(w.has, 0, sizeof(w.has));
		position = (CvgCopyPosition) {0, w.peer.file, from};
		for (; position.row < end; position.row++)
		{
			const Row  *row = row_at((int) position.row);

			if (row == NULL || !is_settled(row))
				continue;
			if (w.has[row - w.peer.rows].len > 0)
				fail("row %d is sent ahead twice", (int) (row - w.peer.rows));
			w.has[row - w.peer.rows] = row->state;
		}
	}
}

/* One answer of the resync, up to a position.  Returns how many live rows it has. */
static int
merge_answer(CvgSlice *known, CvgStamp until, bool first)
{
	CvgSlice	progress = clock_of(w.peer.progress);
	int			sent = 0;

	for (int key = 0; key < NKEYS; key++)
	{
		const Row  *row = &w.peer.rows[key];
		CvgStamp	position = cvg_resync_position(row->state, *known);

		/* the stable clock of each answer makes the tombstones of earlier ones absent */
		if (!cvg_rowstate_alive(w.has[key], CVG_ON_DELETE_LWW) &&
			cvg_rowstate_covered(w.has[key], clock_of(w.peer.stable)))
			w.has[key].len = 0;
		if (position == 0 || position > until ||
			(row->where == CVG_ROW_LIVE &&
			 cvg_copy_was_sent_ahead(&w.basis, is_settled(row), row->state, progress)))
			continue;
		sent += row->where == CVG_ROW_LIVE;
		if (!first || cvg_resync_merges(row->state, w.stable))
			w.has[key] = keep(cvg_rowstate_merge(w.has[key], row->state, &out));
	}
	*known = keep(cvg_resync_resume(*known, clock_of(w.peer.horizon), until, &out));
	return sent;
}

static void
check_rows(void)
{
	for (int key = 0; key < NKEYS; key++)
	{
		const Row  *row = &w.peer.rows[key];

		if (row->where == CVG_ROW_ABSENT ? cvg_rowstate_alive(w.has[key], CVG_ON_DELETE_LWW) :
			!cvg_slice_eq(w.has[key], row->state))
			fail("row %d %s", key, row->where == CVG_ROW_ABSENT ? "was deleted, and stays" :
				 w.has[key].len == 0 ? "is lost" : "has another state than on the peer");
	}
}

/* False if the copy has to start over.  The peer may be set back to "backup" meanwhile. */
static bool
try_copy(bool calm, const Peer *backup)
{
	CvgSlice	nothing = clock_of((int64[NORIGINS]) {0});
	CvgSlice	known = nothing;
	bool		idle = calm && w.peer.running == 0 && w.steps == 0;
	bool		first;
	int			sent = 0;

	memset(w.has, 0, sizeof(w.has));
	w.basis = (CvgCopyBasis) {w.peer.running != 0 ? w.peer.running : w.peer.next_xid,
							  clock_of(w.peer.horizon), clock_of(w.peer.progress)};
	first = cvg_copy_is_first(&w.basis, cvg_slice_cstring(ids[3]), nothing, w.stable);
	load_table(calm);
	if (!calm && below(20) == 0 &&
		!cvg_vclock_covered(w.basis.progress, clock_of(backup->progress)))
	{
		w.peer = *backup;
		calm = true;
	}
	for (int request = 1; is_disturbed(request, calm); request++)
		sent += merge_answer(&known, below((int) w.now + 1), first);
	sent += merge_answer(&known, PG_INT64_MAX, first);
	if (cvg_copy_is_outdated(&w.basis, cvg_slice_cstring(ids[3]),
							 &(CvgJoinStart) {.progress = clock_of(w.peer.progress),
											  .stable = clock_of(w.peer.stable)}))
		return false;
	if (idle && sent > 0)
		fail("a peer that does nothing sends %d rows a second time", sent);
	check_rows();
	return true;
}

void
run_history(void)
{
	Peer		backup;

	memset(&w, 0, sizeof(w));
	w.peer = (Peer) {.file = 1,.next_xid = below(2) ? 3 : PG_UINT32_MAX - below(30)};
	for (Row *row = w.peer.rows; row < w.peer.rows + NKEYS; row += 1 + below(4))
	{
		write_state(row, CVG_OP_INSERT, below(NORIGINS + 1));
		put_version(row);
	}
	live(below(3) * below(10));
	backup = w.peer;
	live(below(3) * below(10));
	w.stable = clock_of(below(8) == 0 ? w.peer.stable : (int64[NORIGINS]) {0});
	if (!try_copy(below(8) == 0, &backup) && !try_copy(true, &backup))
		fail("a copy that nothing disturbs starts over");
}
