/*-------------------------------------------------------------------------
 *
 * messages.c
 *	  The queue of messages that are ready to be sent to a peer.
 *
 * The functions that peers call return one message per row.  They queue messages in a CvgMessages
 * (serve.h), and return them one by one.  The first byte of a message is its type
 * (core/log/wire.h).  answer.c, stream.c and the copying of a database use this file.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/error_causes.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "replication/serve/serve.h"
#include "storage/log/changelog.h"
#include "utils/hsearch.h"

/* Return a new buffer that contains only the type byte of a message. */
CvgBuf
cvg_message_begin(CvgMessage letter)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_u8(&buf, letter);
	return buf;
}

/* Append a copy of a message to the queue, and free its buffer. */
void
cvg_message_put(CvgMessages *m, CvgBuf *buf)
{
	MemoryContext old = MemoryContextSwitchTo(m->mcxt);

	m->ready = cvg_array_reserve(m->ready, m->n, &m->max, 1, sizeof(bytea *));
	m->ready[m->n++] = (bytea *) DatumGetPointer(cvg_varlena_copy(cvg_buf_slice(buf)));
	m->bytes += buf->len;
	cvg_buf_free(buf);
	MemoryContextSwitchTo(old);
}

/*
 * Queue the descriptor with this hash, unless the peer has been sent it already.  If "bytes" is
 * empty, the descriptor is read from our catalog.
 */
static void
put_descriptor(CvgMessages *m, uint64 hash, CvgSlice bytes)
{
	CvgBuf		buf;
	uint32		seal = 0;
	bool		found;

	(void) hash_search(m->descriptors, &hash, HASH_ENTER, &found);
	if (found)
		return;
	if (bytes.len == 0)
		bytes = cvg_descriptor_bytes(hash);
	if (bytes.len == 0)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("table description referenced by the change log is missing")));
	buf = cvg_message_begin(CVG_MESSAGE_DESCRIPTOR);
	cvg_put_bytes(&buf, bytes.data, bytes.len);
	cvg_seal(&buf, 1, &seal);
	cvg_message_put(m, &buf);
}

/*
 * Queue the stored descriptor with this hash, unless the peer has been sent it already.  Call
 * before queueing a message that refers to it.
 */
void
cvg_message_put_descriptor(CvgMessages *m, uint64 hash)
{
	put_descriptor(m, hash, cvg_slice(NULL, 0));
}

/*
 * Queue the descriptor for a row of "rel", unless the peer has been sent it already.  This also
 * works for the table's current descriptor, which may not be stored yet.
 */
void
cvg_message_put_described(CvgMessages *m, const CvgRel *rel, uint64 hash)
{
	put_descriptor(m, hash, hash == rel->desc->hash ? rel->desc_bytes : cvg_slice(NULL, 0));
}

/* Raise an ERROR about an entry in our log that is corrupted. */
void
cvg_report_damaged_entry(const CvgEntryHeader *header, const char *reason)
{
	ereport(ERROR,
			(errcode(ERRCODE_DATA_CORRUPTED),
			 errmsg("entry " INT64_FORMAT " of replica id \"%.*s\" in the log is damaged",
					header->seq, CVG_SLICE_ARGS(header->origin)),
			 errdetail("Reason: %s.", reason)));
}

/* Raise an ERROR about a part that was removed from the log while we were sending its entry. */
void
cvg_report_missing_part(int part, int64 seq)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 cvg_errcause(CVG_CAUSE_LOG_GAP),
			 errmsg("part %d of entry " INT64_FORMAT " is not in the log", part, seq),
			 errdetail("The log was truncated while the entry was being sent.")));
}

/* Check the seal of an entry from our log, and decode it into *body.  ERROR if it is damaged. */
void
cvg_message_read_entry(const CvgEntryHeader *header, CvgSlice sealed, CvgBody *body)
{
	CvgStatus	status = cvg_sealed_body_decode(header, sealed, body, NULL);

	if (status != CVG_OK)
		cvg_report_damaged_entry(header, cvg_status_message(status));
}

/*
 * Append an entry to the message "out".  The descriptors that it needs are queued at once, so they
 * precede that message.  "body" is the decoded form of "sealed".
 */
void
cvg_message_add_entry(CvgMessages *m, const CvgEntryHeader *header, CvgSlice sealed,
					  const CvgBody *body, CvgBuf *out)
{
	for (int i = 0; i < body->ndescriptors; i++)
		cvg_message_put_descriptor(m, cvg_body_hash(body, i));
	cvg_entry_header_encode(header, out);
	cvg_put_slice(out, sealed);
}

/* Read the next part of the entry in m->parts from the log, and queue it. */
void
cvg_message_put_part(CvgMessages *m, Snapshot snapshot)
{
	const CvgEntryHeader *header = &m->parts.header;
	int			part = ++m->parts.done;
	CvgSlice	bytes;
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_PART);

	if (!cvg_log_read_part(m->parts.origin, m->parts.spill_key, part, snapshot, &bytes))
		cvg_report_missing_part(part, header->seq);
	cvg_entry_header_encode(header, &buf);
	cvg_put_varint(&buf, (uint64) part);
	cvg_put_bytes(&buf, bytes.data, bytes.len);

	/* the bytes are the contents of a palloc'ed bytea */
	pfree((char *) bytes.data - VARHDRSZ);
	cvg_message_put(m, &buf);
}

/*
 * Remove the oldest message from the queue, and return a copy in the current memory context.
 * Returns NULL if the queue is empty.
 */
bytea *
cvg_message_take(CvgMessages *m)
{
	bytea	   *queued;
	bytea	   *message;

	if (m->next == m->n)
	{
		m->n = m->next = 0;
		return NULL;
	}
	queued = m->ready[m->next++];
	message = DatumGetByteaPCopy(PointerGetDatum(queued));
	pfree(queued);
	return message;
}

/*
 * Return the compressed form of a message, which is called a frame, or the message itself if it
 * cannot be compressed.
 */
bytea *
cvg_message_compress(CvgCompressor *compressor, bytea *message)
{
	CvgBuf		frame;

	cvg_varlena_begin(&frame);
	if (!cvg_compress(compressor, cvg_datum_slice(PointerGetDatum(message)), &frame))
		return message;
	return (bytea *) DatumGetPointer(cvg_varlena_finish(&frame));
}
