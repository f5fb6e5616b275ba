/*
 * Seeded editing sessions: two people use one value as applications let them, each on a node of
 * their own.  sessions/record.h says which results are right; that record is model-labelled.
 *
 * A session has one or two rounds, each of which ends in a merge.  TRACE=1 prints the first wrong
 * session of each family, and VERDICTS=1 a line for each session.  bench/sessions.sh runs this
 * program on the code of earlier releases.
 */
#include "unit.h"

#include "sessions/record.h"

static int	nwords;

/* Like psprintf(), for a text that is needed only for a short while. */
static const char *string(const char *format,...) pg_attribute_printf(1, 2);

static const char *
string(const char *format,...)
{
	static char ring[256][MAX_PART];
	static uint8 next;
	va_list		args;

	va_start(args, format);
	vsnprintf(ring[++next], MAX_PART, format, args);
	va_end(args);
	return ring[next];
}

/* --- entries; no two words of a session are equal --- */

static const char *
word(void)
{
	int			n = nwords++;

	return string("%c%c%c%c", "bdfgklmnprs"[n % 11], "aeiou"[n % 5], "cdlmnrt"[n % 7],
				  "aoy"[n % 3]);
}

static const char *
sentence(void)
{
	const char *words = unit_below(2) == 0 ? "The" : word();

	for (int n = 2 + unit_below(3); n > 0; n--)
		words = string("%s %s", words, word());
	return string("%s.", words);
}

static const char *
task(void)
{
	return string("- [ ] %s", word());
}

static const char *
key(void)
{
	return string("%c/%s=", 'a' + unit_below(4), word());
}

/* --- texts --- */

/* Type a part of an entry, with a save after most words. */
static void
type(Writer *w, int at, Part part, const char *typed)
{
	for (int len = (int) strlen(w->view[at].parts[part]) + 1; typed[len - 1] != '\0'; len++)
	{
		if (typed[len] != '\0' && (typed[len] != ' ' || unit_below(4) == 0))
			continue;
		change(w, at, part, string("%.*s", len, typed));
		save(w);
	}
}

/* Return where both writers add an entry: mostly at the end. */
static int
place(const Writer *w)
{
	return unit_below(2) == 0 ? w->n : unit_below(w->n);
}

static void
type_paragraphs(Writer *w[2])
{
	for (int i = 0, at = place(w[0]); i < 2; i++)
	{
		add(w[i], at, "");
		type(w[i], at, BODY, sentence());
	}
}

static void
fill_bullets(Writer *w[2])
{
	for (int i = 0, at = place(w[0]); i < 2; i++)
	{
		for (int k = 0, n = 1 + unit_below(2); k < n; k++)
		{
			add(w[i], at + k, "- [ ] ");
			save(w[i]);
			type(w[i], at + k, BODY, task());
		}
	}
}

static void
fill_templates(Writer *w[2])
{
	for (int i = 0, at = place(w[0]); i < 2; i++)
	{
		const char *name = word();

		add(w[i], at, "Name: |Dose: ");
		save(w[i]);
		change(w[i], at, BODY, string("Name: %s|Dose: ", name));
		if (unit_below(2) == 0)
			save(w[i]);
		change(w[i], at, TAIL, string("%d", 5 << unit_below(3)));
		save(w[i]);
	}
}

static void
replace_placeholders(Writer *w[2])
{
	for (int i = 0, at = place(w[0]); i < 2; i++)
	{
		add(w[i], at, "New task");
		save(w[i]);
		change(w[i], at, BODY, unit_below(3) == 0 ? string("New %s", word()) : sentence());
		save(w[i]);
	}
}

static void
undo_bullet(Writer *w[2])
{
	int			at = place(w[0]);

	for (int i = 0; i < 2; i++)
	{
		add(w[i], at, "- [ ] ");
		save(w[i]);
	}
	type(w[0], at, BODY, task());
	if (unit_below(2) == 0)
		type(w[1], at, BODY, task());
	drop(w[1], at);
	save(w[1]);
}

/* One person's saves are repeated on the other node, where the typing then goes on. */
static void
retry_saves(Writer *w[2])
{
	int			at = place(w[0]);

	add(w[0], at, word());
	put(w[1], at, w[0]->view[at]);
	for (int n = 1 + unit_below(3); n > 0; n--)
	{
		const char *longer = string("%s %s", w[0]->view[at].parts[BODY], word());

		for (int i = 0; i < 2; i++)
		{
			change(w[i], at, BODY, longer);
			save(w[i]);
		}
	}
	if (unit_below(2) == 0)
		type(w[1], at, TAIL, string(" %s", sentence()));
}

/* Save a line with another word in the place of one, or without that. */
static void
correct(Writer *w, int at)
{
	const char *old = w->view[at].parts[BODY];
	const char *start = unit_below(2) == 0 ? old : strchr(old, ' ') + 1;
	const char *end = strchr(start, ' ');

	change(w, at, BODY, string("%.*s%s%s", (int) (start - old), old,
							   unit_below(3) == 0 ? "" : string("%s ", word()), end + 1));
	save(w);
}

/* Return a line that is still like itself after two corrections. */
static const char *
long_sentence(void)
{
	const char *first = word();

	return string("%s %s %s", first, sentence(), sentence());
}

/*
 * A line is retried.  One node gets both saves, and corrects or removes it, while the other adds a
 * line.  Two entries that begin alike look the same, so the old line may stay beside its
 * correction.
 */
static void
retry_and_lag(Writer *w[2])
{
	int			at = place(w[0]);
	int			first = unit_below(2);

	add(w[0], at, long_sentence());
	put(w[1], at, w[0]->view[at]);
	save(w[first]);
	save(w[1 - first]);
	(void) receive(w[0], w[1]);
	if (unit_below(4) == 0)
	{
		drop(w[0], at);
		save(w[0]);
	}
	else
	{
		record[nentries] = w[0]->view[at];
		record[nentries].id = nentries;
		record[nentries].is_removed = record[nentries].may_be_new = true;
		nentries++;
		for (int n = 1 + unit_below(2); n > 0; n--)
			correct(w[0], at);
	}
	add(w[1], at + 1, sentence());
	save(w[1]);
}

/*
 * A line is retried.  One node gets both saves, and adds a line.  It then removes the retried one,
 * perhaps after a correction, while the other adds a line too.
 */
static void
retry_add_and_remove(Writer *w[2])
{
	int			at = place(w[0]);
	int			first = unit_below(2);

	add(w[0], at, long_sentence());
	put(w[1], at, w[0]->view[at]);
	save(w[first]);
	save(w[1 - first]);
	(void) receive(w[0], w[1]);
	for (int i = 0; i < 2; i++)
	{
		add(w[i], at + 1, sentence());
		save(w[i]);
	}
	if (unit_below(3) == 0)
		correct(w[0], at);
	drop(w[0], at);
	save(w[0]);
}

/* Some lines are retried.  When both nodes have both saves, they remove or correct those lines. */
static void
retry_and_remove(Writer *w[2])
{
	int			at = place(w[0]);
	int			n = 2 + unit_below(2);

	for (int k = 0; k < n; k++)
	{
		add(w[0], at, long_sentence());
		put(w[1], at, w[0]->view[at]);
	}
	save(w[0]);
	save(w[1]);
	CHECK(merge(w[0], w[1]));
	while (n-- > 0)
	{
		Writer	   *one = w[unit_below(2)];

		if (unit_below(3) == 0)
			correct(one, at + n);
		if (unit_below(4) > 0)
			drop(one, at + n);
		save(one);
	}
}

/* Both begin an entry alike, and then edit it.  The first has got the other's save by then. */
static void
begin_alike_and_lag(Writer *w[2])
{
	const char *line = long_sentence();
	int			at = place(w[0]);

	for (int i = 0; i < 2; i++)
	{
		add(w[i], at, line);
		save(w[i]);
	}
	(void) receive(w[0], w[1]);
	if (unit_below(3) == 0)
	{
		change(w[0], at, BODY, string("%s %s", word(), word()));
		save(w[0]);
	}
	else
	{
		correct(w[0], at);
		type(w[0], at, TAIL, string(" %s", word()));
	}
	type(w[1], at, TAIL, string(" %s", sentence()));
}

/* Both make one correction, and then add to that line or another. */
static void
correct_alike(Writer *w[2])
{
	int			at = unit_below(w[0]->n);
	const char *old = w[0]->view[at].parts[BODY];
	const char *new = string("%.*s %s%s", (int) strcspn(old, " "), old, word(), strchr(old, ' '));

	for (int i = 0; i < 2; i++)
	{
		int			other = (at + i) % w[i]->n;

		change(w[i], at, BODY, new);
		save(w[i]);
		type(w[i], other, TAIL, string("%s %s", w[i]->view[other].parts[TAIL], word()));
	}
}

static void
rewrite_and_append(Writer *w[2])
{
	int			at = unit_below(w[0]->n);

	for (int i = 0, rewriter = unit_below(2); i < 2; i++)
	{
		const Entry *e = &w[i]->view[at];

		for (int n = i == rewriter ? 1 + unit_below(2) : 0; n > 0; n--)
		{
			change(w[i], at, BODY, sentence());
			save(w[i]);
		}
		if (i != rewriter && unit_below(4) > 0)
			type(w[i], at, TAIL, string("%s %s", e->parts[TAIL], sentence()));
		else if (i != rewriter)
		{
			change(w[i], at, FRONT, string("%s: %s", word(), e->parts[FRONT]));
			save(w[i]);
		}
	}
}

/* One clears a paragraph and types another.  The other does the same, or adds to the old one. */
static void
clear_and_type(Writer *w[2])
{
	int			at = unit_below(w[0]->n);
	bool		is_by_both = unit_below(3) == 0;

	for (int i = 0; i <= is_by_both; i++)
	{
		if (is_by_both)
		{
			drop(w[i], at);
			add(w[i], at, "");
		}
		change(w[i], at, BODY, "");
		save(w[i]);
		type(w[i], at, BODY, sentence());
	}
	if (!is_by_both)
		type(w[1], at, TAIL, string("%s %s", w[1]->view[at].parts[TAIL], sentence()));
}

/* Both remove an entry, and one puts another in its place. */
static void
replace_and_remove(Writer *w[2])
{
	int			at = unit_below(w[0]->n);

	drop(w[0], at);
	drop(w[1], at);
	add(w[unit_below(2)], at, word());
	save(w[0]);
	save(w[1]);
}

/* --- lists --- */

/* Move an entry.  Nothing tells a move to an end from the opening of a recent page. */
static void
drag(Writer *w, int from, int to)
{
	int			ends[] = {w->view[0].id, w->view[w->n - 1].id};

	put(w, to, take(w, from));
	record[w->view[to].id].may_be_new |= to == 0 || to == w->n - 1;
	if (abs(from - to) == 1 && (w->view[0].id != ends[0] || w->view[w->n - 1].id != ends[1]))
		record[w->view[from].id].may_be_new = true;
	save(w);
}

/*
 * A last line is retried.  One node gets both saves, and drags it to the top.  The other appends.
 */
static void
retry_and_drag(Writer *w[2])
{
	int			at = w[0]->n;
	int			first = unit_below(2);

	add(w[0], at, sentence());
	put(w[1], at, w[0]->view[at]);
	save(w[first]);
	save(w[1 - first]);
	(void) receive(w[0], w[1]);
	drag(w[0], at, 0);
	add(w[1], at + 1, sentence());
	save(w[1]);
}

static void
drag_any(Writer *w)
{
	int			from = unit_below(w->n);

	drag(w, from, unit_below(w->n));
}

static void
drag_and_edit(Writer *w[2])
{
	int			at = unit_below(w[0]->n);

	for (int n = 1 + unit_below(3); n > 0; n--)
		drag_any(w[0]);
	type(w[1], at, TAIL, string("%s %s", w[1]->view[at].parts[TAIL], word()));
}

static void
drag_twice(Writer *w[2])
{
	for (int n = 2 + unit_below(4); n > 0; n--)
		drag_any(w[n % 2]);
}

static void
drag_and_remove(Writer *w[2])
{
	drag_any(w[0]);
	drop(w[1], unit_below(w[1]->n));
	save(w[1]);
}

/* After both have made the same moves, one removes an entry while the other only adds one. */
static void
remove_after_drags(Writer *w[2])
{
	add(w[0], w[0]->n, sentence());
	save(w[0]);
	for (int n = 1 + unit_below(2); n > 0; n--)
	{
		int			from = unit_below(w[1]->n);
		int			to = unit_below(w[1]->n);

		for (int i = 0; i < 2; i++)
			drag(w[i], from, to);
	}
	CHECK(merge(w[0], w[1]));
	drop(w[0], unit_below(2) == 0 ? w[0]->n - 1 : unit_below(w[0]->n));
	save(w[0]);
	add(w[1], unit_below(2) == 0 ? w[1]->n : 0, sentence());
	save(w[1]);
}

static int
entry_cmp(const void *a, const void *b)
{
	return strcmp(((const Entry *) a)->parts[BODY], ((const Entry *) b)->parts[BODY]);
}

static void
add_and_sort(Writer *w[2])
{
	for (int i = 0; i < 2; i++)
	{
		add(w[i], 0, word());
		qsort(w[i]->view, w[i]->n, sizeof(Entry), entry_cmp);
		save(w[i]);
	}
}

/* Save a reading, which pushes out the oldest. */
static void
push(Writer *w, const char *reading)
{
	add(w, w->n, reading);
	drop(w, 0);
	save(w);
}

/* The readings of one writer often equal earlier ones. */
static void
add_readings(Writer *w[2])
{
	for (int i = 0, repeater = unit_below(2); i < 2; i++)
	{
		for (int n = 1 + unit_below(2); n > 0; n--)
			push(w[i], i == repeater ? w[i]->view[unit_below(3)].parts[BODY] : word());
	}
}

/* Both read what falls out.  Two equal drags make the same saves, so a report will do. */
static void
repeat_oldest(Writer *w[2])
{
	for (int i = 0; i < 2; i++)
	{
		push(w[i], w[i]->view[0].parts[BODY]);
		record[nentries - 1].may_be_moved = i == 1;
		if (unit_below(2) == 0)
			push(w[i], word());
	}
}

/* The readings were all equal for a while, and the first other one is now the oldest. */
static void
add_after_steady(Writer *w[2])
{
	const char *steady = word();

	for (int i = 0; i < 2 * w[0]->n; i++)
		push(w[0], i < w[0]->n ? steady : word());
	CHECK(merge(w[0], w[1]));
	add_readings(w);
}

static void
reverse_and_remove(Writer *w[2])
{
	for (int i = 1; i < w[0]->n; i++)
		put(w[0], 0, take(w[0], i));
	save(w[0]);
	drop(w[1], unit_below(w[1]->n));
	save(w[1]);
}

/* One opens a recent page again, and the other opens new ones, which push out the oldest. */
static void
open_pages(Writer *w[2])
{
	int			at = 1 + unit_below(w[0]->n - 1);

	add(w[0], 0, string("%s", w[0]->view[at].parts[BODY]));
	drop(w[0], at + 1);
	save(w[0]);
	for (int n = 1 + unit_below(3); n > 0; n--)
	{
		drop(w[1], w[1]->n - 1);
		add(w[1], 0, word());
		save(w[1]);
	}
}

/* The same in a list that has its newest entry last. */
static void
append_pages(Writer *w[2])
{
	int			at = unit_below(w[0]->n - 1);

	add(w[0], w[0]->n, string("%s", w[0]->view[at].parts[BODY]));
	drop(w[0], at);
	save(w[0]);
	for (int n = 1 + unit_below(3); n > 0; n--)
		push(w[1], word());
}

/* --- sets and documents --- */

static void
add_and_remove(Writer *w[2])
{
	for (int n = 2 + unit_below(6); n > 0; n--)
	{
		Writer	   *one = w[unit_below(2)];

		if (one->n > 0 && unit_below(2) == 0)
			drop(one, unit_below(one->n));
		else
			add(one, one->n, key());
		save(one);
	}
}

/* One changes the defaults, and the other then saves what it has; at first, that is an insert. */
static void
change_defaults(Writer *w[2])
{
	drop(w[0], unit_below(w[0]->n));
	if (unit_below(2) == 0)
		change(w[0], unit_below(w[0]->n), TAIL, word());
	save(w[0]);
	save(w[1]);
}

/* The same, but none of the defaults is left. */
static void
replace_defaults(Writer *w[2])
{
	bool		is_by_steps = unit_below(2) == 0;

	for (int n = 1 + unit_below(2), old = w[0]->n; old > 0 || n > 0;)
	{
		if (n == 0 || (old > 0 && unit_below(3) > 0))
			drop(w[0], unit_below(old--));
		else if (n-- > 0)
			add(w[0], w[0]->n, key());
		if (is_by_steps && w[0]->n > 0)
			save(w[0]);
	}
	save(w[0]);
	save(w[1]);
}

/* --- families --- */

typedef struct Family
{
	const char *name;			/* begins with the kind of value */
	const char *(*entry) (void);
	void		(*round) (Writer *w[2]);
} Family;

static const Family families[] = {
	{"text: two paragraphs are typed", sentence, type_paragraphs},
	{"text: bullets are opened and filled", task, fill_bullets},
	{"text: templates are filled in", sentence, fill_templates},
	{"text: placeholders are replaced", sentence, replace_placeholders},
	{"text: one of two bullets is undone", task, undo_bullet},
	{"text: saves are retried", sentence, retry_saves},
	{"text: retried, and corrected while a node lags", sentence, retry_and_lag},
	{"text: retried, and removed while a node lags", sentence, retry_add_and_remove},
	{"text: retried, and dragged while a node lags", sentence, retry_and_drag},
	{"text: retried, and later removed by both", sentence, retry_and_remove},
	{"text: begun alike, and edited while a node lags", sentence, begin_alike_and_lag},
	{"text: both make one correction", sentence, correct_alike},
	{"text: rewritten, and added to", sentence, rewrite_and_append},
	{"text: cleared, and typed anew", sentence, clear_and_type},
	{"text: replaced, and removed", word, replace_and_remove},
	{"text: dragged, and edited", sentence, drag_and_edit},
	{"text: dragged by both", sentence, drag_twice},
	{"text: dragged, and removed", sentence, drag_and_remove},
	{"text: dragged alike, and later removed", sentence, remove_after_drags},
	{"text: the last readings", word, add_readings},
	{"text: both read what falls out (kept or reported)", word, repeat_oldest},
	{"text: readings after steady ones", word, add_after_steady},
	{"text: reversed, and removed", word, reverse_and_remove},
	{"text: recently opened", word, open_pages},
	{"text: recently opened, the newest last", word, append_pages},
	{"text: a late default row", sentence, change_defaults},
	{"text: no default is left, and a late default row", sentence, replace_defaults},
	{"list: the last readings", word, add_readings},
	{"list: both read what falls out (kept or reported)", word, repeat_oldest},
	{"list: readings after steady ones", word, add_after_steady},
	{"list: reversed, and removed", word, reverse_and_remove},
	{"list: recently opened", word, open_pages},
	{"list: recently opened, the newest last", word, append_pages},
	{"list: added to and sorted", word, add_and_sort},
	{"list: dragged, and edited", word, drag_and_edit},
	{"list: dragged by both", word, drag_twice},
	{"list: dragged, and removed", word, drag_and_remove},
	{"list: dragged alike, and later removed", word, remove_after_drags},
	{"list: a late default row", word, change_defaults},
	{"list: no default is left, and a late default row", word, replace_defaults},
	{"set: added and removed", word, add_and_remove},
	{"set: a late default row", word, change_defaults},
	{"set: no default is left, and a late default row", word, replace_defaults},
	{"document: empty objects are pruned", key, add_and_remove},
	{"document: a late default row", key, change_defaults},
	{"document: no default is left, and a late default row", key, replace_defaults},
};

/* Run one session, and return whether all its merges are right. */
static bool
run_session(const Family *family, uint64 seed)
{
	static Writer a = {0};
	static Writer b = {1};
	bool		is_right = true;

	unit_start(seed);
	begin_rows(family->name[0]);
	nwords = unit_below(1000);
	now = nentries = a.n = b.n = a.nsaves = b.nsaves = 0;
	a.row = b.row = (Row) {0};
	for (int n = 4 + unit_below(3); n > 0; n--)
	{
		add(&a, 0, family->entry());
		put(&b, 0, a.view[0]);
	}
	save(&a);
	if (family->round != change_defaults && family->round != replace_defaults)
		is_right = merge(&a, &b);
	for (int n = 1 + unit_below(2); n > 0 && is_right; n--)
	{
		bool		is_a_first = b.row.state.len == 0 || unit_below(2) == 0;

		family->round((Writer *[]) {is_a_first ? &a : &b, is_a_first ? &b : &a});
		is_right = merge(&a, &b);
	}
	return is_right;
}

int
main(void)
{
	int			n = unit_env_cases(40);

	for (const Family *f = families; f < families + lengthof(families); f++)
	{
		int			wrong = 0;

		for (uint64 seed = unit_env_seed(); seed < unit_env_seed() + n; seed++)
		{
			bool		is_right = run_session(f, seed);

			if (getenv("VERDICTS") != NULL)
				printf("%sok - %s, seed " UINT64_FORMAT "\n", is_right ? "" : "not ", f->name,
					   seed);
			is_traced = !is_right && wrong++ == 0 && getenv("TRACE") != NULL;
			if (is_traced)
				(void) run_session(f, seed);
			is_traced = false;
		}
		printf("# %s\t%d\n", f->name, n - wrong);
		CHECK(wrong == 0, "%s", f->name);
	}
	return unit_done();
}
