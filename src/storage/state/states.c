/*-------------------------------------------------------------------------
 *
 * states.c
 *	  Row states that are kept outside their table.
 *
 * A table need not have the column _converge.  Then the state of each row is found by relation and
 * key; partitions have their own.  A search takes the state from the first of these places that has
 * the key:
 *
 *	 1. memory, while a large statement runs (waiting_rows.c);
 *	 2. converge.states, where a row that is written often stays (state_singles.c);
 *	 3. converge.state_packs, for large writes and for rows that nobody has written for a while
 *		(state_packs.c, state_packer.c).
 *
 * A key that is in converge.states is always changed there, so it is never in memory as well, and
 * never newer in a pack.  Writers do not change packs.  So deleting a row whose state is packed
 * stores a marker for it, until the packer drops
 * both.
 *
 * The single with the empty key marks the relation as keeping its states here.  It holds the
 * default state.
 *
 * Concurrency.  A transaction that stores a state has written or locked the row, so states need no
 * locks of their own.  Only the packer can take one away meanwhile; the writer then looks again.  A
 * transaction that has only read a row may get the stored state of a later version; it notices when
 * it writes.  Callers that need both as of one moment pass a snapshot.
 *
 * Leftovers.  Stored states of a relation without the empty key belong to nobody, and the manager
 * deletes them gradually, so dropping a large table is quick.  Packs are left to the manager only
 * if their relation is gone, because a dump loads them before the empty key.
 *
 * Dumps.  pg_dump includes both tables, with relations by name.  Loaded rows pass a trigger, which
 * our own writes bypass.  It discards stored states for a table that is replicated, whose rows have
 * their states, and for one that was left out.  Key hashes are recomputed when the table is written
 * or replicated, since only then is its key known.
 *
 * Crash.  Stored states are written by the transaction that writes the table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/state/state_filter.h"
#include "storage/state/state_pack_search.h"
#include "storage/state/state_packs.h"
#include "storage/state/state_singles.h"
#include "storage/state/state_watch.h"
#include "storage/state/states.h"
#include "storage/state/waiting_rows.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* A transaction stores this many states at once, before it begins to buffer them. */
#define FEW_WRITES		8

/* Fewer buffered states than this are stored singly. */
#define WORTH_PACKING	32

/* States that are stored into one layer of packs, under one acquisition of the lock on packs. */
#define PACKED_AT_ONCE	(16 * CVG_STATE_PACK_ROWS)

/* When leftovers are deleted, one pack counts as this many stored states. */
#define LEFT_PER_PACK	10

/* The buffered states.  In place of an image, each has the id of the command that wrote it. */
static CvgWaiting waiting;

/* What the current transaction has written. */
static struct
{
	int64		writes;			/* number of states written */
	bool		committing;		/* is the commit under way?  Then nothing is buffered */
	CommandId	first_command;	/* that wrote the oldest buffered state */
}			own;

/* Changes when a CvgStoredState may have become outdated, as when buffered states are stored. */
static uint64 generation = 1;

/* Return the search key for a row of a relation. */
static CvgStateKey
key_of(CvgRel *rel, const CvgKey *key)
{
	return (CvgStateKey) {rel->relid, cvg_key_hash(rel, key), key->bytes, rel, key->values};
}

/* ----------------------------------------------------------------
 *		States in memory
 * ----------------------------------------------------------------
 */

/*
 * Return how many of these sorted rows to store together.  A batch is of one relation, and never
 * ends between two rows with the same hash.
 */
static int
next_batch(CvgKeyedRow **rows, int n)
{
	int			count = 1;

	Assert(n > 0);

	/* allow half as many again, so that the last batch is not tiny */
	while (count < Min(n, PACKED_AT_ONCE * 3 / 2) && rows[count]->relid == rows[0]->relid)
		count++;
	if (count < PACKED_AT_ONCE * 3 / 2)
		return count;
	count = PACKED_AT_ONCE;
	while (count < n && rows[count]->relid == rows[0]->relid &&
		   rows[count]->keyhash == rows[count - 1]->keyhash)
		count++;
	return count;
}

/* Store n buffered states of one relation: in packs if that pays, and otherwise singly. */
static void
write_batch(CvgKeyedRow **from, int n)
{
	CvgPackRow *rows = palloc(sizeof(CvgPackRow) * n);
	Oid			relid = from[0]->relid;

	Assert(from[n - 1]->relid == relid);
	for (int i = 0; i < n; i++)
		rows[i] = (CvgPackRow) {from[i]->keyhash, from[i]->bytes, from[i]->key_len,
								from[i]->state_len};
	if (n < WORTH_PACKING || !cvg_state_packs_add(relid, rows, n))
		cvg_singles_insert(relid, rows, n);
}

/* Store all buffered states, and make them visible to this transaction. */
static void
write_waiting(void)
{
	int			n;
	CvgKeyedRow **rows = cvg_waiting_all(&waiting, &n);

	if (n > 0)
	{
		MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext,
												   "pg_converge written states",
												   ALLOCSET_DEFAULT_SIZES);
		MemoryContext old = MemoryContextSwitchTo(mcxt);

		generation++;
		for (int count; n > 0; rows += count, n -= count)
		{
			CHECK_FOR_INTERRUPTS();
			count = next_batch(rows, n);
			write_batch(rows, count);
			MemoryContextReset(mcxt);
		}
		MemoryContextSwitchTo(old);
		MemoryContextDelete(mcxt);
		CommandCounterIncrement();
	}
	cvg_waiting_written(&waiting);
}

/* Return the index of a key's buffered state, or -1. */
static int
find_waiting(const CvgStateKey *key)
{
	return cvg_waiting_find(&waiting, key->relid, key->keyhash, cvg_state_key_matches,
							unconstify(CvgStateKey *, key));
}

/* Remove a key's buffered state, if it has one. */
static void
drop_waiting(const CvgStateKey *key)
{
	int			i = find_waiting(key);

	if (i >= 0)
		(void) cvg_waiting_take(&waiting, i);
}

/*
 * Buffer a state in memory, or an empty one for a deleted row.  Returns false if the caller has to
 * store it now.
 */
static bool
buffer_state(const CvgStateKey *key, CvgSlice state)
{
	CommandId	command = GetCurrentCommandId(true);
	CvgSlice	image = cvg_slice(&command, sizeof(command));

	if (own.writes <= FEW_WRITES || own.committing || cvg_shared == NULL ||
		key->bytes.len + state.len > CVG_MAX_PACKED_BYTES)
		return false;
	if (!cvg_waiting_any(&waiting))
		own.first_command = command;
	if (!cvg_waiting_add(&waiting, key->relid, key->keyhash, key->bytes, state, image))
	{
		if (!cvg_waiting_can_free(&waiting))
			return false;
		write_waiting();
		return cvg_waiting_add(&waiting, key->relid, key->keyhash, key->bytes, state, image);
	}
	return true;
}

/*
 * Store the buffered states if there are enough for a batch, and they have come in the order of
 * their hashes.  Such states gain nothing by waiting to be sorted.
 */
static void
write_waiting_if_sorted(void)
{
	if (cvg_waiting_in_order(&waiting, PACKED_AT_ONCE) && cvg_waiting_can_free(&waiting))
		write_waiting();
}

void
cvg_states_expect_many(void)
{
	own.writes += FEW_WRITES;
	cvg_arm(CVG_ON_ROWS);
}

void
cvg_states_statement_ends(CommandId command)
{
	if (cvg_waiting_any(&waiting) && own.first_command >= command && cvg_waiting_can_free(&waiting))
		write_waiting();
}

/* Store the buffered states before the commit, and buffer no more. */
void
cvg_states_before_commit(void)
{
	CVG_ASSERT_ARMED(own.writes > 0);
	own.committing = true;
	if (cvg_waiting_any(&waiting) && cvg_extension_exists())
		write_waiting();
}

/* Forget what this transaction knows of row states and their packs. */
void
cvg_states_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(own.writes > 0);
	memset(&own, 0, sizeof(own));
	cvg_singles_forget();
	cvg_state_packs_forget(end != CVG_COMMITTED);
}

/* Update the buffer at the end of a subtransaction.  A rollback also outdates what was read. */
void
cvg_states_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	cvg_waiting_subxact(&waiting, event, subid, parent);
	if (event != SUBXACT_EVENT_ABORT_SUB)
		return;
	generation++;
	cvg_state_packs_forget(true);
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

/*
 * Find a key's state in converge.states or else in the packs, and return whether it is there.  A
 * NULL snapshot finds the latest state.  "others" skips this transaction's packs.
 */
static bool
find_stored(const CvgStateKey *key, Snapshot snapshot, bool others, LOCKMODE lockmode,
			CvgStoredState *out)
{
	/* in this order, because the packer moves states from the first to the second */
	return cvg_single_find(key, snapshot, lockmode, out) ||
		cvg_packed_state_find(key, snapshot, others, out);
}

/* Find the latest state of a key in the buffer or the tables, and return whether there is one. */
static bool
find_latest(const CvgStateKey *key, LOCKMODE lockmode, CvgStoredState *out)
{
	int			i = find_waiting(key);
	const CvgKeyedRow *row;

	if (i < 0)
		return find_stored(key, NULL, false, lockmode, out);
	row = cvg_waiting_get(&waiting, i);
	*out = (CvgStoredState) {.state = cvg_slice_copy(cvg_keyed_state(row)),
							 .deleted = row->state_len == 0,.ours = true};
	memcpy(&out->command, cvg_keyed_image(row).data, sizeof(CommandId));
	return true;
}

/*
 * Find the state of a key as of an MVCC snapshot.  An old snapshot sees our own writes together
 * with stored states that the packer had already moved before those writes.  The order of the three
 * places does not hold between the two, so we look for our own writes first.
 */
static bool
find_as_of(const CvgStateKey *key, Snapshot snapshot, CvgStoredState *out)
{
	bool		wrote = own.writes > 0 && find_latest(key, AccessShareLock, out) && out->ours;

	Assert(IsMVCCSnapshot(snapshot));
	return (wrote && out->command < snapshot->curcid) ||
		find_stored(key, snapshot, own.writes > 0 && !wrote, AccessShareLock, out);
}

/* Find the state of a key as of an MVCC snapshot, or otherwise the latest one. */
static bool
find_state(const CvgStateKey *key, Snapshot snapshot, CvgStoredState *out)
{
	bool		found;

	if (snapshot != NULL && IsMVCCSnapshot(snapshot))
		return find_as_of(key, snapshot, out);

	/* a caller without a snapshot usually writes next, so take the writer's lock at once */
	if (!XactReadOnly)
		return find_latest(key, RowExclusiveLock, out);
	if (!RecoveryInProgress())
		return find_latest(key, AccessShareLock, out);

	/* a standby is not told when the packer moves states, so it needs a snapshot */
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	found = find_as_of(key, snapshot, out);
	UnregisterSnapshot(snapshot);
	return found;
}

/*
 * Fill in *lookup for a key.  A key without a state, or marked as deleted, gets the default state.
 */
static void
fill_lookup(const CvgStateKey *key, Snapshot snapshot, CvgStateLookup *lookup)
{
	lookup->exists = find_state(key, snapshot, &lookup->stored);
	if (!lookup->exists)
		lookup->stored = (CvgStoredState) {0};
	lookup->exists = lookup->exists && !lookup->stored.deleted;
	lookup->state = lookup->exists ? lookup->stored.state : key->rel->first_state;
	lookup->ours = lookup->exists && lookup->stored.ours;
	lookup->generation = generation;
}

void
cvg_state_find(CvgRel *rel, const CvgKey *key, Snapshot snapshot, CvgStateLookup *lookup)
{
	CvgStateKey wanted = key_of(rel, key);

	fill_lookup(&wanted, snapshot, lookup);
}

/*
 * Find where a stored state is now, since it may have moved.  Raises a serialization failure if
 * another transaction has changed its state.
 */
static void
find_again(const CvgStateKey *key, CvgStateLookup *lookup)
{
	CvgStateLookup now;

	fill_lookup(key, NULL, &now);
	if (!now.stored.ours && !cvg_slice_eq(now.stored.state, lookup->stored.state))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("could not write a row of table \"%s\" due to a concurrent write of its "
						"row state",
						get_rel_name(key->relid))));
	lookup->stored = now.stored;
	lookup->generation = generation;
}

void
cvg_state_confirm(CvgRel *rel, const CvgKey *key, CvgStateLookup *lookup)
{
	CvgStateKey wanted = key_of(rel, key);

	/* if the stored state is in converge.states, updating it will detect a change */
	if (!ItemPointerIsValid(&lookup->stored.tid))
		find_again(&wanted, lookup);
}

/*
 * Store a key's new state, or with "deleted" the marker of a deleted row, in place of *at, and
 * update *at.  Returns false if the stored state is no longer where it was found.
 */
static bool
store_state(const CvgStateKey *key, CvgStoredState *at, CvgSlice state, bool deleted)
{
	own.writes++;
	cvg_arm(CVG_ON_ROWS);
	if (ItemPointerIsValid(&at->tid))
		return cvg_single_put(key, at, state, deleted);
	if (at->ours)
		drop_waiting(key);

	/* only converge.states can have a row without a state */
	if ((state.len == 0 && !deleted) || !buffer_state(key, state))
		return cvg_single_put(key, at, state, deleted);
	*at = (CvgStoredState) {.state = state,.deleted = deleted,.ours = true,
							.command = GetCurrentCommandId(false)};
	return true;
}

void
cvg_state_write(CvgRel *rel, const CvgKey *key, CvgStateLookup *lookup, CvgSlice state)
{
	CvgStateKey wanted = key_of(rel, key);

	if (lookup->generation != generation)
		find_again(&wanted, lookup);
	while (!store_state(&wanted, &lookup->stored, state, false))
		find_again(&wanted, lookup);
	lookup->exists = lookup->ours = true;
	lookup->state = state;
	write_waiting_if_sorted();
}

bool
cvg_states_few(void)
{
	return own.writes < FEW_WRITES;
}

bool
cvg_state_add(CvgRel *rel, const CvgKey *key, CvgSlice state)
{
	CvgStateKey wanted = key_of(rel, key);
	CvgStoredState added;
	CvgStoredState packed;

	Assert(cvg_states_few() && !cvg_waiting_any(&waiting));
	own.writes++;
	cvg_arm(CVG_ON_ROWS);

	/* in the order of find_stored() */
	if (cvg_single_add(&wanted, state, &added) &&
		!(cvg_packed_state_find(&wanted, NULL, false, &packed) && !packed.deleted))
		return true;
	(void) cvg_single_delete(&added);
	return false;
}

/*
 * Remove a key's stored state or, if a pack has a state for the key, replace it by the marker of a
 * deleted row.  Returns false if the stored state is no longer where it was found.
 */
static bool
remove_state(const CvgStateKey *key, CvgStoredState *at)
{
	CvgStoredState below = *at;

	if ((at->packed || cvg_packed_state_find(key, NULL, false, &below)) && !below.deleted)
		return store_state(key, at, cvg_slice(NULL, 0), true);
	if (!ItemPointerIsValid(&at->tid))
		drop_waiting(key);
	else if (!cvg_single_delete(at))
		return false;
	*at = (CvgStoredState) {0};
	return true;
}

void
cvg_state_delete(CvgRel *rel, const CvgKey *key, CvgStateLookup *lookup)
{
	CvgStateKey wanted = key_of(rel, key);

	if (!lookup->exists)
		return;
	if (lookup->generation != generation)
		find_again(&wanted, lookup);
	while (!remove_state(&wanted, &lookup->stored))
		find_again(&wanted, lookup);
	lookup->exists = lookup->ours = false;
	write_waiting_if_sorted();
}

/*
 * Store the state of an inserted row.  The packs are not searched, since the new state hides
 * theirs.
 */
static void
write_new_row(const CvgStateKey *key, CvgSlice state)
{
	CvgStoredState at;

	do
	{
		if (!cvg_single_find(key, NULL, RowExclusiveLock, &at))
			at = (CvgStoredState) {.ours = true};	/* it may be waiting */
	} while (!store_state(key, &at, state, false));
	write_waiting_if_sorted();
}

void
cvg_states_write_rows(CvgRel *rel, TupleTableSlot **slots, const CvgSlice *states, int n)
{
	int			nest = cvg_rel_codec_enter(rel);

	cvg_states_expect_many();
	for (int i = 0; i < n; i++)
	{
		CvgStoredState stored;
		CvgStateKey wanted;
		CvgKey		key;

		cvg_key_of_row(rel, slots[i], cvg_slice(NULL, 0), &key);
		wanted = key_of(rel, &key);

		/* the default state must be stored only if it has to hide an earlier one */
		if (!cvg_slice_eq(states[i], rel->first_state) ||
			(find_latest(&wanted, RowExclusiveLock, &stored) && !stored.deleted))
			write_new_row(&wanted, states[i]);
		pfree(unconstify(uint8 *, key.bytes.data));
	}
	cvg_codec_leave(nest);
}

/* ----------------------------------------------------------------
 *		Relations
 * ----------------------------------------------------------------
 */

/*
 * Find the single with a relation's default state.  Returns false if its states are not kept
 * outside.
 */
static bool
find_default(Oid relid, CvgStoredState *out)
{
	CvgStateKey key = {relid, CVG_DEFAULT_KEYHASH};

	return cvg_single_find(&key, NULL, AccessShareLock, out);
}

bool
cvg_states_outside(Oid relid, CvgSlice *first)
{
	CvgStoredState stored;
	bool		found = find_default(relid, &stored);

	if (found && first != NULL)
		*first = stored.state;
	return found;
}

/*
 * Store the buffered states, so that the next snapshot sees all that this transaction has written.
 */
static void
make_states_visible(void)
{
	write_waiting();
	CommandCounterIncrement();
}

void
cvg_states_begin(Oid relid, CvgSlice first)
{
	CvgStateKey key = {relid, CVG_DEFAULT_KEYHASH};
	CvgStoredState at = {0};

	/* stored states may be left from an earlier time */
	make_states_visible();
	cvg_singles_delete_all(relid);
	cvg_state_packs_delete(relid);
	(void) cvg_single_put(&key, &at, first, false);
	generation++;
	CommandCounterIncrement();
}

void
cvg_states_end(Oid relid)
{
	CvgStoredState stored;

	if (!find_default(relid, &stored))
		return;

	/* this may fail: concurrent writers of a restored table that is not replicated all get here */
	(void) cvg_single_delete(&stored);
	make_states_visible();
	if (get_rel_name(relid) != NULL)
		CacheInvalidateRelcacheByRelid(relid);	/* has the manager delete the other states */
	if (get_rel_name(relid) != NULL)
		cvg_state_packs_delete(relid);
	CommandCounterIncrement();
}

void
cvg_states_clear(Oid relid)
{
	if (cvg_states_outside(relid, NULL))
		cvg_states_begin(relid, cvg_slice(NULL, 0));
}

/* A callback for stored states, whether single or packed.  It returns false to stop the scan. */
typedef struct Visitor
{
	bool		(*fn) (int64 keyhash, CvgSlice key, CvgSlice state, void *arg);
	void	   *arg;
} Visitor;

/* Pass a row of converge.states to a Visitor. */
static bool
visit_single(const CvgSingle *single, void *visit)
{
	return ((Visitor *) visit)->fn(single->keyhash, single->key, single->state,
								 ((Visitor *) visit)->arg);
}

/* Pass a packed state to a Visitor. */
static bool
visit_packed(const CvgPackRow *row, void *visit)
{
	return ((Visitor *) visit)->fn(row->keyhash, cvg_pack_row_key(row), cvg_pack_row_state(row),
								 ((Visitor *) visit)->arg);
}

/* Visit a relation's rows in converge.states.  Returns false if the Visitor stopped the scan. */
static bool
visit_singles(Oid relid, Snapshot snapshot, Visitor visit)
{
	return cvg_singles_each(relid, PG_INT64_MIN, snapshot, visit_single, &visit);
}

/* Visit a relation's packed states.  Returns false if the Visitor stopped the scan. */
static bool
visit_packs(Oid relid, Snapshot snapshot, Visitor visit)
{
	return cvg_packed_states_each(relid, snapshot, visit_packed, &visit);
}

/* The callback of cvg_states_each(), with its argument. */
typedef struct StateCall
{
	CvgStateFn	fn;
	void	   *arg;
} StateCall;

/* Pass a stored state to a StateCall, unless it is empty.  Never stops the scan. */
static bool
call_with_state(int64 keyhash, CvgSlice key, CvgSlice state, void *call)
{
	if (state.len > 0)
		((StateCall *) call)->fn(cvg_varlena_copy(state), ((StateCall *) call)->arg);
	return true;
}

void
cvg_states_each(Oid relid, CvgStateFn fn, void *arg)
{
	StateCall	call = {fn, arg};
	CvgStoredState first;

	make_states_visible();
	if (find_default(relid, &first))
		(void) call_with_state(CVG_DEFAULT_KEYHASH, cvg_slice(NULL, 0), first.state, &call);
	(void) visit_singles(relid, NULL, (Visitor) {call_with_state, &call});
	(void) visit_packs(relid, NULL, (Visitor) {call_with_state, &call});
}

/* Stop a scan at its first stored state. */
static bool
stop_at_first(int64 keyhash, CvgSlice key, CvgSlice state, void *arg)
{
	return false;
}

bool
cvg_states_any(Oid relid, Snapshot snapshot)
{
	return cvg_waiting_has(&waiting, relid, PG_INT64_MIN, PG_INT64_MAX) ||
		!visit_singles(relid, snapshot, (Visitor) {stop_at_first}) ||
		!visit_packs(relid, snapshot, (Visitor) {stop_at_first});
}

bool
cvg_states_any_new(Oid relid)
{
	return cvg_singles_any_new(relid);
}

/* A check of whether stored hashes are those that their keys have in this database. */
typedef struct HashCheck
{
	CvgRel	   *rel;
	bool		all;			/* check all stored states, or only the first whose key can be
								 * read? */
	bool		wrong;			/* has a wrong hash been found? */
} HashCheck;

/* Check the hash of one stored state for a HashCheck, and return whether to continue. */
static bool
check_hash(int64 keyhash, CvgSlice key, CvgSlice state, void *arg)
{
	HashCheck  *check = arg;
	int64		hash;

	if (!cvg_key_hash_again(check->rel, key, &hash))
		return true;
	check->wrong |= hash != keyhash;
	return check->all && !check->wrong;
}

/* Copy a packed state to converge.states, unless a newer one is there. */
static bool
unpack(int64 keyhash, CvgSlice bytes, CvgSlice state, void *rel)
{
	CvgStateKey wanted = {((CvgRel *) rel)->relid, keyhash, bytes};
	CvgStoredState at = {0};
	CvgKey		key;
	int64		hash;

	if (cvg_key_hash_again(rel, bytes, &hash))
	{
		cvg_key_of_bytes(rel, bytes, &key);
		wanted.rel = rel;
		wanted.values = key.values;
	}
	if (!cvg_single_find(&wanted, NULL, RowExclusiveLock, &at))
		(void) cvg_single_put(&wanted, &at, state, state.len == 0);
	return true;
}

/*
 * Correct the hashes of all of a relation's stored states.  Packs are sorted by hash, so if one has
 * a wrong hash, all are turned into rows of converge.states.  The packer will create new ones.
 */
static void
repair_hashes(CvgRel *rel)
{
	HashCheck	check = {rel, true};

	LockRelationOid(rel->relid, ShareUpdateExclusiveLock);	/* one session does it */
	(void) visit_packs(rel->relid, NULL, (Visitor) {check_hash, &check});
	if (check.wrong)
	{
		(void) visit_packs(rel->relid, NULL, (Visitor) {unpack, rel});
		cvg_state_packs_delete(rel->relid);
		CommandCounterIncrement();
	}
	cvg_singles_hash_again(rel);
	cvg_state_changed(rel->relid, CVG_PACKED_STATES);	/* loading them was not counted */
	generation++;
	CommandCounterIncrement();
}

void
cvg_states_hash_again(CvgRel *rel, bool all)
{
	HashCheck	check = {rel};
	int			nest;

	if (rel->state_attnum != 0)
		return;
	nest = cvg_codec_enter();
	if (!all)
	{
		(void) visit_singles(rel->relid, NULL, (Visitor) {check_hash, &check});
		(void) visit_packs(rel->relid, NULL, (Visitor) {check_hash, &check});
	}
	if (all || check.wrong)
	{
		make_states_visible();
		repair_hashes(rel);
	}
	cvg_codec_leave(nest);
}

/* ----------------------------------------------------------------
 *		The two tables
 * ----------------------------------------------------------------
 */

bool
cvg_is_states_table(Oid relid)
{
	return relid == cvg_singles_table() || relid == cvg_state_packs_table();
}

/*
 * Have the filter of converge.states (state_filter.c) built again if a statement has stored rows in
 * that table, because the filter lacks their keys.  The trigger load_state() cannot add them: it
 * runs before a row is stored, and pg_restore may have disabled it.
 */
void
cvg_states_written_by_sql(Oid relid)
{
	if (cvg_extension_exists() && relid == cvg_singles_table())
		cvg_state_filter_distrust();
}

/* Does PUBLIC have SELECT on a table? */
static bool
is_public(Oid relid)
{
	return pg_class_aclcheck(relid, ACL_ID_PUBLIC, ACL_SELECT) == ACLCHECK_OK;
}

bool
cvg_states_public(void)
{
	return is_public(cvg_singles_table()) || is_public(cvg_state_packs_table());
}

void
cvg_states_hide(void)
{
	cvg_singles_hide();
	cvg_state_packs_hide();
}

void
cvg_states_drop_leftovers(int max)
{
	cvg_singles_drop_leftovers(max);
	cvg_state_packs_drop_leftovers(max / LEFT_PER_PACK);
}

/*
 * Revoke SELECT on both tables from PUBLIC, on this node only, before a dump's keys are loaded.
 * The dump itself would do so only after its rows, or not at all.
 */
static void
hide_loaded_keys(void)
{
	CvgTrusted	caller = cvg_trusted_begin();

	cvg_pin_setting(&caller.nest, false, "converge.replicate_ddl", "off");
	cvg_states_hide();
	cvg_trusted_end(&caller);
}

/*
 * Filter the rows that a dump loads into converge.states and converge.state_packs; a BEFORE INSERT
 * trigger.  Rows are dropped if their table does not exist or is already replicated.
 */
CVG_FUNCTION(load_state)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	TupleDesc	desc;
	bool		isnull;
	Oid			relid;

	if (!CALLED_AS_TRIGGER(fcinfo) || !TRIGGER_FIRED_BEFORE(trigdata->tg_event) ||
		!TRIGGER_FIRED_BY_INSERT(trigdata->tg_event) ||
		!cvg_is_states_table(RelationGetRelid(trigdata->tg_relation)))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("converge.load_state() can only be called as a BEFORE INSERT trigger")));
	if (cvg_states_public())
		hide_loaded_keys();
	desc = RelationGetDescr(trigdata->tg_relation);
	relid = DatumGetObjectId(heap_getattr(trigdata->tg_trigtuple, SPI_fnumber(desc, "relid"), desc,
										  &isnull));
	cvg_state_changed(relid, CVG_SINGLE_STATES);
	cvg_state_changed(relid, CVG_PACKED_STATES);
	return PointerGetDatum(OidIsValid(relid) && !OidIsValid(cvg_registered_root(relid)) ?
						   trigdata->tg_trigtuple : NULL);
}
