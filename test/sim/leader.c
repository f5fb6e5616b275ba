/*
 * leader.c: the lead moves by switchovers, force and failover, while nodes crash, freeze, are cut
 * off and restored, and calls cross.
 *
 * The rules are those of core/leader/appointment.h, and the steps those of src/leader.  Delivery is
 * causal, and the voters are one register with a clock; sim.c and majority.c check those.  What
 * must hold are the four promises of docs/protocol.md, and that one node serves when all is healed.
 */
#include "seeds.h"

#include "core/leader/appointment.h"

#define NODES		4			/* the last one is a witness */
#define WITNESS		(NODES - 1)
#define ENTRIES		256
#define CALLS		2
#define LEASE		40

typedef unsigned _BitInt(ENTRIES) Set;

/* A committed transaction: a write of a served session, or an appointment. */
typedef struct Entry
{
	CvgAppointment appointment; /* all zero for a write */
	Set			past;			/* what its author had */
	int64		born;
} Entry;

/* What survives a crash. */
typedef struct Disk
{
	Set			has;
	int			applied;		/* the entry of the latest appointment */
	bool		led_alone;
} Disk;

/* A call of set_leader() at the node that seems to lead. */
typedef struct Call
{
	int			successor;
	bool		flips;			/* it turns failover on or off */
} Call;

/* How far the first call has got. */
typedef enum Phase
{
	WAITING, PREPARED, HOLDING, DRAINED
} Phase;

/* What a crash takes. */
typedef struct Memory
{
	bool		is_up;
	bool		is_frozen;
	CvgLeadFacts facts;
	CvgAppointment heard[NODES];
	int64		heard_at[NODES];
	int64		served_at;
	int64		fetched_for;	/* the number of a lease */
	bool		is_busy;		/* a served session has a transaction */
	Call		calls[CALLS];
	int			ncalls;
	Phase		phase;
	int64		failover;		/* as the first call will leave it */
} Memory;

typedef struct Node
{
	Disk		disk;
	Disk		backup;
	Memory		m;
	int			life;			/* stands for the replica id */
	int64		skew;
} Node;

static const char *const names[NODES] = {"a", "b", "c", "w"};

static Node nodes[NODES];
static int	nfull;				/* 2 or 3 */
static int	voters;				/* a bit for each; 0 if there are none */
static bool is_cut[NODES][NODES];
static Entry entries[ENTRIES];
static int	nentries;
static int64 now;
static int64 forced_at;
static int64 restored_at;
static Set	confirmed;			/* writes since the last time that a leader did not hand over */

/* The lease, as the voters have it. */
static struct
{
	int64		number;
	int			holder;			/* -1 if it is released */
	int			life;
	int64		until;
}			lease;

/* ---- the network ---- */

static bool
runs(int n)
{
	return nodes[n].m.is_up && !nodes[n].m.is_frozen;
}

static bool
are_linked(int a, int b)
{
	return runs(a) && runs(b) && !is_cut[a][b];
}

static int
voters_reached(int n)
{
	int			reached = 0;

	for (int v = 0; v < NODES; v++)
		reached += (voters >> v & 1) && are_linked(n, v);
	return reached;
}

static void
set_cut(int a, int b, bool cut)
{
	is_cut[a][b] = is_cut[b][a] = cut && a != b;
}

/* ---- what a node knows ---- */

/* As cvg_lead_settle(). */
static CvgLeadVerdict
settle(int n)
{
	Memory	   *m = &nodes[n].m;
	CvgLeadVerdict verdict;
	int64		until;

	if (!m->is_up)
		return CVG_LEAD_NOBODY;
	m->facts.applied = entries[nodes[n].disk.applied].appointment;
	m->facts.reported = (CvgAppointment) {0};
	for (int x = 0; x < nfull; x++)
	{
		if (cvg_appointment_compare(&m->heard[x], &m->facts.reported) > 0)
			m->facts.reported = m->heard[x];
	}
	verdict = cvg_lead_verdict(&m->facts, now, &until);
	m->is_busy &= verdict == CVG_LEAD_SERVES;
	return verdict;
}

static bool
serves(int n)
{
	return settle(n) == CVG_LEAD_SERVES;
}

static CvgStamp
stamp(int n)
{
	return now + nodes[n].skew;
}

static void
apply(int n, int entry)
{
	Disk	   *disk = &nodes[n].disk;

	disk->has |= (Set) 1 << entry;
	if (cvg_appointment_compare(&entries[entry].appointment,
								&entries[disk->applied].appointment) > 0)
	{
		disk->applied = entry;
		nodes[n].m.served_at = now;
	}
	(void) settle(n);
}

static void
commit(int n, CvgAppointment appointment)
{
	Assert(nentries < ENTRIES);
	entries[nentries] = (Entry) {appointment, nodes[n].disk.has, now};
	apply(n, nentries++);
}

static void
report(int n, int x)
{
	Memory	   *m = &nodes[n].m;

	if (x == n || x >= nfull || !are_linked(n, x))
		return;
	m->heard[x] = entries[nodes[x].disk.applied].appointment;
	m->heard[x].lease = 0;
	m->heard_at[x] = now;
	m->facts.is_cleared |= nodes[x].m.facts.is_fit;
	if (serves(x) && cvg_appointment_compare(&m->heard[x], &m->facts.applied) >= 0)
		m->served_at = now;
	(void) settle(n);
}

/* Apply the oldest entry that is missing, which keeps delivery causal. */
static bool
pull(int n, int x)
{
	Set			missing = x < nfull && are_linked(n, x) ? nodes[x].disk.has & ~nodes[n].disk.has :
														  0;

	for (int i = 0; i < nentries; i++)
	{
		if ((missing >> i & 1) != 0)
		{
			apply(n, i);
			return true;
		}
	}
	return false;
}

static void
sync_with(int n, int x)
{
	report(n, x);
	while (pull(n, x))
		continue;
}

static void
fetch(int n)
{
	for (int x = 0; x < nfull; x++)
		sync_with(n, x);
}

/* ---- the lease, and the keeper ---- */

static bool
is_holder(int n)
{
	return lease.holder == n && lease.life == nodes[n].life;
}

/* Ask for the lease.  Returns false if another node holds it, or no majority answers. */
static bool
obtain(int n)
{
	CvgTenure  *tenure = &nodes[n].m.facts.tenure;

	if (voters_reached(n) < 2 || (lease.holder >= 0 && !is_holder(n) && now <= lease.until))
		return false;
	if (!cvg_tenure_lasts(tenure, now) || tenure->number != lease.number)
		lease.number = Max(lease.number + 1, stamp(n));
	lease.holder = n;
	lease.life = nodes[n].life;
	lease.until = now + LEASE;
	return cvg_tenure_take(tenure, lease.number, lease.until);
}

static bool
stands_in(int n)
{
	const Memory *m = &nodes[n].m;
	int			leader = cvg_lead_latest(&m->facts)->leader[0] - 'a';

	return leader != n &&
		cvg_lead_is_deserted(&m->facts, now - m->served_at, now - m->heard_at[leader]);
}

static void
drop_lease(int n)
{
	const Memory *m = &nodes[n].m;
	CvgAppointment lowest = m->facts.applied;
	CvgAppointment next;

	for (int x = 0; x < nfull; x++)
	{
		if (x != n && cvg_appointment_compare(&m->heard[x], &lowest) < 0)
			lowest = m->heard[x];
	}
	if (cvg_lead_drops_lease(&m->facts, &lowest, now, stamp(n), &next))
		commit(n, next);
}

static void
keep(int n)
{
	Memory	   *m = &nodes[n].m;
	bool		is_locked = m->phase == WAITING;
	CvgLeaseDuty duty;

	(void) settle(n);
	duty = cvg_lead_lease_duty(&m->facts, now, stands_in(n));
	if (duty == CVG_LEASE_RELEASE && is_locked)
	{
		cvg_tenure_drop(&m->facts.tenure, m->facts.tenure.number);
		if (is_holder(n) && voters_reached(n) >= 2)
			lease.holder = -1;
	}
	else if (duty == CVG_LEASE_CLAIM && is_locked && m->fetched_for != m->facts.tenure.number)
	{
		fetch(n);
		m->fetched_for = m->facts.tenure.number;
	}
	else if (duty == CVG_LEASE_CLAIM && is_locked)
	{
		/* what a leader had not sent is still to come, unless it has handed over */
		confirmed &= nodes[n].disk.has;
		commit(n, cvg_lead_claim(&m->facts, cvg_failover_of(&m->facts.applied), stamp(n)));
	}
	else if (duty != CVG_LEASE_NOTHING && obtain(n) && duty == CVG_LEASE_KEEP && is_locked)
		drop_lease(n);
}

/* ---- set_leader() ---- */

static void
end_call(int n, bool has_failed)
{
	Memory	   *m = &nodes[n].m;

	if (has_failed && m->facts.has_resigned)
		fail("4: a switchover that fails has ended the sessions of %s", names[n]);
	m->facts.has_resigned = false;
	m->phase = WAITING;
	m->calls[0] = m->calls[1];
	m->ncalls--;
}

/* Begin the first call.  Returns false if it fails. */
static bool
prepare(int n, Call call)
{
	Memory	   *m = &nodes[n].m;

	if (!serves(n) || !are_linked(n, call.successor) || !nodes[call.successor].m.facts.is_fit ||
		(call.flips && voters_reached(n) < 3))
		return false;
	m->failover = call.flips != m->facts.applied.failover ? LEASE : 0;
	if ((m->failover > 0 || m->facts.applied.lease > 0) && voters_reached(call.successor) < 2)
		return false;
	if (call.successor != n)
		return true;
	if (call.flips && m->failover == 0)
		commit(n, cvg_lead_hand_over(&m->facts, names[n], 0, stamp(n)));
	else if (call.flips && obtain(n) && serves(n) &&
			 m->facts.tenure.number >= m->facts.applied.term)
		commit(n, cvg_lead_claim(&m->facts, LEASE, stamp(n)));
	return false;
}

/* Take the next step of the first call. */
static void
switch_over(int n)
{
	Memory	   *m = &nodes[n].m;
	int			x = m->calls[0].successor;

	if (m->ncalls == 0)
		return;
	if (m->phase == WAITING ? !prepare(n, m->calls[0]) :
		m->phase == HOLDING ? !are_linked(n, x) : m->phase == DRAINED && !serves(n))
		end_call(n, true);
	else if (m->phase == DRAINED)
	{
		m->facts.has_resigned = true;
		commit(n, cvg_lead_hand_over(&m->facts, names[x], m->failover, stamp(n)));
		end_call(n, false);
	}
	else if (m->phase++ == HOLDING)
	{
		m->is_busy = false;		/* it has overrun */
		sync_with(x, n);
	}
}

static void
force(int n)
{
	Memory	   *m = &nodes[n].m;
	int			leader;
	bool		has_lease = false;
	int64		failover;

	(void) settle(n);
	leader = cvg_lead_latest(&m->facts)->leader[0] - 'a';
	if (m->phase != WAITING || !m->facts.is_fit || (are_linked(n, leader) && serves(leader)))
		return;
	if ((m->facts.applied.lease > 0 || cvg_lead_latest(&m->facts)->failover) &&
		voters_reached(n) >= 2 && !(has_lease = obtain(n)))
		return;
	failover = has_lease ? cvg_failover_of(&m->facts.applied) : 0;
	fetch(n);
	forced_at = now;
	m->facts.is_cleared = true;
	commit(n, has_lease && m->facts.tenure.number > cvg_lead_latest(&m->facts)->term ?
		   cvg_lead_claim(&m->facts, failover, stamp(n)) :
		   cvg_lead_force(&m->facts, failover, stamp(n)));
}

/* ---- sessions and faults ---- */

static void
run_session(int n)
{
	Memory	   *m = &nodes[n].m;

	if (!serves(n))
		return;
	if (m->is_busy)
	{
		commit(n, (CvgAppointment) {0});
		confirmed |= (Set) 1 << (nentries - 1);
	}
	m->is_busy = !m->is_busy && m->phase < HOLDING;
}

static void
note_alone(int n)
{
	bool		is_linked = false;

	for (int x = 0; x < nfull; x++)
		is_linked |= x != n && are_linked(n, x);
	if (nodes[n].m.facts.is_fit)
		nodes[n].disk.led_alone = serves(n) && !is_linked;
}

static void
crash(int n)
{
	if (runs(n) && n < nfull)
		note_alone(n);
	nodes[n].m = (Memory) {0};
}

static void
start(int n)
{
	Memory	   *m = &nodes[n].m;

	m->is_frozen = false;
	if (m->is_up)
		return;
	*m = (Memory) {.is_up = true, .served_at = now};
	strlcpy(m->facts.me, names[n], sizeof(m->facts.me));
	m->facts.is_cleared = nodes[n].disk.led_alone;
	m->facts.is_fit = true;
}

static void
restore(int n)
{
	crash(n);
	nodes[n].disk = nodes[n].backup;
	nodes[n].life++;
	restored_at = now;
}

/* ---- the judge ---- */

static const Entry *
applied(int n)
{
	return &entries[nodes[n].disk.applied];
}

static void
check_pair(int a, int b)
{
	int64		upset_at = Max(forced_at, restored_at);
	int64		met_at = Min(nodes[a].m.heard_at[b], nodes[b].m.heard_at[a]);

	if (upset_at == 0)
		fail("1: %s and %s serve, without force or a restore", names[a], names[b]);
	if (forced_at == 0 && applied(a)->appointment.failover && applied(b)->appointment.failover)
		fail("1: %s and %s serve, with failover and without force", names[a], names[b]);
	if (met_at > Max(upset_at, Max(applied(a)->born, applied(b)->born)))
		fail("1: %s and %s serve after they have met", names[a], names[b]);
}

static void
check(void)
{
	for (int a = 0; a < nfull; a++)
	{
		if (!serves(a))
			continue;
		for (int b = 0; b < a; b++)
		{
			if (serves(b))
				check_pair(a, b);
		}
		if (forced_at == 0 && restored_at == 0 && (confirmed & ~nodes[a].disk.has) != 0)
			fail("2: %s serves, and lacks a commit of an earlier leader", names[a]);
	}
}

/*
 * Heal all but the node "dead", which may be -1, and see that one node serves and nothing is lost.
 */
static void
check_end(int dead)
{
	Set			kept = 0;
	int			serving = 0;
	bool		fails_over = true;

	memset(is_cut, 0, sizeof(is_cut));
	for (int n = 0; n < NODES; n++)
	{
		if (n == dead)
			crash(n);
		else
			start(n);
		kept |= n == dead ? 0 : nodes[n].disk.has;
	}
	if (dead < 0 && restored_at == 0)
		kept = ((Set) 1 << nentries) - 1;
	for (int round = 0; round < 8 * LEASE && !has_failed(); round++)
	{
		int			n = round % nfull;

		now++;
		if (n == dead)
			continue;
		fetch(n);
		switch_over(n);
		keep(n);
		check();
	}
	for (int n = 0; n < nfull; n++)
	{
		if (n == dead)
			continue;
		if ((kept & ~nodes[n].disk.has) != 0)
			fail("3: %s lacks a commit", names[n]);
		serving += serves(n);
		fails_over &= applied(n)->appointment.failover &&
			cvg_lead_latest(&nodes[n].m.facts)->failover;
	}
	if (serving != 1 && (dead < 0 || fails_over))
		fail("%d nodes serve in the end", serving);
}

/* ---- histories ---- */

typedef enum Step
{
	CUT, ISOLATE, HEAL, CRASH, FREEZE, START, BACK_UP, RESTORE, WAIT,
	SESSION, REPORT, PULL, SYNC, CALL, FLIP, SWITCH, FORCE, KEEP, STEPS
} Step;

static void
take_step(Step step, int n, int x)
{
	Memory	   *m = &nodes[n].m;

	now += step == WAIT ? below(LEASE) : 1;
	if (step == CUT || step == HEAL)
		set_cut(n, x, step == CUT);
	for (int y = 0; y < NODES && step == ISOLATE; y++)
		set_cut(n, y, true);
	if (step == CRASH)
		crash(x);
	else if (step == FREEZE)
		nodes[x].m.is_frozen = true;
	else if (step == START)
		start(x);
	else if (step == RESTORE)
		restore(n);
	else if (!runs(n))
		return;
	else if (step == BACK_UP)
	{
		note_alone(n);
		nodes[n].backup = nodes[n].disk;
	}
	else if (step == SESSION)
		run_session(n);
	else if (step == REPORT)
		report(n, x);
	else if (step == PULL)
		(void) pull(n, x);
	else if (step == SYNC)
		sync_with(n, x);
	else if ((step == CALL || step == FLIP) && x < nfull && m->ncalls < CALLS)
		m->calls[m->ncalls++] = (Call) {x, step == FLIP};
	else if (step == SWITCH)
		switch_over(n);
	else if (step == FORCE)
		force(n);
	else if (step == KEEP)
		keep(n);
}

static void
set_up(void)
{
	static const int groups[][2] = {{2, 0}, {2, 0xB}, {3, 0x7}, {3, 0xB}};
	const int  *group = groups[below(lengthof(groups))];

	memset(nodes, 0, sizeof(nodes));
	memset(is_cut, 0, sizeof(is_cut));
	nfull = group[0];
	voters = group[1];
	now = 1;
	forced_at = restored_at = 0;
	confirmed = 0;
	lease = (typeof(lease)) {.holder = -1};
	for (int n = 0; n < NODES; n++)
	{
		nodes[n].disk.has = nodes[n].backup.has = 1;
		nodes[n].skew = below(3) == 0 ? 2 * LEASE : 0;
		start(n);
		nodes[n].m.facts.is_cleared = true;
	}
	entries[0] = (Entry) {cvg_lead_first(&nodes[0].m.facts)};
	nentries = 1;
	if (below(2) == 0)
		(void) prepare(0, (Call) {0, true});
	for (int n = 0; n < nfull && below(4) != 0; n++)
		sync_with(n, 0);
}

void
run_history(void)
{
	static const int usual[STEPS] = {
		[CUT] = 4, [ISOLATE] = 2, [HEAL] = 8, [CRASH] = 2, [FREEZE] = 2, [START] = 10,
		[BACK_UP] = 2, [RESTORE] = 1, [WAIT] = 3, [SESSION] = 12, [REPORT] = 8, [PULL] = 4,
		[SYNC] = 8, [CALL] = 6, [FLIP] = 6, [SWITCH] = 30, [FORCE] = 1, [KEEP] = 24
	};
	int			weights[STEPS];
	int			total = 0;

	set_up();

	/* each history leaves out some kinds of step, so that the others go deep */
	for (Step step = 0; step < STEPS; step++)
		total += weights[step] = step == SWITCH || step == KEEP || below(3) > 0 ? usual[step] : 0;
	for (int left = 20 + below(180); left > 0 && !has_failed(); left--)
	{
		Step		step = 0;
		int			n = below(nfull);
		int			x = below(nfull + 1);

		for (int lot = below(total); (lot -= weights[step]) >= 0;)
			step++;
		take_step(step, n, x < nfull ? x : WITNESS);
		check();
	}
	check_end(below(2) == 0 ? -1 : below(nfull));
}
