/*-------------------------------------------------------------------------
 *
 * former_key.h
 *	  Recognizing changes that identify their rows by a key which the table no longer has.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_FORMER_KEY_H
#define CVG_PAST_FORMER_KEY_H

#include "compat.h"

#include "table/relinfo.h"

extern bool cvg_is_former_key(Oid rootid, const CvgDescriptor *theirs);

#endif							/* CVG_PAST_FORMER_KEY_H */
