/*-------------------------------------------------------------------------
 *
 * document_open.h
 *	  Collaborative text: a document that is open, to be edited many times.
 *
 * A document is a text CRDT.  document.h explains it: each character has an id, and *hangs* on
 * another one as its left or right child; a *write* is what one update has inserted, in one or more
 * *hunks* of consecutive characters; and deleted characters keep their place.
 * types/document_type.c keeps a document open across edits.
 *
 * A document is decoded once, when it is opened.  After that the cost of an edit is logarithmic in
 * the number of edits, however long the text is.
 *
 * The *base* is the document as it was opened; only its table of replica ids grows.  Its
 * characters, deleted ones included, are numbered in text order.  A *piece* is a range of them, or
 * of an insertion made since.  The pieces form a balanced tree in text order.  Its nodes never
 * change: an edit copies those on the path to its place.  So a *version* of the text is just a
 * pointer to a tree, and an edit that fails has changed nothing.
 *
 * Memory is only freed when the document is closed.  A caller that keeps one
 * open for long reopens it when cvg_doc_is_used_up() says so.
 *
 *	  document_pieces.c		the tree
 *	  document_open.c		edits and reads
 *	  document_save.c		back to bytes
 *
 * A *span* (CvgDocSpan) is a run of the base's characters that are consecutive in the text and in
 * their write, and are all deleted or all not.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_DOCUMENT_OPEN_H
#define CVG_CORE_CRDT_DOCUMENT_OPEN_H

#include "core/crdt/document.h"
#include "core/crdt/document_state.h"

/* CvgDocPiece.source of characters that are in the base. */
#define CVG_DOC_BASE	(-1)

/*
 * A piece, and a node of the tree: characters that are consecutive in the text and in their source.
 */
typedef struct CvgDocPiece CvgDocPiece;
struct CvgDocPiece
{
	const CvgDocPiece *left;
	const CvgDocPiece *right;
	int64		from;			/* the first character: its number in the base, or its offset in the
								 * insertion */
	int64		to;				/* the one after the last */
	int64		live;			/* characters in the subtree that are not deleted */
	int			source;			/* index of the insertion, or CVG_DOC_BASE */
	uint8		height;			/* of the subtree */
	bool		dead;			/* the characters were deleted since the document was opened */
	bool		has_right;		/* has an insertion become a right child of the last character? */
};

/* Where the last read of a UTF-8 text ended, so that the next need not count from the start. */
typedef struct CvgTextPos
{
	uint32		chars;
	size_t		bytes;
} CvgTextPos;

/* Consecutive characters that were inserted since the document was opened, as part of one write. */
typedef struct CvgDocInsertion
{
	int			replica;		/* index into the ids of the base */
	CvgStamp	stamp;			/* with "replica", identifies the write */
	uint32		offset;			/* of the first character, within the write */
	uint32		len;			/* in characters */
	bool		goes_on;		/* extends the last hunk of a write of the base */
	CvgDocHunk	hunk;			/* otherwise, where it hangs */
	CvgBuf		text;
	CvgTextPos	read;
} CvgDocInsertion;

/* An open document, which all of its versions share. */
typedef struct CvgOpenDoc
{
	CvgSlice	document;		/* its bytes; borrowed */
	CvgDoc		base;
	CvgDocOrder order;			/* the characters of the base in text order */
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
	const CvgDocPiece *pieces;	/* the tree; NULL if there never were any characters */
	CvgStamp	latest;			/* the largest timestamp of any write */
	size_t		most_bytes;		/* upper bound of its size when saved */
} CvgDocVersion;

/*
 * Open a document, and set *v to its first version.  The bytes must be valid, and must live until
 * the document is closed.
 */
extern void cvg_doc_open(CvgOpenDoc *o, CvgSlice document, CvgDocVersion *v);

/* Free an open document and all its versions. */
extern void cvg_doc_close(CvgOpenDoc *o);

/* Have the edits used so much memory that the document should be saved and opened again? */
extern bool cvg_doc_is_used_up(const CvgOpenDoc *o);

/*
 * Insert a text before the character at "position", which counts from 0, and update *v.  "dot"
 * identifies the new write.  With "pens", which may be NULL, the session's previous write may be
 * extended instead.
 *
 * This and the other edits leave *v as it was unless they return CVG_OK.  They fail with
 * CVG_E_SYNTAX for invalid UTF-8, CVG_E_OVERFLOW for a position out of range, CVG_E_LIMIT for too
 * long a text, and CVG_E_BAD_ID or CVG_E_FORBIDDEN for a dot that is invalid or not the latest.  A
 * value that has become too large is only detected when it is saved.
 */
extern CvgStatus cvg_doc_insert(CvgOpenDoc *o, CvgDocVersion *v, CvgDot dot,
								CvgDocumentPens *pens, int64 position, CvgSlice text);

/* Delete up to "len" characters from "position" on, and update *v. */
extern CvgStatus cvg_doc_delete(CvgOpenDoc *o, CvgDocVersion *v, int64 position,
								int64 len);

/*
 * Change the text to "text", by the insertions and deletions that a diff finds, and update *v.
 * "dot" and "pens" are as for cvg_doc_insert().
 */
extern CvgStatus cvg_doc_edit(CvgOpenDoc *o, CvgDocVersion *v, CvgDot dot,
							  CvgDocumentPens *pens, CvgSlice text);

/* Return the length of a version's text, in characters. */
static inline int64
cvg_doc_length(const CvgDocVersion *v)
{
	return v->pieces == NULL ? 0 : v->pieces->live;
}

/* Append the text of a version to "out". */
extern void cvg_doc_read_text(CvgOpenDoc *o, const CvgDocVersion *v, CvgBuf *out);

/* Append a version as a complete CRDT value.  Returns CVG_E_LIMIT if that is too large. */
extern CvgStatus cvg_doc_save(CvgOpenDoc *o, const CvgDocVersion *v, CvgBuf *out);

/*
 * Return the text of the characters from .. to - 1 of an insertion.  It points into the insertion.
 */
extern CvgSlice cvg_doc_inserted(CvgDocInsertion *insertion, uint32 from, uint32 to);

/* --- pieces -------------------------------------------------------------- */

/* Return a piece that is not in a tree yet, for the characters from .. to - 1 of a source. */
extern CvgDocPiece cvg_piece(const CvgOpenDoc *o, int source, int64 from, int64 to,
							 bool dead);

/*
 * Return a balanced tree of "left", then a copy of "piece" without its children, then "right".
 * Either tree may be NULL.
 */
extern const CvgDocPiece *cvg_pieces_join(CvgOpenDoc *o, const CvgDocPiece *left,
										  const CvgDocPiece *piece,
										  const CvgDocPiece *right);

/* Return a balanced tree of "left" followed by "right".  Either may be NULL. */
extern const CvgDocPiece *cvg_pieces_concat(CvgOpenDoc *o, const CvgDocPiece *left,
											const CvgDocPiece *right);

/*
 * Split a tree into *left and *right, before or "after" the character at "index".  Deleted
 * characters do not count for the index, which must be that of an existing character.
 */
extern void cvg_pieces_split(CvgOpenDoc *o, const CvgDocPiece *pieces, int64 index,
							 bool after, const CvgDocPiece **left,
							 const CvgDocPiece **right);

/*
 * Return a tree, which must not be empty, without its last piece.  That piece is copied to *last.
 */
extern const CvgDocPiece *cvg_pieces_pop(CvgOpenDoc *o, const CvgDocPiece *pieces,
										 CvgDocPiece *last);

/* Return a tree with all its characters marked as deleted. */
extern const CvgDocPiece *cvg_pieces_mark_deleted(CvgOpenDoc *o, const CvgDocPiece *pieces);

#endif							/* CVG_CORE_CRDT_DOCUMENT_OPEN_H */
