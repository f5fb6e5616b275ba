/*
 * quarantined.c: rows that are alive and cannot be visible: rows.c, and the
 * manager's sweep.
 *
 * In some runs a few rows exclude each other: no two of them may have the same
 * x, or the same y, or z, as if they were in one table with unique indexes; and on one node
 * some y violate a CHECK.  A local write that would violate that fails, as it does in
 * the server; a row that comes from elsewhere is quarantined.  What is quarantined
 * is seen by apply only: a local transaction may use the key again.
 */
#include "contest.h"

#include "core/row/claims.h"

/* A row of a contest. */
typedef struct Rival
{
	int			key;
	Row			row;
	CvgClaim	claims[NCOLS];
} Rival;

struct Recheck
{
	CvgVisible	visible;		/* first */
	Course	   *course;
	Txn		   *txn;
	uint32		queued;			/* keys, as bits, here and below */
	uint32		decided;
	uint32		seen;			/* quarantined rows in the contest */
};

/* What a claim has for a key. */
static const uint8 key_bytes[MAX_KEYS] = {0, 1, 2, 3, 4, 5, 6, 7};

/* ---- what is quarantined ---- */

const Quarantined *
txn_quarantined(Txn *t, int key)
{
	return t->quarantined_set & (1u << key) ? &t->quarantined[key] : &t->node->mem.quarantined[key];
}

static void
write_quarantined(Txn *t, int key, const Quarantined *row)
{
	if (t->node->quarantined_owner != t)
		fail(key, "%s: a row is quarantined without the lock", t->node->name);
	if (t->quarantined == NULL)
		t->quarantined = sim_alloc(sizeof(Quarantined) * MAX_KEYS);
	t->quarantined[key] = *row;
	t->quarantined[key].row.version = ++t->node->version;
	t->quarantined_set |= 1u << key;
}

void
txn_quarantine(Txn *t, int key, const Row *row, const Bits *writes, const Bits *past)
{
	Quarantined		quarantined = {*row, *writes, *past};

	quarantined.row.present = true;
	write_quarantined(t, key, &quarantined);
	bits_join(&t->seen[key], writes);
	t->noted |= 1u << key;
	t->node->shm.quarantined++;
	COUNT(quarantine);
	TRACE("%s: quarantines %d: %s", t->node->name, key, show_row(key, row));
}

void
txn_take_quarantined(Txn *t, int key)
{
	Quarantined		none = {{0}};

	write_quarantined(t, key, &none);
}

LockResult
lock_quarantined(Txn *t)
{
	return lock_any(t, &t->node->quarantined_owner, true);
}

static bool
any_in_flight(Node *node)
{
	const Txn  *t;
	int			k;

	for (t = node->txns; t != NULL; t = t->next)
	{
		for (k = 0; t->quarantined_set != 0 && k < w.cfg.nkeys; k++)
		{
			if ((t->quarantined_set & (1u << k)) && t->quarantined[k].row.present)
				return true;
		}
	}
	return false;
}

static bool
any_committed(Node *node)
{
	int			k;

	for (k = 0; k < w.cfg.nkeys; k++)
	{
		if (node->mem.quarantined[k].row.present)
			return true;
	}
	return false;
}

/* May rows be quarantined?  Who then takes the lock finds them. */
bool
any_quarantined(Txn *t)
{
	Node	   *node = t->node;

	if (w.cfg.rivals == 0)
		return false;
	if (!MUTANT(M_QUARANTINED_CACHED))
		return node->shm.quarantined != 0 && (any_committed(node) || any_in_flight(node));
	if (!t->quarantined_known)
		t->has_quarantined = any_committed(node);
	t->quarantined_known = true;
	return t->has_quarantined || t->quarantined_set != 0;
}

/* ---- the writes in each place ---- */

/* Of the writes applied here those that are not only in a quarantined row. */
static Bits
seen_in_table(Bits seen, const Quarantined *quarantined, const Row *live, const Row *tomb)
{
	Bits		elsewhere = quarantined->writes;

	if (!quarantined->row.present)
		return seen;
	bits_remove(&elsewhere, &quarantined->past);
	if (live->present)
		bits_remove(&elsewhere, &live->over);
	if (tomb->present)
		bits_remove(&elsewhere, &tomb->over);
	bits_remove(&seen, &elsewhere);
	return seen;
}

Bits
table_seen(const Db *db, int key)
{
	return seen_in_table(db->seen[key], &db->quarantined[key], &db->live[key], &db->tomb[key]);
}

Bits
txn_table_seen(Txn *t, int key)
{
	return seen_in_table(txn_seen(t, key), txn_quarantined(t, key), txn_live(t, key), txn_tomb(t, key));
}

/*
 * What a local write has seen: not a row that is quarantined, unless it is an
 * insert over it.
 */
Bits
local_seen(Txn *t, int key, char kind)
{
	const Quarantined *quarantined = txn_quarantined(t, key);
	Bits		seen = kind == 'I' && RIVAL(key) && t->over_grave ? t->saw : txn_table_seen(t, key);
	int			i;

	for (i = 0; i < w.nops[key] && quarantined->row.present; i++)
	{
		if (bit_test(&quarantined->writes, i) && !bit_test(&seen, i) && w.ops[key][i]->id == t->id)
			fail(key, "%s: a write of row %d does not see %s, which is quarantined and of its own replica",
				 t->node->name, key, show_op(w.ops[key][i]));
	}
	return seen;
}

/* ---- who is in the way ---- */

bool
fails_check(const Node *node, int key, const Row *row)
{
	return RIVAL(key) && node->index == w.cfg.check_node && row->values[1] % 4 == 0;
}

/*
 * The first visible row, from one on, that is in the way of this one in some of the columns.  Waits for who writes such
 * a row.
 */
static LockResult
find_rival(Txn *t, int key, const Row *wants, uint32 columns, int from, int *rival)
{
	Node	   *node = t->node;
	int			k;

	*rival = -1;
	for (k = from; k < w.cfg.nkeys; k++)
	{
		const Row  *row = txn_live(t, k);
		const Txn  *owner = node->row_owner[k];

		if (!RIVAL(k) || k == key)
			continue;
		if (owner != NULL && owner != t && (owner->live_set & (1u << k)) &&
			((row->present && (same_claims(row->values, wants->values) & columns)) ||
			 (owner->live[k].present && (same_claims(owner->live[k].values, wants->values) & columns))))
		{
			LockResult	lock = lock_row(t, k, false);

			if (lock != LOCKED)
				return lock;
		}
		if (row->present && (same_claims(row->values, wants->values) & columns))
		{
			*rival = k;
			return LOCKED;
		}
	}
	return LOCKED;
}

/* find_rival() in all columns, for a course: after a wait it begins again.  -1 if there is none. */
static int
await_rival(Txn *t, int key, const Row *wants, int from)
{
	LockResult	lock;
	int			rival;

	while ((lock = find_rival(t, key, wants, ~0u, from, &rival)) != LOCKED)
	{
		await(lock);
		from = 0;
	}
	return rival;
}

/* Must the row not be visible? */
LockResult
violates(Txn *t, int key, const Row *row, const Row *old, bool *result)
{
	uint32		columns = ~0u;
	LockResult	lock;
	int			rival;

	*result = false;
	if (!RIVAL(key))
		return LOCKED;
	if (fails_check(t->node, key, row))
	{
		*result = true;
		return LOCKED;
	}
	if (old != NULL)
		columns = ~same_claims(old->values, row->values);
	lock = find_rival(t, key, row, columns, 0, &rival);
	*result = rival >= 0;
	return lock;
}

/* ---- before commit: which rows are visible ---- */

/* What is wanted, by its hash: values of different columns may have the same. */
static int
hash_of(int column, int value)
{
	return (column * 3 + value) % w.cfg.nkeys;
}

/* Entries of transactions in progress count. */
static uint32
wanting(Txn *t, int hash)
{
	uint32		quarantined = t->node->mem.reason_of[hash];
	const Txn  *other;

	for (other = t->node->txns; other != NULL; other = other->next)
		quarantined |= other->reason_of[hash];
	return quarantined;
}

/* Who changes a visible row must find each quarantined row that is being judged by its old value. */
static void
check_all_wake(Txn *t, int hash)
{
	for (const Txn *other = t->node->txns; other != NULL; other = other->next)
	{
		if (other->looked_for[hash] & ~wanting(t, hash))
			fail(-1, "%s: a row changes unseen by a quarantined one that has just read it",
				 t->node->name);
	}
}

void
wake_wanting(Txn *t, const Row *row)
{
	if (!row->present || !any_quarantined(t) || MUTANT(M_NO_WAKE))
		return;
	for (int c = 0; c < unique_columns(); c++)
	{
		check_all_wake(t, hash_of(c, row->values[c]));
		t->noted |= wanting(t, hash_of(c, row->values[c]));
	}
}

void
wake_contest_of(Txn *t, int key)
{
	const Row	row = txn_quarantined(t, key)->row;

	if (unique_columns() < 2 || fails_check(t->node, key, &row) || MUTANT(M_CIRCLE_STAYS))
		return;
	wake_wanting(t, &row);
	for (int k = await_rival(t, key, &row, 0); k >= 0; k = await_rival(t, key, &row, k + 1))
		wake_wanting(t, txn_live(t, k));
}

static void
note_wants(Txn *t, int key)
{
	for (int c = 0; c < unique_columns(); c++)
		t->reason_of[hash_of(c, txn_quarantined(t, key)->row.values[c])] |= 1u << key;
}

bool
maybe_quarantined(const Node *node, int key)
{
	bool		any = node->mem.quarantined[key].row.present;

	for (const Txn *t = node->txns; t != NULL; t = t->next)
		any |= (t->quarantined_set & (1u << key)) && t->quarantined[key].row.present;
	return any;
}

void
note_twin(Txn *t, int key)
{
	if (maybe_quarantined(t->node, key))
		t->noted |= 1u << key;
}

/* What a row claims in some columns. */
static CvgClaim
claim_of(int key, const Row *row, int first, int n)
{
	uint32		units[NCOLS];
	CvgClaim	claim;

	for (int c = 0; c < n; c++)
		units[c] = w.descs[key].columns[1 + first + c].unit;
	claim.rank = cvg_claim_rank(row->state, units, n);
	if (MUTANT(M_RANK_OF_BIRTH))
		claim.rank.dot = cvg_rowstate_birth(row->state);
	if (MUTANT(M_LAST_CLAIM))
		claim.rank.dot.stamp = PG_INT64_MAX - claim.rank.dot.stamp;
	claim.key = cvg_slice(&key_bytes[key], 1);
	return claim;
}

static CvgClaim
rank_of(int key, const Row *row)
{
	return claim_of(key, row, 0, unique_columns());
}

int
must_be_ahead(Txn *t, int key, const Row *row, int column)
{
	CvgClaim	own = claim_of(key, row, column, 1);
	int			ahead = 0;

	for (int k = 0; k < w.cfg.nkeys; k++)
	{
		const Row  *waiting = &txn_quarantined(t, k)->row;

		if (RIVAL(k) && k != key && waiting->present && waiting->values[column] == row->values[column])
		{
			CvgClaim	theirs = claim_of(k, waiting, column, 1);

			ahead = cvg_claim_overtakes(&theirs.rank, &own.rank, ahead);
		}
	}
	return ahead;
}

/* ---- what core/row/claims.h asks ---- */

static Recheck *
recheck_of(CvgVisible *v)
{
	return (Recheck *) v;
}

static void
queue_noted(CvgVisible *v)
{
	Recheck    *rc = recheck_of(v);
	Txn		   *t = rc->txn;

	give_way();
	for (int k = 0; k < w.cfg.nkeys; k++)
	{
		CvgClaim	claim;

		if (!(t->noted & ~rc->queued & ~rc->decided & (1u << k)) || !txn_quarantined(t, k)->row.present)
			continue;
		claim = rank_of(k, &txn_quarantined(t, k)->row);
		cvg_claims_put(&v->queue, &claim);
		rc->queued |= 1u << k;
	}
	t->noted = 0;
}

static void
add_rival(CvgVisible *v, int key, const Row *row, bool visible)
{
	Rival	   *rival = sim_alloc(sizeof(Rival));
	CvgClaim	rank = rank_of(key, row);

	rival->key = key;
	rival->row = *row;
	for (int c = 0; c < unique_columns(); c++)
		rival->claims[c] = claim_of(key, row, c, 1);
	cvg_visible_add(v, &rank, (CvgContestant) {visible, row->version, rival});
}

/* A row that is quarantined; false if it was merged with what a local transaction made of its key. */
static bool
add_quarantined(CvgVisible *v, int key)
{
	Recheck    *rc = recheck_of(v);

	rc->seen |= 1u << key;
	if (!KEYLESS(key) && !MUTANT(M_NOT_SETTLED) && row_settle(rc->txn, key))
	{
		rc->decided = 0;
		return false;
	}
	if (!fails_check(rc->txn->node, key, &txn_quarantined(rc->txn, key)->row))
		add_rival(v, key, &txn_quarantined(rc->txn, key)->row, false);
	return true;
}

static bool
begin(CvgVisible *v, CvgSlice bytes)
{
	Recheck    *rc = recheck_of(v);
	int			key = *bytes.data;

	rc->queued &= ~(1u << key);
	v->by_column = unique_columns() > 1;
	v->nconstraints = unique_columns();
	rc->seen = 0;
	return !(rc->decided & (1u << key)) && txn_quarantined(rc->txn, key)->row.present && add_quarantined(v, key) &&
		v->n > 0;
}

static void
add_visible(CvgVisible *v, const Row *wants)
{
	Txn		   *t = recheck_of(v)->txn;

	for (int key = await_rival(t, -1, wants, 0); key >= 0; key = await_rival(t, -1, wants, key + 1))
	{
		bool		is_there = false;

		for (int i = 0; i < v->n; i++)
			is_there |= v->rows[i].visible && ((Rival *) v->rows[i].row)->key == key;
		if (!is_there)
			add_rival(v, key, txn_live(t, key), true);
	}
}

/* Who has changed a visible row before the wants are noted did not find them: so look after that. */
static bool
add_neighbours(CvgVisible *v, int at)
{
	Recheck    *rc = recheck_of(v);
	const Rival rival = *(const Rival *) v->rows[at].row;
	uint32		want_same = 0;

	if (!v->rows[at].visible && !MUTANT(M_REASON_ONCE))
		note_wants(rc->txn, rival.key);
	give_way();
	if (!v->rows[at].visible)
		add_visible(v, &rival.row);
	for (int c = 0; c < unique_columns() && !v->rows[at].visible; c++)
		rc->txn->looked_for[hash_of(c, rival.row.values[c])] |= 1u << rival.key;
	if (!v->rows[at].visible && MUTANT(M_REASON_ONCE))
	{
		course_wait(1 + below(20000));	/* long enough for others to write */
		note_wants(rc->txn, rival.key);
	}
	for (int c = 0; c < unique_columns() && v->by_column; c++)
		want_same |= wanting(rc->txn, hash_of(c, rival.row.values[c]));
	for (int k = 0; k < w.cfg.nkeys; k++)
	{
		if ((want_same & ~rc->seen & (1u << k)) && txn_quarantined(rc->txn, k)->row.present && !add_quarantined(v, k))
			return false;
	}
	return true;
}

static const CvgClaim *
claim(CvgVisible *v, int at, int constraint)
{
	return &((const Rival *) v->rows[at].row)->claims[constraint];
}

static bool
same(CvgVisible *v, int constraint, int a, int b)
{
	return ((const Rival *) v->rows[a].row)->row.values[constraint] == ((const Rival *) v->rows[b].row)->row.values[constraint];
}

static bool
is_writable(CvgVisible *v, int at)
{
	return true;
}

static bool
displace(CvgVisible *v, int at)
{
	const Rival *rival = v->rows[at].row;

	COUNT(displaced);
	return row_move(recheck_of(v)->txn, rival->key, &rival->row.version);
}

static bool
release(CvgVisible *v, int at)
{
	const Rival *rival = v->rows[at].row;

	COUNT(released);
	TRACE("%s: makes visible %d: %s", recheck_of(v)->txn->node->name, rival->key, show_row(rival->key, &rival->row));
	return row_move(recheck_of(v)->txn, rival->key, NULL);
}

static void
decided(CvgVisible *v)
{
	for (int i = 0; i < v->n; i++)
	{
		if (!v->rows[i].visible)
			recheck_of(v)->decided |= 1u << ((Rival *) v->rows[i].row)->key;
	}
}

static const CvgVisibleOps ops = {
	.queue_noted = queue_noted,
	.begin = begin,
	.add_neighbours = add_neighbours,
	.claim = claim,
	.same = same,
	.is_writable = is_writable,
	.displace = displace,
	.release = release,
	.decided = decided,
};

static void
recheck(void *arg)
{
	Recheck    *rc = arg;
	LockResult	lock;

	while ((lock = lock_quarantined(rc->txn)) != LOCKED)
		await(lock);
	queue_noted(&rc->visible);
	if (!cvg_visible_decide(&rc->visible))
		course_fail();
	if (rc->visible.queue.claims != NULL)
		pfree(rc->visible.queue.claims);
}

RowResult
recheck_step(Txn *t, int64 *delay)
{
	Recheck    *rc = t->rc;

	if (rc == NULL)
	{
		t->rivals_seen = t->node->rivals_changed;
		if (t->noted == 0 || MUTANT(M_NO_RECHECK) || !any_quarantined(t))
			return ROW_DONE;
		rc = t->rc = sim_alloc(sizeof(Recheck));
		rc->visible.ops = &ops;
		rc->txn = t;
		rc->course = course_begin(recheck, rc);
		COUNT(rechecks);
	}
	if (rc->course == NULL)
		return ROW_DONE;
	switch (course_step(rc->course, delay))
	{
		case COURSE_WAITS:
			return ROW_AGAIN;
		case COURSE_FAILED:
			return ROW_FAILED;
		default:
			rc->course = NULL;
			return ROW_DONE;
	}
}

/* ---- the manager ---- */

/* A transaction that decides about what is quarantined; NULL: nothing is. */
Txn *
begin_sweep(Node *node)
{
	Txn		   *t;

	if (w.cfg.rivals == 0 || MUTANT(M_NO_SWEEP) || !any_committed(node))
		return NULL;
	t = txn_begin(node, true);
	t->noted = w.cfg.rivals;
	t->sweeps = true;
	COUNT(sweeps);
	return t;
}

/* Read the number before looking: a quarantined row meanwhile changes it. */
bool
nothing_quarantined(Node *node)
{
	return !any_committed(node) && !any_in_flight(node);
}
