/*
 * contention.c: large and small entries against local transactions, under a load that never ends.
 *
 * One node with row locks.  Clients lock two rows, the lower one first, so they never deadlock with
 * each other.  Receivers drive core/stream/pass.h and contention.h, and lock the rows of their
 * entries in any order.  As in the server, the victim of a deadlock is whoever checks: a client
 * does once in a wait, and again when it is asked to.
 *
 * What must hold:
 *	- every entry is applied within a bound;
 *	- a large entry loses at most one deadlock to clients;
 *	- no client loses to an entry that has not given way, nor soon to a small one;
 *	- the entry that has had priority longest is never a victim;
 *	- an idle session does not make a receiver keep other rows locked for long.
 */
#include "seeds.h"

#include "core/stream/contention.h"

#define MAX_ROWS		120
#define MAX_CLIENTS		12
#define MAX_RECEIVERS	3
#define NENTRIES		6

#define MS				INT64CONST(1000)
#define SECOND			(1000 * MS)
#define TICK			(10 * MS)
#define DEADLOCK_TIMEOUT	SECOND
#define IDLE_TIME		(60 * SECOND)
#define FREEZE_BOUND	(20 * SECOND)
#define ENTRY_BOUND		(1800 * SECOND)

/* A transaction, of a client or a receiver. */
typedef struct Txn
{
	bool		open;
	int64		number;			/* tells it from later ones of the same process */
	int			rows[MAX_ROWS];
	int			nrows;
	int			nlocked;
	int64		busy_until;
	int64		waiting_since;	/* for rows[nlocked]; 0: it does not wait */
	bool		must_check;
	struct Receiver *receiver;
} Txn;

typedef struct Receiver
{
	Txn			txn;
	CvgPass		pass;
	CvgUnit		unit;
	CvgContention contention;
	CvgDeadlockSeries	losses;
	int			done;
	int64		came_at;		/* the entry at hand */
	int64		began_at;		/* the attempt */
	int			lost;			/* deadlocks of that entry: all, and those to clients */
	int			lost_to_clients;
	int64		first_loss_at;	/* of any entry */
	const Txn  *awaited;		/* after a timeout */
	int64		awaited_number;
} Receiver;

static struct
{
	int64		now;
	int			nrows;
	int			nclients;
	int			nreceivers;
	int64		hold;			/* how long a client works on a row */
	int64		idle_at;		/* client 0 stays idle in its first transaction after this */
	Txn		   *owner[MAX_ROWS];
	Txn			clients[MAX_CLIENTS];
}			w;

static Receiver receivers[MAX_RECEIVERS];

/* ---- locks ---- */

static Txn *
nth_txn(int i)
{
	return i < w.nclients ? &w.clients[i] : &receivers[i - w.nclients].txn;
}

static Txn *
blocker_of(const Txn *t)
{
	return t->waiting_since != 0 ? w.owner[t->rows[t->nlocked]] : NULL;
}

static void
grant(Txn *t)
{
	w.owner[t->rows[t->nlocked++]] = t;
	t->waiting_since = 0;
}

static void
lock_next(Txn *t)
{
	if (w.owner[t->rows[t->nlocked]] == NULL)
		grant(t);
	else
		t->waiting_since = w.now;
}

/* Each row goes to who has waited longest for it. */
static void
end_txn(Txn *t)
{
	t->waiting_since = 0;
	for (int i = 0; i < t->nlocked; i++)
	{
		Txn		   *next = NULL;

		for (int k = 0; k < w.nclients + w.nreceivers; k++)
		{
			Txn		   *other = nth_txn(k);

			if (other->waiting_since != 0 && other->rows[other->nlocked] == t->rows[i] &&
				(next == NULL || other->waiting_since < next->waiting_since))
				next = other;
		}
		w.owner[t->rows[i]] = NULL;
		if (next != NULL)
			grant(next);
	}
	t->open = t->must_check = false;
	t->nlocked = 0;
	t->number++;
}

static bool
is_deadlocked(const Txn *t)
{
	const Txn  *at = blocker_of(t);

	for (int i = 0; at != NULL && at != t && i < MAX_CLIENTS + MAX_RECEIVERS; i++)
		at = blocker_of(at);
	return at == t;
}

static int64
priority_of(const Txn *t)
{
	const Receiver *r = t->receiver;

	return r == NULL || !t->open || !cvg_pass_is_single(&r->pass) ? 0 :
		cvg_contention_of(&r->contention, &r->unit.header)->priority_since;
}

static bool
is_large(const Receiver *r)
{
	return r->unit.nchanges > CVG_LARGE_ENTRY_ROWS;
}

/* ---- clients ---- */

/* A client is the victim of a deadlock: some entry in the cycle must have earned that. */
static void
check_client_victim(const Txn *t)
{
	bool		earned = w.now - t->waiting_since <= TICK;

	for (const Txn *at = blocker_of(t); at != t; at = blocker_of(at))
	{
		const Receiver *r = at->receiver;

		/* the client's own check may come just before the receiver's */
		earned |= w.now - at->waiting_since <= TICK;
		earned |= r != NULL && r->lost > 0 &&
			(is_large(r) || w.now - r->first_loss_at >= CVG_CONTENTION_PATIENCE_MS * MS);
	}
	if (!earned)
		fail("a client loses a deadlock to an entry that should have given way");
}

static void
client_step(Txn *t)
{
	if (t->waiting_since != 0)
	{
		if ((t->must_check || w.now - t->waiting_since == DEADLOCK_TIMEOUT) && is_deadlocked(t))
		{
			check_client_victim(t);
			end_txn(t);
		}
		t->must_check = false;
		t->busy_until = w.now + w.hold;
	}
	else if (w.now < t->busy_until)
		return;
	else if (!t->open)
	{
		t->open = true;
		t->nrows = 2;
		t->rows[0] = below(w.nrows - 1);
		t->rows[1] = t->rows[0] + 1 + below(w.nrows - 1 - t->rows[0]);
	}
	else if (t->nlocked < t->nrows)
	{
		lock_next(t);
		t->busy_until = w.now + w.hold / 2 + below((int) w.hold);
	}
	else if (t == &w.clients[0] && w.idle_at != 0 && w.now >= w.idle_at)
	{
		t->busy_until = w.now + IDLE_TIME;
		w.idle_at = 0;
	}
	else
		end_txn(t);
}

/* ---- receivers ---- */

/* The entry comes, with all its parts. */
static void
receive(Receiver *r)
{
	CvgPass    *p = &r->pass;

	cvg_pass_reset(p, false);
	r->unit.state = CVG_UNIT_NEW;
	p->units = &r->unit;
	p->nunits = 1;
	p->rules.batch_rows = 1;
	r->unit.stored = true;
	cvg_pass_start(p, w.now);
}

/* A large entry takes all rows here, each of which stands for many. */
static void
next_entry(Receiver *r)
{
	int			size = below(3);
	int		   *rows = r->txn.rows;

	r->unit = (CvgUnit) {.header = {cvg_slice_cstring("peer"), r->done + 1}};
	r->unit.nchanges = size == 0 ? 2 : 5 * CVG_LARGE_ENTRY_ROWS;
	r->unit.nparts = size == 2 ? 200 : 0;
	for (int i = 0; i < w.nrows; i++)
	{
		int			k = below(i + 1);

		rows[i] = rows[k];
		rows[k] = i;
	}
	r->txn.nrows = size == 0 ? 2 : w.nrows;
	r->came_at = w.now;
	r->lost = r->lost_to_clients = 0;
	receive(r);
}

static void
note_deadlock(Receiver *r)
{
	bool		receivers_too = false;
	bool		outranked = false;
	int64		priority = priority_of(&r->txn);

	for (const Txn *at = blocker_of(&r->txn); at != &r->txn; at = blocker_of(at))
		receivers_too |= at->receiver != NULL;
	for (int i = 0; i < w.nreceivers; i++)
	{
		int64		other = priority_of(&receivers[i].txn);

		outranked |= &receivers[i] != r && other != 0 && other <= priority;
	}
	if (priority != 0 && !outranked)
		fail("the entry that has had priority longest loses a deadlock");
	r->lost++;
	if (r->first_loss_at == 0)
		r->first_loss_at = w.now;
	if (!cvg_pass_is_single(&r->pass))
		return;

	/* an entry that outranks it may have asked it to check */
	if (is_large(r) && !receivers_too && (priority == 0 || !outranked) &&
		++r->lost_to_clients > 1)
		fail("a large entry loses a second deadlock to clients");
	cvg_contention_deadlocked(&r->contention, &r->losses, &r->unit, w.now,
							  CVG_CONTENTION_PATIENCE_MS);
}

/* Roll back, and arrange the next attempt. */
static void
give_up(Receiver *r)
{
	end_txn(&r->txn);
	if (!cvg_pass_failed(&r->pass, CVG_FAIL_CONFLICT, (uint32) below(1 << 30)))
		fail("a conflict is not tried again");
	r->txn.busy_until = w.now + (r->pass.step == CVG_PASS_PAUSE ? r->pass.wait_ms * MS : 0);
}

/* What replication/receive/lock_wait.c does while the receiver waits for a row. */
static void
wait_step(Receiver *r)
{
	Txn		   *t = &r->txn;
	Txn		   *blocker = blocker_of(t);
	bool		single = cvg_pass_is_single(&r->pass);
	int64		waited = w.now - t->waiting_since;
	int64		ticks = waited / TICK;
	int			timeout_ms = !single ? r->pass.lock_timeout_ms :
		cvg_contention_lock_timeout_ms(cvg_contention_of(&r->contention, &r->unit.header), &r->pass,
									   (t->waiting_since - r->began_at) / MS);
	bool		checks = priority_of(t) == 0 || t->must_check;

	t->must_check = false;
	if (w.hold < SECOND / 10 && w.nreceivers == 1 && t->nlocked > 0 && waited > FREEZE_BOUND)
		fail("a receiver keeps its rows locked while it waits for an idle session");
	if (checks && is_deadlocked(t))
	{
		note_deadlock(r);
		give_up(r);
	}
	else if (waited >= timeout_ms * MS)
	{
		if (single)
		{
			cvg_contention_timed_out(&r->contention, &r->unit);
			r->awaited = blocker;
			r->awaited_number = blocker->number;
		}
		give_up(r);
	}
	else if ((ticks & (ticks - 1)) == 0 && blocker->waiting_since != 0 &&
			 cvg_contention_outranks(priority_of(t), priority_of(blocker)))
		blocker->must_check = true;
}

static void
commit(Receiver *r)
{
	if (r->pass.step == CVG_PASS_TRY)
		(void) cvg_pass_tried(&r->pass, CVG_ADMIT, NULL, false, w.now);
	cvg_pass_done(&r->pass, w.now);
	end_txn(&r->txn);
	if (++r->done < NENTRIES)
		next_entry(r);
}

static void
receiver_step(Receiver *r)
{
	Txn		   *t = &r->txn;

	if (w.now - r->came_at > ENTRY_BOUND)
		fail("an entry of " INT64_FORMAT " rows is never applied", r->unit.nchanges);
	if (t->waiting_since != 0)
		wait_step(r);
	else if (w.now < t->busy_until ||
			 (r->awaited != NULL && r->awaited->number == r->awaited_number))
		return;
	else if (!t->open)
	{
		while (r->pass.step != CVG_PASS_TRY)
			cvg_pass_done(&r->pass, w.now);
		t->open = true;
		r->began_at = w.now;
	}
	else if (t->nlocked < t->nrows)
		lock_next(t);
	else
		commit(r);
}

void
run_history(void)
{
	bool		more = true;

	memset(&w, 0, sizeof(w));
	w.now = SECOND;
	w.nrows = below(3) == 0 ? 2 + below(3) : 20 + below(MAX_ROWS - 20);
	w.nclients = 2 + below(MAX_CLIENTS - 1);
	w.nreceivers = 1 + below(MAX_RECEIVERS);
	w.hold = below(4) == 0 ? 1500 * MS : 20 * MS;
	w.idle_at = below(2) * (w.now + below(3000) * MS);
	for (int i = 0; i < w.nreceivers; i++)
	{
		Receiver   *r = &receivers[i];

		memset(r, 0, sizeof(*r));
		r->txn.receiver = r;
		next_entry(r);
	}
	for (; more && !has_failed(); w.now += TICK)
	{
		more = false;
		for (int i = 0; i < w.nclients; i++)
			client_step(&w.clients[i]);
		for (int i = 0; i < w.nreceivers; i++)
		{
			if (receivers[i].done < NENTRIES)
				receiver_step(&receivers[i]);
			more |= receivers[i].done < NENTRIES;
		}
	}
}
