/*-------------------------------------------------------------------------
 *
 * report_links.h
 *	  The chart of converge.report() that shows the links of the whole group.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CHECK_REPORT_LINKS_H
#define CVG_CHECK_REPORT_LINKS_H

#include "node/compat.h"

#include "lib/stringinfo.h"
#include "node/shmem.h"

/* The width and height of the chart. */
#define CVG_LINKS_CHART		360

/*
 * Return the elements of an SVG chart of the links that the nodes report now, or NULL if there are
 * fewer than three nodes.  "escape" turns a name into HTML.  Takes CvgDb.lock.
 */
extern char *cvg_chart_of_links(CvgDb *db, char *(*escape) (const char *text));

#endif							/* CVG_CHECK_REPORT_LINKS_H */
