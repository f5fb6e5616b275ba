/*-------------------------------------------------------------------------
 *
 * rowstore.h
 *	  One row of a replicated table: find it by its key, insert, update,
 *	  delete it, through table AM and executor functions, without SPI.
 *
 * A table is opened once per transaction (CvgStore); each of its partitions,
 * or the table itself, is a CvgTarget with its executor state, open indexes
 * and slots.  All of it lives until cvg_stores_close() or the end of the
 * transaction.
 *
 * The caller has switched to the table's owner and has an active snapshot.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_ROWSTORE_H
#define CVG_APPLY_ROWSTORE_H

#include "compat.h"

#include "access/genam.h"
#include "core/row/arrival.h"
#include "nodes/execnodes.h"
#include "table/relinfo.h"
#include "table/relkey.h"
#include "table/states.h"
#include "utils/reltrigger.h"
#include "utils/snapshot.h"

typedef struct CvgStore CvgStore;

/* CvgTarget.fires */
#define CVG_FIRES_BEFORE_UPDATE 0
#define CVG_FIRES_BEFORE_DELETE 1
#define CVG_FIRES_BEFORE_INSERT 2
#define CVG_FIRES_AFTER			3

/* A unique index or exclusion constraint other than the key. */
typedef struct CvgRival
{
	Relation	index;
	IndexInfo  *info;
	Bitmapset  *attrs;			/* columns it depends on */
} CvgRival;

/*
 * A plain table or a leaf partition, open for writing.  A special target, "nowhere", takes the rows
 * that fit no partition or whose key is unreadable (relkey.h).  It has no rows and no indexes, and
 * every insert into it is a violation.
 */
typedef struct CvgTarget
{
	CvgStore   *store;
	Relation	rel;
	CvgRel	   *info;			/* of this relation */
	ResultRelInfo *rri;
	EState	   *estate;
	TupleTableSlot *found;		/* the row that the last find found */
	TupleTableSlot *fresh;		/* virtual: the row to write */
	struct CvgInvalid *invalid;	/* what its columns cannot have, and are NULL instead: invalid_value.h */
	const char *no_partition;	/* of nowhere: says which key no partition takes */
	TupleTableSlot *other;		/* scratch: a row in the way */

	/* where row states are outside the table (table/states.h) */
	CvgSlice	state;			/* of fresh */
	CvgStateEntry entry;		/* of found, if looked_up */
	bool		looked_up;

	/* other than the key: see rowcheck.c */
	bool		has_checks;
	int			nrivals;
	CvgRival   *rivals;

	/* private to rowstore.c and rowcheck.c */
	bool		has_generated;
	bool		has_not_null;
	bool		fires[4];		/* row triggers of the user: CVG_FIRES_* */
	bool		has_unique;
	SnapshotData dirty;
	IndexScanDesc scan;
	ItemPointerData place;		/* of its entry in the index */
	Size		row_length;		/* of the last row that was found, or a page's: see table/rowhints.h */
	int			nkeys;
	ScanKeyData *keys;
	ExprState **checks;
	ExprState **defaults;
} CvgTarget;

struct CvgStore
{
	Oid			relid;			/* of the root */
	Relation	rel;
	CvgRel	   *info;			/* of the root */
	EState	   *estate;
	MemoryContext mcxt;
	CvgTarget  *plain;			/* unless partitioned */
	List	   *targets;		/* of CvgTarget */
	CvgStore   *next;

	/* for apply; 0 when the store is opened */
	bool		has_quarantine; /* rows of this table are quarantined */
	int64	   *recheck;		/* of those, to be looked at before the commit: hashes of keys */
	int			nrecheck;
	int			recheck_size;
	bool		recheck_all;

	/* partitioned only */
	ModifyTableState *mtstate;
	ResultRelInfo *root_rri;
	struct PartitionTupleRouting *routing;
	TupleTableSlot *root_slot;
	CvgTarget  *last_target;
	CvgTarget  *nowhere;		/* once it was needed; not among the targets */
};

/* Why a row cannot be visible. */
typedef struct CvgViolation
{
	const char *constraint;		/* name of CHECK, or of the first index in the way; or what is wrong with a value */
	bool		check;			/* a CHECK, or a value; else other rows are in the way */
	bool		value;			/* the row cannot be written at all, and constraint says why */
	int			nindexes;		/* how many indexes have a row in the way */
} CvgViolation;

/*
 * Open a replicated table for the rest of the transaction; the same store
 * when called again.  ERROR when it is not replicated (any more).
 */
extern CvgStore *cvg_store_open(Oid relid);

/* Before commit.  An abort needs nothing. */
extern void cvg_stores_close(void);
extern CvgStore *cvg_stores_first(void);

/*
 * The target where a key belongs.  When no partition takes it, that is nowhere, if
 * invalid values are allowed (invalid_value.h), and an ERROR else.
 */
extern CvgTarget *cvg_store_route_key(CvgStore *store, Datum *keys);

/* The target "nowhere"; why is the reason that its rows are quarantined with. */
extern CvgTarget *cvg_store_nowhere(CvgStore *store, const char *why);

/*
 * The target for a whole row given by the root's descriptor columns (values
 * and nulls have desc->ncolumns elements).
 */
extern CvgTarget *cvg_store_route_row(CvgStore *store, Datum *values, bool *nulls);

/* Called before a find waits for another transaction; may raise an error. */
extern void (*cvg_before_row_wait) (void);

/*
 * Find the live row of a key; it is in target->found.  Waits for others who
 * are writing it.  "False" is about rows that were there when it was called:
 * only an insert proves absence.
 */
extern bool cvg_row_find(CvgTarget *target, const CvgKey *key);

/* Find the live row with this birth in a table without a key; returns its target, or NULL. */
extern CvgTarget *cvg_row_find_birth(CvgStore *store, CvgSlice birth);

/* Get the state of target->found; set that of target->fresh. */
extern CvgSlice cvg_row_state(CvgTarget *target);
extern void cvg_row_set_state(CvgTarget *target, Datum state);

/*
 * Write target->fresh.  update and delete are of the row in target->found.
 * changed: attribute numbers (offset as in RTEs) for column triggers.
 */
extern CvgWrite cvg_row_insert(CvgTarget *target, CvgViolation *violation);
extern CvgWrite cvg_row_update(CvgTarget *target, Bitmapset *changed,
							   CvgViolation *violation);
extern CvgWrite cvg_row_delete(CvgTarget *target);

/*
 * Many new rows at once, without looking for them first.  False when a row
 * is in the way of one of them, or one violates a CHECK: none is left
 * inserted then.  Only for targets that say so.  Where states are outside the table,
 * they come last, once the rows stay.
 */
extern bool cvg_target_takes_bulk(CvgTarget *target);
extern bool cvg_rows_insert(CvgTarget *target, TupleTableSlot **slots, int n);

/* Delete rows that cvg_rows_insert() has inserted. */
extern void cvg_rows_take_back(CvgTarget *target, TupleTableSlot **slots, int n);
extern void cvg_rows_write_states(CvgTarget *target, TupleTableSlot **slots,
								  const CvgSlice *states, int n);

/* Give a column that nobody sent a value for its default, or its first value (past/first_value.h). */
extern void cvg_row_set_default(CvgTarget *target, TupleTableSlot *slot, int column, CvgSlice state);

/* --- firing.c --- */

/* Note that a user's trigger may fire before this transaction ends. */
extern void cvg_firing_note(Relation rel, const Trigger *trigger);

/* For an error context callback: explain an error that may come from such a trigger. */
extern void cvg_firing_explain(void);

/* --- rowcheck.c: constraints other than the key --- */

extern void cvg_rowcheck_init(CvgTarget *target);

/* Compute the generated columns of a row. */
extern void cvg_row_generate(CvgTarget *target, TupleTableSlot *slot);

/*
 * Compute the generated columns of target->fresh.  Returns false if the row is impossible regardless of
 * other rows: an expression of the table fails for it or, with write, it does not fit a page or an index.
 * Where invalid values are not allowed (table/invalid_value.h), that is an ERROR, here or in the write.
 */
extern bool cvg_row_complete(CvgTarget *target, bool write, CvgViolation *violation);

/*
 * Does fresh violate a CHECK, or is another visible row in its way in a
 * unique index or exclusion constraint?  self: the version it replaces, or
 * NULL; then only indexes with changed columns are looked at.
 */
extern bool cvg_row_violates(CvgTarget *target, TupleTableSlot *self,
							 CvgViolation *violation);

/* Does fresh have a different value than self in one of these indexes? */
extern bool cvg_row_takes_value(CvgTarget *target, TupleTableSlot *self, List *indexes);

/* Do fresh and found differ in a column that a rival index depends on? */
extern bool cvg_row_rival_attrs_changed(CvgTarget *target);

/* The CHECKs alone; name of the first that fails, or NULL. */
extern const char *cvg_row_failed_check(CvgTarget *target, TupleTableSlot *slot);

/*
 * Call fn for every visible row that is in the way of slot's in any rival
 * index (maybe more than once).  Waits for writers in progress.
 */
typedef void (*CvgRivalFn) (CvgTarget *target, TupleTableSlot *rival, void *arg);
extern void cvg_row_rivals(CvgTarget *target, TupleTableSlot *slot,
						   CvgRivalFn fn, void *arg);

#endif							/* CVG_APPLY_ROWSTORE_H */
