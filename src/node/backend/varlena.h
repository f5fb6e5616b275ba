/*-------------------------------------------------------------------------
 *
 * varlena.h
 *	  Between the server's Datum and core's slice.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_VARLENA_H
#define CVG_BACKEND_VARLENA_H

#include "node/compat.h"

#include "access/toast_compression.h"
#include "access/toast_internals.h"
#include "core/base/buf.h"

/* Content of a varlena that is neither compressed nor out of line. */
static inline CvgSlice
cvg_varlena_slice(const struct varlena *v)
{
	return cvg_slice(VARDATA_ANY(v), VARSIZE_ANY_EXHDR(v));
}

/* Copies only what is toasted; the bytes live as long as the datum or call. */
static inline CvgSlice
cvg_datum_slice(Datum datum)
{
	return cvg_varlena_slice(PG_DETOAST_DATUM_PACKED(datum));
}

/* The bytes are a copy in the current context. */
static inline CvgSlice
cvg_datum_slice_copy(Datum datum)
{
	return cvg_varlena_slice(PG_DETOAST_DATUM_COPY(datum));
}

/*
 * A varlena is built in place: begin leaves room for its header, core
 * functions append the content, finish fills the header in.  The buffer's
 * memory is the datum then.
 */
static inline void
cvg_varlena_begin(CvgBuf *buf)
{
	cvg_buf_init(buf);
	buf->len = VARHDRSZ;
}

static inline Datum
cvg_varlena_finish(CvgBuf *buf)
{
	SET_VARSIZE(buf->data, buf->len);
	return PointerGetDatum(buf->data);
}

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
 * The value compressed, ready to be stored in a row.  It is returned as it is if that saves
 * nothing, or if the server has no lz4: pglz would take more time than it saves.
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

/* Compress a value that is not needed any more: it is freed unless it is the result. */
static inline Datum
cvg_varlena_compress(Datum value)
{
	Datum		compressed = cvg_varlena_compressed(value);

	if (compressed != value)
		pfree(DatumGetPointer(value));
	return compressed;
}

#endif							/* CVG_BACKEND_VARLENA_H */
