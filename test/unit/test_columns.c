/*
 * Which of our columns are meant by a definition that has no numbers: core/schema/columns.h.
 */
#include "unit.h"
#include "core/schema/columns.h"

/* Column 1 was renamed from "spare" to "old", and column 2 has taken its name. */
static void
test_without_numbers(void)
{
	CvgSlice	text = cvg_slice_cstring("text");
	CvgSlice	spare = cvg_slice_cstring("spare");
	CvgSlice	old = cvg_slice_cstring("old");
	CvgPastColumn past[] = {{1, spare, text, 1, 1, 10}, {1, old, text, 2, 1, 20},
	{2, spare, text, 3, 2, 30}};
	CvgColumn	columns[] = {{spare, text,.number = 1}, {old, text,.number = 1}};
	const CvgPastColumn *then[2];

	cvg_past_find(past, 3, &(CvgDescriptor) {.ncolumns = 1,.columns = columns}, then);
	CHECK(then[0] == &past[0]);
	cvg_past_find(past, 3, &(CvgDescriptor) {.ncolumns = 2,.columns = columns}, then);
	CHECK(then[0] == &past[2] && then[1] == &past[1]);

	/* a node that is ahead of us is still waited for */
	cvg_past_find(past, 2, &(CvgDescriptor) {.ncolumns = 2,.columns = columns}, then);
	CHECK(then[0] == NULL || then[1] == NULL);
}

int
main(void)
{
	unit_start(1);
	test_without_numbers();
	return unit_done();
}
