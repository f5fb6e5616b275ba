/*-------------------------------------------------------------------------
 *
 * removed_partitions.h
 *	  Rows that are written to a partition while another node drops or detaches it.
 *
 * All of these are called inside a transaction, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_REMOVED_PARTITIONS_H
#define CVG_SCHEMA_NOTES_REMOVED_PARTITIONS_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"
#include "schema/run/run_command.h"

/*
 * Arrange for a note if the running command is another node's, and removes a partition from a
 * replicated table.  relid is any member of that partition tree, which the command has locked.  The
 * note is sent once the rest of the command's transaction has been applied.
 */
extern void cvg_partition_removed(Oid relid);

/*
 * Send the note at once, for the partition tree that contains "table".  "seen" is the timestamp up
 * to which the command's issuer is known to have had this node's writes.
 */
extern void cvg_partition_removed_since(Oid table, CvgStamp seen);

/* Likewise for a replicated table, with this node's present entry in the stable clock. */
extern void cvg_note_partition_removed(Oid root);

/*
 * Say which removals this node has run, before it takes writes under a new replica id.  Only then
 * can its inserts be replacements (core/row/replacements.h).  Call this outside a transaction.
 */
extern void cvg_note_removals_run(void);

/*
 * Remove the row with this key from a table, without a tombstone, if it is a copy of the row that
 * has this state in a detached partition.  Returns whether it was.  Call inside cvg_codec_enter().
 */
extern bool cvg_remove_late_copy(Oid root, CvgSlice key, CvgSlice state);

/* Have the other nodes do that for all rows of the detached table "taker". */
extern void cvg_note_rows_taken(Oid root, Oid taker);

/*
 * Tell all nodes that our command has detached the table "taker", or for InvalidOid that it has
 * removed rows in another way (storage/quarantine/takers.c).  Unless "rewrites_until" is 0, we
 * insert our own copies of the rows again, which have no other node's write from after that time.
 */
extern void cvg_note_own_removal(Oid root, Oid taker, CvgStamp rewrites_until);

/*
 * Handle another node's note that it has removed a partition: log those rows again that it wrote
 * after the command was issued.  Always returns NULL.
 */
extern const char *cvg_partition_removed_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_REMOVED_PARTITIONS_H */
