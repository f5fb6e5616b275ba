/*-------------------------------------------------------------------------
 *
 * wire.h
 *	  Messages between two nodes.  They travel as bytea arguments and result
 *	  rows of converge.hello(), converge.follow(), converge.fetch() and
 *	  converge.versions(), in libpq's binary format.
 *
 * hello:     both sides say who they are; see CvgHello.
 * pull:      request (CvgRequest) -> rows, each one message:
 *	  'D' descriptor   bytes | u32 seal: their XXH32
 *	  'E' entries      (entry header | slice body)*
 *	  'P' part         entry header | varint part | bytes: of the spilled entry
 *	                   that is the last of the 'E' before it, in order; only
 *	                   if the request wants them
 *	  'H' head         CvgHead; always the last row, and the only row with it
 * An answer may stop between any two entries.  The next request says where to continue, so the
 * server remembers only which descriptors and reports it has sent on this connection.
 *
 * follow:    u8 version | request as for pull -> a series of answers as for pull
 *	  'G' goes on      CvgHead, in place of 'H': another answer follows
 * Later entries are sent without a further request, until the server wants to know how far the
 * requester is.
 *
 * In these two, a spilled entry ends an answer.  At first it comes without its parts, which would
 * be sent in vain if the requester cannot apply it yet.
 *
 * stream:    u8 version | u8 flags | varint heard | varint window | if it restarts, what each slot
 *	  holds (parts.h) | request as for pull -> answers as for follow, until the next call arrives
 * All calls of a connection are one stream (flight.h): each goes on where the last one ended, and
 * 'H' only asks for the next request.  A spilled entry comes after its parts, which are in 'Q'
 * messages.  Any message may be compressed (core/base/compress.h).  If the greetings show that both
 * nodes can, requests and heads have the brief form instead (brief.h).
 *
 * Entries, their headers, parts and descriptors have seals, so damage is noticed.  Greetings,
 * requests, heads and fetched rows have none: their form is checked, and for the rest we rely on
 * the connection.
 *
 * A request acknowledges: what its progress covers is durable at the sender.  Its position
 * acknowledges nothing, and may be ahead of that, so a requester can ask for more while it applies
 * what it has.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_WIRE_H
#define CVG_CORE_LOG_WIRE_H

#include "core/log/entry.h"
#include "core/log/parts.h"

#define CVG_PROTOCOL_VERSION	1

/* Sizes refused by decoders: a hostile count must not become an allocation. */
#define CVG_MAX_REPORTS			1024

/* The greeting, which both sides send. */
typedef struct CvgHello
{
	uint32		protocol;
	CvgSlice	node_name;
	CvgSlice	replica_id;
	uint64		boot_id;		/* random per server start and database */
	CvgStamp	now;			/* wall clock of the sender */
	int64		last_seq;		/* of its own origin, 0 if none */
	CvgSlice	progress;		/* vclock of seqs */
	CvgSlice	past;			/* vclock of seqs: of its former selves, it brings what they
								 * wrote up to here; see core/log/incarnation.h */
	CvgSlice	version;		/* extension version, for people */
} CvgHello;

/*
 * What one member said of itself: how far it is, and up to where its own
 * writes are complete.  Reports are gossiped: any node passes on the latest
 * one (largest generation) that it has of each member.
 */
typedef struct CvgReport
{
	CvgSlice	node_name;
	CvgSlice	replica_id;
	int64		generation;		/* stamp at which it was made; orders reports */
	int64		last_seq;		/* own seqs taken so far, committed or not */
	CvgSlice	progress;		/* durable: vclock of seqs */
	CvgSlice	horizon;		/* durable: vclock of stamps, own origin included */
	uint64		obituaries;		/* sum of hashes of the obituaries it knows */
	uint8		flags;

	/* only in the brief form */
	bool		same_clocks;	/* for the encoder: both are as in the member's last report */
	bool		dated;			/* it was made no earlier than ... */
	int64		made;			/* ... so many microseconds after the recipient sent what this
								 * message follows: a request, or the head that is acknowledged */
} CvgReport;

/* The first byte of each row of an answer: what follows. */
typedef enum CvgMessage
{
	CVG_MESSAGE_DESCRIPTOR = 'D',
	CVG_MESSAGE_ENTRIES = 'E',
	CVG_MESSAGE_PART = 'P',
	CVG_MESSAGE_HEAD = 'H',
	CVG_MESSAGE_GOES_ON = 'G',	/* a head, too */
	CVG_MESSAGE_TABLE = 'T',	/* from here on, only in converge.snapshot() */
	CVG_MESSAGE_START = 'S',
	CVG_MESSAGE_ROWS = 'R',
	CVG_MESSAGE_END = 'Z'
} CvgMessage;

static inline bool
cvg_is_head(CvgSlice message)
{
	return message.len > 0 &&
		(message.data[0] == CVG_MESSAGE_HEAD || message.data[0] == CVG_MESSAGE_GOES_ON);
}

#define CVG_REPORT_FORGOTTEN	0x01	/* member was removed; the report is its obituary */
#define CVG_REPORT_PARTIAL		0x02	/* a node that passed it on left out origins unknown to
										 * it */
#define CVG_REPORT_FLAGS		(CVG_REPORT_FORGOTTEN | CVG_REPORT_PARTIAL)

typedef enum CvgWant
{
	CVG_WANT_OWN = 0,			/* the server's own origin only */
	CVG_WANT_EXCEPT = 1			/* all origins but those listed and the requester's own */
} CvgWant;

typedef struct CvgRequest
{
	uint32		protocol;
	CvgSlice	replica_id;		/* of the requester */
	uint64		boot_id;
	CvgWant		want;
	int			nexcept;
	CvgSlice   *except;			/* replica ids; palloc'ed by decode */
	int64		max_bytes;		/* soft limit of one response */
	int			wait_ms;		/* long poll at most that long */
	CvgSlice	progress;		/* vclock of seqs; durable */
	CvgSlice	position;		/* vclock of seqs received; where it exceeds progress, go on after
								 * it */
	CvgSlice	parts;			/* vclock of seqs: of these spilled entries the parts are wanted */
	CvgStamp	anchor_stamp;	/* of the server's own entry at progress, 0 unknown: same
								 * history? */
	int			nreports;
	CvgReport  *reports;		/* the requester's own first; palloc'ed by decode */

	/* only in a stream */
	bool		restart;		/* send all that progress does not cover, even if it was sent */
	bool		compress;
	int64		heard;			/* answers that have arrived on this connection */
	int64		window;			/* bytes that may be in flight */
	CvgHeldParts held[CVG_PART_SLOTS];	/* if it restarts */
	int64		sent;			/* in the brief form: bytes of the requester's calls ... */
	int64		received;		/* ... and of their results, since its last request */
} CvgRequest;

typedef struct CvgHead
{
	CvgStamp	now;
	bool		more;			/* stopped at a limit: ask again at once */
	bool		goes_on;		/* of follow: another answer comes without a request */
	CvgSlice	progress;		/* what the server has, own origin included */
	int			nreports;
	CvgReport  *reports;		/* the server's own first */
} CvgHead;

/* A clock as a field of a message; the reader validates it. */
extern void cvg_put_clock(CvgBuf *out, CvgSlice clock);
extern CvgSlice cvg_get_clock(CvgReader *r);

extern void cvg_hello_encode(const CvgHello *hello, CvgBuf *out);
extern CvgStatus cvg_hello_decode(CvgSlice bytes, CvgHello *hello, CvgError *err);

extern void cvg_request_encode(const CvgRequest *req, CvgBuf *out);
extern CvgStatus cvg_request_decode(CvgSlice bytes, CvgRequest *req, CvgError *err);

extern void cvg_follow_encode(const CvgRequest *req, CvgBuf *out);
extern CvgStatus cvg_follow_decode(CvgSlice bytes, CvgRequest *req, CvgError *err);

extern void cvg_stream_encode(const CvgRequest *req, CvgBuf *out);
extern CvgStatus cvg_stream_decode(CvgSlice bytes, CvgRequest *req, CvgError *err);

extern void cvg_head_encode(const CvgHead *head, CvgBuf *out);	/* with its letter */
extern CvgStatus cvg_head_decode(CvgSlice bytes, CvgHead *head, CvgError *err);

extern void cvg_entry_header_encode(const CvgEntryHeader *h, CvgBuf *out);
extern CvgStatus cvg_entry_header_decode(CvgReader *r, CvgEntryHeader *h);

/* Next entry of an 'E' message (reader past the tag).  false at the end or on error. */
extern bool cvg_entries_next(CvgReader *r, CvgEntryHeader *h, CvgSlice *body);

extern void cvg_report_encode(const CvgReport *report, CvgBuf *out);
extern CvgStatus cvg_report_decode(CvgReader *r, CvgReport *report);

/*
 * fetch: the whole state of one row.  Request: u8 version | slice schema |
 * slice table | slice key bytes.  Answer: u8 version | u8 found (0 absent,
 * 1 live, 2 tombstone) | slice state | slice image | slice descriptor |
 * slice stable.  What the peer's stable clock covers counts as absent there,
 * so the answer may be without a tombstone that the asker still has.
 */
typedef struct CvgFetchRequest
{
	CvgSlice	schema;
	CvgSlice	table;
	CvgSlice	key;			/* key values as in a change; birth bytes if keyless */
} CvgFetchRequest;

typedef struct CvgFetchAnswer
{
	int			found;
	CvgSlice	state;
	CvgSlice	image;
	CvgSlice	descriptor;
	CvgSlice	stable;			/* vclock of stamps */
} CvgFetchAnswer;

/*
 * versions: who runs what.  Request and answer are the same: u8 version |
 * varint n | (slice node name | varint release | varint stamp)*.  A release is a
 * number (CVG_RELEASE); 0 is one from before this message.  The stamp says when
 * that was found out; the latest counts.
 */
#define CVG_RELEASE(major, minor, patch)	((major) * 1000000 + (minor) * 1000 + (patch))

typedef struct CvgRuns
{
	CvgSlice	node_name;
	int			release;
	CvgStamp	stamp;
} CvgRuns;

/* "1.2.3" as a number, -1 if it is none. */
extern int	cvg_release_parse(const char *text);

extern void cvg_versions_encode(const CvgRuns *runs, int n, CvgBuf *out);
extern CvgStatus cvg_versions_decode(CvgSlice bytes, CvgRuns **runs, int *n, CvgError *err);

/*
 * snapshot: the replicated tables, for a node that joins.  Request: u8 version | u8 1 | varint 0.
 * The answer has 'T' and 'Z' of these messages, which copies use too (core/copy/bulk_copy.h):
 *	  'T' table		   slice schema | slice table | slice key index | u8 granularity |
 *					   u8 on_delete | slice history | slice unused
 *	  'S' start		   varint last_seq | u64 latest | clock progress | clock stamps |
 *					   clock horizon | clock floor | clock stable
 *	  'D' descriptor   as in pull
 *	  'R' rows		   u64 descriptor | inserts, with the present state of each row
 *	  'E', 'P'		   entries that not all members have, as in pull
 *	  'Z' end		   varint messages before it
 */

typedef struct CvgJoinStart
{
	int64		last_seq;		/* of the peer, as the rows show it; later than its progress */
	CvgStamp	latest;			/* no stamp in the rows is larger */
	CvgSlice	progress;		/* vclock of seqs that the rows contain, */
	CvgSlice	stamps;			/* the stamps of these entries, */
	CvgSlice	horizon;		/* and their horizons */
	CvgSlice	floor;			/* vclock of seqs: the entries after them come along */
	CvgSlice	stable;
} CvgJoinStart;

typedef struct CvgJoinTable
{
	CvgSlice	schema;
	CvgSlice	table;
	CvgSlice	key_index;		/* empty: the table has no key */
	int			granularity;
	int			on_delete;
	CvgSlice	history;		/* what it was: schema/history/history.c */
} CvgJoinTable;

extern void cvg_join_request_encode(CvgBuf *out);
extern CvgStatus cvg_join_request_decode(CvgSlice bytes, CvgError *err);
extern void cvg_join_start_encode(const CvgJoinStart *start, CvgBuf *out);	/* with their letters */
extern CvgStatus cvg_join_start_decode(CvgSlice bytes, CvgJoinStart *start, CvgError *err);
extern void cvg_join_table_encode(const CvgJoinTable *table, CvgBuf *out);
extern CvgStatus cvg_join_table_decode(CvgSlice bytes, CvgJoinTable *table, CvgError *err);

extern void cvg_fetch_request_encode(const CvgFetchRequest *req, CvgBuf *out);
extern CvgStatus cvg_fetch_request_decode(CvgSlice bytes, CvgFetchRequest *req, CvgError *err);
extern void cvg_fetch_answer_encode(const CvgFetchAnswer *ans, CvgBuf *out);
extern CvgStatus cvg_fetch_answer_decode(CvgSlice bytes, CvgFetchAnswer *ans, CvgError *err);

/*
 * Questions to converge.holds(): the first byte of a request and of its answer.  The request goes
 * on with the schema and name of each table, and the answer with what there is to say of each.
 */
#define CVG_ASK_ROWS		1	/* which rows does it have? */
#define CVG_ASK_PAST		2	/* what has it been? */
#define CVG_ASK_LIFE		3	/* is it replicated, and if not, since when? */
#define CVG_ASK_KEY			4	/* what identifies its rows? */
#define CVG_ASK_ROWS_NOW	5	/* as the first, but with a stamp first: later writes there get
								 * later ones */
#define CVG_ASK_RUNS		6	/* which migrations are in it?  See schema/send/ask_peers.c */
#define CVG_ASK_BARRIERS	7	/* which have had key barriers?  See schema/notes/backlog_holds.c */

/* Answers to CVG_ASK_LIFE: a stamp, or one of these. */
#define CVG_LIFE_UNKNOWN	INT64CONST(0)
#define CVG_LIFE_REPLICATED	PG_INT64_MAX

#endif							/* CVG_CORE_LOG_WIRE_H */
