/*
 * Where a row goes when another transaction comes between two steps: core/row/arrival.h.  These
 * are the moments that the simulator takes thousands of histories to meet.
 */
#include "recode.h"
#include "core/row/arrival.h"

/* One key. */
static struct
{
	CvgFoundRow	rows[CVG_ROW_QUARANTINED + 1];	/* by place; version 0: none */
	CvgFoundRow	other_tombstone;
	uint64		version;
	CvgSlice	taken;			/* the row last taken away */
	CvgSlice	added;
	CvgSlice	merged;
	bool		violates;		/* the merged row may not be visible */
	CvgRowLocation rival_place;	/* another transaction puts a row there, just before we write */
	CvgSlice	rival;
	bool		noted;			/* a quarantined row of the key is looked for before the commit */
	uint64		woken_at;		/* the version when those that want its values were looked for */
}			key;

static const CvgSlice none;

static CvgSlice
written(CvgOp op, CvgSlice old, const char *replica, CvgStamp stamp)
{
	static const uint32 unit = 1;
	CvgLocalWrite write = {op,.units = &unit,.nunits = op == CVG_OP_UPDATE};
	CvgBuf		out = cvg_new_buf();

	CHECK(cvg_rowstate_write_at(&write, old, cvg_slice_cstring(replica), stamp, &out) == CVG_OK);
	return gen_take(&out);
}

static CvgSlice
both(CvgSlice a, CvgSlice b)
{
	CvgBuf		out = cvg_new_buf();

	CHECK(cvg_rowstate_merge(a, b, &out) == CVG_OK);
	return gen_take(&out);
}

static void
put(CvgRowLocation location, CvgSlice state)
{
	key.rows[location] = (CvgFoundRow) {state, ++key.version};
}

static void
let_rival_write(CvgArrival *a)
{
	if (key.rival.len > 0)
		put(key.rival_place, key.rival);
	key.rival = none;
}

/* ---- CvgArrivalOps ---- */

static bool
find(CvgArrival *a, CvgRowLocation location, CvgFoundRow *out)
{
	*out = key.rows[location];
	return out->version != 0;
}

static bool
take(CvgArrival *a, CvgRowLocation location, const CvgFoundRow *row)
{
	if (key.rows[location].version != row->version)
		return false;
	key.taken = row->state;
	key.rows[location] = location == CVG_ROW_TOMBSTONE ? key.other_tombstone : (CvgFoundRow) {none};
	key.other_tombstone.version = 0;
	return true;
}

static void
add(CvgArrival *a, CvgRowLocation location)
{
	key.added = both(key.added, key.taken);
}

static void
merge(CvgArrival *a)
{
	key.merged = both(a->found.state, both(key.added, a->change));
	a->alive = cvg_rowstate_alive(key.merged, a->policy);
}

static void
keep(CvgArrival *a)
{
	key.merged = a->found.state;
}

static CvgWrite
write_live(CvgArrival *a)
{
	if (key.violates)
		return CVG_WRITE_VIOLATES;
	let_rival_write(a);
	put(CVG_ROW_LIVE, key.merged);
	return CVG_WRITE_OK;
}

static CvgWrite
remove_live(CvgArrival *a)
{
	return take(a, CVG_ROW_LIVE, &a->found) ? CVG_WRITE_OK : CVG_WRITE_RETRY;
}

static void
bury(CvgArrival *a)
{
	let_rival_write(a);
	key.other_tombstone = key.rows[CVG_ROW_TOMBSTONE];
	put(CVG_ROW_TOMBSTONE, key.merged);
}

static void
quarantine(CvgArrival *a)
{
	CHECK(key.rows[CVG_ROW_QUARANTINED].version == 0, "a key is quarantined once");
	put(CVG_ROW_QUARANTINED, key.merged);
}

static bool
buried_twice(CvgArrival *a)
{
	return key.other_tombstone.version != 0;
}

static bool
perhaps(CvgArrival *a)
{
	return true;
}

static CvgSlice
stable(CvgArrival *a)
{
	return a->stable;
}

static void
note(CvgArrival *a)
{
}

static void
note_key(CvgArrival *a)
{
	key.noted = true;
}

static void
wake(CvgArrival *a, bool had, bool has)
{
	key.woken_at = key.version;
}

static void
applied(CvgArrival *a, bool refused)
{
}

static const CvgArrivalOps ops = {
	.find = find,.take = take,.add = add,.merge = merge,.keep = keep,
	.insert = write_live,.update = write_live,.remove = remove_live,
	.bury = bury,.quarantine = quarantine,.lock_quarantine = let_rival_write,
	.buried_since = perhaps,.buried_twice = buried_twice,
	.had_other_ids = perhaps,.stable = stable,
	.wake = wake,.wake_contest = note,.note_key = note_key,.note_delete = note,.applied = applied,
};

/* ---- cases ---- */

static CvgArrival
arrival(CvgSlice change, CvgRowLocation rival_place, CvgSlice rival)
{
	memset(&key, 0, sizeof(key));
	key.rival_place = rival_place;
	key.rival = rival;
	return (CvgArrival) {&ops,.change = change};
}

/* Is this all that there is of the key? */
static bool
is_only(CvgRowLocation location, CvgSlice state)
{
	int			n = key.other_tombstone.version != 0;

	for (int i = 0; i < lengthof(key.rows); i++)
		n += key.rows[i].version != 0;
	return n == 1 && cvg_slice_eq(key.rows[location].state, state);
}

/* The key is inserted and deleted here while a row of it arrives, or leaves the quarantine. */
static void
test_buried_meanwhile(CvgSlice row, CvgSlice grave)
{
	CvgArrival	a = arrival(row, CVG_ROW_TOMBSTONE, grave);

	cvg_change_apply(&a);
	CHECK(is_only(CVG_ROW_TOMBSTONE, both(row, grave)), "an insert");

	a = arrival(written(CVG_OP_DELETE, row, "a", 11), CVG_ROW_TOMBSTONE, grave);
	cvg_change_apply(&a);
	CHECK(is_only(CVG_ROW_TOMBSTONE, both(a.change, grave)), "a delete");

	a = arrival(row, CVG_ROW_TOMBSTONE, grave);
	put(CVG_ROW_QUARANTINED, row);
	CHECK(!cvg_row_release(&a) && is_only(CVG_ROW_TOMBSTONE, both(row, grave)), "a release");
}

static void
test_quarantine(CvgSlice row, CvgSlice twin)
{
	CvgSlice	local = written(CVG_OP_UPDATE, row, "b", 12);
	CvgArrival	a = arrival(written(CVG_OP_UPDATE, row, "a", 11), CVG_ROW_LIVE, local);

	put(CVG_ROW_LIVE, row);
	key.violates = true;
	cvg_change_apply(&a);
	CHECK(is_only(CVG_ROW_QUARANTINED, both(a.change, local)), "with a write just before the lock");

	a = arrival(row, CVG_ROW_ABSENT, none);
	put(CVG_ROW_QUARANTINED, twin);
	put(CVG_ROW_LIVE, row);
	CHECK(!cvg_row_displace(&a, key.version) && is_only(CVG_ROW_LIVE, both(row, twin)),
		  "two rows of a key become one first");

	a = arrival(row, CVG_ROW_QUARANTINED, twin);
	cvg_change_apply(&a);
	CHECK(key.noted, "also if one is quarantined just before the other comes in");

	a = arrival(local, CVG_ROW_ABSENT, none);
	put(CVG_ROW_LIVE, row);
	cvg_change_apply(&a);
	CHECK(key.woken_at == key.version, "until the write, rows may be quarantined because of it");
}

static void
test_tombstones(CvgSlice grave)
{
	CvgSlice	row = written(CVG_OP_INSERT, none, "a", 30);
	CvgArrival	a = arrival(grave, CVG_ROW_ABSENT, none);
	CvgBuf		clock = cvg_new_buf();

	cvg_rowstate_clock(grave, &clock);
	a.stable = gen_take(&clock);
	a.is_insert = true;
	put(CVG_ROW_LIVE, row);
	cvg_change_apply(&a);
	CHECK(is_only(CVG_ROW_LIVE, row), "one that is said again after it was forgotten");

	CHECK(cvg_insert_replaces(written(CVG_OP_INSERT, grave, "a", 30), grave, CVG_ON_DELETE_LWW));
	CHECK(!cvg_insert_replaces(row, grave, CVG_ON_DELETE_LWW), "later, but it has not seen it");
}

int
main(void)
{
	CvgSlice	row = written(CVG_OP_INSERT, none, "a", 10);
	CvgSlice	twin = written(CVG_OP_INSERT, none, "b", 20);
	CvgSlice	grave = written(CVG_OP_DELETE, twin, "b", 21);

	test_buried_meanwhile(row, grave);
	test_quarantine(row, twin);
	test_tombstones(grave);
	return unit_done();
}
