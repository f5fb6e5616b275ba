/*-------------------------------------------------------------------------
 *
 * entry.c
 *	  Codec of the change log: values, changes, entry bodies, row images.
 *	  Table descriptors are in descriptor.c.
 *
 * The writers here run for every row that a user changes, and the readers for
 * every row that a peer sends.  So a writer reserves space once per value or
 * change header, and then stores without further checks.
 *
 * A decoder trusts nothing.  A count only says how often to read, and reading
 * stops at the end of the bytes; each change has its own reader, which ends
 * where the change's length says; nothing is allocated.  Whatever is accepted
 * re-encodes to the same bytes.
 *
 * Two checks concern meaning rather than form.  An INSERT repeats the key columns
 * among its columns, and they must be the same bytes as its key: otherwise a
 * receiver would lock one row and write another.  An UPDATE carries no key
 * column: a change of key is a DELETE and an INSERT.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/entry.h"

#include <xxhash.h>

/* length, op, empty state, no key, no columns */
#define MIN_CHANGE_SIZE		4

/* The first byte of a body: the version above, and four flags, all in use, below. */
#define VERSION_SHIFT		4
#define FLAGS_MASK			0x0f

/* The lag follows the first byte. */
#define LAG_OFFSET			1

#define SEAL_SIZE			4

/* The empty clock is two bytes (or none), any other is longer. */
#define EMPTY_CLOCK_SIZE	2

/* A slice of any length.  One that is too long is CVG_E_TRUNCATED. */
static inline CvgSlice
get_slice(CvgReader *r)
{
	return cvg_get_slice(r, SIZE_MAX);
}

/* ----------
 * Values
 * ----------
 */

inline void
cvg_put_value(CvgBuf *out, CvgValueKind kind, const void *data, size_t len)
{
	uint8	   *p;

	if (kind == CVG_VALUE_NULL)
	{
		cvg_put_u8(out, CVG_VALUE_NULL);
		return;
	}
	cvg_buf_reserve(out, CVG_MAX_VARINT_SIZE + len);
	p = cvg_store_varint(out->data + out->len, (uint64) len << 2 | kind);
	if (len > 0)
		memcpy(p, data, len);
	out->len = (size_t) (p - out->data) + len;
}

/* On failure the value is null.  A text must not hold a NUL byte, since its users would stop there. */
inline CvgValue
cvg_get_value(CvgReader *r)
{
	CvgValue	value = {CVG_VALUE_NULL, {NULL, 0}};
	uint64		head = cvg_get_varint(r);
	uint8		kind = head & 3;

	if (head == CVG_VALUE_NULL)
		return value;
	cvg_reader_fail_if(r, kind == CVG_VALUE_NULL || kind > CVG_VALUE_TEXT, CVG_E_MALFORMED);
	value.bytes = cvg_get_bytes(r, head >> 2);
	if (unlikely(!cvg_reader_ok(r)))
		return value;
	if (kind == CVG_VALUE_TEXT && memchr(value.bytes.data, '\0', value.bytes.len) != NULL)
		cvg_reader_fail(r, CVG_E_MALFORMED);
	value.kind = (CvgValueKind) kind;
	return value;
}

/* ----------
 * Changes
 * ----------
 */

/* The operations, by their two-bit code. */
static const char op_codes[4] = {CVG_OP_INSERT, CVG_OP_UPDATE, CVG_OP_DELETE, 0};

size_t
cvg_change_start(CvgBuf *out, CvgOp op, int descriptor, CvgSlice state)
{
	size_t		start = out->len;
	uint8	   *p;

	Assert(descriptor >= 0 && descriptor < CVG_MAX_DESCRIPTORS);
	cvg_buf_reserve(out, 1 + 2 * CVG_MAX_VARINT_SIZE + state.len);
	p = out->data + start;
	*p++ = 0;					/* the length, if it is short */
	p = cvg_store_varint(p, (uint64) descriptor << 2 | (op == CVG_OP_INSERT ? 0 : op == CVG_OP_UPDATE ? 1 : 2));
	p = cvg_store_varint(p, state.len);
	if (state.len > 0)
		memcpy(p, state.data, state.len);
	out->len = (size_t) (p - out->data) + state.len;
	return start;
}

void
cvg_change_back(CvgBuf *out, CvgStamp stamp, CvgStamp previous)
{
	Assert(stamp > previous);
	cvg_put_varint(out, previous == 0 ? 0 : (uint64) (stamp - previous));
}

void
cvg_change_columns(CvgBuf *out, int ncolumns)
{
	cvg_put_varint(out, (uint64) ncolumns);
}

/* An image begins with the hash of its descriptor; an empty one has no columns. */
void
cvg_change_whole_row(CvgBuf *out, CvgSlice key, CvgSlice image)
{
	cvg_put_bytes(out, key.data, key.len);
	if (image.len > sizeof(uint64))
		cvg_put_bytes(out, image.data + sizeof(uint64), image.len - sizeof(uint64));
	else
		cvg_change_columns(out, 0);
}

/* One byte was left for the length; a longer length moves the change. */
void
cvg_change_finish(CvgBuf *out, size_t start)
{
	cvg_set_varint(out, start, out->len - start - 1);
}

size_t
cvg_change_size(CvgSlice bytes)
{
	CvgReader	r = cvg_reader(bytes);
	uint64		len;

	len = cvg_get_varint(&r);
	if (r.status == CVG_E_TRUNCATED)
		return 0;
	/* not a length: larger than anything that is there */
	if (!cvg_reader_ok(&r) || len > SIZE_MAX / 2)
		return SIZE_MAX;
	return r.pos + (size_t) len;
}

int
cvg_change_head(CvgReader *r, CvgOp *op, CvgSlice *state)
{
	uint64		both;
	CvgSlice	bytes;

	(void) cvg_get_varint(r);
	both = cvg_get_varint_max(r, (uint64) CVG_MAX_DESCRIPTORS * 4);
	bytes = get_slice(r);
	if (op != NULL)
		*op = (CvgOp) op_codes[both % 4];
	if (state != NULL)
		*state = bytes;
	return (int) (both / 4);
}

/* The key values, of which none can be null. */
static void
get_key(CvgReader *r, const CvgDescriptor *desc, CvgChange *change)
{
	size_t		start = r->pos;

	change->nkeys = desc->nkeys;
	for (int i = 0; i < desc->nkeys; i++)
	{
		change->keys[i] = cvg_get_value(r);
		cvg_reader_fail_if(r, change->keys[i].kind == CVG_VALUE_NULL, CVG_E_MALFORMED);
	}
	change->key = cvg_slice(r->data + start, r->pos - start);
}

/*
 * (index, value) pairs in strictly ascending order of index, all below
 * "limit".  Returns how many; the arrays have room for CVG_MAX_COLUMNS.
 */
static int
get_columns(CvgReader *r, int limit, int *cols, CvgValue *values)
{
	int			n = (int) cvg_get_varint_max(r, (uint64) limit);
	int			last = -1;

	for (int i = 0; i < n; i++)
	{
		uint64		col = cvg_get_varint(r);

		cvg_reader_fail_if(r, col >= (uint64) limit, CVG_E_LIMIT);
		cvg_reader_fail_if(r, (int) col <= last, CVG_E_NOT_CANONICAL);
		if (unlikely(!cvg_reader_ok(r)))
			return 0;
		last = cols[i] = (int) col;
		values[i] = cvg_get_value(r);
	}
	return cvg_reader_ok(r) ? n : 0;
}

/* A change never has generated columns.  Only an INSERT has key columns, with the values of its key. */
static bool
columns_allowed(const CvgDescriptor *desc, const CvgChange *change)
{
	if (change->op == CVG_OP_DELETE)
		return change->ncolumns == 0;
	for (int i = 0; i < change->ncolumns; i++)
	{
		const CvgColumn *col = &desc->columns[change->cols[i]];
		const CvgValue *key;

		if (col->flags & CVG_COL_GENERATED)
			return false;
		if (col->keypos == 0)
			continue;
		if (change->op != CVG_OP_INSERT)
			return false;
		key = &change->keys[col->keypos - 1];
		if (key->kind != change->values[i].kind ||
			!cvg_slice_eq(key->bytes, change->values[i].bytes))
			return false;
	}
	return true;
}

/* Read what follows the length.  The reader ends where the change does. */
static void
get_change(CvgReader *r, const CvgDescriptor *const *descs, int ndescs,
		   CvgChange *change)
{
	uint64		head = cvg_get_varint(r);
	uint64		index = head >> 2;
	char		op = op_codes[head & 3];
	const CvgDescriptor *desc;

	cvg_reader_fail_if(r, op == 0 || index >= (uint64) ndescs, CVG_E_MALFORMED);
	if (!cvg_reader_ok(r))
		return;
	desc = descs[index];
	change->op = (CvgOp) op;
	change->descriptor = (int) index;
	change->state = get_slice(r);
	cvg_reader_fail_if(r, change->state.len == 0, CVG_E_MALFORMED);
	cvg_reader_validate(r, change->state, cvg_rowstate_validate);
	get_key(r, desc, change);
	change->has_back = desc->merges && op != CVG_OP_INSERT;
	change->back = change->has_back ? (CvgStamp) cvg_get_varint(r) : 0;
	cvg_reader_fail_if(r, change->back < 0, CVG_E_MALFORMED);
	change->ncolumns = get_columns(r, desc->ncolumns, change->cols, change->values);
	cvg_reader_fail_if(r, r->pos != r->len, CVG_E_TRAILING);
	if (cvg_reader_ok(r) && !columns_allowed(desc, change))
		cvg_reader_fail(r, CVG_E_MALFORMED);
}

/* On failure the reader has failed as well, at the offending byte, and the change holds nothing of use. */
CvgStatus
cvg_change_decode(CvgReader *r, const CvgDescriptor *const *descs,
				  int ndescs, CvgChange *change, CvgError *err)
{
	CvgSlice	rest = get_slice(r);
	CvgReader	inner = {r->data, r->pos, r->pos - rest.len, r->status};

	get_change(&inner, descs, ndescs, change);
	r->pos = inner.pos;
	r->status = inner.status;
	return cvg_reader_ok(r) ? CVG_OK : cvg_fail(err, r->status, r->pos);
}

/* ----------
 * Bodies
 * ----------
 */

/*
 * Which optional parts are there follows from the clocks; of body->flags only
 * CVG_BODY_SPILLED is looked at.  hashes may be NULL if body->hashes is set,
 * as in a decoded body.
 */
void
cvg_body_encode(const CvgBody *body, const uint64 *hashes, CvgBuf *out)
{
	bool		deps = body->deps.len > EMPTY_CLOCK_SIZE;
	bool		stable = body->stable.len > EMPTY_CLOCK_SIZE;
	bool		moved = body->moved.len > EMPTY_CLOCK_SIZE;
	bool		spilled = (body->flags & CVG_BODY_SPILLED) != 0;

	cvg_buf_reserve(out, 2 + 8 * CVG_MAX_VARINT_SIZE + body->deps.len + body->stable.len + body->moved.len +
			(size_t) body->ndescriptors * 8 + body->changes.len);
	cvg_put_u8(out, CVG_BODY_VERSION << VERSION_SHIFT |
			   (spilled ? CVG_BODY_SPILLED : 0) |
			   (deps ? CVG_BODY_DEPS : 0) | (stable ? CVG_BODY_STABLE : 0) |
			   (moved ? CVG_BODY_MOVED : 0));
	cvg_put_varint(out, (uint64) body->horizon_lag);
	if (deps)
		cvg_put_slice(out, body->deps);
	if (stable)
		cvg_put_slice(out, body->stable);
	if (moved)
		cvg_put_slice(out, body->moved);
	cvg_put_varint(out, (uint64) body->ndescriptors);
	for (int i = 0; i < body->ndescriptors; i++)
		cvg_put_u64(out, hashes != NULL ? hashes[i] : cvg_body_hash(body, i));
	cvg_put_varint(out, body->nchanges);
	if (spilled)
	{
		cvg_put_varint(out, (uint64) body->nparts);
		cvg_put_varint(out, (uint64) body->total_bytes);
		cvg_put_u32(out, body->parts_seal);
	}
	else
		cvg_put_bytes(out, body->changes.data, body->changes.len);
}

void
cvg_body_set_lag(CvgBuf *body, int64 lag)
{
	Assert(body->len > LAG_OFFSET && body->data[LAG_OFFSET] == 0);
	cvg_set_varint(body, LAG_OFFSET, (uint64) lag);
}

size_t
cvg_sealed_body_size(const CvgBuf *body, int64 lag)
{
	return body->len - 1 + cvg_varint_size((uint64) lag) + SEAL_SIZE;
}

/* A clock that is only written when it has entries. */
static CvgSlice
get_clock(CvgReader *r)
{
	CvgSlice	clock = get_slice(r);

	cvg_reader_fail_if(r, clock.len <= EMPTY_CLOCK_SIZE, CVG_E_NOT_CANONICAL);
	cvg_reader_validate(r, clock, cvg_vclock_validate);
	return clock;
}

/* Step over the changes of a body that is not spilled, by their lengths.  The caller checks what follows. */
static void
get_changes(CvgReader *r, CvgBody *body)
{
	body->changes = cvg_reader_rest(*r);
	for (uint64 n = body->nchanges; n > 0 && cvg_reader_ok(r); n--)
	{
		size_t		size = cvg_change_size(cvg_reader_rest(*r));

		cvg_reader_fail_if(r, size == 0 || size > r->len - r->pos, CVG_E_TRUNCATED);
		cvg_reader_fail_if(r, size < MIN_CHANGE_SIZE, CVG_E_MALFORMED);
		(void) cvg_get_bytes(r, size);
	}
}

/* Number, size and seal of the parts of a spilled body; none of them is empty. */
static void
get_parts(CvgReader *r, CvgBody *body)
{
	body->nparts = cvg_get_int64(r);
	body->total_bytes = cvg_get_int64(r);
	body->parts_seal = cvg_get_u32(r);
	if (body->nparts < 1 || body->nparts > body->total_bytes ||
		body->nchanges < 1 || body->nchanges > (uint64) body->total_bytes / MIN_CHANGE_SIZE)
		cvg_reader_fail(r, CVG_E_MALFORMED);
}

/* The changes themselves are left to cvg_change_decode(), which needs the descriptors. */
CvgStatus
cvg_body_decode(CvgSlice bytes, CvgBody *body, CvgError *err)
{
	CvgReader	r;
	uint8		head;

	memset(body, 0, sizeof(*body));
	r = cvg_reader(bytes);
	head = cvg_get_u8(&r);
	body->flags = head & FLAGS_MASK;
	cvg_reader_fail_if(&r, head >> VERSION_SHIFT != CVG_BODY_VERSION, CVG_E_VERSION);
	body->horizon_lag = cvg_get_int64(&r);
	if (body->flags & CVG_BODY_DEPS)
		body->deps = get_clock(&r);
	if (body->flags & CVG_BODY_STABLE)
		body->stable = get_clock(&r);
	if (body->flags & CVG_BODY_MOVED)
		body->moved = get_clock(&r);
	body->ndescriptors = (int) cvg_get_varint_max(&r, CVG_MAX_DESCRIPTORS);
	body->hashes = cvg_get_bytes(&r, (size_t) body->ndescriptors * 8).data;
	body->nchanges = cvg_get_varint(&r);
	if (body->flags & CVG_BODY_SPILLED)
		get_parts(&r, body);
	else if (cvg_reader_ok(&r))
		get_changes(&r, body);
	return cvg_reader_finish(&r, err);
}

/* ----------
 * Seals
 * ----------
 */

void
cvg_seal(CvgBuf *buf, size_t start, uint32 *chain)
{
	*chain = XXH32(buf->data + start, buf->len - start, *chain);
	cvg_put_u32(buf, *chain);
}

static uint32
body_seal(const CvgEntryHeader *header, const uint8 *body, size_t len)
{
	uint8		head[2 * CVG_MAX_VARINT_SIZE + CVG_MAX_REPLICA_ID];
	uint8	   *p = cvg_store_varint(head, (uint64) header->seq);

	Assert(header->origin.len > 0 && header->origin.len <= CVG_MAX_REPLICA_ID);
	p = cvg_store_varint(p, (uint64) header->stamp);
	p = cvg_store_bytes(p, header->origin.data, header->origin.len);
	return XXH32(head, (size_t) (p - head), XXH32(body, len, 0));
}

void
cvg_body_seal(CvgBuf *body, const CvgEntryHeader *header)
{
	cvg_put_u32(body, body_seal(header, body->data, body->len));
}

/* Take the seal off a body with this header, or else off a part that follows *chain.  *chain becomes the seal. */
static CvgStatus
unseal(CvgSlice *bytes, uint32 *chain, const CvgEntryHeader *header, CvgError *err)
{
	CvgReader	r;

	if (bytes->len < SEAL_SIZE)
		return cvg_fail(err, CVG_E_TRUNCATED, bytes->len);
	bytes->len -= SEAL_SIZE;
	r = cvg_reader(cvg_slice(bytes->data + bytes->len, SEAL_SIZE));
	*chain = header != NULL ? body_seal(header, bytes->data, bytes->len) : XXH32(bytes->data, bytes->len, *chain);
	return cvg_get_u32(&r) == *chain ? CVG_OK : cvg_fail(err, CVG_E_CHECKSUM, bytes->len);
}

CvgStatus
cvg_unseal(CvgSlice *bytes, uint32 *chain, CvgError *err)
{
	return unseal(bytes, chain, NULL, err);
}

CvgStatus
cvg_sealed_body_decode(const CvgEntryHeader *header, CvgSlice bytes, CvgBody *body, CvgError *err)
{
	uint32		seal;
	CvgStatus	status = unseal(&bytes, &seal, header, err);

	memset(body, 0, sizeof(*body));
	return status == CVG_OK ? cvg_body_decode(bytes, body, err) : status;
}

/* Raise one entry of *clock to at least seq.  If that changes the clock, its new bytes are in out. */
static CvgStatus
raise_entry(CvgSlice *clock, CvgSlice id, int64 seq, CvgBuf *out)
{
	CvgStatus	status;

	if (cvg_vclock_get(*clock, id) >= seq)
		return CVG_OK;
	status = cvg_vclock_set(*clock, id, seq, out);
	*clock = cvg_buf_slice(out);
	return status;
}

CvgStatus
cvg_sealed_body_move(const CvgEntryHeader *former, CvgSlice bytes, CvgSlice later, bool named,
					 int64 kept, CvgBuf *out)
{
	CvgEntryHeader header = *former;
	CvgBody		body;
	CvgBuf		deps = cvg_new_buf();
	CvgBuf		moved = cvg_new_buf();
	CvgStatus	status = cvg_sealed_body_decode(former, bytes, &body, NULL);

	if (status == CVG_OK)
		status = raise_entry(&body.deps, former->origin, kept, &deps);
	if (status == CVG_OK)
		status = raise_entry(&body.moved, former->origin, named ? former->seq : 0, &moved);
	if (status == CVG_OK)
	{
		header.origin = later;
		cvg_body_encode(&body, NULL, out);
		cvg_body_seal(out, &header);
	}
	cvg_buf_free(&deps);
	cvg_buf_free(&moved);
	return status;
}

uint64
cvg_body_hash(const CvgBody *body, int i)
{
	CvgReader	r;

	Assert(i >= 0 && i < body->ndescriptors);
	r = cvg_reader(cvg_slice(body->hashes + (size_t) i * 8, 8));
	return cvg_get_u64(&r);
}

/* ----------
 * Row images
 * ----------
 */

/* Begin an image; (varint index, value) per column follow. */
void
cvg_image_start(CvgBuf *out, uint64 hash, int ncolumns)
{
	cvg_put_u64(out, hash);
	cvg_put_varint(out, (uint64) ncolumns);
}

/* Whether the columns exist is known only with the descriptor. */
CvgStatus
cvg_image_decode(CvgSlice bytes, CvgImage *image, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	image->hash = cvg_get_u64(&r);
	image->ncolumns = get_columns(&r, CVG_MAX_COLUMNS, image->cols,
								  image->values);
	return cvg_reader_finish(&r, err);
}
