/*-------------------------------------------------------------------------
 *
 * document_overlap.c
 *	  Collaborative text: finding concurrent edits of the same passage.
 *
 * A deletion has no dot.  But a delta has only what its writer has deleted, so a character that is
 * deleted in the document too was deleted twice, by writers who had not seen each other.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/vclock.h"
#include "core/crdt/document.h"
#include "core/crdt/document_state.h"

/* Return the first deleted range of a write that ends after an offset, cut to begin no earlier. */
static CvgDocRange
next_dead(const CvgDoc *doc, const CvgDocWrite *w, uint32 offset)
{
	int			write = cvg_doc_find(doc, w->replica, w->stamp);
	int			low = write < 0 ? 0 : doc->writes[write].dead;
	int			end = write < 0 ? 0 : low + doc->writes[write].ndead;

	for (int high = end; low < high;)
	{
		int			middle = low + (high - low) / 2;

		if (doc->dead[middle].to <= offset)
			low = middle + 1;
		else
			high = middle;
	}
	return low == end ? (CvgDocRange) {PG_UINT32_MAX, PG_UINT32_MAX} :
		(CvgDocRange) {Max(doc->dead[low].from, offset), doc->dead[low].to};
}

/* What has happened between two characters that both sides have left alone. */
typedef struct Passage
{
	bool		is_deleted;		/* in part, by the delta */
	bool		is_deleted_twice;
	bool		has_insertion;
	bool		has_enclosed;	/* an insertion of the document, after such a deletion */
} Passage;

/* Add a deleted span of the write w to a passage; true if that makes it an overlap. */
static bool
add_deleted(Passage *p, const CvgDoc *doc, const CvgDoc *delta, const CvgDocWrite *w,
			const CvgDocSpan *s)
{
	uint32		end = s->from + s->len;

	for (CvgDocRange r = next_dead(delta, w, s->from); r.from < end; r = next_dead(delta, w, r.to))
	{
		if (p->has_enclosed)
			return true;
		p->is_deleted = true;
		p->is_deleted_twice |= next_dead(doc, w, r.from).from < Min(r.to, end);
	}
	return false;
}

/* Walk the merge of a document and a delta, which have the same ids. */
static bool
has_overlap(const CvgDocOrder *merged, const CvgDoc *doc, const CvgDoc *delta, CvgSlice seen)
{
	Passage		p = {0};

	for (const CvgDocSpan *s = merged->spans; s < merged->spans + merged->nspans; s++)
	{
		const CvgDocWrite *w = &merged->doc->writes[s->write];
		CvgSlice	id = doc->ids[w->replica];

		/* a writer that is no node is in no clock */
		bool		is_unseen = id.data[0] != '~' && cvg_vclock_get(seen, id) < w->stamp;

		if (s->text == NULL && add_deleted(&p, doc, delta, w, s))
			return true;
		if (s->text != NULL && !is_unseen && cvg_doc_find(doc, w->replica, w->stamp) >= 0)
			p = (Passage) {0};
		else if (s->text != NULL)
		{
			p.has_insertion = true;
			p.has_enclosed |= is_unseen && p.is_deleted;
		}
		if (p.is_deleted_twice && p.has_insertion)
			return true;
	}
	return false;
}

bool
cvg_document_overlaps(CvgSlice document, CvgSlice delta, CvgSlice seen)
{
	CvgReader	readers[2] = {cvg_crdt_body(document), cvg_crdt_body(delta)};
	CvgDoc		a;
	CvgDoc		b;
	CvgDoc		merged;
	CvgDocOrder order;
	bool		found;

	cvg_doc_read(&readers[0], &a);
	cvg_doc_read(&readers[1], &b);
	cvg_doc_add_ids(&a, b.ids, b.nids);
	cvg_doc_add_ids(&b, a.ids, a.nids);
	cvg_doc_merge(&a, &b, &merged);
	cvg_doc_order(&order, &merged);
	found = has_overlap(&order, &a, &b, seen);
	cvg_doc_order_free(&order);
	cvg_doc_free(&merged);
	cvg_doc_free(&a);
	cvg_doc_free(&b);
	return found;
}
