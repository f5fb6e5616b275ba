/*-------------------------------------------------------------------------
 *
 * document_open.h
 *	  Collaborative text: a document that is open, to be edited many times.
 *
 * A document is decoded once, when it is opened.  After that an edit costs the
 * logarithm of the number of edits, however long the text is.
 *
 * The base is the document as it was opened; only its table of replica ids
 * grows.  Its characters, deleted ones included, are numbered in text order, and
 * a *piece* is a range of them, or of an insertion made since.  The pieces form
 * a balanced tree in text order.  Its nodes never change: an edit copies those
 * on the path to its place.  So a version of the text is just a pointer to a
 * tree, and an edit that fails has changed nothing.
 *
 * Memory is only freed when the document is closed.  A caller that keeps one
 * open for long reopens it when cvg_doc_is_used_up() says so.
 *
 *	  document_pieces.c		the tree
 *	  document_open.c		edits and reads
 *	  document_save.c		back to bytes
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_DOCUMENT_OPEN_H
#define CVG_CORE_CRDT_DOCUMENT_OPEN_H

#include "core/crdt/document.h"
#include "core/crdt/document_state.h"

/* CvgDocPiece.source of characters that are in the base. */
#define CVG_DOC_BASE	(-1)

/* Characters that follow each other in the text and in their source. */
typedef struct CvgDocPiece CvgDocPiece;
struct CvgDocPiece
{
	const CvgDocPiece *left;
	const CvgDocPiece *right;
	int64		from;			/* numbers in the base; offsets in an insertion */
	int64		to;
	int64		live;			/* characters in the subtree that are not deleted */
	int			source;			/* insertion, or CVG_DOC_BASE */
	uint8		height;
	bool		dead;
	bool		has_right;		/* has an insertion become a right child of the last character? */
};

/* Where the last read of a text ended, so that the next need not count from the start. */
typedef struct CvgTextPos
{
	uint32		chars;
	size_t		bytes;
} CvgTextPos;

/* Characters inserted under one dot, side by side. */
typedef struct CvgDocInsertion
{
	int			replica;		/* index into the ids of the base */
	CvgStamp	stamp;
	uint32		offset;			/* of the first */
	uint32		len;
	bool		goes_on;		/* extends the last hunk of a write of the base */
	CvgDocHunk	hunk;			/* otherwise, where it hangs */
	CvgBuf		text;
	CvgTextPos	read;
} CvgDocInsertion;

typedef struct CvgOpenDoc
{
	CvgSlice	document;		/* borrowed */
	CvgDoc		base;
	CvgDocOrder order;
	CvgDocInsertion *insertions;
	int			ninsertions;
	int			max_insertions;
	CvgDocPiece **blocks;		/* pieces are allocated in blocks */
	int			nblocks;
	int			max_blocks;
	int			left;			/* free pieces in the last block */
	size_t		spent;			/* bytes used for pieces and texts */
} CvgOpenDoc;

/* The text after some edits. */
typedef struct CvgDocVersion
{
	const CvgDocPiece *pieces;
	CvgStamp	latest;
	size_t		most_bytes;		/* upper bound of its size when saved */
} CvgDocVersion;

/* The document must be valid, and must live until it is closed. */
extern void cvg_doc_open(CvgOpenDoc *o, CvgSlice document, CvgDocVersion *v);
extern void cvg_doc_close(CvgOpenDoc *o);

/* Has it used so much memory that it should be saved and opened again? */
extern bool cvg_doc_is_used_up(const CvgOpenDoc *o);

/*
 * Edits; each leaves the version as it was unless it returns CVG_OK.  Failures
 * are those of document.h, except that a value that has become too large is
 * only detected when it is saved.
 */
extern CvgStatus cvg_doc_insert(CvgOpenDoc *o, CvgDocVersion *v, CvgDot dot,
								CvgDocumentPens *pens, int64 position, CvgSlice text);
extern CvgStatus cvg_doc_delete(CvgOpenDoc *o, CvgDocVersion *v, int64 position,
								int64 len);
extern CvgStatus cvg_doc_edit(CvgOpenDoc *o, CvgDocVersion *v, CvgDot dot,
							  CvgDocumentPens *pens, CvgSlice text);

static inline int64
cvg_doc_length(const CvgDocVersion *v)
{
	return v->pieces == NULL ? 0 : v->pieces->live;
}

extern void cvg_doc_read_text(CvgOpenDoc *o, const CvgDocVersion *v, CvgBuf *out);

/* Append the value: header and body. */
extern CvgStatus cvg_doc_save(CvgOpenDoc *o, const CvgDocVersion *v, CvgBuf *out);

/* Text of a range of an insertion. */
extern CvgSlice cvg_doc_inserted(CvgDocInsertion *insertion, uint32 from, uint32 to);

/* --- pieces -------------------------------------------------------------- */

/* A piece that is not in a tree yet. */
extern CvgDocPiece cvg_piece(const CvgOpenDoc *o, int source, int64 from, int64 to,
							 bool dead);

/* Join two trees, with or without a piece between them. */
extern const CvgDocPiece *cvg_pieces_join(CvgOpenDoc *o, const CvgDocPiece *left,
										  const CvgDocPiece *piece,
										  const CvgDocPiece *right);
extern const CvgDocPiece *cvg_pieces_concat(CvgOpenDoc *o, const CvgDocPiece *left,
											const CvgDocPiece *right);

/* Split before the character at an index, or after it; deleted ones do not count. */
extern void cvg_pieces_split(CvgOpenDoc *o, const CvgDocPiece *pieces, int64 index,
							 bool after, const CvgDocPiece **left,
							 const CvgDocPiece **right);

/* The tree without its last piece, which is copied to *last. */
extern const CvgDocPiece *cvg_pieces_pop(CvgOpenDoc *o, const CvgDocPiece *pieces,
										 CvgDocPiece *last);

/* The tree with all characters deleted. */
extern const CvgDocPiece *cvg_pieces_kill(CvgOpenDoc *o, const CvgDocPiece *pieces);

/* Index of the span that contains the character with this number. */
extern int	cvg_doc_span_at(const CvgDocOrder *order, int64 number);

#endif							/* CVG_CORE_CRDT_DOCUMENT_OPEN_H */
