/*-------------------------------------------------------------------------
 *
 * strip.c
 *	  Removing the changes outside its subset from the entries that a branch is sent.
 *
 * The body of a large entry has the number and the last seal of its parts, and those travel first.
 * So its parts are surveyed, and then stripped into a temporary file, as new parts of one size.
 * That is done a little at a time, since the branch must get answers meanwhile.  The same terms
 * always give the same bytes, so a broken transfer can resume.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/shortcut.h"
#include "node/backend/error_causes.h"
#include "node/backend/errors.h"
#include "node/backend/temp_file.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/openings.h"
#include "node/catalog/terms.h"
#include "replication/branch/strip.h"
#include "storage/ipc.h"
#include "storage/log/changelog.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The bytes of changes in each new part but the last, and its size with the seal. */
#define PART_BYTES		(64 * 1024)
#define SEALED_BYTES	(PART_BYTES + (int64) sizeof(uint32))

/* How long one call works on a large entry. */
#define STEP_US			(200 * 1000)

/* The large entry that is being stripped, or was last. */
static struct
{
	MemoryContext mcxt;
	int32		origin;
	int64		seq;			/* 0: there is none, or an error has interrupted it */
	CvgStripper stripper;
	bool		is_surveyed;
	int64		nread;			/* how many of the original parts are done */
	uint32		read_seal;
	CvgBuf		tail;			/* changes that are not in the file */
	int64		nparts;			/* in the file */
	int64		total_bytes;
	uint32		seal;
	char		path[MAXPGPATH];
}			large;

/* For what one call returns. */
static MemoryContext call_mcxt = NULL;

static CvgShortcut shortcut;

/* ----------------------------------------------------------------
 *		Large entries
 * ----------------------------------------------------------------
 */

void
cvg_stripped_release(void)
{
	if (large.nparts > 0)
		cvg_temp_file_remove(large.path);
	if (large.mcxt != NULL)
		MemoryContextReset(large.mcxt);
	large.seq = large.nparts = 0;
}

/* Remove the file when the process exits. */
static void
release_at_exit(int code, Datum arg)
{
	cvg_stripped_release();
}

/* Begin a large entry, in place of the last one. */
static void
begin_large(const CvgServedEntry *entry)
{
	MemoryContext old;

	if (large.mcxt == NULL)
	{
		large.mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge large stripped entry",
										   ALLOCSET_DEFAULT_SIZES);
		cvg_temp_file_format(large.path, psprintf("stripped_%d", MyProcPid));
		before_shmem_exit(release_at_exit, (Datum) 0);
	}
	cvg_stripped_release();
	old = MemoryContextSwitchTo(large.mcxt);
	large.origin = entry->origin;
	large.stripper = (CvgStripper) {0};
	large.is_surveyed = false;
	large.tail = cvg_new_buf();
	large.nread = large.total_bytes = 0;
	large.read_seal = large.seal = 0;
	MemoryContextSwitchTo(old);
}

/* Move the full parts of the tail to the file; at the end also the rest, unless that is all. */
static void
write_parts(bool at_end)
{
	size_t		done = 0;

	while (large.tail.len - done >= PART_BYTES ||
		   (at_end && large.nparts > 0 && done < large.tail.len))
	{
		size_t		len = Min(large.tail.len - done, PART_BYTES);
		CvgBuf		part = cvg_new_buf();

		cvg_put_bytes(&part, large.tail.data + done, len);
		cvg_seal(&part, 0, &large.seal);
		cvg_temp_file_write(large.path, large.nparts++ * SEALED_BYTES, cvg_buf_slice(&part));
		cvg_buf_free(&part);
		large.total_bytes += (int64) len;
		done += len;
	}
	memmove(large.tail.data, large.tail.data + done, large.tail.len - done);
	large.tail.len -= done;
}

/* Survey or strip the next part of the original. */
static void
strip_part(const CvgServedEntry *entry, Snapshot snapshot)
{
	MemoryContext old;
	CvgSlice	bytes;

	CHECK_FOR_INTERRUPTS();
	if (!cvg_log_read_part(entry->origin, entry->spill_key, (int) ++large.nread, snapshot, &bytes))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 cvg_errcause(CVG_CAUSE_LOG_GAP),
				 errmsg("the log was truncated while entry " INT64_FORMAT " was being sent",
						entry->header.seq)));
	if (cvg_unseal(&bytes, &large.read_seal, NULL) != CVG_OK ||
		(large.nread == entry->body.nparts && large.read_seal != entry->body.parts_seal))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("a part of entry " INT64_FORMAT " of replica id \"%.*s\" in the log is "
						"damaged", entry->header.seq, CVG_SLICE_ARGS(entry->header.origin))));
	old = MemoryContextSwitchTo(large.mcxt);
	if (large.is_surveyed)
		cvg_strip(&large.stripper, bytes, &large.tail);
	else
		cvg_survey_changes(&large.stripper, bytes);
	MemoryContextSwitchTo(old);

	/* the bytes are the contents of a palloc'ed bytea */
	pfree((char *) bytes.data - VARHDRSZ);
	write_parts(large.nread == entry->body.nparts);
}

/* Go on with the present pass over a large entry for a while, and return whether it has ended. */
static bool
pass_over_parts(const CvgServedEntry *entry)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	int64		until = cvg_boot_clock() + STEP_US;

	large.seq = 0;
	while (large.nread < entry->body.nparts && cvg_boot_clock() < until)
		strip_part(entry, snapshot);
	UnregisterSnapshot(snapshot);
	large.seq = entry->header.seq;
	return large.nread == entry->body.nparts;
}

/* Go on with the survey of a large entry.  Returns its stripper once that is done, or else NULL. */
static CvgStripper *
survey_large(const CvgServedEntry *entry, const CvgStripper *fresh)
{
	if (large.seq != entry->header.seq || large.origin != entry->origin)
		begin_large(entry);
	large.stripper.rules = fresh->rules;
	large.stripper.descs = fresh->descs;
	large.stripper.nrules = fresh->nrules;
	if (large.is_surveyed)
		return &large.stripper;
	if (!pass_over_parts(entry))
		return NULL;
	cvg_survey_changes_end(&large.stripper);
	large.is_surveyed = true;
	large.nread = large.read_seal = 0;
	return &large.stripper;
}

/* Go on stripping a large entry.  If that ends it, put the result into *body and return true. */
static bool
strip_large(const CvgServedEntry *entry, CvgBody *body)
{
	if (!pass_over_parts(entry))
		return false;
	body->nchanges = large.stripper.kept;
	body->changes = cvg_buf_slice(&large.tail);
	body->nparts = large.nparts;
	body->total_bytes = large.total_bytes;
	body->parts_seal = large.seal;
	body->flags = large.nparts > 0 ? CVG_BODY_SPILLED : 0;
	return true;
}

CvgSlice
cvg_stripped_part(int64 part)
{
	size_t		len = Min(large.total_bytes - (part - 1) * PART_BYTES, PART_BYTES) + sizeof(uint32);
	char	   *bytes = palloc(len);

	Assert(large.seq != 0 && part >= 1 && part <= large.nparts);
	if (!cvg_temp_file_try_read(large.path, (part - 1) * SEALED_BYTES, bytes, len))
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not read file \"%s\": %m", large.path)));
	return cvg_slice(bytes, len);
}

/* ----------------------------------------------------------------
 *		All entries
 * ----------------------------------------------------------------
 */

/* Return the furthest reach of a stripper's rules, and set *reads_all if they leave nothing out. */
static CvgReach
furthest_reach(const CvgStripper *s, bool *reads_all)
{
	CvgReach	most = CVG_REACH_NONE;

	*reads_all = true;
	for (int i = 0; i < s->nrules; i++)
	{
		*reads_all &= cvg_rule_reads_all(&s->rules[i]);
		most = Max(most, s->rules[i].read);
	}
	return most;
}

/* Do the work of cvg_strip_entry() in the current memory context. */
static bool
strip_entry(const char *branch, CvgServedEntry *entry)
{
	int			n = entry->body.ndescriptors;
	const CvgDescriptor **descs = palloc_array(const CvgDescriptor *, n + 1);
	CvgRule    *rules = palloc0_array(CvgRule, n + 1);
	CvgStripper small = {rules, descs, n};
	CvgStripper *stripper = &small;
	bool		reads_all;
	CvgReach	most;
	CvgBody		body = entry->body;
	CvgBuf		out = cvg_new_buf();

	for (int i = 0; i < n; i++)
	{
		descs[i] = cvg_descriptor_lookup(cvg_body_hash(&body, i));
		if (descs[i] != NULL)
			rules[i] = cvg_branch_rule(branch, descs[i]);
	}
	if (furthest_reach(&small, &reads_all) != CVG_REACH_NONE)
	{
		cvg_survey_changes(&small, body.changes);
		cvg_survey_changes_end(&small);
		if (body.nparts > 0 && (stripper = survey_large(entry, &small)) == NULL)
			return false;
		cvg_narrow_to_past(branch, &entry->header, stripper, rules);
	}
	most = furthest_reach(stripper, &reads_all);
	if (reads_all && !stripper->alters)
		return true;
	if (body.nparts > 0 && most != CVG_REACH_NONE)
	{
		if (!strip_large(entry, &body))
			return false;
	}
	else
	{
		CvgBuf		changes = cvg_new_buf();

		cvg_strip(&small, body.changes, &changes);
		body.flags = 0;
		body.nchanges = small.kept;
		body.changes = cvg_buf_slice(&changes);
	}
	cvg_stripped_body(&entry->header, body, descs, &out);
	entry->sealed = cvg_buf_slice(&out);
	entry->is_stripped = true;
	(void) cvg_body_decode(cvg_slice(out.data, out.len - sizeof(uint32)), &entry->body, NULL);
	return true;
}

bool
cvg_strip_entry(const char *branch, CvgServedEntry *entry)
{
	MemoryContext old;
	bool		is_done;

	if (call_mcxt == NULL)
		call_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge stripped entry",
										  ALLOCSET_DEFAULT_SIZES);
	MemoryContextReset(call_mcxt);
	old = MemoryContextSwitchTo(call_mcxt);
	is_done = strip_entry(branch, entry);
	MemoryContextSwitchTo(old);
	return is_done;
}

void
cvg_strip_restart(const CvgRequest *req)
{
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

	cvg_shortcut_begin(&shortcut, req->replica_id, req->progress);
	MemoryContextSwitchTo(old);
}

void
cvg_stripped_send(CvgServedEntry *entry)
{
	MemoryContext old = MemoryContextSwitchTo(call_mcxt);
	CvgBuf		out = cvg_new_buf();

	if (cvg_shortcut_take(&shortcut, &entry->header, entry->body, &out))
		entry->sealed = cvg_buf_slice(&out);
	MemoryContextSwitchTo(old);
}
