/*-------------------------------------------------------------------------
 *
 * truncation.c
 *	  Which rows a TRUNCATE has removed that has left no tombstones.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/truncation.h"

#include "core/row/rowstate_parts.h"

/*
 * Return up to when the writes of a replica id are covered.  An id that the issuer did not know has
 * come with a dump, unless a node has taken it after a restore, whatever its clock said then.
 */
static CvgStamp
covered_until(const CvgTruncation *truncation, CvgSlice replica)
{
	CvgStamp	had = cvg_vclock_get(truncation->had, replica);

	if (had != 0)
		return had;
	cvg_vclock_foreach(known, truncation->had)
	{
		if (cvg_is_incarnation(known.id, cvg_incarnation_node(replica)))
			return truncation->founded;
	}
	return truncation->at;
}

bool
cvg_is_truncated(const CvgTruncation *truncation, CvgSlice state)
{
	CvgRowParts row;
	bool		is_covered = true;

	if (truncation->at == 0 || state.len == 0 ||
		cvg_rowstate_last_dot(state).stamp > truncation->at)
		return false;
	(void) cvg_row_load(state, &row);
	for (const CvgRowReplica *r = row.replicas; r < row.replicas + row.nreplicas; r++)
		is_covered &= r->vc <= covered_until(truncation, r->id);
	cvg_row_free(&row);
	return is_covered;
}
