/*-------------------------------------------------------------------------
 *
 * states.h
 *	  Row states that are kept beside their table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATES_H
#define CVG_TABLE_STATES_H

#include "node/compat.h"

#include "storage/table/relinfo.h"
#include "storage/table/relkey.h"
#include "storage/table/state_search.h"
#include "utils/snapshot.h"

/* What is known of one row. */
typedef struct CvgStateEntry
{
	bool		exists;			/* the row has an entry */
	CvgSlice	state;			/* or else the relation's default, which may be empty */
	bool		ours;			/* this transaction has written it */

	/* private */
	CvgStoredState stored;
	uint64		generation;
} CvgStateEntry;

/* ---- tables ---- */

/*
 * Are the states of a relation kept here?  *first, if given, is set to the state of rows without an
 * entry.
 */
extern bool cvg_states_outside(Oid relid, CvgSlice *first);

/*
 * Start or stop keeping them here.  The caller keeps writers out, and invalidates the relation's
 * cache entries.
 */
extern void cvg_states_begin(Oid relid, CvgSlice first);
extern void cvg_states_end(Oid relid);

/* Delete all entries of a relation that has been emptied. */
extern void cvg_states_clear(Oid relid);

/* Call fn for each stored state, which may include former ones of a row. */
typedef void (*CvgStateFn) (Datum state, void *arg);
extern void cvg_states_each(Oid relid, CvgStateFn fn, void *arg);

/*
 * Recompute the key hashes of entries that came with a dump: they are from another database, where
 * enum labels, for example, have other OIDs.  Call before the first lookup.  Unless "all" is set,
 * nothing is done if the first entry's hash is right.
 */
extern void cvg_states_hash_again(CvgRel *rel, bool all);

/* Is there a row of the table or its partitions that has an entry and no state? */
extern bool cvg_states_any_new(Oid relid);

/* May the snapshot see an entry for some row of this relation? */
extern bool cvg_states_any(Oid relid, Snapshot snapshot);

/* Can states be kept here?  In a database of 0.1.0, not before ALTER EXTENSION UPDATE. */
extern bool cvg_states_exist(void);

/* Is it converge.states or converge.state_packs?  May everybody read one of them? */
extern bool cvg_is_states_table(Oid relid);
extern bool cvg_states_public(void);

/* Call after a statement has stored rows in a table that has this name. */
#define CVG_STATES_TABLE_NAME	"states"
extern void cvg_states_written_by_sql(Oid relid);

/* Revoke that right.  Call as the superuser, with SPI connected. */
extern void cvg_states_hide(void);

/*
 * As our own process, in cvg_sql_begin(): delete some entries of a table that does not keep them
 * here any more.
 */
extern void cvg_states_drop_left(int max);

/* ---- rows ---- */

/*
 * Find an entry and copy its state as stored.  A NULL snapshot finds the latest, including our own
 * changes.
 */
extern void cvg_state_find(CvgRel *rel, const CvgKey *key, Snapshot snapshot, CvgStateEntry *entry);

/*
 * For whoever found an entry before it had locked the row, and has the lock now: a state can change
 * without a new version of its row.  If so, this or the write is a serialization failure.
 */
extern void cvg_state_confirm(CvgRel *rel, const CvgKey *key, CvgStateEntry *entry);

/*
 * This transaction must have inserted, updated or locked the row, and found the entry since.  The
 * entry can be used for another write afterwards.
 */
extern void cvg_state_write(CvgRel *rel, const CvgKey *key, CvgStateEntry *entry, CvgSlice state);
extern void cvg_state_delete(CvgRel *rel, const CvgKey *key, CvgStateEntry *entry);

/*
 * Store the state of a row that this transaction has just inserted, without a search for its entry.
 * False, with nothing changed, if it may have one.  Only while cvg_states_few() holds: searches of
 * a large transaction cost little anyway.
 */
extern bool cvg_state_add(CvgRel *rel, const CvgKey *key, CvgSlice state);
extern bool cvg_states_few(void);

/*
 * Store the states of rows that this transaction has just inserted into one relation.  A row that
 * has the relation's default gets no entry.  The relation's indexes are not used.
 */
extern void cvg_states_write_rows(CvgRel *rel, TupleTableSlot **slots, const CvgSlice *states,
								  int n);

/* Keep even the first states of this transaction in memory, to be packed. */
extern void cvg_states_expect_many(void);

/*
 * A statement that began with this command has written its rows.  Store the states in memory,
 * unless an outer statement is still adding to them.
 */
extern void cvg_states_statement_ends(CommandId command);

#endif							/* CVG_TABLE_STATES_H */
