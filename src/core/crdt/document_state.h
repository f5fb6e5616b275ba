/*-------------------------------------------------------------------------
 *
 * document_state.h
 *	  A decoded document (document.h), and what its files share.
 *
 *	  document.c		state and bytes
 *	  document_merge.c	merge, delta
 *	  document_order.c	order of the text
 *	  document_open.h	updates of an open document
 *	  document_edit.c	reads and updates of a value, and the type's operations
 *	  document_text.c	text form
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_DOCUMENT_STATE_H
#define CVG_CORE_CRDT_DOCUMENT_STATE_H

#include "core/crdt/crdt.h"

/* A write has no more characters than a value has bytes. */
#define CVG_DOC_MAX_CHARS	((uint32) CVG_CRDT_MAX_BYTES)

typedef enum CvgDocPlace
{
	CVG_DOC_START = 0,			/* stored, as is 3 for "typed" */
	CVG_DOC_AFTER = 1,
	CVG_DOC_BEFORE = 2
} CvgDocPlace;

/* Characters inserted side by side, and the one that the first hangs on. */
typedef struct CvgDocHunk
{
	CvgStamp	stamp;			/* parent; 0 at the start */
	uint32		offset;
	int			replica;
	uint32		len;
	CvgDocPlace place;
} CvgDocHunk;

/* Offsets from .. to - 1 of a write. */
typedef struct CvgDocRange
{
	uint32		from;
	uint32		to;
} CvgDocRange;

/* What one update inserted, and which of it is deleted. */
typedef struct CvgDocWrite
{
	CvgStamp	stamp;
	int			replica;		/* index into ids */
	uint32		len;			/* of all hunks */
	int			hunk;			/* first of nhunks, which is 0 if it is not in the value */
	int			nhunks;
	int			dead;			/* first of ndead, which may be beyond len */
	int			ndead;
	CvgSlice	text;			/* of what is not deleted; borrowed */
} CvgDocWrite;

typedef struct CvgDoc
{
	CvgSlice   *ids;			/* ascending; borrowed */
	int			nids;
	CvgDocWrite *writes;		/* ascending by replica, stamp */
	int			nwrites;
	int			max_writes;
	CvgDocHunk *hunks;
	int			nhunks;
	int			max_hunks;
	CvgDocRange *dead;
	int			ndead;
	int			max_dead;
	CvgBuf	   *texts;			/* buffers that texts point into */
	int			ntexts;
	int			max_texts;
} CvgDoc;

extern void cvg_doc_init(CvgDoc *doc);
extern void cvg_doc_free(CvgDoc *doc);

/* Add ids in any order, then sort all of them and renumber the replicas of writes and hunks. */
extern void cvg_doc_add_ids(CvgDoc *doc, const CvgSlice *ids, int n);

/* Hunks and ranges go to the write that was begun last.  Ranges must ascend; those that touch become one. */
extern CvgDocWrite *cvg_doc_begin_write(CvgDoc *doc, int replica, CvgStamp stamp);
extern void cvg_doc_add_hunk(CvgDoc *doc, const CvgDocHunk *hunk);
extern void cvg_doc_add_dead(CvgDoc *doc, uint32 from, uint32 to);

/* An empty buffer whose bytes live as long as the document. */
extern CvgBuf *cvg_doc_add_text(CvgDoc *doc);

/* Read a body; what is wrong goes into the reader's status. */
extern void cvg_doc_read(CvgReader *r, CvgDoc *doc);
extern void cvg_doc_write(const CvgDoc *doc, CvgBuf *out);

/* The two documents must have the same ids. */
extern void cvg_doc_merge(const CvgDoc *a, const CvgDoc *b, CvgDoc *out);
extern void cvg_doc_delta(const CvgDoc *old, const CvgDoc *new, CvgDoc *delta);

/* Index of a write, -1 if there is none. */
extern int	cvg_doc_find(const CvgDoc *doc, int replica, CvgStamp stamp);

static inline int
cvg_doc_write_cmp(const CvgDocWrite *a, const CvgDocWrite *b)
{
	return a->replica != b->replica ? CVG_SIGN_OF(a->replica, b->replica) : CVG_SIGN_OF(a->stamp, b->stamp);
}

/* Does a hunk of a write hang on the end of the write before it? */
extern bool cvg_doc_hunk_follows(const CvgDoc *doc, int write, const CvgDocHunk *hunk);

/* Characters of a write that are not deleted. */
extern uint32 cvg_doc_live(const CvgDoc *doc, const CvgDocWrite *w);

/* Append the text of a write, leaving out these ranges. */
extern void cvg_doc_live_text(const CvgDoc *doc, const CvgDocWrite *w,
							  const CvgDocRange *dead, int ndead, CvgBuf *text);

/* Append the text of the document. */
extern void cvg_doc_plain(const CvgDoc *doc, CvgBuf *out);

/* Functions of CvgCrdtOps. */
extern CvgStamp cvg_doc_latest(CvgReader r);
extern void cvg_doc_print(CvgReader r, CvgBuf *out);
extern void cvg_doc_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out);

/* Bytes of the UTF-8 character that begins with this byte. */
static inline int
cvg_utf8_len(uint8 lead)
{
	return lead < 0x80 ? 1 : (lead < 0xe0 ? 2 : (lead < 0xf0 ? 3 : 4));
}

/* Number of characters, -1 if it is not UTF-8 or contains a NUL. */
extern int64 cvg_utf8_count(CvgSlice s);

/* Are the eight bytes from p on ASCII, and none of them NUL? */
static inline bool
cvg_is_ascii_word(const uint8 *p)
{
	uint64		word;

	memcpy(&word, p, sizeof(word));
	return ((word | (word - UINT64CONST(0x0101010101010101))) & UINT64CONST(0x8080808080808080)) == 0;
}

/* Skip a number of characters of valid text. */
static inline const uint8 *
cvg_utf8_skip(const uint8 *p, uint32 chars)
{
	while (chars > 0)
	{
		bool		word = chars >= 8 && cvg_is_ascii_word(p);

		p += word ? 8 : cvg_utf8_len(*p);
		chars -= word ? 8 : 1;
	}
	return p;
}

/* A place among the characters of a write; it only moves forward. */
typedef struct CvgDocCursor
{
	const uint8 *text;
	const CvgDocRange *dead;	/* the ranges not passed yet */
	int			ndead;
	uint32		at;
	bool		ascii;
} CvgDocCursor;

static inline CvgDocCursor
cvg_doc_cursor(const CvgDoc *doc, const CvgDocWrite *w)
{
	return (CvgDocCursor) {w->text.data, doc->dead + w->dead, w->ndead, 0, w->text.len == cvg_doc_live(doc, w)};
}

/* Pass characters before offset "to" that are all deleted or all not.  Returns their text, or NULL data. */
static inline CvgSlice
cvg_doc_next_run(CvgDocCursor *c, uint32 to)
{
	const uint8 *start = c->text;

	if (c->ndead > 0 && c->dead->from <= c->at)
	{
		c->at = Min(c->dead->to, to);
		if (c->at == c->dead->to)
		{
			c->dead++;
			c->ndead--;
		}
		return cvg_slice(NULL, 0);
	}
	if (c->ndead > 0)
		to = Min(c->dead->from, to);
	c->text = c->ascii ? start + (to - c->at) : cvg_utf8_skip(start, to - c->at);
	c->at = to;
	return cvg_slice(start, c->text - start);
}

/* --- the order of the text ----------------------------------------------- */

/* A hunk in the walk. */
typedef struct CvgDocNode
{
	CvgDocCursor chars;			/* at the first one not walked yet */
	int			write;
	int			next;			/* hunk that continues this one, or -1 */
	uint32		start;			/* offset of its first character */
	int			child;			/* first child not walked yet */
} CvgDocNode;

/* A hunk that hangs on another one, or on the start (hunk -1). */
typedef struct CvgDocChild
{
	CvgStamp	stamp;			/* these three: id of the child */
	int			replica;
	uint32		start;
	int			hunk;			/* parent */
	uint32		offset;
	bool		after;
	int			child;
} CvgDocChild;

/* Characters that follow each other in the text and in their write. */
typedef struct CvgDocSpan
{
	const uint8 *text;			/* NULL if deleted */
	uint32		nbytes;
	uint32		from;
	uint32		len;
	int			write;
	int64		number;			/* characters before it */
	int64		position;		/* of those, the ones that are not deleted */
} CvgDocSpan;

/* To walk the rest of a hunk, or only its next character. */
typedef struct CvgDocTask
{
	int			hunk;
	bool		single;
} CvgDocTask;

typedef struct CvgDocOrder
{
	const CvgDoc *doc;
	CvgDocNode *nodes;			/* by hunk */
	CvgDocChild *children;		/* by parent, side, id */
	int			nchildren;
	CvgDocSpan *spans;			/* the text, with what is deleted */
	int			nspans;
	int			max_spans;
	CvgDocTask *stack;
	int			depth;
	int			max_depth;
	int64		total;			/* characters */
	int64		length;			/* of what is not deleted */
} CvgDocOrder;

/* The document must outlive its order.  Hunks whose parent is missing are left out. */
extern void cvg_doc_order(CvgDocOrder *o, const CvgDoc *doc);
extern void cvg_doc_order_free(CvgDocOrder *o);

/* Does anything hang on the right of this character of a write? */
extern bool cvg_doc_has_right_child(const CvgDocOrder *o, const CvgDocWrite *w,
									uint32 offset);

/* Return the index in o->spans of the span with the character at this position of the text. */
extern int	cvg_doc_span_with(const CvgDocOrder *o, int64 position);

/* Return the index in o->spans of the span that contains the character with this number. */
extern int	cvg_doc_span_at(const CvgDocOrder *o, int64 number);

/* Return a hunk, without a length, for text that is inserted at this position. */
extern CvgDocHunk cvg_doc_place_at(const CvgDocOrder *o, int64 position);

#endif							/* CVG_CORE_CRDT_DOCUMENT_STATE_H */
