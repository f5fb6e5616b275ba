/*
 * test_text_diff.c: the edits between two texts, by lines, words and characters.
 *
 *	CASES=n random pairs, SEED=first seed.
 */
#include "gen.h"
#include "core/base/scan.h"
#include "core/base/text_diff.h"

/*
 * Check that the script leads from a to b.  Returns it as text, and the deleted bytes in *deleted.
 */
static const char *
edits_of(CvgSlice a, CvgSlice b, int *deleted)
{
	CvgBuf		text = cvg_new_buf();
	CvgBuf		result = cvg_new_buf();
	CvgDiff    *script;
	int			n = cvg_diff_text(a, b, &script);
	int			at = 0;

	*deleted = 0;
	for (const CvgDiff *d = script; d < script + n; at = d->a + d->alen, d++)
	{
		CHECK(d->alen + d->blen > 0 && (d == script || d->a > at), "edits are apart");
		CHECK((d->a == a.len || (a.data[d->a] & 0xc0) != 0x80) &&
			  (d->b + d->blen == b.len || (b.data[d->b + d->blen] & 0xc0) != 0x80),
			  "characters stay whole");
		cvg_put_bytes(&result, a.data + at, d->a - at);
		CHECK(result.len == d->b);
		cvg_put_bytes(&result, b.data + d->b, d->blen);
		cvg_put_u8(&text, '[');
		cvg_put_bytes(&text, a.data + d->a, d->alen);
		cvg_put_u8(&text, '>');
		cvg_put_bytes(&text, b.data + d->b, d->blen);
		cvg_put_u8(&text, ']');
		*deleted += d->alen;
	}
	cvg_put_bytes(&result, a.data + at, a.len - at);
	CHECK(cvg_slice_eq(gen_take(&result), b), "the script leads to the new text");
	cvg_put_u8(&text, 0);
	pfree(script);
	return (const char *) gen_take(&text).data;
}

static void
test_examples(void)
{
	static const char *const examples[][3] = {
		{"It is 100 euros.", "It is 120 euros.", "[100>120]"},
		{"It is 100 euros.", "It is 1000 euros.", "[100>1000]"},
		{"It is 1.50 now", "It is 1.75 now", "[1.50>1.75]"},
		{"It is 1 now", "It is 1.5 now", "[1>1.5]"},
		{"Hello wrld", "Hello world", "[wrld>world]"},
		{"Hello", "HelloA", "[>A]"},
		{"a b", "Xa bY", "[>X][>Y]"},
		{"two eggs", "two egg", "[s>]"},
		{"the old house", "the new barn", "[old house>new barn]"},
		{"Grüße aus Köln", "Grüsse aus Köln", "[Grüße>Grüsse]"},
		{"今日は晴れです", "今日は雨です", "[晴れ>雨]"},
		{"Item 1\nItem 3\n", "Item 1\nItem 2\nItem 3\n", "[>Item 2\n]"},
		{"", "new", "[>new]"},
		{"same", "same", ""},
	};
	int			deleted;

	for (int i = 0; i < lengthof(examples); i++)
	{
		const char *found = edits_of(cvg_slice_cstring(examples[i][0]),
									 cvg_slice_cstring(examples[i][1]), &deleted);

		CHECK(strcmp(found, examples[i][2]) == 0, "%s for %s", found, examples[i][2]);
	}
}

/* Append n random words out of "kinds", each followed by the separator. */
static void
put_words(CvgBuf *out, int n, int kinds, const char *separator)
{
	static const char *const letters[] = {"a", "b", "7", "é", "語", "e", "f", "g"};

	while (n-- > 0)
	{
		for (int k = unit_below(kinds) + lengthof(letters); k > 0; k /= lengthof(letters))
			cvg_print_string(out, letters[k % lengthof(letters)]);
		cvg_print_string(out, separator);
	}
}

/* Long insertions at both ends, and in places between, delete next to nothing. */
static void
test_long(int kinds, const char *separator, int places)
{
	CvgBuf		old = cvg_new_buf();
	CvgBuf		new = cvg_new_buf();
	size_t		len;
	int			deleted;

	put_words(&new, 3000, 5000, separator);
	for (int i = 0; i < places; i++)
	{
		size_t		start = old.len;

		put_words(&old, 20000 / places, kinds, separator);
		cvg_put_bytes(&new, old.data + start, old.len - start);
		put_words(&new, 3000 / places, 5000, separator);
	}
	len = old.len;
	(void) edits_of(gen_take(&old), gen_take(&new), &deleted);
	CHECK(deleted <= len / 100, "%d of %zu bytes are deleted: %d kinds of words, %d places",
		  deleted, len, kinds, places);
	gen_reset();
}

static void
test_random(int cases)
{
	static const char *const separators[] = {" ", "\n", "", ".", ", "};
	int			deleted;

	while (cases-- > 0)
	{
		CvgBuf		old = cvg_new_buf();
		CvgBuf		new = cvg_new_buf();

		for (int i = unit_below(12); i > 0; i--)
		{
			size_t		start = old.len;

			put_words(gen_chance(80) ? &old : &new, unit_below(gen_chance(5) ? 60 : 4), 20,
					  separators[unit_below(lengthof(separators))]);
			if (gen_chance(70))
				cvg_put_bytes(&new, old.data + start, old.len - start);
		}
		(void) edits_of(gen_take(&old), gen_take(&new), &deleted);
		gen_reset();
	}
}

int
main(void)
{
	unit_start(unit_env_seed());
	test_examples();
	test_long(1, "\n", 1);
	test_long(1, " ", 1);
	test_long(30, " ", 3);
	test_long(5000, " ", 1000);
	test_long(5000, "\n", 1000);
	test_long(5000, "", 3);
	test_random(unit_env_cases(10000));
	gen_reset();
	return unit_done();
}
