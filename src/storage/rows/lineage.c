/*-------------------------------------------------------------------------
 *
 * lineage.c
 *	  The tags of rows that get other keys, and the keys of split tables.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/terms.h"
#include "storage/rows/lineage.h"
#include "storage/table/relkey.h"
#include "utils/lsyscache.h"

/* A result of cvg_split_place(), and what it depends on. */
typedef struct SplitPlace
{
	Oid			rootid;
	uint64		descriptor;
	uint64		terms_version;
	int			place;
} SplitPlace;

int
cvg_split_place(const CvgRel *rel)
{
	static SplitPlace cache[16];
	SplitPlace *cached = &cache[rel->rootid % lengthof(cache)];
	SplitPlace	found = {rel->rootid, rel->desc->hash, 0, -1};
	AttrNumber	attnum;

	/* every split table has this option, so most others cost nothing */
	if (rel->desc->on_delete != CVG_ON_DELETE_DELETE_WINS)
		return -1;
	found.terms_version = cvg_terms_version();
	if (cached->rootid == found.rootid && cached->descriptor == found.descriptor &&
		cached->terms_version == found.terms_version)
		return cached->place;
	attnum = cvg_table_access(rel->rootid).split_column;
	for (int i = 0; attnum != 0 && i < rel->desc->nkeys; i++)
	{
		if (cvg_slice_eq(rel->desc->columns[rel->desc->keycols[i]].name,
						 cvg_slice_cstring(get_attname(rel->rootid, attnum, false))))
			found.place = i;
	}
	*cached = found;
	return found.place;
}

CvgLineage
cvg_row_lineage(CvgRel *rel, CvgSlice key, CvgSlice state)
{
	CvgLineage	lineage;

	/* as text, the key stays the same when its columns get wider types */
	return cvg_stored_lineage(state, &lineage) ? lineage :
		cvg_first_lineage(cvg_rel_key_text(rel, key), state);
}

CvgSlice
cvg_key_part(CvgSlice key, int place)
{
	CvgReader	reader = cvg_reader(key);
	size_t		start;

	for (int i = 0; i < place; i++)
		(void) cvg_get_value(&reader);
	start = reader.pos;
	(void) cvg_get_value(&reader);
	return cvg_slice(key.data + start, reader.pos - start);
}

CvgSlice
cvg_key_with_part(CvgSlice key, int place, CvgSlice part)
{
	CvgSlice	old = cvg_key_part(key, place);
	size_t		start = old.data - key.data;
	CvgBuf		out = cvg_new_buf();

	cvg_put_bytes(&out, key.data, start);
	cvg_put_bytes(&out, part.data, part.len);
	cvg_put_bytes(&out, old.data + old.len, key.len - start - old.len);
	return cvg_buf_slice(&out);
}
