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
 * The running command takes a partition from the tree that this table, which it has locked, is in.
 */
extern void cvg_partition_removed(Oid relid);

/* Write the note now, for a command that arrived when our entry in the stable clock was "seen". */
extern void cvg_partition_removed_since(Oid table, CvgStamp seen);

/* A CvgNoteHandler: another node has run such a command. */
extern const char *cvg_partition_removed_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_REMOVED_PARTITIONS_H */
