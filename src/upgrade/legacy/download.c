/*-------------------------------------------------------------------------
 *
 * download.c
 *	  Receiving the snapshot of a peer of 0.4.0 into a file, so that a join can resume.
 *
 * A node that joins a group copies all rows from one peer (whole_copy.c, which calls this file).
 * All bytes that converge.transfer() returns (transfer_format.h) are appended to a temporary file,
 * and the messages are read from there.  The size of the file says where to resume, so the joining
 * worker may exit at any moment.  A restart of either server loses the transfer, and the join
 * starts over.
 *
 * The first attempt applies messages as they arrive.  Since that is one transaction, a broken
 * connection rolls it back.  Later attempts therefore receive the rest first, without any lock, and
 * then need the network no more.
 *
 * The file begins with u32 length | u64 id of the transfer | identity | notes.  The identity names
 * both nodes, this start of our server, and the last transaction in our change log; a file with
 * another identity is not used.  The "notes" are bytes that the caller wants back when it resumes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/compress.h"
#include "node/backend/errors.h"
#include "node/backend/temp_file.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/join_state.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "upgrade/legacy/download.h"
#include "upgrade/legacy/transfer_format.h"
#include "utils/memutils.h"

#define FUNCTION	"converge.transfer"
#define FILE_NAME	"join"

struct CvgDownload
{
	CvgDb	   *db;
	CvgConn    *conn;
	const char *peer;			/* its name */
	const char *replica_id;		/* the peer's */
	char	   *path;			/* of the temporary file */
	CvgTransferRequest req;		/* its offset counts the bytes that were received */
	int64		header_len;		/* bytes in the file before the snapshot */
	int64		taken;			/* bytes of the messages that we have returned */
	bool		calling;		/* the answer to a call is being read */
	bool		complete;		/* the peer has sent all bytes */
	bool		no_worker;		/* the peer could not start the transfer */
	CvgDecompressor decompressor;
};

CvgDownload *
cvg_download_create(CvgDb *db, CvgConn *conn, const char *peer, const char *replica_id)
{
	CvgDownload *d;

	if (!cvg_conn_try_prepare(conn, FUNCTION, CVG_SLOW_ANSWER_MS))
		return NULL;
	d = palloc_object(CvgDownload);
	*d = (CvgDownload) {db, conn, peer, replica_id, cvg_temp_file_path(FILE_NAME)};
	return d;
}

void
cvg_download_end(CvgDownload *d)
{
	cvg_decompressor_free(&d->decompressor);
}

void
cvg_download_discard(void)
{
	char	   *path = cvg_temp_file_path(FILE_NAME);

	cvg_temp_file_remove(path);
	pfree(path);
}

/* ----------------------------------------------------------------
 *		Receiving
 * ----------------------------------------------------------------
 */

/*
 * Append received bytes to the file, and report the progress, which also counts as a success of the
 * link.  Takes CvgDb.lock.
 */
static void
store_bytes(CvgDownload *d, CvgSlice bytes)
{
	Assert(d->header_len > 0);
	cvg_temp_file_write(d->path, d->header_len + d->req.offset, bytes);
	d->req.offset += bytes.len;
	cvg_join_note_download(d->db, d->peer, d->req.offset);
}

/* Process one row of converge.transfer().  ERROR if it is invalid or the transfer is gone. */
static void
take_row(CvgDownload *d, CvgSlice row)
{
	uint8		letter = row.len > 0 && !d->complete && !d->no_worker ? row.data[0] : 0;

	if (letter == CVG_TRANSFER_BYTES && row.len > 1)
		store_bytes(d, cvg_slice(row.data + 1, row.len - 1));
	else if (letter == CVG_TRANSFER_COMPLETE)
		d->complete = true;
	else if (letter == CVG_TRANSFER_NO_WORKER && d->req.offset == 0)
		d->no_worker = true;
	else if (letter == CVG_TRANSFER_GONE)
	{
		cvg_download_discard();
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("peer \"%s\" no longer has the snapshot for this join", d->peer),
				 errdetail("The peer was restarted, or this node was disconnected for too long. "
						   "The join starts over.")));
	}
	else
		cvg_report_bad_answer(d->peer, NULL);
}

/*
 * Receive one row or the end of a call, and start a new call first if none is open.  Returns false
 * if there is nothing more to ask for.
 */
static bool
receive_more(CvgDownload *d)
{
	CvgSlice	row;

	CHECK_FOR_INTERRUPTS();
	if (!d->calling)
	{
		CvgBuf		request;

		if (d->complete || d->no_worker)
			return false;
		request = cvg_new_buf();
		cvg_transfer_request_encode(&d->req, &request);
		cvg_conn_send(d->conn, FUNCTION, cvg_buf_slice(&request), CVG_SLOW_ANSWER_MS);
		cvg_buf_free(&request);
	}
	d->calling = cvg_conn_recv(d->conn, CVG_SLOW_ANSWER_MS, &row);
	if (d->calling)
	{
		take_row(d, row);
		pfree(unconstify(uint8 *, row.data));
	}
	return true;
}

/* Receive until we have this many bytes of the snapshot.  Returns false if it has fewer. */
static bool
receive_until(CvgDownload *d, int64 bytes)
{
	while (d->req.offset < bytes)
	{
		if (!receive_more(d))
			return false;
	}
	return true;
}

/* ----------------------------------------------------------------
 *		The file
 * ----------------------------------------------------------------
 */

/* Encode what must be unchanged for a partly received snapshot to be usable; palloc'ed. */
static CvgSlice
identity(const CvgDownload *d)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_u64(&buf, d->db->boot_id);
	cvg_put_u64(&buf, (uint64) cvg_committed_seq(d->db));
	cvg_put_slice(&buf, cvg_slice_cstring(d->db->replica_id));
	cvg_put_slice(&buf, cvg_slice_cstring(d->replica_id));
	return cvg_buf_slice(&buf);
}

/* Read bytes that are known to be in the file; palloc'ed. */
static CvgSlice
read_bytes(const CvgDownload *d, int64 at, size_t len)
{
	void	   *bytes = palloc(len);

	if (!cvg_temp_file_read(d->path, at, bytes, len))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_FILE),
				 errmsg("file \"%s\" was removed during the join", d->path)));
	return cvg_slice(bytes, len);
}

/* Read the length that precedes the header and each message. */
static uint32
read_length(const CvgDownload *d, int64 at)
{
	CvgReader	r = cvg_reader(read_bytes(d, at, sizeof(uint32)));

	return cvg_get_u32(&r);
}

bool
cvg_download_resume(CvgDownload *d, CvgSlice *notes)
{
	int64		size = cvg_temp_file_size(d->path);
	CvgReader	r;

	if (size < (int64) sizeof(uint32))
		return false;
	d->header_len = sizeof(uint32) + read_length(d, 0);
	if (size <= d->header_len)
		return false;
	r = cvg_reader(read_bytes(d, sizeof(uint32), d->header_len - sizeof(uint32)));
	d->req.id = cvg_get_u64(&r);
	if (!cvg_slice_eq(cvg_get_slice(&r, r.len), identity(d)))
		return false;
	*notes = cvg_get_slice(&r, r.len);
	d->req.offset = size - d->header_len;
	ereport(LOG,
			(errmsg("resuming the join with peer \"%s\" after " INT64_FORMAT " bytes",
					d->peer, d->req.offset)));
	(void) receive_until(d, PG_INT64_MAX);
	return true;
}

bool
cvg_download_start(CvgDownload *d, CvgSlice notes)
{
	CvgBuf		body = cvg_new_buf();
	CvgBuf		header = cvg_new_buf();

	d->req = (CvgTransferRequest) {.last_seq = cvg_committed_seq(d->db)};
	d->req.compress = cvg_compression;
	cvg_strong_random(&d->req.id, sizeof(d->req.id));
	cvg_put_u64(&body, d->req.id);
	cvg_put_slice(&body, identity(d));
	cvg_put_slice(&body, notes);
	cvg_put_u32(&header, (uint32) body.len);
	cvg_put_bytes(&header, body.data, body.len);
	d->header_len = header.len;
	cvg_download_discard();
	cvg_temp_file_write(d->path, 0, cvg_buf_slice(&header));
	(void) receive_until(d, 1);
	return !d->no_worker;
}

bool
cvg_download_next(CvgDownload *d, CvgSlice *message)
{
	int64		body = d->taken + sizeof(uint32);
	uint32		len;

	CHECK_FOR_INTERRUPTS();
	if (!receive_until(d, d->taken + 1))
		return false;
	len = receive_until(d, body) ? read_length(d, d->header_len + d->taken) : 0;
	if (len == 0 || !AllocSizeIsValid(len) || !receive_until(d, body + len))
		cvg_check_message(CVG_E_MALFORMED, d->peer, "snapshot");
	*message = read_bytes(d, d->header_len + body, len);
	d->taken = body + len;
	if (cvg_is_frame(*message))
		cvg_check_message(cvg_decompress(&d->decompressor, *message, message), d->peer, "snapshot");
	return true;
}
