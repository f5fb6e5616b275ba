/*-------------------------------------------------------------------------
 *
 * lost_row.c
 *	  Recording a whole row as a loss.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/rowstate.h"
#include "node/catalog/descriptors.h"
#include "storage/rows/lost_row.h"
#include "storage/rows/rowjson.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"

/* Return the definition under which an image was written; NULL if it is empty or unknown. */
static const CvgDescriptor *
descriptor_of(const CvgRel *rel, CvgSlice image)
{
	CvgReader	reader = cvg_reader(image);
	uint64		hash = cvg_get_u64(&reader);

	if (image.len == 0)
		return NULL;
	return hash == rel->desc->hash ? rel->desc : cvg_descriptor_lookup(hash);
}

CvgLoss
cvg_lost_row(Relation root, CvgLossKind kind, CvgSlice key, CvgSlice state, CvgSlice lost,
			 CvgSlice kept)
{
	CvgRel	   *rel = cvg_rel(root);
	CvgAsOwner	outer = cvg_as_owner_begin(rel->owner);
	CvgLoss		loss = {rel->rootid, kind, cvg_key_json(root, rel, key),.local_state = state};

	loss.lost = cvg_image_json(root, rel, lost, descriptor_of(rel, lost));
	loss.kept = cvg_image_json(root, rel, kept, descriptor_of(rel, kept));
	if (loss.lost != (Datum) 0)
		loss.texts = cvg_texts_to_array(cvg_image_texts(root, rel, lost, descriptor_of(rel, lost)));
	if (state.len > 0)
		loss.lost_write = cvg_rowstate_last_dot(state);
	cvg_as_owner_end(&outer);
	return loss;
}
