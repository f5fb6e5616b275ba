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

#include "storage/table/row_texts.h"

/* Which references are meant. */
typedef struct CvgRedirect
{
	const CvgRowTexts *from;
	const CvgRowTexts *to;
	List	   *columns;		/* texts like "log.address", for columns without a foreign key */
	const char *condition;		/* on the referring row "c"; NULL for all */
} CvgRedirect;

/* Returns how many references were changed, or removed with their rows. */
extern int64 cvg_redirect(const CvgRedirect *redirect);

/* Would that remove only rows that look like those that stay?  This changes nothing. */
extern bool cvg_redirect_loses_nothing(const CvgRedirect *redirect);

/* Keep a row that is removed in favour of another in converge.losses. */
extern void cvg_record_united(const CvgRowTexts *removed, const CvgRowTexts *kept,
							  bool acknowledged);

#endif							/* CVG_MEND_REFERENCES_H */
