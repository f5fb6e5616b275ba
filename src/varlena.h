/*-------------------------------------------------------------------------
 *
 * varlena.h
 *	  Between the server's Datum and core's slice.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_VARLENA_H
#define CVG_VARLENA_H

#include "compat.h"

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
extern void cvg_varlena_begin(CvgBuf *buf);
extern Datum cvg_varlena_finish(CvgBuf *buf);
extern Datum cvg_varlena_copy(CvgSlice content);

/*
 * The value compressed, ready to be stored in a row; the original is freed.  It is returned as it is
 * if that saves nothing, or if the server has no lz4: pglz would take more time than it saves.
 */
extern Datum cvg_varlena_compress(Datum value);

#endif							/* CVG_VARLENA_H */
