/*-------------------------------------------------------------------------
 *
 * varlena.c
 *	  Between the server's Datum and core's slice.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/toast_compression.h"
#include "access/toast_internals.h"
#include "varlena.h"

void
cvg_varlena_begin(CvgBuf *buf)
{
	cvg_buf_init(buf);
	buf->len = VARHDRSZ;
}

Datum
cvg_varlena_finish(CvgBuf *buf)
{
	SET_VARSIZE(buf->data, buf->len);
	return PointerGetDatum(buf->data);
}

Datum
cvg_varlena_copy(CvgSlice content)
{
	struct varlena *v = palloc(VARHDRSZ + content.len);

	SET_VARSIZE(v, VARHDRSZ + content.len);
	if (content.len > 0)
		memcpy(VARDATA(v), content.data, content.len);
	return PointerGetDatum(v);
}

Datum
cvg_varlena_compress(Datum value)
{
#ifdef USE_LZ4
	Datum		compressed = toast_compress_datum(value, TOAST_LZ4_COMPRESSION);

	if (DatumGetPointer(compressed) != NULL)
	{
		pfree(DatumGetPointer(value));
		return compressed;
	}
#endif
	return value;
}
