/*-------------------------------------------------------------------------
 *
 * converted_key.h
 *	  Converting the keys of deleted and quarantined rows along with those of their table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_CONVERTED_KEY_H
#define CVG_HISTORY_CONVERTED_KEY_H

#include "node/compat.h"

#include "storage/table/relinfo.h"
#include "storage/tombstone/tombstone.h"

/*
 * Convert the keys of a table's tombstones and quarantined rows, after ALTER COLUMN TYPE has
 * converted those of its rows.  "before" is the table's definition before that command.  The caller
 * holds AccessExclusiveLock.
 */
extern void cvg_convert_shelved_keys(Oid rootid, const CvgDescriptor *before);

/*
 * After another node's command, send the rows whose converted keys have met a late write of ours.
 * "seen" has the writes that the issuing node had; if it is empty, nothing is sent.
 */
extern void cvg_collisions_send(CvgSlice seen);

/* A function that returns the key that a shelved row is to have, encoded as in a change. */
typedef CvgSlice (*CvgPresentKeyFn) (CvgRel *root, const CvgShelved *row, void *arg);

/*
 * Give a table's tombstones and quarantined rows the keys that a function returns.  Call this as
 * the table's owner, with a lock that keeps writers out.
 */
extern void cvg_replace_shelved_keys(Oid rootid, CvgPresentKeyFn present_key, void *arg);

#endif							/* CVG_HISTORY_CONVERTED_KEY_H */
