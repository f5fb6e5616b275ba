/*-------------------------------------------------------------------------
 *
 * relcache.h
 *	  Replicated tables, cached per backend: the hot paths do no catalog lookup.
 *
 * Entries live until the table, or a schema or type that it names, changes; a
 * pointer is good until the end of the transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RELCACHE_H
#define CVG_TABLE_RELCACHE_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/*
 * Info of a locked relation; NULL if it is not replicated.  ERROR if it has lost its _converge
 * column or its key.
 */
extern CvgRel *cvg_rel(Relation rel);
extern CvgRel *cvg_rel_by_oid(Oid relid);

/* Like cvg_rel(), but NULL unless it is cached; so it raises no error and takes no lock. */
extern CvgRel *cvg_rel_if_cached(Oid relid);

/* Like cvg_replicated_oid(), but faster for a table that is cached. */
extern Oid	cvg_rel_named(CvgSlice schema, CvgSlice table);

/*
 * Of a relation that is not replicated, by the key that the trigger's arguments name, or the
 * primary one.  NULL if it lacks that.
 */
extern CvgRel *cvg_rel_restored(Relation rel, const Trigger *trigger);

/* Does the text name a strategy, for any type? */
extern bool cvg_strategy_is_name(const char *text);

/*
 * The named strategy for a column of that type; lww if the name is unknown or does not suit the
 * type.
 */
extern CvgStrategy *cvg_strategy_known(CvgSlice text, Oid type, MemoryContext mcxt);

/* Can the counter strategy be used with this type? */
extern bool cvg_is_countable(Oid type);

#endif							/* CVG_TABLE_RELCACHE_H */
