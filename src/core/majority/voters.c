/*-------------------------------------------------------------------------
 *
 * voters.c
 *	  Sets of voters.
 *
 *-------------------------------------------------------------------------
 */
#include "core/majority/voters.h"

int
cvg_electorate_quorum(const CvgElectorate *e)
{
	return e->number == 0 ? e->n : e->n / 2 + 1;
}

bool
cvg_electorate_same(const CvgElectorate *a, const CvgElectorate *b)
{
	for (int i = 0; i < a->n; i++)
	{
		bool		found = false;

		for (int j = 0; j < b->n && !found; j++)
			found = strcmp(a->electors[i].replica_id, b->electors[j].replica_id) == 0;
		if (!found)
			return false;
	}
	return a->n == b->n;
}

const CvgElector *
cvg_electorate_find(const CvgElectorate *e, const char *node_name)
{
	for (int i = 0; i < e->n; i++)
	{
		if (strcmp(e->electors[i].node_name, node_name) == 0)
			return &e->electors[i];
	}
	return NULL;
}

void
cvg_get_name(CvgReader *r, char *name, size_t size)
{
	CvgSlice	s = cvg_get_slice(r, size - 1);

	if (s.len > 0)
		memcpy(name, s.data, s.len);
	name[s.len] = '\0';
}

void
cvg_electorate_encode(const CvgElectorate *e, CvgBuf *out)
{
	cvg_put_varint(out, (uint64) e->number);
	cvg_put_varint(out, (uint64) e->n);
	for (int i = 0; i < e->n; i++)
	{
		cvg_put_slice(out, cvg_slice_cstring(e->electors[i].node_name));
		cvg_put_slice(out, cvg_slice_cstring(e->electors[i].replica_id));
	}
}

CvgStatus
cvg_electorate_decode(CvgSlice bytes, CvgElectorate *e)
{
	CvgReader	r;

	cvg_reader_init(&r, bytes);
	e->number = cvg_get_int64(&r);
	e->n = (int) cvg_get_varint_max(&r, CVG_MAX_ELECTORS);
	for (int i = 0; i < e->n; i++)
	{
		cvg_get_name(&r, e->electors[i].node_name, sizeof(e->electors[i].node_name));
		cvg_get_name(&r, e->electors[i].replica_id, sizeof(e->electors[i].replica_id));
	}
	return cvg_reader_finish(&r, NULL);
}
