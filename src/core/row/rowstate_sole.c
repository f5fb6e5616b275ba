/*-------------------------------------------------------------------------
 *
 * rowstate_sole.c
 *	  A fast path for inserts and deletes of rows that only one replica has written.
 *
 * cvg_rowstate_write() tries this first.  It reads and writes the format of rowstate_codec.c
 * directly, for the case of a single replica.  The rules are those of rowstate_write.c, and a
 * property test checks that both give the same bytes.
 *
 * rowstate_parts.h describes the exported functions.  In the format, a dot is stored as its
 * distance below the replica's entry of vc.
 *
 * rowstate.h explains the clocks vc, w, d, o and e.  States with cells or ends, and those of rows
 * that have left, are for the general code.  ROW_FLAG_ANEW and the tenure, which concern merges,
 * are only carried over.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate_parts.h"

#include "common/int.h"

/* Read a dot, and return how far its timestamp lies below vc. */
static pg_attribute_always_inline uint64
get_below(CvgReader *r)
{
	uint8		older = cvg_get_u8(r);
	uint64		below = older != 0 ? cvg_get_varint(r) : 0;

	cvg_reader_fail_if(r, older != (below > 0 ? 1 : 0), CVG_E_MALFORMED);
	return below;
}

/* Read one of the clocks w, d, o and e, and return the replica's timestamp in it, or 0. */
static pg_attribute_always_inline CvgStamp
get_sole_clock(CvgReader *r, CvgStamp vc)
{
	uint64		below;

	if (cvg_get_varint_max(r, 1) == 0)
		return 0;
	below = get_below(r);
	cvg_reader_fail_if(r, below >= (uint64) vc, CVG_E_MALFORMED);
	return cvg_reader_ok(r) ? vc - (CvgStamp) below : 0;
}

/*
 * Store at p a clock whose only entry is "stamp", or an empty one for 0.  Returns the byte after
 * it.
 */
static inline uint8 *
store_sole_clock(uint8 *p, CvgStamp vc, CvgStamp stamp)
{
	Assert(stamp >= 0 && stamp <= vc);
	*p++ = stamp != 0;
	if (stamp != 0)
		*p++ = stamp < vc;
	return stamp != 0 && stamp < vc ? cvg_store_varint(p, vc - stamp) : p;
}

/* A decoded state that only one replica has written, and that has neither ends nor cells. */
typedef struct SoleState
{
	int			head;			/* its first byte: version and flags */
	int			nunits;
	uint64		below[CVG_ROW_INLINE_UNITS];	/* by unit: how far its dot lies below vc */
	CvgStamp	birth;
	CvgStamp	tenure;
	CvgSlice	lasting;		/* the bytes of the birth and the ids, which a delete keeps */
	CvgRowReplica rep;			/* the replica's entries in the clocks */
} SoleState;

/*
 * Decode a state that only one replica has written into *s, whose "rep" and "tenure" must be zero.
 * Returns false for any other state, whether it is valid or not.  The replica's id is not checked.
 */
static pg_attribute_always_inline bool
get_sole(CvgSlice state, SoleState *s)
{
	CvgRowReplica *rep = &s->rep;
	CvgReader	r = cvg_reader(state);
	uint64		shape;
	int64		age;
	uint64		least = PG_UINT64_MAX;
	uint32		prev = 0;

	s->head = cvg_get_u8(&r);

	/* the shape is units * 8 + (replicas - 1), and the age is vc minus the birth */
	shape = cvg_get_varint_max(&r, CVG_ROW_INLINE_UNITS * 8);
	age = cvg_get_signed(&r);
	if ((s->head != ROW_HEAD && (s->head & ~ROW_FLAG_ANEW) != (ROW_HEAD | ROW_FLAG_DELETED) &&
		 (s->head & ~ROW_FLAG_ANEW) != (ROW_HEAD_TENURE | ROW_FLAG_DELETED)) ||
		shape % 8 != 0 || age < 0)
		return false;
	s->nunits = shape / 8;
	for (int i = 0; i < s->nunits; i++)
	{
		s->below[i] = get_below(&r);
		cvg_reader_fail_if(&r, s->below[i] >= age, CVG_E_MALFORMED);
		least = Min(least, s->below[i]);
	}
	s->lasting.data = state.data + r.pos;
	s->birth = cvg_get_int64(&r);
	for (int i = 0; i < s->nunits; i++)
	{
		uint32		id = cvg_get_u32(&r);

		cvg_reader_fail_if(&r, id <= prev, CVG_E_MALFORMED);
		prev = id;
	}
	rep->id = cvg_get_slice(&r, state.len);
	if (rep->id.data == NULL || s->birth == 0 || pg_add_s64_overflow(s->birth, age, &rep->vc))
		return false;
	s->lasting.len = state.data + r.pos - s->lasting.data;
	rep->w = rep->vc;
	if (s->head != ROW_HEAD)
	{
		rep->w = get_sole_clock(&r, rep->vc);
		rep->d = get_sole_clock(&r, rep->vc);
		rep->o = get_sole_clock(&r, rep->vc);
		rep->e = get_sole_clock(&r, rep->vc);

		/* the same checks of consistency as in the general parser */
		if (rep->d == 0 || rep->e > rep->d || Max(rep->w, rep->d) != rep->vc || s->birth > rep->w ||
			least < rep->vc - rep->w)
			return false;
	}
	if (cvg_row_has_tenure(s->head))
	{
		s->tenure = rep->e - (CvgStamp) cvg_get_varint_max(&r, rep->e);
		if (s->tenure == 0 || cvg_get_u8(&r) != 0)
			return false;
	}
	return cvg_reader_ok(&r) && cvg_reader_at_end(&r);
}

/* Store at p the clocks w, d, o and e of a deleted row and its tenure.  Returns the next byte. */
static pg_attribute_always_inline uint8 *
store_sole_clocks(uint8 *p, CvgRowReplica rep, CvgStamp tenure)
{
	p = store_sole_clock(p, rep.vc, rep.w);
	p = store_sole_clock(p, rep.vc, rep.d);
	p = store_sole_clock(p, rep.vc, rep.o);
	p = store_sole_clock(p, rep.vc, rep.e);
	if (tenure == 0)
		return p;
	p = cvg_store_varint(p, rep.e - tenure);
	*p++ = 0;					/* it has not left */
	return p;
}

bool
cvg_row_vacate_sole(CvgSlice tombstone, CvgBuf *out)
{
	SoleState	s;
	uint8	   *p;

	s.tenure = 0;
	s.rep = (CvgRowReplica) {0};
	if (!get_sole(tombstone, &s) || s.rep.d <= s.rep.w)
		return false;
	cvg_buf_reserve(out, ROW_MAX_FIXED_BYTES + ROW_MAX_REPLICA_BYTES + s.rep.id.len);
	p = out->data + out->len;
	*p++ = ROW_HEAD_TENURE | ROW_FLAG_DELETED;
	*p++ = 0;					/* no units */
	p = cvg_store_varint(cvg_store_varint(p, cvg_zigzag(s.rep.vc - s.birth)), s.birth);
	p = cvg_store_bytes(cvg_store_varint(p, s.rep.id.len), s.rep.id.data, s.rep.id.len);
	s.rep.e = s.rep.d;
	out->len = store_sole_clocks(p, s.rep, s.rep.d) - out->data;
	return true;
}

bool
cvg_row_write_sole(bool insert, CvgSlice old, CvgSlice replica, CvgStamp stamp, CvgBuf *out)
{
	SoleState	s;
	uint8	   *p;

	s.head = ROW_HEAD;
	s.nunits = 0;
	s.birth = s.tenure = 0;
	s.lasting = cvg_slice(NULL, 0);
	s.rep = (CvgRowReplica) {0};
	if (!cvg_replica_id_valid(replica) ||
		!(old.len == 0 ? insert : get_sole(old, &s) && cvg_slice_eq(s.rep.id, replica)) ||
		stamp <= s.rep.vc)
		return false;
	cvg_buf_reserve(out,
					ROW_MAX_FIXED_BYTES + ROW_MAX_REPLICA_BYTES + replica.len +
						(insert ? 0 : s.nunits) * (ROW_MAX_DOT_BYTES + sizeof(uint32)));
	p = out->data + out->len;
	if (insert)
	{
		*p++ = s.head;
		*p++ = 0;				/* no units */
		*p++ = 0;				/* the birth is the latest write */
		p = cvg_store_bytes(cvg_store_varint(cvg_store_varint(p, stamp), replica.len), replica.data,
							replica.len);
	}
	else
	{
		*p++ = s.head | ROW_FLAG_DELETED;
		p = cvg_store_varint(cvg_store_varint(p, s.nunits * 8), cvg_zigzag(stamp - s.birth));
		for (int i = 0; i < s.nunits; i++)
			p = cvg_store_varint(cvg_store_varint(p, 1), s.below[i] + (stamp - s.rep.vc));
		p = cvg_store_bytes(p, s.lasting.data, s.lasting.len);
	}

	if (!insert || s.head != ROW_HEAD)
		p = store_sole_clocks(p, (CvgRowReplica) {
			.vc = stamp, .w = insert ? stamp : s.rep.w, .d = insert ? s.rep.d : stamp,
			.o = insert ? s.rep.o : s.rep.vc, .e = insert ? s.rep.d : s.rep.e
		}, s.tenure);
	out->len = p - out->data;
	return true;
}
