/*-------------------------------------------------------------------------
 *
 * shortcut.c
 *	  Shortening the dependencies of the emptied entries that a branch is sent.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/shortcut.h"

static void
clear(CvgBuf *clock)
{
	cvg_buf_reset(clock);
	cvg_vclock_empty(clock);
}

/* Replace a clock by the result in s->spare.  If that has failed, no further shortcut is taken. */
static void
adopt_spare(CvgShortcut *s, CvgBuf *clock, CvgStatus status)
{
	CvgBuf		old = *clock;

	if (status == CVG_OK)
	{
		*clock = s->spare;
		s->spare = old;
	}
	s->has_failed |= status != CVG_OK;
	cvg_buf_reset(&s->spare);
}

static void
set(CvgShortcut *s, CvgBuf *clock, CvgSlice id, int64 seq)
{
	adopt_spare(s, clock, cvg_vclock_set(cvg_buf_slice(clock), id, seq, &s->spare));
}

void
cvg_shortcut_begin(CvgShortcut *s, CvgSlice replica_id, CvgSlice progress)
{
	if (s->branch.data == NULL)
		*s = (CvgShortcut) {cvg_new_buf(), cvg_new_buf(), cvg_new_buf(), cvg_new_buf(),
		cvg_new_buf()};
	s->has_failed = false;
	cvg_buf_reset(&s->branch);
	cvg_put_bytes(&s->branch, replica_id.data, replica_id.len);
	clear(&s->sent);
	clear(&s->needed);
	clear(&s->last);

	/* a node has all that it has written */
	adopt_spare(s, &s->sent, cvg_vclock_set(progress, replica_id, PG_INT64_MAX, &s->spare));
}

/* Was all sent that this entry and those before it depend on?  If not, remember what is needed. */
static bool
follows_its_causes(CvgShortcut *s, const CvgEntryHeader *header, CvgSlice deps)
{
	CvgSlice	sent = cvg_buf_slice(&s->sent);

	/* a stream does not fill a gap in an origin */
	s->has_failed |= header->prev_seq != cvg_vclock_get(sent, header->origin);
	if (deps.len > 0 && !cvg_vclock_covered(deps, sent))
		adopt_spare(s, &s->needed, cvg_vclock_join(cvg_buf_slice(&s->needed), deps, &s->spare));
	return !s->has_failed && cvg_vclock_covered(cvg_buf_slice(&s->needed), sent);
}

bool
cvg_shortcut_take(CvgShortcut *s, const CvgEntryHeader *header, CvgBody body, CvgBuf *out)
{
	CvgSlice	branch = cvg_buf_slice(&s->branch);
	bool		takes = follows_its_causes(s, header, body.deps) && cvg_body_is_void(&body);

	if (takes)
	{
		/* the branch learns from this how much of its own the others have */
		if (body.deps.len > 0)
			set(s, &s->last, branch, cvg_vclock_get(body.deps, branch));
		body.deps = cvg_buf_slice(&s->last);
		cvg_body_encode(&body, NULL, out);
		cvg_body_seal(out, header);
		clear(&s->last);
	}
	set(s, &s->last, header->origin, header->seq);
	set(s, &s->sent, header->origin, header->seq);
	return takes;
}
