/*-------------------------------------------------------------------------
 *
 * ormap.h
 *	  Observed-remove map: text keys to values of any CRDT type.
 *
 * Removing a key undoes what the remover has seen of it.  A concurrent update
 * of the key survives and keeps the key alive, with only what that update
 * contributed.  A key that is removed and written again starts from nothing.
 *
 * Presence is tracked by dots, as in an orset.  An update of a key replaces
 * the key's dots by its own, a removal leaves none, and a key is present while
 * it has one.  All keys share one causal context (dotset.h).
 *
 * How a value is kept depends on whether its type has CvgCrdtOps.reset:
 *	  resettable	One value per key, which an update changes, a removal resets
 *					and a merge merges.  So counters, sets and maps keep exactly
 *					the concurrent part.  What a reset leaves behind stays in the
 *					map without a presence dot; without it, a late merge would
 *					bring removed updates back, or count them twice.
 *	  snapshots		Each presence dot has the value as its update left it, and
 *					the key reads as the merge of these.  A snapshot goes with its
 *					dot, so a removed key leaves nothing, and a concurrent update
 *					survives with all that it had seen.  Nothing else is sound for
 *					a type that does not record who did what (maxreg, gset).
 *
 * Two nodes may concurrently create one key with different types.  An entry is
 * identified by key and type, so both are kept until they are removed.  The one
 * with the largest presence dot is visible.
 *
 * An update of a nested key also updates every map on the way to it, all with
 * the same dot, each in its own context.
 *
 * Body: dotset of the dead presence dots; then per (key, tag), ascending:
 *	  varint key length, key
 *	  tag, varint number of presence dots
 *	  presence dots, ascending by id and stamp: varint id length, id, varint
 *	  stamp; with snapshots: varint length, value
 *	  resettable: varint length, value
 * Values have their headers.  A pair without dots is only there if its value
 * is not that of a new one.  Maps nest CVG_MAP_MAX_DEPTH deep at most.
 *
 * Text: {"n": pncounter 3 {london 3@7} at [london@7], "old": mvreg [] seen
 * {london 5}, "name": lwwreg [london@8 "x" at london@8]} seen {london 5}
 *
 * Shapiro et al. 2011; Bieniusa et al. 2012; Brown, Cribbs, Meiklejohn,
 * Elliott 2014 (Riak map); Baquero, Almeida, Lerche 2016 (why a nested counter
 * is reset and not cut out); Almeida et al. 2018.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_ORMAP_H
#define CVG_CORE_CRDT_ORMAP_H

#include "core/crdt/register.h"

#define CVG_MAP_MAX_DEPTH	32
#define CVG_MAP_MAX_KEY		65535

/* One pair (key, type), live or not. */
typedef struct CvgMapEntry
{
	CvgSlice	key;
	const CvgCrdtOps *ops;
	CvgPayload	kind;			/* do its dots have snapshots? */
	int			ndots;
	CvgReader	dots;			/* read with cvg_dots_next() */
	CvgDot		last;			/* largest dot, null if there is none */
	CvgSlice	value;			/* resettable types only */
	CvgSlice	bytes;			/* all of the entry */
} CvgMapEntry;

/* All entries of one key. */
typedef struct CvgMapKey
{
	CvgSlice	name;
	CvgReader	entries;
	CvgMapEntry visible;		/* has no dots if the key was removed */
} CvgMapKey;

/* Entries, keys, or visible entries, in order.  Begin with cvg_map_begin(). */
extern CvgReader cvg_map_begin(CvgSlice map);
extern bool cvg_map_next(CvgReader *r, CvgMapEntry *e);
extern bool cvg_map_next_key(CvgReader *r, CvgMapKey *key);
extern bool cvg_map_next_visible(CvgReader *r, CvgMapEntry *e);

/* A key; if the map lacks it, one without entries, at the place where they would be. */
extern CvgMapKey cvg_map_seek(CvgSlice map, CvgSlice name);

/* A key's entry of one type, live or not. */
extern bool cvg_map_key_entry(const CvgMapKey *key, const CvgCrdtOps *ops, CvgMapEntry *e);

/* The value of an entry; it points into the entry, or into scratch. */
extern CvgSlice cvg_map_entry_value(const CvgMapEntry *e, CvgBuf *scratch);

/*
 * Find the live entry of type ops at a path of n >= 1 keys.  If ops is NULL,
 * follow the visible entries instead.
 */
extern bool cvg_map_find(CvgSlice map, const CvgSlice *path, int n,
						 const CvgCrdtOps *ops, CvgMapEntry *e);

/* At most CVG_MAP_MAX_KEY bytes, perhaps none, without a NUL. */
extern bool cvg_map_key_valid(CvgSlice key);

/* How deep maps are nested; 1 if there is none inside. */
extern int	cvg_map_depth(CvgSlice map);

/*
 * Append a map in which each register, at any depth, is replaced by what
 * "write" appends for it.
 */
typedef void (*CvgMapRegister) (CvgSlice reg, void *arg, CvgBuf *out);
extern void cvg_map_rewrite_registers(CvgSlice map, CvgMapRegister write,
									  void *arg, CvgBuf *out);

/* The type that a JSON value gets under a new key. */
extern const CvgCrdtOps *cvg_json_type(CvgSlice json);

/* --- updates ------------------------------------------------------------- */

/*
 * A change of the value at the end of a path.  It is given the current value,
 * or the type's bottom if there is none, and appends the new one.
 */
typedef CvgStatus (*CvgMapChange) (CvgSlice value, CvgDot dot, void *arg,
								   CvgBuf *out);

/*
 * Apply a change to the value of type ops at a path of n >= 1 keys, creating
 * the maps on the way.  Fails with CVG_E_FORBIDDEN unless the dot is later than
 * that value and all presence dots of the maps on the way, CVG_E_DUPLICATE
 * if a key has live values of other types only, CVG_E_LIMIT if a key or the
 * path is too long, CVG_E_BAD_ID, or whatever the change returns.
 */
extern CvgStatus cvg_map_update(CvgSlice map, const CvgSlice *path, int n,
								const CvgCrdtOps *ops, CvgDot dot,
								CvgMapChange change, void *arg, CvgBuf *out);

/*
 * Remove the key at the end of a path, or only its value of type ops.  The
 * map is unchanged if there is no such value.
 */
extern CvgStatus cvg_map_remove(CvgSlice map, const CvgSlice *path, int n,
								const CvgCrdtOps *ops, CvgBuf *out);

/* --- for the files of maps and carts ------------------------------------- */

/*
 * A map being written, for changes of many keys at once.  Entries are put in
 * order; the old map has to stay until the end.
 */
typedef struct CvgMapWriter
{
	CvgBuf		entries;
	CvgBuf		dead;			/* an array of CvgDot */
	CvgSlice	before;			/* old entries that precede "entries" */
	CvgStamp	stamp;			/* if not 0, all old presence dots must be earlier */
} CvgMapWriter;

#define cvg_map_writer()	((CvgMapWriter) {cvg_new_buf(), cvg_new_buf()})

/*
 * Write a key: its value of type ops is replaced by a new one with a dot, unless
 * ops is NULL.  Its other entries stay, or with remove_others are removed.
 */
extern void cvg_map_write_key(CvgMapWriter *w, const CvgMapKey *key, const CvgCrdtOps *ops, CvgDot dot,
							  CvgSlice value, bool remove_others);

/*
 * Append the new body, given the old one.  Returns the caller's status unless
 * that is CVG_OK.  CVG_E_MALFORMED if a key that stays shares a dot with one
 * that goes, which no update brings about.
 */
extern CvgStatus cvg_map_writer_finish(CvgMapWriter *w, CvgStatus status, CvgReader old, CvgBuf *out);

/*
 * Append an entry with the key and type of e.  Its dots are already encoded, and
 * its value is ignored if it has snapshots.  Nothing is appended for an entry
 * that has no dots and remembers nothing.
 */
extern void cvg_map_put_entry(CvgBuf *out, const CvgMapEntry *e, int ndots, CvgSlice dots, CvgSlice value);

/* Functions of CvgCrdtOps, for maps and carts alike. */
extern void cvg_map_reset(CvgReader r, CvgBuf *out);
extern CvgStatus cvg_map_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out);
extern CvgStatus cvg_map_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out);
extern void cvg_map_print_json(CvgSlice value, CvgBuf *out);

#endif							/* CVG_CORE_CRDT_ORMAP_H */
