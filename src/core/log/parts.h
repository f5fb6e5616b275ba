/*-------------------------------------------------------------------------
 *
 * parts.h
 *	  Sending the parts of a large entry ahead of it, so that a transfer can be resumed.
 *
 * A large entry is stored in *parts*, which are numbered from 1.  Each part ends with a *seal*, a
 * checksum that covers all parts up to its own (entry.h).
 *
 * The receiver has a few *slots* on disk (node/peer/part_store.c).  The sender
 * (replication/serve/stream.c) fills one slot with the parts of an entry, in *pieces* of bounded
 * size, and then sends the entry.  Parts that are written before their transaction commits can
 * travel the same way, since a slot belongs to no entry: it is recognized by its content.  When a
 * stream starts, the receiver says what each slot ends with, and the sender continues from there if
 * its own parts begin with the same bytes.
 *
 * For example, the connection breaks when a slot has parts 1 and 2, and 5000 bytes of part 3.
 * After reconnecting, the receiver reports the seal of part 2 and a checksum of those 5000 bytes.
 * The sender compares both with its parts, and continues at offset 5000 of part 3.  So it need not
 * read the earlier parts.  The last bytes alone would not identify a slot, since a transaction that
 * is repeated writes the same large values.  Seals are checked when the parts are applied, and a
 * slot that fails is emptied.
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

/* How far a slot is filled.  All zeroes if the slot is empty. */
typedef struct CvgHeldParts
{
	int64		part;			/* number of the last part, which may be incomplete */
	int64		size;			/* full size of that part */
	int64		offset;			/* how many of its bytes the slot has */
	uint32		previous_seal;	/* seal of the part before it; 0 for the first part */
	uint32		crc;			/* CRC-32C of the "offset" bytes, not finalized */
	uint32		seal;			/* the last four bytes: the seal, if the part is complete */
} CvgHeldParts;

/* Consecutive bytes of one part, as they travel in a message. */
typedef struct CvgPiece
{
	int64		part;			/* number of the part */
	int64		size;			/* full size of the part */
	int64		offset;			/* where "bytes" begin in the part */
	CvgSlice	bytes;
} CvgPiece;

/* Append the description of a slot to a request. */
extern void cvg_held_encode(const CvgHeldParts *held, CvgBuf *out);

/* Read the description of a slot from a request.  Invalid bytes put an error into the reader. */
extern void cvg_held_decode(CvgReader *r, CvgHeldParts *held);

/* Does the slot contain exactly nparts complete parts? */
static inline bool
cvg_held_reaches(const CvgHeldParts *held, int64 nparts)
{
	return held->part == nparts && held->offset == held->size;
}

/* Does the slot contain all parts of the entry that has this body? */
static inline bool
cvg_held_completes(const CvgHeldParts *held, const CvgBody *body)
{
	return cvg_held_reaches(held, body->nparts) && held->seal == body->parts_seal;
}

/*
 * Advance the description of a slot by a piece.  The first piece of part 1 replaces what the slot
 * had.  Returns false, with nothing changed, if the piece does not continue where the slot ends.
 */
extern bool cvg_held_add(CvgHeldParts *held, const CvgPiece *piece);

/*
 * Read the next piece of a message.  Returns false at the end of the message, or with an error in
 * the reader.
 */
extern bool cvg_piece_next(CvgReader *r, CvgPiece *piece);

/* ---- the sender ---- */

/*
 * The parts of one transaction, as the sender can read them.  read() returns the bytes of a part,
 * or an empty slice if the part is gone.
 */
typedef struct CvgPartSource
{
	int64		nparts;
	CvgSlice	(*read) (int64 part, void *arg);	/* valid until the next call */
	void	   *arg;
} CvgPartSource;

/* The sender's copy of the receiver's slots, as they will be when all that was sent has arrived. */
typedef struct CvgPartSlots
{
	CvgHeldParts held[CVG_PART_SLOTS];
	uint64		used_at[CVG_PART_SLOTS];	/* the value of "uses" at the last use of each slot */
	uint64		uses;			/* counts the uses of all slots */
} CvgPartSlots;

/*
 * Return the slot to send these parts to: the one that has the most of them already.  If no slot
 * has any, an empty slot or else the least recently used one is emptied and returned.
 */
extern int	cvg_parts_choose(CvgPartSlots *slots, const CvgPartSource *source);

/*
 * Append a message with about max_bytes of the parts that the slot lacks, and advance our copy of
 * the slot.  Returns false, with nothing appended, if the slot lacks nothing or the next part is
 * gone.
 */
extern bool cvg_parts_send(CvgPartSlots *slots, int slot, const CvgPartSource *source,
						   size_t max_bytes, CvgBuf *out);

#endif							/* CVG_CORE_LOG_PARTS_H */
