/*-------------------------------------------------------------------------
 *
 * replacements.c
 *	  Telling a row that a command has removed from the row that has got its key since.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/replacements.h"

#include "core/row/rowstate_parts.h"

#define foreach_removal(note, removals) \
	for (const CvgRemoval *note = (removals).notes; note < (removals).notes + (removals).n; note++)

CvgSlice
cvg_removals_ran(CvgRemovals removals)
{
	CvgSlice	ran = {};

	foreach_removal(note, removals)
	{
		CvgBuf		more = cvg_new_buf();

		if (note->had.len > 0 && cvg_vclock_get(ran, note->noted.replica) < note->noted.stamp &&
			cvg_vclock_set(ran, note->noted.replica, note->noted.stamp, &more) == CVG_OK)
			ran = cvg_buf_slice(&more);
	}
	return ran;
}

/* Had the issuer of a command seen a write?  False for the note of any other node. */
static bool
issuer_had(const CvgRemoval *removal, CvgDot write)
{
	CvgStamp	had = cvg_vclock_get(removal->had, write.replica);

	return removal->had.len > 0 && write.stamp <= (had != 0 ? had : removal->founded);
}

int
cvg_removals_after(CvgRemovals removals, CvgDot birth)
{
	int			n = 0;

	foreach_removal(issuer, removals)
		n += issuer_had(issuer, birth);
	return n;
}

bool
cvg_issuer_had_all(CvgRemovals removals, CvgSlice state, bool must_rewrite)
{
	foreach_removal(issuer, removals)
	{
		if ((issuer->rewrites || !must_rewrite) && cvg_rowstate_covered(state, issuer->had))
			return true;
	}
	return false;
}

/* Was a write made by a node that had run the command of this issuer? */
static bool
is_after(CvgRemovals removals, const CvgRemoval *issuer, CvgDot write)
{
	foreach_removal(note, removals)
	{
		if (cvg_slice_eq(note->noted.replica, write.replica) && note->noted.stamp < write.stamp &&
			(note == issuer ||
			 cvg_vclock_get(note->ran, issuer->noted.replica) >= issuer->noted.stamp))
			return true;
	}
	return false;
}

/*
 * May a row contain another insert of its key?  It may have been inserted over that one's
 * tombstone.  Or the two were concurrent, unless the row's own birth "has_seen" the other.
 */
static bool
may_contain(const CvgRowParts *row, CvgDot insert, bool has_seen)
{
	CvgDot		birth = cvg_row_public_dot(row, row->birth);

	return cvg_row_covers(row, insert) &&
		(cvg_row_max_dot(row, offsetof(CvgRowReplica, e)).stamp != 0 ||
		 (!has_seen && cvg_dots_cmp(birth, insert) > 0 &&
		  !cvg_slice_eq(birth.replica, insert.replica)));
}

/* Answer cvg_is_replacement() for a row and the birth of another, which does not contain it. */
static bool
replaces(CvgRemovals removals, const CvgRowParts *row, CvgDot other, bool is_in_place)
{
	CvgDot		birth = cvg_row_public_dot(row, row->birth);

	foreach_removal(issuer, removals)
	{
		if (!issuer_had(issuer, other))
			continue;
		if (is_after(removals, issuer, birth) && !may_contain(row, other, true))
			return true;

		/*
		 * The row was in another table at the time, and has been attached.  It may even be the
		 * older one, unless it is deleted or a second command may have removed it too.  Two rows
		 * that have both outlived their partitions must not keep each other out.
		 */
		if (is_in_place && issuer_had(issuer, birth) && !may_contain(row, other, false) &&
			(cvg_dots_cmp(birth, other) > 0 ||
			 (!row->deleted && cvg_removals_after(removals, other) == 1)))
			return true;
	}
	return false;
}

bool
cvg_is_replacement(CvgRemovals removals, CvgSlice row, CvgSlice other, bool is_in_place)
{
	CvgRowParts ours;
	CvgRowParts theirs;
	bool		is_replacement;

	if (removals.n == 0 || row.len == 0 || other.len == 0 || cvg_have_same_birth(row, other))
		return false;
	(void) cvg_row_load(row, &ours);
	(void) cvg_row_load(other, &theirs);
	is_replacement = ours.nreplicas > 0 && theirs.nreplicas > 0 &&
		!may_contain(&theirs, cvg_rowstate_birth(row), false) &&
		replaces(removals, &ours, cvg_rowstate_birth(other), is_in_place);
	cvg_row_free(&ours);
	cvg_row_free(&theirs);
	return is_replacement;
}

bool
cvg_misses_delete(CvgSlice sent, CvgSlice row, CvgOnDelete policy)
{
	CvgRowParts parts;
	bool		is_alive;
	bool		misses = false;

	if (row.len == 0 || !cvg_rowstate_ever_deleted(row))
		return false;
	is_alive = cvg_rowstate_alive(row, policy);
	(void) cvg_row_load(row, &parts);
	for (const CvgRowReplica *r = parts.replicas; r < parts.replicas + parts.nreplicas; r++)
		misses |= cvg_rowstate_latest(sent, r->id) < (is_alive ? r->d : r->vc);
	cvg_row_free(&parts);
	return misses;
}
