/*-------------------------------------------------------------------------
 *
 * tombstone.h
 *	  Tombstones: what is kept of deleted rows.  Other folders include only this header.
 *
 * tombstone.c	finding and adding tombstones by the keys of a replicated table
 * storage.c	converge.tombstones, and converge.quarantine, which has the same form
 * packs.c		converge.tombstone_packs: the tombstones of large transactions
 * pack_body.c	the bytes of such a pack
 * filter.c		a filter in shared memory that says which keys have none
 * deleters.c	which transactions are writing tombstones
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_TOMBSTONE_H
#define CVG_TABLE_TOMBSTONE_H

#include "node/compat.h"

#include "node/shmem.h"
#include "storage/table/relinfo.h"
#include "storage/table/relkey.h"
#include "storage/tombstone/storage.h"

/*
 * Find the row of a key on a shelf; copies into the current context.
 * snapshot NULL = the answer about finished transactions and our own: waits
 * for the one that is just inserting or deleting the row of this key.
 */
extern bool cvg_shelf_find(CvgShelf shelf, CvgRel *rel, const CvgKey *key,
						   Snapshot snapshot, CvgShelved *out);

/* Is there a tombstone of the key that this transaction has not written?  Waits as the above. */
extern bool cvg_tombstone_of_others(CvgRel *rel, const CvgKey *key);

/*
 * Remember where a tombstone was found, and look there again, once and in the
 * same order; within a transaction.  "state" is that of the new row, if it has one yet.  True means that the row was
 * made over this very tombstone; else look for it.
 */
extern void cvg_tombstone_remember(CvgRel *rel, const CvgKey *key, const CvgShelved *grave, CvgSlice state);
extern bool cvg_tombstone_recall(CvgRel *rel, const CvgKey *key, CvgSlice state, CvgShelved *out);

/* The first look of an insert, which is followed by a second one: what it finds may have been replaced. */
extern bool cvg_tombstone_first_look(CvgRel *rel, const CvgKey *key, CvgShelved *out);

/* Whoever quarantines rows of a table, or decides about them, has this to the end of its transaction. */
extern void cvg_shelf_lock_quarantined(Oid relid);

/* Is a row of a table, or of a key by its hash, quarantined, or just being moved there or away? */
extern bool cvg_shelf_maybe_quarantined(Oid relid, const int64 *keyhash);

/*
 * May rows of a table be quarantined, or buried under an odd key (relkey.h),
 * uncommitted ones of others included?
 * *none remembers the value of cvg_quarantine_version() with which there were none; 0 at first.
 */
extern bool cvg_shelf_any_quarantined(Oid relid, uint64 *none);

/* reason/detail only for the quarantine, NULL for tombstones */
extern void cvg_shelf_insert(CvgShelf shelf, CvgRel *rel, const CvgKey *key, CvgSlice state,
							 CvgSlice image, const char *reason, const char *detail);

/* The tombstone of a live row that this transaction has just deleted; changes: how many the transaction has. */
extern void cvg_tombstone_insert(CvgRel *rel, const CvgKey *key, CvgSlice state, CvgSlice image, int64 changes);

/*
 * A tombstone that S covers counts as absent for everything, unless a row of its key, given by the hash, is
 * quarantined here: a local transaction has used the key again, and the two are to become one.
 */
extern bool cvg_tombstone_forgotten(CvgDb *db, Oid relid, int64 keyhash, CvgSlice state);

/*
 * Take the row at slot->tts_tid out of the relation, without triggers, and quarantine it.  The
 * caller's lock on the table keeps writers out.
 */
extern void cvg_quarantine_row(Relation relation, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key,
							 CvgSlice state, const char *reason, const char *detail);

/*
 * A copy of one whose partition is about to leave the table, unless its key is quarantined already.
 * The row keeps its state, which it needs if it is attached again.
 */
extern void cvg_quarantine_late_row(CvgRel *rel, TupleTableSlot *slot, const CvgKey *key,
									CvgSlice state);

/* Return up to "max" quarantined rows (CvgShelved) within a range of key hashes, as of now. */
extern List *cvg_list_quarantined(Oid relid, int64 first, int64 last, int max);

/* One that is in no table any more. */
extern void cvg_quarantine_absent(CvgRel *rel, TupleTableSlot *slot, const CvgKey *key, CvgSlice state,
								  const char *reason, const char *detail);

/* ----------------------------------------------------------------
 *		filter.c: which keys have no tombstone, without a look at the table
 * ----------------------------------------------------------------
 */

/*
 * A tombstone of this key is in its table, and nothing that relies on that has
 * been done yet.
 */
extern void cvg_grave_note(CvgDb *db, Oid relid, int64 keyhash);
extern bool cvg_grave_written(const CvgKeyedRow *row, void *arg);	/* a CvgKeyedRowFn that calls it */

/*
 * May the key have one?  False covers all that were noted before, committed or not.
 * Whoever then looks and finds none says so.
 */
extern bool cvg_grave_possible(CvgDb *db, const CvgShelfKey *key);
extern void cvg_grave_missed(CvgDb *db, const CvgShelfKey *key);
extern bool cvg_unreadable_grave_possible(CvgDb *db, Oid relid);

/* For the manager: make the filter if there is none, or a better one is worth it. */
extern void cvg_graves_learn(CvgDb *db);

/* ----------------------------------------------------------------
 *		deleters.c: may somebody have written a tombstone since we looked for one?
 *		Tables are named by the root of their partitions.
 * ----------------------------------------------------------------
 */

/* This transaction, local or applying, is about to write a tombstone of the table. */
extern void cvg_deleters_join(CvgDb *db, Oid relid);

/* May this transaction have done so? */
extern bool cvg_deleters_include_us(Oid relid);

/*
 * 0 while another transaction is writing tombstones of the table; else a number that stays the same
 * until one does.
 */
extern uint64 cvg_deleters_calm(CvgDb *db, Oid relid);

/* Is it certain that no other transaction has written one since that number was taken? */
extern bool cvg_deleters_still_calm(CvgDb *db, Oid relid, uint64 calm);

/*
 * A local insert is about to look for a tombstone; and later: may any transaction, this one
 * included, have written one since this transaction first looked?
 */
extern void cvg_deleters_note_look(CvgDb *db, Oid relid);
extern bool cvg_deleters_since_look(CvgDb *db, Oid relid);

extern void cvg_deleters_init(void);

#endif							/* CVG_TABLE_TOMBSTONE_H */
