/*-------------------------------------------------------------------------
 *
 * lost_row.c
 *	  Recording a whole row as a loss.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/rowstate.h"
#include "storage/history/stored_rows.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/rowjson.h"
#include "storage/table/relcache.h"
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
