/*-------------------------------------------------------------------------
 *
 * stripper.c
 *	  Removing from an entry all that a branch could not have read.
 *
 * An office strips each change once for each branch, so a change is decoded only up to its key.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/stripper.h"

#include <xxhash.h>

/* Stands for the number of commands before a restatement that replaces all earlier versions. */
#define ANY_COMMANDS	PG_UINT32_MAX

/* The latest restatement of a row between two commands. */
typedef struct CvgRestated
{
	uint64		row[2];			/* see hash_row() */
	uint32		commands;		/* before it */
	CvgStamp	stamp;
} CvgRestated;

/* The start of a change. */
typedef struct Head
{
	int			index;
	const CvgDescriptor *desc;
	CvgOp		op;
	CvgSlice	state;
	CvgSlice	key;
} Head;

/* Handles a change of the subset, and returns whether to keep its bytes. */
typedef bool (*ChangeFn) (CvgStripper *s, const Head *head, CvgBuf *out);

/* Is this a change to one of our own tables? */
static bool
is_of(const Head *head, const char *table)
{
	return cvg_slice_eq(head->desc->table, cvg_slice_cstring(table)) &&
		cvg_slice_eq(head->desc->schema, cvg_slice_cstring("converge"));
}

/* Is the row deleted after a change? */
static bool
is_dead(const Head *head)
{
	return cvg_rowstate_ever_deleted(head->state) &&
		!cvg_rowstate_alive(head->state, head->desc->on_delete);
}

/* Hash the table, the key and the last writer of a row; return the stamp of that write. */
static CvgStamp
hash_row(const Head *head, uint64 row[2])
{
	CvgDot		last = cvg_rowstate_last_dot(head->state);
	CvgDot		birth = head->desc->nkeys == 0 ? cvg_rowstate_birth(head->state) : CVG_NO_DOT;
	CvgSlice	names[] = {head->desc->schema, head->desc->table, last.replica, birth.replica};
	uint64		seed = (uint64) birth.stamp + (uint64) head->desc->number;
	XXH128_hash_t hash;

	for (size_t i = 0; i < lengthof(names); i++)
		seed = XXH3_64bits_withSeed(names[i].data, names[i].len, seed);
	hash = XXH3_128bits_withSeed(head->key.data, head->key.len, seed);
	row[0] = hash.low64;
	row[1] = hash.high64;
	return last.stamp;
}

/* Compare the rows and commands of two CvgRestated, for qsort() and bsearch(). */
static int
compare_restated(const void *a, const void *b)
{
	const CvgRestated *x = a;
	const CvgRestated *y = b;
	int			c = memcmp(x->row, y->row, sizeof(x->row));

	return c != 0 ? c : (x->commands > y->commands) - (x->commands < y->commands);
}

/* Note a change if it is a restatement or a note.  A ChangeFn. */
static bool
survey_change(CvgStripper *s, const Head *head, CvgBuf *out)
{
	CvgRestated found = {0};
	bool		repeats_row;

	if (is_of(head, "notes"))
	{
		CvgReader	key = cvg_reader(head->key);

		if (s->notes.data == NULL)
			cvg_buf_init(&s->notes);
		cvg_put_slice(&s->notes, cvg_get_value(&key).bytes);
	}
	s->alters |= head->op != CVG_OP_DELETE && is_dead(head);
	found.stamp = hash_row(head, found.row);
	repeats_row = head->op == CVG_OP_INSERT &&
		memcmp(found.row, s->last_row, sizeof(found.row)) == 0;
	if (repeats_row)
	{
		found.commands = is_dead(head) || s->last_is_insert ? ANY_COMMANDS : s->commands;
		*CVG_PUSH(s->restated, s->nrestated, s->max_restated) = found;
		s->alters = true;
	}
	memcpy(s->last_row, found.row, sizeof(found.row));
	s->last_is_insert = head->op == CVG_OP_INSERT;
	return false;
}

/* Does a restatement take the place of a change? */
static bool
is_restated(const CvgStripper *s, const Head *head)
{
	CvgRestated wanted = {.commands = s->commands};

	/* a discard is no write, and no restatement says that it has happened */
	if (s->nrestated == 0 || (head->op == CVG_OP_DELETE && !is_dead(head)))
		return false;
	wanted.stamp = hash_row(head, wanted.row);
	for (int i = 0; i < 2; i++, wanted.commands = ANY_COMMANDS)
	{
		const CvgRestated *found = bsearch(&wanted, s->restated, s->nrestated, sizeof(CvgRestated),
										   compare_restated);

		if (found != NULL && (wanted.stamp < found->stamp ||
							  (wanted.stamp == found->stamp && head->op != CVG_OP_INSERT)))
			return true;
	}
	return false;
}

/* Decide on a change, and replace that of a deleted row by its bare form.  A ChangeFn. */
static bool
strip_change(CvgStripper *s, const Head *head, CvgBuf *out)
{
	CvgBuf		bare;
	size_t		start;

	if (is_restated(s, head))
		return false;
	s->kept++;
	if (head->op == CVG_OP_DELETE || !is_dead(head))
		return true;
	cvg_buf_init(&bare);
	cvg_rowstate_bare(head->state, &bare);
	start = cvg_change_start(out, CVG_OP_INSERT, head->index, cvg_buf_slice(&bare));
	cvg_put_bytes(out, head->key.data, head->key.len);
	cvg_change_columns(out, 0);
	cvg_change_finish(out, start);
	cvg_buf_free(&bare);
	return false;
}

/* Does a change pass as one to a new row of a table that the entry has opened? */
static bool
is_opened(const CvgStripper *s, const Head *head)
{
	const CvgOpened *opened = s->opened != NULL ? &s->opened[head->index] : NULL;
	CvgDot		birth;

	if (opened == NULL || s->notes_passed < opened->note ||
		!cvg_rule_reads(&opened->rule, head->key))
		return false;
	birth = cvg_rowstate_birth(head->state);
	return birth.stamp >= opened->since.stamp && cvg_slice_eq(birth.replica, opened->since.replica);
}

/*
 * Decide on the change with which the bytes begin: set s->keeps_last, and s->left to its size.
 * Returns false if that needs more of its bytes.
 */
static bool
decide(CvgStripper *s, CvgSlice bytes, ChangeFn fn, CvgBuf *out)
{
	size_t		size = cvg_change_size(bytes);
	CvgReader	r = cvg_reader(cvg_slice(bytes.data, Min(size, bytes.len)));
	Head		head = {0};
	size_t		key_at;

	if (size == 0)
		return false;
	head.index = cvg_change_head(&r, &head.op, &head.state);
	head.desc = cvg_reader_ok(&r) && head.index < s->nrules ? s->descs[head.index] : NULL;
	key_at = r.pos;
	for (int i = 0; head.desc != NULL && i < head.desc->nkeys; i++)
		(void) cvg_get_value(&r);
	if (!cvg_reader_ok(&r) && size > bytes.len)
		return false;
	head.key = cvg_slice(bytes.data + key_at, r.pos - key_at);
	s->left = size;
	s->keeps_last = false;
	if (!cvg_reader_ok(&r) || head.desc == NULL)
		return true;
	s->commands += is_of(&head, "commands");
	s->notes_passed += is_of(&head, "notes");

	/* the survey has to see the withheld notes too */
	if (cvg_rule_reads(&s->rules[head.index], head.key) || is_opened(s, &head) ||
		(out == NULL && is_of(&head, "notes")))
		s->keeps_last = fn(s, &head, out);
	return true;
}

/* Handle as many of the bytes as can be decided on, and return the rest. */
static CvgSlice
pass_decided(CvgStripper *s, CvgSlice bytes, ChangeFn fn, CvgBuf *out)
{
	while (bytes.len > 0 && (s->left > 0 || decide(s, bytes, fn, out)))
	{
		size_t		len = Min(s->left, bytes.len);

		if (s->keeps_last)
			cvg_put_bytes(out, bytes.data, len);
		s->left -= len;
		bytes = cvg_slice(bytes.data + len, bytes.len - len);
	}
	return bytes;
}

/* Call fn for the changes that begin in the next bytes, and append those that it keeps. */
static void
pass_bytes(CvgStripper *s, CvgSlice bytes, ChangeFn fn, CvgBuf *out)
{
	if (s->head.len > 0)
	{
		cvg_put_bytes(&s->head, bytes.data, bytes.len);
		bytes = pass_decided(s, cvg_buf_slice(&s->head), fn, out);
		memmove(s->head.data, bytes.data, bytes.len);
		s->head.len = bytes.len;
		return;
	}
	bytes = pass_decided(s, bytes, fn, out);
	if (bytes.len == 0)
		return;
	if (s->head.data == NULL)
		cvg_buf_init(&s->head);
	cvg_put_bytes(&s->head, bytes.data, bytes.len);
}

void
cvg_survey_changes(CvgStripper *s, CvgSlice bytes)
{
	pass_bytes(s, bytes, survey_change, NULL);
}

void
cvg_survey_changes_end(CvgStripper *s)
{
	int			n = 0;

	if (s->nrestated > 1)
		qsort(s->restated, s->nrestated, sizeof(CvgRestated), compare_restated);
	for (int i = 0; i < s->nrestated; i++)
	{
		if (n > 0 && compare_restated(&s->restated[n - 1], &s->restated[i]) == 0)
			s->restated[n - 1].stamp = Max(s->restated[n - 1].stamp, s->restated[i].stamp);
		else
			s->restated[n++] = s->restated[i];
	}
	s->nrestated = n;
	s->left = s->head.len = s->commands = s->notes_passed = 0;
}

uint32
cvg_survey_find_note(const CvgStripper *s, CvgSlice id)
{
	CvgReader	r = cvg_reader(cvg_buf_slice(&s->notes));

	for (uint32 place = 1; cvg_reader_has_more(&r); place++)
	{
		if (cvg_slice_eq(cvg_get_slice(&r, r.len), id))
			return place;
	}
	return 0;
}

void
cvg_strip(CvgStripper *s, CvgSlice bytes, CvgBuf *out)
{
	pass_bytes(s, bytes, strip_change, out);
}

void
cvg_stripper_free(CvgStripper *s)
{
	if (s->head.data != NULL)
		cvg_buf_free(&s->head);
	if (s->notes.data != NULL)
		cvg_buf_free(&s->notes);
	if (s->restated != NULL)
		pfree(s->restated);
}

void
cvg_stripped_body(const CvgEntryHeader *header, CvgBody body, const CvgDescriptor *const *descs,
				  CvgBuf *out)
{
	uint64	   *hashes = NULL;
	int			n = 0;

	Assert(out->len == 0);
	if (body.nchanges == 0)
	{
		for (int i = 0; i < body.ndescriptors; i++)
		{
			if (descs[i] == NULL || !descs[i]->has_strategies)
				continue;
			hashes = cvg_grow(hashes, n, sizeof(uint64));
			hashes[n++] = cvg_body_hash(&body, i);
		}
		body.ndescriptors = n;
	}
	cvg_body_encode(&body, hashes, out);
	cvg_body_seal(out, header);
	if (hashes != NULL)
		pfree(hashes);
}
