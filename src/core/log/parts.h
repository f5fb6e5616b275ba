/*-------------------------------------------------------------------------
 *
 * parts.h
 *	  Sending the parts of a large entry ahead of it, so that a transfer can be resumed.
 *
 * A receiver has a few slots on disk.  The sender fills one with the parts of an entry, piece by
 * piece, and then sends the entry.  Parts that are written before their transaction commits can
 * travel the same way, since a slot belongs to no entry: it is recognized by its content.  When a
 * stream starts, the receiver says what each slot ends with, and the sender goes on from there if
 * its own parts begin with the same bytes.
 *
 * To know that, it need not read them all: each seal covers all parts up to its own (entry.h).  So
 * a slot is described by the seal of its last part but one, and a checksum of what follows.  The
 * last bytes alone would not do, since a transaction that is repeated writes the same large values.
 * Seals are checked when the parts are applied, and a slot that fails is emptied.
 *
 * Message:	'Q' | u8 slot | (varint part | varint size of the part | varint offset | slice bytes)*
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_PARTS_H
#define CVG_CORE_LOG_PARTS_H

#include "core/log/entry.h"

#define CVG_MESSAGE_PIECES	'Q'
#define CVG_PART_SLOTS		8

/* What a slot ends with; all zeroes if it is empty. */
typedef struct CvgHeldParts
{
	int64		part;
	int64		size;			/* of that part */
	int64		offset;			/* how much of it is there */
	uint32		previous_seal;	/* of the part before it; 0 for the first part */
	uint32		crc;			/* CRC-32C of what is there, not finalized */
	uint32		seal;			/* its last four bytes: the seal, if the part is complete */
} CvgHeldParts;

typedef struct CvgPiece
{
	int64		part;
	int64		size;
	int64		offset;
	CvgSlice	bytes;
} CvgPiece;

extern void cvg_held_encode(const CvgHeldParts *held, CvgBuf *out);
extern void cvg_held_decode(CvgReader *r, CvgHeldParts *held);

/* Are all of the first nparts parts there? */
static inline bool
cvg_held_reaches(const CvgHeldParts *held, int64 nparts)
{
	return held->part == nparts && held->offset == held->size;
}

/* Are they those of this entry? */
static inline bool
cvg_held_completes(const CvgHeldParts *held, const CvgBody *body)
{
	return cvg_held_reaches(held, body->nparts) && held->seal == body->parts_seal;
}

/* Add a piece; the first one of all replaces what was there.  False if it is not the next one. */
extern bool cvg_held_add(CvgHeldParts *held, const CvgPiece *piece);

/* The next piece of a message; false at its end, or with an error in the reader. */
extern bool cvg_piece_next(CvgReader *r, CvgPiece *piece);

/* ---- the sender ---- */

/* The parts of one transaction.  read() returns an empty slice if the part is gone. */
typedef struct CvgPartSource
{
	int64		nparts;
	CvgSlice	(*read) (int64 part, void *arg);	/* valid until the next call */
	void	   *arg;
} CvgPartSource;

/* The receiver's slots as they will be when all that was sent has arrived. */
typedef struct CvgPartSlots
{
	CvgHeldParts held[CVG_PART_SLOTS];
	uint64		used_at[CVG_PART_SLOTS];
	uint64		uses;
} CvgPartSlots;

/* The slot that has the most of these parts, or else the one that can best be spared, emptied. */
extern int	cvg_parts_choose(CvgPartSlots *slots, const CvgPartSource *source);

/*
 * Append a message with about max_bytes of what the slot lacks.  Returns false, with nothing
 * appended, if it lacks nothing or the next part is gone.
 */
extern bool cvg_parts_send(CvgPartSlots *slots, int slot, const CvgPartSource *source,
						   size_t max_bytes, CvgBuf *out);

#endif							/* CVG_CORE_LOG_PARTS_H */
