/*-------------------------------------------------------------------------
 *
 * state_pack.c
 *	  A compact format for the keys and row states of many rows.
 *
 * state_pack.h says what packs are for, and describes the exported functions.
 *
 * Rows that were written at about the same time differ only in the low bytes of their timestamps,
 * and neighbouring integer keys in their last byte.  So a pack has a few templates, called *forms*.
 * A form is the key and state of some row, with a mask of the bytes in which other rows differ from
 * it, the *varying* bytes.  A row is stored as the number of its form and those bytes.  Unlike a
 * general compressor, this lets a search read a single row.
 *
 * Version 1:
 *
 *	  u8 version | varint rows | varint forms | u8 width of a hash | form* |
 *	  hash* | number of a form* | varying bytes*
 *
 *	  form: varint key length | varint state length | mask | key | state
 *
 * A hash is stored as its distance from the first one.  The numbers of forms have as many bytes as
 * the largest needs, so none if there is one form.  Hashes and numbers have their low bytes first,
 * and a mask has its low bits first.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/state_pack.h"

#include "port/pg_bitutils.h"

#define PACK_VERSION	1

/* Estimates for the size of a pack: its fields before the forms, and the two lengths in a form. */
#define HEAD_BYTES		8
#define FORM_HEAD_BYTES 4

/* A row is compared with this many of the latest forms. */
#define FORMS_TRIED		32

/*
 * A reader notes where the varying bytes of every eighth row start.  is_run() relies on this
 * number.
 */
#define ROWS_PER_START	8

/* Bounds the lengths in a pack that is read. */
#define MAX_LENGTH		(1 << 28)

/* A form: the template of some rows with the same lengths. */
typedef struct CvgPackForm
{
	uint32		key_len;
	uint32		state_len;
	const uint8 *bytes;			/* the key, then the state */
	const uint8 *mask;			/* a bit for each byte that varies; not set while writing */
	uint32		nvarying;		/* number of such bytes */
} CvgPackForm;

/* Return the length of a form's key and state together. */
static inline uint32
length_of(const CvgPackForm *form)
{
	return form->key_len + form->state_len;
}

/* Return the bytes of a form's mask. */
static inline uint32
mask_length(const CvgPackForm *form)
{
	return (length_of(form) + 7) / 8;
}

/* Return how many bytes it takes to store a number; none for 0. */
static inline int
width_of(uint64 v)
{
	return v == 0 ? 0 : pg_leftmost_one_pos64(v) / 8 + 1;
}

/* Return element i of an array of little-endian numbers that have "width" bytes each. */
static inline uint64
get_fixed(const uint8 *array, int width, int i)
{
	uint64		v = 0;

	for (int k = 0; k < width; k++)
		v |= (uint64) array[(size_t) i * width + k] << (8 * k);
	return v;
}

/* Append a number as "width" bytes, little-endian. */
static inline void
put_fixed(CvgBuf *out, int width, uint64 v)
{
	for (int k = 0; k < width; k++)
		cvg_put_u8(out, (uint8) (v >> (8 * k)));
}

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

/* A form to which rows are still being added. */
typedef struct DraftForm
{
	CvgPackForm form;
	uint8	   *varies;			/* 0 or 1 for each byte */
	size_t		nrows;			/* rows that use it */
} DraftForm;

/* The layout of a pack, which is worked out before any byte is written. */
typedef struct Plan
{
	DraftForm  *drafts;
	int			ndrafts;
	int			max_drafts;
	int		   *row_forms;		/* by row: index into drafts */
	int			n;				/* rows in the pack */
	int			max;			/* allocated length of row_forms */
	size_t		size;			/* of the forms and the varying bytes */
} Plan;

/* Return how many more bytes of a form would vary if a row with these bytes used it. */
static inline size_t
count_new(const DraftForm *draft, const uint8 *bytes)
{
	size_t		n = 0;

	for (uint32 i = 0; i < length_of(&draft->form); i++)
		n += (bytes[i] != draft->form.bytes[i]) & ~draft->varies[i];
	return n;
}

/*
 * Return the index of the cheapest form for a row, or plan->ndrafts if it needs a new one.  Sets
 * *growth to the bytes that this adds to the pack, and *widens if more bytes of the form will vary.
 *
 * A form is ruled out if widening its earlier rows costs more than a new form.  The row's own
 * varying bytes are no reason for a new form, since most would vary there too.
 */
static int
choose_form(const Plan *plan, const CvgPackRow *row, size_t *growth, bool *widens)
{
	size_t		len = (size_t) row->key_len + row->state_len;
	size_t		new_form = FORM_HEAD_BYTES + (len + 7) / 8 + len;
	int			best = plan->ndrafts;

	*growth = new_form;
	*widens = false;
	for (int i = plan->ndrafts - 1; i >= Max(plan->ndrafts - FORMS_TRIED, 0); i--)
	{
		const DraftForm *draft = &plan->drafts[i];
		size_t		more;
		size_t		cost;

		if (draft->form.key_len != row->key_len || draft->form.state_len != row->state_len)
			continue;
		more = count_new(draft, row->bytes);
		cost = more * (draft->nrows + 1) + draft->form.nvarying;
		if (more * draft->nrows > new_form || (best < plan->ndrafts && cost >= *growth))
			continue;
		best = i;
		*growth = cost;
		*widens = more > 0;
		if (more == 0)
			break;
	}
	return best;
}

/* Add a row to the plan, with the form and "widens" from choose_form(). */
static void
add_row(Plan *plan, const CvgPackRow *row, int form, bool widens)
{
	DraftForm  *draft;

	Assert(form >= 0 && form <= plan->ndrafts);
	if (form == plan->ndrafts)
		*CVG_PUSH(plan->drafts, plan->ndrafts, plan->max_drafts) =
			(DraftForm) {{row->key_len, row->state_len, row->bytes},
						 palloc0((size_t) row->key_len + row->state_len + 1)};
	draft = &plan->drafts[form];
	for (uint32 i = 0; widens && i < length_of(&draft->form); i++)
	{
		if (draft->varies[i] || row->bytes[i] == draft->form.bytes[i])
			continue;
		draft->varies[i] = 1;
		draft->form.nvarying++;
	}
	draft->nrows++;
	*CVG_PUSH(plan->row_forms, plan->n, plan->max) = form;
}

/* Return how far the hash of row i is from that of the first row. */
static inline uint64
distance(const CvgPackRow *rows, int i)
{
	return (uint64) rows[i].keyhash - (uint64) rows[0].keyhash;
}

/*
 * Plan a pack of as many of the n rows as fit, and no more than "most".  Rows with the same hash
 * stay together, even beyond those limits.
 */
static void
make_plan(Plan *plan, const CvgPackRow *rows, int n, int most)
{
	*plan = (Plan) {.size = HEAD_BYTES};
	for (int i = 0; i < n; i++)
	{
		size_t		growth;
		bool		widens;
		int			form = choose_form(plan, &rows[i], &growth, &widens);
		size_t		width = width_of(distance(rows, i)) + width_of(Max(form, plan->ndrafts - 1));

		if (i > 0 && rows[i].keyhash != rows[i - 1].keyhash &&
			(i >= most || plan->size + growth + width * (i + 1) > CVG_STATE_PACK_BYTES))
			break;
		add_row(plan, &rows[i], form, widens);
		plan->size += growth;
	}
}

/* Free the memory of a plan. */
static void
free_plan(Plan *plan)
{
	for (int i = 0; i < plan->ndrafts; i++)
		pfree(plan->drafts[i].varies);
	pfree(plan->drafts);
	pfree(plan->row_forms);
}

/* Append a form: its lengths, its mask and its bytes. */
static void
put_form(const DraftForm *draft, CvgBuf *out)
{
	uint32		len = length_of(&draft->form);

	cvg_put_varint(out, draft->form.key_len);
	cvg_put_varint(out, draft->form.state_len);
	for (uint32 at = 0; at < len; at += 8)
	{
		uint8		bits = 0;

		for (uint32 i = at; i < Min(at + 8, len); i++)
			bits |= draft->varies[i] << (i - at);
		cvg_put_u8(out, bits);
	}
	cvg_put_bytes(out, draft->form.bytes, len);
}

/* Append those bytes of a row that vary in its form. */
static void
put_varying(const DraftForm *draft, const uint8 *bytes, CvgBuf *out)
{
	uint8	   *p;

	cvg_buf_reserve(out, draft->form.nvarying + 1);
	p = out->data + out->len;

	/* without branches: store every byte, and advance only past those that vary */
	for (uint32 i = 0, len = length_of(&draft->form); i < len; i++)
	{
		*p = bytes[i];
		p += draft->varies[i];
	}
	out->len += draft->form.nvarying;
}

int
cvg_state_pack_write(const CvgPackRow *rows, int n, CvgBuf *out)
{
	Plan		plan;
	int			hash_width;

	Assert(n > 0);
	make_plan(&plan, rows, n, CVG_STATE_PACK_ROWS);
	if (plan.n < n && n - plan.n < plan.n / 2)
	{
		free_plan(&plan);
		make_plan(&plan, rows, n, n / 2);
	}
	n = plan.n;
	hash_width = width_of(distance(rows, n - 1));
	cvg_put_u8(out, PACK_VERSION);
	cvg_put_varint(out, n);
	cvg_put_varint(out, plan.ndrafts);
	cvg_put_u8(out, hash_width);
	for (int i = 0; i < plan.ndrafts; i++)
		put_form(&plan.drafts[i], out);
	for (int i = 0; i < n; i++)
		put_fixed(out, hash_width, distance(rows, i));
	for (int i = 0; i < n; i++)
		put_fixed(out, width_of(plan.ndrafts - 1), plan.row_forms[i]);
	for (int i = 0; i < n; i++)
		put_varying(&plan.drafts[plan.row_forms[i]], rows[i].bytes, out);
	free_plan(&plan);
	return n;
}

int
cvg_pack_rows_prune(CvgPackRow *rows, int n)
{
	int			kept = 0;

	for (int i = 0; i < n;)
	{
		int			start = kept;
		int64		keyhash = rows[i].keyhash;

		for (; i < n && rows[i].keyhash == keyhash; i++)
		{
			int			k = start;

			while (k < kept &&
				   !cvg_slice_eq(cvg_pack_row_key(&rows[k]), cvg_pack_row_key(&rows[i])))
				k++;
			if (k == kept)
				rows[kept++] = rows[i];
		}

		/*
		 * Drop deleted rows only at the old end.  One before a live row may hide it, since keys
		 * with different bytes can be equal, like 1.0 and 1.00.
		 */
		while (kept > start && rows[kept - 1].state_len == 0)
			kept--;
	}
	return kept;
}

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

/* Read and check a form.  Errors go into the reader. */
static void
get_form(CvgReader *r, CvgPackForm *form)
{
	form->key_len = (uint32) cvg_get_varint_max(r, MAX_LENGTH);
	form->state_len = (uint32) cvg_get_varint_max(r, MAX_LENGTH);
	form->mask = cvg_get_bytes(r, mask_length(form)).data;
	form->bytes = cvg_get_bytes(r, length_of(form)).data;
	form->nvarying = 0;
	if (!cvg_reader_ok(r) || length_of(form) == 0)
		return;
	form->nvarying = (uint32) pg_popcount((const char *) form->mask, (int) mask_length(form));

	/* no bit may lie beyond the end */
	cvg_reader_fail_if(r, form->mask[mask_length(form) - 1] >> ((length_of(form) - 1) % 8) > 1,
					   CVG_E_MALFORMED);
}

/* Return the number of the form of row i. */
static inline uint64
form_of(const CvgStatePack *pack, int i)
{
	return pack->form_width == 1 ? pack->row_forms[i] :
		get_fixed(pack->row_forms, pack->form_width, i);
}

/* Are there ROWS_PER_START rows from row i on, all with the same form?  That is the usual case. */
static inline bool
is_run(const CvgStatePack *pack, int i)
{
	uint64		forms;

	if (pack->form_width != 1 || pack->n - i < ROWS_PER_START)
		return false;
	memcpy(&forms, pack->row_forms + i, sizeof(forms));
	return forms == pack->row_forms[i] * UINT64CONST(0x0101010101010101);
}

/*
 * Check each row's form number, fill in pack->starts, and return the total of varying bytes.
 * Errors go into the reader.
 */
static uint64
find_starts(CvgReader *r, CvgStatePack *pack, int nforms)
{
	const CvgStatePack p = *pack;
	uint32	   *starts;
	uint64		size = 0;

	if (nforms == 1)
		return (uint64) p.n * p.forms[0].nvarying;
	pack->starts = starts = palloc(sizeof(uint32) * (p.n / ROWS_PER_START + 1));
	for (int first = 0; first < p.n; first += ROWS_PER_START)
	{
		int			count = is_run(&p, first) ? ROWS_PER_START : 1;

		starts[first / ROWS_PER_START] = (uint32) size;
		for (int i = first; i < Min(first + ROWS_PER_START, p.n); i += count)
		{
			uint64		form = form_of(&p, i);

			if (form >= nforms)
			{
				cvg_reader_fail(r, CVG_E_MALFORMED);
				return size;
			}
			size += (uint64) count * p.forms[form].nvarying;
		}
	}
	return size;
}

/* Return the offset of row i in pack->varying. */
static size_t
start_of(const CvgStatePack *pack, int i)
{
	size_t		start;

	if (pack->starts == NULL)
		return (size_t) i * pack->forms[0].nvarying;
	start = pack->starts[i / ROWS_PER_START];
	for (int k = i - i % ROWS_PER_START; k < i; k++)
		start += pack->forms[form_of(pack, k)].nvarying;
	return start;
}

CvgStatus
cvg_state_pack_open(CvgSlice bytes, int64 first, int64 last, CvgStatePack *pack)
{
	CvgReader	r = cvg_reader(bytes);
	int			nforms;

	*pack = (CvgStatePack) {.first = first};
	cvg_get_version(&r, PACK_VERSION);
	pack->n = (int) cvg_get_varint_max(&r, Min(bytes.len, MAX_LENGTH));
	nforms = (int) cvg_get_varint_max(&r, pack->n);
	pack->hash_width = (int) cvg_get_varint_max(&r, sizeof(int64));
	cvg_reader_fail_if(&r, nforms == 0, CVG_E_MALFORMED);
	if (cvg_reader_ok(&r))
	{
		pack->form_width = width_of(nforms - 1);
		pack->forms = palloc(sizeof(CvgPackForm) * nforms);
		for (int i = 0; i < nforms; i++)
			get_form(&r, &pack->forms[i]);
		pack->hashes = cvg_get_bytes(&r, (size_t) pack->n * pack->hash_width).data;
		pack->row_forms = cvg_get_bytes(&r, (size_t) pack->n * pack->form_width).data;
	}
	if (cvg_reader_ok(&r))
	{
		cvg_reader_fail_if(&r,
						   cvg_state_pack_hash(pack, 0) != first ||
							   cvg_state_pack_hash(pack, pack->n - 1) != last,
						   CVG_E_MALFORMED);
		pack->varying = cvg_get_bytes(&r, find_starts(&r, pack, nforms)).data;
	}
	if (cvg_reader_finish(&r, NULL) != CVG_OK)
		cvg_state_pack_close(pack);
	return r.status;
}

void
cvg_state_pack_close(CvgStatePack *pack)
{
	if (pack->forms != NULL)
		pfree(pack->forms);
	if (pack->starts != NULL)
		pfree(pack->starts);
	*pack = (CvgStatePack) {0};
}

int64
cvg_state_pack_hash(const CvgStatePack *pack, int i)
{
	Assert(i >= 0 && i < pack->n);
	return (int64) ((uint64) pack->first + get_fixed(pack->hashes, pack->hash_width, i));
}

int
cvg_state_pack_seek(const CvgStatePack *pack, int64 keyhash)
{
	uint64		guess = (uint64) keyhash - (uint64) pack->first;
	int			low = 0;
	int			high = pack->n;

	/* integer keys mostly have consecutive hashes, so try the direct index first */
	if (guess > 0 && guess < pack->n && cvg_state_pack_hash(pack, (int) guess) == keyhash &&
		cvg_state_pack_hash(pack, (int) guess - 1) < keyhash)
		return (int) guess;
	while (low < high)
	{
		int			middle = low + (high - low) / 2;

		if (cvg_state_pack_hash(pack, middle) < keyhash)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

CvgPackRow
cvg_state_pack_row(const CvgStatePack *pack, int i)
{
	const CvgPackForm *form = &pack->forms[form_of(pack, i)];
	const uint8 *varying = pack->varying + start_of(pack, i);
	uint8	   *bytes = memcpy(palloc(length_of(form)), form->bytes, length_of(form));

	Assert(i >= 0 && i < pack->n);
	for (uint32 at = 0; at < mask_length(form); at++)
	{
		for (uint32 bits = form->mask[at]; bits != 0; bits &= bits - 1)
			bytes[at * 8 + pg_rightmost_one_pos32(bits)] = *varying++;
	}
	return (CvgPackRow) {cvg_state_pack_hash(pack, i), bytes, form->key_len, form->state_len};
}
