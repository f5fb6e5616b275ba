/*-------------------------------------------------------------------------
 *
 * messages.c
 *	  The queue of messages that are ready to be sent to a peer.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "replication/serve/serve.h"
#include "storage/log/changelog.h"
#include "utils/hsearch.h"

CvgBuf
cvg_message_begin(CvgMessage letter)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_u8(&buf, letter);
	return buf;
}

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

/* Unless "bytes" has the description, it is read from the catalog. */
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

void
cvg_message_put_descriptor(CvgMessages *m, uint64 hash)
{
	put_descriptor(m, hash, cvg_slice(NULL, 0));
}

void
cvg_message_put_described(CvgMessages *m, const CvgRel *rel, uint64 hash)
{
	put_descriptor(m, hash, hash == rel->desc->hash ? rel->desc_bytes : cvg_slice(NULL, 0));
}

void
cvg_report_damaged_entry(const CvgEntryHeader *header, const char *reason)
{
	ereport(ERROR,
			(errcode(ERRCODE_DATA_CORRUPTED),
			 errmsg("entry " INT64_FORMAT " of replica id \"%.*s\" in the log is damaged",
					header->seq, CVG_SLICE_ARGS(header->origin)),
			 errdetail("Reason: %s.", reason)));
}

void
cvg_report_missing_part(int part, int64 seq)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("part %d of entry " INT64_FORMAT " is not in the log", part, seq),
			 errdetail("The log was truncated while the entry was being sent.")));
}

void
cvg_message_read_entry(const CvgEntryHeader *header, CvgSlice sealed, CvgBody *body)
{
	CvgStatus	status = cvg_sealed_body_decode(header, sealed, body, NULL);

	if (status != CVG_OK)
		cvg_report_damaged_entry(header, cvg_status_message(status));
}

void
cvg_message_add_entry(CvgMessages *m, const CvgEntryHeader *header, CvgSlice sealed,
					  const CvgBody *body, CvgBuf *out)
{
	for (int i = 0; i < body->ndescriptors; i++)
		cvg_message_put_descriptor(m, cvg_body_hash(body, i));
	cvg_entry_header_encode(header, out);
	cvg_put_slice(out, sealed);
}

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
	pfree((char *) bytes.data - VARHDRSZ);
	cvg_message_put(m, &buf);
}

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

bytea *
cvg_message_compress(CvgCompressor *compressor, bytea *message)
{
	CvgBuf		frame;

	cvg_varlena_begin(&frame);
	if (!cvg_compress(compressor, cvg_datum_slice(PointerGetDatum(message)), &frame))
		return message;
	return (bytea *) DatumGetPointer(cvg_varlena_finish(&frame));
}
