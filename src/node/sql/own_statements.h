/*-------------------------------------------------------------------------
 *
 * own_statements.h
 *	  Running our own statements so that monitoring tools do not take them for the application's.
 *
 * own_statements.c explains what pg_stat_statements, auto_explain and pgaudit get to see.  All
 * functions need SPI to be connected.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_OWN_STATEMENTS_H
#define CVG_SQL_OWN_STATEMENTS_H

#include "node/compat.h"

#include "executor/spi.h"

/*
 * Run a statement of ours like SPI_execute_with_args(), marked as ours for monitoring tools.  Most
 * callers want cvg_sql() instead.
 */
extern int	cvg_spi_execute(const char *text, int nargs, Oid *types, Datum *values,
							const char *nulls, bool read_only, long count);

/*
 * Like cvg_spi_execute(), for a statement that finds its rows through indexes, whatever its
 * parameters are.  It is planned once for the session, without reading any table as a whole: one
 * that grows fast is mostly larger than the planner thinks.  The text must be one of a fixed few,
 * and always come with the same types.
 */
extern int	cvg_spi_execute_indexed(const char *text, int nargs, Oid *types, Datum *values,
									const char *nulls, bool read_only);

/* Prepare a statement of ours like SPI_prepare_cursor(), marked as ours while it is analyzed. */
extern SPIPlanPtr cvg_spi_prepare(const char *text, int nargs, Oid *types, int options);

#endif							/* CVG_SQL_OWN_STATEMENTS_H */
