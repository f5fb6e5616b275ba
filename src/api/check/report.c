/*-------------------------------------------------------------------------
 *
 * report.c
 *	  converge.report(): the state of the group, as one HTML page with charts.
 *
 * It shows the caller what our views would, in the order of troubleshooting.  The first screen has
 * the verdict, the nodes and a line for each finding; lag, replication times and conflicts follow.
 * Each put_*() function appends one part of the page.  The page has no scripts and loads nothing.
 * Charts are inline SVG, WIDTH units wide to fit a phone, and scale with the page.
 *
 * All query results go through put_row(), which escapes them.  The SQL function sets its own
 * search_path, so the queries need not qualify the server's functions.
 *
 * A key-value *store* is a replicated table that is used through store_put() and store_get().  All
 * nodes keep all its rows, but only the *owners* of a key must confirm a write or are asked in a
 * read.  They are the nodes that follow the key on a *hash ring*, on which each node has many
 * points, so that a new member changes the owners of only its part of the keys.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "api/check/hint_parts.h"
#include "api/check/report_links.h"
#include "mb/pg_wchar.h"
#include "node/backend/result_rows.h"
#include "node/catalog/replicated.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/log/commit_wait.h"
#include "utils/builtins.h"

#define WIDTH		360
#define BUCKETS		32			/* of converge.stat_get_convergence() */
#define HOURS		24
#define MAX_TABLES	12			/* shown with their conflicts, worst first */
#define MAX_NODES	8			/* fit side by side on a phone */
#define REPLACEMENT_CHARACTER	0xFFFD

static const char page_head[] =
	"<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
	"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
	"<style>\n"
	":root { color-scheme: light dark; --paper: #f2f6f6; --ink: #10242b; --muted: #4d636b; --line: "
	"#cfdbdd; --good: #0a7871; --bad: #b04e09; }\n"
	"@media (prefers-color-scheme: dark) { :root { --paper: #0d181c; --ink: #e2edef; --muted: "
	"#9db2b9; --line: #2a434c; --good: #4ccabd; --bad: #f2a661; } }\n"
	"body { margin: 0 auto; max-width: 68rem; padding: 1.5rem 1.25rem 3rem; background: "
	"var(--paper); color: var(--ink);\n"
	"  font: 1rem/1.5 Seravek, 'Gill Sans Nova', Ubuntu, Calibri, 'DejaVu Sans', sans-serif; "
	"overflow-wrap: anywhere; }\n"
	"h1, .overall { font-weight: bold; }\n"
	".overall + h1 { font-size: 1rem; }\n"
	"h1, .overall { font-size: clamp(1.2rem, 4vw, 1.7rem); line-height: 1.25; "
	"letter-spacing: -.01em; margin: .2rem 0 0; text-wrap: balance; }\n"
	"h1::first-letter { text-transform: uppercase; }\n"
	"h2 { font-size: 1.2rem; margin: 0 0 .7rem; }\n"
	"p { margin: .4rem 0; }\n"
	".quiet, th { color: var(--muted); }\n"
	"main { display: grid; gap: 2.6rem 3.5rem; margin-top: 1.8rem; grid-template-columns: "
	"repeat(auto-fit, minmax(min(100%, 21rem), 1fr)); }\n"
	".glance { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: 1.6rem 2rem; }\n"
	".glance > * { flex: 1 1 19rem; min-width: 0; }\n"
	".glance > .findings { flex: 20 1 30rem; font-size: .93rem; }\n"
	"details { border-top: 1px solid var(--line); }\n"
	"details.echo { margin-left: 1.4rem; color: var(--muted); }\n"
	"summary { padding: .35rem 0; cursor: pointer; }\n"
	"summary b { font-weight: 600; }\n"
	"details p, pre { margin: 0 0 .6rem 1.1rem; }\n"
	"pre { white-space: pre-wrap; padding: .4rem .6rem; border-left: 3px solid var(--line); "
	"font-size: .85rem; color: var(--ink); user-select: all; }\n"
	".fail, .warn { color: var(--bad); }\n"
	".ok { color: var(--good); }\n"
	"svg { display: block; width: 100%; max-width: 30rem; height: auto; font-size: 13px; fill: "
	"var(--ink); }\n"
	"svg .quiet { fill: var(--muted); }\n"
	"svg .good { fill: var(--good); }\n"
	"svg .bad { fill: var(--bad); }\n"
	"svg .back { fill: var(--line); }\n"
	"svg path { fill: none; stroke: var(--good); stroke-width: 2.5; }\n"
	"svg path.down { stroke: var(--bad); stroke-dasharray: 5 5; }\n"
	"svg path.link { stroke-width: 1; }\n"
	"svg path.half { stroke-dasharray: 2 3; }\n"
	"svg path.none { stroke: var(--line); }\n"
	"svg path.arcs { fill: var(--good); stroke: none; }\n"
	"table { border-collapse: collapse; width: 100%; max-width: 30rem; margin-top: .8rem; "
	"font-size: .93rem; }\n"
	"th, td { text-align: right; font-weight: 400; padding: .3rem 0 .3rem .8rem; border-top: "
	"1px solid var(--line); font-variant-numeric: tabular-nums; }\n"
	"th, td { white-space: nowrap; }\n"
	"th:first-child, td:first-child { text-align: left; padding-left: 0; white-space: normal; }\n"
	"td.lacks { color: var(--bad); font-weight: 600; }\n"
	"</style>\n";

/* Return text as HTML.  Special and non-ASCII characters become numeric character references. */
static char *
escape_html(const char *text)
{
	/* text in an SQL_ASCII database may or may not be UTF-8 */
	const char *p = GetDatabaseEncoding() == PG_SQL_ASCII ?
		text :
		pg_server_to_any(text, strlen(text), PG_UTF8);
	const char *end = p + strlen(p);
	StringInfoData out;

	initStringInfo(&out);
	while (p < end)
	{
		int			n = pg_encoding_verifymbchar(PG_UTF8, p, end - p);

		if (IS_HIGHBIT_SET(*p) || strchr("&<>\"'", *p) != NULL)
			appendStringInfo(&out, "&#%u;",
							 n > 0 ? utf8_to_unicode((const unsigned char *) p) :
									 REPLACEMENT_CHARACTER);
		else
			appendStringInfoChar(&out, *p);
		p += Max(n, 1);
	}
	return out.data;
}

/*
 * Append HTML, in which $1 to $9 stand for the columns of a row of the latest query.  The values
 * are escaped, and nulls are left out.
 */
static void
put_row(StringInfo out, uint64 row, const char *html)
{
	for (const char *p = html; *p != '\0'; p++)
	{
		char	   *value;

		if (*p != '$')
			appendStringInfoChar(out, *p);
		else if ((value = cvg_sql_text(row, *++p - '0')) != NULL)
			appendStringInfoString(out, escape_html(value));
	}
}

/*
 * Open a section with its heading, and an SVG chart of this height unless that is 0.  The caller
 * closes both.
 */
static void
begin_section(StringInfo out, const char *title, int height)
{
	appendStringInfo(out, "<section>\n<h2>%s</h2>\n", title);
	if (height > 0)
		appendStringInfo(out, "<svg viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">\n", WIDTH,
						 height, title);
}

/* ---- Overall state ---- */

/* Columns of findings_query. */
enum
{
	FINDING_LEVEL = 1,
	FINDING_SUBJECT,
	FINDING_TEXT,
	FINDING_HEADLINE,
	FINDING_CODE,
	FINDING_WHAT_TO_DO,
	FINDING_COMMAND,
	FINDING_CLASS
};

/*
 * Selects the findings of check(), each followed by its *echoes*: findings that have no other cause
 * than that one, and need no repair of their own.
 */
static const char findings_query[] =
	"WITH f AS MATERIALIZED (SELECT *, row_number() OVER () AS place FROM converge.diagnostics)"
	" SELECT level, subject, finding, concat(NULLIF(subject, 'sync') || ': ', finding), code,"
	"  what_to_do, command, CASE WHEN cause IS NOT NULL THEN 'echo' END"
	" FROM f e, LATERAL (SELECT min(c.place) AS cause FROM f c"
	"  WHERE (e.code, c.code) IN (('link_failed', 'node_unreachable'),"
	"     ('log_expires', 'node_unreachable'), ('apply_failed', 'entry_stuck'))"
	"    AND strpos(c.finding, '\"' || split_part(e.subject, ' ', 2) || '\"') > 0) c"
	" ORDER BY min(place) OVER (PARTITION BY COALESCE(cause, place)), cause IS NOT NULL, place";

/* Append a finding, which unfolds to its explanation and its commands. */
static void
put_finding(StringInfo out, uint64 row)
{
	List	   *parts = cvg_hint_parts(cvg_sql_text(row, FINDING_WHAT_TO_DO),
									   cvg_sql_text(row, FINDING_COMMAND));

	put_row(out, row, "<details class=\"$8\"><summary><b class=\"$1\">$1</b> <b>$2</b>: $3"
			"</summary>\n");
	foreach_ptr(CvgHintPart, part, parts)
		appendStringInfo(out, part->is_sql ? "<pre><code>%s</code></pre>\n" : "<p>%s</p>\n",
						 escape_html(part->text));
	put_row(out, row, "<p class=\"quiet\">Code: $5</p></details>\n");
}

/* Append a line that sums up the n rows of findings_query, unless the headline says it all. */
static void
put_summary(StringInfo out, uint64 n)
{
	int			failures = 0;
	int			warnings = 0;
	uint64		sync = 0;

	for (uint64 i = 0; i < n; i++)
	{
		failures += strcmp(cvg_sql_text(i, FINDING_LEVEL), "fail") == 0;
		warnings += strcmp(cvg_sql_text(i, FINDING_LEVEL), "warn") == 0;
		if (strcmp(cvg_sql_text(i, FINDING_SUBJECT), "sync") == 0)
			sync = i;
	}
	if (sync == 0)
		return;
	appendStringInfo(out, "<p class=\"overall\">%d failure%s, %d warning%s; ", failures,
					 failures == 1 ? "" : "s", warnings, warnings == 1 ? "" : "s");
	put_row(out, sync, "$3</p>\n");
}

/* Append a summary and the worst finding of check(), and return the section with all findings. */
static char *
put_verdict(StringInfo out)
{
	uint64		n = cvg_sql(findings_query, "");
	StringInfoData list;

	initStringInfo(&list);
	appendStringInfoString(&list, "<section class=\"findings\">\n<h2>Findings</h2>\n");
	put_summary(out, n);
	if (n > 0)
		put_row(out, 0, "<h1 class=\"$1\">$4</h1>\n");
	for (uint64 i = 0; i < n; i++)
		put_finding(&list, i);
	appendStringInfoString(&list, "</section>\n");
	return list.data;
}

/* Append a line that names the leader, if there is one. */
static void
put_leader(StringInfo out)
{
	if (cvg_sql("SELECT leader, CASE WHEN NOT serves THEN ', which does not serve' END,"
				" CASE WHEN failover > '0' THEN format(' Another node takes over after %s s.',"
				"  extract(epoch FROM failover)::float8) END"
				" FROM converge.leadership WHERE leader IS NOT NULL", "") > 0)
		put_row(out, 0, "<p class=\"quiet\">The leader is $1$2.$3</p>\n");
}

/* ---- Links of this node ---- */

/*
 * Selects a row for each other node: its name, the CSS classes of its branch and its dot, and a
 * line of text each for what we have to apply and to send.
 */
static const char links_query[] =
	"SELECT coalesce(p.name, h.node_name),"
	" CASE WHEN p.name IS NULL THEN 'none' WHEN p.state = 'streaming' THEN 'up' ELSE 'down' END,"
	" CASE WHEN h.alive AND coalesce(p.state = 'streaming', true) THEN 'good' ELSE 'bad' END,"
	" CASE WHEN p.name IS NULL THEN 'no direct link; its changes are relayed'"
	"  ELSE concat(CASE WHEN p.state <> 'streaming' THEN p.state || ', ' END,"
	"   CASE WHEN p.lag_seconds IS NULL THEN 'lag unknown'"
	"    WHEN p.lag_seconds < 5 AND p.lag_entries = 0 AND p.state = 'streaming'"
	"     THEN 'nothing to apply'"
	"    WHEN p.lag_seconds < 60 THEN format('lag %s s', round(p.lag_seconds::numeric, 1))"
	"    WHEN p.lag_seconds < 7200 THEN format('lag %s min', round(p.lag_seconds / 60))"
	"    WHEN p.lag_seconds < 172800 THEN format('lag %s h', round(p.lag_seconds / 3600))"
	"    ELSE format('lag %s days', round(p.lag_seconds / 86400)) END,"
	"   CASE WHEN p.lag_entries > 0 THEN format(', %s to apply', p.lag_entries) END) END,"
	" CASE WHEN h.reported_at IS NULL THEN 'no contact yet'"
	"  ELSE concat(CASE WHEN NOT h.alive THEN format('last seen %s, ', "
	"to_char(h.reported_at, 'Mon DD HH24:MI')) END,"
	"   CASE WHEN h.kept_entries = 0 THEN 'nothing to send'"
	"    ELSE format('%s to send', h.kept_entries) END) END"
	/* a node without a link is judged by its relayed reports */
	" FROM (SELECT * FROM converge.stat_peers WHERE state <> 'unlinked') p FULL "
	"JOIN (SELECT *, available OR reported_at > clock_timestamp()"
	"   - current_setting('converge.heartbeat_interval')::interval - interval '5 s' AS alive"
	"  FROM converge.hints WHERE NOT forgotten) h ON h.node_name = p.name"
	/* in a large group, the chart of all links has the nodes that are relayed and well */
	" WHERE p.name IS NOT NULL OR h.alive IS NOT TRUE"
	"  OR (SELECT count(*) FROM converge.hints WHERE NOT forgotten) < " CppAsString2(MAX_NODES)
	" ORDER BY 1";

/* Draw a tree with this node as the root and a branch for each other node. */
static void
put_links(StringInfo out, const char *node)
{
	uint64		n = cvg_sql(links_query, "");

	begin_section(out, "Connections of this node", 42 + 62 * (int) n);
	for (int i = n - 1; i >= 0; i--)
	{
		int			y = 62 * (i + 1);

		/* squeeze a long name; node names are ASCII */
		const char *fit = strlen(cvg_sql_text(i, 1)) > 36 ?
			" textLength=\"295\" lengthAdjust=\"spacingAndGlyphs\"" :
			"";

		put_row(out, i, psprintf("<path class=\"$2\" d=\"M12 14V%dq0 12 12 12H42\"/><circle "
								 "cx=\"46\" cy=\"%d\" r=\"5\" class=\"$3\"/><text x=\"60\" "
								 "y=\"%d\" font-weight=\"600\"%s>$1</text><text x=\"60\" "
								 "y=\"%d\">$4</text><text x=\"60\" y=\"%d\" "
								 "class=\"quiet\">$5</text>\n",
								 y - 12, y, y + 5, fit, y + 21, y + 36));
	}
	appendStringInfo(out,
					 "<circle cx=\"12\" cy=\"14\" r=\"8\" class=\"good\"/><text x=\"28\" y=\"19\" "
					 "font-weight=\"600\">%s</text>\n</svg>\n</section>\n",
					 escape_html(node));
}

/* Draw all nodes, with the links that exist now. */
static void
put_all_links(StringInfo out)
{
	char	   *chart = cvg_chart_of_links(cvg_db(), escape_html);

	if (chart == NULL)
		return;
	begin_section(out, "Links of the group", CVG_LINKS_CHART);
	appendStringInfo(out,
					 "%s</svg>\n<p class=\"quiet\">As last reported. A dashed link carries changes "
					 "in one direction.</p>\n</section>\n",
					 chart);
}

/* ---- Lag between all nodes ---- */

/* The characters that fit above the columns.  Nodes with longer names are numbered. */
#define HEADINGS_WIDTH	30

/*
 * Append a table that shows how many transactions each node lacks from each other node, by their
 * latest reports.  It has at most MAX_NODES nodes, and is left out if there are fewer than three.
 */
static void
put_lag_matrix(StringInfo out)
{
	CvgDb	   *db = cvg_db();
	const CvgMemberSlot *members[MAX_NODES] = {NULL};	/* the first stands for this node */
	CvgNames	nodes = {0};
	int64		lacks[MAX_NODES][MAX_NODES];
	size_t		width = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_names_add(&nodes, db->node_name);
	for (int i = 0; i < CVG_MAX_MEMBERS && nodes.n < MAX_NODES; i++)
	{
		if (!cvg_member_has_data(&cvg_db_members(db)->slots[i]) ||
			cvg_db_members(db)->slots[i].received_at == 0)
			continue;
		members[nodes.n] = &cvg_db_members(db)->slots[i];
		cvg_names_add(&nodes, cvg_db_members(db)->slots[i].node_name);
	}

	/* lacks[i][j] is what node j has committed, less what node i has applied of that */
	for (int j = 0; j < nodes.n; j++)
	{
		CvgOriginSlot *origin = members[j] == NULL ? cvg_origin_slot(db, db->origin) :
			cvg_origin_slot_by_name(db, cvg_slice_cstring(members[j]->replica_id));
		int64		written = members[j] == NULL ? cvg_committed_seq(db) : members[j]->last_seq;

		for (int i = 0; i < nodes.n; i++)
			lacks[i][j] = Max(written -
							  (origin == NULL ? 0 : members[i] == NULL ? origin->seq :
							   members[i]->progress[cvg_origin_index(db, origin)]),
							  0);
	}
	LWLockRelease(&db->lock);

	if (nodes.n < 3)
		return;					/* the chart of the links shows all there is */
	for (int i = 0; i < nodes.n; i++)
		width += strlen(nodes.names[i]) + 2;
	begin_section(out, "Lag between all nodes", 0);
	appendStringInfoString(out, "<table><tr><th>transactions of");
	for (int i = 0; i < nodes.n; i++)
		appendStringInfo(out, "<th>%s",
						 width <= HEADINGS_WIDTH ? escape_html(nodes.names[i]) :
												   psprintf("%d", i + 1));
	appendStringInfoString(out, "</tr>\n");
	for (int i = 0; i < nodes.n; i++)
	{
		appendStringInfo(out, "<tr><td>%s%s</td>",
						 width <= HEADINGS_WIDTH ? "" : psprintf("%d ", i + 1),
						 escape_html(nodes.names[i]));
		for (int j = 0; j < nodes.n; j++)
		{
			if (i == j)
				appendStringInfoString(out, "<td></td>");
			else
				appendStringInfo(out, "<td%s>" INT64_FORMAT "</td>",
								 lacks[i][j] > 0 ? " class=\"lacks\"" : "", lacks[i][j]);
		}
		appendStringInfoString(out, "</tr>\n");
	}
	appendStringInfoString(out,
						   "</table>\n<p class=\"quiet\">Transactions not applied yet, as last "
						   "reported.</p>\n</section>\n");
}

/* ---- Replication latency ---- */

/*
 * Draw a histogram of BUCKETS counts, from the first to the last nonempty bucket, 80 units high and
 * starting at y.  Bucket i is labeled with 2^i microseconds.
 */
static void
put_bars(StringInfo out, int y, const int64 *counts)
{
	int64		most = 1;
	int			first = BUCKETS;
	int			last = -1;
	double		width;

	for (int i = 0; i < BUCKETS; i++)
	{
		if (counts[i] == 0)
			continue;
		first = Min(first, i);
		last = i;
		most = Max(most, counts[i]);
	}
	if (last < 0)
	{
		appendStringInfo(
			out, "<text x=\"0\" y=\"%d\" class=\"quiet\">No measurements yet.</text>\n",
			y + 20);
		return;
	}
	width = Min((double) WIDTH / (last - first + 1), 60);
	for (int i = first; i <= last; i++)
	{
		double		us = ldexp(1, i);
		double		x = width * (i - first);
		double		height = counts[i] == 0 ? 0 : Max(80.0 * counts[i] / most, 1.5);

		appendStringInfo(out,
						 "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" "
						 "class=\"good\"><title>" INT64_FORMAT "</title></rect>",
						 x, y + 80 - height, width - 1.5, height, counts[i]);
		if ((i - first) % (int) ceil(50 / width) == 0 && x <= WIDTH - 44)
			appendStringInfo(
				out, "<text x=\"%.1f\" y=\"%d\" class=\"quiet\" font-size=\"11\">%.0f %s</text>", x,
				y + 94,
				us < 1e3 ? us :
					us < 1e6 ? us / 1e3 :
							   us / 1e6,
				us < 1e3 ? "&#181;s" :
					us < 1e6 ? "ms" :
							   "s");
	}
	appendStringInfoChar(out, '\n');
}

/*
 * Append the section on replication latency: histograms for incoming and for outgoing changes, and
 * a table of percentiles.
 */
static void
put_convergence(StringInfo out)
{
	int64		counts[2][BUCKETS] = {{0}};
	uint64		n = cvg_sql("SELECT (c.origin = 'everywhere')::int::int8, b.i, sum(b.n)::int8"
							" FROM converge.stat_get_convergence() c, "
							"unnest(c.buckets) WITH ORDINALITY b(n, i) GROUP BY 1, 2", "");

	for (uint64 i = 0; i < n; i++)
	{
		int64		bucket = cvg_sql_int64(i, 2) - 1;

		if (bucket < BUCKETS)
			counts[cvg_sql_int64(i, 1)][bucket] = cvg_sql_int64(i, 3);
	}
	if (n == 0 || cvg_sql("SELECT 1 FROM converge.stat_convergence WHERE entries > 0", "") == 0)
	{
		begin_section(out, "Replication latency", 0);
		appendStringInfoString(out,
							   "<p class=\"quiet\">No measurements yet.</p>\n</section>\n");
		return;
	}
	begin_section(out, "Replication latency", 250);
	appendStringInfoString(
		out, "<text x=\"0\" y=\"14\">from commit on the origin to commit on this node</text>\n");
	put_bars(out, 24, counts[0]);
	appendStringInfoString(
		out, "<text x=\"0\" y=\"144\">from commit on this node until all nodes confirm</text>\n");
	put_bars(out, 154, counts[1]);
	appendStringInfoString(out,
						   "</svg>\n<table><tr><th>ms<th>50 %<th>95 %<th>99 %<th>longest</tr>\n");
	n = cvg_sql("SELECT origin, round(p50_ms::numeric, 1), round(p95_ms::numeric, 1), "
				"round(p99_ms::numeric, 1), round(max_ms::numeric, 1) "
				"FROM converge.stat_convergence WHERE entries > 0 "
				"ORDER BY origin = 'everywhere', 1", "");
	for (uint64 i = 0; i < n; i++)
		put_row(out, i, "<tr><td>$1</td><td>$2</td><td>$3</td><td>$4</td><td>$5</td></tr>\n");
	appendStringInfoString(out, "</table>\n</section>\n");
}

/* ---- Conflicts ---- */

/*
 * Selects a row for each hour with conflicts in the $1 tables that have the most: the table, the
 * hours ago, that hour's count, the table's total, the highest count of any hour, and the table's
 * rank.
 */
static const char conflicts_query[] =
	"WITH met AS MATERIALIZED (SELECT \"table\", least(floor(extract(epoch "
	"FROM now() - at) / 3600), 23)::int8 AS ago, count(*) AS n"
	"  FROM converge.conflicts WHERE at > now() - interval '24 h' AND at <= now() GROUP BY 1, 2)"
	" SELECT m.\"table\", m.ago, m.n, s.n, max(m.n) OVER (), s.place FROM met m JOIN"
	" (SELECT \"table\", sum(n) AS n, row_number() OVER (ORDER BY sum(n) DESC, \"table\") AS place "
	"FROM met GROUP BY 1) s USING (\"table\") WHERE s.place <= $1 ORDER BY s.place, m.ago";

/*
 * Append the section on conflicts: a strip of 24 hours for each table, the latest hour on the
 * right.
 */
static void
put_conflicts(StringInfo out)
{
	uint64		n = cvg_sql(conflicts_query, "i", MAX_TABLES);
	double		width = (double) WIDTH / HOURS;
	int64		place = 0;

	begin_section(out, "Conflicts in the last 24 hours",
				  n == 0 ? 0 : 18 + 44 * (int) cvg_sql_int64(n - 1, 6));
	if (n == 0)
	{
		appendStringInfoString(out, "<p>None in the tables that you own.</p>\n</section>\n");
		return;
	}
	for (uint64 i = 0; i < n; i++)
	{
		int64		ago = cvg_sql_int64(i, 2);
		int			y = 44 * (cvg_sql_int64(i, 6) - 1);

		if (place != cvg_sql_int64(i, 6))
		{
			place = cvg_sql_int64(i, 6);
			/* a name that is too long ends below the number */
			put_row(out, i, psprintf("<svg y=\"%d\" width=\"290\" height=\"20\"><text "
									 "y=\"14\">$1</text></svg><text x=\"%d\" y=\"%d\" "
									 "text-anchor=\"end\" font-weight=\"600\">$4</text><rect "
									 "y=\"%d\" width=\"%d\" height=\"16\" class=\"back\" "
									 "opacity=\".5\"/>\n",
									 y, WIDTH, y + 14, y + 20, WIDTH));
		}
		put_row(out, i,
				psprintf("<rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"16\" "
						 "class=\"bad\" opacity=\"%.2f\"><title>$3</title></rect>\n",
						 width * (HOURS - 1 - ago), y + 20, width - 1,
						 0.25 + 0.75 * sqrt((double) cvg_sql_int64(i, 3) / cvg_sql_int64(i, 5))));
	}
	appendStringInfo(out,
					 "<g class=\"quiet\" font-size=\"11\"><text y=\"%d\">24 hours ago</text><text "
					 "x=\"%d\" y=\"%d\" text-anchor=\"end\">now</text></g>\n",
					 (int) (44 * place + 10), WIDTH, (int) (44 * place + 10));
	appendStringInfoString(out, "</svg>\n</section>\n");
}

/* ---- Retained change log ---- */

/* Append the section that shows how much of the change log is kept for each other node. */
static void
put_log(StringInfo out)
{
	uint64		n;

	begin_section(out, "Change log retained for each node", 0);
	(void) cvg_sql("SELECT format('The log uses %s of %s.', pg_size_pretty(log_bytes), "
				   "pg_size_pretty(pg_size_bytes(current_setting('converge.max_log_size')))) "
				   "FROM converge.stat_node", "");
	put_row(out, 0, "<p class=\"quiet\">$1</p>\n");
	n = cvg_sql("SELECT node_name, CASE kept_entries WHEN 0 THEN 'nothing' ELSE format('%s "
				"transactions, %s', kept_entries, pg_size_pretty(bytes)) END, "
				"(360 * bytes / greatest(max(bytes) OVER (), 1))::int8, "
				"'kept until ' || to_char(expires_at, 'Mon DD HH24:MI') FROM converge.hints "
				"WHERE NOT forgotten ORDER BY bytes DESC, 1", "");
	appendStringInfo(out, "<svg viewBox=\"0 0 %d %d\">\n", WIDTH, (int) (52 * n + 1));
	for (uint64 i = 0; i < n; i++)
	{
		int			y = 52 * i;

		put_row(out, i, psprintf("<svg y=\"%d\" width=\"165\" height=\"20\"><text y=\"14\" "
								 "font-weight=\"600\">$1</text></svg><text x=\"%d\" y=\"%d\" "
								 "text-anchor=\"end\">$2</text><rect y=\"%d\" width=\"%d\" "
								 "height=\"7\" class=\"back\"/><rect y=\"%d\" width=\"$3\" "
								 "height=\"7\" class=\"bad\"/><text y=\"%d\" class=\"quiet\" "
								 "font-size=\"11\">$4</text>\n",
								 y, WIDTH, y + 14, y + 20, WIDTH, y + 20, y + 39));
	}
	appendStringInfoString(out, "</svg>\n</section>\n");
}

/* ---- Differing rows ---- */

/* Append the section with the results of the automatic comparison, if the user may read them. */
static void
put_differences(StringInfo out)
{
	uint64		n;

	if (cvg_sql("SELECT 1 WHERE has_table_privilege('converge.stat_compare', 'SELECT')", "") == 0)
		return;
	begin_section(out, "Rows that differ from a peer", 0);
	n = cvg_sql("SELECT \"table\", peer, differences, repaired, to_char(compared_at, "
				"CASE WHEN compared_at > now() - interval '12 h' THEN 'HH24:MI' ELSE 'Mon DD' END) "
				"FROM converge.stat_compare WHERE compared_at IS NOT NULL "
				"AND (\"table\"::text !~ '^converge\\.' OR differences > 0) "
				"ORDER BY differences DESC, repaired DESC, \"table\"::text LIMIT 12", "");
	appendStringInfoString(out,
						   n == 0 ?
							   "<p class=\"quiet\">No table of yours has been compared.</p>\n" :
							   "<table><tr><th>table<th>differ<th>repaired<th>compared</tr>\n");
	for (uint64 i = 0; i < n; i++)
		put_row(out, i, psprintf("<tr><td>$1<br><span class=\"quiet\">with "
								 "$2</span></td><td%s>$3</td><td>$4</td><td>$5</td></tr>\n",
								 cvg_sql_int64(i, 3) > 0 ? " class=\"lacks\"" : ""));
	appendStringInfoString(out, n == 0 ? "</section>\n" : "</table>\n</section>\n");
}

/* ---- Owners of keys ---- */

/* Draw the hash ring as a strip, and mark the keys whose first owner is ring->nodes[node]. */
static void
put_arcs(StringInfo out, const CvgRing *ring, int node, int y)
{
	double		scale = WIDTH / 18446744073709551616.0;

	Assert(node >= 0 && node < ring->nnodes);
	appendStringInfo(out,
					 "<rect y=\"%d\" width=\"%d\" height=\"16\" class=\"back\" "
					 "opacity=\".5\"/><path class=\"arcs\" d=\"",
					 y, WIDTH);
	for (int i = 0; i < ring->npoints; i++)
	{
		double		from = i == 0 ? 0 : scale * ring->points[i - 1].at;
		double		until = scale * ring->points[i].at;

		if (ring->points[i].node == node)
			appendStringInfo(out, "M%.2f %dh%.2fv16H%.2fz", from, y, until - from, from);
	}
	/* keys after the last point wrap around to the first */
	if (ring->points[0].node == node)
		appendStringInfo(out, "M%.2f %dH%dv16H%.2fz", scale * ring->points[ring->npoints - 1].at, y,
						 WIDTH, scale * ring->points[ring->npoints - 1].at);
	appendStringInfoString(out, "\"/>\n");
}

/*
 * Append the section that shows which node owns which keys.  It is left out unless
 * converge.set_copies() was called for some key-value store.
 */
static void
put_ring(StringInfo out)
{
	const CvgRing *ring;
	uint64		n = cvg_placement_list();

	if (n == 0)
		return;
	ring = cvg_ring(cvg_db());
	begin_section(out, "Key owners", 46 * ring->nnodes + 12);
	for (int i = 0; i < ring->nnodes; i++)
	{
		const CvgRingNode *node = &ring->nodes[i];
		int			y = 46 * i;

		appendStringInfo(out,
						 "<svg y=\"%d\" width=\"290\" height=\"20\"><text y=\"14\"><tspan "
						 "font-weight=\"600\">%s</tspan>",
						 y, escape_html(cvg_slice_string(node->name)));
		if (node->datacenter.len > 0)
			appendStringInfo(out, "<tspan dx=\"8\" class=\"quiet\">%s</tspan>",
							 escape_html(cvg_slice_string(node->datacenter)));
		if (node->rack.len > 0)
			appendStringInfo(out, "<tspan class=\"quiet\">:%s</tspan>",
							 escape_html(cvg_slice_string(node->rack)));
		appendStringInfo(out,
						 "</text></svg><text x=\"%d\" y=\"%d\" text-anchor=\"end\">%.1f %%</text>",
						 WIDTH, y + 14, 100 * cvg_ring_share(ring, i));
		put_arcs(out, ring, i, y + 20);
	}
	appendStringInfo(out,
					 "<text y=\"%d\" class=\"quiet\" font-size=\"11\">keys by hash; "
					 "color marks those that a node owns first</text>\n</svg>\n",
					 46 * ring->nnodes + 6);
	appendStringInfoString(out, "<table><tr><th>store<th>copies per key</tr>\n");
	for (uint64 i = 0; i < n; i++)
		put_row(out, i, "<tr><td>$1</td><td>$2</td></tr>\n");
	appendStringInfoString(out, "</table>\n</section>\n");
}

/* converge.report(): return the whole page. */
CVG_FUNCTION(report)
{
	StringInfoData out;
	char	   *node;
	char	   *findings;

	initStringInfo(&out);
	appendStringInfoString(&out, page_head);
	SPI_connect();
	(void) cvg_sql("SELECT node_name, to_char(now(), 'YYYY-MM-DD HH24:MI:SS TZ'), "
				   "current_database(), version FROM converge.node_info()", "");
	node = cvg_sql_text(0, 1);
	put_row(&out, 0,
			"<title>$1, $2</title>\n<body>\n<p class=\"quiet\">Node $1, database $3, $2</p>\n");
	findings = put_verdict(&out);
	put_leader(&out);
	appendStringInfoString(&out, "<main>\n<div class=\"glance\">\n");
	put_links(&out, node);
	appendStringInfo(&out, "%s</div>\n", findings);
	put_all_links(&out);
	put_lag_matrix(&out);
	put_convergence(&out);
	put_conflicts(&out);
	put_log(&out);
	put_differences(&out);
	put_ring(&out);
	appendStringInfoString(&out, "</main>\n</body>\n</html>\n");
	SPI_finish();
	PG_RETURN_TEXT_P(cstring_to_text_with_len(out.data, out.len));
}
