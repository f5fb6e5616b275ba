/*-------------------------------------------------------------------------
 *
 * document_pieces.c
 *	  Collaborative text: the pieces of an open document, in a balanced tree.
 *
 * document_open.h describes the exported functions.  A document is a text CRDT, in which deleted
 * characters keep their place.  The *base* is the document as it was opened.  A *piece* is a range
 * of the characters of its *source*: the base, or an insertion made since.  The pieces in order are
 * the text.  A *span* (document_state.h) is a run of consecutive characters of the base that are
 * all deleted or all not.  A character's *number* counts all characters before it, and its
 * *position* only those that are not deleted.
 *
 * The tree is an AVL tree in which the heights of two siblings differ by two at most.  Nodes are
 * never changed, so every operation returns a new root.  Everything is built on one function,
 * cvg_pieces_join(), which takes two trees of any heights and a piece between them (Blelloch,
 * Ferizovic, Sun 2016: Just Join for Parallel Ordered Sets).
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_open.h"

/* Nodes are allocated in blocks, which double in size from the first number to the second. */
#define FIRST_BLOCK		32
#define LARGEST_BLOCK	4096

/* Return memory for one node.  It is freed when the document is closed. */
static CvgDocPiece *
allocate(CvgOpenDoc *o)
{
	if (o->left == 0)
	{
		int			n = o->nblocks < 7 ? FIRST_BLOCK << o->nblocks : LARGEST_BLOCK;
		CvgDocPiece *block = palloc(sizeof(CvgDocPiece) * n);

		*CVG_PUSH(o->blocks, o->nblocks, o->max_blocks) = block;	/* NOLINT: of pointers */
		o->left = n;
		o->spent += sizeof(CvgDocPiece) * n;
	}
	return &o->blocks[o->nblocks - 1][--o->left];
}

/* --- the base ------------------------------------------------------------------ */

/* Return how many characters before the one with this number are not deleted in the base. */
static int64
live_before(const CvgDocOrder *order, int64 number)
{
	const CvgDocSpan *s;

	if (order->nspans == 0)
		return 0;
	s = &order->spans[cvg_doc_span_at(order, number)];
	return s->position + (s->text == NULL ? 0 : Min(number - s->number, s->len));
}

/* Return the number of the character at a position in the text of the base. */
static int64
number_of(const CvgDocOrder *order, int64 position)
{
	const CvgDocSpan *s = &order->spans[cvg_doc_span_with(order, position)];

	return s->number + (position - s->position);
}

/* --- one piece ----------------------------------------------------------------- */

CvgDocPiece
cvg_piece(const CvgOpenDoc *o, int source, int64 from, int64 to, bool dead)
{
	CvgDocPiece p = {.from = from, .to = to, .source = source, .dead = dead};

	Assert(from <= to);
	if (!dead)
		p.live = source == CVG_DOC_BASE ?
			live_before(&o->order, to) - live_before(&o->order, from) : to - from;
	return p;
}

/*
 * Return where to cut a piece, in the terms of p->from: before or "after" its character "index".
 * Deleted characters do not count for the index.
 */
static int64
cut_at(const CvgOpenDoc *o, const CvgDocPiece *p, int64 index, bool after)
{
	int64		number = p->from + index;

	if (p->source == CVG_DOC_BASE)
		number = number_of(&o->order, live_before(&o->order, p->from) + index);
	return number + after;
}

/* --- the tree ------------------------------------------------------------------ */

/* Return the height of a tree, which may be NULL. */
static inline int
height(const CvgDocPiece *p)
{
	return p == NULL ? 0 : p->height;
}

/* Return how many characters of a tree, which may be NULL, are not deleted. */
static inline int64
live(const CvgDocPiece *p)
{
	return p == NULL ? 0 : p->live;
}

/* Return how many characters of the piece itself, without its children, are not deleted. */
static inline int64
own_live(const CvgDocPiece *p)
{
	return p->live - live(p->left) - live(p->right);
}

/* Return a new node with a copy of "piece" and these children, without balancing. */
static const CvgDocPiece *
make_node(CvgOpenDoc *o, const CvgDocPiece *left, const CvgDocPiece *piece,
		  const CvgDocPiece *right)
{
	CvgDocPiece *p = allocate(o);

	*p = *piece;
	p->left = left;
	p->right = right;
	p->live = own_live(piece) + live(left) + live(right);
	p->height = (uint8) (1 + Max(height(left), height(right)));
	return p;
}

/* Return a tree of l, "piece" and r, with a rotation if the heights of l and r differ by three. */
static const CvgDocPiece *
make_balanced(CvgOpenDoc *o, const CvgDocPiece *l, const CvgDocPiece *piece,
			  const CvgDocPiece *r)
{
	if (l != NULL && height(l) > height(r) + 2)
	{
		const CvgDocPiece *inner = l->right;

		if (height(l->left) >= height(inner))
			return make_node(o, l->left, l, make_node(o, inner, piece, r));
		return make_node(o, make_node(o, l->left, l, inner->left), inner,
						 make_node(o, inner->right, piece, r));
	}
	if (r != NULL && height(r) > height(l) + 2)
	{
		const CvgDocPiece *inner = r->left;

		if (height(r->right) >= height(inner))
			return make_node(o, make_node(o, l, piece, inner), r, r->right);
		return make_node(o, make_node(o, l, piece, inner->left), inner,
						 make_node(o, inner->right, r, r->right));
	}
	return make_node(o, l, piece, r);
}

const CvgDocPiece *
cvg_pieces_join(CvgOpenDoc *o, const CvgDocPiece *left, const CvgDocPiece *piece,
				const CvgDocPiece *right)
{
	if (left != NULL && height(left) > height(right) + 2)
		return make_balanced(o, left->left, left,
							 cvg_pieces_join(o, left->right, piece, right));
	if (right != NULL && height(right) > height(left) + 2)
		return make_balanced(o, cvg_pieces_join(o, left, piece, right->left), right,
							 right->right);
	return make_node(o, left, piece, right);
}

const CvgDocPiece *
cvg_pieces_pop(CvgOpenDoc *o, const CvgDocPiece *pieces, CvgDocPiece *last)
{
	Assert(pieces != NULL);
	if (pieces->right != NULL)
		return cvg_pieces_join(o, pieces->left, pieces,
							   cvg_pieces_pop(o, pieces->right, last));
	*last = *pieces;
	last->live = own_live(pieces);
	last->left = NULL;
	return pieces->left;
}

const CvgDocPiece *
cvg_pieces_concat(CvgOpenDoc *o, const CvgDocPiece *left, const CvgDocPiece *right)
{
	CvgDocPiece last;

	if (left == NULL || right == NULL)
		return left == NULL ? right : left;
	left = cvg_pieces_pop(o, left, &last);
	return cvg_pieces_join(o, left, &last, right);
}

void
cvg_pieces_split(CvgOpenDoc *o, const CvgDocPiece *pieces, int64 index, bool after,
				 const CvgDocPiece **left, const CvgDocPiece **right)
{
	int64		before = live(pieces->left);
	int64		own = own_live(pieces);

	Assert(index >= 0 && index < pieces->live);
	if (pieces->left != NULL && index < before)
	{
		cvg_pieces_split(o, pieces->left, index, after, left, right);
		*right = cvg_pieces_join(o, *right, pieces, pieces->right);
	}
	else if (index >= before + own)
	{
		cvg_pieces_split(o, pieces->right, index - before - own, after, left, right);
		*left = cvg_pieces_join(o, pieces->left, pieces, *left);
	}
	else
	{
		int64		cut = cut_at(o, pieces, index - before, after);
		CvgDocPiece a = cvg_piece(o, pieces->source, pieces->from, cut, pieces->dead);
		CvgDocPiece b = cvg_piece(o, pieces->source, cut, pieces->to, pieces->dead);

		/*
		 * In the CRDT's own tree, each character of an insertion is the right child of the one
		 * before; for the base, the reader of has_right looks that up in the document.
		 */
		a.has_right = cut < pieces->to ? a.source != CVG_DOC_BASE : pieces->has_right;
		b.has_right = pieces->has_right;
		*left = cut == pieces->from ? pieces->left :
			cvg_pieces_join(o, pieces->left, &a, NULL);
		*right = cut == pieces->to ? pieces->right :
			cvg_pieces_join(o, NULL, &b, pieces->right);
	}
}

const CvgDocPiece *
cvg_pieces_mark_deleted(CvgOpenDoc *o, const CvgDocPiece *pieces)
{
	CvgDocPiece dead;

	if (live(pieces) == 0)
		return pieces;
	dead = cvg_piece(o, pieces->source, pieces->from, pieces->to, true);
	dead.has_right = pieces->has_right;
	return make_node(o, cvg_pieces_mark_deleted(o, pieces->left), &dead,
					 cvg_pieces_mark_deleted(o, pieces->right));
}
