/*-------------------------------------------------------------------------
 *
 * rowstate_codec.c
 *	  Bytes of a row state: parse, check, write.
 *
 * Version 1:
 *
 *	  u8 version * 32 + flags | shape |
 *	  stamp* (of replicas) | [varint replica of the birth] | dot* (of units) |
 *	  varint birth | u32* (ids of units) | slice* (ids of replicas) |
 *	  [DELETED or PASSIVE] clock w | [DELETED] clock d | clock o | clock e |
 *	  [ENDS] varint n | end*, by ascending dot: dot | dot of the birth | slice undone |
 *	  [CELLS] varint n | cell*: u32 unit | slice body (rowcell.h)
 *
 * The layout keeps the WAL record of an UPDATE small.  The server logs a new row version only from the first
 * byte that differs from the old one to the last, and the state is at the end of the row.  So what a write changes
 * comes first, with the low bytes of a stamp before the high ones, and the birth and the ids, which stay, come last.
 *
 * shape is varint (units * 8 + min(replicas - 1, 7)) and, from eight replicas
 * on, varint (replicas - 8).  replicas are those of the row clock in strictly
 * ascending id order.  stamp is the zigzag varint of a replica's entry in the
 * row clock less the birth's stamp, which is short for the writers of about
 * one time.  The birth names its replica only if there are several.
 *
 * dot is varint (index of the replica * 2 + older) and, if older is set, the
 * varint (>= 1) by which the dot lies below that replica's entry of the row
 * clock.  Every dot of a state is covered by its clock, so nothing else can
 * be written down, and the usual "the latest write of its replica" is one
 * byte.  clock is varint n and n dots of strictly ascending replicas.  Units
 * are in strictly ascending order, their ids are not 0.
 *
 * The parser insists on the canonical form: an absent part has no flag; a unit is listed only if its dot is larger
 * than the birth; dots and births are writes (<= w); vc is the join of w and d unless PASSIVE; and e <= d.
 * Merging preserves all of this, so valid states merge into a valid state even if one of them is corrupt.
 *
 * ANEW has no part of its own: it says that the birth began the row anew.  Only
 * a row that was deleted can have it.  Written since 0.2.0.
 *
 * ENDS: a delete of the row ended what it had seen.  Those are listed that are later than the
 * birth.  Written since 0.3.0.
 *
 * PASSIVE: the latest write of some replica is a passive update.  Written since 0.9.0.
 *
 * Version 2 is that of a state with a tenure, or whose row has left, and of no other.  It is
 * DELETED, and has two more numbers after clock e: varint (the largest stamp of e - tenure) |
 * varint (0, or 1 + the largest stamp of d - left).  Both are nearly always 0 or 1, so the states
 * of a reloaded table still pack well.  Written since 2.1.0.
 *
 * All flag bits are taken, so a further part needs version 3.
 *
 * An empty slice is not a state; rowstate.c lets it stand for "no row".
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate.h"

#include "common/int.h"
#include "core/row/rowcell.h"

/* Replicas that the shape can count. */
#define SHAPE_REPLICAS	7

/* Fewest bytes of a replica, a unit: bound counts before allocating. */
#define MIN_REPLICA_BYTES	3
#define MIN_UNIT_BYTES		5
#define MIN_CELL_BYTES		6
#define MIN_END_BYTES		3

/* A stamp, written as its signed difference from base. */
static pg_attribute_always_inline CvgStamp
get_stamp(CvgReader *r, CvgStamp base)
{
	int64		stamp;

	cvg_reader_fail_if(r, pg_add_s64_overflow(base, cvg_get_signed(r), &stamp) || stamp < 1, CVG_E_MALFORMED);
	return stamp;
}

static pg_attribute_always_inline CvgRowDot
get_dot(CvgReader *r, const CvgRowParts *parts)
{
	uint64		ref = cvg_get_varint(r);
	CvgRowDot	dot = {0, 0};

	cvg_reader_fail_if(r, ref >= (uint64) parts->nreplicas * 2, CVG_E_MALFORMED);
	if (!cvg_reader_ok(r))
		return dot;
	dot.replica = (int) (ref >> 1);
	dot.stamp = parts->replicas[dot.replica].vc;
	if (ref & 1)
	{
		uint64		below = cvg_get_varint(r);

		if (below == 0)
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
		else if (below >= (uint64) dot.stamp)
			cvg_reader_fail(r, CVG_E_MALFORMED);
		else
			dot.stamp -= (CvgStamp) below;
	}
	return dot;
}

/* The numbers of replicas and units, for which the remaining bytes must have room. */
static pg_attribute_always_inline void
get_shape(CvgReader *r, int *nreplicas, int *nunits)
{
	uint64		shape = cvg_get_varint_max(r, CVG_MAX_UNITS * 8 + SHAPE_REPLICAS);
	uint64		n = (shape & 7) + 1;

	if ((shape & 7) == SHAPE_REPLICAS)
		n += cvg_get_varint_max(r, CVG_MAX_CLOCK - n);
	(void) cvg_reader_need(r, n * MIN_REPLICA_BYTES + (shape >> 3) * MIN_UNIT_BYTES);
	*nreplicas = cvg_reader_ok(r) ? (int) n : 0;
	*nunits = cvg_reader_ok(r) ? (int) (shape >> 3) : 0;
}

/* Step over a varint. */
static pg_attribute_always_inline void
skip_varint(CvgReader *r)
{
	size_t		pos = r->pos;

	if (!cvg_reader_ok(r))
		return;
	while (pos < r->len && (r->data[pos] & 0x80))
		pos++;
	r->pos = Min(pos + 1, r->len);
	cvg_reader_fail_if(r, pos >= r->len, CVG_E_TRUNCATED);
}

/* What comes before the birth's stamp is relative to it, so that is read first. */
static pg_attribute_always_inline CvgStamp
skip_to_birth(CvgReader *r, int nreplicas, int nunits)
{
	CvgStamp	birth;

	for (int i = 0; i < nreplicas + (nreplicas > 1 ? 1 : 0); i++)
		skip_varint(r);
	for (int i = 0; i < nunits; i++)
	{
		if (cvg_get_varint(r) & 1)
			skip_varint(r);
	}
	birth = cvg_get_int64(r);
	cvg_reader_fail_if(r, birth == 0, CVG_E_MALFORMED);
	return birth;
}

static pg_attribute_always_inline void
get_replica_stamps(CvgReader *r, CvgRowParts *parts, int n)
{
	for (int i = 0; i < n; i++)
	{
		CvgRowReplica *rep = &parts->replicas[i];

		rep->vc = rep->w = get_stamp(r, parts->birth.stamp);
		rep->d = rep->o = rep->e = 0;
	}
	parts->nreplicas = n;
	if (n > 1)
		parts->birth.replica = (int) cvg_get_varint_max(r, n - 1);
	cvg_reader_fail_if(r, parts->birth.stamp > parts->replicas[parts->birth.replica].vc, CVG_E_MALFORMED);
}

static pg_attribute_always_inline void
get_unit_dots(CvgReader *r, CvgRowParts *parts, int n)
{
	for (int i = 0; i < n && cvg_reader_ok(r); i++)
	{
		parts->units[i].dot = get_dot(r, parts);
		cvg_reader_fail_if(r, cvg_row_dot_cmp(parts->units[i].dot, parts->birth) <= 0, CVG_E_NOT_CANONICAL);
	}
	parts->nunits = n;
}

static pg_attribute_always_inline void
get_ids(CvgReader *r, CvgRowParts *parts)
{
	uint32		prev = 0;

	for (int i = 0; i < parts->nunits && cvg_reader_ok(r); i++)
	{
		parts->units[i].id = cvg_get_u32(r);
		cvg_reader_fail_if(r, parts->units[i].id <= prev, CVG_E_NOT_CANONICAL);
		prev = parts->units[i].id;
	}
	for (int i = 0; i < parts->nreplicas && cvg_reader_ok(r); i++)
	{
		CvgRowReplica *rep = &parts->replicas[i];

		rep->id = cvg_get_replica_id(r);
		cvg_reader_fail_if(r, i > 0 && cvg_slice_cmp(rep[-1].id, rep->id) >= 0, CVG_E_NOT_CANONICAL);
	}
}

/* Everything up to the clocks of a deleted row.  On failure the parts are empty. */
static pg_attribute_always_inline void
get_head(CvgReader *r, CvgRowParts *parts)
{
	uint8		head = cvg_get_u8(r);
	int			nreplicas;
	int			nunits;
	size_t		start;

	if (head >> ROW_VERSION_SHIFT != CVG_ROWSTATE_VERSION &&
		!(cvg_row_has_tenure(head) && (head & ROW_FLAG_DELETED) != 0))
		cvg_reader_fail(r, CVG_E_VERSION);
	get_shape(r, &nreplicas, &nunits);
	parts->deleted = (head & ROW_FLAG_DELETED) != 0;
	parts->anew = (head & ROW_FLAG_ANEW) != 0;
	parts->ends = (head & ROW_FLAG_ENDS) != 0;
	cvg_reader_fail_if(r, (parts->anew || parts->ends) && !parts->deleted, CVG_E_NOT_CANONICAL);
	start = r->pos;
	parts->birth.stamp = skip_to_birth(r, nreplicas, nunits);
	if (cvg_reader_ok(r))
	{
		size_t		ids = r->pos;

		if (unlikely(nreplicas > parts->max_replicas || nunits > parts->max_units))
			cvg_row_reserve(parts, nreplicas, nunits);
		r->pos = start;
		get_replica_stamps(r, parts, nreplicas);
		get_unit_dots(r, parts, nunits);
		if (cvg_reader_ok(r))
			r->pos = ids;
		get_ids(r, parts);
	}
	if (!cvg_reader_ok(r))
		cvg_row_free(parts);
}

/* One of w, d, o, e; "field" is its offset in CvgRowReplica. */
static pg_attribute_always_inline int
get_clock(CvgReader *r, CvgRowParts *parts, size_t field)
{
	int			n = (int) cvg_get_varint_max(r, parts->nreplicas);
	int			prev = -1;

	for (int i = 0; i < n; i++)
	{
		CvgRowDot	dot = get_dot(r, parts);

		cvg_reader_fail_if(r, dot.replica <= prev, CVG_E_NOT_CANONICAL);
		if (!cvg_reader_ok(r))
			return 0;
		prev = dot.replica;
		*(CvgStamp *) ((char *) &parts->replicas[prev] + field) = dot.stamp;
	}
	return n;
}

static pg_attribute_always_inline void
get_clocks(CvgReader *r, CvgRowParts *parts)
{
	for (int i = 0; i < parts->nreplicas; i++)
		parts->replicas[i].w = 0;
	get_clock(r, parts, offsetof(CvgRowReplica, w));
	if (!parts->deleted)
		return;
	cvg_reader_fail_if(r, get_clock(r, parts, offsetof(CvgRowReplica, d)) == 0, CVG_E_NOT_CANONICAL);
	get_clock(r, parts, offsetof(CvgRowReplica, o));
	get_clock(r, parts, offsetof(CvgRowReplica, e));
}

/* Read the two numbers of version 2. */
static pg_attribute_always_inline void
get_tenure(CvgReader *r, CvgRowParts *parts)
{
	CvgStamp	observed = 0;
	CvgStamp	deleted = 0;
	CvgStamp	below;

	for (int i = 0; i < parts->nreplicas; i++)
	{
		observed = Max(observed, parts->replicas[i].e);
		deleted = Max(deleted, parts->replicas[i].d);
	}
	parts->tenure = observed - (CvgStamp) cvg_get_varint_max(r, observed);
	below = (CvgStamp) cvg_get_varint_max(r, deleted);
	parts->left = below == 0 ? 0 : deleted - (below - 1);
	cvg_reader_fail_if(r, parts->tenure == 0 && parts->left == 0, CVG_E_NOT_CANONICAL);
}

static void
get_ended(CvgReader *r, CvgRowParts *parts)
{
	int			n = (int) cvg_get_varint_max(r, (r->len - r->pos) / MIN_END_BYTES);

	if (!cvg_reader_ok(r) || n == 0)
		return;
	parts->ended = palloc(sizeof(CvgRowEnd) * n);
	while (parts->nended < n)
	{
		CvgRowEnd  *end = &parts->ended[parts->nended];

		end->dot = get_dot(r, parts);
		end->birth = get_dot(r, parts);
		end->undone = cvg_get_slice(r, r->len);
		if (!cvg_reader_ok(r))
			return;
		if (end->dot.stamp > parts->replicas[end->dot.replica].d ||
			end->birth.stamp > parts->replicas[end->birth.replica].w)
			cvg_reader_fail(r, CVG_E_MALFORMED);
		else if (cvg_row_dot_cmp(end->dot, parts->nended == 0 ? parts->birth : end[-1].dot) <= 0)
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
		parts->nended++;
	}
}

/* What holds between the parts of every state; see the file header. */
static bool
parts_consistent(const CvgRowParts *parts)
{
	for (int i = 0; i < parts->nreplicas; i++)
	{
		const CvgRowReplica *rep = &parts->replicas[i];

		if (rep->e > rep->d)
			return false;
	}
	if (parts->birth.stamp > parts->replicas[parts->birth.replica].w)
		return false;
	for (int i = 0; i < parts->nunits; i++)
	{
		const CvgRowDot *dot = &parts->units[i].dot;

		if (dot->stamp > parts->replicas[dot->replica].w)
			return false;
	}
	return true;
}

static void
get_cell(CvgReader *r, CvgRowParts *parts)
{
	CvgRowCell *to = &parts->cells[parts->ncells];
	CvgReader	body;
	CvgCell		cell;

	to->owned = NULL;
	to->unit = cvg_get_u32(r);
	to->body = cvg_get_slice(r, r->len);
	parts->ncells++;
	cvg_reader_fail_if(r, to->unit == 0 || (parts->ncells > 1 && to[-1].unit >= to->unit), CVG_E_NOT_CANONICAL);

	/* facts are checked when they are used */
	if (!cvg_reader_ok(r) || cvg_is_cell_of_facts(to->body))
		return;
	body = cvg_reader(to->body);
	cvg_cell_get(&body, &cell, 0);
	if (cvg_reader_ok(&body) && !cvg_row_covers_cell(parts, &cell))
		cvg_reader_fail(&body, CVG_E_MALFORMED);
	cvg_cell_free(&cell);
	if (cvg_reader_finish(&body, NULL) != CVG_OK)
	{
		r->pos = r->pos - to->body.len + body.pos;
		cvg_reader_fail(r, body.status);
	}
}

static void
get_cells(CvgReader *r, CvgRowParts *parts)
{
	int			n = cvg_get_count(r, MIN_CELL_BYTES, CVG_MAX_UNITS);

	cvg_reader_fail_if(r, n == 0, CVG_E_NOT_CANONICAL);
	if (!cvg_reader_ok(r))
		return;
	parts->cells = palloc(sizeof(CvgRowCell) * n);
	for (int i = 0; i < n && cvg_reader_ok(r); i++)
		get_cell(r, parts);
}

CvgStatus
cvg_row_parse(CvgSlice bytes, CvgRowParts *parts, CvgError *err)
{
	CvgReader	r;
	CvgStatus	status;

	cvg_row_init(parts);
	r = cvg_reader(bytes);
	get_head(&r, parts);
	if (cvg_reader_ok(&r) && (bytes.data[0] & (ROW_FLAG_DELETED | ROW_FLAG_PASSIVE)) != 0)
	{
		get_clocks(&r, parts);
		if (cvg_row_has_tenure(bytes.data[0]) && cvg_reader_ok(&r))
			get_tenure(&r, parts);
		if (cvg_reader_ok(&r) &&
			(!parts_consistent(parts) || cvg_row_has_passive(parts) != ((bytes.data[0] & ROW_FLAG_PASSIVE) != 0)))
			cvg_reader_fail(&r, CVG_E_MALFORMED);
	}
	if (cvg_reader_ok(&r) && (parts->ends || cvg_rowstate_has_cells(bytes)))
	{
		CvgReader	rest = r;	/* so that r can stay in registers */

		if (parts->ends)
			get_ended(&rest, parts);
		if (cvg_reader_ok(&rest) && cvg_rowstate_has_cells(bytes))
			get_cells(&rest, parts);
		r = rest;
	}
	status = cvg_reader_finish(&r, err);
	if (status != CVG_OK)
		cvg_row_free(parts);
	return status;
}

CvgStatus
cvg_row_load(CvgSlice state, CvgRowParts *parts)
{
	if (state.len == 0)
	{
		cvg_row_init(parts);
		return CVG_OK;
	}
	return cvg_row_parse(state, parts, NULL);
}

void
cvg_row_load_clock(CvgSlice state, CvgRowParts *parts)
{
	CvgReader	r;

	cvg_row_init(parts);
	r = cvg_reader(state);
	if (state.len > 0)
		get_head(&r, parts);
}

CvgStatus
cvg_rowstate_validate(CvgSlice state, CvgError *err)
{
	CvgRowParts parts;
	CvgStatus	status = cvg_row_parse(state, &parts, err);

	cvg_row_free(&parts);
	return status;
}

CvgStamp
cvg_rowstate_born_at(CvgSlice state)
{
	CvgReader	r = cvg_reader(state);
	int			nreplicas;
	int			nunits;

	(void) cvg_get_u8(&r);
	get_shape(&r, &nreplicas, &nunits);
	return skip_to_birth(&r, nreplicas, nunits);
}

bool
cvg_rowstate_ever_deleted(CvgSlice state)
{
	return state.len > 0 && (state.data[0] & ROW_FLAG_DELETED) != 0;
}

bool
cvg_rowstate_has_cells(CvgSlice state)
{
	return state.len > 0 && (state.data[0] & ROW_FLAG_CELLS) != 0;
}

static inline uint8 *
store_dot(uint8 *p, const CvgRowParts *parts, CvgRowDot dot)
{
	CvgStamp	below = parts->replicas[dot.replica].vc - dot.stamp;

	Assert(dot.stamp > 0 && below >= 0);
	p = cvg_store_varint(p, (uint64) dot.replica * 2 + (below > 0 ? 1 : 0));
	return below > 0 ? cvg_store_varint(p, (uint64) below) : p;
}

static pg_attribute_always_inline uint8 *
store_clock(uint8 *p, const CvgRowParts *parts, int nreplicas, size_t field)
{
	int			n = 0;

	for (int i = 0; i < nreplicas; i++)
		n += cvg_row_clock_entry(&parts->replicas[i], field) != 0;
	p = cvg_store_varint(p, (uint64) n);
	for (int i = 0; i < nreplicas; i++)
	{
		CvgRowDot	dot = {cvg_row_clock_entry(&parts->replicas[i], field), i};

		if (dot.stamp != 0)
			p = store_dot(p, parts, dot);
	}
	return p;
}

/* Store the two numbers of version 2 at p, and return the byte after them. */
static uint8 *
store_tenure(uint8 *p, const CvgRowParts *parts)
{
	CvgStamp	observed = cvg_row_max_dot(parts, offsetof(CvgRowReplica, e)).stamp;
	CvgStamp	deleted = cvg_row_max_dot(parts, offsetof(CvgRowReplica, d)).stamp;

	Assert(parts->tenure <= observed && parts->left <= deleted);
	p = cvg_store_varint(p, (uint64) (observed - parts->tenure));
	return cvg_store_varint(p, parts->left == 0 ? 0 : (uint64) (deleted - parts->left) + 1);
}

/* All but the ends and the cells.  n is the number of replicas. */
static pg_attribute_always_inline void
put_head(const CvgRowParts *parts, int n, CvgBuf *out)
{
	size_t		room = ROW_MAX_FIXED_BYTES + parts->nunits * (ROW_MAX_DOT_BYTES + sizeof(uint32));
	bool		passive = cvg_row_has_passive(parts);
	bool		has_tenure = (parts->tenure | parts->left) != 0;
	uint8	   *p;

	for (int i = 0; i < n; i++)
		room += ROW_MAX_REPLICA_BYTES + parts->replicas[i].id.len;
	cvg_buf_reserve(out, room);
	p = out->data + out->len;
	*p++ = (has_tenure ? ROW_HEAD_TENURE : ROW_HEAD) |
		(parts->deleted ? ROW_FLAG_DELETED : 0) | (parts->anew ? ROW_FLAG_ANEW : 0) |
		(parts->ends ? ROW_FLAG_ENDS : 0) | (parts->ncells > 0 ? ROW_FLAG_CELLS : 0) |
		(passive ? ROW_FLAG_PASSIVE : 0);
	p = cvg_store_varint(p, (uint64) parts->nunits * 8 + Min(n - 1, SHAPE_REPLICAS));
	if (n > SHAPE_REPLICAS)
		p = cvg_store_varint(p, (uint64) (n - SHAPE_REPLICAS - 1));
	for (int i = 0; i < n; i++)
		p = cvg_store_varint(p, cvg_zigzag(parts->replicas[i].vc - parts->birth.stamp));	/* both are positive */
	if (n > 1)
		p = cvg_store_varint(p, (uint64) parts->birth.replica);
	for (int i = 0; i < parts->nunits; i++)
		p = store_dot(p, parts, parts->units[i].dot);
	p = cvg_store_varint(p, (uint64) parts->birth.stamp);
	for (int i = 0; i < parts->nunits; i++)
		p = cvg_store_bytes(p, &(uint32) {pg_hton32(parts->units[i].id)}, sizeof(uint32));
	for (int i = 0; i < n; i++)
		p = cvg_store_bytes(cvg_store_varint(p, parts->replicas[i].id.len), parts->replicas[i].id.data, parts->replicas[i].id.len);
	if (parts->deleted || passive)
		p = store_clock(p, parts, n, offsetof(CvgRowReplica, w));
	if (parts->deleted)
	{
		p = store_clock(p, parts, n, offsetof(CvgRowReplica, d));
		p = store_clock(p, parts, n, offsetof(CvgRowReplica, o));
		p = store_clock(p, parts, n, offsetof(CvgRowReplica, e));
		if (has_tenure)
			p = store_tenure(p, parts);
	}
	out->len = p - out->data;
}

/* Append the bytes.  Units not larger than the birth must be gone already. */
void
cvg_row_encode(const CvgRowParts *parts, CvgBuf *out)
{
	/* most rows have one writer, for which the compiler leaves out the loops */
	if (parts->nreplicas == 1)
		put_head(parts, 1, out);
	else
		put_head(parts, parts->nreplicas, out);
	if (parts->ends)
		cvg_put_varint(out, (uint64) parts->nended);
	for (int i = 0; i < parts->nended; i++)
	{
		const CvgRowEnd *end = &parts->ended[i];

		cvg_buf_reserve(out, 2 * ROW_MAX_DOT_BYTES);
		out->len = store_dot(store_dot(out->data + out->len, parts, end->dot), parts, end->birth) - out->data;
		cvg_put_slice(out, end->undone);
	}
	if (parts->ncells > 0)
	{
		cvg_put_varint(out, (uint64) parts->ncells);
		for (int i = 0; i < parts->ncells; i++)
		{
			cvg_put_u32(out, parts->cells[i].unit);
			cvg_put_slice(out, parts->cells[i].body);
		}
	}
}
