/*-------------------------------------------------------------------------
 *
 * varlena.h
 *	  Conversions between the server's varlena Datums and the byte strings of src/core.
 *
 * The code in src/core runs without a server, and knows no Datums.  It reads a CvgSlice (a pointer
 * and a length, which owns nothing), and writes to a CvgBuf (a growing buffer).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_VARLENA_H
#define CVG_BACKEND_VARLENA_H

#include "node/compat.h"

#include "access/toast_compression.h"
#include "access/toast_internals.h"
#include "core/base/buf.h"

/* Return the content of a varlena, which must be neither compressed nor out of line. */
static inline CvgSlice
cvg_varlena_slice(const struct varlena *v)
{
	return cvg_slice(VARDATA_ANY(v), VARSIZE_ANY_EXHDR(v));
}

/*
 * Return the content of a varlena Datum.  Only a toasted value is copied, so the bytes are valid
 * only as long as both the Datum and the current memory context.
 */
static inline CvgSlice
cvg_datum_slice(Datum datum)
{
	return cvg_varlena_slice(PG_DETOAST_DATUM_PACKED(datum));
}

/* Return a copy of the content of a varlena Datum, in the current memory context. */
static inline CvgSlice
cvg_datum_slice_copy(Datum datum)
{
	return cvg_varlena_slice(PG_DETOAST_DATUM_COPY(datum));
}

/*
 * Initialize a buffer in which a varlena is to be built, leaving room for its header.  The caller
 * appends the content, and then calls cvg_varlena_finish().
 */
static inline void
cvg_varlena_begin(CvgBuf *buf)
{
	cvg_buf_init(buf);
	buf->len = VARHDRSZ;
}

/* Fill in the header of a buffer from cvg_varlena_begin(), and return its memory as a Datum. */
static inline Datum
cvg_varlena_finish(CvgBuf *buf)
{
	SET_VARSIZE(buf->data, buf->len);
	return PointerGetDatum(buf->data);
}

/* Keep a copy of the bytes for the life of the process, in place of what *kept has. */
static inline void
cvg_slice_keep(CvgSlice *kept, CvgSlice bytes)
{
	void	   *copy = MemoryContextAlloc(TopMemoryContext, bytes.len);

	memcpy(copy, bytes.data, bytes.len);
	if (kept->data != NULL)
		pfree(unconstify(uint8 *, kept->data));
	*kept = cvg_slice(copy, bytes.len);
}

/* Return a palloc'ed varlena with a copy of the given content. */
static inline Datum
cvg_varlena_copy(CvgSlice content)
{
	struct varlena *v = palloc(VARHDRSZ + content.len);

	SET_VARSIZE(v, VARHDRSZ + content.len);
	if (content.len > 0)
		memcpy(VARDATA(v), content.data, content.len);
	return PointerGetDatum(v);
}

/*
 * Return a value compressed with lz4, ready to be stored in a row.  The value itself is returned if
 * compression saves nothing, or if the server has no lz4: pglz would take more time than it saves.
 */
static inline Datum
cvg_varlena_compressed(Datum value)
{
#ifdef USE_LZ4
	Datum		compressed = toast_compress_datum(value, TOAST_LZ4_COMPRESSION);

	if (DatumGetPointer(compressed) != NULL)
		return compressed;
#endif
	return value;
}

/* Compress a value like cvg_varlena_compressed(), and free the original unless it is the result. */
static inline Datum
cvg_varlena_compress(Datum value)
{
	Datum		compressed = cvg_varlena_compressed(value);

	if (compressed != value)
		pfree(DatumGetPointer(value));
	return compressed;
}

#endif							/* CVG_BACKEND_VARLENA_H */
