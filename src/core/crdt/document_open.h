/*-------------------------------------------------------------------------
 *
 * document_open.h
 *	  Collaborative text: a document that is open, to be edited many times.
 *
 * A document is decoded once, when it is opened.  After that an edit costs the
 * logarithm of the number of edits, however long the text is.
 *
 * The document as it was opened, the base, never changes.  Its characters,
 * deleted ones included, are numbered in text order, and a *piece* is a range
 * of them, or of an insertion made since.  The pieces form a balanced tree in
 * text order.  Its nodes never change either: an edit copies those on the path
 * to its place.  So a version of the text is just a pointer to a tree, and an
 * edit that fails has changed nothing.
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
#include "core/crdt/document_order.h"

/* Source of what was there when the document was opened. */
#define CVG_DOC_BASE	(-1)

/* Characters that follow each other in the text and in their source. */
typedef struct CvgDocPiece CvgDocPiece;
struct CvgDocPiece
{
	const CvgDocPiece *left;
	const CvgDocPiece *right;
	int64		from;			/* numbers in the base; offsets in an insertion */
	int64		to;
	int64		live;			/* not deleted, of this and what is below */
	int			source;			/* insertion, or CVG_DOC_BASE */
	uint8		height;
	bool		dead;
	bool		has_right;		/* something hangs on the right of the last one that the base does not have */
};

/* Characters inserted under one dot, side by side. */
typedef struct CvgDocInsertion
{
	int			replica;		/* index into ids */
	CvgStamp	stamp;
	uint32		offset;			/* of the first */
	uint32		len;
	bool		goes_on;		/* in the last hunk of a write of the base */
	CvgDocHunk	hunk;			/* else: where it hangs */
	CvgBuf		text;
	uint32		at;				/* where a reader was last */
	size_t		byte;
} CvgDocInsertion;

typedef struct CvgOpenDoc
{
	CvgSlice	document;		/* borrowed */
	CvgDoc		base;
	CvgDocOrder order;
	CvgSlice   *ids;			/* those of the base, then new ones as they come */
	int			nids;
	int			max_ids;
	CvgDocInsertion *insertions;
	int			ninsertions;
	int			max_insertions;
	CvgDocPiece **blocks;		/* pieces are allocated in blocks */
	int			nblocks;
	int			max_blocks;
	int			left;			/* in the last block */
	size_t		spent;			/* bytes, on pieces and texts */
} CvgOpenDoc;

/* The text after some edits. */
typedef struct CvgDocVersion
{
	const CvgDocPiece *pieces;
	CvgStamp	latest;
	size_t		most_bytes;		/* as a value it is not larger than this */
} CvgDocVersion;

/* The document, which must be valid, and live until it is closed. */
extern void cvg_doc_open(CvgOpenDoc *o, CvgSlice document, CvgDocVersion *v);
extern void cvg_doc_close(CvgOpenDoc *o);

/* Better closed and opened anew? */
extern bool cvg_doc_is_used_up(const CvgOpenDoc *o);

/*
 * Edits; each leaves the version as it was unless it returns CVG_OK.  Failures
 * are those of document.h, but for a value that becomes too large, which is
 * found when it is saved.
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

/* ----------------------------------------------------------------
 *		Pieces
 * ----------------------------------------------------------------
 */

/* Characters of a piece alone that are not deleted. */
static inline int64
cvg_piece_live(const CvgDocPiece *p)
{
	return p->live - (p->left != NULL ? p->left->live : 0) -
		(p->right != NULL ? p->right->live : 0);
}

/* A piece that is nowhere yet. */
extern CvgDocPiece cvg_piece(const CvgOpenDoc *o, int source, int64 from, int64 to,
							 bool dead);

/* What is before and what is behind a piece, with it between them or not. */
extern const CvgDocPiece *cvg_pieces_join(CvgOpenDoc *o, const CvgDocPiece *left,
										  const CvgDocPiece *piece,
										  const CvgDocPiece *right);
extern const CvgDocPiece *cvg_pieces_concat(CvgOpenDoc *o, const CvgDocPiece *left,
											const CvgDocPiece *right);

/* Split before the character at an index, or behind it; deleted ones do not count. */
extern void cvg_pieces_split(CvgOpenDoc *o, const CvgDocPiece *pieces, int64 index,
							 bool behind, const CvgDocPiece **left,
							 const CvgDocPiece **right);

/* Without the last piece, which is given apart. */
extern const CvgDocPiece *cvg_pieces_pop(CvgOpenDoc *o, const CvgDocPiece *pieces,
										 CvgDocPiece *last);
extern const CvgDocPiece *cvg_pieces_first(const CvgDocPiece *pieces);

/* All of them deleted. */
extern const CvgDocPiece *cvg_pieces_kill(CvgOpenDoc *o, const CvgDocPiece *pieces);

/* The span of the base with the character of this number. */
extern int	cvg_doc_span_at(const CvgDocOrder *order, int64 number);

#endif							/* CVG_CORE_CRDT_DOCUMENT_OPEN_H */
