/*-------------------------------------------------------------------------
 *
 * numbers.h
 *	  Ids that two nodes never both give out.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_NUMBERS_H
#define CVG_API_REPLICATE_NUMBERS_H

#include "utility.h"

extern void cvg_numbers_hook_init(void);
extern void cvg_numbers_utility(CvgUtility *u);	/* from _PG_init */

/* Make the sequences of new or changed tables (NIL: of all), or only one of them, use this node's numbers if it has any. */
extern void cvg_numbers_follow(List *tables, Oid only);

/* If it has none, give a NOTICE for each of these tables, all of one schema, that uses a sequence. */
extern void cvg_numbers_advise(List *tables);

#endif							/* CVG_API_REPLICATE_NUMBERS_H */
