/*-------------------------------------------------------------------------
 *
 * parts.c
 *	  Sending the parts of a large entry ahead of it, so that a transfer can be resumed.
 *
 * parts.h explains the protocol.  The functions here only keep the descriptions of slots and encode
 * messages; the callers read and store the bytes.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/parts.h"

#include "port/pg_crc32c.h"

#define SEAL_SIZE	((int64) sizeof(uint32))

void
cvg_held_encode(const CvgHeldParts *held, CvgBuf *out)
{
	cvg_put_varint(out, (uint64) held->part);
	if (held->part == 0)
		return;
	cvg_put_varint(out, (uint64) held->size);
	cvg_put_varint(out, (uint64) held->offset);
	cvg_put_u32(out, held->previous_seal);
	cvg_put_u32(out, held->crc);
	cvg_put_u32(out, held->seal);
}

void
cvg_held_decode(CvgReader *r, CvgHeldParts *held)
{
	*held = (CvgHeldParts) {.part = (int64) cvg_get_varint_max(r, PG_INT32_MAX)};
	if (held->part == 0)
		return;
	held->size = (int64) cvg_get_varint_max(r, CVG_MAX_BODY);
	held->offset = (int64) cvg_get_varint_max(r, (uint64) held->size);
	held->previous_seal = cvg_get_u32(r);
	held->crc = cvg_get_u32(r);
	held->seal = cvg_get_u32(r);
	cvg_reader_fail_if(r, held->offset == 0, CVG_E_MALFORMED);
}

/*
 * Return the last four bytes of a sequence that ended with "seal", after "bytes" are appended to
 * it.
 */
static uint32
last_bytes(uint32 seal, CvgSlice bytes)
{
	for (size_t i = bytes.len - Min(bytes.len, SEAL_SIZE); i < bytes.len; i++)
		seal = seal << 8 | bytes.data[i];
	return seal;
}

bool
cvg_held_add(CvgHeldParts *held, const CvgPiece *piece)
{
	CvgSlice	bytes = piece->bytes;

	/* a piece continues the current part, or begins the next part or part 1 */
	if (piece->offset > 0 ?
		piece->part != held->part || piece->offset != held->offset || piece->size != held->size :
		piece->part != 1 && !cvg_held_reaches(held, piece->part - 1))
		return false;
	if (piece->offset == 0)
	{
		held->previous_seal = piece->part > 1 ? held->seal : 0;
		INIT_CRC32C(held->crc);
	}
	held->part = piece->part;
	held->size = piece->size;
	held->offset = piece->offset + (int64) bytes.len;
	COMP_CRC32C(held->crc, bytes.data, bytes.len);
	held->seal = last_bytes(held->seal, bytes);
	return true;
}

bool
cvg_piece_next(CvgReader *r, CvgPiece *piece)
{
	if (cvg_reader_at_end(r))
		return false;
	piece->part = (int64) cvg_get_varint_max(r, PG_INT32_MAX);
	piece->size = (int64) cvg_get_varint_max(r, CVG_MAX_BODY);
	piece->offset = (int64) cvg_get_varint_max(r, (uint64) piece->size);
	piece->bytes = cvg_get_slice(r, (size_t) (piece->size - piece->offset));
	cvg_reader_fail_if(r, piece->part == 0 || piece->bytes.len == 0, CVG_E_MALFORMED);
	return cvg_reader_ok(r);
}

/* Do the source's parts begin with all the bytes that this slot has?  False for an empty slot. */
static bool
source_begins_with(const CvgHeldParts *held, const CvgPartSource *source)
{
	CvgSlice	part;
	pg_crc32c	crc;

	if (held->part == 0 || held->part > source->nparts)
		return false;
	part = source->read(held->part, source->arg);
	if ((int64) part.len != held->size)
		return false;
	INIT_CRC32C(crc);
	COMP_CRC32C(crc, part.data, held->offset);
	if (!EQ_CRC32C(crc, held->crc))
		return false;

	/* the seal of the previous part vouches for all earlier ones */
	return held->part == 1 ||
		last_bytes(0, source->read(held->part - 1, source->arg)) == held->previous_seal;
}

/*
 * Return how much a slot is worth keeping.  Empty slots rank lowest, and the others by their last
 * use.
 */
static uint64
slot_worth(const CvgPartSlots *slots, int slot)
{
	return slots->used_at[slot] + (slots->held[slot].part > 0 ? slots->uses + 1 : 0);
}

int
cvg_parts_choose(CvgPartSlots *slots, const CvgPartSource *source)
{
	int			best = -1;
	int			spare = 0;

	for (int i = 0; i < CVG_PART_SLOTS; i++)
	{
		if ((best < 0 || slots->held[i].part > slots->held[best].part) &&
			source_begins_with(&slots->held[i], source))
			best = i;
		if (slot_worth(slots, i) < slot_worth(slots, spare))
			spare = i;
	}
	if (best < 0)
	{
		best = spare;
		slots->held[best] = (CvgHeldParts) {0};
	}
	slots->used_at[best] = ++slots->uses;
	return best;
}

bool
cvg_parts_send(CvgPartSlots *slots, int slot, const CvgPartSource *source, size_t max_bytes,
			   CvgBuf *out)
{
	CvgHeldParts *held = &slots->held[slot];
	size_t		start = out->len;
	size_t		sent = 0;

	Assert(slot >= 0 && slot < CVG_PART_SLOTS);
	cvg_put_u8(out, CVG_MESSAGE_PIECES);
	cvg_put_u8(out, (uint8) slot);
	while (sent < max_bytes && held->part + (held->offset == held->size) <= source->nparts)
	{
		bool		next = held->offset == held->size;
		CvgPiece	piece = {held->part + next, 0, next ? 0 : held->offset};
		CvgSlice	part = source->read(piece.part, source->arg);

		piece.size = (int64) part.len;
		if (piece.size <= piece.offset)
			break;
		piece.bytes = cvg_slice(part.data + piece.offset, Min(part.len - piece.offset, max_bytes));
		if (!cvg_held_add(held, &piece))
			break;
		cvg_put_varint(out, (uint64) piece.part);
		cvg_put_varint(out, (uint64) piece.size);
		cvg_put_varint(out, (uint64) piece.offset);
		cvg_put_slice(out, piece.bytes);
		sent += piece.bytes.len;
	}
	if (sent == 0)
		out->len = start;
	else
		slots->used_at[slot] = ++slots->uses;
	return sent > 0;
}
