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

#include "node/compat.h"

#include "core/row/arrival.h"
#include "nodes/execnodes.h"
#include "storage/state/states.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relinfo.h"
#include "storage/table/relkey.h"
#include "utils/reltrigger.h"
#include "utils/snapshot.h"

typedef struct CvgStore CvgStore;

/* The value of one column; a row is an array of these, in the order of the descriptor. */
typedef struct CvgColumnValue
{
	bool		set;			/* false: it is not known, or stays as it is */
	bool		isnull;
	Datum		value;
} CvgColumnValue;

/* Hashes of keys. */
typedef struct CvgHashes
{
	int			n;
	int			size;
	int64	   *hashes;
} CvgHashes;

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
	CvgInvalid *invalid;		/* invalid values of fresh, which has NULL for them */
	const char *no_partition;	/* of nowhere: says which key no partition takes */
	TupleTableSlot *other;		/* scratch: a row in the way */

	/* where row states are outside the table (storage/state/states.h) */
	CvgSlice	state;			/* of fresh */
	CvgStateLookup lookup;		/* of found, if looked_up */
	bool		looked_up;

	/* constraints other than the key: see rowcheck.c */
	bool		has_checks;
	int			nrivals;
	CvgRival   *rivals;

	/* private to the row*.c files */
	bool		has_generated;
	bool		has_not_null;
	ExprState **virtuals;		/* by attribute, of virtual NOT NULL columns; NULL if there are none */
	int16		fires_before;	/* tgtype of all BEFORE row triggers of the user */
	bool		fires_after;
	bool		has_unique;
	SnapshotData dirty;
	IndexScanDesc scan;
	MemoryContext scan_mcxt;	/* that of the store, until there were many searches */
	int			searches;
	ItemPointerData place;		/* of its entry in the index */
	bool		in_order;		/* that place came right after the one of the row before */
	Size		row_length;		/* of the last row that was found, or a page's: see storage/state/rowhints.h */
	int			nkeys;
	ScanKeyData *keys;
	ExprState **checks;
	ExprState **defaults;
} CvgTarget;

struct CvgStore
{
	bool		runs_code;		/* see storage/rights/user_code.h */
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
	CvgHashes	recheck;		/* those to look at before the commit */
	bool		recheck_all;

	/* partitioned only */
	ModifyTableState *mtstate;
	struct PartitionTupleRouting *routing;
	TupleTableSlot *root_slot;
	CvgTarget  *last_target;
	List	   *opened;			/* OIDs of the whole tree, once all its leaves are among the targets */
	CvgTarget  *nowhere;		/* once it was needed; not among the targets */
};

/* Like cvg_rel_codec_enter(); but an invalid value may be text, whatever its column's type is. */
static inline int
cvg_store_codec_enter(const CvgStore *store)
{
	return (store->info->has_text || cvg_invalid_allowed) && !store->runs_code ? cvg_codec_enter() : 0;
}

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

/* The open stores.  They are closed before the commit; after an abort the list is only forgotten. */
extern CvgStore *cvg_open_stores;
extern void cvg_stores_close(void);

/*
 * The target for a whole row, or for a key if row is NULL.  If no partition takes it, that is "nowhere"
 * where invalid values are allowed (invalid_value.h), and an ERROR otherwise.
 */
extern CvgTarget *cvg_store_route(CvgStore *store, const Datum *keys, const CvgColumnValue *row);

/* The target "nowhere"; why is the reason that its rows are quarantined with. */
extern CvgTarget *cvg_store_nowhere(CvgStore *store, const char *why);

/* Called before a find waits for another transaction; may raise an error. */
extern void (*cvg_before_row_wait) (void);

/*
 * Find the live row of a key and put it into target->found.  Waits for others who are writing it.
 * False only covers rows that existed when the call began: only an insert proves absence.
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
 * Apply a passive update (core/row/rowstate.h).  It fires no trigger, and leaves a row in the table that violates
 * a constraint that is NOT VALID.
 */
extern CvgWrite cvg_row_update_passively(CvgTarget *target, CvgViolation *violation);

/*
 * Insert many rows with their states, without looking for them first.  The target must have a unique index
 * and no triggers.  Returns false and leaves none inserted if one fails a CHECK, another row is in its
 * way, or refuse(arg) returns true once all are in.  Call cvg_row_announce() for each row first.
 */
extern void cvg_row_announce(CvgTarget *target, TupleTableSlot *slot);
extern bool cvg_rows_insert(CvgTarget *target, TupleTableSlot **slots, const CvgSlice *states, int n,
							bool (*refuse) (void *arg), void *arg);

/* Give a column that nobody sent a value for its default, or its first value (storage/history/first_value.h). */
extern void cvg_row_set_default(CvgTarget *target, TupleTableSlot *slot, int column, CvgSlice state);

/* --- rowcheck.c: constraints other than the key --- */

extern void cvg_rowcheck_init(CvgTarget *target);

/* Compute the generated columns of a row. */
extern void cvg_row_generate(CvgTarget *target, TupleTableSlot *slot);

/*
 * Compute the generated columns of target->fresh.  Returns false if the row is impossible regardless of
 * other rows: an expression of the table fails for it or, with write, it does not fit a page or an index.
 * Where invalid values are not allowed (storage/table/invalid_value.h), that is an ERROR, here or in the write.
 */
extern bool cvg_row_complete(CvgTarget *target, bool write, CvgViolation *violation);

/*
 * Does fresh violate a CHECK, or is another visible row in its way in a unique index or exclusion
 * constraint?  For an update of found, only indexes with changed columns are searched.
 */
extern bool cvg_row_violates(CvgTarget *target, bool update, CvgViolation *violation);

/* Do fresh and found differ in a column that a rival index depends on? */
extern bool cvg_rival_changed(CvgTarget *target, const CvgRival *rival);

/* The CHECKs alone; name of the first that fails, or NULL. */
extern const char *cvg_row_failed_check(CvgTarget *target, TupleTableSlot *slot);

/*
 * Is a visible row other than "self" in the way of fresh in this index?  If fn is given, it is called for
 * each, with the row in target->other.  The scan waits for writers in progress and then starts over, so fn
 * may see a row more than once.
 */
extern bool cvg_rival_find(CvgTarget *target, const CvgRival *rival, ItemPointer self, void (*fn) (void *arg), void *arg);

#endif							/* CVG_APPLY_ROWSTORE_H */
