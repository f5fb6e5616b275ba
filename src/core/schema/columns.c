/*-------------------------------------------------------------------------
 *
 * columns.c
 *	  Matching the columns of another definition of a table to ours.
 *
 * columns.h explains records and numbers, and describes the exported functions.
 *
 * Records with number 0 are from before 0.3.0, or from a group with such members.  Descriptors of
 * that time have no numbers either, so such a record also matches number 1, which is never written.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/columns.h"
#include "core/schema/tables.h"

/*
 * Was the column already dropped when the table was restored from a dump?  Such a column is
 * recorded with an impossible attnum.
 */
#define IS_GONE(attnum)		((attnum) > 1600)

/* Return a column's earliest record with this name, or with any name if "name" is NULL; or NULL. */
static const CvgPastColumn *
first_named(const CvgPastColumn *past, int npast, int attnum, const CvgSlice *name)
{
	const CvgPastColumn *first = NULL;

	for (int i = 0; i < npast; i++)
	{
		if (past[i].attnum == attnum && (name == NULL || cvg_slice_eq(past[i].name, *name)) &&
			(first == NULL || past[i].since < first->since))
			first = &past[i];
	}
	return first;
}

const CvgPastColumn *
cvg_past_first(const CvgPastColumn *past, int npast, int attnum)
{
	return first_named(past, npast, attnum, NULL);
}

const CvgPastColumn *
cvg_past_last(const CvgPastColumn *past, int npast, int attnum)
{
	const CvgPastColumn *last = NULL;

	for (int i = 0; i < npast; i++)
	{
		if (past[i].attnum == attnum && (last == NULL || last->since < past[i].since))
			last = &past[i];
	}
	return last;
}

const CvgPastColumn *
cvg_past_next(const CvgPastColumn *past, int npast, const CvgPastColumn *after)
{
	const CvgPastColumn *next = NULL;

	for (int i = 0; i < npast; i++)
	{
		if (past[i].attnum == after->attnum && past[i].since > after->since &&
			(next == NULL || past[i].since < next->since))
			next = &past[i];
	}
	return next;
}

CvgStamp
cvg_past_began(const CvgPastColumn *past, int npast)
{
	CvgStamp	began = PG_INT64_MAX;

	for (int i = 0; i < npast; i++)
		began = Min(began, past[i].since);
	return began;
}

/* ----------------------------------------------------------------
 *		Numbers
 * ----------------------------------------------------------------
 */

/* Does record a come before record b, for the purpose of numbering columns of the same name? */
static bool
is_before(const CvgPastColumn *a, const CvgPastColumn *b)
{
	if (a->since != b->since)
		return a->since < b->since;
	if (IS_GONE(a->attnum) != IS_GONE(b->attnum))
		return IS_GONE(a->attnum);
	return a->attnum < b->attnum;
}

/*
 * Return the number of a record's column.  If the record has none, count the columns that had the
 * name earlier.
 */
static int
past_number(const CvgPastColumn *past, int npast, const CvgPastColumn *column)
{
	const CvgPastColumn *first;
	int			number = 1;

	if (column->number > 0)
		return column->number;
	first = first_named(past, npast, column->attnum, &column->name);
	for (int i = 0; i < npast; i++)
	{
		if (past[i].attnum != column->attnum && cvg_slice_eq(past[i].name, column->name) &&
			&past[i] == first_named(past, npast, past[i].attnum, &column->name) &&
			is_before(&past[i], first))
			number++;
	}
	return number;
}

int
cvg_past_next_number(const CvgPastColumn *past, int npast, int attnum, CvgSlice name, bool anew)
{
	const CvgPastColumn *own = NULL;
	int			last = 0;

	for (int i = 0; i < npast; i++)
	{
		int			number;

		if (!cvg_slice_eq(past[i].name, name))
			continue;
		number = past_number(past, npast, &past[i]);
		last = Max(last, number);
		if (past[i].attnum == attnum && (own == NULL || own->since < past[i].since))
			own = &past[i];
	}
	/* its values may have been recomputed while it had another name */
	for (int i = 0; i < npast && own != NULL; i++)
		anew |= past[i].attnum == attnum && past[i].derived != NULL && past[i].since > own->since;
	return own != NULL && !anew ? past_number(past, npast, own) : last + 1;
}

uint32
cvg_past_unit(const CvgPastColumn *past, int npast, int attnum, CvgSlice name)
{
	int			number = cvg_past_next_number(past, npast, attnum, name, false);
	const CvgPastColumn *last = cvg_past_last(past, npast, attnum);

	if (number == 1 || (last != NULL && last->number == 0 && cvg_slice_eq(last->name, name)))
		return cvg_unit_id(name);
	return cvg_unit_id(cvg_numbered_name(name, number));
}

/* ----------------------------------------------------------------
 *		Types
 * ----------------------------------------------------------------
 */

CvgSlice
cvg_type_bare(CvgSlice type_name)
{
	bool		quoted = false;

	for (size_t i = 0; i < type_name.len; i++)
	{
		if (type_name.data[i] == '"')
			quoted = !quoted;
		else if (!quoted && memchr("=({", type_name.data[i], 3) != NULL)
			return cvg_slice(type_name.data, i);
	}
	return type_name;
}

CvgSlice
cvg_type_base(CvgSlice type_name)
{
	size_t		len = cvg_type_bare(type_name).len;

	return len < type_name.len && type_name.data[len] == '=' ?
		cvg_slice(type_name.data + len + 1, type_name.len - len - 1) : type_name;
}

bool
cvg_type_same(CvgSlice a, CvgSlice b)
{
	CvgSlice	bare_a;
	CvgSlice	bare_b;

	if (cvg_slice_eq(a, b))
		return true;
	bare_a = cvg_type_bare(a);
	bare_b = cvg_type_bare(b);

	/*
	 * A bare name matches one with details.  That does not hold for an enum, which has details only
	 * if labels were reused.
	 */
	if (bare_a.len < a.len && bare_b.len < b.len)
		return false;
	if ((bare_a.len < a.len && a.data[bare_a.len] == '{') ||
		(bare_b.len < b.len && b.data[bare_b.len] == '{'))
		return false;
	return cvg_slice_eq(bare_a, bare_b);
}

/* ----------------------------------------------------------------
 *		Matching definitions
 * ----------------------------------------------------------------
 */

/* A table's history, prepared for looking at the table as it was at one moment (set_moment()). */
typedef struct Past
{
	const CvgPastColumn *records;
	int			n;
	int		   *number;			/* by record: the number of its column */
	int		   *same;			/* by record: index of the first record of the same column */
	const CvgPastColumn **valid;	/* by that index: the column's record at the moment, or NULL */
	int			nvalid;			/* number of columns that existed at the moment */
} Past;

/* Set p->valid and p->nvalid to the columns as they were at the time "at". */
static void
set_moment(Past *p, CvgStamp at)
{
	memset(p->valid, 0, sizeof(CvgPastColumn *) * (p->n + 1));
	p->nvalid = 0;
	for (int i = 0; i < p->n; i++)
	{
		const CvgPastColumn **valid = &p->valid[p->same[i]];

		if (p->records[i].since <= at && (*valid == NULL || (*valid)->since < p->records[i].since))
			*valid = &p->records[i];
	}
	for (int i = 0; i < p->n; i++)
		p->nvalid += p->valid[i] != NULL && p->valid[i]->name.len > 0;
}

/* Does our record "column" have the name and number of the other definition's column "theirs"? */
static bool
has_name_and_number(const Past *p, const CvgPastColumn *column, const CvgColumn *theirs)
{
	return cvg_slice_eq(column->name, theirs->name) &&
		(p->number[column - p->records] == theirs->number ||
		 (column->number == 0 && theirs->number == 1));
}

/*
 * Did the table have exactly the columns of "theirs" at the moment that was set?  If so, then[] has
 * our record for each of them; otherwise its contents are undefined.
 */
static bool
matches_definition(const Past *p, const CvgDescriptor *theirs, const CvgPastColumn **then)
{
	if (p->nvalid != theirs->ncolumns)
		return false;
	for (int i = 0; i < theirs->ncolumns; i++)
	{
		then[i] = NULL;
		for (int j = 0; j < p->n && then[i] == NULL; j++)
		{
			if (p->valid[j] != NULL && has_name_and_number(p, p->valid[j], &theirs->columns[i]) &&
				cvg_type_same(p->valid[j]->type_name, theirs->columns[i].type_name))
				then[i] = p->valid[j];
		}
		if (then[i] == NULL)
			return false;
	}
	return true;
}

/*
 * Return our record with the name and number of their column, or NULL.  Among several, prefer one
 * with the same type, and then the latest.
 */
static const CvgPastColumn *
find_column(const Past *p, const CvgColumn *theirs)
{
	const CvgPastColumn *found = NULL;
	bool		found_typed = false;

	for (int i = 0; i < p->n; i++)
	{
		const CvgPastColumn *column = &p->records[i];
		bool		typed = cvg_type_same(column->type_name, theirs->type_name);

		if (!has_name_and_number(p, column, theirs) ||
			(found != NULL && (typed != found_typed ? found_typed : column->since <= found->since)))
			continue;
		found = column;
		found_typed = typed;
	}
	return found;
}

/* Build a Past from a table's records.  Free it with free_past(). */
static Past
prepare_past(const CvgPastColumn *past, int npast)
{
	Past		p = {.records = past,.n = npast};

	p.number = palloc(sizeof(int) * (npast + 1));
	p.same = palloc0(sizeof(int) * (npast + 1));
	p.valid = palloc(sizeof(CvgPastColumn *) * (npast + 1));
	for (int i = 0; i < npast; i++)
	{
		p.number[i] = past_number(past, npast, &past[i]);
		while (past[p.same[i]].attnum != past[i].attnum)
			p.same[i]++;
	}
	return p;
}

/* Free the arrays of a Past. */
static void
free_past(Past *p)
{
	pfree(p->number);
	pfree(p->same);
	pfree(p->valid);
}

/*
 * Search backwards in time for a moment at which our table had exactly the definition "theirs".  If
 * there is one, return true with our records of that moment in then[].
 */
static bool
find_moment(Past *p, const CvgDescriptor *theirs, const CvgPastColumn **then)
{
	CvgStamp	at = PG_INT64_MAX;
	bool		equal = false;

	while (at > 0 && !equal)
	{
		CvgStamp	before = 0;

		set_moment(p, at);
		equal = matches_definition(p, theirs, then);
		/* go back to just before the latest change */
		for (int i = 0; i < p->n; i++)
		{
			if (p->records[i].since <= at && p->records[i].since > before)
				before = p->records[i].since;
		}
		at = before - 1;
	}
	return equal;
}

/*
 * If "theirs" has no number above 1, match it again by names and types alone, and overwrite then[]
 * on success.  This destroys p->number.
 *
 * A node writes no numbers as long as one of its members has not reported its release, so a
 * descriptor may lack numbers that it should have.
 */
static void
find_without_numbers(Past *p, const CvgDescriptor *theirs, const CvgPastColumn **then)
{
	const CvgPastColumn **found = palloc(sizeof(CvgPastColumn *) * theirs->ncolumns);
	bool		numbered = false;

	for (int i = 0; i < theirs->ncolumns; i++)
		numbered |= theirs->columns[i].number > 1;
	for (int i = 0; i < p->n; i++)
		p->number[i] = 1;
	if (!numbered && find_moment(p, theirs, found))
		memcpy(then, found, sizeof(CvgPastColumn *) * theirs->ncolumns);
	pfree(found);
}

void
cvg_past_find(const CvgPastColumn *past, int npast, const CvgDescriptor *theirs,
			  const CvgPastColumn **then)
{
	Past		p = prepare_past(past, npast);
	bool		equal = find_moment(&p, theirs, then);
	bool		doubled = false;

	for (int i = 0; i < theirs->ncolumns && !equal; i++)
	{
		then[i] = find_column(&p, &theirs->columns[i]);
		/* two of their columns cannot be one of ours; their numbers may be missing */
		for (int j = 0; j < i && then[i] != NULL; j++)
		{
			if (then[j] == NULL || then[j]->attnum != then[i]->attnum)
				continue;
			then[i] = NULL;
			doubled = true;
		}
	}
	if (doubled)
		find_without_numbers(&p, theirs, then);
	free_past(&p);
}

/*
 * Did the table have the key of "theirs" at the moment that was set?
 *
 * Our records mark a key column by unit 0, but a generated column has no unit either.  So we go by
 * what "theirs" says about a column, and ignore one that it does not have.
 */
static bool
has_key(const Past *p, const CvgDescriptor *theirs)
{
	int			nkeys = 0;

	for (int i = 0; i < p->n; i++)
	{
		const CvgPastColumn *column = p->valid[i];
		int			at = column != NULL && column->unit == 0 ?
			cvg_descriptor_column(theirs, column->name) :
			-1;

		if (at < 0 || (theirs->columns[at].flags & CVG_COL_GENERATED))
			continue;
		if (theirs->columns[at].keypos == 0 ||
			!has_name_and_number(p, column, &theirs->columns[at]))
			return false;
		nkeys++;
	}
	return nkeys == theirs->nkeys;
}

/* Return when a column last entered or left the key; 0 if none ever did. */
static CvgStamp
last_key_change(const Past *p)
{
	CvgStamp	last = 0;

	for (int i = 0; i < p->n; i++)
	{
		const CvgPastColumn *column = &p->records[i];
		const CvgPastColumn *before = NULL;

		for (int j = 0; j < p->n; j++)
		{
			if (p->same[j] == p->same[i] && p->records[j].since < column->since &&
				(before == NULL || before->since < p->records[j].since))
				before = &p->records[j];
		}
		if (before != NULL && column->name.len > 0 && (before->unit == 0) != (column->unit == 0))
			last = Max(last, column->since);
	}
	return last;
}

bool
cvg_past_had_key(const CvgPastColumn *past, int npast, const CvgDescriptor *theirs)
{
	Past		p = prepare_past(past, npast);
	CvgStamp	changed = last_key_change(&p);
	CvgStamp	tried = 0;
	bool		had = false;

	for (int i = 0; i < npast && !had; i++)
	{
		if (past[i].since >= changed || past[i].since == tried)
			continue;
		tried = past[i].since;
		set_moment(&p, tried);
		had = has_key(&p, theirs);
	}
	free_past(&p);
	return had;
}

/* Is a stored conversion no more than a cast? */
static bool
is_only_cast(const char *derived)
{
	size_t		len = strlen(derived);

	return len >= strlen(CVG_ONLY_CAST) &&
		strcmp(derived + len - strlen(CVG_ONLY_CAST), CVG_ONLY_CAST) == 0;
}

int
cvg_past_steps(const CvgPastColumn *past, int npast, const CvgPastColumn *then,
			   const CvgPastColumn **steps)
{
	int			n = 0;

	for (int i = 0; i < npast; i++)
	{
		int			at = n;

		if (past[i].attnum != then->attnum || past[i].derived == NULL ||
			past[i].since <= then->since)
			continue;
		if (is_only_cast(past[i].derived))
			continue;

		/* insertion sort by time */
		for (; at > 0 && steps[at - 1]->since > past[i].since; at--)
			steps[at] = steps[at - 1];
		steps[at] = &past[i];
		n++;
	}
	return n;
}
