/*-------------------------------------------------------------------------
 *
 * advice.h
 *	  What replicate() says of the application around a table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_ADVICE_H
#define CVG_API_ADVICE_H

#include "compat.h"

#include "nodes/pg_list.h"

/* A WARNING for each column whose values two nodes make alike, or that do not travel. */
extern void cvg_advise_rows(List *tables);

/* A WARNING for each trigger, function and view that _converge breaks. */
extern void cvg_advise_tables(List *tables);

#endif							/* CVG_API_ADVICE_H */
