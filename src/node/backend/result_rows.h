/*-------------------------------------------------------------------------
 *
 * result_rows.h
 *	  The rows that our SQL functions return.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_RESULT_ROWS_H
#define CVG_BACKEND_RESULT_ROWS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Columns of a row to return. */

static inline NullableDatum
cvg_col_if(bool known, Datum value)
{
	return (NullableDatum) {value, !known};
}

#define cvg_col(value)		cvg_col_if(true, value)
#define cvg_col_int8(value)	cvg_col(Int64GetDatum(value))
#define cvg_col_bool(value)	cvg_col(BoolGetDatum(value))

/* These are NULL for a zero argument: a null pointer, an empty string, a time that is not set. */
extern NullableDatum cvg_col_pointer(Datum value);
extern NullableDatum cvg_col_text(const char *value);
extern NullableDatum cvg_col_time(TimestampTz value);

/*
 * Microseconds as milliseconds with three decimals.  NULL if there are no samples: zero would look
 * fast.
 */
extern NullableDatum cvg_col_ms(double us, int64 samples);

/* Four columns: the mean, and the 50th, 95th and 99th percentile. */
#define cvg_col_quantiles(h) \
	cvg_col_ms((double) (h)->sum / Max((h)->n, 1), (h)->n), \
	cvg_col_ms(cvg_histogram_quantile(h, 0.50), (h)->n), \
	cvg_col_ms(cvg_histogram_quantile(h, 0.95), (h)->n), \
	cvg_col_ms(cvg_histogram_quantile(h, 0.99), (h)->n)

/*
 * Add a row to a function's set, after InitMaterializedSRF(), or form its only row.  The arguments
 * are the columns.  Extra ones are ignored, since the function may be declared as in an older
 * release.
 */
#define CVG_COLUMNS(...) \
	(NullableDatum[]) {__VA_ARGS__}, lengthof(((NullableDatum[]) {__VA_ARGS__}))
#define cvg_put_row(fcinfo, ...)	cvg_put_columns(fcinfo, CVG_COLUMNS(__VA_ARGS__))
#define cvg_return_row(fcinfo, ...)	cvg_return_columns(fcinfo, CVG_COLUMNS(__VA_ARGS__))
extern void cvg_put_columns(FunctionCallInfo fcinfo, const NullableDatum *columns, int n);
extern Datum cvg_return_columns(FunctionCallInfo fcinfo, const NullableDatum *columns, int n);

/* Begin a set of statistics.  Returns NULL if pg_converge does not run in this database. */
extern CvgDb *cvg_begin_stats(FunctionCallInfo fcinfo);

/* The length of an interval that starts now, in microseconds. */
extern int64 cvg_interval_us(const Interval *interval);

/* Names of nodes, possibly including this one. */
typedef struct CvgNames
{
	int			n;
	char		names[CVG_MAX_MEMBERS + 1][CVG_NAME_LEN];
} CvgNames;

extern void cvg_names_add(CvgNames *list, const char *name);
extern NullableDatum cvg_col_names(const CvgNames *list);	/* text[] */

#endif							/* CVG_BACKEND_RESULT_ROWS_H */
