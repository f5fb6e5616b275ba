/*-------------------------------------------------------------------------
 *
 * sequence.h
 *	  The sequences that this node shares with the others: converge.shared_sequences.
 *
 * Values and bounds count up, as in core/schema/id_values.h.  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_SEQUENCE_H
#define CVG_IDS_SEQUENCE_H

#include "node/compat.h"

#include "catalog/pg_sequence.h"
#include "core/schema/id_values.h"

/* What a process knows of a sequence.  It stays at its address, but is loaded again after DDL. */
typedef struct CvgSequence
{
	Oid			relid;
	uint64		version;		/* when it was loaded; 0 after an invalidation */
	bool		shared;
	bool		descends;
	bool		cycles;
	bool		unlogged;
	bool		may_be_reset;	/* it is unlogged, and was not compared with its marks yet */
	bool		caches;			/* sessions take several values at a time */
	int64		cache;			/* so many */
	int64		increment;		/* by which the server counts */
	int64		start;
	int64		end;			/* MAXVALUE or MINVALUE, as declared */
	CvgIdShare	share;
	CvgIdWindow window;			/* the ids of this group; rows with others leave it alone */
	int64		reached;		/* a bound that is known to hold already */
	int64		covered;		/* values up to this one need no mark */
	int64		stale_before;	/* cached values before this one must not be used */
	int64		drawn_ahead;	/* before this value, it has not gone back over drawn ones */
	TransactionId margin_xid;	/* for this transaction, leaps.c has found: */
	int			margin;
	int64		narrowest;

	/* these survive an invalidation */
	uint32		moves;			/* cvg_sequence_moves() at the last draw */
	bool		copying;		/* the server draws from it for a COPY */
} CvgSequence;

/* From a value of the sequence to one that counts up, and back. */
static inline int64
cvg_upward(bool descends, int64 value)
{
	return descends ? -Max(value, -PG_INT64_MAX) : value;
}

extern void cvg_sequences_init(void);

/* Changes whenever any sequence is created, altered or dropped. */
extern uint64 cvg_sequences_version;

/* NULL unless the relation is a shared sequence. */
extern CvgSequence *cvg_sequence(Oid relid);

/* All shared sequences (CvgSequence *). */
extern List *cvg_sequences(void);

/* False if the relation is no sequence. */
extern bool cvg_sequence_definition(Oid relid, FormData_pg_sequence *form);

/* The value that the sequence gives out next.  called (may be NULL): it got there by nextval(). */
extern int64 cvg_sequence_next(CvgSequence *seq, bool *called);

/* The range within which its margin follows its use. */
extern CvgIdMargins cvg_sequence_margins(const CvgSequence *seq);

/*
 * Go on with this node's first value from a bound on, and return the value that would have been
 * next.  This never moves back, and is never undone.  Sessions give up their cached values.
 */
extern int64 cvg_sequence_move(CvgSequence *seq, int64 bound);

/* Likewise, but sessions keep their cached values. */
extern int64 cvg_sequence_pass(CvgSequence *seq, int64 bound);

/* For a sequence with a cache: a session has drawn this value. */
extern void cvg_sequence_note_drawn(const CvgSequence *seq, int64 value);

/* Have sessions give up their cached values if this id of a row may be among them. */
extern void cvg_sequence_note_row(CvgSequence *seq, int64 id);

/* A counter that changes when the values that sessions have cached must not be used. */
extern uint32 cvg_sequence_moves(const CvgSequence *seq);

/* A row of converge.shared_sequences.  The table is missing before ALTER EXTENSION UPDATE. */
typedef struct CvgSharing
{
	int64		step;			/* as declared, and negative if it descends; 0: there is no row */
	int64		anchor;
	bool		undivided;		/* it was used before it was shared, and the others must be told */
} CvgSharing;

extern bool cvg_sharing_is_recorded(void);
extern CvgSharing cvg_sharing_read(Oid relid);
extern void cvg_sharing_write(Oid relid, CvgSharing sharing);
extern void cvg_sharing_delete(Oid relid);
extern List *cvg_sharing_list(void);	/* OIDs */

#endif							/* CVG_IDS_SEQUENCE_H */
