/*-------------------------------------------------------------------------
 *
 * unite.c
 *	  converge.unite(): two rows for one thing become one.
 *
 * Whatever refers to the quarantined row is made to refer to the visible one that is in its way,
 * and the quarantined row is discarded.  Its values stay in converge.losses.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "api/mend/references.h"
#include "api/mend/row_sql.h"
#include "catalog/pg_type.h"
#include "node/catalog/sql.h"
#include "storage/quarantine/discard.h"
#include "utils/array.h"
#include "utils/rel.h"

static List *
list_of_texts(ArrayType *array)
{
	List	   *list = NIL;
	Datum	   *items;
	int			n;

	deconstruct_array(array, TEXTOID, -1, false, TYPALIGN_INT, &items, NULL, &n);
	for (int i = 0; i < n; i++)
		list = lappend(list, DatumGetPointer(items[i]));
	return list;
}

static int64
unite_row(const CvgQuarantinedRow *quarantined, List *columns)
{
	CvgRowTexts *row = cvg_quarantined_texts(quarantined);
	List	   *blockers = cvg_blockers(row, cvg_unique_indexes(row->relid));
	CvgRowTexts *kept = cvg_sole_blocker(blockers);
	int64		changed;

	if (cvg_is_superseded(row, blockers))
		return 0;
	if (kept == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("quarantined row does not conflict with exactly one row of table \"%s\"",
						RelationGetRelationName(quarantined->relation)),
				 errhint("Use converge.restore() to bring it back with another value, or "
						 "converge.discard() to remove it.")));
	changed = cvg_redirect(&(CvgRedirect) {row, kept, columns});
	cvg_record_united(row, kept, true);
	cvg_discard(quarantined);
	return changed;
}

CVG_FUNCTION(unite)
{
	Relation	relation = relation_open(PG_GETARG_OID(0), RowExclusiveLock);
	List	   *rows = cvg_quarantined_rows_lock(relation, PG_GETARG_DATUM(1));
	List	   *columns = list_of_texts(PG_GETARG_ARRAYTYPE_P(2));
	int64		changed = 0;
	int			nest = 0;

	cvg_pin_input_formats(&nest);
	foreach_ptr(CvgQuarantinedRow, row, rows)
	{
		SPI_connect();
		changed += unite_row(row, columns);
		SPI_finish();
	}
	cvg_codec_leave(nest);
	relation_close(relation, NoLock);
	PG_RETURN_INT64(changed);
}
