/*
 * record.h: two writers, and a plain record of what they have added, changed and removed.
 *
 * A value consists of *entries*: elements, members, or one or more lines.  A writer can change or
 * remove only those in its own view.  A merged value is right if it has each entry that nobody has
 * removed, once and as it was last written, and nothing else.  test/sim/merges.c judges the order.
 */
#define MAX_ENTRIES 64
#define MAX_SAVES	128
#define MAX_PART	160
#define MAX_VALUE	8192

#include "row.h"

/* Two writers may change different parts of one entry. */
typedef enum Part
{
	FRONT,
	BODY,
	TAIL
} Part;

typedef struct Entry
{
	int			id;
	char		parts[TAIL + 1][MAX_PART];
	bool		is_removed;
	bool		may_be_new;		/* its writer's save looks just like one that adds it again */
	bool		may_be_moved;	/* both writers' saves look just like one move of an equal entry */
} Entry;

typedef struct Writer
{
	int			node;
	int			n;
	Entry		view[MAX_ENTRIES];
	int			nsaves;			/* since the last merge */
	Row			row;
	Row			saves[MAX_SAVES][2];	/* the row before and after each */
} Writer;

static Entry record[MAX_ENTRIES];
static int	nentries;
static CvgStamp now;
static bool is_traced;

static int
print_entry(const Entry *e, char *out)
{
	return sprintf(out, "%s%s%s|", e->parts[FRONT], e->parts[BODY], e->parts[TAIL]);
}

static void
save(Writer *w)
{
	char		value[MAX_VALUE] = "";

	for (int i = 0, len = 0; i < w->n; i++)
		len += print_entry(&w->view[i], value + len);
	if (is_traced)
		printf("# %c saves %s\n", 'a' + w->node, value);
	w->saves[w->nsaves][0] = w->row;
	w->saves[w->nsaves++][1] = w->row = saved(w->row, w->node == 0 ? "a" : "b", ++now, value);
}

/* Put an entry into a view, or take one out, and leave the record alone. */
static void
put(Writer *w, int at, Entry entry)
{
	memmove(w->view + at + 1, w->view + at, sizeof(Entry) * (w->n++ - at));
	w->view[at] = entry;
}

static Entry
take(Writer *w, int at)
{
	Entry		entry = w->view[at];

	memmove(w->view + at, w->view + at + 1, sizeof(Entry) * (--w->n - at));
	return entry;
}

static void
change(Writer *w, int at, Part part, const char *text)
{
	strlcpy(record[w->view[at].id].parts[part], text, MAX_PART);
	strlcpy(w->view[at].parts[part], text, MAX_PART);
}

static void
add(Writer *w, int at, const char *body)
{
	record[nentries] = (Entry) {nentries};
	put(w, at, record[nentries++]);
	change(w, at, BODY, body);
}

static void
drop(Writer *w, int at)
{
	record[take(w, at).id].is_removed = true;
}

/* Is a merged value right?  If so, it becomes the writer's view. */
static bool
judge(Writer *w, const char *value, bool is_reported)
{
	bool		is_found[MAX_ENTRIES] = {0};
	char		text[MAX_VALUE];

	for (w->n = 0; *value != '\0'; value += strlen(text))
	{
		const Entry *e = record;

		while (e < record + nentries &&
			   (is_found[e->id] || (e->is_removed && !(e->may_be_new && is_reported)) ||
				strncmp(value, text, print_entry(e, text)) != 0))
			e++;
		if (e == record + nentries)
			return false;
		is_found[e->id] = true;
		put(w, w->n, *e);
	}
	for (Entry *e = record; e < record + nentries; e++)
	{
		if (!is_found[e->id] && !e->is_removed && !(e->may_be_moved && is_reported))
			return false;
		e->is_removed = !is_found[e->id];
		e->may_be_new = e->may_be_moved = false;
	}
	return true;
}

/* Give a writer the changes of the other, and return whether that is reported.  Its view stays. */
static bool
receive(Writer *w, const Writer *other)
{
	bool		is_reported = false;

	for (int i = 0; i < other->nsaves; i++)
		w->row = received(w->row, other->saves[i][0], other->saves[i][1], &is_reported);
	if (is_traced)
		printf("# %c receives\n", 'a' + w->node);
	return is_reported;
}

/* Do so for both, and return whether both have the right value. */
static bool
merge(Writer *a, Writer *b)
{
	char		values[2][MAX_VALUE];
	bool		is_reported = receive(a, b);

	is_reported |= receive(b, a);
	print_value(a->row, values[0]);
	print_value(b->row, values[1]);
	if (is_traced)
		printf("# merged: %s\n", values[0]);
	a->nsaves = b->nsaves = 0;
	return strcmp(values[0], values[1]) == 0 && judge(a, values[0], is_reported) &&
		judge(b, values[1], is_reported);
}
