/*-------------------------------------------------------------------------
 *
 * losses.h
 *	  Recording the values and rows that conflicts have probably cost users.
 *
 * Writes of two nodes to one row "conflict" if neither node had the other's write when it made its
 * own.  A "loss" is a value or row that the resolution of a conflict has probably taken from a
 * user.  Most conflicts lose nothing, and their records in converge.conflict_log expire.  So a
 * loss gets a record in converge.loss_log, which stays until somebody acknowledges it.
 *
 * Each node that resolves a conflict records the loss in its own way.  So that one call of
 * converge.acknowledge() is enough, a node publishes a vector clock for each column, and for each
 * kind of loss of whole rows (converge.acknowledgments).  That clock covers the writes that the
 * node had when all such losses were acknowledged there; while some are still open, it covers only
 * the writes of the acknowledged ones.  Peers acknowledge their own losses among those writes.  A
 * node never applies its own clocks, so if they cover too much, it goes on reporting the rest.
 *
 * converge.unite() merges duplicate rows.  What it has changed is kept in converge.united_changes,
 * so that converge.undo_unite() can undo it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_LOSSES_H
#define CVG_CATALOG_LOSSES_H

#include "node/compat.h"

#include "core/row/move_marks.h"
#include "node/catalog/row_records.h"
#include "node/shmem.h"
#include "utils/hsearch.h"

/* What was lost, and how. */
typedef enum CvgLossKind
{
	CVG_LOSS_OVERWRITTEN,		/* a value, to a concurrent write */
	CVG_LOSS_OVERLAPPED,		/* perhaps nothing: two merged edits may not fit together */
	CVG_LOSS_MISCOUNTED,		/* two changes have led to the same number, and count as one */
	CVG_LOSS_NUMBER_REUSED,		/* two nodes have generated the same number from this column */
	CVG_LOSS_OUT_OF_RANGE,		/* the sum of a counter, which shows the nearest valid value */
	CVG_LOSS_BELOW_ZERO,		/* a counter that is negative, and was so on neither node */
	CVG_LOSS_COUNTED_TWICE,		/* an initial count, which was added to that of another insert */
	CVG_LOSS_REPLACED,			/* a new row, to another new row with the same key */
	CVG_LOSS_DELETED,			/* a write, to a concurrent delete; or the parent of an orphan */
	CVG_LOSS_REVIVED,			/* a delete, to a concurrent write */
	CVG_LOSS_DOUBLED,			/* a row that was deleted here is deleted and inserted again */
	CVG_LOSS_UNITED,			/* a duplicate row, to converge.unite() */
	CVG_LOSS_COLUMN_DROPPED,	/* a value for a column that a migration has dropped */
	CVG_LOSS_TABLE_DROPPED,		/* a row of a table that a migration has dropped */
	CVG_LOSS_DAMAGED,			/* this node's version of a row, to that of other nodes */
	CVG_LOSS_REPAIRED,			/* a row, to the version that the caller of repair() chose */
	CVG_LOSS_DUPLICATE,			/* a quarantined row, to the delete of its visible duplicate */
	CVG_LOSS_STRATEGY_CHANGED,	/* a shown value, to the column's new strategy */
	CVG_LOSS_REFUSED,			/* a branch's write or repair, to its terms */
	CVG_LOSS_UNRECOVERED,		/* a write that the office has lost and the branch may not send */
	CVG_LOSS_MOVED,				/* a write, to a concurrent move of its row; or such a move */
	CVG_LOSS_MISDIRECTED,		/* perhaps a reference, which a repair of its parent has missed */
	CVG_LOSS_RETURNED			/* nothing: a quarantined row has returned to its table */
} CvgLossKind;

/* What a loss of the kind "moved" is about.  These letters are stored. */
typedef enum CvgMoveEvent
{
	CVG_MOVE_LATE_UPDATE = 'u', /* "texts" has its values; for a counter, "+" and its amount */
	CVG_MOVE_LATE_DELETE = 'd',
	CVG_MOVE_TWICE = 't',		/* two nodes have moved the row */
	CVG_MOVE_PARENT = 'p',		/* rows still refer to the old key */
	CVG_MOVE_LATE_CHILD = 'c',	/* its parent has moved; "lost" has the label that is due */
	CVG_MOVE_DOUBLE = 'r',		/* a restored office has removed one of two versions */
	CVG_MOVE_DISPLACED = 'k',	/* it has got another row for the key, which this one had left */
	CVG_MOVE_STAND_IN = 's',	/* it has undone a move ... */
	CVG_MOVE_UNARCHIVED = 'a'	/* ... or what may be an archival */
} CvgMoveEvent;

/* What else is known of a row that a copy has taken from a branch.  These letters are stored. */
typedef enum CvgCopiedRow
{
	CVG_COPIED_MOVED = 'v',		/* it has moved, so the office may have another version */
	CVG_COPIED_RENAMED = 'n',	/* likewise, and more than the split column has changed */
	CVG_COPIED_ERASED = 'e'		/* the office has lost its erasure */
} CvgCopiedRow;

/*
 * A row of converge.loss_log.  Only relid and kind are required; null pointers and zero Datums are
 * stored as NULL.
 */
typedef struct CvgLoss
{
	Oid			relid;
	CvgLossKind kind;
	Datum		key;			/* jsonb: the key of the row */
	Datum		lost;			/* jsonb: the value or row that was lost */
	Datum		kept;			/* jsonb: the value or row that took its place */
	const char *column;			/* NULL if the loss concerns the whole row */
	Datum		texts;			/* a lost row for converge.restore(); see cvg_texts_to_array() */
	CvgDot		lost_write;		/* replica id and timestamp of the lost write */
	CvgSlice	local_state;	/* the row states in the conflict, whose clocks identify it */
	CvgSlice	remote_state;
	bool		acknowledged;
	const char *dropped_table;	/* name of the table, if it has been dropped */
	CvgStamp	defined_at;		/* see row_records.h; 0 means now */
	Datum		belongs_to;		/* jsonb: the row of a lost value, if it has no key; or the key
								 * or values of the row that a duplicate was deleted with */

	/* for losses in numeric columns */
	bool		was_here;		/* the lost value was here when the other one arrived */
	CvgStamp	stamp_here;		/* timestamp of the value that was here */
	const char *strategy;		/* "max" if the column was seen to give out numbers */
	bool		was_raised;		/* both nodes have probably added to a counter */
	Oid			numbered_relid; /* the table in which two rows got a reused number, if known */
	Datum		numbered_key;	/* jsonb: the key of one of those rows */
} CvgLoss;

/* Insert the record of a loss, and return its id.  Returns 0 if the table does not exist. */
extern int64 cvg_loss_record(const CvgLoss *loss);

/*
 * Give a loss the kind "moved".  The event and the row's tag are stored in the column "strategy",
 * which a loss of a whole row has no other use for.
 */
extern void cvg_loss_of_move(CvgLoss *loss, CvgMoveEvent event, const CvgMoveTag *tag);

/* Likewise store a letter and a tag, which may be NULL, in a loss that a copy has caused. */
extern void cvg_loss_of_copied_row(CvgLoss *loss, CvgCopiedRow what, const CvgMoveTag *tag);

/* Is the row of this loss on record as a late child? */
extern bool cvg_late_child_is_recorded(const CvgLoss *loss);

/*
 * Acknowledge the loss of a write that we have repeated; on the other nodes too, unless that would
 * take along a loss that is open here.
 */
extern void cvg_loss_is_mended(int64 id);

/* Is the loss with this id the record of a stand-in? */
extern bool cvg_loss_is_of_stand_in(int64 id);

/* Acknowledge the record of the stand-in with this key, which is being removed. */
extern void cvg_stand_in_has_gone(Oid relid, Datum key);

/* Acknowledge the records of the displaced rows with these tags, a list of their texts. */
extern void cvg_displaced_rows_are_back(Oid relid, List *tags);

/* A loss of the kind "moved". */
typedef struct CvgMoveLoss
{
	CvgMoveEvent event;
	const char *tag;			/* its text */
	const char *key;			/* JSON */
	const char *texts;			/* the literal of an array, or NULL */
} CvgMoveLoss;

/* Return the open CvgMoveLosses of a table's first rows that have any, by key and then by age. */
extern List *cvg_move_losses(Oid relid, int rows);

/* Has a table any loss of that kind, acknowledged or not? */
extern bool cvg_has_move_losses(Oid relid);

/* Return the tag's text if a row with these values (JSON) is on record as moved; else NULL. */
extern char *cvg_recorded_move(Oid relid, const char *values);

/* Return how many records this process has inserted. */
extern uint64 cvg_losses_recorded(void);

/*
 * Is there a record with the same relid, kind, key and "lost" as this loss?  Without "lost", it
 * takes an unacknowledged one with the same "kept".
 */
extern bool cvg_loss_is_recorded(const CvgLoss *loss);

/* Have two nodes ever changed a column to the same number, other than 1, as far as is recorded? */
extern bool cvg_column_was_miscounted(Oid relid, const char *column);

/*
 * Return the set of the timestamps (CvgStamp) of the last writes that rows of a table had when they
 * returned from the quarantine.
 */
extern HTAB *cvg_returned_writes(Oid relid);

/* Delete a record that has turned out to be no loss, or whose cause was undone. */
extern void cvg_loss_retract(int64 id);

/*
 * Likewise delete the open records with the relid, kind and key of this loss, and with its strategy
 * and the replica of its write if it has those.  Locked records are skipped.
 */
extern void cvg_losses_retract_like(const CvgLoss *loss);

/* An unreviewed loss of the kind "counted_twice". */
typedef struct CvgSeedLoss
{
	int64		id;
	const char *key;			/* JSON */
	const char *column;			/* its name at the time "defined_at" */
	CvgStamp	defined_at;
	CvgDot		start;			/* of the share that has the surplus count */
	const char *amount;			/* that count */
	const char *dumped_sum;		/* if the loss is from a dump: what the column showed; else NULL */
} CvgSeedLoss;

/* Return a table's CvgSeedLosses whose keys contain this JSON, by key, and the latest first. */
extern List *cvg_seed_losses(Oid relid, const char *key);

/* A delete that is on record. */
typedef struct CvgRecordedDelete
{
	CvgDot		dot;
	char	   *key;			/* JSON; NULL if the table has none */
	Datum		texts;			/* the row, or 0; see cvg_texts_to_array() */
} CvgRecordedDelete;

/*
 * Return the CvgRecordedDeletes of up to 100 rows that have come back, and that nobody has
 * acknowledged.  They are of this table, or with "of_ancestors" of those to which it refers,
 * directly or not.
 */
extern List *cvg_revived_rows(Oid relid, bool of_ancestors);

/* Return the CvgRecordedDeletes of a table that were kept as possible children of such rows. */
extern List *cvg_expired_children(Oid relid);

/*
 * Return the first open losses that copies have caused in a table of a branch, as CvgColumnText:
 * the key or row in JSON, the texts, a condition on the key, and what cvg_loss_of_copied_row() has
 * stored.  All but the first may be NULL.
 */
extern List *cvg_losses_to_copies(Oid relid, int limit);

/* The open losses of the kind "refused" whose writes have one timestamp. */
typedef struct CvgRefusedWrites
{
	CvgStamp	written_at;
	List	   *losses;			/* the id and key (CvgColumnText) of each, the oldest first */
} CvgRefusedWrites;

/* Return a hash table of a table's CvgRefusedWrites, or NULL if there are none. */
extern struct HTAB *cvg_refused_writes(Oid relid);

/* Return the texts with which converge.unite() has last removed the row with this birth, or 0. */
extern Datum cvg_united_before(Oid relid, const char *key, CvgStamp born_at);

/*
 * Return the values of a replaced row, as pairs of CvgColumnText: attribute number and text.  With
 * the present row in JSON, return only the columns that are still as in the row that was kept.
 * That cannot be told of those with a strategy.
 */
extern List *cvg_replaced_values(Oid relid, int64 loss_id, const char *present);

/* A row that converge.unite() has updated or removed. */
typedef struct CvgUnitedChange
{
	int32		step;			/* equal for the changes of one statement */
	Oid			relid;
	int64		removed_as;		/* id of the loss that records the removed row; 0 if it was
								 * updated */
	Datum		old_texts;		/* the removed row, or the key and the changed columns before the
								 * update; see cvg_texts_to_array() */
	Datum		new_texts;		/* the row that stayed in its place, or those columns afterwards */
} CvgUnitedChange;

/* Store the CvgUnitedChanges that belong to a loss.  This does nothing without their table. */
extern void cvg_united_changes_store(int64 loss_id, List *changes);

/* Return the CvgUnitedChanges of a loss, the last one first. */
extern List *cvg_united_changes(int64 loss_id);

/* Delete the CvgUnitedChanges of a loss. */
extern void cvg_united_changes_delete(int64 loss_id);

/*
 * The losses, their numbered_key, and the CvgUnitedChanges.  Erasing the loss of a deleted row that
 * has come back takes only its values.
 */
extern const CvgRecordSource cvg_loss_records;
extern const CvgRecordSource cvg_numbered_records;
extern const CvgRecordSource cvg_united_records;

/* Is there a record that nobody has acknowledged? */
extern bool cvg_losses_are_open(void);

/* Return the tables (OIDs) of which the limit has dropped losses that are not acknowledged yet. */
extern List *cvg_tables_with_dropped_losses(void);

/* ---- call the following as the superuser, with SPI connected ---- */

/*
 * Acknowledge the open records of these tables whose ids are between first and last, and publish
 * that for peers.  That ends their counts in converge.dropped_losses too.  Returns their number;
 * SPI_tuptable has them as converge.acknowledge() returns
 * them.
 */
extern uint64 cvg_losses_acknowledge(CvgDb *db, List *relids, int64 first, int64 last);

/*
 * Acknowledge the records that a peer's acknowledgments cover; "facts" is the JSON in which the
 * peer describes itself (converge.facts()).  Locked records are skipped, since the caller applies
 * the peer's changes and must not wait for a user.  Returns true if any has ended.
 */
extern bool cvg_losses_follow_peer(const char *facts);

/*
 * Delete the records from before "oldest" that are acknowledged, or whose table no longer exists
 * and is not named in dropped_table.
 */
extern void cvg_losses_expire(TimestampTz oldest);

/*
 * Delete a batch of those beyond a limit (record_limits.h), except those of repairs, refused
 * writes, removed versions and a dump's quarantine, which may be the only copies of their rows.
 * Those of new strategies have a limit of their own.  The unacknowledged ones are counted in
 * converge.dropped_losses.
 */
extern void cvg_losses_trim(int limit, bool recount);

#endif							/* CVG_CATALOG_LOSSES_H */
