/*-------------------------------------------------------------------------
 *
 * former_key.h
 *	  Keeping nodes equal while they change the key of a table one after another.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_FORMER_KEY_H
#define CVG_PAST_FORMER_KEY_H

#include "compat.h"

#include "table/births.h"

extern bool cvg_is_former_key(Oid rootid, const CvgDescriptor *theirs);
extern void cvg_rekey_tombstones(CvgRel *old, CvgRel *new, const CvgBirths *births);
extern void cvg_resend_at_commit(CvgRel *rel);

#endif							/* CVG_PAST_FORMER_KEY_H */
