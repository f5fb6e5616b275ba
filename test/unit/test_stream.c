/*
 * test_stream.c: compressed frames, parts that are resumed, and the window of a stream.
 *
 *	CASES=n, SEED=first seed.
 */
#include "unit.h"

#include <zstd.h>

#include "core/base/compress.h"
#include "core/stream/flight.h"

#define NPARTS		6
#define PART_SIZE	300

static void
fill(uint8 *bytes, size_t len, int alphabet)
{
	for (size_t i = 0; i < len; i++)
		bytes[i] = (uint8) unit_below(alphabet);
}

/* ---- frames ---- */

static CvgStatus
unpack(CvgDecompressor *d, const CvgBuf *frame, CvgSlice expected)
{
	CvgSlice	message;
	CvgStatus	status = cvg_decompress(d, cvg_buf_slice(frame), &message);

	if (status == CVG_OK)
	{
		CHECK(expected.data == NULL || cvg_slice_eq(message, expected));
		pfree((void *) message.data);
	}
	return status;
}

static void
test_frames(void)
{
	static uint8 bytes[CVG_MAX_FRAME + 1];
	CvgCompressor c = {0};
	CvgDecompressor d = {0};
	CvgBuf		frame;
	CvgSlice	message = cvg_slice(bytes, 1000);

	cvg_buf_init(&frame);
	for (int i = 0; i < 200; i++)
	{
		CvgSlice	any = cvg_slice(bytes, unit_below(i % 20 == 0 ? 400000 : 300));

		fill(bytes, any.len, i % 2 ? 256 : 3);
		c.begun &= unit_below(30) > 0;
		cvg_buf_reset(&frame);
		CHECK(cvg_compress(&c, any, &frame) && unpack(&d, &frame, any) == CVG_OK);
	}

	fill(bytes, message.len, 256);
	for (int i = 0; i < 2; i++)
	{
		cvg_buf_reset(&frame);
		CHECK(cvg_compress(&c, message, &frame) && unpack(&d, &frame, message) == CVG_OK);
	}
	CHECK(frame.len < 50, "a message is compressed by what came before it");
	cvg_decompressor_free(&d);
	CHECK(unpack(&d, &frame, message) == CVG_E_MALFORMED, "without that history it is refused");
	CHECK(!cvg_compress(&c, cvg_slice(bytes, sizeof(bytes)), &frame));

	/* frames that lie about their size, in both directions */
	memset(bytes, 0, sizeof(bytes));
	for (int i = 0; i < 3; i++)
	{
		static const size_t said[] = {100, CVG_MAX_FRAME + 1, 100001};
		static const CvgStatus refusal[] = {CVG_E_TRAILING, CVG_E_LIMIT, CVG_E_TRUNCATED};

		cvg_buf_reset(&frame);
		cvg_put_u8(&frame, 'y');
		cvg_put_varint(&frame, said[i]);
		cvg_buf_reserve(&frame, 1000);
		frame.len += ZSTD_compress(frame.data + frame.len, 1000, bytes, 100000, 1);
		CHECK(unpack(&d, &frame, message) == refusal[i]);
	}

	/* damage never crashes, and never gives a message of another size */
	for (int i = 0; i < 500; i++)
	{
		fill(bytes, message.len, 5);
		c.begun = false;
		cvg_buf_reset(&frame);
		CHECK(cvg_compress(&c, message, &frame));
		frame.data[unit_below((int) frame.len)] ^= 1 << unit_below(8);
		(void) unpack(&d, &frame, cvg_slice(NULL, 0));
	}
	cvg_buf_free(&frame);
	cvg_compressor_free(&c);
	cvg_decompressor_free(&d);
}

/* ---- parts ---- */

static uint8 parts[NPARTS * PART_SIZE];

/* The receiver. */
static CvgHeldParts held[CVG_PART_SLOTS];
static uint8 stored[CVG_PART_SLOTS][sizeof(parts)];

static CvgSlice
read_part(int64 part, void *arg)
{
	return cvg_slice(parts + (part - 1) * PART_SIZE, PART_SIZE);
}

/* Send up to n messages, and return the bytes of parts in them. */
static size_t
send(CvgPartSlots *slots, int slot, const CvgPartSource *source, int n)
{
	size_t		sent = 0;
	CvgBuf		buf;

	cvg_buf_init(&buf);
	for (; n > 0 && cvg_parts_send(slots, slot, source, 16 + unit_below(500), &buf); n--)
	{
		CvgReader	r = cvg_reader(cvg_buf_slice(&buf));
		CvgPiece	p;

		CHECK(cvg_get_u8(&r) == CVG_MESSAGE_PIECES && cvg_get_u8(&r) == slot);
		while (cvg_piece_next(&r, &p))
		{
			CHECK(cvg_held_add(&held[slot], &p));
			memcpy(stored[slot] + (p.part - 1) * PART_SIZE + p.offset, p.bytes.data, p.bytes.len);
			sent += p.bytes.len;
		}
		CHECK(cvg_reader_ok(&r));
		cvg_buf_reset(&buf);
	}
	cvg_buf_free(&buf);
	return sent;
}

/* A new connection: the sender learns from a request what the receiver has. */
static void
reconnect(CvgPartSlots *slots)
{
	CvgRequest	req = {CVG_PROTOCOL_VERSION, cvg_slice_cstring("a"),.restart = true};
	CvgRequest	got;
	CvgBuf		buf;

	memcpy(req.held, held, sizeof(held));
	cvg_buf_init(&buf);
	cvg_stream_encode(&req, &buf);
	CHECK(cvg_stream_decode(cvg_buf_slice(&buf), &got, NULL) == CVG_OK && got.restart);
	memset(slots, 0, sizeof(*slots));
	memcpy(slots->held, got.held, sizeof(held));
	cvg_buf_free(&buf);
}

/* A transaction grows, perhaps rolls back to a savepoint, and the line breaks all the time. */
static void
test_parts(void)
{
	CvgPartSource source = {1, read_part};
	CvgPartSlots slots;
	bool		rolls_back = unit_below(2);
	size_t		sent = 0;
	int			slot;

	fill(parts, sizeof(parts), 256);
	for (int i = 0; i < 6; i++)
	{
		reconnect(&slots);
		source.nparts += unit_below((int) (NPARTS - source.nparts + 1));
		sent += send(&slots, cvg_parts_choose(&slots, &source), &source, unit_below(3));
	}
	if (rolls_back)
	{
		int			kept = unit_below(NPARTS);

		fill(parts + kept * PART_SIZE, (NPARTS - kept) * PART_SIZE, 256);
	}
	source.nparts = NPARTS;
	slot = cvg_parts_choose(&slots, &source);
	sent += send(&slots, slot, &source, 1000);
	CHECK(cvg_held_reaches(&held[slot], NPARTS) && memcmp(stored[slot], parts, sizeof(parts)) == 0);
	CHECK(rolls_back || sent == sizeof(parts), "nothing travels twice");
	CHECK(!cvg_held_add(&held[slot], &(CvgPiece) {NPARTS + 2, 1, 0, cvg_slice(parts, 1)}));
}

/* Seal each part, as the writer does. */
static void
seal_parts(void)
{
	CvgBuf		buf = cvg_new_buf();
	uint32		chain = 0;

	for (uint8 *part = parts; part < parts + sizeof(parts); part += PART_SIZE)
	{
		cvg_buf_reset(&buf);
		cvg_put_bytes(&buf, part, PART_SIZE - sizeof(chain));
		cvg_seal(&buf, 0, &chain);
		memcpy(part, buf.data, PART_SIZE);
	}
	cvg_buf_free(&buf);
}

/* A transaction is sent in part, and another one differs from it in a single byte. */
static void
test_similar_parts(void)
{
	CvgPartSource source = {NPARTS, read_part};
	CvgPartSlots slots;
	int			slot;

	memset(held, 0, sizeof(held));
	fill(parts, sizeof(parts), 256);
	seal_parts();
	reconnect(&slots);
	(void) send(&slots, cvg_parts_choose(&slots, &source), &source, 1 + unit_below(6));
	parts[unit_below(NPARTS) * PART_SIZE + unit_below(PART_SIZE - sizeof(uint32))] ^= 1;
	seal_parts();
	reconnect(&slots);
	slot = cvg_parts_choose(&slots, &source);
	(void) send(&slots, slot, &source, 1000);
	CHECK(memcmp(stored[slot], parts, sizeof(parts)) == 0, "parts of two transactions are mixed");
}

/* ---- the window ---- */

static void
test_window(void)
{
	const int64 pull = 1000;
	CvgWindow	window = {0};
	CvgRequest	req = {0};
	int64		now = 5000000;

	cvg_window_request(&window, 0, pull, now, &req);
	CHECK(req.window == pull);
	for (int trip = 0; trip < 2; trip++)
		cvg_window_request(&window, req.window, pull, now += 150000, &req);
	CHECK(req.window == 32 * pull && req.max_bytes == pull, "a long line is full after two trips");
	for (int i = 0; i < 20; i++)
		cvg_window_request(&window, pull / 100, pull, now += 1000000, &req);
	CHECK(req.window < pull * 11 / 10, "little is queued before a thin one");
}

static void
test_flight(void)
{
	static CvgFlight f;
	CvgRequest	req = {.window = 100,.wait_ms = 1000};
	int			n;

	CHECK(cvg_flight_request(&f, &req, 1) && f.deadline == 1000001);
	CHECK(cvg_flight_answered(&f, (CvgFlightTotals) {60, 0, 7, 10}, false, 3000));
	CHECK(cvg_flight_has_room(&f) && !cvg_flight_is_idle(&f) && f.deadline < 10000);
	CHECK(!cvg_flight_answered(&f, (CvgFlightTotals) {60, 0, 8, 20}, true, 3000));
	CHECK(!cvg_flight_has_room(&f) && f.deadline == PG_INT64_MAX);
	req.heard = 3;
	CHECK(!cvg_flight_request(&f, &req, 30), "it counts an answer that was not sent");
	req.heard = 1;
	CHECK(cvg_flight_request(&f, &req, 30) && cvg_flight_has_room(&f));
	CHECK(cvg_flight_heard(&f)->kick == 7, "a request is no answer to what it has not heard");
	for (n = 1; cvg_flight_may_answer(&f); n++)
		(void) cvg_flight_answered(&f, (CvgFlightTotals) {0, 0, 9, 40}, true, 3000);
	CHECK(n == CVG_MAX_IN_FLIGHT && cvg_flight_heard(&f)->kick == 7);
}

int
main(void)
{
	int			cases = unit_env_cases(10000);
	uint64		seed = unit_env_seed();

	unit_start(seed);
	test_frames();
	test_window();
	test_flight();
	for (int i = 0; i < cases; i++)
	{
		unit_start(seed + i);
		test_parts();
		test_similar_parts();
	}
	return unit_done();
}
