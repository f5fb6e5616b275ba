/*
 * Fact cells and briefs: a byte for the shape, and a row state.  Whatever its cell says about the
 * value, merging it and writing to it stay inside, and give a valid state.
 */
#include "fuzz.h"

#include "../unit/merged_row.h"

static void
write_again(Row row)
{
	REQUIRE(cvg_rowstate_validate(row.state, NULL) == CVG_OK);
	if (row.has_value && cell_of(row).facts.len > 0 &&
		cvg_rowstate_last_dot(row.state).stamp < 1000)
		(void) row_change(row, row_saved(row, "a", 1000, SAMPLE_BASE), true);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	Row			ours;
	Row			theirs;

	if (size < 2 || cvg_rowstate_validate(cvg_slice(data + 1, size - 1), NULL) != CVG_OK)
		return 0;
	row_shape = (CvgShape) (1 + data[0] % CVG_SHAPE_TEXT);
	ours = row_saved(row_saved((Row) {0}, "a", 1, SAMPLE_BASE), "a", 2, SAMPLE_OURS);
	theirs = (Row) {cvg_slice(data + 1, size - 1), content_from(SAMPLE_THEIRS), true};
	if (cell_of(theirs).facts.len > 0 && !cvg_rowstate_ever_deleted(theirs.state))
	{
		write_again(theirs);
		write_again(row_merged(ours, theirs, 0, false).row);
		write_again(row_merged(theirs, ours, 0, false).row);
	}
	cvg_arena_free(&row_memory);
	return 0;
}
