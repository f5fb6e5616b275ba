/*-------------------------------------------------------------------------
 *
 * shape.c
 *	  Whether two nodes must have the same rows in a table.
 *
 * The manual allows a node to have rows of its own: written by hand or by a subscription, changed
 * by a trigger as they arrive, or kept out by a constraint or a missing partition.  Only between
 * nodes with the same *shape* is a difference damage (core/copy/difference.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/change_quarantine.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/doubts.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/rows/rowhash.h"
#include "storage/rows/shape.h"
#include "utils/rel.h"

/*
 * $1 lists the table and its partitions.  The digest differs from that of 0.8.0, which has no
 * doubts and so must not vote.
 */
static const char shape_query[] =
"SELECT (SELECT md5(concat(2, $2, string_agg(d, ' ' ORDER BY d COLLATE \"C\"))) FROM ("
"    SELECT pg_get_expr(relpartbound, oid) FROM pg_class WHERE oid = ANY ($1)"
"    UNION ALL SELECT pg_get_constraintdef(oid) FROM pg_constraint"
"      WHERE conrelid = ANY ($1) AND contype IN ('c', 'x')"
"    UNION ALL SELECT regexp_replace(pg_get_indexdef(indexrelid), '^.* USING ', '') FROM pg_index"
"      WHERE indrelid = ANY ($1) AND indisunique) parts (d))"
" WHERE NOT EXISTS (SELECT FROM converge_internal.own_rows_by_design WHERE relid = ANY ($1))";

CvgSlice
cvg_table_shape(Relation root)
{
	Oid			relid = RelationGetRelid(root);
	const char *shape;
	int			nest;

	/* a physical copy has the voters of its original, and is none of them */
	if (cvg_is_in_doubt(relid) || !cvg_comparison_has_voter(relid, cvg_db()->replica_id) ||
		cvg_change_quarantine_any(cvg_db()))
		return cvg_slice(NULL, 0);
	nest = cvg_codec_enter();
	shape = cvg_trusted_text(shape_query, "Ol", cvg_table_tree(relid, AccessShareLock),
							 (int64) cvg_columns_hash(root));
	cvg_codec_leave(nest);
	return shape != NULL ? cvg_slice_cstring(shape) : cvg_slice(NULL, 0);
}
