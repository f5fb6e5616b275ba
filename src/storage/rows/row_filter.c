/*-------------------------------------------------------------------------
 *
 * row_filter.c
 *	  Which stored rows may be shown to whoever has asked for them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/schema/columns.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "storage/rows/row_filter.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"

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

bool
cvg_filter_passes(CvgRowFilter filter, const CvgDescriptor *desc, CvgSlice key)
{
	CvgRule		rule = cvg_filter_rule(filter, desc);

	return cvg_rule_reads(&rule, key);
}

CvgSlice
cvg_filter_tombstone(CvgRowFilter filter, CvgSlice state)
{
	CvgBuf		bare;

	if (filter.branch == NULL)
		return state;
	cvg_buf_init(&bare);
	cvg_rowstate_bare(state, &bare);
	return cvg_buf_slice(&bare);
}

CvgSlice
cvg_filter_image(CvgRowFilter filter, const CvgRel *rel, CvgSlice bytes)
{
	const CvgDescriptor *desc = filter.branch != NULL ? cvg_descriptor_of_image(bytes) : NULL;
	const CvgPastColumn **then;
	const CvgPastColumn *past;
	CvgImage   *image;
	CvgBuf		out;
	int			npast;

	if (desc == NULL || desc->hash == rel->desc->hash)
		return bytes;
	image = palloc_object(CvgImage);
	if (cvg_image_decode(bytes, image, NULL) != CVG_OK)
		return bytes;
	past = cvg_history_columns(rel->rootid, &npast);
	then = palloc_array(const CvgPastColumn *, desc->ncolumns);
	cvg_past_find(past, npast, desc, then);
	cvg_buf_init(&out);
	cvg_image_start(&out, desc->hash, image->ncolumns);
	for (int i = 0; i < image->ncolumns; i++)
	{
		int			at = image->cols[i];
		CvgValue	value = image->values[i];

		if (at < desc->ncolumns && desc->columns[at].keypos == 0 && then[at] != NULL &&
			get_atttype(rel->rootid, then[at]->attnum) == InvalidOid)
			value = (CvgValue) {CVG_VALUE_NULL};
		cvg_put_varint(&out, at);
		cvg_put_value(&out, value.kind, value.bytes.data, value.bytes.len);
	}
	return cvg_buf_slice(&out);
}

bool
cvg_filter_hides_table(CvgRowFilter filter, const CvgRel *rel)
{
	return cvg_filter_rule(filter, rel->desc).read == CVG_REACH_NONE;
}

void
cvg_check_has_all_rows(const char *node, const char *action)
{
	if (cvg_node_is_branch(node))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot %s branch \"%s\"", action, node),
				 errdetail("A branch holds only some of the rows."),
				 errhint("Use two nodes that hold all rows.")));
}
