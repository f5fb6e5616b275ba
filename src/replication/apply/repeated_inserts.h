/*-------------------------------------------------------------------------
 *
 * repeated_inserts.h
 *	  Recognizing, in a resync, the rows of a migration that two nodes have both run.
 *
 * If two disconnected nodes run the same *migration*, a transaction with DDL, the rows that it
 * inserts may end up doubled under different keys, and converge.check() has to say so.  In the
 * change log, those rows are in the migration's own transaction.  But a *resync* catches up by
 * copying a peer's rows, without their transactions.  So it goes by the migration's *record*, the
 * note that says into which tables it has inserted, and between which timestamps.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_REPEATED_INSERTS_H
#define CVG_APPLY_REPEATED_INSERTS_H

#include "node/compat.h"

#include "core/base/buf.h"

/* The inserts of all such migrations in one resync.  Set mcxt, and zero the rest. */
typedef struct CvgRepeatedInserts
{
	MemoryContext mcxt;			/* holds the list */
	List	   *ranges;			/* of InsertRange (repeated_inserts.c) */
} CvgRepeatedInserts;

/*
 * Add the inserts of a migration that the replica id "origin" has run.  "inserted" is the list of
 * CvgInsertedRows from its record.  Call after its DDL commands have run, so that its tables exist.
 */
extern void cvg_repeated_inserts_add(CvgRepeatedInserts *repeated, CvgSlice origin, List *inserted);

/*
 * Did one of the added migrations insert this row into the table?  The row's state, its replication
 * metadata, says which replica id has inserted it, and when.
 */
extern bool cvg_is_repeated_insert(const CvgRepeatedInserts *repeated, Oid relid, CvgSlice state);

/* Append the inserts into tables that still exist; and add all that a reader has left. */
extern void cvg_repeated_inserts_encode(const CvgRepeatedInserts *repeated, CvgBuf *out);
extern void cvg_repeated_inserts_decode(CvgRepeatedInserts *repeated, CvgReader *r);

#endif							/* CVG_APPLY_REPEATED_INSERTS_H */
