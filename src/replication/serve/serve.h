/*-------------------------------------------------------------------------
 *
 * serve.h
 *	  What a backend that serves a peer remembers between calls.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_SERVE_H
#define CVG_SERVE_SERVE_H

#include "node/compat.h"

#include "core/base/compress.h"
#include "core/log/wire.h"
#include "core/stream/flight.h"
#include "node/shmem.h"
#include "replication/reports/passing_on.h"
#include "replication/reports/reports.h"
#include "storage/table/relinfo.h"
#include "utils/snapshot.h"

/* An entry of ours. */
typedef struct CvgSent
{
	int32		origin;
	int64		seq;
	CvgStamp	stamp;
} CvgSent;

/* Requests acknowledge one of this many latest answers. */
#define CVG_SENT_KEPT	CVG_MAX_IN_FLIGHT

/* One per backend: a connection belongs to one receiver of one peer. */
typedef struct CvgServing
{
	bool		greeted;		/* hello() was called */
	char		node_name[CVG_NAME_LEN];
	char		replica_id[CVG_NAME_LEN];
	uint64		boot_id;
	bool		is_earlier;		/* its release also serves nodes that we refuse */
	CvgSlice	past;			/* as it greeted; lives as long as we do */
	int			member;			/* index of its slot */
	CvgPassedOn passed;
	uint64		kick;			/* as of the last complete response ... */
	int64		head_at;		/* ... and when its end was made */
	int32		verified_origin;	/* ours, when ... */
	int64		verified_seq;	/* ... this own entry was known to be in its history */
	int64		holes_from;		/* own seqs after this, up to ... */
	int64		holes_until;	/* ... this, are all holes */
	bool		responding;		/* a response was begun and not finished */
	bool		streaming;		/* the last call for entries was one of stream(), and has ended well */
	TimestampTz sent_at;		/* last response with entries */
	int64		gap_us;			/* between two of them, as of the last request */
	CvgSent		sent[CVG_SENT_KEPT];	/* the last own entry of each of the latest ones */
	int			next_sent;
	struct HTAB *descriptors;	/* hashes that it has been sent */
} CvgServing;

extern CvgServing cvg_serving;

/*
 * Bytes of a peer: ERROR for what does not decode.  protocol: what the peer speaks; where
 * the bytes do not say that, CVG_PROTOCOL_VERSION.
 */
extern void cvg_report_bad_request(const char *what, CvgStatus status, uint32 protocol);

/*
 * ERROR or FATAL when this database serves nobody at the moment.  await:
 * a manager that is just being replaced is waited for.
 */
extern void cvg_check_serving(CvgDb *db, bool await);

/* ERROR unless converge.hello() was called in this session before the function of that name. */
extern void cvg_check_greeted(const char *function);

/* A peer has another entry of ours than we have under this number: this node was set back. */
extern void cvg_note_fork(CvgDb *db, int32 origin, int64 seq);

/* ERROR if what a peer has of ours says so. */
extern void cvg_check_claim(CvgDb *db, CvgSlice progress);

/* The parts of the spilled entry that was queued last.  They follow it one at a time. */
typedef struct CvgParts
{
	CvgEntryHeader header;
	int32		origin;
	int64		spill_key;
	int64		n;
	int			done;
} CvgParts;

/* Messages that are ready to be sent, in memory that lives as long as the answer. */
typedef struct CvgMessages
{
	MemoryContext mcxt;
	struct HTAB *descriptors;	/* hashes of those that the peer has been sent */
	int64		bytes;			/* of all that were put */
	int			n;
	int			next;			/* to be taken */
	int			max;
	bytea	  **ready;
	CvgParts	parts;
} CvgMessages;

/* A new buffer that has the letter of a message. */
extern CvgBuf cvg_message_begin(CvgMessage letter);

/* Queue a message, and free the buffer. */
extern void cvg_message_put(CvgMessages *m, CvgBuf *buf);

/* What comes next refers to the description of a table: it goes first, once. */
extern void cvg_message_put_descriptor(CvgMessages *m, uint64 hash);

/* Likewise for a row of this table, whose present description need not be stored yet. */
extern void cvg_message_put_described(CvgMessages *m, const CvgRel *rel, uint64 hash);

/* Check and decode an entry of the log; and queue its descriptors, and append it to a message. */
extern void cvg_message_read_entry(const CvgEntryHeader *header, CvgSlice sealed, CvgBody *body);
extern void cvg_message_add_entry(CvgMessages *m, const CvgEntryHeader *header, CvgSlice sealed, const CvgBody *body,
								  CvgBuf *out);

pg_noreturn extern void cvg_report_damaged_entry(const CvgEntryHeader *header, const char *reason);
pg_noreturn extern void cvg_report_missing_part(int part, int64 seq);

#define cvg_message_has_parts(m)	((m)->parts.done < (m)->parts.n)

/* Read the next part from the log, and queue it. */
extern void cvg_message_put_part(CvgMessages *m, Snapshot snapshot);

/* The next one, moved to the caller's memory; NULL if there is none. */
extern bytea *cvg_message_take(CvgMessages *m);

/* The frame of a message in the caller's memory, or the message if it cannot be compressed. */
extern bytea *cvg_message_compress(CvgCompressor *compressor, bytea *message);

/*
 * Fill in the clocks of a snapshot that is sent to the peer, palloc'ed (snapshot.c).  Own entries
 * count up to the watermark.
 */
extern void cvg_snapshot_describe(CvgDb *db, Snapshot snapshot, int64 watermark,
								  CvgJoinStart *start);

#endif							/* CVG_SERVE_SERVE_H */
