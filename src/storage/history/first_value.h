/*-------------------------------------------------------------------------
 *
 * first_value.h
 *	  Giving existing rows the same values on all nodes when a column is added or changes its type.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_FIRST_VALUE_H
#define CVG_HISTORY_FIRST_VALUE_H

#include "node/compat.h"

#include "node/catalog/history.h"
#include "nodes/parsenodes.h"
#include "storage/table/relinfo.h"

/*
 * Return a column's default as SQL if it is not immutable, as with now() or random().  Return NULL
 * if the default is the same for all rows, if there is none, or if the column is generated.
 */
extern char *cvg_derived_text(Relation rel, AttrNumber attnum);

/* What a default leaves to chance, of the things that we derive. */
typedef enum CvgChance
{
	CVG_NO_CHANCE,
	CVG_TIMED_UUID,				/* only the random part of UUIDs of version 7 */
	CVG_RANDOM					/* random() or another UUID */
} CvgChance;

/* Return the CvgChance of an expression, which may be NULL. */
extern CvgChance cvg_default_chance(Node *expr);

/* Return the CvgChance of the default of a locked table's column. */
extern CvgChance cvg_column_chance(Oid relid, AttrNumber attnum);

/* May we evaluate a derived default that a peer has recorded?  Not if it runs users' code. */
extern bool cvg_derived_is_safe(const char *text);

/*
 * Return the value to store in column i of a row, given the result of the column's default and the
 * row's state.  A CRDT value is rebuilt so that it is the same on every node.  Other values are
 * returned unchanged.
 */
extern Datum cvg_first_value(CvgRel *rel, int i, CvgSlice state, Datum value, bool isnull);

/* A column that ALTER TABLE has added to a table or to one of its children, or given a new type. */
typedef struct CvgNewColumn
{
	Oid			relid;
	const char *name;
	bool		added;			/* false if its type has changed */
} CvgNewColumn;

/*
 * After an ALTER TABLE has run, return the columns (CvgNewColumn *) that it has added or given a
 * new type, whose values may differ between nodes.  "began" is the cvg_history_now() at which the
 * table was locked for the command.
 */
extern List *cvg_first_values_wanted(const AlterTableStmt *stmt, CvgStamp began);

/*
 * Overwrite the values of these columns (CvgNewColumn *) with values that are the same on all
 * nodes.  Columns that need no such change are skipped.  Call this after cvg_history_note().
 */
extern void cvg_first_values_give(List *wanted);

/*
 * How to compute the value that existing rows got when a column was added.  A row that arrives from
 * a node without the column gets its value in the same way.
 */
typedef struct CvgFill
{
	CvgRel	   *rel;
	int			column;			/* index in rel->columns */
	CvgSlice	name;			/* the column's name when it was added */
	CvgCodec   *codec;			/* for the type that it had then */
	struct CvgDerived *derived;	/* the default, if each row has its own value; else NULL */
	CvgValue	value;			/* otherwise, the value of all rows */
} CvgFill;

/*
 * Initialize *fill from the oldest history record of a column.  Call this as the table's owner.
 * Returns false if the column's default would produce different values on each node.
 */
extern bool cvg_fill_prepare(CvgFill *fill, CvgRel *rel, int column, const CvgPastColumn *first,
							 CvgCodec *codec);

/* Return the added column's value for the row with this state and key, in the current context. */
extern CvgValue cvg_fill_value(const CvgFill *fill, CvgSlice state, CvgSlice key);

/* Does a node of an expression only make a CRDT of its arguments, or list those? */
extern bool cvg_builds_crdt(Node *node);

/* May the value of a default vary, apart from the dots of a CRDT?  The default may be NULL. */
extern bool cvg_default_is_mutable(Node *expr);

#endif							/* CVG_HISTORY_FIRST_VALUE_H */
