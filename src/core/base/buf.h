/*-------------------------------------------------------------------------
 *
 * buf.h
 *	  Growable writer and bounds-checked reader for every binary format.
 *
 * Integers are big-endian; varints are unsigned LEB128 and must be minimal.
 * A reader never reads past its end: the first failure sticks in its status,
 * later calls return zeros, so that a decoder may check once at the end of a
 * group of fields (but before it trusts a count or a length).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_BUF_H
#define CVG_CORE_BASE_BUF_H

#include "core/base/base.h"
#include "port/pg_bswap.h"

#define CVG_MAX_VARINT_SIZE	10
#define CVG_BUF_FIRST_SIZE	128

/* Growable byte buffer; data is palloc'ed in the context current at init. */
typedef struct CvgBuf
{
	uint8	   *data;
	size_t		len;
	size_t		size;
} CvgBuf;

/* Cursor over borrowed bytes. */
typedef struct CvgReader
{
	const uint8 *data;
	size_t		len;
	size_t		pos;
	CvgStatus	status;			/* first failure, CVG_OK until then */
} CvgReader;

extern void cvg_buf_init(CvgBuf *buf);
extern void cvg_buf_reset(CvgBuf *buf);
extern void cvg_buf_free(CvgBuf *buf);
extern void cvg_buf_grow(CvgBuf *buf, size_t more);
extern void cvg_put_long_varint(CvgBuf *buf, uint64 v);

/* Replace the one-byte placeholder at an offset by a varint; what follows moves if that is longer. */
extern void cvg_set_varint(CvgBuf *buf, size_t at, uint64 v);

/* varint length, then the bytes */
extern void cvg_put_slice(CvgBuf *buf, CvgSlice s);
extern void cvg_put_u32(CvgBuf *buf, uint32 v);
extern void cvg_put_u64(CvgBuf *buf, uint64 v);

extern uint64 cvg_get_u64(CvgReader *r);

/* A count of up to max elements, for which the remaining bytes must have room; 0 on failure. */
extern int	cvg_get_count(CvgReader *r, size_t min_size, int max);

/* The version byte of a message; any other version sets CVG_E_VERSION. */
extern void cvg_get_version(CvgReader *r, uint8 version);

static inline CvgReader
cvg_reader(CvgSlice s)
{
	return (CvgReader) {s.data, s.len, 0, CVG_OK};
}

/*
 * What follows is inline, as large values are read with it entry by entry.  None of it hands the reader to another
 * function, so that the compiler can keep it in registers.
 */
typedef struct CvgVarint
{
	uint64		value;
	int			len;			/* bytes that were examined, even on failure */
	CvgStatus	status;
} CvgVarint;

extern CvgVarint cvg_scan_varint(const uint8 *data, size_t pos, size_t end);

static pg_attribute_always_inline uint64
cvg_get_varint(CvgReader *r)
{
	CvgVarint	v;

	if (unlikely(r->status != CVG_OK))
		return 0;
	if (likely(r->pos < r->len && r->data[r->pos] < 0x80))
		return r->data[r->pos++];
	v = cvg_scan_varint(r->data, r->pos, r->len);
	r->pos += v.len;
	r->status = v.status;
	return v.value;
}

static inline bool
cvg_reader_ok(const CvgReader *r)
{
	return r->status == CVG_OK;
}

static inline bool
cvg_reader_at_end(const CvgReader *r)
{
	return r->pos >= r->len;
}

static inline void
cvg_reader_fail(CvgReader *r, CvgStatus status)
{
	if (r->status == CVG_OK)
		r->status = status;
}

static inline void
cvg_reader_fail_if(CvgReader *r, bool wrong, CvgStatus status)
{
	if (unlikely(wrong))
		cvg_reader_fail(r, status);
}

/* Validate the bytes that were just read.  On failure the reader is left at the offending byte. */
static inline void
cvg_reader_validate(CvgReader *r, CvgSlice bytes, CvgStatus (*validate) (CvgSlice, CvgError *))
{
	CvgError	err;

	if (cvg_reader_ok(r) && validate(bytes, &err) != CVG_OK)
	{
		r->status = err.status;
		r->pos = r->pos - bytes.len + err.offset;
	}
}

/* Are there n more bytes?  If not, the reader fails. */
static inline bool
cvg_reader_need(CvgReader *r, size_t n)
{
	cvg_reader_fail_if(r, r->len - r->pos < n, CVG_E_TRUNCATED);
	return r->status == CVG_OK;
}

static inline uint8
cvg_get_u8(CvgReader *r)
{
	return cvg_reader_need(r, 1) ? r->data[r->pos++] : 0;
}

/* A varint that must fit 0..max; a larger one sets CVG_E_LIMIT and returns 0. */
static pg_attribute_always_inline uint64
cvg_get_varint_max(CvgReader *r, uint64 max)
{
	uint64		v = cvg_get_varint(r);

	if (v <= max)
		return v;
	cvg_reader_fail(r, CVG_E_LIMIT);
	return 0;
}

/* A varint that must fit a non-negative int64. */
static inline int64
cvg_get_int64(CvgReader *r)
{
	return (int64) cvg_get_varint_max(r, PG_INT64_MAX);
}

/* len bytes in place; NULL data on failure. */
static inline CvgSlice
cvg_get_bytes(CvgReader *r, size_t len)
{
	if (!cvg_reader_need(r, len))
		return cvg_slice(NULL, 0);
	r->pos += len;
	return cvg_slice(r->data + r->pos - len, len);
}

/* A varint length of at most max, and that many bytes. */
static inline CvgSlice
cvg_get_slice(CvgReader *r, size_t max)
{
	return cvg_get_bytes(r, (size_t) cvg_get_varint_max(r, max));
}

static inline uint32
cvg_get_u32(CvgReader *r)
{
	uint32		v = 0;
	CvgSlice	bytes = cvg_get_bytes(r, sizeof(v));

	if (bytes.data != NULL)
		memcpy(&v, bytes.data, sizeof(v));
	return pg_ntoh32(v);
}

/* A replica id: length-prefixed slice that passes cvg_replica_id_valid(). */
static inline CvgSlice
cvg_get_replica_id(CvgReader *r)
{
	CvgSlice	s = cvg_get_slice(r, CVG_MAX_REPLICA_ID);

	cvg_reader_fail_if(r, !cvg_replica_id_valid(s), CVG_E_BAD_ID);
	return s;
}

/* Sets CVG_E_TRAILING unless everything was read; returns the status. */
static inline CvgStatus
cvg_reader_finish(CvgReader *r, CvgError *err)
{
	cvg_reader_fail_if(r, r->pos != r->len, CVG_E_TRAILING);
	return cvg_reader_ok(r) ? CVG_OK : cvg_fail(err, r->status, r->pos);
}

static inline void
cvg_buf_reserve(CvgBuf *buf, size_t more)
{
	if (unlikely(buf->len + more > buf->size))
		cvg_buf_grow(buf, more);
}

static inline void
cvg_put_u8(CvgBuf *buf, uint8 v)
{
	cvg_buf_reserve(buf, 1);
	buf->data[buf->len++] = v;
}

static inline void
cvg_put_varint(CvgBuf *buf, uint64 v)
{
	if (likely(v < 0x80 && buf->len < buf->size))
		buf->data[buf->len++] = (uint8) v;
	else
		cvg_put_long_varint(buf, v);
}

static inline void
cvg_put_bytes(CvgBuf *buf, const void *data, size_t len)
{
	if (len == 0)
		return;
	cvg_buf_reserve(buf, len);
	memcpy(buf->data + buf->len, data, len);
	buf->len += len;
}

/* Store a varint where space is already reserved; returns the byte after it. */
static inline uint8 *
cvg_store_varint(uint8 *p, uint64 v)
{
	for (; v >= 0x80; v >>= 7)
		*p++ = (uint8) (v | 0x80);
	*p++ = (uint8) v;
	return p;
}

static inline uint8 *
cvg_store_bytes(uint8 *p, const void *data, size_t len)
{
	return (uint8 *) memcpy(p, data, len) + len;
}

static inline size_t
cvg_varint_size(uint64 v)
{
	size_t		n = 1;

	for (; v >= 0x80; v >>= 7)
		n++;
	return n;
}

static inline CvgSlice
cvg_buf_slice(const CvgBuf *buf)
{
	return cvg_slice(buf->data, buf->len);
}

/* Reader of what was appended to a buffer from start on. */
static inline CvgReader
cvg_reader_since(const CvgBuf *buf, size_t start)
{
	return (CvgReader) {buf->data + start, buf->len - start};
}

static inline CvgSlice
cvg_reader_rest(CvgReader r)
{
	return cvg_slice(r.data + r.pos, r.len - r.pos);
}

static inline bool
cvg_reader_has_more(const CvgReader *r)
{
	return cvg_reader_ok(r) && !cvg_reader_at_end(r);
}

static inline CvgBuf
cvg_new_buf(void)
{
	return (CvgBuf) {palloc(CVG_BUF_FIRST_SIZE), 0, CVG_BUF_FIRST_SIZE};
}

/* Signed integers: 0, -1, 1, -2, ... as varints 0, 1, 2, 3, ... */
static inline uint64
cvg_zigzag(int64 v)
{
	return ((uint64) v << 1) ^ (v < 0 ? ~UINT64CONST(0) : 0);
}

static inline void
cvg_put_signed(CvgBuf *out, int64 v)
{
	cvg_put_varint(out, cvg_zigzag(v));
}

static inline int64
cvg_get_signed(CvgReader *r)
{
	uint64		u = cvg_get_varint(r);

	return (int64) ((u >> 1) ^ ((u & 1) ? ~UINT64CONST(0) : 0));
}

#endif							/* CVG_CORE_BASE_BUF_H */
