/*-------------------------------------------------------------------------
 *
 * compress.h
 *	  Compression of the messages of one connection, with libzstd.
 *
 * The sender of a stream or of copied rows compresses (replication/serve/messages.c), and whoever
 * reads the connection decompresses.
 *
 * Each message becomes one *frame*, which can be decompressed as soon as it has arrived.  Frames
 * share a *history*, zstd's window of earlier data, so even a small message compresses well.  They
 * must therefore be decompressed in order, and none may be left out.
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

/*
 * The sending side of a connection.  Initialize it with zeroes.  It holds memory from malloc()
 * until cvg_compressor_free(); the two sides together take about 3 MB.
 */
typedef struct CvgCompressor
{
	struct ZSTD_CCtx_s *zstd;
	bool		begun;			/* is there a history?  Clear it to begin a new one */
} CvgCompressor;

/* The receiving side.  Initialize it with zeroes, and free it with cvg_decompressor_free(). */
typedef struct CvgDecompressor
{
	struct ZSTD_DCtx_s *zstd;
} CvgDecompressor;

/*
 * Compress a message, and append its frame to "out".  Returns false, with nothing appended, if the
 * message has to be sent uncompressed: it is too large, or zstd is out of memory.
 */
extern bool cvg_compress(CvgCompressor *c, CvgSlice message, CvgBuf *out);

/* Are these bytes a frame, and not an uncompressed message? */
static inline bool
cvg_is_frame(CvgSlice bytes)
{
	return bytes.len > 0 && (bytes.data[0] == 'y' || bytes.data[0] == 'z');
}

/*
 * Decompress a frame, and set *message to the palloc'ed result.  Returns CVG_E_LIMIT if the message
 * or its history is too large.  After any failure, only a frame that begins a history is accepted.
 */
extern CvgStatus cvg_decompress(CvgDecompressor *d, CvgSlice frame, CvgSlice *message);

/* Free zstd's memory.  The compressor can be used again, and then begins a new history. */
extern void cvg_compressor_free(CvgCompressor *c);

/* Free zstd's memory.  The decompressor can be used again, for a frame that begins a history. */
extern void cvg_decompressor_free(CvgDecompressor *d);

#endif							/* CVG_CORE_BASE_COMPRESS_H */
