/*-------------------------------------------------------------------------
 *
 * sequence.h
 *	  The sequences that this node shares with the others: converge.shared_sequences.
 *
 * Values count up: those of a descending sequence are negated.  A "bound" is the lowest value that
 * may still be generated.  See core/schema/id_values.h.  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_SEQUENCE_H
#define CVG_IDS_SEQUENCE_H

#include "node/compat.h"

#include "catalog/pg_sequence.h"
#include "core/schema/id_values.h"
#include "node/catalog/node.h"

/* What a process knows of a sequence.  It stays at its address, but is loaded again after DDL. */
typedef struct CvgSequence
{
	Oid			relid;			/* hash key */
	uint64		version;		/* of the catalogs when it was loaded; 0 after an invalidation */
	bool		shared;			/* if false, the following fields are not valid */
	bool		descends;
	bool		cycles;
	bool		unlogged;
	bool		may_be_reset;	/* it is unlogged, and was not compared with its marks yet */
	bool		caches;			/* CACHE is more than 1 */
	int64		cache;			/* the value of CACHE */
	int64		increment;		/* by which the server counts; always positive */
	int64		start;			/* START WITH, counting up */
	int64		end;			/* MAXVALUE, or MINVALUE if it descends; not negated */
	CvgIdShare	share;			/* the values of this node's sequence offset */
	CvgIdWindow window;			/* the ids of this group; rows with other ids move nothing */
	int64		reached;		/* a bound that the sequence is known to have reached */
	int64		covered;		/* values up to this one need no mark (marks.c) */
	int64		stale_before;	/* cached values before this one must not be used */
	int64		drawn_ahead;	/* values before this one need no check against gaps.c */

	/* these survive an invalidation */
	uint32		moves;			/* cvg_sequence_moves() at this session's last nextval() */
	bool		copying;		/* the server is generating its values for a COPY */
	LocalTransactionId applied_in;	/* the transaction to which the next field belongs */
	CvgAppliedIds applied;		/* the ids that it has yet to pass (applied_ids.c) */
} CvgSequence;

/* Convert a value of a sequence to one that counts up, or back: negate it if "descends" is set. */
static inline int64
cvg_upward(bool descends, int64 value)
{
	return descends ? -Max(value, -PG_INT64_MAX) : value;
}

/* Register our shared memory, and create the cache.  Called when the library is loaded. */
extern void cvg_sequences_init(void);

/* Changes whenever any sequence is created, altered or dropped. */
extern uint64 cvg_sequences_version;

/* Return the cache entry of a shared sequence, or NULL for any other OID.  Takes no lock on it. */
extern CvgSequence *cvg_sequence(Oid relid);

/*
 * Fill in *seq, of which only the OID is set, as cvg_sequence() would for this step and sequence
 * offset.  Returns false if the sequence is not shared then.
 */
extern bool cvg_sequence_fill(CvgSequence *seq, int64 step, CvgOwnNumbers own);

/* Raise an ERROR if the SQL objects are outdated, and share this sequence, or any if InvalidOid. */
extern void cvg_sequence_check_objects(Oid relid);

/* Return all shared sequences (CvgSequence *). */
extern List *cvg_sequences(void);

/* Copy a sequence's row of pg_sequence to *form.  Returns false if the relation is no sequence. */
extern bool cvg_sequence_definition(Oid relid, FormData_pg_sequence *form);

/*
 * Return the value that this node would generate next; CVG_ID_EXHAUSTED if there is none, or if the
 * sequence is gone.  *called, unless NULL, is set to is_called: whether nextval() got it there.
 */
extern int64 cvg_sequence_next(CvgSequence *seq, bool *called);

/* Return the least and the most ids that a sequence skips after a restore or failover. */
extern CvgIdMargins cvg_sequence_margins(const CvgSequence *seq);

/*
 * Move a sequence to this node's first value at or after a bound, and return the value that would
 * have been next.  This never moves back, and no rollback undoes it.  Sessions give up their cached
 * values.  With CVG_ID_NO_BOUND it only moves on to a value of this node, and caches stay.
 */
extern int64 cvg_sequence_move(CvgSequence *seq, int64 bound);

/* Move a sequence like cvg_sequence_move(), but let sessions keep their cached values. */
extern int64 cvg_sequence_pass(CvgSequence *seq, int64 bound);

/* For a sequence with CACHE: record in shared memory that a session has returned this value. */
extern void cvg_sequence_note_drawn(const CvgSequence *seq, int64 value);

/*
 * Have sessions give up their cached values of a sequence, if this id of a row may be among them.
 */
extern void cvg_sequence_note_row(CvgSequence *seq, int64 id);

/*
 * Return a counter that changes whenever sessions must give up their cached values of a sequence.
 */
extern uint32 cvg_sequence_moves(const CvgSequence *seq);

/* A row of converge.shared_sequences, which is local to each node. */
typedef struct CvgSharing
{
	int64		step;			/* the declared increment, with its sign; 0 if there is no row */
	int64		anchor;			/* where its blocks of ids begin; see cvg_id_anchor() */
	bool		undivided;		/* it was used before it was shared; other nodes must be told */
} CvgSharing;

/* Return the row of a sequence, with step 0 if there is none. */
extern CvgSharing cvg_sharing_read(Oid relid);

/* Insert or replace the row of a sequence, and invalidate its cache entry in all sessions. */
extern void cvg_sharing_write(Oid relid, CvgSharing sharing);

/* Delete the row of a sequence, if there is one. */
extern void cvg_sharing_delete(Oid relid);

/* Return the OIDs of all sequences that have a row. */
extern List *cvg_sharing_list(void);

#endif							/* CVG_IDS_SEQUENCE_H */
