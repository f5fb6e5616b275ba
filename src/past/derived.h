/*-------------------------------------------------------------------------
 *
 * derived.h
 *	  Defaults that give each row its own value, the same on every node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_DERIVED_H
#define CVG_PAST_DERIVED_H

#include "compat.h"

#include "core/base/base.h"
#include "nodes/nodes.h"
#include "table/codec.h"
#include "utils/relcache.h"

typedef struct CvgDerived CvgDerived;

/* A column's default as SQL if it depends on time, chance or place; NULL if it is a constant. */
extern char *cvg_derived_text(Relation rel, AttrNumber attnum);

/*
 * Prepare a default for any number of rows, in the current context; name and codec are the column's.  If
 * its values cannot be made equal on all nodes, ERROR, or NULL if missing_ok.
 */
extern CvgDerived *cvg_derived_prepare(const char *text, CvgSlice name, const CvgCodec *codec,
									   bool missing_ok);

/*
 * The value for the row with this state, in the current context.  Rows may share a birth, so it also
 * depends on key, in a form that is the same on all nodes (cvg_rel_key_text()); empty for a table without
 * a key.
 */
extern Datum cvg_derived_value(CvgDerived *derived, CvgSlice state, CvgSlice key, bool *isnull);

/* Might an analyzed expression give a different result on another node, or at another time? */
extern bool cvg_derived_differs(Node *expr);

/* Parse an expression without analyzing it. */
extern Node *cvg_derived_parse(const char *text);

#endif							/* CVG_PAST_DERIVED_H */
