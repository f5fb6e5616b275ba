/*-------------------------------------------------------------------------
 *
 * result_rows.h
 *	  Helpers for building the result rows of our SQL functions.
 *
 * A column is a NullableDatum, which the cvg_col_*() helpers build.  A row is a list of columns:
 *
 *	cvg_put_row(fcinfo, cvg_col_text(peer.name), cvg_col_int8(peer.bytes));
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_RESULT_ROWS_H
#define CVG_BACKEND_RESULT_ROWS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Return a column that has this value if "known" is true, and is NULL otherwise. */
static inline NullableDatum
cvg_col_if(bool known, Datum value)
{
	return (NullableDatum) {value, !known};
}

/* Return a column that is not NULL. */
#define cvg_col(value)		cvg_col_if(true, value)
#define cvg_col_int8(value)	cvg_col(Int64GetDatum(value))
#define cvg_col_bool(value)	cvg_col(BoolGetDatum(value))

/* Return a column for a pass-by-reference Datum, which is NULL for a null pointer. */
extern NullableDatum cvg_col_pointer(Datum value);

/* Return a text column, which is NULL for a null pointer or an empty string. */
extern NullableDatum cvg_col_text(const char *value);

/* Return a timestamptz column, which is NULL for 0, our value for a time that is not set. */
extern NullableDatum cvg_col_time(TimestampTz value);

/*
 * Return a float8 column with a duration in milliseconds, rounded to three decimals; "us" is in
 * microseconds.  The column is NULL if there are no samples, since zero would look fast.
 */
extern NullableDatum cvg_col_ms(double us, int64 samples);

/* Expand to four columns for a CvgHistogram: the mean, and the 50th, 95th and 99th percentile. */
#define cvg_col_quantiles(h) \
	cvg_col_ms((double) (h)->sum / Max((h)->n, 1), (h)->n), \
	cvg_col_ms(cvg_histogram_quantile(h, 0.50), (h)->n), \
	cvg_col_ms(cvg_histogram_quantile(h, 0.95), (h)->n), \
	cvg_col_ms(cvg_histogram_quantile(h, 0.99), (h)->n)

/*
 * cvg_put_row() adds a row to the result of a set-returning function, after InitMaterializedSRF().
 * cvg_return_row() forms the result of a function that returns one row.  The arguments after fcinfo
 * are the columns.  Columns beyond those that the SQL function declares are ignored, since its
 * declaration may still be that of an older release.
 */
#define CVG_COLUMNS(...) \
	(NullableDatum[]) {__VA_ARGS__}, lengthof(((NullableDatum[]) {__VA_ARGS__}))
#define cvg_put_row(fcinfo, ...)	cvg_put_columns(fcinfo, CVG_COLUMNS(__VA_ARGS__))
#define cvg_return_row(fcinfo, ...)	cvg_return_columns(fcinfo, CVG_COLUMNS(__VA_ARGS__))

/* Add a row of n columns to the result set; use it through cvg_put_row(). */
extern void cvg_put_columns(FunctionCallInfo fcinfo, const NullableDatum *columns, int n);

/* Return a row of n columns as a composite Datum; use it through cvg_return_row(). */
extern Datum cvg_return_columns(FunctionCallInfo fcinfo, const NullableDatum *columns, int n);

/*
 * Set up the result set of a statistics function, and return the shared state of this database.
 * Returns NULL if pg_converge does not run in this database.
 */
extern CvgDb *cvg_begin_stats(FunctionCallInfo fcinfo);

/* Return the length of an interval in microseconds, counting its months and days from now. */
extern int64 cvg_interval_us(const Interval *interval);

/* A list of node names, with room for all members and this node. */
typedef struct CvgNames
{
	int			n;
	char		names[CVG_MAX_MEMBERS + 1][CVG_NAME_LEN];
} CvgNames;

/* Append a name to a list, which must have room.  Allocates nothing, so locks may be held. */
extern void cvg_names_add(CvgNames *list, const char *name);

/* Return a text[] column with the names of a list. */
extern NullableDatum cvg_col_names(const CvgNames *list);

#endif							/* CVG_BACKEND_RESULT_ROWS_H */
