/*-------------------------------------------------------------------------
 *
 * compress.h
 *	  Compression of the messages of one connection, with libzstd.
 *
 * Each message becomes one frame, which can be unpacked as soon as it has arrived.  Frames share
 * a history, so a small message is compressed by what came before it.  They must therefore be
 * unpacked in order, and none may be left out.
 *
 * Frame: u8 letter | varint size of the message | output of zstd, flushed.  The letter is 'y' if
 * the history begins with this frame, and otherwise 'z'.  No message begins with one of these, so
 * messages that are not compressed can travel among the frames.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_COMPRESS_H
#define CVG_CORE_BASE_COMPRESS_H

#include "core/base/buf.h"

/* A larger message travels as it is, and a frame that unpacks to more is refused. */
#define CVG_MAX_FRAME	(8 * 1024 * 1024)

/* Both begin as zeroes.  They hold memory of malloc(), about 3 MB, until they are freed. */
typedef struct CvgCompressor
{
	struct ZSTD_CCtx_s *zstd;
	bool		begun;			/* clear it to begin a new history */
} CvgCompressor;

typedef struct CvgDecompressor
{
	struct ZSTD_DCtx_s *zstd;
} CvgDecompressor;

/*
 * Append the frame of a message.  Returns false, with nothing appended, if the message has to
 * travel as it is: it is too large, or zstd is out of memory.
 */
extern bool cvg_compress(CvgCompressor *c, CvgSlice message, CvgBuf *out);

static inline bool
cvg_is_frame(CvgSlice bytes)
{
	return bytes.len > 0 && (bytes.data[0] == 'y' || bytes.data[0] == 'z');
}

/*
 * Unpack a frame into palloc'ed memory.  CVG_E_LIMIT if the message or its history is too large.
 * After any failure only a frame that begins a history is accepted.
 */
extern CvgStatus cvg_decompress(CvgDecompressor *d, CvgSlice frame, CvgSlice *message);

extern void cvg_compressor_free(CvgCompressor *c);
extern void cvg_decompressor_free(CvgDecompressor *d);

#endif							/* CVG_CORE_BASE_COMPRESS_H */
