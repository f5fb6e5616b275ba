/*-------------------------------------------------------------------------
 *
 * twins.c
 *	  Telling one insertion that was made twice from two that only began alike.
 *
 * London and Paris each save a new line "Dose: ".  That may be one save that was retried, so the
 * passages are twins, and the line is shown once.  London adds "5".  Its twin now *leads*, and that
 * of Paris has nothing more, so the text is "Dose: 5".  But Paris has added "20" meanwhile.  When
 * that arrives, its twin has something that the lead lacks, and *parts* from it: the text has
 * "Dose: 5" and "Dose: 20".
 *
 * A writer that has seen both twins states its facts about the lead, so its edits never part them.
 * But the other twin's writer may lag and still do so.  So that twin keeps the words that are
 * corrected, though not the lines that are removed (edit.c).
 *
 * A merge may leave facts cut into pieces, and nothing here may depend on where.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/layout.h"

/* What was done to a passage, and to those that go on from it. */
typedef struct Course
{
	int			origin;			/* the passage from which it goes on; 0 for a root */
	int			first_fact;
	int64		weight;			/* passages and removed items */
	bool		has_values;
	bool		strays;			/* some of this was not done to its lead */
	bool		parts;
	int			first_united;	/* in the earliest twin: 1 plus the first that does not part */
} Course;

/* Order passages by the item that they hang on, and by their writers. */
static int
site_cmp(const CvgPassage *a, const CvgPassage *b)
{
	if (a->parent != b->parent)
		return CVG_SIGN_OF(a->parent, b->parent);
	return a->item != b->item ? CVG_SIGN_OF(a->item, b->item) :
		cvg_slice_cmp(a->dot.replica, b->dot.replica);
}

/* qsort() comparator: order pointers to the passages of a cell in that way, and then by age. */
static int
site_and_age_cmp(const void *pa, const void *pb)
{
	const CvgPassage *a = *(const CvgPassage *const *) pa;
	const CvgPassage *b = *(const CvgPassage *const *) pb;
	int			c = site_cmp(a, b);

	return c != 0 ? c : CVG_SIGN_OF(a, b);
}

/* Return the course of each passage, and a spare one at which the facts end. */
static Course *
trace_courses(const CvgOpenCell *cell)
{
	const CvgPassage *all = cell->passages.at;
	int			n = cell->passages.n;
	Course	   *courses = CVG_ARENA_ARRAY(cell->mem, Course, n);
	const CvgPassage **sorted = CVG_ARENA_ARRAY(cell->mem, const CvgPassage *, n);

	for (int i = 0, k = 0; i < n; i++)
	{
		sorted[i] = &all[i];
		courses[i].origin = Max(all[i].parent, 0);
		for (; k < cell->facts.n && cell->facts.at[k].key == (uint64) i; k++)
		{
			const CvgFact *f = &cell->facts.at[k];

			courses[i].has_values |= f->kind == CVG_FACT_VALUE;
			courses[i].weight += f->kind == CVG_FACT_REMOVED ? f->len : 0;
		}
		courses[i + 1].first_fact = k;
	}
	qsort((void *) sorted, n, sizeof(const CvgPassage *), site_and_age_cmp);
	for (int i = 1; i < n; i++)
	{
		if ((sorted[i]->traits & CVG_PASSAGE_FOLLOWS) && site_cmp(sorted[i - 1], sorted[i]) == 0)
			courses[sorted[i] - all].origin = (int) (sorted[i - 1] - all);
	}
	for (int i = n - 1; i > 0; i--)
	{
		courses[courses[i].origin].weight += 1 + courses[i].weight;
		courses[courses[i].origin].has_values |= courses[i].has_values;
	}
	return courses;
}

static bool
may_part(const CvgLayout *l, int passage)
{
	return (l->cell->passages.at[passage].traits & CVG_PASSAGE_MAY_PART) != 0;
}

static bool
are_twins(const CvgLayout *l, int a, int b)
{
	return a != b && l->laid[a].earliest == l->laid[b].earliest;
}

/* Should a passage lead instead of an earlier twin? */
static bool
takes_lead(const CvgLayout *l, const Course *courses, int passage, int earlier)
{
	const Course *a = &courses[passage];
	const Course *b = &courses[earlier];

	/* all saves of one entry have one lead, or else later edits would go to both writers' */
	if (are_twins(l, a->origin, b->origin) && may_part(l, a->origin))
		return cvg_layout_lead(l, a->origin) == a->origin;

	/* a twin that was taken back must not take the other along */
	return may_part(l, passage) &&
		(a->has_values != b->has_values ? a->has_values : a->weight > b->weight);
}

/* Were items removed from a twin that its lead still has? */
static bool
has_own_removal(const CvgFact *facts, const Course *twin, const Course *lead)
{
	for (int i = twin->first_fact; i < twin[1].first_fact; i++)
	{
		for (int k = lead->first_fact; facts[i].kind == CVG_FACT_REMOVED &&
			 k < lead[1].first_fact && facts[k].kind == CVG_FACT_VALUE; k++)
		{
			if (facts[i].from < facts[k].from + facts[k].len &&
				facts[k].from < facts[i].from + facts[i].len)
				return true;
		}
	}
	return false;
}

/* Find the twins to which something was done that was not done to their leads. */
static void
find_strays(const CvgLayout *l, Course *courses)
{
	for (int i = l->cell->passages.n - 1; i > 0; i--)
	{
		Course	   *own = &courses[i];
		const Course *lead = &courses[cvg_layout_lead(l, i)];

		own->strays = own != lead && (own->strays || has_own_removal(l->cell->facts.at, own, lead));
		courses[own->origin].strays |=
			own->strays || lead->origin != cvg_layout_lead(l, own->origin);
	}
}

/* Are these twins, of which one has parted?  Equal words in two entries are then two as well. */
static bool
have_parted(const CvgLayout *l, const Course *courses, int a, int b)
{
	return Min(a, b) > 0 && are_twins(l, a, b) && (courses[a].parts || courses[b].parts);
}

void
cvg_part_twins(CvgLayout *l)
{
	const CvgPassage *all = l->cell->passages.at;
	int			n = l->cell->passages.n;
	Course	   *courses = trace_courses(l->cell);

	for (int i = 1; i < n; i++)
	{
		if (l->laid[i].earliest != i && takes_lead(l, courses, i, cvg_layout_lead(l, i)))
			l->laid[l->laid[i].earliest].lead = i;
	}
	find_strays(l, courses);
	for (int i = 1; i < n; i++)
	{
		int			lead = l->laid[i].lead = cvg_layout_lead(l, i);

		courses[i].parts = (courses[i].strays && may_part(l, i)) ||
			have_parted(l, courses, courses[i].origin, courses[lead].origin) ||
			have_parted(l, courses, all[i].parent, all[lead].parent);
	}
	for (int i = 0; i < n; i++)
	{
		CvgLaidPassage *laid = &l->laid[i];
		int		   *first = &courses[laid->earliest].first_united;

		if (courses[i].parts)
		{
			laid->parted_from = laid->lead;
			laid->earliest = laid->lead = i;
			continue;
		}
		*first = *first > 0 ? *first : i + 1;
		laid->earliest = *first - 1;
	}
}
