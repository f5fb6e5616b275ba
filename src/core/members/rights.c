/*-------------------------------------------------------------------------
 *
 * rights.c
 *	  Which rights of a bounded counter a node inherits, and which it hands on.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/rights.h"

/* A counter is busy if its mark is younger than this. */
#define BUSY_US		INT64CONST(1000000)

/* Has a member been removed? */
static bool
is_removed(const CvgMember *member)
{
	return (member->report.flags & CVG_REPORT_FORGOTTEN) != 0;
}

/* Return the member that a replica id belongs or has belonged to, preferring a living one. */
static const CvgMember *
member_of(const CvgRightsView *view, CvgSlice replica)
{
	const CvgMember *found = NULL;

	for (const CvgMember *m = view->members; m < view->members + view->nmembers; m++)
	{
		if (cvg_is_incarnation(replica, m->report.node_name) && (found == NULL || !is_removed(m)))
			found = m;
	}
	return found;
}

CvgHolder
cvg_rights_holder(const CvgRightsView *view, CvgSlice replica, CvgSlice *heir)
{
	const CvgMember *member = member_of(view, replica);

	*heir = view->self;
	if (cvg_is_incarnation(replica, cvg_incarnation_node(view->self)))
		return cvg_slice_eq(replica, view->self) ? CVG_HOLDER_LIVES : CVG_HOLDER_ENDED;
	if (member == NULL)
		return CVG_HOLDER_UNKNOWN;
	if (!is_removed(member))
	{
		/* a peer that has never answered has no id yet */
		*heir = member->report.replica_id;
		return heir->len == 0 || cvg_slice_eq(replica, *heir) ? CVG_HOLDER_LIVES : CVG_HOLDER_ENDED;
	}
	for (const CvgMember *m = view->members; m < view->members + view->nmembers; m++)
	{
		if (!is_removed(m) && cvg_slice_cmp(m->report.node_name, cvg_incarnation_node(*heir)) < 0)
			*heir = m->report.replica_id.len > 0 ? m->report.replica_id : m->report.node_name;
	}
	return CVG_HOLDER_ENDED;
}

/* May this node take the rights of a replica id now? */
static bool
inherits(const CvgRightsView *view, CvgSlice replica)
{
	const CvgMember *member = member_of(view, replica);
	CvgSlice	heir;

	return view->has_all && cvg_rights_holder(view, replica, &heir) == CVG_HOLDER_ENDED &&
		cvg_slice_eq(heir, view->self) &&
		(member == NULL || cvg_is_other_life(replica, view->self) ||
		 cvg_member_settled(member, view->members, view->nmembers, view->progress));
}

/* Return how many rights a replica can use. */
static int64
usable(const CvgRights *rights, int n, CvgSlice replica)
{
	for (int i = 0; i < n; i++)
	{
		if (cvg_slice_eq(rights[i].replica, replica))
			return cvg_clamp_int64(Max(rights[i].usable, 0));
	}
	return 0;
}

/*
 * Return how many rights a wish needs in this counter, or 0 if it is about another one.
 *
 * A node that has never written a busy counter knows only marks that the counter soon forgets.  So
 * such a wish counts for each counter that it may be about, but not with its amount.
 */
static int64
wished(const CvgShortage *wish, CvgSlice counter)
{
	int			n;
	CvgCount   *updates = cvg_bcounter_recent(counter, wish->counter.replica, &n);
	bool		may_have_forgotten = n >= CVG_CRDT_RECENT && updates[0].stamp > wish->counter.stamp;
	bool		found = false;

	for (int i = 0; i < n; i++)
		found |= updates[i].stamp == wish->counter.stamp;
	pfree(updates);
	if (!may_have_forgotten || wish->by.stamp - wish->counter.stamp > BUSY_US)
		return found ? wish->amount : 0;
	pfree(cvg_bcounter_recent(counter, wish->by.replica, &n));
	return n == 0 ? 1 : 0;
}

/* Return the largest wish for a counter, of this node or of any. */
static int64
largest_wish(const CvgRightsView *view, CvgSlice counter, bool only_own)
{
	int64		largest = 0;

	for (const CvgShortage *w = view->wishes; w < view->wishes + view->nwishes; w++)
	{
		int64		amount = only_own && !cvg_slice_eq(w->by.replica, view->self) ? 0 :
			wished(w, counter);

		largest = Max(largest, amount);
	}
	return largest;
}

/* Has this node handed rights to the wishing one since its wish? */
static bool
has_served(const CvgRightsView *view, const CvgShortage *wish, CvgSlice counter)
{
	int			n;
	CvgCount   *updates = cvg_bcounter_recent(counter, view->self, &n);
	bool		found = false;

	for (int i = 0; i < n; i++)
		found |= updates[i].stamp > wish->by.stamp && cvg_slice_eq(updates[i].to, wish->by.replica);
	pfree(updates);
	return found;
}

bool
cvg_has_reported_entry(const CvgMember *member)
{
	if (member->report.progress.len > 0)
	{
		cvg_vclock_foreach(origin, member->report.progress)
		{
			if (origin.value > 0)
				return true;
		}
	}
	return member->report.last_seq > 0;
}

/* Return the number of nodes that can spend rights, including this one. */
static int
count_nodes(const CvgRightsView *view)
{
	int			nodes = 1;

	for (const CvgMember *m = view->members; m < view->members + view->nmembers; m++)
		nodes += !is_removed(m);
	return nodes;
}

/* Find a wish to serve.  Of two nodes that both have one, that with the first id goes first. */
static bool
serve_wish(const CvgRightsView *view, CvgSlice counter, const CvgRights *rights, int n,
		   CvgRightsMove *move)
{
	for (const CvgShortage *w = view->wishes; w < view->wishes + view->nwishes; w++)
	{
		int64		lacks = wished(w, counter) - usable(rights, n, w->by.replica);
		int64		spare = usable(rights, n, view->self);
		CvgSlice	heir;

		if (lacks <= 0)
			continue;
		if (cvg_slice_cmp(view->self, w->by.replica) < 0)
			spare -= largest_wish(view, counter, true);
		*move = (CvgRightsMove) {view->self, w->by.replica,
			Max(Min(lacks, spare), spare / count_nodes(view))};
		if (move->amount > 0 && !cvg_slice_eq(move->to, view->self) &&
			cvg_rights_holder(view, move->to, &heir) == CVG_HOLDER_LIVES &&
			!has_served(view, w, counter))
			return true;
	}
	return false;
}

/* If this node is the richest, find the poorest member if that runs short.  "keep" rights stay. */
static bool
fill_up(const CvgRightsView *view, const CvgRights *rights, int n, int64 keep, CvgRightsMove *move)
{
	int64		own = usable(rights, n, view->self);
	int64		least = own;
	int128		total = own;
	int64		share;

	for (const CvgMember *m = view->members; m < view->members + view->nmembers; m++)
	{
		int64		has = usable(rights, n, m->report.replica_id);

		if (is_removed(m) || !cvg_has_reported_entry(m))
			continue;
		if (has > own || (has == own && cvg_slice_cmp(m->report.replica_id, view->self) < 0))
			return false;
		if (has < least)
			move->to = m->report.replica_id;
		least = Min(least, has);
		total += has;
	}
	share = (int64) (total / count_nodes(view));
	move->from = view->self;
	move->amount = Min(share - least, own - Max(share, keep));
	return least < share - share / 2 && move->amount > 0;
}

/* Find a debt that this node's rights cover. */
static bool
pay_debt(const CvgRightsView *view, CvgSlice counter, const CvgRights *rights, int n,
		 CvgRightsMove *move)
{
	for (const CvgRights *r = rights; r < rights + n; r++)
	{
		int128		covered = r->held < 0 ? cvg_bcounter_covered(counter, r->replica, view->self) :
											0;

		*move = (CvgRightsMove) {view->self, r->replica, cvg_clamp_int64(covered)};
		if (covered > 0)
			return true;
	}
	return false;
}

bool
cvg_rights_next_move(const CvgRightsView *view, CvgSlice counter, CvgRightsMove *move)
{
	int			n;
	CvgRights  *rights = cvg_bcounter_rights(counter, &n);
	bool		found = false;

	for (int i = 0; i < n && !found; i++)
	{
		*move = (CvgRightsMove) {rights[i].replica, view->self, cvg_clamp_int64(rights[i].held)};
		found = move->amount > 0 && inherits(view, move->from);
	}
	if (!found && view->balances)
		found = pay_debt(view, counter, rights, n, move) ||
			serve_wish(view, counter, rights, n, move) ||
			(view->all_in_touch &&
			 fill_up(view, rights, n, largest_wish(view, counter, true), move));
	pfree(rights);
	return found;
}
