/*-------------------------------------------------------------------------
 *
 * relinfo.h
 *	  What triggers and apply need to know about a replicated table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RELINFO_H
#define CVG_TABLE_RELINFO_H

#include "node/compat.h"

#include "core/facts/fact_cell.h"
#include "storage/rights/as_owner.h"
#include "storage/rights/user_code.h"
#include "storage/value/codec.h"

typedef enum CvgStrategyKind
{
	CVG_STRATEGY_LWW,
	CVG_STRATEGY_COUNTER,
	CVG_STRATEGY_MAX,
	CVG_STRATEGY_MIN,
	CVG_STRATEGY_UNION,
	CVG_STRATEGY_JSONB_MERGE,
	CVG_STRATEGY_FUNCTION,
	CVG_STRATEGY_ROW_FUNCTION,	/* over all columns of the unit: storage/merge/merge_function.c */
	CVG_STRATEGY_SIBLINGS,
	CVG_STRATEGY_SET,
	CVG_STRATEGY_TEXT,
	CVG_STRATEGY_LIST,
	CVG_STRATEGY_BALANCED,		/* these two say how the rights of a bcounter move */
	CVG_STRATEGY_MANUAL
} CvgStrategyKind;

typedef struct CvgStrategy
{
	CvgStrategyKind kind;
	const char *function;		/* its name, as given */
} CvgStrategy;

/* Does a strategy record which parts of a value a write has changed (core/row/old_leaves.h)? */
static inline bool
cvg_strategy_marks_paths(const CvgStrategy *s)
{
	return s != NULL && (s->kind == CVG_STRATEGY_JSONB_MERGE || s->kind == CVG_STRATEGY_SET);
}

/* Does a strategy record the edits that lead from one value to the next (core/row/old_edits.h)? */
static inline bool
cvg_strategy_edits(const CvgStrategy *s)
{
	return s != NULL && (s->kind == CVG_STRATEGY_TEXT || s->kind == CVG_STRATEGY_LIST);
}

/* Return the shape of the values that a strategy merges by their parts, or CVG_SHAPE_NONE. */
static inline CvgShape
cvg_strategy_shape(const CvgStrategy *s)
{
	if (cvg_strategy_edits(s))
		return s->kind == CVG_STRATEGY_TEXT ? CVG_SHAPE_TEXT : CVG_SHAPE_LIST;
	return !cvg_strategy_marks_paths(s) ? CVG_SHAPE_NONE : s->kind == CVG_STRATEGY_SET ? CVG_SHAPE_SET : CVG_SHAPE_JSON;
}

/* Is a strategy one for a column of type bcounter, which belongs to no unit? */
static inline bool
cvg_strategy_is_of_rights(CvgStrategyKind kind)
{
	return kind == CVG_STRATEGY_BALANCED || kind == CVG_STRATEGY_MANUAL;
}

static inline bool
cvg_strategy_keeps_values(const CvgStrategy *s)
{
	return s != NULL && s->kind != CVG_STRATEGY_LWW && s->kind != CVG_STRATEGY_COUNTER &&
		!cvg_strategy_marks_paths(s) && !cvg_strategy_edits(s) &&
		!cvg_strategy_is_of_rights(s->kind);
}

typedef struct CvgRelColumn
{
	AttrNumber	attnum;			/* in this relation (a partition may differ) */
	int			unit;			/* index into units[], -1 for key, generated, merged columns */
	uint32		id;				/* hash of the name: what it is called in a unit of several */
	CvgCodec	codec;
	const struct CvgStrategy *strategy; /* NULL: none was ever set */
	const struct CvgCrdtOps *crdt;	/* merged by its type, belongs to no unit; or NULL */
	const struct CvgBounds *bounds; /* private to storage/merge/counter.c */
} CvgRelColumn;

/*
 * A replicated table, or a partition of one.  columns[] is parallel to
 * desc->columns, which describes the root.
 */
typedef struct CvgRel
{
	Oid			relid;
	Oid			rootid;			/* the table that replicate() named; = relid if plain */
	Oid			owner;			/* of the root */
	AttrNumber	state_attnum;	/* of _converge in this relation; 0: states are outside (states.h) */
	CvgSlice	first_state;	/* then the state of rows without an entry there */
	struct CvgPackLayers *pack_layers;	/* private to state_packs.c */
	const CvgDescriptor *desc;	/* of the root, with hash */
	CvgSlice	desc_bytes;
	CvgRelColumn *columns;
	int			nunits;
	uint32	   *units;			/* ascending unit ids */
	int		   *members;		/* columns that belong to units, by unit and id */
	int		   *first_member;	/* of each unit, and one more: the end of the last */
	Oid			key_index;		/* of this relation; the birth index if it has no key */
	struct CvgKeyColumn *keys;	/* private to relkey.c */
	bool		has_strategies;
	bool		has_shapes;		/* one of them has a cvg_strategy_shape() */
	bool		has_text;		/* some column travels as text */
	List	   *oid_columns;	/* attnums of those that can refer to large objects */
	bool		has_children;	/* other tables take their labels from it: label_sources.h */
	bool		partitioned;
	int			nmoves;			/* from units of former definitions to the present ones */
	int			nlive;			/* the first of them, which rows in the table need */
	CvgUnitMove *moves;
	bool		has_former;		/* others may still have a column that was dropped here: readded_columns.h */
	bool		has_holds;		/* another node may be changing its key: node/catalog/key_holds.h */
	uint64		none_quarantined;		/* see cvg_shelf_any_quarantined() */
	struct ExprContext *partition_context;	/* private to capture.c, once a row was inserted: */
	struct ExprState *partition_check;	/* what a row of this partition must be */
	Oid			truncated_file; /* its rows were captured for a TRUNCATE, */
	TransactionId truncated_by; /* in this transaction (replication/capture/whole_tables.c) */
	const struct CvgTruncation *truncation; /* private to truncated_changes.c */
	struct CvgGuards *guards;	/* private to guarded.c */
	uint64		guards_version;
	bool		knows_claimed;	/* private to set_lists.c: is the next field complete? */
	Bitmapset  *claimed;		/* the attributes of unique indexes and exclusion constraints */
	List	   *sources;		/* private: syscache hashes of the schemas and types it names */
	List	   *row_types;		/* private: the relations that define its composite types */
	MemoryContext mcxt;			/* private */
} CvgRel;

/*
 * Save the codec from pinning its settings for each value that travels as text, unless the table has code
 * that would notice them.
 */
static inline int
cvg_rel_codec_enter(const CvgRel *rel)
{
	return rel->has_text && !cvg_table_runs_code(rel->relid) ? cvg_codec_enter() : 0;
}

#endif							/* CVG_TABLE_RELINFO_H */
