/*-------------------------------------------------------------------------
 *
 * key_tags.h
 *	  A hash of a key in JSON, by which indexes find the records of a row.
 *
 * A *key tag* ignores the names of columns, and how a value is spelled: its case, trailing spaces
 * and zeros, its time zone, and whether a number is in quotes.  So equal keys of the usual types
 * have one tag, and keep it when a column is renamed or gets wider.  Equal tags prove nothing.
 * Tags are stored and sent, so they must not change.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_KEY_TAGS_H
#define CVG_CATALOG_KEY_TAGS_H

#include "node/compat.h"

#include "utils/jsonb.h"

#define CVG_TAG_PENDING	0		/* the manager has yet to compute it */
#define CVG_TAG_UNKNOWN	1		/* the record does not have the table's key */
#define CVG_TAG_NONE	2		/* there is nothing to have a tag */

/* Return the tag of a key with these values (Jsonb); CVG_TAG_UNKNOWN for NIL. */
extern int64 cvg_values_tag(List *values);

/* Return the tag of a key that is a jsonb object; CVG_TAG_UNKNOWN for 0. */
extern int64 cvg_key_tag(Datum key);

/* Do equal values of a base type have one tag and one cvg_key_hash(), on all nodes of a locale? */
extern bool cvg_type_has_tags(Oid type, Oid collation);

/* Return what tags and hashes depend on in this database, for keys in ASCII or for all. */
extern char *cvg_tag_locale(bool is_ascii);

#endif							/* CVG_CATALOG_KEY_TAGS_H */
