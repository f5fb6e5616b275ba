/*-------------------------------------------------------------------------
 *
 * row_sql.h
 *	  Building and running SQL about a row that is not in its table, or not yet with these values.
 *
 * Such a row is a CvgRowTexts, which has the text of each value.  It goes into a query as a
 * subquery of constants, so that the server evaluates index expressions, generated columns and
 * comparisons.  The other files of this folder use this to find the *blockers* of a row: the
 * visible rows that have the same value in a unique index.
 *
 * The statements are made of text from the catalogs, with qualified names, and of quoted values.
 * They run as the current user, with SPI connected.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_ROW_SQL_H
#define CVG_MEND_ROW_SQL_H

#include "node/compat.h"

#include "executor/spi.h"
#include "node/sql/sql.h"
#include "nodes/bitmapset.h"
#include "storage/rows/row_texts.h"

/*
 * Run one of our own queries as a superuser, with relid as $1 and the text "argument" as $2.
 * Returns a list of its rows, each an array of CvgColumnText: one string for each column, or NULL
 * for a null.
 */
extern List *cvg_catalog_rows(const char *query, Oid relid, const char *argument);

/* Return the quoted name of a column. */
extern const char *cvg_column_name(Oid relid, AttrNumber attnum);

/*
 * Return the qualified name of a column's type, without a domain or a length limit that could cut a
 * value.
 */
extern char *cvg_base_type_name(Oid relid, AttrNumber attnum);

/*
 * Return the columns that identify a row: those of the replication key, or else of the primary key.
 * cvg_key_columns() returns a list of attribute numbers in the order of the key, and
 * cvg_identifying_columns() a set.  Both are empty if the table has no key.
 */
extern List *cvg_key_columns(Oid relid);
extern Bitmapset *cvg_identifying_columns(Oid relid);

/* Return the value of a column as an SQL constant, cast to the column's base type. */
extern char *cvg_value_constant(const CvgRowTexts *row, AttrNumber attnum);

/*
 * Return a subquery that yields one row with the columns of a table, and computes its generated
 * columns.  cvg_row_source() takes the other columns from SQL expressions, indexed by attribute
 * number, and cvg_row_constant() takes them from a row.
 */
extern char *cvg_row_source(Oid relid, char *const *expressions);
extern char *cvg_row_constant(const CvgRowTexts *row);

/*
 * Return the known values of a row as jsonb; only those of "columns", unless that is NULL.  This
 * runs a query, and the datum is part of its result.
 */
extern Datum cvg_row_jsonb(const CvgRowTexts *row, const Bitmapset *columns);

/* Return a value of an SPI result that has the row type of a table, as a CvgRowTexts. */
extern CvgRowTexts *cvg_result_row(Oid relid, const SPITupleTable *result, uint64 row, int column);

/*
 * A unique index, as SQL conditions that compare the unqualified columns of its table with a row
 * "q".
 */
typedef struct CvgUniqueIndex
{
	int			nterms;			/* the number of key columns and expressions */
	char	   *terms[INDEX_MAX_KEYS];	/* for each, the condition that it is equal */
	AttrNumber	attnums[INDEX_MAX_KEYS];	/* its column; for an expression, the first that it
											 * reads */
	Bitmapset  *columns;		/* all that the terms read */
	char	   *predicate;		/* the condition that both rows are in the index */
} CvgUniqueIndex;

/* Return the CvgUniqueIndexes of a table. */
extern List *cvg_unique_indexes(Oid relid);

/*
 * Return the SQL condition that a row of the table has the same value in an index as row "q".  The
 * terms of column "except" are left out, unless that is 0.
 */
extern char *cvg_same_value_sql(const CvgUniqueIndex *index, AttrNumber except);

/* A visible row that has the same value in a unique index as some other row. */
typedef struct CvgBlocker
{
	const CvgUniqueIndex *index;
	CvgRowTexts *row;
} CvgBlocker;

/*
 * Return a CvgBlocker for each of these CvgUniqueIndexes in which a visible row has the value of
 * "row".
 */
extern List *cvg_find_blockers(const CvgRowTexts *row, List *indexes);

/*
 * Does one of the blockers have the row's own key?  Then that blocker is a newer version of the
 * row, and the two are about to be merged.
 */
extern bool cvg_is_superseded(const CvgRowTexts *row, List *blockers);

/*
 * Return the blocking row if all blockers are the same row; NULL if they differ or there are none.
 */
extern CvgRowTexts *cvg_sole_blocker(List *blockers);

#endif							/* CVG_MEND_ROW_SQL_H */
