/*-------------------------------------------------------------------------
 *
 * relkey.h
 *	  Keys of rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RELKEY_H
#define CVG_TABLE_RELKEY_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/*
 * The key of a row: its values in key order, and its bytes as in a change.  In a table
 * without a key there are no values, and the bytes are those of the row's birth.
 */
typedef struct CvgKey
{
	Datum		values[CVG_MAX_KEY_COLUMNS];
	CvgSlice	bytes;
} CvgKey;

/* Get the key of a row from its slot and state, or from key bytes. */
extern void cvg_key_of_row(CvgRel *rel, TupleTableSlot *slot, CvgSlice state, CvgKey *key);
extern void cvg_key_of_bytes(CvgRel *rel, CvgSlice bytes, CvgKey *key);

/* Get only the key values of a row. */
extern void cvg_rel_key_values(CvgRel *rel, TupleTableSlot *slot, Datum *values);

/* Append the key values of a tuple (slot of this relation) as in a change. */
extern void cvg_rel_put_key(CvgRel *rel, TupleTableSlot *slot, CvgBuf *out);

/*
 * A hash for finding tombstones and quarantined rows.  Keys that their operators call equal, like
 * 1.0 and 1.00, share it.
 */
extern int64 cvg_key_hash(CvgRel *rel, const CvgKey *key);

/* Hash stored key bytes; false if they contain an enum label that no longer exists. */
extern bool cvg_key_hash_again(CvgRel *rel, CvgSlice bytes, int64 *hash);

/*
 * Decode key bytes, or value i of a key, ignoring declared lengths and domains.  ERROR on bad
 * bytes.
 */
extern void cvg_rel_decode_key(CvgRel *rel, CvgSlice key, Datum *values);
extern Datum cvg_rel_key_datum(CvgRel *rel, int i, CvgValue value);

/*
 * Do key bytes of the same hash mean the row with this key?  They may have been
 * written when a key column had another type, or its enum other labels.
 */
extern bool cvg_rel_key_matches(CvgRel *rel, CvgSlice key, const Datum *values);

/* Do two keys (in key order) mean the same row? */
extern bool cvg_rel_key_equal(CvgRel *rel, Datum *a, Datum *b);

/* The range of the hashes of unreadable keys, which have no value here (see relkey.c). */
#define CVG_ODD_KEYHASH		(PG_INT64_MIN + 1)
#define CVG_ODD_KEYHASH_END (CVG_ODD_KEYHASH + PG_UINT32_MAX)

static inline bool
cvg_rel_key_is_unreadable(const CvgRel *rel, CvgSlice key)
{
	return !(rel->desc->flags & CVG_DESC_KEYLESS) && key.len > 0 && key.data[0] == 0;
}

/*
 * Convert any key to the form of an unreadable one, and that form back to key bytes with text
 * values.
 */
extern CvgSlice cvg_rel_unreadable_key(CvgRel *rel, CvgSlice key);
extern CvgSlice cvg_rel_unreadable_key_values(CvgSlice key);

/* A key as text, the same whatever types its columns have; empty in a table without one. */
static inline CvgSlice
cvg_rel_key_text(CvgRel *rel, CvgSlice key)
{
	if (rel->desc->flags & CVG_DESC_KEYLESS)
		return cvg_slice(NULL, 0);
	return cvg_rel_key_is_unreadable(rel, key) ? key : cvg_rel_unreadable_key(rel, key);
}

/* Try to decode a key.  Returns NULL, or why it is unreadable. */
extern const char *cvg_rel_try_key(CvgRel *rel, CvgSlice key, Datum *values);

/* Set up equality scan keys for a key index; the caller fills in their arguments. */
extern void cvg_key_scan_init(Relation index, int nkeys, ScanKeyData *keys);

/* For relcache.c: set up rel->keys, in the current context, once the columns are known. */
extern void cvg_rel_init_key(CvgRel *rel);

#endif							/* CVG_TABLE_RELKEY_H */
