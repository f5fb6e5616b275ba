/*-------------------------------------------------------------------------
 *
 * sql.h
 *	  Running our own code under known settings, and our own SQL statements through SPI.
 *
 * SPI checks permissions and resolves names, so callers must run as a superuser with a safe search_path:
 * in one of our workers, or inside cvg_trusted_begin().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_SQL_H
#define CVG_CATALOG_SQL_H

#include "node/compat.h"

#include "core/base/base.h"
#include "executor/spi.h"

/*
 * Pin these settings, and restore them, around code that converts values to or from text.  This is cheap
 * if they already have the right values.
 */
extern int	cvg_codec_enter(void);
extern void cvg_codec_leave(int nestlevel);

/* Pin another setting unless it is already right.  Opens the nest level if it is still 0. */
extern void cvg_pin_setting(int *nestlevel, bool already, const char *name, const char *value);

/* Pin temp_file_limit to none, for a sort of ours that is no larger than the tables it reads. */
extern void cvg_lift_temp_file_limit(int *nestlevel);

/* Parts of cvg_codec_enter(): search_path; all the rest; those that reading its output depends on. */
extern void cvg_pin_path(int *nestlevel);
extern void cvg_pin_formats(int *nestlevel);
extern void cvg_pin_input_formats(int *nestlevel);

/* Is search_path our own, without any schema of users? */
extern bool cvg_path_is_pinned(void);

/* Are search_path and check_function_bodies set as at the start of every script of pg_dump? */
extern bool cvg_has_dump_settings(void);

/* Start a transaction with a snapshot and connect to SPI; cvg_sql_end() commits it. */
extern void cvg_sql_begin(void);
extern void cvg_sql_end(void);

/* Begin and end such a transaction without leaving the current memory context. */
extern void cvg_sql_step_begin(void);
extern void cvg_sql_step_end(void);

/*
 * Run one statement and return how many rows it processed.  types has one
 * letter per argument that follows:
 *	 i int32, l int64, o Oid, b bool, t timestamptz, s text (char *, NULL), y bytea (const CvgSlice *),
 *	 O oid[] (List * of OIDs)
 * A result is in SPI_tuptable until the next statement.
 */
extern uint64 cvg_sql(const char *query, const char *types,...);

/* Like cvg_sql(), for a statement that suits cvg_spi_execute_indexed(), which keeps its plan. */
extern uint64 cvg_indexed_sql(const char *query, const char *types,...);

/*
 * Between these calls we run as the superuser, with a safe search_path and SPI connected.  An error also
 * restores the previous state.  Allocate results in mcxt, the caller's context.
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

/*
 * Like cvg_trusted_begin(), for statements that have an index.  A table that grows fast is mostly
 * larger than the planner thinks.
 */
extern CvgTrusted cvg_trusted_begin_indexed(void);

/* Run one statement that way.  They return the row count, or the first column of the first row (NULL if there is none). */
extern uint64 cvg_trusted_sql(const char *query, const char *types,...);
extern uint64 cvg_trusted_indexed_sql(const char *query, const char *types,...);
extern char *cvg_trusted_text(const char *query, const char *types,...);

/* A column of a result, as text.  A row is an array of these; foreach_ptr() needs the name. */
typedef char *CvgColumnText;

/* Run one query that way, and return its rows.  Each is an array of strings, NULL for a null. */
extern List *cvg_trusted_rows(const char *query, const char *types,...);

/* A value of the latest result.  Rows count from 0, columns from 1; SQL NULL gives 0 or NULL. */
extern int64 cvg_sql_int64(uint64 row, int column);
extern bool cvg_sql_bool(uint64 row, int column);
extern char *cvg_sql_text(uint64 row, int column);
extern CvgSlice cvg_sql_bytes(uint64 row, int column);	/* palloc'ed */

/* Return a list of strings (char *) as the literal of a text array. */
extern char *cvg_array_text(List *strings);

/* Schema-qualified, quoted name of a relation. */
extern char *cvg_qualified_name(Oid relid);

#endif							/* CVG_CATALOG_SQL_H */
