/*-------------------------------------------------------------------------
 *
 * row_texts.c
 *	  A row as the texts of its values.
 *
 * Output functions run under cvg_codec_enter(), which fixes settings such as DateStyle, so that a
 * text means the same in every session.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "executor/executor.h"
#include "node/sql/sql.h"
#include "storage/rows/row_texts.h"
#include "storage/table/user_tables.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/typcache.h"

CvgRowTexts *
cvg_texts_new(Oid relid)
{
	CvgRowTexts *row = palloc_object(CvgRowTexts);
	Relation	rel = table_open(relid, AccessShareLock);

	row->relid = relid;
	row->natts = RelationGetNumberOfAttributes(rel);
	row->known = palloc0(sizeof(bool) * (row->natts + 1));
	row->values = palloc0(sizeof(char *) * (row->natts + 1));
	table_close(rel, NoLock);
	return row;
}

CvgRowTexts *
cvg_texts_copy(const CvgRowTexts *row)
{
	CvgRowTexts *copy = cvg_texts_new(row->relid);

	memcpy(copy->known, row->known, sizeof(bool) * (row->natts + 1));
	memcpy(copy->values, row->values, sizeof(char *) * (row->natts + 1));
	return copy;
}

void
cvg_texts_set(CvgRowTexts *row, const char *column, Oid type, Datum value, bool isnull)
{
	AttrNumber	attnum = get_attnum(row->relid, column);
	int			nest;
	Oid			output;
	bool		is_varlena;

	if (attnum <= 0 || strcmp(column, CVG_STATE_COLUMN) == 0 ||
		get_attgenerated(row->relid, attnum) != '\0')
		return;
	getTypeOutputInfo(type, &output, &is_varlena);
	nest = cvg_codec_enter();
	row->known[attnum] = true;
	row->values[attnum] = isnull ? NULL : OidOutputFunctionCall(output, value);
	cvg_codec_leave(nest);
}

void
cvg_texts_set_slot(CvgRowTexts *row, TupleTableSlot *slot, const bool *include)
{
	int			nest = cvg_codec_enter();	/* once for all columns */

	slot_getallattrs(slot);
	for (int i = 0; i < slot->tts_tupleDescriptor->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(slot->tts_tupleDescriptor, i);

		if (!att->attisdropped && (include == NULL || include[i]))
			cvg_texts_set(row, NameStr(att->attname), att->atttypid, slot->tts_values[i],
						  slot->tts_isnull[i]);
	}
	cvg_codec_leave(nest);
}

CvgRowTexts *
cvg_texts_of_record(Oid relid, Datum record)
{
	CvgRowTexts *row = cvg_texts_new(relid);
	TupleDesc	desc = lookup_rowtype_tupdesc_copy(get_rel_type_id(relid), -1);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(desc, &TTSOpsVirtual);

	ExecStoreHeapTupleDatum(record, slot);
	cvg_texts_set_slot(row, slot, NULL);
	ExecDropSingleTupleTableSlot(slot);
	return row;
}

Datum
cvg_texts_to_array(const CvgRowTexts *row)
{
	ArrayBuildState *array = initArrayResult(TEXTOID, CurrentMemoryContext, false);

	for (int i = 1; i <= row->natts; i++)
	{
		const char *value = row->values[i];

		if (!row->known[i])
			continue;
		accumArrayResult(array, CStringGetTextDatum(psprintf("%d", i)), false, TEXTOID,
						 CurrentMemoryContext);
		accumArrayResult(array, CStringGetTextDatum(value != NULL ? value : ""), value == NULL,
						 TEXTOID, CurrentMemoryContext);
	}
	return makeArrayResult(array, CurrentMemoryContext);
}

CvgRowTexts *
cvg_texts_from_array(Oid relid, Datum array)
{
	CvgRowTexts *row = cvg_texts_new(relid);
	Datum	   *items;
	bool	   *nulls;
	int			n;

	deconstruct_array(DatumGetArrayTypeP(array), TEXTOID, -1, false, TYPALIGN_INT, &items, &nulls,
					  &n);
	for (int i = 0; i + 1 < n; i += 2)
	{
		int32		attnum = nulls[i] ? 0 : pg_strtoint32(TextDatumGetCString(items[i]));

		if (attnum < 1 || attnum > row->natts)
			continue;
		row->known[attnum] = true;
		row->values[attnum] = nulls[i + 1] ? NULL : TextDatumGetCString(items[i + 1]);
	}
	return row;
}

bool
cvg_texts_agree(const CvgRowTexts *a, const CvgRowTexts *b, AttrNumber attnum)
{
	const char *x = a->values[attnum];
	const char *y = b->values[attnum];

	return x == NULL || y == NULL ? x == y : strcmp(x, y) == 0;
}
