/*-------------------------------------------------------------------------
 *
 * row_sql.h
 *	  Asking the server about a row that is not in its table, or not yet with these values.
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
#include "nodes/bitmapset.h"
#include "storage/table/row_texts.h"

/* The rows of a query of ours as arrays of texts, which are NULL for nulls. */
typedef char *CvgTextRow;
extern List *cvg_catalog_rows(const char *query, Oid relid, const char *argument);

/* The text of a jsonb value. */
extern char *cvg_json_text(Datum json);

/* The quoted name of a column. */
extern const char *cvg_column_name(Oid relid, AttrNumber attnum);

/* The qualified name of a column's type, without a domain or length that could cut a value. */
extern char *cvg_base_type_name(Oid relid, AttrNumber attnum);

/*
 * The columns that identify a row: those of the key for replication, or of the primary key.  The
 * first function returns them as a list of integers in the order of the key.
 */
extern List *cvg_key_columns(Oid relid);
extern Bitmapset *cvg_identifying_columns(Oid relid);

/* A value as a constant of its type. */
extern char *cvg_constant(const CvgRowTexts *row, AttrNumber attnum);

/*
 * A subquery that returns one row like those of a table, with its generated columns.  The others
 * come from expressions, by attribute number, or from a row.
 */
extern char *cvg_row_source(Oid relid, char *const *expressions);
extern char *cvg_row_constant(const CvgRowTexts *row);

/* The row as jsonb; only these columns unless the set is NULL. */
extern Datum cvg_row_jsonb(const CvgRowTexts *row, const Bitmapset *columns);

/* A column of the latest result that has a table's row type. */
extern CvgRowTexts *cvg_result_row(Oid relid, const SPITupleTable *result, uint64 row, int column);

/* A unique index.  Its conditions compare the unqualified columns of its table with a row "q". */
typedef struct CvgUniqueIndex
{
	int			nterms;
	char	   *terms[INDEX_MAX_KEYS];
	AttrNumber	attnums[INDEX_MAX_KEYS];	/* the first column in an expression */
	Bitmapset  *columns;		/* all that the terms read */
	char	   *predicate;
} CvgUniqueIndex;

/* Return the CvgUniqueIndexes of a table. */
extern List *cvg_unique_indexes(Oid relid);

/* The condition for having the same value in the index, but for one column unless that is 0. */
extern char *cvg_same_value(const CvgUniqueIndex *index, AttrNumber except);

/* A visible row that is in the way of another. */
typedef struct CvgBlocker
{
	const CvgUniqueIndex *index;
	CvgRowTexts *row;
} CvgBlocker;

/* Return one CvgBlocker for each of these indexes that has such a row. */
extern List *cvg_blockers(const CvgRowTexts *row, List *indexes);

/*
 * Has one of them the row's key?  Then it has replaced that row, which is about to be merged into
 * it.
 */
extern bool cvg_is_superseded(const CvgRowTexts *row, List *blockers);

/* The row of the items if it is always the same one; otherwise NULL. */
extern CvgRowTexts *cvg_sole_blocker(List *blockers);

#endif							/* CVG_MEND_ROW_SQL_H */
