/*-------------------------------------------------------------------------
 *
 * turn_formats.c
 *	  Encoding a CvgTurn, a node's locks for migrations (turns.h), in its reports.
 *
 * turn_formats.h describes the format and the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/turn_formats.h"

#include "core/base/vclock.h"

#define PREFIX			"~~"
#define PREFIX_LEN		2

#define VERSION			1
#define PIECE_LETTER	'x'
#define PIECE_HEAD_LEN	(PREFIX_LEN + 4)
#define PIECE_BYTES		42		/* in base64, as many as fit into an id */

/* The server's strongest lock mode. */
#define MAX_LOCK_MODE	8

/* Received tickets are capped at this, which leaves room for higher ones. */
#define MAX_TICKET		(PG_INT64_MAX / 2)

static const char base64url[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/* The entries of a vector clock that is being built. */
typedef struct ClockBuilder
{
	int			n;
	int			size;
	CvgClockEntry *items;
} ClockBuilder;

/*
 * Append an entry.  The id is not copied.  An entry with the value 0 will be left out of the clock.
 */
static void
add_entry(ClockBuilder *entries, const char *id, int64 value)
{
	*CVG_PUSH(entries->items, entries->n, entries->size) =
		(CvgClockEntry) {cvg_slice_cstring(id), value};
}

/*
 * Return the entries as a palloc'ed clock; an empty slice if there are none, or they are invalid.
 */
static CvgSlice
make_clock(ClockBuilder *entries)
{
	CvgBuf		out;

	if (entries->n == 0)
		return cvg_slice(NULL, 0);
	cvg_buf_init(&out);
	return cvg_vclock_from_entries(entries->items, entries->n, &out) == CVG_OK ?
		cvg_buf_slice(&out) : cvg_slice(NULL, 0);
}

/* Is this id of a horizon clock part of a turn? */
static bool
belongs_to_turn(CvgSlice id)
{
	return id.len > PREFIX_LEN && memcmp(id.data, PREFIX, PREFIX_LEN) == 0;
}

/* Make a turn empty.  The two large arrays at its end need not be zeroed. */
static void
clear_turn(CvgTurn *turn)
{
	memset(turn, 0, offsetof(CvgTurn, answers));
}

/* Append a struct that has only int64 fields, after their count: a later release may add some. */
static void
put_numbers(CvgBuf *out, const void *numbers, size_t size)
{
	Assert(size % sizeof(int64) == 0);
	cvg_put_varint(out, size / sizeof(int64));
	for (size_t i = 0; i < size / sizeof(int64); i++)
		cvg_put_varint(out, (uint64) ((const int64 *) numbers)[i]);
}

/* Read a struct written by put_numbers().  Missing fields become 0, and extra ones are skipped. */
static void
get_numbers(CvgReader *r, void *numbers, size_t size)
{
	int			n = cvg_get_count(r, 1, UINT8_MAX);

	memset(numbers, 0, size);
	for (int i = 0; i < n; i++)
	{
		int64		number = cvg_get_int64(r);

		if ((size_t) i < size / sizeof(int64))
			((int64 *) numbers)[i] = number;
	}
}

/*
 * Append the bytes of a turn.  A claim's ticket is stored as its difference from that of the
 * previous claim.
 */
static void
put_turn(CvgBuf *out, const CvgTurn *turn)
{
	int			nmigrators = CVG_MAX_MIGRATORS;
	int64		ticket = 0;

	while (nmigrators > 0 && turn->migrators[nmigrators - 1].id == 0)
		nmigrators--;
	cvg_put_u8(out, VERSION);
	cvg_put_varint(out, (uint64) turn->heard);
	cvg_put_varint(out, (uint64) turn->migrated);
	cvg_put_varint(out, (uint64) turn->ticket);
	cvg_put_u8(out, 0);			/* unused */
	cvg_put_varint(out, (uint64) nmigrators);
	for (int i = 0; i < nmigrators; i++)
		put_numbers(out, &turn->migrators[i], sizeof(CvgMigrator));
	cvg_put_varint(out, (uint64) turn->nanswers);
	for (int i = 0; i < turn->nanswers; i++)
		put_numbers(out, &turn->answers[i], sizeof(CvgHoldAnswer));
	cvg_put_varint(out, (uint64) turn->nclaims);
	for (const CvgTurnClaim *claim = turn->claims; claim < turn->claims + turn->nclaims; claim++)
	{
		cvg_put_signed(out, claim->ticket - ticket);
		cvg_put_u32(out, claim->name);
		cvg_put_u8(out, claim->migrator);
		cvg_put_u8(out, (uint8) (claim->lock_mode << 3 | claim->kind << 1 | claim->is_brief));
		ticket = claim->ticket;
	}
}

/* Read one claim.  previous_ticket is that of the claim before it, or 0 for the first. */
static void
get_claim(CvgReader *r, int64 previous_ticket, CvgTurnClaim *claim)
{
	uint8		flags;

	claim->ticket = (int64) ((uint64) previous_ticket + (uint64) cvg_get_signed(r));
	claim->name = cvg_get_u32(r);
	claim->migrator = cvg_get_u8(r);
	flags = cvg_get_u8(r);
	claim->lock_mode = flags >> 3;
	claim->kind = flags >> 1 & 3;
	claim->is_brief = (flags & 1) != 0;
	cvg_reader_fail_if(r, claim->migrator >= CVG_MAX_MIGRATORS || claim->lock_mode > MAX_LOCK_MODE,
					   CVG_E_MALFORMED);
}

/* Read the bytes written by put_turn() into an empty turn.  Errors go into the reader. */
static void
get_turn(CvgReader *r, CvgTurn *turn)
{
	int			nmigrators;

	cvg_get_version(r, VERSION);
	turn->heard = cvg_get_int64(r);
	turn->migrated = cvg_get_int64(r);
	turn->ticket = cvg_get_int64(r);
	(void) cvg_get_u8(r);
	nmigrators = cvg_get_count(r, 1, CVG_MAX_MIGRATORS);
	for (int i = 0; i < nmigrators; i++)
	{
		get_numbers(r, &turn->migrators[i], sizeof(CvgMigrator));
		turn->migrators[i].ticket = Min(turn->migrators[i].ticket, MAX_TICKET);
	}
	turn->nanswers = cvg_get_count(r, 1, CVG_MAX_ANSWERS);
	for (int i = 0; i < turn->nanswers; i++)
		get_numbers(r, &turn->answers[i], sizeof(CvgHoldAnswer));
	turn->nclaims = cvg_get_count(r, 1, CVG_MAX_CLAIMS);
	for (int i = 0; i < turn->nclaims; i++)
		get_claim(r, i > 0 ? turn->claims[i - 1].ticket : 0, &turn->claims[i]);
}

/* Return the palloc'ed id that encodes the piece with this number and these bytes. */
static char *
piece_id(int number, CvgSlice bytes)
{
	char	   *id = palloc0(CVG_MAX_REPLICA_ID + 1);
	int			len = snprintf(id, CVG_MAX_REPLICA_ID, PREFIX "%c%03d", PIECE_LETTER, number);
	uint32		bits = 0;
	int			nbits = 0;

	Assert(bytes.len <= PIECE_BYTES);
	for (size_t i = 0; i < bytes.len; i++)
	{
		bits = bits << 8 | bytes.data[i];
		for (nbits += 8; nbits >= 6; nbits -= 6)
			id[len++] = base64url[bits >> (nbits - 6) & 63];
	}
	if (nbits > 0)
		id[len] = base64url[bits << (6 - nbits) & 63];
	return id;
}

/*
 * Decode the id of a piece, and append its bytes to "out".  Characters outside of the alphabet are
 * skipped.
 */
static void
read_piece(CvgSlice id, CvgBuf *out)
{
	uint32		bits = 0;
	int			nbits = 0;

	for (size_t i = PIECE_HEAD_LEN; i < id.len; i++)
	{
		const char *found = memchr(base64url, id.data[i], sizeof(base64url) - 1);

		if (found == NULL)
			continue;
		bits = bits << 6 | (uint32) (found - base64url);
		nbits += 6;
		if (nbits < 8)
			continue;
		nbits -= 8;
		cvg_put_u8(out, (uint8) (bits >> nbits));
	}
}

CvgSlice
cvg_turn_encode(const CvgTurn *turn)
{
	ClockBuilder entries = {0};
	CvgBuf		bytes;

	if (turn->heard != 0)
	{
		cvg_buf_init(&bytes);
		put_turn(&bytes, turn);
		for (size_t at = 0; at < bytes.len; at += PIECE_BYTES)
			add_entry(&entries,
					  piece_id(entries.n,
							   cvg_slice(bytes.data + at, Min(PIECE_BYTES, bytes.len - at))),
					  1);
	}
	return make_clock(&entries);
}

CvgSlice
cvg_horizon_with(CvgSlice horizon, CvgSlice more)
{
	CvgBuf		out;

	if (more.len == 0)
		return horizon;
	cvg_buf_init(&out);
	return cvg_vclock_join(horizon, more, &out) == CVG_OK ? cvg_buf_slice(&out) : horizon;
}

CvgSlice
cvg_turn_extract(CvgSlice horizon)
{
	ClockBuilder entries = {0};

	cvg_vclock_foreach(entry, horizon)
	{
		if (belongs_to_turn(entry.id))
			*CVG_PUSH(entries.items, entries.n, entries.size) = entry;
	}
	return make_clock(&entries);
}

void
cvg_turn_decode(CvgSlice clock, CvgTurn *turn)
{
	CvgBuf		bytes;
	CvgReader	r;

	clear_turn(turn);

	/* a clock is sorted by id, so the pieces come in order */
	cvg_buf_init(&bytes);
	cvg_vclock_foreach(entry, clock)
	{
		if (belongs_to_turn(entry.id) && entry.id.data[PREFIX_LEN] == PIECE_LETTER)
			read_piece(entry.id, &bytes);
	}
	r = cvg_reader(cvg_buf_slice(&bytes));
	get_turn(&r, turn);
	if (!cvg_reader_ok(&r))
		clear_turn(turn);
	cvg_buf_free(&bytes);
}
