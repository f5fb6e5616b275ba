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

/* The presence dots of an entry; a copy iterates on its own. */
typedef struct CvgMapDots
{
	CvgReader	r;
	int			left;
	bool		snapshots;
} CvgMapDots;

/* One pair (key, type), live or not. */
typedef struct CvgMapEntry
{
	CvgSlice	key;
	const CvgCrdtOps *ops;
	int			ndots;
	CvgMapDots	dots;			/* read with cvg_map_next_dot() */
	CvgDot		last;			/* largest dot, null if there is none */
	CvgSlice	value;			/* resettable types only */
	CvgSlice	bytes;			/* all of the entry */
} CvgMapEntry;

/* Entries in order: begin with cvg_map_begin(), or at the end of a dotset. */
extern CvgReader cvg_map_begin(CvgSlice map);
extern bool cvg_map_next(CvgReader *r, CvgMapEntry *e);

/* The next dot, with its snapshot if it has one. */
extern bool cvg_map_next_dot(CvgMapDots *dots, CvgDotted *item);

/* The next visible entry.  *next is the function's look-ahead; zero it at first. */
extern bool cvg_map_next_visible(CvgReader *r, CvgMapEntry *next,
								 CvgMapEntry *e);

/* Is an entry live, and would it hide an earlier one (or NULL) of the same key? */
static inline bool
cvg_map_hides(const CvgMapEntry *e, const CvgMapEntry *other)
{
	return e->ndots > 0 &&
		(other == NULL || cvg_dot_cmp(e->last.stamp, e->last.replica, other->last.stamp, other->last.replica) >= 0);
}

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

/*
 * The functions of CvgCrdtOps that maps share with carts, which are maps of
 * pncounters and do not name that type in their text form.
 */
extern void cvg_map_check_body(CvgReader *r);
extern void cvg_map_merge_body(CvgReader a, CvgReader b, CvgBuf *out);
extern void cvg_map_delta_body(CvgReader old, CvgReader new, CvgBuf *out);
extern CvgStamp cvg_map_latest_body(CvgReader r);
extern bool cvg_map_trim(CvgSlice *a, CvgSlice *b, CvgBuf *small);
extern void cvg_map_reset_body(CvgReader r, CvgBuf *out);
extern void cvg_map_print_body(CvgReader r, CvgBuf *out);
extern void cvg_map_parse_body(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out);
extern CvgStatus cvg_map_parse_plain(const CvgCrdtOps *ops, CvgScanner *s, CvgDotSupply *dots, CvgBuf *out);
extern CvgStatus cvg_map_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out);

#define CVG_MAP_OPS \
	.check = cvg_map_check_body, \
	.merge = cvg_map_merge_body, \
	.delta = cvg_map_delta_body, \
	.latest = cvg_map_latest_body, \
	.reset = cvg_map_reset_body, \
	.print = cvg_map_print_body, \
	.parse = cvg_map_parse_body, \
	.akin = cvg_causal_akin, \
	.parse_plain = cvg_map_parse_plain, \
	.from_json = cvg_map_from_json, \
	.trim = cvg_map_trim

/*
 * Updates
 */

/*
 * A change of the value at the end of a path: gets it as it stands, which is
 * a new one where there is none, and appends the changed one.
 */
typedef CvgStatus (*CvgMapChange) (CvgSlice value, CvgDot dot, void *arg,
								   CvgBuf *out);

/*
 * Apply a change to the value of type ops at a path of n >= 1 keys, creating
 * the maps on the way.  The dot must be the latest in the map.  Fails with
 * CVG_E_FORBIDDEN if a presence dot on the way is not earlier, CVG_E_DUPLICATE
 * if a key has live values of other types only, CVG_E_LIMIT if a key or the
 * path is too long, CVG_E_BAD_ID, or whatever the change returns.
 */
extern CvgStatus cvg_map_update(CvgSlice map, const CvgSlice *path, int n,
								const CvgCrdtOps *ops, CvgDot dot,
								CvgMapChange change, void *arg, CvgBuf *out);

/*
 * Remove the key at the end of a path, or only its value of type ops.  The
 * map as it is if there is nothing.
 */
extern CvgStatus cvg_map_remove(CvgSlice map, const CvgSlice *path, int n,
								const CvgCrdtOps *ops, CvgBuf *out);

/* Entries that stay as they are, and how much was written before them. */
typedef struct CvgMapCopied
{
	size_t		at;
	CvgSlice	bytes;
} CvgMapCopied;

/*
 * A map being written, for changes of many keys at once.  Entries are put in
 * order; the old map has to stay until the end.
 */
typedef struct CvgMapWriter
{
	CvgBuf		entries;
	CvgBuf		copied;			/* an array of CvgMapCopied */
	CvgBuf		dead;			/* an array of CvgDot */
} CvgMapWriter;

extern void cvg_map_writer_init(CvgMapWriter *w);

/* An entry of the old map, kept or removed. */
extern void cvg_map_writer_keep(CvgMapWriter *w, const CvgMapEntry *e);
extern void cvg_map_writer_remove(CvgMapWriter *w, const CvgMapEntry *e);

/* A written value; old (may be NULL) is the entry that it replaces. */
extern void cvg_map_writer_put(CvgMapWriter *w, CvgSlice key,
							   const CvgCrdtOps *ops, const CvgMapEntry *old,
							   CvgDot dot, CvgSlice value);

/*
 * Append the new body; old is the previous one, if any.  CVG_E_MALFORMED if a
 * key that stays shares a dot with one that goes, which no update brings about.
 */
extern CvgStatus cvg_map_writer_finish(CvgMapWriter *w, const CvgReader *old,
								  CvgBuf *out);

/*
 * Append an entry: its dots are already encoded in items, and its value is
 * ignored if it has snapshots.  Nothing is appended for an entry that has no
 * dots and remembers nothing.
 */
extern void cvg_map_put_entry(CvgBuf *out, const CvgMapEntry *e, int ndots, CvgSlice items, CvgSlice value);

/* The type that a JSON value gets under a new key. */
extern const CvgCrdtOps *cvg_json_type(CvgSlice json);

#endif							/* CVG_CORE_CRDT_ORMAP_H */
