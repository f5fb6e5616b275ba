/*-------------------------------------------------------------------------
 *
 * folded_keys.h
 *	  converge.folded_keys: the keys that a conversion such as lower(id) has made equal.
 *
 * replication/apply/late_keys.c says what they are needed for.  Only hashes of keys are stored, and
 * only for as long as a tombstone.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_FOLDED_KEYS_H
#define CVG_CATALOG_FOLDED_KEYS_H

#include "node/compat.h"

#include "core/log/entry.h"

/* What is noted about a key.  The numbers are stored. */
typedef enum CvgFolded
{
	CVG_KEY_DISPLACED = 1,		/* a former key, whose tombstone has made way for another row */
	CVG_KEY_SHARED = 2,			/* the present key of that row */
	CVG_KEY_MIXED = 3			/* a present key under which late changes have merged two rows */
} CvgFolded;

typedef struct CvgFoldedKey
{
	Oid			rootid;
	CvgFolded	kind;
	int64		hash;			/* cvg_key_hash() of a present key */
} CvgFoldedKey;

/* Return the CVG_KEY_DISPLACED for the bytes of a key that has a former definition. */
extern CvgFoldedKey cvg_displaced_key(Oid rootid, const CvgDescriptor *former, CvgSlice key);

/* Note a key with the state of a row.  "at" is a stamp of this transaction. */
extern void cvg_folded_key_add(CvgFoldedKey key, CvgSlice state, CvgStamp at);

/* Return the state that was noted with a key; empty if there is none. */
extern CvgSlice cvg_folded_key_find(CvgFoldedKey key);

/* Forget a key that was found. */
extern void cvg_folded_key_remove(CvgFoldedKey key);

/* Forget the keys up to our own entry of the stable clock.  Needs SPI connected. */
extern void cvg_folded_keys_trim(CvgStamp stable);

#endif							/* CVG_CATALOG_FOLDED_KEYS_H */
