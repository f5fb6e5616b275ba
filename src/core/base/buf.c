/*-------------------------------------------------------------------------
 *
 * buf.c
 *	  Growable writer and bounds-checked reader.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/buf.h"

#include "port/pg_bitutils.h"

/* what the backend's allocator gives at most in one piece */
#define CVG_BUF_MAX_SIZE	((size_t) 0x3fffffff)

void
cvg_buf_init(CvgBuf *buf)
{
	*buf = cvg_new_buf();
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
	*buf = (CvgBuf) {0};
}

/*
 * Make room for "more" bytes.  Doubles, so that appending is amortised O(1);
 * the allocator raises its own error beyond 1 GiB.
 */
void
cvg_buf_grow(CvgBuf *buf, size_t more)
{
	size_t		need = buf->len + more;
	size_t		size = Max(buf->size, CVG_BUF_FIRST_SIZE);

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

uint64
cvg_get_u64(CvgReader *r)
{
	uint64		hi = cvg_get_u32(r);

	return (hi << 32) | cvg_get_u32(r);
}

/* Of up to eight bytes, such as a stamp: its bits are gathered from one word. */
static inline CvgVarint
scan_word(const uint8 *data, uint64 word, int len)
{
	if (len > 1 && data[len - 1] == 0)
		return (CvgVarint) {0, len, CVG_E_NOT_CANONICAL};	/* overlong */
	word &= UINT64CONST(0x7f7f7f7f7f7f7f7f) >> (64 - 8 * len);
	word = (word & UINT64CONST(0x007f007f007f007f)) | (word & UINT64CONST(0x7f007f007f007f00)) >> 1;
	word = (word & UINT64CONST(0x00003fff00003fff)) | (word & UINT64CONST(0x3fff00003fff0000)) >> 2;
	word = (word & UINT64CONST(0x000000000fffffff)) | (word & UINT64CONST(0x0fffffff00000000)) >> 4;
	return (CvgVarint) {word, len, CVG_OK};
}

CvgVarint
cvg_scan_varint(const uint8 *data, size_t pos, size_t end)
{
	uint64		v = 0;

	if (end - pos >= sizeof(v))
	{
		uint64		word;
		uint64		ends;

		memcpy(&word, data + pos, sizeof(word));
#ifdef WORDS_BIGENDIAN
		word = pg_bswap64(word);
#endif
		ends = ~word & UINT64CONST(0x8080808080808080);
		if (ends != 0)
			return scan_word(data + pos, word, pg_rightmost_one_pos64(ends) / 8 + 1);
	}
	for (int i = 0; pos + i < end; i++)
	{
		uint8		b = data[pos + i];

		if (i == CVG_MAX_VARINT_SIZE - 1 && b > 1)
			return (CvgVarint) {0, i + 1, CVG_E_MALFORMED}; /* beyond 64 bits */
		if (i > 0 && b == 0)
			return (CvgVarint) {0, i + 1, CVG_E_NOT_CANONICAL};
		v |= (uint64) (b & 0x7f) << 7 * i;
		if ((b & 0x80) == 0)
			return (CvgVarint) {v, i + 1, CVG_OK};
	}
	return (CvgVarint) {0, (int) (end - pos), CVG_E_TRUNCATED};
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
