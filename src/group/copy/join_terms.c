/*-------------------------------------------------------------------------
 *
 * join_terms.c
 *	  Giving a node that joins the terms of branches that go with its rows.
 *
 * The tables get their access with the schema, which is older than the first snapshot, and the
 * notes of that snapshot are only stored.  So the access in them is adopted here.  A branch need
 * not copy those tables again, since all its rows are filtered by terms that are at least as new.
 *
 * A first copy obeys later notes in its merge, as a resync does.  A node that had rows does not.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/copy/join_terms.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "schema/history/history.h"
#include "schema/notes/notes.h"
#include "storage/rows/lookup.h"

void
cvg_join_adopt_terms(void)
{
	foreach_ptr(CvgNote, note, cvg_notes_like(&(CvgNote) {.kind = CVG_NOTE_BRANCH_ACCESS}))
		(void) cvg_branch_access_arrived(note);
	cvg_stale_marks_delete(cvg_stale_marks());
}

/* Does a clock cover all writes to this branch's values? */
static bool
covers_own_values(CvgSlice known)
{
	CvgSlice	state = cvg_row_state_by_name(cvg_relation_named(CVG_SCHEMA, "branch_values"),
											  cvg_node_name);

	return state.len > 0 && cvg_rowstate_covered(state, known);
}

void
cvg_join_mark_later_terms(CvgSlice known)
{
	bool		has_values;

	if (cvg_own_branch() == NULL)
		return;
	has_values = covers_own_values(known);
	foreach_oid(relid, cvg_registered_tables())
	{
		CvgAccess	access = cvg_table_access(relid);

		if ((access.set.stamp > 0 &&
			 access.set.stamp > cvg_vclock_get(known, access.set.replica)) ||
			(access.read == CVG_REACH_OWN && !has_values))
			cvg_stale_table_mark(relid);
	}
}
