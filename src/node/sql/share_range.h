/*-------------------------------------------------------------------------
 *
 * share_range.h
 *	  The setting converge.id_share_range: the sequence offsets that this node's group may use.
 *
 * Each node has a sequence offset, called its id_share in SQL, which keeps the ids that it
 * generates apart from those of other nodes: with offset 2 of 16, its sequences generate 2, 18, 34
 * and so on.  Groups with disjoint ranges of offsets generate disjoint ids.  A CvgShareRange whose
 * "first" is 0 means that no range is set.
 *
 * Reading and storing the setting needs a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_SHARE_RANGE_H
#define CVG_SQL_SHARE_RANGE_H

#include "node/compat.h"

#include "core/members/id_shares.h"

#define CVG_SHARE_RANGE_SETTING "converge.id_share_range"

/*
 * Return the range of the group, taking into account any ALTER DATABASE that has committed since
 * the session began.
 */
extern CvgShareRange cvg_share_range(void);

/* Store the range as a setting of the database, and have all sessions use it. */
extern void cvg_share_range_store(CvgShareRange range);

/* Parse a range such as "9-16", or raise an error.  NULL means no range. */
extern CvgShareRange cvg_share_range_from_text(const char *text);

/* Return the canonical text of a range, palloc'ed: "9-16", or "" if there is no range. */
extern char *cvg_share_range_to_text(CvgShareRange range);

#endif							/* CVG_SQL_SHARE_RANGE_H */
