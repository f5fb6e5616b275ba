/*-------------------------------------------------------------------------
 *
 * compress.c
 *	  Compression of the messages of one connection, with libzstd.
 *
 * compress.h describes the frames, their shared history, and the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/compress.h"

#include <zstd.h>
#include <zstd_errors.h>

#define LEVEL			1

/* The history that a sender uses, and the longest that a receiver accepts: 2 MB. */
#define WINDOW_LOG		21

/* Create or reset zstd's context for a new history.  Returns false if zstd fails. */
static bool
begin_history(CvgCompressor *c)
{
	if (c->zstd == NULL)
		c->zstd = ZSTD_createCCtx();
	return c->zstd != NULL &&
		!ZSTD_isError(ZSTD_CCtx_reset(c->zstd, ZSTD_reset_session_only)) &&
		!ZSTD_isError(ZSTD_CCtx_setParameter(c->zstd, ZSTD_c_compressionLevel, LEVEL)) &&
		!ZSTD_isError(ZSTD_CCtx_setParameter(c->zstd, ZSTD_c_windowLog, WINDOW_LOG));
}

bool
cvg_compress(CvgCompressor *c, CvgSlice message, CvgBuf *out)
{
	ZSTD_inBuffer input = {message.data, message.len, 0};
	size_t		start = out->len;
	size_t		left;

	if (message.len > CVG_MAX_FRAME || (!c->begun && !begin_history(c)))
		return false;
	cvg_put_u8(out, c->begun ? 'z' : 'y');
	cvg_put_varint(out, message.len);

	/* if an error interrupts the loop, the receiver misses this frame: then begin a new history */
	c->begun = false;
	do
	{
		ZSTD_outBuffer output;

		cvg_buf_reserve(out, ZSTD_compressBound(message.len - input.pos));
		output = (ZSTD_outBuffer) {out->data, out->size, out->len};
		left = ZSTD_compressStream2(c->zstd, &output, &input, ZSTD_e_flush);
		out->len = ZSTD_isError(left) ? start : output.pos;
	} while (left != 0 && !ZSTD_isError(left));
	c->begun = left == 0;
	return c->begun;
}

/*
 * Decompress all of "packed" into "output", and check that the result has the announced size.  The
 * output must have room for one byte more than that, so that a longer result is noticed.
 */
static CvgStatus
decompress_all(CvgDecompressor *d, CvgSlice packed, ZSTD_outBuffer *output)
{
	ZSTD_inBuffer input = {packed.data, packed.len, 0};

	Assert(output->size > 0 && output->pos == 0);
	while (input.pos < input.size && output->pos < output->size)
	{
		size_t		result = ZSTD_decompressStream(d->zstd, output, &input);

		if (ZSTD_isError(result))
			return ZSTD_getErrorCode(result) == ZSTD_error_frameParameter_windowTooLarge ?
				CVG_E_LIMIT : CVG_E_MALFORMED;
	}
	if (output->pos == output->size)
		return CVG_E_TRAILING;
	return output->pos == output->size - 1 ? CVG_OK : CVG_E_TRUNCATED;
}

CvgStatus
cvg_decompress(CvgDecompressor *d, CvgSlice frame, CvgSlice *message)
{
	CvgReader	r = cvg_reader(frame);
	uint8		letter = cvg_get_u8(&r);
	size_t		size = cvg_get_varint_max(&r, CVG_MAX_FRAME);

	if (letter == 'y' && d->zstd == NULL)
		d->zstd = ZSTD_createDCtx();
	cvg_reader_fail_if(&r, !cvg_is_frame(frame) || d->zstd == NULL, CVG_E_MALFORMED);
	if (cvg_reader_ok(&r) && letter == 'y')
	{
		(void) ZSTD_DCtx_reset(d->zstd, ZSTD_reset_session_only);
		(void) ZSTD_DCtx_setParameter(d->zstd, ZSTD_d_windowLogMax, WINDOW_LOG);
	}
	if (cvg_reader_ok(&r))
	{
		ZSTD_outBuffer output = {palloc(size + 1), size + 1, 0};

		r.status = decompress_all(d, cvg_reader_rest(r), &output);
		if (cvg_reader_ok(&r))
			*message = cvg_slice(output.dst, size);
		else
			pfree(output.dst);
	}

	/* later frames may refer to the one that has failed, so drop the history */
	if (!cvg_reader_ok(&r))
		cvg_decompressor_free(d);
	return r.status;
}

void
cvg_compressor_free(CvgCompressor *c)
{
	ZSTD_freeCCtx(c->zstd);
	*c = (CvgCompressor) {0};
}

void
cvg_decompressor_free(CvgDecompressor *d)
{
	ZSTD_freeDCtx(d->zstd);
	d->zstd = NULL;
}
