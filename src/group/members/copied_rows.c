/*-------------------------------------------------------------------------
 *
 * copied_rows.c
 *	  Finding rows that an office has got from a dump without their states.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "group/members/copied_rows.h"
#include "group/members/dumped_horizons.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/* A branch asks every few seconds, so no more rows of a relation are read than this. */
#define SAMPLE_SIZE		1000

/* The first rows of a relation. */
typedef struct Sample
{
	int			n;
	bool		has_old;		/* one of them cannot be a copy */
} Sample;

/* Was a row inserted before this group was created, or by a branch that has just handed it in? */
static bool
is_old(CvgDot birth)
{
	/* a group id begins with the time of its creation, in 16 hexadecimal digits */
	bool		old = birth.stamp < (CvgStamp) strtou64(pnstrdup(cvg_group_id, 16), NULL, 16);

	foreach_ptr(CvgBranch, branch, cvg_branches())
		old |= cvg_is_incarnation(birth.replica, cvg_slice_cstring(branch->name));
	return old;
}

/* Add a row with this state to a sample, and return whether that needs more. */
static bool
add_state(Sample *sample, CvgSlice state)
{
	sample->has_old = state.len > 0 && is_old(cvg_rowstate_birth(state));
	return ++sample->n < SAMPLE_SIZE && !sample->has_old;
}

/* Add a live row to the Sample "arg".  A CvgRowFn. */
static bool
add_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return add_state(arg, cvg_rel_state(rel, slot));
}

/* Does a table have tombstones, but only of rows that were inserted in this group? */
static bool
has_only_new_tombstones(Oid root)
{
	Sample		sample = {0};
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;
	CvgShelved	row;

	cvg_shelf_begin(&scan, CVG_TOMBSTONES, root, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		cvg_shelf_row(&scan, &row);
		if (!add_state(&sample, row.state))
			break;
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return sample.n > 0 && !sample.has_old;
}

/*
 * May the rows of a table or partition have come from a dump?  A table that had rows when it was
 * replicated may have had another name or no terms in it.  A partition may just have been attached.
 */
static bool
may_be_restored(const CvgRel *rel)
{
	return (rel->first_state.len > 0 && rel->relid == rel->rootid) ||
		!cvg_dump_had_no_rows(rel->relid);
}

/* Does a table have such rows?  Deleting them is no cure, since that would delete the branch's. */
static bool
has_copied_rows(Oid root)
{
	bool		is_suspect = false;
	bool		has_old = false;
	bool		has_copies = false;

	cvg_foreach_leaf(relation, cvg_table_tree(root, AccessShareLock), AccessShareLock)
	{
		CvgRel	   *rel = cvg_rel(relation);
		Sample		sample = {0};

		if (rel == NULL || !may_be_restored(rel))
			continue;
		(void) cvg_rel_each_row(rel, relation, add_row, &sample);
		is_suspect = true;
		has_old |= sample.has_old;
		has_copies |= sample.n > 0 && !sample.has_old;
	}
	return has_copies || (is_suspect && !has_old && has_only_new_tombstones(root));
}

/* Has a branch been reinitialized in this group?  From then on the applications may be running. */
static bool
has_taken_over(void)
{
	foreach_ptr(CvgBranch, branch, cvg_branches())
	{
		if (branch->order.followed_at != 0)
			return true;
	}
	return false;
}

char *
cvg_tables_with_copied_rows(void)
{
	StringInfoData names;

	initStringInfo(&names);
	foreach_ptr(CvgColumnText, row, has_taken_over() ? NIL :
				cvg_trusted_rows("SELECT \"table\"::oid FROM converge.branch_tables"
								 " WHERE write <> 'none' ORDER BY \"table\"::text", ""))
	{
		if (has_copied_rows(atooid(row[0])))
			appendStringInfo(&names, "%s%s", names.len > 0 ? ", " : "",
							 cvg_qualified_name(atooid(row[0])));
	}
	return names.len > 0 ? names.data : NULL;
}
