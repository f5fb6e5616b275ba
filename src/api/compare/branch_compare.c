/*-------------------------------------------------------------------------
 *
 * branch_compare.c
 *	  What a comparison (differences.c) has to allow for in a group with branches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/compare/branch_compare.h"
#include "core/log/incarnation.h"
#include "core/row/rowstate.h"
#include "node/backend/wait_event.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/terms.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "utils/lsyscache.h"

#define PAUSE_MS	100

/* Raise the error that this branch has to compare a table later. */
pg_noreturn static void
report_unsettled(Oid relid)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("could not compare table \"%s\" because this branch is not in step with its "
					"office",
					get_rel_name(relid)),
			 errdetail("It is catching up, is not active, or its terms have changed.")));
}

char *
cvg_branch_compare_basis(CvgDb *db, Oid relid)
{
	StringInfoData basis;

	cvg_terms_refresh();
	if (!list_member_oid(cvg_compared_tables(), relid) || !cvg_may_compare())
		report_unsettled(relid);
	initStringInfo(&basis);
	appendStringInfo(&basis, "%d " INT64_FORMAT, db->origin, cvg_table_access(relid).set.stamp);
	foreach_ptr(char, value, cvg_own_branch()->owns)
		appendStringInfo(&basis, " %zu:%s", strlen(value), value);
	return basis.data;
}

void
cvg_branch_compare_confirm(CvgDb *db, Oid relid, const char *basis, CvgSlice progress,
						   int patience_ms)
{
	int64		until = cvg_boot_clock() + patience_ms * INT64CONST(1000);

	while (progress.len == 0 || !cvg_progress_includes(cvg_progress_clock(db), progress))
	{
		if (progress.len == 0 || cvg_boot_clock() >= until)
			report_unsettled(relid);
		(void) cvg_wait_latch(PAUSE_MS, CVG_WAIT_SYNC);
	}
	if (strcmp(basis, cvg_branch_compare_basis(db, relid)) != 0)
		report_unsettled(relid);
}

/* May some node still write under this replica id? */
static bool
is_in_use(CvgDb *db, CvgSlice id)
{
	CvgMemberSlot member;

	return cvg_slice_eq(id, cvg_slice_cstring(db->replica_id)) ||
		(cvg_member_get(db, cvg_slice_string(cvg_incarnation_node(id)), &member) &&
		 cvg_member_has_data(&member) && cvg_slice_eq(id, cvg_slice_cstring(member.replica_id)));
}

CvgSlice
cvg_retired_dots(CvgDb *db, CvgSlice state, CvgSlice other)
{
	CvgBuf		a = cvg_new_buf();
	CvgBuf		b = cvg_new_buf();
	CvgSlice	both;
	CvgClockEntry *entries;
	int			n = 0;

	cvg_rowstate_clock(state, &a);
	cvg_rowstate_clock(other, &b);
	both = cvg_clocks_joined(cvg_buf_slice(&a), cvg_buf_slice(&b));
	entries = palloc_array(CvgClockEntry, cvg_vclock_count(both) + 1);
	cvg_vclock_foreach(entry, both)
	{
		if (!is_in_use(db, entry.id))
			entries[n++] = entry;
	}
	return cvg_make_clock(entries, n);
}

CvgSlice
cvg_clocks_joined(CvgSlice a, CvgSlice b)
{
	CvgBuf		both = cvg_new_buf();

	if (cvg_vclock_join(a, b, &both) != CVG_OK)
		elog(ERROR, "could not combine two clocks");
	return cvg_buf_slice(&both);
}

bool
cvg_progress_includes(CvgSlice progress, CvgSlice other)
{
	CvgOrder	order = progress.len > 0 ? cvg_vclock_compare(progress, other) : CVG_BEFORE;

	return order == CVG_AFTER || order == CVG_EQUAL;
}
