/*-------------------------------------------------------------------------
 *
 * label_tables.h
 *	  Giving a table the columns, triggers and checks of a label (core/log/label.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_REPLICATE_LABEL_TABLES_H
#define CVG_SCHEMA_REPLICATE_LABEL_TABLES_H

#include "node/compat.h"

#include "storage/table/label_sources.h"

/* The checks that tie a label to its columns. */
#define CVG_CHECK_OWNER		"~branch_owner"
#define CVG_CHECK_READER	"~branch_reader"

/* Return a table's column of labels, or 0.  ERROR if other columns have the names that we need. */
extern AttrNumber cvg_check_label_column(Oid relid);

/*
 * Give a replicated table of the current user a label with these sources, on all nodes, and compute
 * it for all rows.  Sets sources->label.  "is_in_use" says that its present labels are right for
 * the sources that it has.  A table without a key also gets the column of row ids.
 */
extern void cvg_label_install(CvgLabelSources *sources, bool is_in_use);

/* Return the primary key of a table whose rows are still identified by row ids, or InvalidOid. */
extern Oid	cvg_key_for_row_ids(Oid relid);

/* Give a table what the server requires of a partition of a table with these sources. */
extern void cvg_label_prepare_partition(Oid relid, const CvgLabelSources *parent);

/* Drop the checks of a table's label, with cvg_issue_command() or cvg_run_command(). */
typedef void (*CvgCommandFn) (const char *format,...) pg_attribute_printf(1, 2);
extern void cvg_drop_label_checks(Oid relid, CvgCommandFn run);

/* Have all processes notice that the parents of a table have it as a child. */
extern void cvg_label_tell_parents(Oid relid);

/* Create or replace the trigger of a table, with these arguments, on this node only. */
extern void cvg_label_set_trigger(Oid relid, const char *arguments);

#endif							/* CVG_SCHEMA_REPLICATE_LABEL_TABLES_H */
