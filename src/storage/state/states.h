/*-------------------------------------------------------------------------
 *
 * states.h
 *	  Row states that are kept outside their table.
 *
 * Every replicated row has a row state.  A table either has the column _converge for that, or keeps
 * its states in tables of ours, by key.  This is the interface to the latter, for the code that
 * captures local writes and applies those of other nodes.  states.c explains where such states are
 * stored.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATES_H
#define CVG_STATE_STATES_H

#include "node/compat.h"

#include "storage/state/state_search.h"
#include "storage/table/relinfo.h"
#include "storage/table/relkey.h"
#include "utils/snapshot.h"

/* The result of a search for a row's state, which is needed to write the next state. */
typedef struct CvgStateLookup
{
	bool		exists;			/* does the row have a stored state? */
	CvgSlice	state;			/* the stored state, or else the default, which may be
								 * empty */
	bool		ours;			/* has this transaction written the stored state? */

	/* private */
	CvgStoredState stored;		/* where it was found */
	uint64		generation;		/* tells whether "stored" may be outdated */
} CvgStateLookup;

/* ---- tables ---- */

/*
 * Are a relation's states kept outside of it?  If so, *first, if given, is set to its default
 * state.
 */
extern bool cvg_states_outside(Oid relid, CvgSlice *first);

/*
 * Start keeping a relation's states outside, with no stored states and the default state "first".
 * The caller keeps writers out, and invalidates the relation's cache entries.
 */
extern void cvg_states_begin(Oid relid, CvgSlice first);

/*
 * Stop keeping a relation's states outside.  The manager deletes most of its stored states later.
 * For a replicated table, the caller keeps writers out, and invalidates the relation's cache
 * entries.
 */
extern void cvg_states_end(Oid relid);

/*
 * Delete all stored states of a relation that has been emptied, and make its default state empty.
 */
extern void cvg_states_clear(Oid relid);

/* Receives one row state, as a value of type converge.row_state. */
typedef void (*CvgStateFn) (Datum state, void *arg);

/* Call fn for the default and each stored state of a relation, which may include outdated ones. */
extern void cvg_states_each(Oid relid, CvgStateFn fn, void *arg);

/*
 * Recompute the key hashes of stored states that came with a dump: they are from another database,
 * where enum labels, for example, have other OIDs.  Call before the first lookup.  Unless "all" is
 * set, nothing is done if the first stored state's hash is right.
 */
extern void cvg_states_hash_again(CvgRel *rel, bool all);

/*
 * Is a row of the table or its partitions marked as having no state?  That happens when a table
 * that was restored from a dump is written before it is replicated again.
 */
extern bool cvg_states_any_new(Oid relid);

/* May the snapshot see a stored state for some row of this relation? */
extern bool cvg_states_any(Oid relid, Snapshot snapshot);

/* Is the relation converge.states or converge.state_packs? */
extern bool cvg_is_states_table(Oid relid);

/* May PUBLIC read converge.states or converge.state_packs, and so the keys of all tables? */
extern bool cvg_states_public(void);

/* Call this after a statement has stored rows in a table that has the name below. */
#define CVG_STATES_TABLE_NAME	"states"
extern void cvg_states_written_by_sql(Oid relid);

/* Revoke SELECT on both tables from PUBLIC.  Call this as the superuser, with SPI connected. */
extern void cvg_states_hide(void);

/*
 * Delete about "max" stored states of tables that no longer keep their states outside.  For the
 * manager, inside cvg_sql_begin().
 */
extern void cvg_states_drop_leftovers(int max);

/* ---- rows ---- */

/*
 * Fill in *lookup for a key, with a copy of its state as stored.  A NULL snapshot finds the latest
 * state, including this transaction's changes.
 */
extern void cvg_state_find(CvgRel *rel, const CvgKey *key, Snapshot snapshot,
						   CvgStateLookup *lookup);

/*
 * Check a stored state that was found before its row was locked, now that the caller has the lock.
 * That is needed because a state can change without a new version of its row.  If it has changed,
 * this call or the following write raises a serialization failure.
 */
extern void cvg_state_confirm(CvgRel *rel, const CvgKey *key, CvgStateLookup *lookup);

/*
 * Store the new state of a row.  This transaction must have inserted, updated or locked the row,
 * and found *lookup since.  *lookup is updated, and can be used for another write.
 */
extern void cvg_state_write(CvgRel *rel, const CvgKey *key, CvgStateLookup *lookup, CvgSlice state);

/*
 * Remove the stored state of a row that was deleted.  The requirements are those of
 * cvg_state_write().
 */
extern void cvg_state_delete(CvgRel *rel, const CvgKey *key, CvgStateLookup *lookup);

/*
 * Store the state of a row that this transaction has just inserted, without searching for its
 * stored state first.  Returns false, with nothing changed, if the key may have a stored state.
 * Call this only while cvg_states_few() is true; the searches of a large transaction cost little
 * anyway.
 */
extern bool cvg_state_add(CvgRel *rel, const CvgKey *key, CvgSlice state);

/* Has this transaction written so few states that they are still stored at once, not buffered? */
extern bool cvg_states_few(void);

/*
 * Store the states of rows that this transaction has just inserted into one relation.  A row that
 * has the relation's default gets no stored state.  The relation's indexes are not used.
 */
extern void cvg_states_write_rows(CvgRel *rel, TupleTableSlot **slots, const CvgSlice *states,
								  int n);

/* Make this transaction buffer even its first states in memory, so that they can be packed. */
extern void cvg_states_expect_many(void);

/*
 * Store the buffered states at the end of a statement that began with this command, unless an outer
 * statement is still adding to them.
 */
extern void cvg_states_statement_ends(CommandId command);

#endif							/* CVG_STATE_STATES_H */
