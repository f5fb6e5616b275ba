/*-------------------------------------------------------------------------
 *
 * references.h
 *	  Making the rows that refer to one row refer to another.
 *
 * These functions run ordinary statements as the current user, with SPI connected.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_REFERENCES_H
#define CVG_MEND_REFERENCES_H

#include "node/compat.h"

#include "api/mend/mend.h"

/* Which references are meant. */
typedef struct CvgRedirect
{
	const CvgRowTexts *from;
	const CvgRowTexts *to;

	/*
	 * A visible row may have the referenced values of "from" too.  This condition on the referring
	 * row "c" then says whether it means "from".  NULL takes all rows.
	 */
	const char *means_from;
} CvgRedirect;

/*
 * Redirect all references by foreign keys and by the mend's named keys, and note the changes.
 * Returns how many references were changed, or removed with their rows.  ERROR if a reference would
 * be left behind.
 */
extern int64 cvg_redirect(CvgMend *mend, const CvgRedirect *redirect);

/* Record a row that is removed in favour of another as a loss, and return the loss's id. */
extern int64 cvg_record_united(const CvgRowTexts *removed, const CvgRowTexts *kept,
							   bool acknowledged);

#endif							/* CVG_MEND_REFERENCES_H */
