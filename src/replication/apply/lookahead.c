/*-------------------------------------------------------------------------
 *
 * lookahead.c
 *	  Reading the changes that have been received and are to be applied next.
 *
 * Those are the rest of the current entry, or of its current part, and the entries that follow it
 * in the peer's answer.  They are read to request pages from the disk (prefetch.c) and rows from
 * the peer (replication/receive/fetching.c) before apply has to wait for them.
 *
 * This is a forecast: an entry may have to wait, or the worker for another peer may get it too and
 * apply it first.  What cannot be decoded is skipped, and apply reports it when it gets there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/descriptors.h"
#include "replication/apply/apply_int.h"
#include "replication/apply/lookahead.h"

/* The units after the current entry. */
static const CvgUnit *expected = NULL;
static int	nexpected = 0;

/*
 * The addresses at which the previous list of units began and ended.  They are only compared, since
 * the list may have been freed.
 */
static uintptr_t last_start = 0;
static uintptr_t last_end = 0;

/* The number of the current entry.  It counts units, including those that were skipped. */
static uint64 entry_number = 0;

void
cvg_lookahead_expect(const CvgUnit *units, int nunits)
{
	uintptr_t	start = (uintptr_t) units;
	uintptr_t	end = (uintptr_t) (units + nunits);

	Assert(nunits >= 0);

	/* advance the entry number by the units that were consumed since the last call */
	if (end == last_end && start > last_start)
		entry_number += (start - last_start) / sizeof(CvgUnit);
	else
		entry_number += (last_end - last_start) / sizeof(CvgUnit) + 1;	/* a new list */
	last_start = start;
	last_end = end;
	expected = units;
	nexpected = nunits;
}

void
cvg_lookahead_clear(void)
{
	nexpected = 0;
}

bool
cvg_lookahead_has_more(void)
{
	return nexpected > 0;
}

uint64
cvg_lookahead_entry_number(void)
{
	return entry_number;
}

uint64
cvg_lookahead_change_number(void)
{
	return cvg_apply_state()->changes_ever;
}

const CvgEntryHeader *
cvg_lookahead_current(void)
{
	const CvgApply *ap = cvg_apply_state();

	return ap->joining ? NULL : &ap->header;
}

CvgLookahead *
cvg_lookahead_begin(void)
{
	const CvgApply *ap = cvg_apply_state();
	CvgLookahead *ahead = palloc(sizeof(CvgLookahead));

	ahead->header = &ap->header;
	ahead->entry_number = entry_number;
	ahead->unread = ap->unread;
	ahead->descs = ap->descs;
	ahead->ndescs = ap->body.ndescriptors;
	ahead->next_unit = 0;
	return ahead;
}

/*
 * Point the iterator at the changes of a unit.  It gets none unless the unit is an entry that is
 * still to be applied, and whose descriptors we know.
 */
static void
enter_unit(CvgLookahead *ahead, const CvgUnit *unit)
{
	CvgBody		body;

	ahead->unread = cvg_slice(NULL, 0);

	/* CVG_UNIT_NEW: not applied yet.  Decoding also verifies the checksum. */
	if (unit->is_descriptor || unit->state != CVG_UNIT_NEW ||
		cvg_sealed_body_decode(&unit->header, unit->bytes, &body, NULL) != CVG_OK)
		return;
	ahead->descs = palloc(sizeof(CvgDescriptor *) * body.ndescriptors);
	ahead->ndescs = body.ndescriptors;
	for (int i = 0; i < body.ndescriptors; i++)
	{
		ahead->descs[i] = cvg_descriptor_lookup(cvg_body_hash(&body, i));
		if (ahead->descs[i] == NULL)
			return;
	}
	ahead->header = &unit->header;
	ahead->unread = body.changes;
}

bool
cvg_lookahead_next(CvgLookahead *ahead)
{
	for (;;)
	{
		CvgReader	reader = cvg_reader(ahead->unread);

		if (ahead->unread.len > 0 &&
			cvg_change_decode(&reader, ahead->descs, ahead->ndescs, &ahead->change, NULL) == CVG_OK)
		{
			ahead->unread = cvg_reader_rest(reader);
			ahead->desc = ahead->descs[ahead->change.descriptor];
			return true;
		}
		if (ahead->next_unit >= nexpected)
			return false;
		enter_unit(ahead, &expected[ahead->next_unit++]);
		ahead->entry_number++;
	}
}
