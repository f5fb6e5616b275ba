/*-------------------------------------------------------------------------
 *
 * causal_items.h
 *	  The entries of an orset or rwset, read and written one by one.
 *
 * Body: dotset of the dead; nothing else if there are no elements; else
 *	  varint number of replicas with live dots, their ids ascending (varint
 *	  length, id); varint smallest live stamp; entries in order of elements:
 *	  varint length, bytes, and dots ascending by replica, stamp, kind:
 *	  varint replica * 4 + remove? * 2 + more?, varint stamp - smallest stamp
 *
 * A short element that was added within an hour of the oldest one takes 7
 * bytes more than its text.
 *
 * In memory a dot is a "mark", which names its replica by an index into a list
 * of ids made for the sets at hand, so that comparing marks compares integers.
 * Texts and ids point into the bytes that were read.
 *
 * Runs of unchanged entries are copied at once.  The head comes before the
 * entries but depends on all of them, so the writer guesses it, and writes
 * everything again if the guess was wrong.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_CAUSAL_ITEMS_H
#define CVG_CORE_CRDT_CAUSAL_ITEMS_H

#include "core/crdt/dotset.h"

/* In the code before a stamp. */
#define CVG_MARK_MORE		1
#define CVG_MARK_REMOVE		2
#define CVG_MARK_REPLICA	4	/* factor */

/* Replica ids, ascending. */
typedef struct CvgNames
{
	CvgSlice   *ids;
	int			n;
} CvgNames;

typedef struct CvgMark
{
	CvgStamp	stamp;
	uint32		replica;		/* place in the names */
	bool		remove;
} CvgMark;

/* What stands before the entries. */
typedef struct CvgItemsHead
{
	CvgSlice	dead;
	int			nnames;
	CvgReader	names;
	CvgStamp	base;
} CvgItemsHead;

/* A set being read, at one of its entries, and there at one of its dots. */
typedef struct CvgItems
{
	const CvgNames *names;
	uint32	   *places;			/* of its own ids among the names */
	CvgStamp	base;
	int			nnames;
	CvgReader	r;				/* behind the entry */
	bool		has;			/* is there an entry? */
	CvgSlice	text;
	CvgSlice	bytes;			/* all of the entry */
	bool		has_mark;		/* and a dot of it? */
	CvgMark		mark;
	bool		more;			/* are there others behind it? */
	CvgReader	marks;			/* those */
} CvgItems;

/* A set being written, in order, from its head on. */
typedef struct CvgItemsWriter
{
	const CvgNames *names;		/* a superset of those that it will have */
	CvgStamp	base;			/* no stamp is smaller */
	CvgBuf	   *out;
	size_t		start;
	size_t		entries;		/* where they begin */
	size_t		code;			/* where the last dot does; 0: there is none */
	CvgSlice	text;			/* its element */
	CvgSlice	copied;			/* entries that are as they were, to be written */
	bool	   *used;			/* by name */
	CvgStamp	smallest;
} CvgItemsWriter;

/*
 * The head, or the part of it that is behind the dotset; then elements, each with its dots;
 * cvg_mark_read() returns whether another dot follows.
 */
extern void cvg_items_head(CvgReader *r, CvgItemsHead *head);
extern void cvg_items_names(CvgReader *r, CvgItemsHead *head);
extern bool cvg_item_read(CvgReader *r, CvgSlice *element);
extern bool cvg_mark_read(CvgReader *r, CvgStamp base, CvgMark *mark);

/* The ids of two heads; the second may be NULL. */
extern void cvg_names_join(CvgItemsHead *a, CvgItemsHead *b, CvgNames *names);

/* The entries of a valid set; r stands behind the head.  Begins at the first one. */
extern void cvg_items_begin(CvgItems *it, CvgReader r, CvgItemsHead *head, const CvgNames *names);
extern void cvg_items_next(CvgItems *it);
extern void cvg_items_next_mark(CvgItems *it);

/*
 * Writing.  put appends one dot of an element; copy appends the whole entry that
 * a reader is at, before any of its dots was skipped.
 */
extern void cvg_items_write(CvgItemsWriter *w, const CvgNames *names, CvgStamp base, CvgBuf *out);
extern void cvg_items_put(CvgItemsWriter *w, CvgSlice text, const CvgMark *mark);
extern void cvg_items_copy(CvgItemsWriter *w, const CvgItems *it);
extern void cvg_items_finish(CvgItemsWriter *w);

static inline CvgDot
cvg_mark_dot(const CvgNames *names, const CvgMark *mark)
{
	CvgDot		dot = {names->ids[mark->replica], mark->stamp};

	return dot;
}

static inline bool
cvg_mark_is_dead(const CvgDead *dead, const CvgNames *names, const CvgMark *mark)
{
	return cvg_is_dead(dead, cvg_mark_dot(names, mark));
}

static inline int
cvg_mark_cmp(const CvgMark *a, const CvgMark *b)
{
	if (a->replica != b->replica)
		return a->replica < b->replica ? -1 : 1;
	if (a->stamp != b->stamp)
		return a->stamp < b->stamp ? -1 : 1;
	return (int) a->remove - (int) b->remove;
}

#endif							/* CVG_CORE_CRDT_CAUSAL_ITEMS_H */
