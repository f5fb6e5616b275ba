/*-------------------------------------------------------------------------
 *
 * buf.c
 *	  Growable writer and bounds-checked reader.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/buf.h"

#include "port/pg_bitutils.h"
#include "port/pg_bswap.h"

/* what the backend's allocator gives at most in one piece */
#define CVG_BUF_MAX_SIZE	((size_t) 0x3fffffff)

#define CVG_BUF_FIRST_SIZE	64

void
cvg_buf_init(CvgBuf *buf)
{
	buf->data = palloc(CVG_BUF_FIRST_SIZE);
	buf->len = 0;
	buf->size = CVG_BUF_FIRST_SIZE;
}

void
cvg_buf_reset(CvgBuf *buf)
{
	buf->len = 0;
}

void
cvg_buf_free(CvgBuf *buf)
{
	if (buf->data != NULL)
		pfree(buf->data);
	buf->data = NULL;
	buf->len = buf->size = 0;
}

/*
 * Make room for "more" bytes.  Doubles, so that appending is amortised O(1);
 * the allocator raises its own error beyond 1 GiB.
 */
void
cvg_buf_grow(CvgBuf *buf, size_t more)
{
	size_t		need = buf->len + more;
	size_t		size = buf->size;

	if (need <= size)
		return;
	if (size < CVG_BUF_FIRST_SIZE)
		size = CVG_BUF_FIRST_SIZE;
	while (size < need)
		size = size * 2;
#ifndef FRONTEND
	/* values of up to 1 GiB - 1 must fit: do not let doubling refuse them */
	if (size > CVG_BUF_MAX_SIZE && need <= CVG_BUF_MAX_SIZE)
		size = CVG_BUF_MAX_SIZE;
#endif
	buf->data = repalloc(buf->data, size);
	buf->size = size;
}

void
cvg_put_long_varint(CvgBuf *buf, uint64 v)
{
	cvg_buf_reserve(buf, CVG_MAX_VARINT_SIZE);
	buf->len = cvg_store_varint(buf->data + buf->len, v) - buf->data;
}

void
cvg_set_varint(CvgBuf *buf, size_t at, uint64 v)
{
	size_t		more = cvg_varint_size(v) - 1;

	if (more > 0)
	{
		cvg_buf_reserve(buf, more);
		memmove(buf->data + at + 1 + more, buf->data + at + 1, buf->len - at - 1);
		buf->len += more;
	}
	(void) cvg_store_varint(buf->data + at, v);
}

void
cvg_put_slice(CvgBuf *buf, CvgSlice s)
{
	cvg_put_varint(buf, s.len);
	cvg_put_bytes(buf, s.data, s.len);
}

void
cvg_put_u32(CvgBuf *buf, uint32 v)
{
	v = pg_hton32(v);
	cvg_put_bytes(buf, &v, sizeof(v));
}

void
cvg_put_u64(CvgBuf *buf, uint64 v)
{
	v = pg_hton64(v);
	cvg_put_bytes(buf, &v, sizeof(v));
}

uint32
cvg_get_u32(CvgReader *r)
{
	uint32		v;

	if (!cvg_reader_need(r, sizeof(v)))
		return 0;
	memcpy(&v, r->data + r->pos, sizeof(v));
	r->pos += sizeof(v);
	return pg_ntoh32(v);
}

uint64
cvg_get_u64(CvgReader *r)
{
	uint64		hi = cvg_get_u32(r);

	return (hi << 32) | cvg_get_u32(r);
}

/*
 * Fast path for a varint of up to eight bytes, such as a stamp: gather its bits from one word.
 * Returns false if the varint is longer, or fewer than eight bytes are left.
 */
static inline bool
get_short_varint(CvgReader *r, uint64 *v)
{
	uint64		word;
	uint64		ends;
	int			bytes;

	if (r->len - r->pos < sizeof(word))
		return false;
	memcpy(&word, r->data + r->pos, sizeof(word));
#ifdef WORDS_BIGENDIAN
	word = pg_bswap64(word);
#endif
	ends = ~word & UINT64CONST(0x8080808080808080);
	if (ends == 0)
		return false;
	bytes = pg_rightmost_one_pos64(ends) / 8 + 1;
	if (bytes > 1 && r->data[r->pos + bytes - 1] == 0)
		r->status = CVG_E_NOT_CANONICAL;	/* overlong */
	r->pos += bytes;
	word &= UINT64CONST(0x7f7f7f7f7f7f7f7f) >> (64 - 8 * bytes);
	word = (word & UINT64CONST(0x007f007f007f007f)) | (word & UINT64CONST(0x7f007f007f007f00)) >> 1;
	word = (word & UINT64CONST(0x00003fff00003fff)) | (word & UINT64CONST(0x3fff00003fff0000)) >> 2;
	word = (word & UINT64CONST(0x000000000fffffff)) | (word & UINT64CONST(0x0fffffff00000000)) >> 4;
	*v = r->status == CVG_OK ? word : 0;
	return true;
}

/* The reader ends up past the last byte that was examined, even on failure. */
uint64
cvg_get_long_varint(CvgReader *r)
{
	uint64		v = 0;

	if (r->status != CVG_OK || get_short_varint(r, &v))
		return v;
	for (int shift = 0; cvg_reader_need(r, 1); shift += 7)
	{
		uint8		b = r->data[r->pos++];

		cvg_reader_fail_if(r, shift == 63 && b > 1, CVG_E_MALFORMED);	/* beyond 64 bits */
		cvg_reader_fail_if(r, shift > 0 && b == 0, CVG_E_NOT_CANONICAL);	/* overlong */
		v |= (uint64) (b & 0x7f) << shift;
		if ((b & 0x80) == 0)
			break;
	}
	return cvg_reader_ok(r) ? v : 0;
}

int
cvg_get_count(CvgReader *r, size_t min_size, int max)
{
	uint64		n = cvg_get_varint_max(r, (uint64) max);

	return cvg_reader_need(r, n * min_size) ? (int) n : 0;
}

void
cvg_get_version(CvgReader *r, uint8 version)
{
	cvg_reader_fail_if(r, cvg_get_u8(r) != version, CVG_E_VERSION);
}

CvgSlice
cvg_get_replica_id(CvgReader *r)
{
	CvgSlice	s = cvg_get_slice(r, CVG_MAX_REPLICA_ID);

	if (r->status == CVG_OK && !cvg_replica_id_valid(s))
		r->status = CVG_E_BAD_ID;
	return s;
}

CvgStatus
cvg_reader_finish(CvgReader *r, CvgError *err)
{
	cvg_reader_fail_if(r, r->pos != r->len, CVG_E_TRAILING);
	return cvg_reader_ok(r) ? CVG_OK : cvg_fail(err, r->status, r->pos);
}
