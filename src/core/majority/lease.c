/*-------------------------------------------------------------------------
 *
 * lease.c
 *	  A lease as the voters store it, and as its holder sees it.
 *
 * lease.h explains how its time is counted, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/majority/lease.h"

/* Clock rates differ by at most one part in this many. */
#define CLOCK_MARGIN	100

void
cvg_get_name(CvgReader *r, char *name, size_t size)
{
	CvgSlice	s = cvg_get_slice(r, size - 1);

	if (s.len > 0)
		memcpy(name, s.data, s.len);
	name[s.len] = '\0';
}

void
cvg_lease_encode(const CvgLease *lease, CvgBuf *out)
{
	cvg_put_varint(out, (uint64) lease->number);
	cvg_put_varint(out, (uint64) lease->length);
	cvg_put_slice(out, cvg_slice_cstring(lease->holder.node_name));
	cvg_put_slice(out, cvg_slice_cstring(lease->holder.replica_id));
}

CvgStatus
cvg_lease_decode(CvgSlice bytes, CvgLease *lease)
{
	CvgReader	r;

	memset(lease, 0, sizeof(*lease));
	if (bytes.len == 0)
		return CVG_OK;
	r = cvg_reader(bytes);
	lease->number = cvg_get_int64(&r);
	lease->length = (int64) cvg_get_varint_max(&r, PG_INT64_MAX / 2);
	cvg_get_name(&r, lease->holder.node_name, sizeof(lease->holder.node_name));
	cvg_get_name(&r, lease->holder.replica_id, sizeof(lease->holder.replica_id));
	return cvg_reader_finish(&r, NULL);
}

bool
cvg_lease_is_free(const CvgLease *lease, int64 age, const char *replica_id)
{
	return lease->holder.replica_id[0] == '\0' ||
		strcmp(lease->holder.replica_id, replica_id) == 0 ||
		age > lease->length + lease->length / CLOCK_MARGIN;
}

bool
cvg_tenure_lasts(const CvgTenure *held, int64 now)
{
	return held != NULL && now < held->until;
}

bool
cvg_tenure_take(CvgTenure *held, int64 number, int64 until)
{
	if (number < held->number || (number == held->number && held->until == 0))
		return false;
	held->number = number;
	held->until = until;
	return true;
}

void
cvg_tenure_drop(CvgTenure *held, int64 number)
{
	if (number < held->number)
		return;
	held->number = number;
	held->until = 0;
}
