/*-------------------------------------------------------------------------
 *
 * relkey.h
 *	  Encoding, decoding, hashing and comparing the keys of replicated rows.
 *
 * All nodes identify a row by its key, normally the primary key.  Tombstones, quarantined rows and
 * row states are stored in tables of ours that serve all replicated tables.  They have the key as
 * bytes, and are indexed by a hash of it.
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

/* Fill in *key from a row.  "state" is needed only in a table without a key, for the birth. */
extern void cvg_key_of_row(CvgRel *rel, TupleTableSlot *slot, CvgSlice state, CvgKey *key);

/* Fill in *key from its bytes, which are not copied. */
extern void cvg_key_of_bytes(CvgRel *rel, CvgSlice bytes, CvgKey *key);

/* Store a row's key values in values[], in key order.  Raises an ERROR if one is null. */
extern void cvg_rel_key_values(CvgRel *rel, TupleTableSlot *slot, Datum *values);

/* Append the key of a row of this relation, encoded as in a change. */
extern void cvg_rel_put_key(CvgRel *rel, TupleTableSlot *slot, CvgBuf *out);

/*
 * Return the hash under which a key is stored.  Keys that are equal by their operators, like 1.0
 * and 1.00, have the same hash.
 */
extern int64 cvg_key_hash(CvgRel *rel, const CvgKey *key);

/*
 * Set *hash to the present hash of stored key bytes.  Returns false if they contain a name that no
 * longer exists, such as an enum label.
 */
extern bool cvg_key_hash_again(CvgRel *rel, CvgSlice bytes, int64 *hash);

/* Decode key bytes into values[], ignoring declared lengths and domains.  ERROR on bad bytes. */
extern void cvg_rel_decode_key(CvgRel *rel, CvgSlice key, Datum *values);

/*
 * Decode the value of key column i, ignoring its declared length and domain.  ERROR on bad bytes.
 */
extern Datum cvg_rel_key_datum(CvgRel *rel, int i, CvgValue value);

/*
 * Do stored key bytes equal the key with these values?  The caller has found their hashes equal.
 * The bytes may have been written when a key column had another type, or its enum other labels.
 */
extern bool cvg_rel_key_matches(CvgRel *rel, CvgSlice key, const Datum *values);

/* Are two keys equal by the operators of the key index?  Their values are in key order. */
extern bool cvg_rel_key_equal(CvgRel *rel, const Datum *a, const Datum *b);

/* The range of the hashes of unreadable keys. */
#define CVG_ODD_KEYHASH		(PG_INT64_MIN + 1)
#define CVG_ODD_KEYHASH_END (CVG_ODD_KEYHASH + PG_UINT32_MAX)

/* Are these bytes in the form of an unreadable key, which begins with a NULL? */
static inline bool
cvg_rel_key_is_unreadable(const CvgRel *rel, CvgSlice key)
{
	return !(rel->desc->flags & CVG_DESC_KEYLESS) && key.len > 0 && key.data[0] == 0;
}

/* Convert ordinary key bytes to the form of an unreadable key, whether or not they are readable. */
extern CvgSlice cvg_rel_unreadable_key(CvgRel *rel, CvgSlice key);

/* Convert the form of an unreadable key back to ordinary key bytes, whose values are texts. */
extern CvgSlice cvg_rel_unreadable_key_values(CvgSlice key);

/*
 * Return a key in a form that does not depend on the types of its columns; empty if there is no
 * key.
 */
static inline CvgSlice
cvg_rel_key_text(CvgRel *rel, CvgSlice key)
{
	if (rel->desc->flags & CVG_DESC_KEYLESS)
		return cvg_slice(NULL, 0);
	return cvg_rel_key_is_unreadable(rel, key) ? key : cvg_rel_unreadable_key(rel, key);
}

/* Return ordinary key bytes for the key of a tombstone or quarantined row, in either form. */
static inline CvgSlice
cvg_rel_ordinary_key(const CvgRel *rel, CvgSlice stored)
{
	return cvg_rel_key_is_unreadable(rel, stored) ? cvg_rel_unreadable_key_values(stored) : stored;
}

/*
 * Try to decode ordinary key bytes, in a subtransaction.  Returns NULL, or why the key is
 * unreadable.
 */
extern const char *cvg_rel_try_key(CvgRel *rel, CvgSlice key, Datum *values);

/* Set up equality scan keys for a key index; the caller fills in their arguments. */
extern void cvg_key_scan_init(Relation index, int nkeys, ScanKeyData *keys);

/* For relcache.c: set up rel->keys, in the current context, once the columns are known. */
extern void cvg_rel_init_key(CvgRel *rel);

#endif							/* CVG_TABLE_RELKEY_H */
