/*
 * group_id.c: a group from before 0.5.0 agrees on an id, while one of its nodes is set up anew.
 *
 * Nodes hear of one another's ids at random, and keep what they have heard for long.  What must
 * hold: no member refuses another; all refuse the node of the other group; and without that node,
 * all end with one final id.
 */
#include "seeds.h"

#include "core/members/group_id.h"

#define NODES		4
#define STEPS		60
#define ID_SIZE		64

typedef struct Node
{
	char		id[ID_SIZE];
	char		told[NODES][ID_SIZE];
} Node;

static Node nodes[NODES];
static int	replaced;			/* the node that has called create_group() again, or -1 */

/* Clocks may be wrong, so ids come in any order. */
static void
draw(int n, const char *suffix)
{
	snprintf(nodes[n].id, ID_SIZE, "%016x%015x%x%s", below(1000), n, n == replaced, suffix);
}

/* Node n gets the facts of node m: group/members/own_group.c. */
static void
hear(int n, int m)
{
	Node	   *node = &nodes[n];
	bool		lists_us = m != replaced || (cvg_group_id_is_final(node->id) && below(2) == 0);
	CvgGroupVerdict verdict = cvg_group_id_verdict(node->id, nodes[m].id, !lists_us);
	const char *told[NODES - 1];

	if ((verdict == CVG_GROUP_REFUSE) != (m == replaced))
		fail("node %d with \"%s\" misjudges node %d with \"%s\"", n, node->id, m, nodes[m].id);
	if (verdict == CVG_GROUP_REFUSE)
		return;
	strlcpy(node->told[m], nodes[m].id, ID_SIZE);
	for (int i = 1; i < NODES; i++)
		told[i - 1] = node->told[(n + i) % NODES];
	if (verdict == CVG_GROUP_ADOPT)
		strlcpy(node->id, node->told[m], ID_SIZE);
	else if (node->id[0] == '\0')
		draw(n, CVG_GROUP_PROPOSED);
	else if (cvg_group_has_agreed(node->id, told, NODES - 1))
		node->id[CVG_GROUP_ID_DIGITS] = '\0';
}

void
run_history(void)
{
	memset(nodes, 0, sizeof(nodes));
	replaced = -1;
	for (int i = below(STEPS); i > 0 && !has_failed(); i--)
	{
		int			n = below(NODES);

		if (replaced < 0 && below(STEPS) == 0)
		{
			replaced = n;
			draw(n, "");
		}
		if (n != replaced)
			hear(n, (n + 1 + below(NODES - 1)) % NODES);
	}
	for (int i = 0; i < 4 * NODES * NODES && replaced < 0; i++)
	{
		if (i / NODES % NODES != i % NODES)
			hear(i / NODES % NODES, i % NODES);
	}
	for (int n = 0; n < NODES && replaced < 0; n++)
	{
		if (!cvg_group_id_is_final(nodes[n].id) || strcmp(nodes[n].id, nodes[0].id) != 0)
			fail("node %d ends with \"%s\"", n, nodes[n].id);
	}
}
