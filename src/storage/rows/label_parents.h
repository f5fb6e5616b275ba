/*-------------------------------------------------------------------------
 *
 * label_parents.h
 *	  Computing the label of a row (core/log/label.h) from its columns and parents.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_LABEL_PARENTS_H
#define CVG_ROWS_LABEL_PARENTS_H

#include "node/compat.h"

#include "core/log/label.h"
#include "executor/tuptable.h"
#include "storage/table/label_sources.h"

/* What this process keeps for computing the labels of a table or partition. */
typedef struct CvgLabeler
{
	CvgLabelSources sources;
	struct CvgParentLookup *lookups;	/* one for each link */
	char	   *definition;		/* private, like the rest */
	MemoryContext mcxt;
} CvgLabeler;

/* Return the labeler of a locked relation, valid in this transaction; NULL if it has no labels. */
extern CvgLabeler *cvg_labeler(Relation rel);

/* Return the label for a value of a split column, or of a column of labels. */
extern CvgLabel cvg_label_of_value(Oid type, bool is_label, Datum value, bool isnull);

/* Does a row have a value in each column of a link? */
extern bool cvg_has_link(const CvgLabelLink *link, TupleTableSlot *row);

/*
 * Return the label of a row's parent by link i, which the row must have, and lock that parent as a
 * foreign key does.  The label is CVG_LABEL_INVALID if there is no such parent.
 */
extern CvgLabel cvg_parent_label(CvgLabeler *labeler, int i, TupleTableSlot *row);

/*
 * Return the label that the sources give a row.  "otherwise" is that of a row without a parent.  It
 * is also that of a *late* row, which refers to a parent that is missing; then *is_late is set.
 */
extern CvgLabel cvg_label_of_row(CvgLabeler *labeler, TupleTableSlot *row, CvgLabel otherwise,
								 bool *is_late);

/* Return the label that is stored in a row. */
extern CvgLabel cvg_stored_label(const CvgLabeler *labeler, TupleTableSlot *row);

/* Return a label as a text. */
extern Datum cvg_label_datum(CvgLabel label);

/* Return a value for the column CVG_ROW_ID_COLUMN that no other row has. */
extern Datum cvg_new_row_id(void);

#endif							/* CVG_ROWS_LABEL_PARENTS_H */
