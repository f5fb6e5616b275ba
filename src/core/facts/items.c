/*-------------------------------------------------------------------------
 *
 * items.c
 *	  Finding the items of a list or text in its content.
 *
 * layout.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/layout.h"

#include <xxhash.h>

uint32
cvg_content_hash(CvgShape shape, CvgSlice content)
{
	/* a merge may leave a text without its last line feed */
	bool		has_feed = shape == CVG_SHAPE_TEXT && content.len > 0 &&
		content.data[content.len - 1] == '\n';

	return (uint32) XXH3_64bits(content.data, content.len - has_feed);
}

CvgPassage
cvg_root_passage(CvgDot dot, uint32 length, uint32 hash)
{
	return (CvgPassage) {dot, .parent = CVG_NO_PARENT, .item = length > 0,
						 .twin = {((UINT64CONST(1) << 32) * length + hash) & CVG_TWIN_MASK}};
}

CvgIndexedContent
cvg_content_index(const CvgOpenCell *cell, CvgSlice content)
{
	CVG_VECTOR(uint32) starts = {0};

	if (cell->shape == CVG_SHAPE_TEXT)
		return (CvgIndexedContent) {content, (uint32) content.len};
	for (size_t at = 0; at < content.len; at += strlen((const char *) content.data + at) + 1)
		*CVG_APPEND(cell->mem, starts) = (uint32) at;
	*CVG_APPEND(cell->mem, starts) = (uint32) content.len;
	return (CvgIndexedContent) {content, starts.n - 1, starts.at};
}

CvgSlice
cvg_content_items(const CvgIndexedContent *content, uint64 from, uint32 len)
{
	const uint32 *starts = content->starts;

	Assert(from + len <= content->length);
	return starts == NULL ? cvg_slice(content->bytes.data + from, len) :
		cvg_slice(content->bytes.data + starts[from], starts[from + len] - starts[from]);
}

bool
cvg_items_attach(CvgOpenCell *cell, CvgSlice content)
{
	CvgIndexedContent items = cvg_content_index(cell, content);
	uint32		hash = cvg_content_hash(cell->shape, content);

	if (cell->passages.n == 0 && cell->birth.stamp != 0)
	{
		cell->hash = hash;
		*CVG_APPEND(cell->mem, cell->passages) =
			cvg_root_passage(cvg_write_of(cell->birth),
							 items.length - (cell->shape == CVG_SHAPE_TEXT), hash);
		if (items.length > 0)
			*CVG_APPEND(cell->mem, cell->facts) =
				(CvgFact) {0, 1, items.length, .dot = cell->birth};
	}
	cvg_vector_foreach(CvgFact, f, cell->facts)
	{
		if (f->kind != CVG_FACT_VALUE ||
			(f->flags & (CVG_FACT_HIDDEN | CVG_FACT_GONE | CVG_FACT_UNREAD)))
			continue;
		if (f->position + f->len > items.length)
			return false;
		f->bytes = cvg_content_items(&items, f->position, f->len);
	}
	return hash == cell->hash && cell->passages.n > 0;
}
