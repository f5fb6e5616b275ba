/*-------------------------------------------------------------------------
 *
 * transfer_format.h
 *	  The request and the answer of converge.transfer(), by which a joining node reads the
 *	  messages of converge.snapshot() as a sequence of bytes that it can resume at any offset.
 *
 * Request: u8 version | u64 id | varint offset | varint last_seq | u8 compress.  The joining node
 * chooses the id.  An unknown id with offset 0 starts a transfer; only then do the last two fields
 * count.  The offset also confirms that all earlier bytes have arrived.
 *
 * Answer: any number of rows CVG_TRANSFER_BYTES, then at most one other.  Without that one there
 * is more to come, and the node calls again.
 *
 * The bytes are a record for each message: u32 length | the message, or its frame
 * (core/base/compress.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEGACY_TRANSFER_FORMAT_H
#define CVG_LEGACY_TRANSFER_FORMAT_H

#include "core/base/buf.h"

#define CVG_TRANSFER_VERSION	1

/* The first byte of a row of the answer. */
typedef enum CvgTransferRow
{
	CVG_TRANSFER_BYTES = 'b',	/* the next bytes follow */
	CVG_TRANSFER_COMPLETE = 'c',	/* there are no more */
	CVG_TRANSFER_GONE = 'g',	/* the peer does not have this transfer any more */
	CVG_TRANSFER_NO_WORKER = 'n'	/* it cannot start one now */
} CvgTransferRow;

/* The argument of converge.transfer(). */
typedef struct CvgTransferRequest
{
	uint64		id;				/* identifies the transfer */
	int64		offset;			/* of the first byte that is wanted */
	int64		last_seq;		/* the end of the joining node's change log, for snapshot() */
	bool		compress;
} CvgTransferRequest;

/* Append a request to a buffer. */
static inline void
cvg_transfer_request_encode(const CvgTransferRequest *req, CvgBuf *out)
{
	cvg_put_u8(out, CVG_TRANSFER_VERSION);
	cvg_put_u64(out, req->id);
	cvg_put_varint(out, (uint64) req->offset);
	cvg_put_varint(out, (uint64) req->last_seq);
	cvg_put_u8(out, req->compress);
}

/* Decode a request into *req.  Returns CVG_OK, or what is wrong with the bytes. */
static inline CvgStatus
cvg_transfer_request_decode(CvgSlice bytes, CvgTransferRequest *req)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, CVG_TRANSFER_VERSION);
	req->id = cvg_get_u64(&r);
	req->offset = cvg_get_int64(&r);
	req->last_seq = cvg_get_int64(&r);
	req->compress = cvg_get_u8(&r) != 0;
	return cvg_reader_finish(&r, NULL);
}

#endif							/* CVG_LEGACY_TRANSFER_FORMAT_H */
