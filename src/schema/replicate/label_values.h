/*-------------------------------------------------------------------------
 *
 * label_values.h
 *	  Which values of branches can be in labels (core/log/label.h).
 *
 * Labels compare as text, so a branch's value must be spelled as the source's type prints it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_REPLICATE_LABEL_VALUES_H
#define CVG_SCHEMA_REPLICATE_LABEL_VALUES_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* A column of any table. */
typedef struct CvgValueColumn
{
	Oid			relid;
	AttrNumber	attnum;
} CvgValueColumn;

/*
 * Return the columns (CvgValueColumn *) whose values a table's trigger puts into labels.  That is
 * the label itself if it has no source.  Labeled parents are left out.
 */
extern List *cvg_label_value_columns(Oid relid);

/* ERROR if one of these columns would print a value (char *) of the named branch differently. */
extern void cvg_check_label_values(List *columns, const char *branch, List *values);

#endif							/* CVG_SCHEMA_REPLICATE_LABEL_VALUES_H */
