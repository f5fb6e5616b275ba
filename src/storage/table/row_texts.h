/*-------------------------------------------------------------------------
 *
 * row_texts.h
 *	  A row as the texts of its values, from which an INSERT makes exactly that row again.
 *
 * JSON would not do: it has one null for two, and types choose their own form in it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_ROW_TEXTS_H
#define CVG_TABLE_ROW_TEXTS_H

#include "node/compat.h"

#include "executor/tuptable.h"
#include "utils/relcache.h"

/* The arrays are indexed by the attribute numbers of "relid", which is no partition. */
typedef struct CvgRowTexts
{
	Oid			relid;
	int			natts;
	bool	   *known;
	char	  **values;			/* NULL for a null */
} CvgRowTexts;

/* A row of which no column is known. */
extern CvgRowTexts *cvg_texts_new(Oid relid);
extern CvgRowTexts *cvg_texts_copy(const CvgRowTexts *row);

/* Set a column by its name.  Generated columns and the row state are passed over. */
extern void cvg_texts_set(CvgRowTexts *row, const char *column, Oid type, Datum value, bool isnull);

/* Set the included columns of a slot, or all if "include" is NULL. */
extern void cvg_texts_set_slot(CvgRowTexts *row, TupleTableSlot *slot, const bool *include);

/* From a value of the table's row type. */
extern CvgRowTexts *cvg_texts_of_record(Oid relid, Datum record);

/* As a text[] of attribute numbers and values in turn, and back. */
extern Datum cvg_texts_to_array(const CvgRowTexts *row);
extern CvgRowTexts *cvg_texts_from_array(Oid relid, Datum array);

/* Do two rows have the same text in a column, or both none? */
extern bool cvg_texts_agree(const CvgRowTexts *a, const CvgRowTexts *b, AttrNumber attnum);

#endif							/* CVG_TABLE_ROW_TEXTS_H */
