/*-------------------------------------------------------------------------
 *
 * references.h
 *	  Making the rows that refer to one row refer to another.
 *
 * converge.unite() and converge.restore() use this.  The functions run ordinary statements as the
 * current user, with SPI connected.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_REFERENCES_H
#define CVG_MEND_REFERENCES_H

#include "node/compat.h"

#include "api/mend/mend.h"

/* Which references are to be changed, and to what. */
typedef struct CvgRedirect
{
	const CvgRowTexts *from;	/* the row that they refer to now */
	const CvgRowTexts *to;		/* the row of the same table that they are to refer to */

	/*
	 * A visible row may have the referenced values of "from" too, so that a reference could mean
	 * either.  This SQL condition on "written.state", the row state of a referring row, is then
	 * true if that means "from".  NULL takes all referring rows.
	 */
	const char *means_from;

	/* Likewise, or NULL: if only this holds, a quarantined row could mean either. */
	const char *may_mean_from;
} CvgRedirect;

/*
 * Redirect all references, by foreign keys and by mend->named_keys, and add the changed rows to
 * mend->changes.  Returns how many references were changed, or removed with their rows.  ERROR if a
 * reference would be left behind.
 */
extern int64 cvg_redirect(CvgMend *mend, const CvgRedirect *redirect);

#endif							/* CVG_MEND_REFERENCES_H */
