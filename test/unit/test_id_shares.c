/*
 * Which id share a joining node takes: core/members/id_shares.h.
 *
 * Newcomers reserve numbers one message at a time, interleaved at random, and each reaches only
 * some members.  No two may end with the same number.  Without the rule, two must.
 */
#include "unit.h"
#include "core/members/id_shares.h"

#define TOTAL		16
#define MAX_MEMBERS	6
#define NEWCOMERS	4

typedef struct Newcomer
{
	bool		reaches[MAX_MEMBERS];
	bool		refused[TOTAL + 1];
	int			number;			/* that it is reserving; 0: it must choose */
	int			next;			/* member to ask */
	bool		done;
} Newcomer;

/* Member i has number i + 1. */
static int
choose(const Newcomer *c, int members, bool with_rule)
{
	CvgShareHolder holders[MAX_MEMBERS + TOTAL];
	int			n = 0;

	for (int i = 0; i < members; i++)
		holders[n++] = (CvgShareHolder) {i + 1, c->reaches[i] || !with_rule, c->reaches[i]};
	for (int k = 1; k <= TOTAL; k++)
	{
		if (c->refused[k])
			holders[n++] = (CvgShareHolder) {k, !with_rule};
	}
	return cvg_share_choose(holders, n, TOTAL);
}

/* Returns whether two newcomers got the same number. */
static bool
race(bool with_rule)
{
	int			members = 1 + unit_below(MAX_MEMBERS);
	const Newcomer *reserved[MAX_MEMBERS][TOTAL + 1] = {0};
	Newcomer	all[NEWCOMERS] = {0};
	bool		taken[TOTAL + 1] = {0};

	for (Newcomer *c = all; c < all + NEWCOMERS; c++)
	{
		for (int i = 0; i < members; i++)
			c->reaches[i] = unit_below(2) == 0;
		c->reaches[unit_below(members)] = true;
	}
	for (int left = NEWCOMERS; left > 0;)
	{
		Newcomer   *c = &all[unit_below(NEWCOMERS)];

		if (c->done)
			continue;
		if (c->number == 0)
		{
			c->next = 0;
			c->number = choose(c, members, with_rule);
			c->done = c->number == 0;
		}
		else if (c->next == members)
		{
			if (taken[c->number])
				return true;
			taken[c->number] = c->done = true;
		}
		else if (c->reaches[c->next] && reserved[c->next][c->number] != NULL)
		{
			c->refused[c->number] = true;
			c->number = 0;
		}
		else if (c->reaches[c->next++])
			reserved[c->next - 1][c->number] = c;
		left -= c->done;
	}
	return false;
}

#define CHOICE(total, ...) \
	cvg_share_choose((CvgShareHolder[]) {__VA_ARGS__}, \
					 lengthof(((CvgShareHolder[]) {__VA_ARGS__})), \
					 total)
#define UP(n)		{n, true, true}
#define DOWN(n)		{n}
#define REMOVED(n)	{n, false, false, true}

int
main(void)
{
	int			with = 0;
	int			without = 0;

	unit_start(unit_env_seed());
	CHECK(CHOICE(16, UP(1), UP(2)) == 3, "the lowest free one");
	CHECK(CHOICE(16, DOWN(1), UP(2)) == 4, "one whose dealer is up");
	CHECK(CHOICE(16, UP(1), DOWN(CVG_SHARE_UNKNOWN)) == 0, "none beside an unknown one");
	CHECK(CHOICE(16, UP(1), REMOVED(2)) == 3, "that of a removed node comes last");
	CHECK(CHOICE(2, UP(1), REMOVED(2)) == 2, "and is used then");
	CHECK(CHOICE(3, UP(1), REMOVED(2), DOWN(3)) == 0, "if all answer");
	CHECK(CHOICE(16, UP(0)) == 0, "none if only another newcomer answers");
	for (int i = 0; i < 20000; i++)
	{
		with += race(true);
		without += race(false);
	}
	CHECK(with == 0, "%d races gave one number to two nodes", with);
	CHECK(without > 0, "the races must notice if the rule is left out");
	return unit_done();
}
