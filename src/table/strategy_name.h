/*-------------------------------------------------------------------------
 *
 * strategy_name.h
 *	  Strategies by name.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STRATEGY_NAME_H
#define CVG_TABLE_STRATEGY_NAME_H

#include "compat.h"

#include "core/base/base.h"

typedef enum CvgStrategyKind
{
	CVG_STRATEGY_LWW,
	CVG_STRATEGY_COUNTER,
	CVG_STRATEGY_MAX,
	CVG_STRATEGY_MIN,
	CVG_STRATEGY_UNION,
	CVG_STRATEGY_JSONB_MERGE,
	CVG_STRATEGY_FUNCTION,
	CVG_STRATEGY_ROW_FUNCTION,	/* over all columns of the unit: merge/merge_function.c */
	CVG_STRATEGY_SIBLINGS
} CvgStrategyKind;

typedef struct CvgStrategy
{
	CvgStrategyKind kind;
	const char *function;		/* its name, as given */
} CvgStrategy;

/* Does the text name a strategy, for any type? */
extern bool cvg_strategy_is_name(const char *text);

/* The named strategy for a column of that type; lww if the name is unknown or does not suit the type. */
extern CvgStrategy *cvg_strategy_known(CvgSlice text, Oid type, MemoryContext mcxt);

/* Can the counter strategy be used with this type? */
extern bool cvg_is_countable(Oid type);

static inline bool
cvg_strategy_keeps_values(const CvgStrategy *s)
{
	return s != NULL && s->kind != CVG_STRATEGY_LWW && s->kind != CVG_STRATEGY_COUNTER &&
		s->kind != CVG_STRATEGY_JSONB_MERGE;
}

#endif							/* CVG_TABLE_STRATEGY_NAME_H */
