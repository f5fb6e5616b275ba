/*-------------------------------------------------------------------------
 *
 * row_texts.h
 *	  A row as the texts of its values, from which an INSERT creates exactly that row again.
 *
 * Rows and values that a conflict has overwritten or deleted are recorded in this form, so that
 * functions such as converge.restore() can put them back.  Only some of a row's columns may be
 * known.
 *
 * JSON would not do: it cannot distinguish an SQL NULL from a JSON null, and a cast can give a type
 * any JSON form.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_ROW_TEXTS_H
#define CVG_ROWS_ROW_TEXTS_H

#include "node/compat.h"

#include "executor/tuptable.h"
#include "utils/relcache.h"

/* Some or all columns of a row.  The arrays are indexed by attribute number, from 1. */
typedef struct CvgRowTexts
{
	Oid			relid;			/* the table; never a partition */
	int			natts;
	bool	   *known;			/* is the column's value known? */
	char	  **values;			/* NULL for a null, or if not known */
} CvgRowTexts;

/* Return a palloc'ed row of a table, with no column known.  Locks the table for reading. */
extern CvgRowTexts *cvg_texts_new(Oid relid);

/* Return a copy of a row, which shares the strings with the original. */
extern CvgRowTexts *cvg_texts_copy(const CvgRowTexts *row);

/*
 * Set a column, given by name, to a value of this type.  Does nothing for a column that does not
 * exist, a generated column, or our column _converge, which has replication metadata.
 */
extern void cvg_texts_set(CvgRowTexts *row, const char *column, Oid type, Datum value, bool isnull);

/* Set the columns of a slot for which include[attnum - 1] is true, or all if "include" is NULL. */
extern void cvg_texts_set_slot(CvgRowTexts *row, TupleTableSlot *slot, const bool *include);

/* Return the row for a composite value of the table's row type. */
extern CvgRowTexts *cvg_texts_of_record(Oid relid, Datum record);

/* Return the known columns as a text[], in which attribute numbers and values alternate. */
extern Datum cvg_texts_to_array(const CvgRowTexts *row);

/* Return the row for a result of cvg_texts_to_array().  Invalid attribute numbers are ignored. */
extern CvgRowTexts *cvg_texts_from_array(Oid relid, Datum array);

/* Do two rows have the same text in a column?  Nulls and unknown values count as equal. */
extern bool cvg_texts_agree(const CvgRowTexts *a, const CvgRowTexts *b, AttrNumber attnum);

#endif							/* CVG_ROWS_ROW_TEXTS_H */
