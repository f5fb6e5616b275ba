/*-------------------------------------------------------------------------
 *
 * turn.c
 *	  This transaction's claims: locks on the names of objects, which count on all reachable nodes.
 *
 * This is the migrator's side of the protocol in core/schema/turns.h; statement_claims.c and
 * barrier.c call it.  The transaction keeps its claims in a private list, and copies them into the
 * node's turn in shared memory whenever they change.  From there they reach the other nodes.
 * turn_wait.c waits for the answers, and "passes over" members that give none in time.
 *
 * Claims of one node never conflict with each other: the server's own locks order its sessions.
 *
 * A round trip for each command would make a large migration slow.  So only the first command and
 * those that need a new hold wait for their claims.  The others "presume" that theirs will be
 * granted, which is verified before the commit.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/migration_waiters.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "node/shmem/turn_state.h"
#include "schema/turns/claim_names.h"
#include "schema/turns/stale_reads.h"
#include "schema/turns/turn.h"
#include "schema/turns/turn_wait.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/user_tables.h"

/*
 * A migrator claims at most this many objects without a hold.  If another node changes one of the
 * further objects at the same time, the conflict is resolved as between disconnected nodes.
 */
#define MAX_OBJECTS		256

/*
 * How many claims of this node may name an object.  The rest of the turn's room is reserved, so
 * that each migrator can claim CVG_ALL_TABLES.
 */
#define MAX_NAMED		(CVG_MAX_CLAIMS - CVG_MAX_MIGRATORS)

#define LOOK_AGAIN_MS	20

/* A claim of this transaction. */
typedef struct OwnClaim
{
	CvgTurnClaim claim;			/* its ticket is 0 until it is announced */
	SubTransactionId subxact;	/* the subtransaction that has made it */
	TimestampTz	presumed_at;	/* when we acted on it before it was granted; or 0 */
} OwnClaim;

/* The state of this transaction; the lists are in TopTransactionContext. */
static struct
{
	CvgDb	   *db;				/* set while it has a migrator */
	CvgMigrator *migrator;		/* in shared memory */
	bool		is_migration;	/* false if the migrator is only for a key barrier */
	bool		has_entry;		/* it is about to commit changes to the change log */
	bool		warned;			/* we have warned of a member that was passed over */
	List	   *claims;			/* OwnClaim *, in the order in which they were made */
	int			nobjects;		/* number of claims without a hold */
	List	   *absent;			/* see cvg_turn_absent() */
	CvgSlice	seen;			/* see cvg_turn_seen() */
	CvgPace		pace;
}			mine;

/* ----------------------------------------------------------------
 *		Beginning and end
 * ----------------------------------------------------------------
 */

/* Remember which writes of each node are visible here now, for cvg_turn_seen(). */
static void
note_seen(void)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	mine.seen = cvg_visible_clock(mine.db);
	MemoryContextSwitchTo(old);
}

/* Try to add a migrator to the node's turn, and set mine.db if there is room. */
static void
try_add_migrator(CvgDb *db)
{
	CvgStamp	now = cvg_stamp_draw(db);
	uint32		node = cvg_claim_name(NULL, db->node_name);
	CvgTurn    *own;

	Assert(mine.db == NULL);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	own = &cvg_db_turn(db)->own;
	cvg_turn_note_migrator(db);
	mine.migrator = cvg_turn_enter(own, now, node);

	/* make room by no longer listing the migrators that have committed */
	if (mine.migrator == NULL && cvg_turn_retire(own, PG_INT64_MAX))
		mine.migrator = cvg_turn_enter(own, now, node);
	if (mine.migrator != NULL)
	{
		mine.migrator->pid = MyProcPid;
		mine.db = db;
		cvg_arm(CVG_ON_DDL);
	}
	LWLockRelease(&db->lock);
}

/*
 * Give this transaction a migrator, unless it has one; waits if the node has too many.  Returns
 * false at a branch.
 */
static bool
ensure_migrator(void)
{
	TimestampTz began = GetCurrentTimestamp();
	CvgDb	   *db;

	if (mine.db != NULL)
		return true;
	db = cvg_db();
	if (cvg_own_branch() != NULL)
		return false;

	/* until the members are loaded, there seems to be nobody to take turns with */
	(void) cvg_members_known_soon(db);
	for (try_add_migrator(db); mine.db == NULL; try_add_migrator(db))
	{
		if (LockTimeout > 0 && cvg_has_passed(began, GetCurrentTimestamp(), LockTimeout))
			ereport(ERROR,
					(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
					 errmsg("canceling statement due to lock timeout"),
					 errdetail("This node already runs %d migrations.", CVG_MAX_MIGRATORS)));
		(void) cvg_wait_latch(LOOK_AGAIN_MS, CVG_WAIT_MIGRATION);
	}
	note_seen();
	return true;
}

bool
cvg_turn_begin(void)
{
	if (mine.is_migration)
		return false;
	mine.is_migration = ensure_migrator();
	cvg_arm(CVG_ON_DDL);
	return mine.is_migration;
}

bool
cvg_has_turn(void)
{
	return mine.is_migration;
}

int64
cvg_turn_migrator(void)
{
	return mine.db != NULL ? mine.migrator->id : 0;
}

List *
cvg_turn_absent(void)
{
	return mine.absent;
}

CvgSlice
cvg_turn_seen(void)
{
	return mine.seen;
}

/* End this transaction's wait and its migrator, if it has any. */
void
cvg_turn_at_end(CvgXactEnd end)
{
	CvgDb	   *db = mine.db;

	CVG_ASSERT_ARMED(db != NULL);
	cvg_waiter_end();
	if (db == NULL)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_turn_leave(&cvg_db_turn(db)->own, mine.migrator, end == CVG_COMMITTED && mine.has_entry ?
				   cvg_committed_seq(db) : 0);
	cvg_turn_note_migrator(db);
	LWLockRelease(&db->lock);
	memset(&mine, 0, sizeof(mine));
	cvg_turn_announce(db);
}

/* ----------------------------------------------------------------
 *		Claims
 * ----------------------------------------------------------------
 */

/* Does the first claim make the second one unnecessary? */
static bool
covers(const CvgTurnClaim *a, const CvgTurnClaim *b)
{
	if (a->name == CVG_ALL_TABLES)
		return b->lock_mode != NoLock;

	/* the kinds are ordered by strength: USES, CHANGES, EXCLUSIVE */
	return a->name == b->name && a->kind >= b->kind &&
		(b->lock_mode == NoLock || (a->lock_mode >= b->lock_mode && a->is_brief <= b->is_brief));
}

/* Does any claim of this transaction make this one unnecessary? */
static bool
is_covered(const CvgTurnClaim *claim)
{
	/* a migration of many tables mostly asks about the latest */
	for (int i = list_length(mine.claims) - 1; i >= 0; i--)
	{
		if (covers(&((OwnClaim *) list_nth(mine.claims, i))->claim, claim))
			return true;
	}
	return false;
}

/* Is a claim on a relation covered by one on the relation, or on a table whose partition it is? */
static bool
is_covered_for(Oid relid, CvgTurnClaim claim)
{
	foreach_oid(member, mine.claims != NIL ? cvg_with_ancestors(relid) : NIL)
	{
		claim.name = cvg_claim_name_of_relation(member);
		if (is_covered(&claim))
			return true;
	}
	return false;
}

/*
 * Add a claim to the private list, and return true.  Returns false if the transaction has no
 * migrator, has a claim that covers this one, or has reached MAX_OBJECTS.
 */
static bool
add_claim(CvgTurnClaim claim)
{
	MemoryContext old;
	OwnClaim   *own;

	if (mine.db == NULL || (claim.lock_mode == NoLock && mine.nobjects == MAX_OBJECTS) ||
		is_covered(&claim))
		return false;
	old = MemoryContextSwitchTo(TopTransactionContext);
	own = palloc_object(OwnClaim);
	*own = (OwnClaim) {claim, GetCurrentSubTransactionId()};
	mine.claims = lappend(mine.claims, own);
	mine.nobjects += claim.lock_mode == NoLock;
	MemoryContextSwitchTo(old);
	return true;
}

bool
cvg_turn_claim(uint32 name, CvgTurnClaimKind kind)
{
	return add_claim((CvgTurnClaim) {.name = name,.kind = kind});
}

bool
cvg_turn_claim_lock(Oid relid, LOCKMODE mode, bool is_brief)
{
	CvgTurnClaim claim = {
		.kind = mode == AccessExclusiveLock ? CVG_CLAIM_EXCLUSIVE : CVG_CLAIM_CHANGES,
		.lock_mode = mode,.is_brief = is_brief
	};
	Oid			root;

	Assert(mode >= ShareUpdateExclusiveLock);
	if (mine.db == NULL || is_covered_for(relid, claim))
		return false;

	/* hold no single partitions if there are very many */
	root = cvg_partition_root(relid);
	claim.name = cvg_claim_name_of_relation(list_length(mine.claims) > MAX_OBJECTS ? root : relid);
	if (claim.name == 0 || !add_claim(claim))
		return false;

	/* migrations take turns in a partitioned table, whichever parts of it they lock */
	if (cvg_claim_name_of_relation(root) != 0)
		(void) cvg_turn_claim(cvg_claim_name_of_relation(root), CVG_CLAIM_CHANGES);
	return true;
}

bool
cvg_turn_holds(Oid relid)
{
	return is_covered_for(relid, (CvgTurnClaim) {.lock_mode = ShareLock,.is_brief = true});
}

/* Truncate the private list to its first n claims. */
static void
cut_claims(int n)
{
	Assert(n >= 0 && n <= list_length(mine.claims));
	mine.claims = list_truncate(mine.claims, n);
	mine.nobjects = 0;
	foreach_ptr(OwnClaim, own, mine.claims)
		mine.nobjects += own->claim.lock_mode == NoLock;
}

/*
 * Copy our claims into the node's turn, and give the new ones this ticket.  If there is no room, a
 * new claim without a hold is dropped, and one with a hold becomes a claim on all tables.
 */
static void
copy_claims(CvgTurn *turn, int64 ticket)
{
	int			n = 0;

	Assert(LWLockHeldByMeInMode(&mine.db->lock, LW_EXCLUSIVE));
	cvg_turn_withdraw(turn, mine.migrator);
	if (turn->nclaims + list_length(mine.claims) > MAX_NAMED)
		(void) cvg_turn_retire(turn, PG_INT64_MAX);
	foreach_ptr(OwnClaim, own, mine.claims)
	{
		if (own->claim.ticket == 0 && turn->nclaims >= MAX_NAMED)
		{
			if (own->claim.lock_mode == NoLock)
				continue;
			own->claim = (CvgTurnClaim) {0, CVG_ALL_TABLES, 0, CVG_CLAIM_EXCLUSIVE,
										AccessExclusiveLock};
		}
		own->claim.ticket = own->claim.ticket != 0 ? own->claim.ticket : ticket;
		own->claim.migrator = (uint8) (mine.migrator - turn->migrators);
		if (turn->nclaims < CVG_MAX_CLAIMS)
			turn->claims[turn->nclaims++] = own->claim;

		/* compact the private list as we go */
		lfirst(list_nth_cell(mine.claims, n++)) = own;
		if (own->claim.name == CVG_ALL_TABLES)
			break;
	}
	cut_claims(n);
}

/* Put our claims into the node's turn, under a new ticket for those that have none. */
static void
publish_claims(void)
{
	CvgStamp	now = cvg_stamp_draw(mine.db);
	CvgTurn    *turn;

	LWLockAcquire(&mine.db->lock, LW_EXCLUSIVE);
	turn = &cvg_db_turn(mine.db)->own;
	copy_claims(turn, cvg_turn_new_ticket(turn, mine.migrator, now));
	LWLockRelease(&mine.db->lock);
}

/* Withdraw all but the first "keep" claims, and stop waiting.  Never raises an error. */
static void
withdraw_claims(int keep)
{
	CvgMigrator *migrator = mine.migrator;

	Assert(mine.db != NULL);
	cut_claims(keep);
	LWLockAcquire(&mine.db->lock, LW_EXCLUSIVE);
	copy_claims(&cvg_db_turn(mine.db)->own, migrator->ticket);

	/* if we have asked about holds, make it a new question, so that nodes look at it again */
	migrator->asked += migrator->asked != 0;
	migrator->attempt_ms = migrator->is_waiting = 0;
	LWLockRelease(&mine.db->lock);
	cvg_turn_announce(mine.db);
}

/* Withdraw the claims of a subtransaction that is rolled back. */
void
cvg_turn_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	int			keep = list_length(mine.claims);

	if (event != SUBXACT_EVENT_ABORT_SUB)
		return;
	cvg_waiter_end();
	while (keep > 0 && ((OwnClaim *) list_nth(mine.claims, keep - 1))->subxact >= subid)
		keep--;
	if (mine.db != NULL && (keep < list_length(mine.claims) || mine.migrator->is_waiting != 0))
		withdraw_claims(keep);
}

/* ----------------------------------------------------------------
 *		Waiting for them
 * ----------------------------------------------------------------
 */

/* Has a claim yet to be granted? */
static bool
is_pending(const OwnClaim *own)
{
	return own->claim.ticket == 0 || own->claim.ticket > mine.migrator->granted;
}

/* Give the claims that are not granted yet a new ticket, which puts them last in the queue. */
static void
requeue(void)
{
	foreach_ptr(OwnClaim, own, mine.claims)
		own->claim.ticket = is_pending(own) ? 0 : own->claim.ticket;
	publish_claims();
}

/*
 * Remember the members that a wait has passed over.  With guards_rows, their concurrent writes
 * matter to the migration, so warn of one whose absence was not declared, once for each
 * transaction.
 */
static void
note_absent(const CvgAwait *await, bool guards_rows)
{
	MemoryContext old;

	if (mine.absent == NIL && (await->absent != NIL || mine.migrator->granted == 0))
		note_seen();
	old = MemoryContextSwitchTo(TopTransactionContext);
	foreach_node(String, name, await->absent)
		mine.absent = list_append_unique(mine.absent, copyObject(name));
	MemoryContextSwitchTo(old);
	if (await->missed == NULL || !guards_rows || mine.warned ||
		(await->options & CVG_AWAIT_QUIETLY))
		return;
	mine.warned = true;
	ereport(WARNING,
			(errmsg("migration goes on without node \"%s\"", await->missed),
			 errdetail("That node %s. Rows that it writes meanwhile are quarantined if they do not "
					   "fit, and values for dropped columns are kept in converge.conflicts.",
					   await->why_missed),
			 errhint("To refuse such migrations, set converge.ddl_consistency to \"all\".")));
}

bool
cvg_turn_await(int options)
{
	CvgAwait	await = {mine.db, mine.migrator, &mine.pace, requeue, options};
	bool		guards_rows = (options & CVG_AWAIT_ROWS) != 0;

	if (mine.db == NULL)
		return true;
	publish_claims();
	foreach_ptr(OwnClaim, own, mine.claims)
	{
		await.needs_holds |= is_pending(own) && own->claim.lock_mode != NoLock;
		guards_rows |= is_pending(own) && own->claim.lock_mode >= ShareLock && !own->claim.is_brief;
		await.stops_writers |= !is_pending(own) && own->claim.lock_mode >= ShareLock &&
			!own->claim.is_brief;
	}
	await.guards_rows = guards_rows;
	if (!cvg_await_nodes(&await))
		return false;
	note_absent(&await, guards_rows);
	foreach_ptr(OwnClaim, own, mine.claims)
	{
		if (own->presumed_at != 0)
			cvg_stale_check_presumed(&own->claim, own->presumed_at);
		own->presumed_at = 0;
	}
	LWLockAcquire(&mine.db->lock, LW_EXCLUSIVE);
	cvg_turn_grant(&cvg_db_turn(mine.db)->own, mine.migrator);
	mine.migrator->is_waiting = 0;
	LWLockRelease(&mine.db->lock);
	cvg_turn_announce(mine.db);
	return true;
}

/* Is there a claim that has not been announced yet?  With with_hold, only holds count. */
static bool
has_new_claims(bool with_hold)
{
	foreach_ptr(OwnClaim, own, mine.claims)
	{
		if (own->claim.ticket == 0 && (!with_hold || own->claim.lock_mode != NoLock))
			return true;
	}
	return false;
}

/* Note that we act on the claims that are not granted yet, and have the other nodes told. */
static void
presume_pending(void)
{
	foreach_ptr(OwnClaim, own, mine.claims)
	{
		if (is_pending(own) && own->presumed_at == 0)
			own->presumed_at = GetCurrentTimestamp();
	}
	cvg_turn_announce(mine.db);
}

void
cvg_turn_presume(void)
{
	Assert(!has_new_claims(true));
	if (!has_new_claims(false))
		return;
	publish_claims();
	presume_pending();
}

bool
cvg_turn_await_if_needed(int options)
{
	if (!has_new_claims(false))
		return true;
	if (has_new_claims(true) || mine.migrator->granted == 0)
		return cvg_turn_await(options);
	publish_claims();
	if (cvg_claims_have_rival(mine.db, mine.migrator))
		return cvg_turn_await(options);
	presume_pending();
	return true;
}

/*
 * Before a commit that logs changes: wait for the claims that were only presumed.  ERROR if a
 * conflicting migration has got ahead of them.
 */
void
cvg_turn_before_commit(void)
{
	bool		any = false;

	CVG_ASSERT_ARMED(mine.db != NULL);
	if (mine.db == NULL)
		return;
	foreach_ptr(OwnClaim, own, mine.claims)
		any |= own->presumed_at != 0;
	mine.has_entry = cvg_xactlog_pending();
	if (any && mine.has_entry)
		(void) cvg_turn_await(0);
}

int
cvg_turn_hold_for_barrier(Oid relid)
{
	int			nkept = list_length(mine.claims);

	if (ensure_migrator() && cvg_turn_claim_lock(relid, AccessExclusiveLock, false))
		(void) cvg_turn_await(CVG_AWAIT_QUIETLY);
	return nkept;
}

bool
cvg_turn_claim_tables(List *relids, bool with_holds)
{
	if (!ensure_migrator())
		return false;
	foreach_oid(relid, relids)
	{
		if (!with_holds)
		{
			/* each claim on a partition comes with one on its root */
			(void) cvg_turn_claim(cvg_claim_name_of_relation(cvg_partition_root(relid)),
								  CVG_CLAIM_EXCLUSIVE);
			continue;
		}
		(void) cvg_turn_claim_lock(relid, AccessExclusiveLock, true);
		if (!cvg_turn_holds(relid))
			return false;
	}
	return mine.nobjects < MAX_OBJECTS && cvg_turn_await(CVG_AWAIT_QUIETLY) && mine.absent == NIL;
}

void
cvg_turn_take_back(int nkept)
{
	if (nkept < list_length(mine.claims))
		withdraw_claims(nkept);
}
