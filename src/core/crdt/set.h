/*-------------------------------------------------------------------------
 *
 * set.h
 *	  Sets of text.
 *
 * The four types differ in what happens to an element that one side adds and
 * the other removes:
 *	gset		only grows
 *	twopset		a removed element never comes back
 *	orset		adding wins
 *	rwset		removing wins
 * The first two are in marked_set.c, the others in causal_set.c.
 *
 * An element is a text without NUL, and elements are sorted by their bytes.
 * A set has one entry for each element that it remembers, present or not.
 * Reading walks the entries and allocates nothing.
 *
 * An update is a list of changes, one per element.  Each change that needs a
 * dot gets its own, so that elements added together can be removed one by one.
 *
 * The text form lists the elements, in any order, then those that are
 * remembered but not present, then the dead dots (dotset.h):
 *	  {apple, "red, green"} removed {pear}
 *	  {apple london@7, "b c" london@8 paris@9} seen {london 3-5}
 * That tells it from an array, which is a plain value (crdt.h).  The two look
 * alike only for a gset, where it does not matter, as nothing is ever removed.
 *
 * Shapiro et al. 2011, section 3.3.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_SET_H
#define CVG_CORE_CRDT_SET_H

#include "core/crdt/crdt.h"

typedef struct CvgSetChange
{
	CvgSlice	element;
	bool		remove;			/* otherwise: add */
} CvgSetChange;

/* What a set type has besides its CvgCrdtOps. */
typedef struct CvgSetOps
{
	bool		add_has_dot;
	bool		remove_has_dot;
	bool		can_remove;

	/* From the start of a body to the first entry; NULL: it is there. */
	void		(*begin) (CvgReader *r);

	/* The next entry: its element, and whether that is present. */
	bool		(*next) (CvgReader *r, CvgSlice *element, bool *present);

	/* cvg_set_change(), after its arguments were checked; appends the body. */
	void		(*change) (CvgSlice set, CvgDot dot, const CvgSetChange *changes,
						   int n, CvgBuf *out);
} CvgSetOps;

/*
 * Elements in order: those present in a set, or a sorted array of them.  A
 * copy of an iterator advances independently.
 */
typedef struct CvgSetIter
{
	const CvgSetOps *ops;		/* NULL: an array */
	CvgReader	reader;
	const CvgSlice *elements;
	int			left;
} CvgSetIter;

extern CvgSetIter cvg_set_iter(CvgSlice set);
extern CvgSetIter cvg_elements_iter(const CvgSlice *elements, int n);
extern bool cvg_set_next(CvgSetIter *it, CvgSlice *element);

extern int	cvg_set_cardinality(CvgSlice set);
extern bool cvg_set_has(CvgSlice set, CvgSlice element);

/* Does a have all, does it have any, of what b has? */
extern bool cvg_set_covers(CvgSetIter a, CvgSetIter b);
extern bool cvg_set_overlaps(CvgSetIter a, CvgSetIter b);

/*
 * Apply changes, which are sorted and have distinct elements.  dot is the first
 * of n with consecutive stamps, one for each change.  It is ignored unless
 * cvg_set_needs_dots().
 *
 * CVG_E_BAD_ID; CVG_E_FORBIDDEN for a stamp that is not larger than all in
 * the set, or a removal from a set that only grows; CVG_E_OVERFLOW beyond
 * the last stamp; CVG_E_LIMIT; CVG_E_MALFORMED for an element with a NUL.
 */
extern CvgStatus cvg_set_change(CvgSlice set, CvgDot dot,
								const CvgSetChange *changes, int n, CvgBuf *out);
extern bool cvg_set_needs_dots(CvgSlice set, const CvgSetChange *changes, int n);

/* Add the elements of "new" that the set lacks, and remove those that "new" lacks. */
extern CvgStatus cvg_set_change_to(CvgSlice set, CvgSetIter new, CvgDotSupply *dots, CvgBuf *out);

/* The functions of CvgCrdtOps that all sets share. */
extern CvgStatus cvg_set_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out);
extern CvgStatus cvg_set_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out);
extern void cvg_set_print_json(CvgSlice value, CvgBuf *out);

#define CVG_SET_OPS \
	.assign = cvg_set_assign, \
	.from_json = cvg_set_from_json, \
	.print_json = cvg_set_print_json

/* For the types: check an element, and that it comes after the previous one. */
extern bool cvg_set_check_element(CvgReader *r, CvgSlice bytes, CvgSlice *previous);

/* For the types: an element of a text form. */
typedef struct CvgScannedElement
{
	CvgSlice	text;
	bool		removed;		/* was in the second list */
	const char *at;				/* place in the text form */
	int			first_dot;		/* its range in CvgScannedSet.dots */
	int			end_dot;
} CvgScannedElement;

/* The dot of an add or a remove. */
typedef struct CvgSetDot
{
	CvgDot		dot;
	bool		remove;
} CvgSetDot;

typedef struct CvgScannedSet
{
	CvgScannedElement *elements;
	int			n;
	int			max;
	CvgSetDot  *dots;
	int			ndots;
	int			max_dots;
	CvgBuf		texts;			/* of all elements, in the order of the text form */
	bool		has_removed;	/* there was a second list */
} CvgScannedSet;

/*
 * Read and sort the elements of a text form.  Returns false if the scanner has
 * failed.  Free the result in any case.
 */
extern bool cvg_set_scan(const CvgSetOps *ops, CvgScanner *s, CvgScannedSet *set);
extern void cvg_set_scan_free(CvgScannedSet *set);

#endif							/* CVG_CORE_CRDT_SET_H */
