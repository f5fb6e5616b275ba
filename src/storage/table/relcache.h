/*-------------------------------------------------------------------------
 *
 * relcache.h
 *	  The per-backend cache of what we know about replicated tables.
 *
 * The code that captures and applies a row's change gets a CvgRel (relinfo.h) from here, so that it
 * needs no catalog lookup.  A cache entry lives until the table changes, or a schema or type that
 * it names.  A pointer to a CvgRel stays valid until the end of the transaction even then.
 *
 * A *move* is the rule that what row states say of a renamed or dropped column's unit id now
 * applies to another unit, or to none.  Rows in the table need only the first "nlive" of
 * CvgRel.moves.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RELCACHE_H
#define CVG_TABLE_RELCACHE_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/*
 * Return the CvgRel of a locked table or partition, or NULL if it is not replicated.  Raises an
 * ERROR if it has lost its _converge column or its key.
 */
extern CvgRel *cvg_rel(Relation rel);

/* Lock a relation with AccessShareLock, and return cvg_rel() for it. */
extern CvgRel *cvg_rel_by_oid(Oid relid);

/*
 * Return a replicated relation's CvgRel if it is cached, or else NULL.  Takes no lock, and raises
 * no error.
 */
extern CvgRel *cvg_rel_if_cached(Oid relid);

/*
 * Return the OID of a replicated table by name, like cvg_replicated_oid(), but faster if it is
 * cached.
 */
extern Oid	cvg_rel_named(CvgSlice schema, CvgSlice table);

/*
 * Return a CvgRel for a relation that is not replicated but has row states, such as one that was
 * restored from a dump.  Its key consists of the columns that the trigger's arguments name, or else
 * is the primary key or the birth.  Returns NULL if there is no such index.  trigger may be NULL.
 */
extern CvgRel *cvg_rel_restored(Relation rel, const Trigger *trigger);

/* Return the attnums of the columns whose type is oid or an array of it, also through domains. */
extern List *cvg_oid_columns(Relation relation);

/* Does the text name a strategy, for any type? */
extern bool cvg_strategy_is_name(const char *text);

/* Can a column with this base type have the strategy "text", or "list"? */
extern bool cvg_is_text(Oid type);
extern bool cvg_is_list(Oid type);

/*
 * Return the named strategy for a column of this type, allocated in mcxt.  The result is "lww" (the
 * last write wins) if the name is unknown or the strategy does not suit the type.
 */
extern CvgStrategy *cvg_strategy_known(CvgSlice text, Oid type, MemoryContext mcxt);

/* Can the counter strategy be used with this type? */
extern bool cvg_is_countable(Oid type);

#endif							/* CVG_TABLE_RELCACHE_H */
