/*-------------------------------------------------------------------------
 *
 * turn_formats.c
 *	  Encoding a CvgTurn, a node's locks for migrations (turns.h), in its reports.
 *
 * turn_formats.h describes the two formats and the exported functions.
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

/* The most tables that the format of 0.5.0 can name. */
#define WHOLE_TABLES	32

/* The server's ShareLock, the weakest lock mode that stops writers, and its strongest mode. */
#define STOPS_WRITERS	5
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

/* ----------------------------------------------------------------
 *		The format of release 0.5.0
 * ----------------------------------------------------------------
 */

/*
 * Add entries for the tables that members are to hold, in the format of 0.5.0.
 *
 * That release knows no lock modes, and would keep a brief hold for as long as any other.  So we
 * name only the tables of lasting holds that stop writers.
 */
static void
put_whole_tables(const CvgTurn *turn, ClockBuilder *entries)
{
	int			first = entries->n;
	bool		all = false;

	for (const CvgTurnClaim *claim = turn->claims; claim < turn->claims + turn->nclaims; claim++)
	{
		if (!cvg_claim_needs_hold(turn, claim) || claim->is_brief ||
			claim->lock_mode < STOPS_WRITERS)
			continue;

		/* a name is a hash, or CVG_ALL_TABLES if the migrator had no room to name its tables */
		if (claim->name == CVG_ALL_TABLES || entries->n - first == WHOLE_TABLES)
			all = true;
		else
			add_entry(entries, psprintf(PREFIX "t%02d", entries->n - first),
					  (int64) claim->name + 1);
	}
	add_entry(entries, PREFIX "L", all);
}

/* Add the entries of a whole turn, in the format of 0.5.0. */
static void
put_whole(const CvgTurn *turn, ClockBuilder *entries)
{
	CvgStamp	asked = 0;

	Assert(turn->is_whole);
	for (int i = 0; i < CVG_MAX_MIGRATORS; i++)
		asked = Max(asked, cvg_migrator_runs(&turn->migrators[i]) ? turn->migrators[i].asked : 0);
	add_entry(entries, PREFIX "A", asked);
	add_entry(entries, PREFIX "H", turn->heard);
	add_entry(entries, PREFIX "M", cvg_turn_last_migration(turn));
	add_entry(entries, PREFIX "R", turn->is_running);
	add_entry(entries, PREFIX "T", turn->ticket);
	put_whole_tables(turn, entries);

	/*
	 * The format has room for one answer, since only one other node can have the turn.  States that
	 * 0.5.0 does not know are replaced by ones that make its migrator wait.
	 */
	for (const CvgHoldAnswer *answer = turn->answers; answer < turn->answers + turn->nanswers;
		 answer++)
	{
		if (cvg_turn_find(turn, answer->migrator) != NULL)
			continue;
		add_entry(entries, PREFIX "S", answer->asked);
		add_entry(entries, PREFIX "W", answer->state == CVG_HOLD_BUSY ? CVG_HOLD_DRAINING :
				  answer->state == CVG_HOLD_READY ? CVG_HOLD_BEHIND : answer->state);
		break;
	}
}

/* Return the number under an id of the format of 0.5.0; 0 if it is absent. */
static int64
get_whole_number(CvgSlice clock, const char *id)
{
	return Min(cvg_vclock_get(clock, cvg_slice_cstring(id)), MAX_TICKET);
}

/*
 * Decode the format of 0.5.0 into an empty turn.  All sessions of the node become one migrator,
 * whose claims are granted and stop writers.
 */
static void
get_whole(CvgSlice clock, CvgTurn *turn)
{
	int64		ticket = get_whole_number(clock, PREFIX "T");

	Assert(turn->nclaims == 0);
	turn->is_whole = true;
	turn->ticket = ticket;
	turn->heard = get_whole_number(clock, PREFIX "H");
	turn->migrated = get_whole_number(clock, PREFIX "M");
	turn->is_running = get_whole_number(clock, PREFIX "R") != 0;
	turn->answers[0] = (CvgHoldAnswer) {0, get_whole_number(clock, PREFIX "S"),
	get_whole_number(clock, PREFIX "W")};
	turn->nanswers = turn->answers[0].asked != 0;
	if (ticket == 0)
		return;
	turn->migrators[0] = (CvgMigrator) {.id = ticket,.ticket = ticket,.granted = ticket,
	.asked = get_whole_number(clock, PREFIX "A")};
	cvg_vclock_foreach(entry, clock)
	{
		uint8		letter = belongs_to_turn(entry.id) ? entry.id.data[PREFIX_LEN] : 0;

		if ((letter == 't' || letter == 'L') && turn->nclaims <= WHOLE_TABLES)
			turn->claims[turn->nclaims++] = (CvgTurnClaim) {
				ticket, letter == 't' ? (uint32) (entry.value - 1) : CVG_ALL_TABLES, 0,
				CVG_CLAIM_CHANGES, STOPS_WRITERS
			};
	}
}

/* ----------------------------------------------------------------
 *		The present format
 * ----------------------------------------------------------------
 */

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
 * Append the bytes of a turn in the present format.  A claim's ticket is stored as its difference
 * from that of the previous claim.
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
	cvg_put_u8(out, turn->is_running);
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
	turn->is_running = cvg_get_u8(r) != 0;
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

/* ----------------------------------------------------------------
 *		Either format
 * ----------------------------------------------------------------
 */

CvgSlice
cvg_turn_encode(const CvgTurn *turn)
{
	ClockBuilder entries = {0};
	CvgBuf		bytes;

	if (turn->heard != 0 && turn->is_whole)
		put_whole(turn, &entries);
	else if (turn->heard != 0)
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
	if (cvg_vclock_get(clock, cvg_slice_cstring(PREFIX "H")) != 0)
	{
		get_whole(clock, turn);
		return;
	}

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
