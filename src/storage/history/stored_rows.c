/*-------------------------------------------------------------------------
 *
 * stored_rows.c
 *	  Reading a row that is stored outside its table, whatever migrations have run since.
 *
 * The values of a deleted or quarantined row are stored as an *image*, which names the definition
 * that its table had then.  ALTER TABLE does not see such rows.  So when one is read, translate.c
 * treats it like an insert from a node that has not run the migrations yet.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "executor/executor.h"
#include "node/catalog/descriptors.h"
#include "node/sql/try_catch.h"
#include "storage/history/stored_rows.h"
#include "storage/history/translate.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* A deleted or quarantined row whose image is being read; the argument of translate_row(). */
typedef struct StoredRow
{
	Oid			rootid;
	const CvgDescriptor *desc;	/* the definition to which "image" refers */
	CvgSlice	state;
	CvgImage	image;
} StoredRow;

/* Translate the StoredRow "arg" to its table's present definition.  An ERROR leaves it as it is. */
static void
translate_row(void *arg)
{
	StoredRow  *row = arg;
	CvgRel	   *root = cvg_rel_by_oid(row->rootid);
	CvgAsOwner	outer = cvg_as_owner(root->rootid, CVG_SETTINGS_IF_CODE);
	CvgImage   *image = memcpy(palloc_object(CvgImage), &row->image, sizeof(CvgImage));
	CvgTranslation *t;

	t = cvg_translation(root, CreateExecutorState(), row->desc, NULL, false);
	if (t != NULL)
	{
		cvg_translate_image(t, row->state, image);
		row->image = *image;
		row->desc = root->desc;
	}
	cvg_as_owner_end(&outer);
}

const CvgDescriptor *
cvg_image_definition(const CvgRel *rel, CvgSlice bytes)
{
	CvgReader	reader = cvg_reader(bytes);
	uint64		hash = cvg_get_u64(&reader);

	if (!cvg_reader_ok(&reader))
		return NULL;
	return hash == rel->desc->hash ? rel->desc : cvg_descriptor_lookup(hash);
}

const CvgValue **
cvg_image_values(CvgRel *rel, CvgSlice bytes, const CvgDescriptor *desc, CvgSlice state)
{
	const CvgValue **values = palloc0_array(const CvgValue *, rel->desc->ncolumns);
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge stored row",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	StoredRow  *row = palloc_object(StoredRow);
	const CvgImage *image = &row->image;

	row->rootid = rel->rootid;
	row->desc = desc;
	row->state = state;
	if (cvg_image_decode(bytes, &row->image, NULL) != CVG_OK ||
		(image->ncolumns > 0 && image->cols[image->ncolumns - 1] >= desc->ncolumns))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("row of table \"%s\" does not match its table description",
						get_rel_name(rel->relid))));
	if (desc->hash != rel->desc->hash)
		(void) cvg_stored_attempt(translate_row, row);
	MemoryContextSwitchTo(old);

	/* a partition may order its columns differently, and types differ if the translation failed */
	for (int i = 0; i < image->ncolumns; i++)
	{
		const CvgColumn *column = &row->desc->columns[image->cols[i]];
		int			at = cvg_descriptor_column_near(rel->desc, column->name, image->cols[i]);
		CvgValue   *value;

		if (at < 0 || !cvg_slice_eq(column->type_name, rel->desc->columns[at].type_name))
			continue;
		values[at] = value = palloc_object(CvgValue);
		*value = (CvgValue) {image->values[i].kind, cvg_slice_copy(image->values[i].bytes)};
	}
	MemoryContextDelete(mcxt);
	return values;
}

/* The arguments of read_value(). */
typedef struct SlotValue
{
	CvgRelColumn *column;
	const CvgValue *value;
	TupleTableSlot *slot;
} SlotValue;

/* Decode the SlotValue "arg" into its slot.  An ERROR leaves the slot as it is. */
static void
read_value(void *arg)
{
	const SlotValue *v = arg;
	bool		isnull;
	Datum		datum = cvg_codec_get(&v->column->codec, *v->value, &isnull);

	v->slot->tts_values[v->column->attnum - 1] = datum;
	v->slot->tts_isnull[v->column->attnum - 1] = isnull;
}

bool
cvg_image_to_slot(CvgRel *rel, CvgSlice bytes, CvgSlice state, TupleTableSlot *slot)
{
	const CvgDescriptor *desc = cvg_image_definition(rel, bytes);
	const CvgValue **values;

	ExecStoreAllNullTuple(slot);
	if (desc == NULL)
		return false;
	values = cvg_image_values(rel, bytes, desc, state);
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		SlotValue	v = {&rel->columns[i], values[i], slot};
		bool		has_value = v.value != NULL && v.value->kind != CVG_VALUE_NULL;

		if (has_value && desc->hash == rel->desc->hash)
			read_value(&v);
		else if (has_value)
			(void) cvg_invalid_attempt(read_value, &v);
		if (rel->desc->columns[i].keypos != 0 && slot->tts_isnull[v.column->attnum - 1])
			return false;
	}
	return true;
}
