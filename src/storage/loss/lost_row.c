/*-------------------------------------------------------------------------
 *
 * lost_row.c
 *	  Recording a whole row as a loss.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/row/rowstate.h"
#include "storage/history/stored_rows.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/rowjson.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"

CvgLoss
cvg_lost_row(Relation root, CvgLossKind kind, CvgSlice key, CvgSlice state, CvgSlice lost,
			 CvgSlice kept)
{
	CvgRel	   *rel = cvg_rel(root);
	CvgLoss		loss = {rel->rootid, kind, cvg_key_json(root, rel, key),.local_state = state};

	loss.lost = cvg_image_json(root, rel, lost, cvg_image_definition(rel, lost));
	loss.kept = cvg_image_json(root, rel, kept, cvg_image_definition(rel, kept));
	if (loss.lost != (Datum) 0)
		loss.texts = cvg_texts_to_array(cvg_image_texts(root, rel, lost,
														cvg_image_definition(rel, lost)));
	if (state.len > 0)
		loss.lost_write = cvg_rowstate_last_write(state);
	return loss;
}

void
cvg_keep_repaired(Oid rootid, CvgSlice key, CvgSlice lost, CvgSlice kept)
{
	Relation	root = table_open(rootid, AccessShareLock);
	CvgLoss		loss = cvg_lost_row(root, CVG_LOSS_REPAIRED, key, cvg_slice(NULL, 0), lost, kept);

	loss.acknowledged = true;
	(void) cvg_loss_record(&loss);
	table_close(root, NoLock);
}

void
cvg_keep_removed(CvgRel *leaf, TupleTableSlot *row)
{
	CvgBuf		image = cvg_new_buf();
	CvgKey		key;

	cvg_key_of_row(leaf, row, cvg_rel_state(leaf, row), &key);
	cvg_rel_put_image(leaf, row, NULL, &image);
	cvg_keep_repaired(leaf->rootid, key.bytes, cvg_buf_slice(&image), cvg_slice(NULL, 0));
}

CvgSlice
cvg_image_of_values(const CvgDescriptor *desc, const CvgValue **values)
{
	CvgBuf		image = cvg_new_buf();
	int			n = 0;

	for (int i = 0; i < desc->ncolumns; i++)
		n += values[i] != NULL;
	cvg_image_start(&image, desc->hash, n);
	for (int i = 0; i < desc->ncolumns; i++)
	{
		if (values[i] == NULL)
			continue;
		cvg_put_varint(&image, i);
		cvg_put_value(&image, values[i]->kind, values[i]->bytes.data, values[i]->bytes.len);
	}
	return cvg_buf_slice(&image);
}

CvgSlice
cvg_image_of_change(const CvgDescriptor *desc, const CvgChange *change)
{
	const CvgValue **values = palloc0_array(const CvgValue *, desc->ncolumns);

	for (int i = 0; i < desc->nkeys; i++)
		values[desc->keycols[i]] = &change->keys[i];
	for (int i = 0; i < change->ncolumns; i++)
		values[change->cols[i]] = &change->values[i];
	return cvg_image_of_values(desc, values);
}
