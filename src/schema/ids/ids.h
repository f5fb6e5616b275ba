/*-------------------------------------------------------------------------
 *
 * ids.h
 *	  Sequences that give out no value twice in a group: what other folders call.
 *
 * core/schema/id_values.h has the rules.  In this folder:
 *
 * adopt.c     which sequences are shared, and where they go on from
 * sequence.c  the list of those, and reading and moving one
 * reroute.c   sends nextval() and setval() to draw.c, which keeps to the node's share
 * copy.c      does the same for COPY, and unrouted.c mends the calls that are missed
 * marks.c     how far sequences have got, as a replicated table
 * leaps.c     skipping what a former life may have drawn, within the limits of narrowest.c
 * gaps.c      what was skipped, and way_back.c whether the sequence may return there
 * rows.c      rows that come with their ids
 * range.c     a restored node returns to its group's range of id shares
 * commands.c  RESTART, and sequences that are renamed or dropped
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_IDS_H
#define CVG_IDS_IDS_H

#include "node/compat.h"

#include "node/shmem.h"

extern void cvg_ids_init(void);

/*
 * Share the sequences of new or changed tables, or one new or changed sequence, if this node has an
 * id share.  unused: no other node can have drawn from it yet.
 */
extern void cvg_ids_follow(List *tables);
extern void cvg_ids_follow_sequence(Oid sequence, bool unused);

/*
 * For create_group(): take the group's first of so many id shares, unless the node has one, and
 * share the sequences in parts of a given size.  begin_part gets the OIDs of each part, and may
 * commit.
 */
extern void cvg_ids_found_group(int shares, int part_size, void (*begin_part) (List *sequences));

/* If this node has no id share, warn of each of these tables that uses a sequence. */
extern void cvg_ids_advise(List *tables);

/* At the end of join_group().  positions: a JSON object with the last values at a member. */
extern void cvg_ids_joined(const char *positions);

/* A row was written by a statement here, or is about to be applied.  old may be NULL. */
extern void cvg_ids_row_written(Relation rel, Oid root, TupleTableSlot *old, TupleTableSlot *row);
extern void cvg_ids_row_arrived(Relation rel, Oid root, TupleTableSlot *old, TupleTableSlot *row);

/* The stamp of the entry that is being applied; 0 for rows that come in no entry. */
extern CvgStamp cvg_ids_entry_stamp;

/* For each turn of the manager, outside a transaction. */
extern void cvg_ids_tend(CvgDb *db);

#endif							/* CVG_IDS_IDS_H */
