/*-------------------------------------------------------------------------
 *
 * bcounter.c
 *	  Bounded counter: stays above its bound without coordination.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/bcounter.h"

#include "common/int.h"

#include "core/base/json.h"

/* A step between stamps leaves two bits of a varint for the kind. */
#define MAX_STAMP	(PG_INT64_MAX >> 1)

typedef enum Kind
{
	ADDED = 0,
	TAKEN = 1,
	HANDED = 2
} Kind;

/* Rights being added up, ascending by id. */
typedef struct Ledger
{
	CvgRights  *rights;
	int			n;
	int			max;
} Ledger;

typedef struct Totals
{
	CvgStamp	base;			/* 0: there are none */
	int64		added;
	int64		taken;
	CvgReader	handed;			/* read with next_handed() */
} Totals;

/* Add to what a replica holds; returns the sum. */
static int128
ledger_add(Ledger *l, CvgSlice replica, int128 amount)
{
	int			low = 0;
	int			high = l->n;

	while (low < high)
	{
		int			mid = (low + high) / 2;

		if (cvg_slice_cmp(l->rights[mid].replica, replica) < 0)
			low = mid + 1;
		else
			high = mid;
	}
	if (low == l->n || !cvg_slice_eq(l->rights[low].replica, replica))
	{
		l->rights = cvg_array_reserve(l->rights, l->n, &l->max, 1, sizeof(CvgRights));
		memmove(&l->rights[low + 1], &l->rights[low], (l->n++ - low) * sizeof(CvgRights));
		l->rights[low] = (CvgRights) {replica, 0};
	}
	return l->rights[low].held += amount;
}

static Ledger
new_ledger(void)
{
	return (Ledger) {cvg_array_alloc(8, sizeof(CvgRights)), 0, 8};
}

/* --- one replica's part -------------------------------------------------- */

static int64
get_amount(CvgReader *r)
{
	int64		n = cvg_get_stamp(r);

	cvg_reader_fail_if(r, n == 0, CVG_E_NOT_CANONICAL);
	return n;
}

static Totals
get_totals(CvgReader r)
{
	Totals		t = {cvg_get_stamp(&r)};

	cvg_reader_fail_if(&r, t.base > MAX_STAMP, CVG_E_OVERFLOW);
	if (t.base != 0)
	{
		t.added = cvg_get_stamp(&r);
		t.taken = cvg_get_stamp(&r);
	}
	t.handed = r;
	return t;
}

/* The next replica that was handed rights, and how many; false after the last. */
static bool
next_handed(Totals *t, CvgCount *u)
{
	CvgReader  *r = &t->handed;

	if (t->base == 0 || !cvg_reader_ok(r))
		return false;
	if (r->pos < r->len && r->data[r->pos] == 0)
	{
		r->pos++;
		return false;
	}
	u->kind = HANDED;
	u->to = cvg_get_replica_id(r);
	u->amount = get_amount(r);
	return cvg_reader_ok(r);
}

static void
read_totals(CvgReader *r, CvgPart *part)
{
	Totals		t = get_totals(*r);
	CvgSlice	previous = {NULL, 0};
	CvgCount	u;

	for (; next_handed(&t, &u); previous = u.to)
	{
		if (cvg_slice_cmp(previous, u.to) >= 0 || cvg_slice_eq(u.to, part->id))
			cvg_reader_fail(&t.handed, CVG_E_NOT_CANONICAL);
	}
	*r = t.handed;
	part->base = part->latest = t.base;
}

static bool
has_later_totals(const CvgPart *a, const CvgPart *b)
{
	return a->base != b->base ? a->base > b->base : cvg_slice_cmp(cvg_reader_rest(a->totals), cvg_reader_rest(b->totals)) > 0;
}

static CvgStamp
merge_totals(const CvgPart *a, const CvgPart *b, CvgBuf *out)
{
	const CvgPart *later = has_later_totals(a, b) ? a : b;

	cvg_print_slice(out, cvg_reader_rest(later->totals));
	return later->base;
}

static bool
delta_totals(const CvgPart *old, const CvgPart *new, CvgStamp *base, CvgBuf *out)
{
	*base = has_later_totals(new, old) ? new->base : 0;
	if (*base != 0)
		cvg_print_slice(out, cvg_reader_rest(new->totals));
	else
		cvg_put_u8(out, 0);
	return *base != 0;
}

static bool
next_update(CvgRecent *it)
{
	CvgReader  *r = &it->r;
	CvgCount   *u = &it->u;
	uint64		code = cvg_get_varint(r);

	if (code == 0)
		return false;
	u->kind = (int) (code & 3);
	u->amount = get_amount(r);
	u->to = u->kind == HANDED ? cvg_get_replica_id(r) : cvg_slice(NULL, 0);
	cvg_reader_fail_if(r, code >> 2 == 0, CVG_E_NOT_CANONICAL);
	cvg_reader_fail_if(r, u->kind > HANDED, CVG_E_MALFORMED);
	if (pg_add_s64_overflow(u->stamp, (int64) (code >> 2), &u->stamp) || u->stamp > MAX_STAMP)
		cvg_reader_fail(r, CVG_E_OVERFLOW);
	cvg_reader_fail_if(r, cvg_slice_eq(u->to, it->id), CVG_E_MALFORMED);
	return cvg_reader_ok(r);
}

static void
put_update(CvgStamp step, const CvgCount *u, CvgBuf *out)
{
	cvg_put_varint(out, (uint64) step << 2 | u->kind);
	cvg_put_varint(out, (uint64) u->amount);
	if (u->kind == HANDED)
		cvg_put_slice(out, u->to);
}

/* Any order will do: only damaged values differ under the same stamp. */
static CvgCount
join_updates(const CvgCount *a, const CvgCount *b)
{
	if (a->kind != b->kind)
		return a->kind > b->kind ? *a : *b;
	if (a->amount != b->amount)
		return a->amount > b->amount ? *a : *b;
	return cvg_slice_cmp(a->to, b->to) >= 0 ? *a : *b;
}

static int128
part_value(const CvgPart *part)
{
	Totals		t = get_totals(part->totals);
	int128		value = (int128) t.added - t.taken;

	for (CvgRecent it = part->recent; next_update(&it);)
		value += it.u.kind == HANDED ? 0 : it.u.kind == ADDED ? it.u.amount : -it.u.amount;
	return value;
}

/* Fold one update in; false, with nothing changed, if a total would overflow. */
static bool
fold_update(Totals *t, Ledger *handed, const CvgCount *u)
{
	int64	   *total = u->kind == TAKEN ? &t->taken : &t->added;

	if (!cvg_fits_int64((u->kind == HANDED ? ledger_add(handed, u->to, 0) : *total) + u->amount))
		return false;
	if (u->kind == HANDED)
		(void) ledger_add(handed, u->to, u->amount);
	else
		*total += u->amount;
	t->base = u->stamp;
	return true;
}

static void
fold(CvgPart *part, CvgBuf *out)
{
	Totals		t = get_totals(part->totals);
	Ledger		handed = new_ledger();
	CvgRecent	it = part->recent;
	CvgCount	u;

	while (next_handed(&t, &u))
		(void) ledger_add(&handed, u.to, u.amount);
	for (int n = part->nrecent; n >= CVG_CRDT_RECENT && next_update(&it) && fold_update(&t, &handed, &it.u); n--)
		part->recent = it;
	cvg_put_varint(out, (uint64) t.base);
	if (t.base != 0)
	{
		cvg_put_varint(out, (uint64) t.added);
		cvg_put_varint(out, (uint64) t.taken);
		for (int i = 0; i < handed.n; i++)
		{
			cvg_put_slice(out, handed.rights[i].replica);
			cvg_put_varint(out, (uint64) handed.rights[i].held);
		}
		cvg_put_u8(out, 0);
	}
	pfree(handed.rights);
}

/* Kind, receiver and amount of an update or a total. */
static void
print_amount(CvgBuf *out, CvgCount u)
{
	cvg_put_u8(out, ' ');
	cvg_put_u8(out, "+->"[u.kind]);
	if (u.kind == HANDED)
	{
		cvg_print_slice(out, u.to);
		cvg_put_u8(out, ' ');
	}
	cvg_print_int64(out, u.amount);
}

static void
print_part(const CvgPart *part, CvgBuf *out)
{
	Totals		t = get_totals(part->totals);
	CvgCount	u;

	if (t.base != 0)
	{
		cvg_print_string(out, " total");
		print_amount(out, (CvgCount) {.kind = ADDED, .amount = t.added});
		print_amount(out, (CvgCount) {.kind = TAKEN, .amount = t.taken});
		while (next_handed(&t, &u))
			print_amount(out, u);
		cvg_print_string(out, " @");
		cvg_print_int64(out, t.base);
	}
	for (CvgRecent it = part->recent; next_update(&it);)
	{
		print_amount(out, it.u);
		cvg_put_u8(out, '@');
		cvg_print_int64(out, it.u.stamp);
	}
}

static void
scan_amount(CvgScanner *s, CvgCount *u)
{
	u->kind = cvg_scan_char(s, '+') ? ADDED : (cvg_scan_char(s, '-') ? TAKEN : HANDED);
	u->to = u->kind == HANDED && cvg_scan_expect(s, '>') ? cvg_scan_id(s) : cvg_slice(NULL, 0);
	u->amount = cvg_scan_int64(s);
	if (u->amount < 0)
		(void) cvg_scan_fail(s, CVG_E_OVERFLOW, s->p);
}

static CvgStamp
scan_totals(CvgScanner *s, CvgBuf *out)
{
	int64		amounts[2] = {0, 0};
	CvgBuf		handed;
	CvgStamp	base;
	CvgCount	u;

	if (!cvg_scan_word(s, "total"))
	{
		cvg_put_u8(out, 0);
		return 0;
	}
	cvg_buf_init(&handed);
	while (cvg_scan_ok(s) && !cvg_scan_char(s, '@'))
	{
		scan_amount(s, &u);
		if (u.kind != HANDED)
			amounts[u.kind] = u.amount;
		else
		{
			cvg_put_slice(&handed, u.to);
			cvg_put_varint(&handed, (uint64) u.amount);
		}
	}
	base = cvg_scan_stamp(s);
	cvg_put_varint(out, (uint64) base);
	cvg_put_varint(out, (uint64) amounts[ADDED]);
	cvg_put_varint(out, (uint64) amounts[TAKEN]);
	cvg_put_bytes(out, handed.data, handed.len);
	cvg_put_u8(out, 0);
	cvg_buf_free(&handed);
	return base;
}

static void
scan_update(CvgScanner *s, CvgCount *u)
{
	const char *at = s->p;

	scan_amount(s, u);
	u->stamp = cvg_scan_at_stamp(s);
	if (u->stamp > MAX_STAMP)
		(void) cvg_scan_fail(s, CVG_E_OVERFLOW, at);
}

/* --- rights -------------------------------------------------------------- */

static void
hand_over(Ledger *l, CvgSlice from, const CvgCount *u)
{
	(void) ledger_add(l, from, -u->amount);
	(void) ledger_add(l, u->to, u->amount);
}

CvgRights *
cvg_bcounter_rights(CvgSlice counter, int *n)
{
	CvgReader	r = cvg_crdt_body(counter);
	Ledger		l = new_ledger();
	int128		owed = 0;
	CvgPart		part;
	CvgCount	u;

	for ((void) cvg_get_bound(&r); cvg_next_part(&r, &part);)
	{
		(void) ledger_add(&l, part.id, part_value(&part));
		for (Totals t = get_totals(part.totals); next_handed(&t, &u);)
			hand_over(&l, part.id, &u);
		for (CvgRecent it = part.recent; next_update(&it);)
		{
			if (it.u.kind == HANDED)
				hand_over(&l, part.id, &it.u);
		}
	}
	for (int i = 0; i < l.n; i++)
		owed -= Min(l.rights[i].held, 0);
	for (int i = 0; i < l.n; i++)
	{
		int128		covers = Min(owed, Max(l.rights[i].held, 0));

		owed -= covers;
		l.rights[i].usable = l.rights[i].held - covers;
	}
	*n = l.n;
	return l.rights;
}

static bool
is_node(CvgSlice replica)
{
	return replica.len == 0 || replica.data[0] != '~';
}

CvgRights
cvg_bcounter_rights_of(CvgSlice counter, CvgSlice replica)
{
	int			n;
	CvgRights  *rights = cvg_bcounter_rights(counter, &n);
	CvgRights	found = {replica, 0, 0};

	for (int i = 0; i < n; i++)
	{
		if (cvg_slice_eq(rights[i].replica, replica))
			found = rights[i];
	}
	pfree(rights);
	if (!is_node(replica))
		found.usable = Max(cvg_counter_sum(cvg_crdt_body(counter)) - cvg_bcounter_bound(counter), 0);
	return found;
}

int64
cvg_bcounter_bound(CvgSlice counter)
{
	CvgReader	r = cvg_crdt_body(counter);

	return cvg_get_bound(&r).value;
}

/* --- updates ------------------------------------------------------------- */

CvgStatus
cvg_bcounter_new(int64 bound, CvgBuf *out)
{
	cvg_crdt_put_header(&cvg_bcounter_ops, out);
	cvg_put_u8(out, 1);
	cvg_put_signed(out, bound);
	return CVG_OK;
}

/* Append the counter with one more update.  The caller has checked the rights. */
static CvgStatus
update(CvgSlice counter, CvgDot dot, Kind kind, int64 n, CvgSlice to, CvgBuf *out)
{
	if (dot.stamp > MAX_STAMP)
		return CVG_E_OVERFLOW;
	return cvg_counter_put(counter, dot.replica, &(CvgCount) {dot.stamp, kind, n, to}, out);
}

static CvgStatus
bcounter_add(CvgSlice counter, CvgDot dot, int64 n, CvgBuf *out)
{
	CvgRights	own = cvg_bcounter_rights_of(counter, dot.replica);

	if (n == PG_INT64_MIN ||
		(n > 0 && (!cvg_fits_int64(cvg_counter_sum(cvg_crdt_body(counter)) + n) || !cvg_fits_int64(own.held + n))))
		return CVG_E_OVERFLOW;
	if (n < 0 && own.usable < -n)
		return CVG_E_FORBIDDEN;
	return update(counter, dot, n > 0 ? ADDED : TAKEN, n > 0 ? n : -n, cvg_slice(NULL, 0), out);
}

int128
cvg_bcounter_covered(CvgSlice counter, CvgSlice debtor, CvgSlice holder)
{
	int			n;
	CvgRights  *rights = cvg_bcounter_rights(counter, &n);
	int128		debt[2] = {0, 0};	/* its range among all debts */
	int128		cover[2] = {0, 0};	/* the range that the holder covers */

	for (const CvgRights *r = rights; r < rights + n; r++)
	{
		for (int end = 0; end <= 1; end++)
		{
			if (cvg_slice_cmp(r->replica, debtor) < end)
				debt[end] -= Min(r->held, 0);
			if (cvg_slice_cmp(r->replica, holder) < end)
				cover[end] += r->held - r->usable;
		}
	}
	pfree(rights);
	return Max(Min(debt[1], cover[1]) - Max(debt[0], cover[0]), 0);
}

CvgStatus
cvg_bcounter_transfer(CvgSlice counter, CvgDot dot, CvgSlice to, int64 n, CvgBuf *out)
{
	if (!cvg_replica_id_valid(dot.replica) || !cvg_replica_id_valid(to))
		return CVG_E_BAD_ID;
	if (n <= 0 || cvg_slice_eq(dot.replica, to) ||
		(cvg_bcounter_rights_of(counter, dot.replica).usable < n &&
		 cvg_bcounter_covered(counter, to, dot.replica) < n))
		return CVG_E_FORBIDDEN;
	return update(counter, dot, HANDED, n, to, out);
}

/* Append the counter after a replica has handed on n rights, by an update that is made up for it. */
static CvgStatus
hand_on_for(CvgSlice counter, CvgSlice giver, CvgSlice to, int128 n, CvgBuf *out)
{
	return update(counter, (CvgDot) {giver, cvg_crdt_latest(counter) + 1}, HANDED, cvg_clamp_int64(n), to, out);
}

CvgStatus
cvg_bcounter_inherit(CvgSlice counter, CvgSlice ended, CvgDot dot, CvgBuf *out)
{
	int128		held = cvg_bcounter_rights_of(counter, ended).held;

	if (!cvg_replica_id_valid(ended) || !cvg_replica_id_valid(dot.replica))
		return CVG_E_BAD_ID;
	if (held <= 0 || cvg_slice_eq(ended, dot.replica))
		return cvg_crdt_put_unchanged(counter, out);
	return update(counter, (CvgDot) {ended, dot.stamp}, HANDED, cvg_clamp_int64(held), dot.replica, out);
}

CvgCount *
cvg_bcounter_recent(CvgSlice counter, CvgSlice replica, int *n)
{
	CvgReader	r = cvg_crdt_body(counter);
	int			max = 0;
	CvgCount   *updates = cvg_array_reserve(NULL, 0, &max, 1, sizeof(CvgCount));
	CvgPart		part;

	*n = 0;
	for ((void) cvg_get_bound(&r); cvg_next_part(&r, &part);)
	{
		for (CvgRecent it = part.recent; cvg_slice_eq(part.id, replica) && next_update(&it);)
			*CVG_PUSH(updates, *n, max) = it.u;
	}
	return updates;
}

CvgDot
cvg_bcounter_mark(CvgSlice counter)
{
	CvgReader	r = cvg_crdt_body(counter);
	CvgDot		mark = CVG_NO_DOT;
	CvgPart		part;

	for ((void) cvg_get_bound(&r); cvg_next_part(&r, &part);)
	{
		if (part.nrecent > 0 && (mark.stamp == 0 || part.latest < mark.stamp))
			mark = (CvgDot) {part.id, part.latest};
	}
	return mark;
}

/*
 * Those that hold rights first pay the debts of the others.  If two nodes adopt copies of one
 * counter, a merge keeps one of the two gifts, or both and a debt, so the rights count once.
 */
CvgStatus
cvg_bcounter_adopt(CvgSlice counter, CvgSlice node, CvgBuf *out)
{
	for (;;)
	{
		int			n;
		CvgRights  *rights = cvg_bcounter_rights(counter, &n);
		CvgRights  *holder = NULL;
		CvgRights  *debtor = NULL;
		CvgBuf		next = cvg_new_buf();
		CvgStatus	status;

		for (int i = 0; i < n; i++)
		{
			if (!is_node(rights[i].replica) && rights[i].held != 0)
				*(rights[i].held > 0 ? &holder : &debtor) = &rights[i];
		}
		if (holder == NULL)
			break;
		status = debtor == NULL ? hand_on_for(counter, holder->replica, node, holder->held, &next) :
			hand_on_for(counter, holder->replica, debtor->replica, Min(holder->held, -debtor->held), &next);
		if (status != CVG_OK)
			return status;
		counter = cvg_buf_slice(&next);
	}
	cvg_print_slice(out, counter);
	return CVG_OK;
}

/* What must be added to old for it to read as new; false on overflow. */
static bool
difference(CvgSlice old, CvgSlice new, int64 *n)
{
	int64		from;
	int64		to;

	return cvg_counter_value(old, &from) == CVG_OK && cvg_counter_value(new, &to) == CVG_OK &&
		!pg_sub_s64_overflow(to, from, n) && *n != PG_INT64_MIN;
}

/* The bound stays. */
static CvgStatus
bcounter_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	int64		n;

	return difference(old, new, &n) ? cvg_counter_change(old, n, dots, out) : CVG_E_OVERFLOW;
}

CvgStatus
cvg_bcounter_begin_anew(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	int64		n;

	if (difference(old, new, &n) && n < 0)
		return update(old, cvg_next_dot(dots), TAKEN, -n, cvg_slice(NULL, 0), out);
	return bcounter_assign(old, new, dots, out);
}

/* They share an update unless all parts of new are news to old. */
static bool
bcounter_akin(CvgSlice old, CvgSlice new)
{
	CvgBuf		delta = cvg_new_buf();
	CvgReader	all = cvg_crdt_body(new);
	CvgReader	news;
	bool		result;

	cvg_crdt_put_header(&cvg_bcounter_ops, &delta);
	cvg_counter_delta(cvg_crdt_body(old), all, &delta);
	news = cvg_crdt_body(cvg_buf_slice(&delta));
	(void) cvg_get_bound(&news);
	(void) cvg_get_bound(&all);
	result = !cvg_slice_eq(cvg_reader_rest(news), cvg_reader_rest(all));
	cvg_buf_free(&delta);
	return result;
}

static CvgStatus
bcounter_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	int64		n;

	return cvg_json_integer(json, &n) ? cvg_bcounter_new(n, out) : CVG_E_MALFORMED;
}

static const CvgCounterOps parts = {
	read_totals, merge_totals, delta_totals, fold, next_update, put_update,
	join_updates, bcounter_add, part_value, print_part, scan_totals, scan_update
};

const CvgCrdtOps cvg_bcounter_ops = {
	CVG_CRDT_NAMED(CVG_CRDT_BCOUNTER, "bcounter", 1),
	CVG_COUNTER_OPS,
	.check = cvg_counter_check,
	.assign = bcounter_assign,
	.akin = bcounter_akin,
	.from_json = bcounter_from_json,
	.counter = &parts,
};
