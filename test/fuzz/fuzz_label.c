/*
 * Labels: what parses has only this spelling, and any value comes back from the label that it owns.
 */
#include "fuzz.h"

#include "core/log/label.h"

/* Fail unless an element is what cvg_label_put_element() makes of its value. */
static void
check_element(CvgSlice element)
{
	size_t		quoted = element.data[0] == '"';
	CvgBuf		value = cvg_new_buf();
	CvgBuf		again = cvg_new_buf();

	for (size_t i = quoted; i < element.len - quoted; i++)
		cvg_put_u8(&value, element.data[element.data[i] == '\\' ? ++i : i]);
	cvg_label_put_element(&again, cvg_buf_slice(&value));
	REQUIRE(cvg_slice_eq(cvg_buf_slice(&again), element));
	cvg_buf_free(&value);
	cvg_buf_free(&again);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	CvgLabel	label = cvg_label_parse(cvg_slice(data, size));
	CvgBuf		text = cvg_new_buf();

	cvg_label_put(&text, label);
	REQUIRE(label.kind == CVG_LABEL_INVALID ||
			cvg_slice_eq(cvg_buf_slice(&text), cvg_slice(data, size)));
	REQUIRE((label.kind == CVG_LABEL_OWNED) == (label.owner.len > 0));
	if (label.owner.len > 0)
		check_element(label.owner);
	if (label.reader.len > 0)
		check_element(label.reader);

	cvg_buf_reset(&text);
	cvg_put_u8(&text, '{');
	cvg_label_put_element(&text, cvg_slice(data, size));
	cvg_put_u8(&text, '}');
	label = cvg_label_parse(cvg_buf_slice(&text));
	REQUIRE(memchr(text.data, '\0', text.len) != NULL ? label.kind == CVG_LABEL_INVALID :
			label.kind == CVG_LABEL_OWNED && label.owner.len == text.len - 2);
	cvg_buf_free(&text);
	return 0;
}
