/*-------------------------------------------------------------------------
 *
 * stream.c
 *	  The receiver's end of converge.stream(): sending requests, and reading messages.
 *
 * stream.h describes the protocol, and replication/serve/stream.c is the other end.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/varlena.h"
#include "node/guc.h"
#include "node/peer/traffic.h"
#include "replication/receive/stream.h"
#include "replication/reports/passing_on.h"

void
cvg_stream_request(CvgStream *s, CvgRequest *req, const CvgSentRequest *sent, int timeout_ms)
{
	CvgBuf		buf = cvg_new_buf();

	req->compress = cvg_compression;
	req->heard = s->heard;

	/* adapt the window to how much we have consumed since the last request */
	cvg_window_request(&s->window, s->taken, cvg_pull_size_kb * INT64CONST(1024), sent->at, req);
	s->taken = 0;
	if (s->brief)
	{
		s->requests.alloc = s->heads.alloc = cvg_alloc_for_briefs;
		cvg_traffic_tell(s->peer, req);
		cvg_brief_request_encode(&s->requests, req, &buf);
	}
	else
		cvg_stream_encode(req, &buf);
	s->last_call = cvg_conn_queue_open(s->conn, "converge.stream", cvg_buf_slice(&buf), timeout_ms);
	s->sent[s->last_call % lengthof(s->sent)] = *sent;
	cvg_buf_free(&buf);
}

bool
cvg_stream_next(CvgStream *s, int timeout_ms, CvgIncoming *arrival)
{
	CvgSlice	row;
	int64		call;

	if (!cvg_conn_next(s->conn, timeout_ms, &row, &call))
		return false;

	/* the peer still answers a call whose place in the ring buffer we have reused */
	if (s->last_call - call >= lengthof(s->sent))
		cvg_report_bad_answer(s->peer, "The response is longer than requested.");
	*arrival = (CvgIncoming) {row, row.len, s->sent[call % lengthof(s->sent)]};

	/* a frame is a compressed message */
	if (cvg_is_frame(row))
	{
		CvgStatus	status = cvg_decompress(&s->decompressor, row, &arrival->message);

		if (status == CVG_E_LIMIT)
			cvg_report_bad_answer(s->peer, psprintf("A compressed message needs more than %d MB.",
													CVG_MAX_FRAME / (1024 * 1024)));
		cvg_check_message(status, s->peer, "compressed message");
		pfree(unconstify(uint8 *, row.data));
	}
	s->taken += (int64) arrival->message.len;
	s->heard += cvg_is_head(arrival->message);
	return true;
}

void
cvg_stream_head(CvgStream *s, CvgSlice message, CvgHead *head, int64 *bytes)
{
	size_t		size = 0;

	cvg_check_message(s->brief ? cvg_brief_head_decode(&s->heads, message, head, &size) :
					  cvg_head_decode(message, head, NULL), s->peer, "answer");
	s->heard_at = cvg_boot_clock();
	*bytes += (int64) (message.len + size);
}
