/*-------------------------------------------------------------------------
 *
 * row_filter.c
 *	  Which stored rows may be shown to whoever has asked for them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "storage/rows/row_filter.h"

CvgRowFilter
cvg_caller_filter(void)
{
	const char *branch = cvg_caller_branch();

	if (branch == NULL)
		return CVG_ALL_ROWS;
	cvg_terms_refresh();
	return (CvgRowFilter) {pstrdup(branch)};
}

CvgRule
cvg_filter_rule(CvgRowFilter filter, const CvgDescriptor *desc)
{
	return filter.branch != NULL ? cvg_branch_rule(filter.branch, desc) : (CvgRule) {CVG_REACH_ALL};
}

CvgRule
cvg_filter_detached_rule(CvgRowFilter filter, Relation relation, const CvgRel *rel)
{
	return (CvgRule) {filter.branch != NULL ? CVG_REACH_NONE : CVG_REACH_ALL};
}

bool
cvg_filter_passes(CvgRowFilter filter, const CvgDescriptor *desc, CvgSlice key)
{
	CvgRule		rule = cvg_filter_rule(filter, desc);

	return cvg_rule_reads(&rule, key);
}

bool
cvg_filter_hides_table(CvgRowFilter filter, const CvgRel *rel)
{
	return cvg_filter_rule(filter, rel->desc).read == CVG_REACH_NONE;
}

void
cvg_check_not_branch(const char *node, const char *action)
{
	if (cvg_node_is_branch(node))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot %s with branch \"%s\"", action, node),
				 errdetail("A branch holds only some of the rows."),
				 errhint("Use two nodes that hold all rows.")));
}
