/*
 * Who may leave a group: core/members/topology.h.
 */
#include "unit.h"

#include "core/members/topology.h"

#define MAX_NODES	4

/*
 * "kinds" has a letter for each node: Up, Down, Leaving, or Witness.  "links" has a word for each,
 * with a CvgLinkReport for every node.
 */
static bool
is_cut(const char *kinds, const char *links)
{
	int			n = (int) strlen(kinds);
	CvgLinkReport reports[MAX_NODES][MAX_NODES];
	CvgLinkedNode nodes[MAX_NODES];
	int			to;
	int			from;

	for (int i = 0; i < n; i++)
	{
		for (int k = 0; k < n; k++)
			reports[i][k] = (CvgLinkReport) (links[i * (n + 1) + k] - '0');
		nodes[i] = (CvgLinkedNode) {kinds[i] != 'D', kinds[i] == 'W', kinds[i] == 'L', reports[i]};
	}
	return cvg_topology_find_cut(nodes, n, &to, &from);
}

int
main(void)
{
	unit_start(1);
	CHECK(!is_cut("LU", "02 20"));
	CHECK(!is_cut("LUU", "022 202 220"));

	/* a star: only links that work in both directions replace its hub */
	CHECK(!is_cut("ULU", "022 200 200"));
	CHECK(is_cut("LUU", "022 200 200"));
	CHECK(is_cut("LUU", "022 201 210"));
	CHECK(is_cut("LUU", "022 202 200"));

	/* a node that is down has the links that others list */
	CHECK(!is_cut("LUD", "021 201 000"));
	CHECK(is_cut("LUD", "021 200 000"));

	/* a ring stands one departure, but not two, nor a witness on its other side */
	CHECK(!is_cut("LUUU", "0202 2020 0202 2020"));
	CHECK(is_cut("LULU", "0202 2020 0202 2020"));
	CHECK(is_cut("LUWU", "0202 2020 0202 2020"));

	/* what is cut off already holds nobody back */
	CHECK(!is_cut("LUU", "021 201 110"));
	return unit_done();
}
