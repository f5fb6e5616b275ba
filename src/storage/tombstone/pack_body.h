/*-------------------------------------------------------------------------
 *
 * pack_body.h
 *	  The bytes of a pack of tombstones (packs.h).
 *
 * The body of a pack is:
 *
 *     u8 version | (varint hash - the one before | varint key length | varint state length |
 *     varint image length | key | state | image)*
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TOMBSTONE_PACK_BODY_H
#define CVG_TOMBSTONE_PACK_BODY_H

#include "node/compat.h"

#include "core/base/buf.h"
#include "storage/state/waiting_rows.h"

#define CVG_PACK_ROWS	64

/* A pack fits a page even if it cannot be compressed. */
#define CVG_PACK_BYTES	(BLCKSZ - 256)

/* Decode a body into "rows", and return their number.  "first" is the hash of the first one. */
extern int	cvg_pack_decode(CvgReader *r, Oid relid, int64 first, CvgKeyedRow *rows);

/* Encode as many of these sorted rows as fit and are of one table, and return their number. */
extern int	cvg_pack_encode(CvgKeyedRow **rows, int n, CvgBuf *body);

/* A function that returns a tombstone's image, or a shorter one to replace it. */
typedef CvgSlice (*CvgImageFn) (const CvgKeyedRow *row, void *arg);

/* Return the body for the rows of a pack with the images of fn; empty if it replaces none. */
extern CvgSlice cvg_pack_with_images(const CvgKeyedRow *rows, int n, CvgImageFn fn, void *arg);

#endif							/* CVG_TOMBSTONE_PACK_BODY_H */
