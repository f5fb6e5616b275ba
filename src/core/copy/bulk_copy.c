/*-------------------------------------------------------------------------
 *
 * bulk_copy.c
 *	  Copying a database table by table for a join, from as many snapshots as it takes.
 *
 * bulk_copy.h explains the basis, settled rows and positions, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/bulk_copy.h"

#include "core/log/entry.h"

/* The server's FirstNormalTransactionId.  Smaller ids are not those of transactions. */
#define FIRST_NORMAL_XID	3

/* ----------------------------------------------------------------
 *		The node that sends
 * ----------------------------------------------------------------
 */

bool
cvg_copy_is_settled(const CvgCopyBasis *basis, uint32 xmin, uint64 next_xid)
{
	/*
	 * A row is settled unless its xmin lies between the basis and next_xid, modulo 2^32.  A frozen
	 * row keeps its xmin, which may fall into that range after a wraparound.  Such a row stops
	 * being settled and is sent once more.  What matters is that no row ever becomes settled.
	 */
	return xmin < FIRST_NORMAL_XID ||
		(uint32) (xmin - (uint32) basis->xid) >= next_xid - basis->xid;
}

int64
cvg_copy_resumes_at(const CvgCopyPosition *position, uint64 file)
{
	return position->file == file ? position->row : 0;
}

bool
cvg_copy_was_sent_ahead(const CvgCopyBasis *basis, bool settled, CvgSlice state, CvgSlice progress)
{
	CvgBuf		clock;
	bool		held = true;

	/*
	 * The row version and its state must both be old.  A row that was kept out of its table for
	 * violating a constraint comes back with a new version and an old state, and a state that is
	 * kept outside of the table can change without its row.
	 */
	if (!settled || cvg_rowstate_covered(state, basis->known))
		return settled;

	/* writes of a replica id without any transaction came with a dump; no clock covers those */
	clock = cvg_new_buf();
	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(dot, cvg_buf_slice(&clock))
		held &= dot.value <= cvg_vclock_get(basis->known, dot.id) ||
			cvg_vclock_get(progress, dot.id) == 0;
	cvg_buf_free(&clock);
	return held;
}

/* ----------------------------------------------------------------
 *		The node that joins
 * ----------------------------------------------------------------
 */

bool
cvg_copy_is_first(const CvgCopyBasis *basis, CvgSlice self, CvgSlice progress, CvgSlice stable)
{
	/* we must have applied no other node's transaction */
	cvg_vclock_foreach(entry, progress)
	{
		if (entry.value > 0 && !cvg_slice_eq(entry.id, self))
			return false;
	}

	/* our stable clock may name only ourselves, and only if the peer has no transaction of ours */
	cvg_vclock_foreach(entry, stable)
	{
		if (!cvg_slice_eq(entry.id, self) || cvg_vclock_get(basis->progress, self) > 0)
			return false;
	}
	return true;
}

bool
cvg_copy_is_outdated(const CvgCopyBasis *basis, CvgSlice self, const CvgJoinStart *start)
{
	/*
	 * Does the peer's stable clock cover transactions that the basis lacks?  One of them may have
	 * deleted a row that was sent ahead, and its tombstone may be gone.  Our own do not matter,
	 * since a joining node accepts no writes.
	 */
	cvg_vclock_foreach(entry, start->stable)
	{
		if (entry.value > cvg_vclock_get(basis->known, entry.id) && !cvg_slice_eq(entry.id, self) &&
			cvg_vclock_get(start->progress, entry.id) > cvg_vclock_get(basis->progress, entry.id))
			return true;
	}

	/* or has the peer lost transactions since the basis, as by a restore? */
	return !cvg_vclock_covered(basis->progress, start->progress);
}

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

void
cvg_put_basis(CvgBuf *out, const CvgCopyBasis *basis)
{
	cvg_put_u64(out, basis->xid);
	cvg_put_clock(out, basis->known);
	cvg_put_clock(out, basis->progress);
}

CvgCopyBasis
cvg_get_basis(CvgReader *r)
{
	CvgCopyBasis basis;

	basis.xid = cvg_get_u64(r);
	basis.known = cvg_get_clock(r);
	basis.progress = cvg_get_clock(r);
	return basis;
}

void
cvg_put_position(CvgBuf *out, const CvgCopyPosition *position)
{
	cvg_put_varint(out, position->id);
	cvg_put_u64(out, position->file);
	cvg_put_varint(out, (uint64) position->row);
}

CvgCopyPosition
cvg_get_position(CvgReader *r)
{
	CvgCopyPosition position;

	position.id = cvg_get_varint_max(r, PG_UINT32_MAX);
	position.file = cvg_get_u64(r);
	position.row = cvg_get_int64(r);
	return position;
}

void
cvg_put_leaf(CvgBuf *out, const CvgCopyLeaf *leaf)
{
	cvg_put_varint(out, leaf->id);
	cvg_put_slice(out, leaf->schema);
	cvg_put_slice(out, leaf->name);
	cvg_put_u64(out, leaf->descriptor);
	cvg_put_slice(out, leaf->first_state);
	cvg_put_varint(out, (uint64) leaf->bytes);
}

CvgCopyLeaf
cvg_get_leaf(CvgReader *r)
{
	CvgCopyLeaf leaf;

	leaf.id = cvg_get_varint_max(r, PG_UINT32_MAX);
	leaf.schema = cvg_get_object_name(r);
	leaf.name = cvg_get_object_name(r);
	leaf.descriptor = cvg_get_u64(r);
	leaf.first_state = cvg_get_slice(r, r->len);
	if (leaf.first_state.len > 0)
		cvg_reader_validate(r, leaf.first_state, cvg_rowstate_validate);
	leaf.bytes = (int64) cvg_get_varint_max(r, PG_INT64_MAX >> 12);
	return leaf;
}

void
cvg_put_resume_point(CvgBuf *out, const CvgResumePoint *point)
{
	cvg_put_position(out, &point->position);
	cvg_put_u8(out, point->outcome);
	cvg_put_varint(out, (uint64) point->share);
}

CvgResumePoint
cvg_get_resume_point(CvgReader *r)
{
	CvgResumePoint point;

	point.position = cvg_get_position(r);
	point.outcome = cvg_get_u8(r);
	cvg_reader_fail_if(r, point.outcome > CVG_COPY_REFUSED, CVG_E_MALFORMED);
	point.share = (int) cvg_get_varint_max(r, CVG_COPY_WHOLE);
	return point;
}
