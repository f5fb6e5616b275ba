/*-------------------------------------------------------------------------
 *
 * sql.h
 *	  SQL statements of our own processes, where speed does not matter.
 *
 * Only for processes that run as superuser with an empty search_path: SPI
 * checks permissions and resolves names.  Queries qualify all names.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_SQL_H
#define CVG_CATALOG_SQL_H

#include "compat.h"

#include "core/base/base.h"
#include "executor/spi.h"

/* A transaction with a snapshot and SPI connected; end commits it. */
extern void cvg_sql_begin(void);
extern void cvg_sql_end(void);

/*
 * Run one statement and return how many rows it processed.  types has one
 * letter per argument that follows:
 *	 i int32, l int64, o Oid, b bool, t timestamptz, s text (char *, NULL), y bytea (const CvgSlice *),
 *	 O oid[] (List * of OIDs)
 * A result is in SPI_tuptable until the next statement.
 */
extern uint64 cvg_sql(const char *query, const char *types,...);

/*
 * Between these two we are the superuser, whoever has called, names are as the server has them, and SPI is
 * connected.  An error ends it as well.  What is to stay is allocated in mcxt, the context of the caller.
 */
typedef struct CvgTrusted
{
	MemoryContext mcxt;
	Oid			user;
	int			security;
	int			nest;
	bool		pushed;
} CvgTrusted;

extern CvgTrusted cvg_trusted_begin(void);
extern void cvg_trusted_end(const CvgTrusted *caller);

/* One such statement; of its result only the number of rows is left, or the first column of the first row. */
extern uint64 cvg_trusted_sql(const char *query, const char *types,...);
extern char *cvg_trusted_text(const char *query, const char *types,...);

/* Columns of result row i (from 0), column from 1; NULL is 0 or NULL. */
extern int64 cvg_sql_int64(uint64 row, int column);
extern bool cvg_sql_bool(uint64 row, int column);
extern char *cvg_sql_text(uint64 row, int column);
extern CvgSlice cvg_sql_bytes(uint64 row, int column);	/* palloc'ed */

#endif							/* CVG_CATALOG_SQL_H */
