/*-------------------------------------------------------------------------
 *
 * pack_body.c
 *	  The bytes of a pack of tombstones.
 *
 * pack_body.h describes the format and the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/tombstone/pack_body.h"

#define PACK_VERSION	1

int
cvg_pack_decode(CvgReader *r, Oid relid, int64 first, CvgKeyedRow *rows)
{
	uint64		keyhash = (uint64) first;
	int			n;

	cvg_get_version(r, PACK_VERSION);
	for (n = 0; n < CVG_PACK_ROWS && cvg_reader_ok(r) && !cvg_reader_at_end(r); n++)
	{
		CvgKeyedRow *row = &rows[n];

		keyhash += cvg_get_varint(r);
		row->relid = relid;
		row->keyhash = (int64) keyhash;
		row->key_len = (uint16) cvg_get_varint(r);
		row->state_len = (uint16) cvg_get_varint(r);
		row->image_len = (uint16) cvg_get_varint(r);
		row->bytes = cvg_get_bytes(r, cvg_keyed_size(row)).data;
	}
	return n;
}

/* Append a tombstone with this image to a body.  "before" is the one before it, or itself. */
static void
put_row(CvgBuf *body, const CvgKeyedRow *row, const CvgKeyedRow *before, CvgSlice image)
{
	cvg_put_varint(body, (uint64) row->keyhash - (uint64) before->keyhash);
	cvg_put_varint(body, row->key_len);
	cvg_put_varint(body, row->state_len);
	cvg_put_varint(body, image.len);
	cvg_put_bytes(body, row->bytes, (size_t) row->key_len + row->state_len);
	cvg_put_bytes(body, image.data, image.len);
}

int
cvg_pack_encode(CvgKeyedRow **rows, int n, CvgBuf *body)
{
	int			i;

	cvg_put_u8(body, PACK_VERSION);
	for (i = 0; i < Min(n, CVG_PACK_ROWS) && rows[i]->relid == rows[0]->relid; i++)
	{
		Size		before = body->len;

		put_row(body, rows[i], rows[Max(i - 1, 0)], cvg_keyed_image(rows[i]));
		if (body->len > CVG_PACK_BYTES)
		{
			body->len = before;
			break;
		}
	}
	return i;
}

CvgSlice
cvg_pack_with_images(const CvgKeyedRow *rows, int n, CvgImageFn fn, void *arg)
{
	CvgBuf		body = cvg_new_buf();
	bool		changed = false;

	cvg_put_u8(&body, PACK_VERSION);
	for (int i = 0; i < n; i++)
	{
		CvgSlice	image = fn(&rows[i], arg);

		Assert(image.len <= rows[i].image_len);
		changed |= image.len < rows[i].image_len;
		put_row(&body, &rows[i], &rows[Max(i - 1, 0)], image);
	}
	if (changed)
		return cvg_buf_slice(&body);
	cvg_buf_free(&body);
	return cvg_slice(NULL, 0);
}
