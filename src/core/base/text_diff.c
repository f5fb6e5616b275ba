/*-------------------------------------------------------------------------
 *
 * text_diff.c
 *	  An edit script between two texts, as their writer would describe it.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/text_diff.h"

/* A word of more bytes than this is compared by its characters. */
#define LONGEST_WORD	64

/* What a text is cut into. */
typedef enum Grain
{
	LINES,
	WORDS,
	CHARACTERS
} Grain;

/* Two edits are joined if so few bytes are between them that these may be equal by chance. */
static const int chance_bytes[] = {[LINES] = 32, [WORDS] = 0, [CHARACTERS] = 8};

/* Two texts, and the edits that were found so far. */
typedef struct Texts
{
	CvgSlice	a;
	CvgSlice	b;
	CvgScript	script;
} Texts;

/* Is there a digit at this position, which may be outside of the text? */
static inline bool
is_digit(CvgSlice text, int at)
{
	return at >= 0 && (size_t) at < text.len && text.data[at] >= '0' && text.data[at] <= '9';
}

/* Is this byte in the middle of a UTF-8 character? */
static inline bool
continues(uint8 c)
{
	return (c & 0xc0) == 0x80;
}

/* Are there one or two digits next to this separator, and then another such one and a digit? */
static bool
is_in_date(CvgSlice text, int at, int step)
{
	int			other = at + (is_digit(text, at + 2 * step) ? 3 : 2) * step;

	return is_digit(text, other + step) && text.data[other] == text.data[at];
}

/*
 * Is the character that begins here part of a word or number?  From U+2000 on, each character
 * stands alone: these are punctuation, symbols, and scripts that have no spaces.
 */
static inline bool
is_in_word(CvgSlice text, int at)
{
	uint8		c = text.data[at];

	if (c == '.' || c == ',' || c == ':' || c == '-' || c == '/')
		return is_digit(text, at - 1) && is_digit(text, at + 1) &&
			((c != '-' && c != '/') || is_in_date(text, at, 1) || is_in_date(text, at, -1));
	return c >= 0x80 ? c < 0xe2 :
		is_digit(text, at) || c == '_' || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

/* Does a line, word or character begin or end at this position? */
static inline bool
is_boundary(CvgSlice text, int at, Grain grain)
{
	int			before = at - 1;

	if (at == 0 || (size_t) at == text.len)
		return true;
	if (continues(text.data[at]))
		return false;
	if (grain != WORDS)
		return grain == CHARACTERS || text.data[before] == '\n';
	while (before > 0 && continues(text.data[before]))
		before--;
	return !is_in_word(text, before) || !is_in_word(text, at);
}

/* Return a range without the whole lines, words or characters that are equal at its ends. */
static CvgDiff
trimmed(const Texts *t, CvgDiff r, Grain grain)
{
	int			n = (int) cvg_common_start(t->a.data + r.a, t->b.data + r.b, Min(r.alen, r.blen));

	while (n > 0 && !(is_boundary(t->a, r.a + n, grain) && is_boundary(t->b, r.b + n, grain)))
		n--;
	r = (CvgDiff) {r.a + n, r.alen - n, r.b + n, r.blen - n};
	n = (int) cvg_common_end(t->a.data + r.a + r.alen, t->b.data + r.b + r.blen,
							 Min(r.alen, r.blen));
	while (n > 0 && !(is_boundary(t->a, r.a + r.alen - n, grain) &&
					  is_boundary(t->b, r.b + r.blen - n, grain)))
		n--;
	return (CvgDiff) {r.a, r.alen - n, r.b, r.blen - n};
}

/* Cut "len" bytes of a text, from "start" on, into items. */
static CvgItems
items_of(CvgSlice text, int start, int len, Grain grain)
{
	CvgItems	items = {text.data};
	int			max = 0;

	for (int at = start; at < start + len; at++)
	{
		if (at == start || is_boundary(text, at, grain))
			*CVG_PUSH(items.starts, items.n, max) = at;
	}
	*CVG_PUSH(items.starts, items.n, max) = start + len;
	items.n--;
	return items;
}

/* Return the edits for a range, in which whole lines, words or characters are replaced. */
static CvgScript
compare(const Texts *t, CvgDiff range, Grain grain)
{
	CvgDiff		r = trimmed(t, range, grain);
	CvgScript	out = {palloc(sizeof(CvgDiff)), 0, 1};
	CvgItems	a;
	CvgItems	b;
	CvgDiff    *edits;
	int			n;

	if (r.alen == 0 || r.blen == 0)
	{
		cvg_script_add(&out, r, 0);
		return out;
	}
	a = items_of(t->a, r.a, r.alen, grain);
	b = items_of(t->b, r.b, r.blen, grain);
	n = cvg_diff_items(&a, &b, &edits);
	for (const CvgDiff *e = edits; e < edits + n; e++)
		cvg_script_add(&out, (CvgDiff) {
					   (int) a.starts[e->a], (int) (a.starts[e->a + e->alen] - a.starts[e->a]),
					   (int) b.starts[e->b], (int) (b.starts[e->b + e->blen] - b.starts[e->b])},
					   chance_bytes[grain]);
	pfree(edits);
	pfree(a.starts);
	pfree(b.starts);
	return out;
}

/* Does a range of a text contain a word that is too long to be replaced whole? */
static bool
has_long_word(CvgSlice text, int start, int len)
{
	int			word = 0;

	for (int at = start; at < start + len && word <= LONGEST_WORD; at++)
		word = is_boundary(text, at, WORDS) ? 1 : word + 1;
	return word > LONGEST_WORD;
}

/* May an edit of a word end at this position?  Not within a character, or a number. */
static bool
may_cut(CvgSlice text, int at)
{
	return is_boundary(text, at, WORDS) ||
		(!continues(text.data[at]) && !(is_digit(text, at - 1) && is_digit(text, at)) &&
		 text.data[at] != '.' && text.data[at] != ',');
}

/* Return an edit as a mere insertion or deletion, if one text begins or ends with the other. */
static CvgDiff
without_stem(const Texts *t, CvgDiff e)
{
	int			n = Min(e.alen, e.blen);
	CvgSlice	longer = e.alen > n ? t->a : t->b;
	int			start = e.alen > n ? e.a : e.b;
	int			more = Max(e.alen, e.blen) - n;

	if (memcmp(t->a.data + e.a, t->b.data + e.b, n) == 0 && may_cut(longer, start + n))
		return (CvgDiff) {e.a + n, e.alen - n, e.b + n, e.blen - n};
	if (memcmp(t->a.data + e.a + e.alen - n, t->b.data + e.b + e.blen - n, n) == 0 &&
		may_cut(longer, start + more))
		return (CvgDiff) {e.a, e.alen - n, e.b, e.blen - n};
	return e;
}

/* Add an edit of whole words.  Replacements with one space between them become one. */
static void
add_words(Texts *t, CvgDiff edit)
{
	const CvgDiff *last = t->script.n > 0 ? &t->script.edits[t->script.n - 1] : NULL;
	CvgDiff		e = edit.alen > 0 && edit.blen > 0 ? without_stem(t, edit) : edit;
	bool		replaces = e.alen > 0 && e.blen > 0;
	CvgScript	characters;

	if (!replaces || !has_long_word(t->a, e.a, e.alen))
	{
		cvg_script_add(&t->script, e, replaces && last != NULL && last->alen > 0 &&
					   last->blen > 0 && t->a.data[e.a - 1] == ' ');
		return;
	}
	characters = compare(t, e, CHARACTERS);
	for (int i = 0; i < characters.n; i++)
		cvg_script_add(&t->script, characters.edits[i], 0);
	pfree(characters.edits);
}

int
cvg_diff_text(CvgSlice a, CvgSlice b, CvgDiff **script)
{
	Texts		t = {a.len > 0 ? a : cvg_slice("", 0), b.len > 0 ? b : cvg_slice("", 0),
					 {palloc(sizeof(CvgDiff)), 0, 1}};
	CvgScript	lines = compare(&t, (CvgDiff) {0, (int) a.len, 0, (int) b.len}, LINES);

	for (int i = 0; i < lines.n; i++)
	{
		CvgScript	words = compare(&t, lines.edits[i], WORDS);

		for (int k = 0; k < words.n; k++)
			add_words(&t, words.edits[k]);
		pfree(words.edits);
	}
	pfree(lines.edits);
	*script = t.script.edits;
	return t.script.n;
}

/* Move an insertion or deletion forward by whole words, but by at most "room" bytes. */
static CvgDiff
slid(const Texts *t, CvgDiff e, int room)
{
	int			n = e.alen > 0 && e.blen > 0 ?
		0 :
		(int) cvg_common_start(t->a.data + e.a, t->b.data + e.b, room);

	while (n > 0 &&
		   !(is_boundary(t->a, e.a + n, WORDS) && is_boundary(t->a, e.a + e.alen + n, WORDS) &&
			 is_boundary(t->b, e.b + n, WORDS) && is_boundary(t->b, e.b + e.blen + n, WORDS)))
		n--;
	return (CvgDiff) {e.a + n, e.alen, e.b + n, e.blen};
}

int
cvg_diff_words(CvgSlice a, CvgSlice b, CvgDiff **script)
{
	Texts		t = {a, b, {palloc(sizeof(CvgDiff)), 0, 1}};
	CvgScript	words = compare(&t, (CvgDiff) {0, (int) a.len, 0, (int) b.len}, WORDS);

	for (const CvgDiff *e = words.edits; e < words.edits + words.n; e++)
		add_words(&t,
				  slid(&t, *e,
					   (e + 1 < words.edits + words.n ? e[1].a : (int) a.len) - e->a - e->alen));
	pfree(words.edits);
	*script = t.script.edits;
	return t.script.n;
}

CvgDiff
cvg_changed_words(CvgSlice a, CvgSlice b)
{
	return trimmed(&(Texts) {a, b}, (CvgDiff) {0, (int) a.len, 0, (int) b.len}, WORDS);
}

CvgSlice
cvg_next_word(CvgSlice text, int *at)
{
	const uint8 first_ideograph = 0xe3;
	int			len = (int) text.len;
	int			start = *at;
	int			end;

	while (start < len && text.data[start] < first_ideograph &&
		   (continues(text.data[start]) || !is_in_word(text, start)))
		start++;
	end = Min(start + 1, len);
	while (end < len && (continues(text.data[end]) ||
						 (text.data[start] < first_ideograph && is_in_word(text, end))))
		end++;
	*at = end;
	return cvg_slice(text.data + start, end - start);
}
