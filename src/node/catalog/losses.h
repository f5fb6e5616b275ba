/*-------------------------------------------------------------------------
 *
 * losses.h
 *	  What merges have probably taken from users: converge.loss_log, converge.acknowledgments and
 *	  converge.united_changes.
 *
 * Most conflicts lose nothing, and push older ones out of converge.conflict_log.  So a loss has a
 * record of its own, which stays until somebody has acknowledged it.
 *
 * Each node that resolves a conflict records it in its own way.  So that one call is enough, a node
 * tells its peers a clock for each column, or each kind of loss of whole rows: the writes that it
 * had when all of these were acknowledged there, or else those of the acknowledged ones.  Peers
 * acknowledge their losses among such writes.  A node never applies its own clocks, so if these
 * cover too much, it goes on reporting the rest.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_LOSSES_H
#define CVG_CATALOG_LOSSES_H

#include "node/compat.h"

#include "node/shmem.h"

typedef enum CvgLossKind
{
	CVG_LOSS_OVERWRITTEN,		/* a value, by a concurrent one */
	CVG_LOSS_MISCOUNTED,		/* two changes have led to the same number, and count as one */
	CVG_LOSS_NUMBER_REUSED,		/* two nodes have drawn the same number from this column */
	CVG_LOSS_REPLACED,			/* a new row, by another one with its key */
	CVG_LOSS_DELETED,			/* a write, by a concurrent delete; or the parent of an orphan */
	CVG_LOSS_REVIVED,			/* a delete, by a concurrent write */
	CVG_LOSS_DOUBLED,			/* a row that was deleted here is deleted and inserted again */
	CVG_LOSS_UNITED,			/* a row, by converge.unite() */
	CVG_LOSS_COLUMN_DROPPED,	/* a value for a column that a migration has dropped */
	CVG_LOSS_TABLE_DROPPED
} CvgLossKind;

/* Only relid and kind are required; what is zero becomes NULL.  losses.sql explains the fields. */
typedef struct CvgLoss
{
	Oid			relid;
	CvgLossKind kind;
	Datum		key;			/* jsonb, like the next two */
	Datum		lost;
	Datum		kept;
	const char *column;
	Datum		texts;			/* cvg_texts_to_array() */
	CvgDot		lost_write;
	CvgSlice	local_state;	/* the clocks of these two say which conflict it was */
	CvgSlice	remote_state;
	bool		acknowledged;
	const char *dropped_table;

	/* for numbers */
	bool		was_here;
	CvgStamp	stamp_here;
	const char *strategy;
	bool		was_raised;
	Oid			numbered_relid;
	Datum		numbered_key;
} CvgLoss;

/* Are the tables there?  They are not before ALTER EXTENSION UPDATE. */
extern bool cvg_losses_exist(void);

/* Insert a record, and return its id.  This does nothing without the tables. */
extern int64 cvg_loss_record(const CvgLoss *loss);

/* Is there a record with the table, kind and lost row of this one? */
extern bool cvg_loss_is_recorded(const CvgLoss *loss);

/* Delete a record that has turned out to be no loss, or whose cause was undone. */
extern void cvg_loss_retract(int64 id);

/* A row that converge.unite() has changed.  losses.sql explains the fields. */
typedef struct CvgUnitedChange
{
	int32		step;
	Oid			relid;
	int64		removed_as;
	Datum		old_texts;		/* cvg_texts_to_array(), like the next one */
	Datum		new_texts;
} CvgUnitedChange;

/* Store the CvgUnitedChanges that belong to a loss.  This does nothing without their table. */
extern void cvg_united_changes_store(int64 loss_id, List *changes);

/* Return the CvgUnitedChanges of a loss, the last one first. */
extern List *cvg_united_changes(int64 loss_id);

/* Delete the CvgUnitedChanges of a loss. */
extern void cvg_united_changes_delete(int64 loss_id);

/* Is there a record that nobody has acknowledged? */
extern bool cvg_losses_are_open(void);

/* Call the following as the superuser, with SPI connected. */

/*
 * Acknowledge the records of these tables whose ids are in a range.  SPI_tuptable has them as
 * converge.acknowledge() returns them.
 */
extern uint64 cvg_losses_acknowledge(CvgDb *db, List *relids, int64 first, int64 last);

/* Acknowledge what a peer has, according to the JSON of its converge.facts(). */
extern void cvg_losses_follow_peer(const char *facts);

/* Delete acknowledged records that are older than "oldest", and any that exceed the limit. */
extern void cvg_losses_trim(TimestampTz oldest, int limit);

#endif							/* CVG_CATALOG_LOSSES_H */
