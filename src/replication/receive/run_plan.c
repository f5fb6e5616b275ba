/*-------------------------------------------------------------------------
 *
 * run_plan.c
 *	  Cutting the next entries of an answer into batches for helpers.
 *
 * core/stream/batches.h has the rules.  A run ends before the first entry that is of another
 * origin, has to wait, is large, or has DDL.  All that its entries depend on is here before it
 * begins.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "core/row/rowstate.h"
#include "node/catalog/descriptors.h"
#include "node/guc.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "replication/receive/helpers.h"
#include "storage/log/identity.h"
#include "utils/timestamp.h"

/* With several batches for each helper, little time is lost at the end of a run. */
#define BATCHES_PER_HELPER	4

/* The state of cvg_run_plan(). */
typedef struct Planner
{
	CvgDb	   *db;
	CvgCrew    *crew;
	CvgEntryHeader last;		/* the last entry of the run so far, or the one before it */
	CvgKeyWriters writers;
	CvgSlice	stable;
	uint32		used;			/* bytes of crew->data */
} Planner;

/* Return an origin's progress as it is after the run so far; a CvgProgressFn. */
static int64
progress_after(CvgSlice origin, void *arg)
{
	const Planner *p = arg;

	return cvg_slice_eq(origin, p->last.origin) ? p->last.seq : cvg_intake_progress(origin, p->db);
}

/* Could an entry be applied right after the run so far? */
static bool
can_follow(Planner *p, const CvgUnit *u, const CvgBody *body)
{
	CvgAdmission admission = {
		.self = cvg_slice_cstring(p->db->replica_id),
		.now = GetCurrentTransactionStartTimestamp(),
		.max_skew = cvg_max_clock_skew_ms * INT64CONST(1000),
		.progress = progress_after,
		.arg = p
	};

	return !(body->flags & CVG_BODY_SPILLED) && cvg_vclock_count(body->moved) == 0 &&
		!cvg_slice_eq(u->header.origin, admission.self) &&
		cvg_admission_look(&admission, &u->header, body->deps, NULL) == CVG_ADMIT;
}

/* Return a hash of the row that a change writes, which is the same under all descriptors. */
static uint64
hash_row(const CvgChange *change, const CvgDescriptor *desc)
{
	uint64		table = XXH64(desc->table.data, desc->table.len,
							  XXH64(desc->schema.data, desc->schema.len, 0));
	CvgDot		birth;

	if (!(desc->flags & CVG_DESC_KEYLESS))
		return XXH64(change->key.data, change->key.len, table);
	birth = cvg_rowstate_birth(change->state);
	return XXH64(birth.replica.data, birth.replica.len, table + (uint64) birth.stamp);
}

/* Note the keys of an entry, and set entry->after.  Returns false if it is not for helpers. */
static bool
note_keys(Planner *p, const CvgBody *body, CvgRunEntry *entry)
{
	static CvgChange change;	/* large */
	const CvgDescriptor **descs = palloc_array(const CvgDescriptor *, body->ndescriptors + 1);
	CvgReader	reader = cvg_reader(body->changes);

	for (int i = 0; i < body->ndescriptors; i++)
	{
		descs[i] = cvg_descriptor_lookup(cvg_body_hash(body, i));
		if (descs[i] == NULL || cvg_descriptor_is_commands(descs[i]))
			return false;
	}
	for (int64 i = 0; i < entry->rows; i++)
	{
		int			after;

		if (cvg_change_decode(&reader, descs, body->ndescriptors, &change, NULL) != CVG_OK)
			return false;
		after = cvg_key_writers_add(&p->writers, hash_row(&change, descs[change.descriptor]),
									entry->batch);
		entry->after = Max(entry->after, after);
	}
	return true;
}

/* Copy bytes to the crew, which has room for them. */
static CvgCrewBytes
share(Planner *p, CvgSlice bytes)
{
	CvgCrewBytes shared = {p->used, (uint32) bytes.len};

	Assert(p->used + bytes.len <= CVG_RUN_BYTES);
	if (bytes.len > 0)
		memcpy(p->crew->data + p->used, bytes.data, bytes.len);
	p->used += shared.len;
	return shared;
}

/* Add entry i to the run, in this batch.  Returns false if the run has to end before it. */
static bool
add_entry(Planner *p, const CvgUnit *u, int i, int batch)
{
	CvgCrewBatch *b = &p->crew->batches[batch];
	CvgBody		body;

	p->crew->plan[i] = (CvgRunEntry) {batch, -1, u->nchanges};
	if (p->used + u->bytes.len + p->stable.len > CVG_RUN_BYTES ||
		cvg_sealed_body_decode(&u->header, u->bytes, &body, NULL) != CVG_OK ||
		!can_follow(p, u, &body) || !note_keys(p, &body, &p->crew->plan[i]))
		return false;
	if (i == 0 || p->crew->plan[i - 1].batch != batch)
		*b = (CvgCrewBatch) {i, 0, share(p, p->stable)};

	/* an entry has only what is new in its author's stable clock */
	if (body.stable.len > 0 && !cvg_vclock_covered(body.stable, p->stable))
	{
		CvgBuf		joined = cvg_new_buf();

		if (cvg_vclock_join(p->stable, body.stable, &joined) != CVG_OK)
			return false;
		p->stable = cvg_buf_slice(&joined);
	}
	p->crew->entries[i] = (CvgCrewEntry) {u->header, share(p, u->bytes)};
	p->last = u->header;
	b->n++;
	return true;
}

CvgRunSize
cvg_run_measure(const CvgUnit *units, int nunits)
{
	CvgRunSize	size = {0};

	for (const CvgUnit *u = units; u < units + Min(nunits, CVG_RUN_ENTRIES); u++)
	{
		if (u->state != CVG_UNIT_NEW || u->is_descriptor || u->nparts > 0 ||
			!cvg_slice_eq(u->header.origin, units[0].header.origin) ||
			u->nchanges > (int64) u->bytes.len || size.bytes + u->bytes.len > CVG_RUN_BYTES)
			break;
		size.entries++;
		size.rows += u->nchanges;
		size.bytes += u->bytes.len;
	}
	return size;
}

int
cvg_run_plan(CvgDb *db, CvgCrew *crew, const CvgUnit *units, CvgRunSize size, int helpers)
{
	Planner		p = {db, crew, units[0].header, cvg_key_writers_new(size.rows)};
	size_t		share_bytes = size.bytes / ((size_t) helpers * BATCHES_PER_HELPER);
	CvgRunSize	filled = {0};
	int			batch = 0;
	int			n;

	Assert(IsTransactionState() && size.entries > 0);
	p.last.seq = cvg_intake_progress(p.last.origin, db);
	cvg_id_copy(crew->origin, p.last.origin);
	for (n = 0; n < size.entries && batch < CVG_MAX_BATCHES; n++)
	{
		if (!add_entry(&p, &units[n], n, batch))
			break;
		filled.rows += units[n].nchanges;
		filled.bytes += units[n].bytes.len;
		if (filled.rows >= cvg_apply_batch_rows || filled.bytes >= share_bytes)
		{
			filled = (CvgRunSize) {0};
			batch++;
		}
	}
	return n;
}
