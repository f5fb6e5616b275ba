/*-------------------------------------------------------------------------
 *
 * unchecked_tables.h
 *	  The tables in which this node has sent rows without knowing what its peers had.
 *
 * A node that has never met its peers cannot tell whether it is the first.  It goes on with a
 * warning.  If apply later finds that it was not, converge.unchecked_tables records that for
 * converge.check().  These functions do nothing while that table is missing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_UNCHECKED_TABLES_H
#define CVG_CATALOG_UNCHECKED_TABLES_H

#include "node/compat.h"

#include "core/base/base.h"

/* Record that the rows of a table, none of which is later than this stamp, were sent unchecked. */
extern void cvg_unchecked_add(Oid relid, CvgStamp sent_at);

/* Return that stamp, or 0.  The answer is cached. */
extern CvgStamp cvg_unchecked_until(Oid relid);

/*
 * Record that a peer had rows in such a table before.  merged_there says that it has merged some
 * with ours before we saw them, so that only it knows what they have lost.
 */
extern void cvg_unchecked_note_peer(Oid relid, const char *peer, bool merged_there);

#endif							/* CVG_CATALOG_UNCHECKED_TABLES_H */
