/*-------------------------------------------------------------------------
 *
 * shard_host.c
 *	  Which node of a shard takes the statements of all routers; see shard_host.h.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/shard_host.h"

/*
 * A node that is not ready may be too far behind to see that others wait for it.  So it draws again
 * at this interval.
 */
#define UNREADY_REDRAW_US	INT64CONST(3000000)

/*
 * Is this ticket of node "self" lower than those of all other nodes that are not absent?  A void
 * ticket counts too, because the next one of its node may still be lower than ours.
 */
static bool
is_first_in_line(const CvgHostRow *rows, int n, int self, int64 ticket)
{
	for (int i = 0; i < n; i++)
	{
		if (i != self && rows[i].presence != CVG_HOST_ABSENT &&
			(rows[i].ticket < ticket || (rows[i].ticket == ticket && i < self)))
			return false;
	}
	return true;
}

/* Has the present ticket of a row won? */
static bool
has_won(const CvgHostRow *row)
{
	return row->ticket != 0 && row->won == row->ticket;
}

/*
 * Must this node draw a new ticket?  It "is outranked" if a fitter node is in line, and "yields" if
 * it is outranked or out of service.
 */
static bool
must_draw(const CvgHostRow *rows, int n, const CvgHostSelf *self, bool was_passed_over,
		  bool is_outranked, bool yields)
{
	const CvgHostRow *own = &rows[self->index];
	bool		has_no_ticket = own->ticket == 0;
	bool		yields_as_winner = yields && has_won(own);
	bool		blocks_fitter_node = is_outranked &&
		is_first_in_line(rows, n, self->index, own->ticket);
	bool		is_unready_too_long = is_outranked && !self->is_ready &&
		self->ticket_age > UNREADY_REDRAW_US;

	return has_no_ticket || self->has_restarted || was_passed_over || yields_as_winner ||
		blocks_fitter_node || is_unready_too_long;
}

/*
 * Has a node just become fitter than the host, which is thus about to resign?  Then it lets routers
 * wait: they try each node only once, and would be sent away by both.  Its ticket is from when it
 * restarted or was last unready, so a host that lingers does not delay routers for long.
 */
static bool
is_taking_over(const CvgHostRow *row, const CvgHostRow *host, int64 ticket_age)
{
	return row->rank > host->rank && ticket_age < 2 * UNREADY_REDRAW_US;
}

CvgHostStep
cvg_host_step(const CvgHostRow *rows, int n, const CvgHostSelf *self)
{
	const CvgHostRow *own = &rows[self->index];
	CvgHostStep step = {.row = *own};
	const CvgHostRow *winner = own;
	bool		is_outranked = false;
	bool		yields;
	int64		highest = 0;
	int64		ticket_age = self->ticket_age;

	Assert(self->index >= 0 && self->index < n);
	for (int i = 0; i < n; i++)
	{
		if (rows[i].won > winner->won)
			winner = &rows[i];
		highest = Max(highest, rows[i].ticket);
	}

	/* the rank beside a void ticket is from before its node was absent */
	for (int i = 0; i < n; i++)
		is_outranked |= i != self->index && rows[i].presence != CVG_HOST_ABSENT &&
			rows[i].ticket >= winner->won && rows[i].rank > self->rank &&
			!(has_won(own) && self->lingers);
	yields = is_outranked || self->rank == 0;
	step.row.rank = self->rank;
	step.was_passed_over = own->ticket < winner->won;
	if (must_draw(rows, n, self, step.was_passed_over, is_outranked, yields))
	{
		step.row.ticket = Max(self->now, highest + 1);
		step.resigns = has_won(own);
		ticket_age = 0;
	}
	if (!yields && is_first_in_line(rows, n, self->index, step.row.ticket))
		step.row.won = step.row.ticket;
	if (has_won(&step.row))
		step.verdict = CVG_HOST_HERE;
	else if (self->rank == 0 ||
			 (winner != own && has_won(winner) && winner->presence == CVG_HOST_PRESENT &&
			  !is_taking_over(&step.row, winner, ticket_age)))
		step.verdict = CVG_HOST_ELSEWHERE;
	return step;
}
