/*-------------------------------------------------------------------------
 *
 * report_links.c
 *	  The chart of converge.report() that shows the links of the whole group.
 *
 * The nodes stand in a circle, by datacenter and name.  A line joins two nodes if one gets changes
 * from the other, by the remarks in their reports (core/members/gossip.h).  Names are written out
 * while they fit, and are always shown on hovering.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "api/check/report_links.h"
#include "core/members/gossip.h"
#include "node/guc.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/peer_slots.h"

#define RADIUS		110
#define MAX_LABELS	48

/* A node in the circle. */
typedef struct Dot
{
	char		name[CVG_NAME_LEN];
	int			slot;			/* of the member, or CVG_ABOUT_US */
	int			datacenter;
	bool		is_up;
	uint8		remarks[CVG_MAX_MEMBERS + 1];	/* by slot */
	double		angle;			/* clockwise from the right */
} Dot;

/* Fill "dots" with this node and its members, and return their number. */
static int
list_dots(CvgDb *db, Dot *dots)
{
	int			n = 1;

	LWLockAcquire(&db->lock, LW_SHARED);
	dots[0] = (Dot) {.slot = CVG_ABOUT_US,.is_up = true};
	strlcpy(dots[0].name, db->node_name, CVG_NAME_LEN);
	cvg_foreach_member(m, db)
	{
		const CvgPeerSlot *link = cvg_peer_slot(db, m->node_name);
		Dot		   *dot = &dots[n];

		if (!cvg_member_is_current(m))
			continue;
		*dot = (Dot) {.slot = cvg_member_index(db, m),.is_up = cvg_reported_lately(m->received_at)};
		strlcpy(dot->name, m->node_name, CVG_NAME_LEN);
		if (dot->is_up)
			memcpy(dot->remarks, m->remarks, sizeof(dot->remarks));

		/* of our own links we know more than any report */
		dot->remarks[CVG_ABOUT_US] = m->server_pid != 0 ? CVG_REMARK_PULLS : 0;
		dots[0].remarks[dot->slot] = link != NULL && cvg_link_works(link, m) ? CVG_REMARK_PULLS : 0;
		n++;
	}
	LWLockRelease(&db->lock);
	for (int i = 0; i < n; i++)
		dots[i].datacenter = cvg_topology_datacenter(&cvg_topology, dots[i].name);
	return n;
}

static int
compare_dots(const void *a, const void *b)
{
	const Dot  *x = a;
	const Dot  *y = b;

	return x->datacenter != y->datacenter ? x->datacenter - y->datacenter :
											strcmp(x->name, y->name);
}

/* Draw the line between two nodes, if there is a link.  It is dashed if changes go only one way. */
static void
put_line(StringInfo out, const Dot *a, const Dot *b)
{
	int			ways = ((a->remarks[b->slot] & CVG_REMARK_PULLS) != 0) +
		((b->remarks[a->slot] & CVG_REMARK_PULLS) != 0);

	if (ways > 0 && a->is_up && b->is_up)
		appendStringInfo(out, "<path class=\"link%s\" d=\"M%.1f %.1fL%.1f %.1f\"/>\n",
						 ways == 1 ? " half" : "", RADIUS * cos(a->angle), RADIUS * sin(a->angle),
						 RADIUS * cos(b->angle), RADIUS * sin(b->angle));
}

/* Draw a node, with its name pointing away from the center if "labeled". */
static void
put_dot(StringInfo out, const Dot *dot, const char *name, bool labeled)
{
	bool		is_left = cos(dot->angle) < -0.01;
	int			room = CVG_LINKS_CHART / 2 - RADIUS - 12;

	appendStringInfo(out,
					 "<g transform=\"rotate(%.1f) translate(%d) rotate(%d)\">"
					 "<circle r=\"%d\" class=\"%s\"><title>%s</title></circle>",
					 dot->angle * 180 / M_PI, RADIUS, is_left ? 180 : 0,
					 dot->slot == CVG_ABOUT_US ? 7 :
						 labeled ? 4 :
												 2,
					 dot->is_up ? "good" : "bad", name);
	if (labeled)
		appendStringInfo(out, "<text x=\"%d\" y=\"4\" font-size=\"11\"%s%s>%s</text>",
						 is_left ? -10 : 10, is_left ? " text-anchor=\"end\"" : "",
						 strlen(dot->name) <= 9 ?
							 "" :
							 psprintf(" textLength=\"%d\" lengthAdjust=\"spacingAndGlyphs\"", room),
						 name);
	appendStringInfoString(out, "</g>\n");
}

char *
cvg_chart_of_links(CvgDb *db, char *(*escape) (const char *text))
{
	Dot		   *dots = palloc_array(Dot, CVG_MAX_MEMBERS + 1);
	int			n = list_dots(db, dots);
	StringInfoData out;

	if (n < 3)
		return NULL;
	qsort(dots, n, sizeof(Dot), compare_dots);
	initStringInfo(&out);
	appendStringInfo(&out, "<g transform=\"translate(%d %d)\">\n", CVG_LINKS_CHART / 2,
					 CVG_LINKS_CHART / 2);
	for (int i = 0; i < n; i++)
	{
		dots[i].angle = 2 * M_PI * i / n - M_PI / 2;
		for (int j = 0; j < i; j++)
			put_line(&out, &dots[j], &dots[i]);
	}
	for (int i = 0; i < n; i++)
		put_dot(&out, &dots[i], escape(dots[i].name),
				n <= MAX_LABELS || dots[i].slot == CVG_ABOUT_US);
	appendStringInfoString(&out, "</g>\n");
	return out.data;
}
