/*-------------------------------------------------------------------------
 *
 * document_pieces.c
 *	  Collaborative text: the pieces of an open document, a balanced tree.
 *
 * The heights of two siblings differ by two at most.  Everything is built on one
 * function, join, which takes two trees of any heights and a piece
 * between them (Blelloch, Ferizovic, Sun 2016: Just Join for Parallel Ordered Sets).
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_open.h"

#define FIRST_BLOCK		32
#define LARGEST_BLOCK	4096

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

/* The last span that begins at this character or before it, deleted ones counted or not. */
static inline int
last_span(const CvgDocOrder *order, int64 at, bool deleted_too)
{
	int			low = 0;
	int			high = order->nspans - 1;

	while (low < high)
	{
		int			middle = low + (high - low + 1) / 2;
		const CvgDocSpan *s = &order->spans[middle];

		if ((deleted_too ? s->number : s->position) <= at)
			low = middle;
		else
			high = middle - 1;
	}
	return low;
}

int
cvg_doc_span_at(const CvgDocOrder *order, int64 number)
{
	return last_span(order, number, true);
}

/* How many characters before this one are not deleted in the base? */
static int64
live_before(const CvgDocOrder *order, int64 number)
{
	const CvgDocSpan *s;

	if (order->nspans == 0)
		return 0;
	s = &order->spans[cvg_doc_span_at(order, number)];
	return s->position + (s->text == NULL ? 0 : Min(number - s->number, s->len));
}

/* The number of the character at a position of the text of the base. */
static int64
number_of(const CvgDocOrder *order, int64 position)
{
	/* the last of those that begin there is the one with text */
	const CvgDocSpan *s = &order->spans[last_span(order, position, false)];

	return s->number + (position - s->position);
}

/* --- one piece ----------------------------------------------------------------- */

CvgDocPiece
cvg_piece(const CvgOpenDoc *o, int source, int64 from, int64 to, bool dead)
{
	CvgDocPiece p = {.from = from, .to = to, .source = source, .dead = dead};

	if (!dead)
		p.live = source == CVG_DOC_BASE ?
			live_before(&o->order, to) - live_before(&o->order, from) : to - from;
	return p;
}

/* Where to cut a piece before its character of this index, or after it. */
static int64
cut_at(const CvgOpenDoc *o, const CvgDocPiece *p, int64 index, bool after)
{
	int64		number = p->from + index;

	if (p->source == CVG_DOC_BASE)
		number = number_of(&o->order, live_before(&o->order, p->from) + index);
	return number + after;
}

/* --- the tree ------------------------------------------------------------------ */

static inline int
height(const CvgDocPiece *p)
{
	return p == NULL ? 0 : p->height;
}

static inline int64
live(const CvgDocPiece *p)
{
	return p == NULL ? 0 : p->live;
}

/* Characters of the piece itself that are not deleted. */
static inline int64
own_live(const CvgDocPiece *p)
{
	return p->live - live(p->left) - live(p->right);
}

static const CvgDocPiece *
make(CvgOpenDoc *o, const CvgDocPiece *left, const CvgDocPiece *piece,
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

/* Make a node, and rotate if the heights of its subtrees differ by three. */
static const CvgDocPiece *
make_even(CvgOpenDoc *o, const CvgDocPiece *l, const CvgDocPiece *piece,
		  const CvgDocPiece *r)
{
	if (l != NULL && height(l) > height(r) + 2)
	{
		const CvgDocPiece *inner = l->right;

		if (height(l->left) >= height(inner))
			return make(o, l->left, l, make(o, inner, piece, r));
		return make(o, make(o, l->left, l, inner->left), inner,
					make(o, inner->right, piece, r));
	}
	if (r != NULL && height(r) > height(l) + 2)
	{
		const CvgDocPiece *inner = r->left;

		if (height(r->right) >= height(inner))
			return make(o, make(o, l, piece, inner), r, r->right);
		return make(o, make(o, l, piece, inner->left), inner,
					make(o, inner->right, r, r->right));
	}
	return make(o, l, piece, r);
}

const CvgDocPiece *
cvg_pieces_join(CvgOpenDoc *o, const CvgDocPiece *left, const CvgDocPiece *piece,
				const CvgDocPiece *right)
{
	if (left != NULL && height(left) > height(right) + 2)
		return make_even(o, left->left, left,
						 cvg_pieces_join(o, left->right, piece, right));
	if (right != NULL && height(right) > height(left) + 2)
		return make_even(o, cvg_pieces_join(o, left, piece, right->left), right,
						 right->right);
	return make(o, left, piece, right);
}

const CvgDocPiece *
cvg_pieces_pop(CvgOpenDoc *o, const CvgDocPiece *pieces, CvgDocPiece *last)
{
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

		/* within an insertion each character hangs on the one before */
		a.has_right = cut < pieces->to ? a.source != CVG_DOC_BASE : pieces->has_right;
		b.has_right = pieces->has_right;
		*left = cut == pieces->from ? pieces->left :
			cvg_pieces_join(o, pieces->left, &a, NULL);
		*right = cut == pieces->to ? pieces->right :
			cvg_pieces_join(o, NULL, &b, pieces->right);
	}
}

const CvgDocPiece *
cvg_pieces_kill(CvgOpenDoc *o, const CvgDocPiece *pieces)
{
	CvgDocPiece dead;

	if (live(pieces) == 0)
		return pieces;
	dead = cvg_piece(o, pieces->source, pieces->from, pieces->to, true);
	dead.has_right = pieces->has_right;
	return make(o, cvg_pieces_kill(o, pieces->left), &dead, cvg_pieces_kill(o, pieces->right));
}
