/*-------------------------------------------------------------------------
 *
 * messages.c
 *	  The queue of messages that are ready to be sent to a peer.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

/* libpq.h would need the headers of GSSAPI and OpenSSL, for a structure that we do not look at. */
#undef ENABLE_GSS
#undef USE_OPENSSL
#undef USE_SSL

#include "catalog/descriptors.h"
#include "libpq/libpq.h"
#include "serve/serve.h"
#include "tcop/tcopprot.h"
#include "utils/hsearch.h"

static bytea *
copy_message(const void *content, size_t len)
{
	bytea	   *message = palloc_extended(VARHDRSZ + len, MCXT_ALLOC_HUGE);

	SET_VARSIZE(message, VARHDRSZ + len);
	memcpy(VARDATA(message), content, len);
	return message;
}

void
cvg_message_put(CvgMessages *m, const CvgBuf *buf)
{
	MemoryContext old = MemoryContextSwitchTo(m->mcxt);

	m->ready = cvg_array_reserve(m->ready, m->n, &m->max, 1, sizeof(bytea *));
	m->ready[m->n++] = copy_message(buf->data, buf->len);
	m->bytes += buf->len;
	MemoryContextSwitchTo(old);
}

void
cvg_message_put_descriptor(CvgMessages *m, uint64 hash)
{
	CvgSlice	bytes;
	CvgBuf		buf;
	uint32		seal = 0;
	bool		found;

	(void) hash_search(m->descriptors, &hash, HASH_ENTER, &found);
	if (found)
		return;
	bytes = cvg_descriptor_bytes(hash);
	if (bytes.len == 0)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("a table description that the log refers to is missing")));
	cvg_buf_init(&buf);
	cvg_put_u8(&buf, CVG_MESSAGE_DESCRIPTOR);
	cvg_put_bytes(&buf, bytes.data, bytes.len);
	cvg_seal(&buf, 1, &seal);
	cvg_message_put(m, &buf);
	cvg_buf_free(&buf);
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
	message = copy_message(VARDATA(queued), VARSIZE(queued) - VARHDRSZ);
	pfree(queued);
	return message;
}

void
cvg_output_flush(void)
{
	if (whereToSendOutput == DestRemote)
		(void) pq_flush();		/* if it fails, the next interrupt ends the session */
}
