/*-------------------------------------------------------------------------
 *
 * share_range.h
 *	  converge.id_share_range: the id shares that this node's group may use.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_SHARE_RANGE_H
#define CVG_CATALOG_SHARE_RANGE_H

#include "node/compat.h"

#include "core/members/id_shares.h"

#define CVG_SHARE_RANGE_SETTING "converge.id_share_range"

/* The range of the group, with any ALTER DATABASE that has committed since the session began. */
extern CvgShareRange cvg_share_range(void);

/* Store the range as a setting of the database, and have all sessions use it. */
extern void cvg_share_range_store(CvgShareRange range);

/* Parse a range, or raise an error.  NULL means no range. */
extern CvgShareRange cvg_share_range_from_text(const char *text);

/* The canonical text of a range: "9-16", or "" if there is none. */
extern char *cvg_share_range_to_text(CvgShareRange range);

#endif							/* CVG_CATALOG_SHARE_RANGE_H */
