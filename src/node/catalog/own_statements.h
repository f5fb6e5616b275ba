/*-------------------------------------------------------------------------
 *
 * own_statements.h
 *	  Running our own statements so that monitoring tools do not take them for the application's.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_OWN_STATEMENTS_H
#define CVG_CATALOG_OWN_STATEMENTS_H

#include "node/compat.h"

#include "executor/spi.h"

/* SPI_execute_with_args(), for a text that we have written.  Most callers want cvg_sql(). */
extern int	cvg_spi_execute(const char *text, int nargs, Oid *types, Datum *values,
							const char *nulls, bool read_only, long count);

/* SPI_prepare_cursor(), for a text that we have written. */
extern SPIPlanPtr cvg_spi_prepare(const char *text, int nargs, Oid *types, int options);

#endif							/* CVG_CATALOG_OWN_STATEMENTS_H */
