/*-------------------------------------------------------------------------
 *
 * deleters.h
 *	  Whether somebody may have written a tombstone since we looked for one.
 *
 * Tables are named by the root of their partitions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_DELETERS_H
#define CVG_TABLE_DELETERS_H

#include "compat.h"

#include "shmem.h"

/* This transaction, local or applying, is about to write a tombstone of the table. */
extern void cvg_deleters_join(CvgDb *db, Oid relid);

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

#endif							/* CVG_TABLE_DELETERS_H */
