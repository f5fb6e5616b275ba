/*-------------------------------------------------------------------------
 *
 * late_keys.h
 *	  Applying a late change whose key a conversion may have made equal to another.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_LATE_KEYS_H
#define CVG_APPLY_LATE_KEYS_H

#include "node/compat.h"

#include "replication/apply/apply_int.h"

/* Apply the translation of ap->change, if cvg_translation_may_fold_keys().  Call as the owner. */
extern void cvg_apply_with_folded_key(CvgApply *ap, CvgMap *map, const CvgChange *change);

#endif							/* CVG_APPLY_LATE_KEYS_H */
