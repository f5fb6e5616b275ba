/*-------------------------------------------------------------------------
 *
 * label_sources.h
 *	  Where the labels of a table come from (core/log/label.h).
 *
 * The *sources* of a label are a column with the owner, or *links* to parent tables, and perhaps a
 * column with the reader.  A table with links is a *child* of those parents.  A link has the
 * columns of a foreign key, and outlasts it.
 *
 * Sources are stored only as the arguments of the table's trigger, so they reach dumps and other
 * nodes as ordinary DDL.  The arguments are keywords, each followed by its names:
 *
 *   'by', column
 *   'nulls', 'own' or 'none'
 *   'also_read_by', column
 *   'through', schema, table, its split column      followed by one or more of
 *   'on', column, the parent's column
 *
 * The functions need a transaction, read only catalogs, and lock no table of a user.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_LABEL_SOURCES_H
#define CVG_TABLE_LABEL_SOURCES_H

#include "node/compat.h"

#include "lib/stringinfo.h"
#include "node/catalog/label_columns.h"
#include "utils/rel.h"

/* The trigger that computes labels, and the one with which a parent's children follow it. */
#define CVG_TRIGGER_LABEL		"~branch"
#define CVG_TRIGGER_CHILDREN	"~branch_children"

/* The SQL condition that a row's label is {}, or that of a row of the offices with a reader. */
#define CVG_SQL_IS_AT_OFFICES(row) \
	"(" row "." CVG_LABEL_COLUMN " OPERATOR(pg_catalog.=) '{}'" \
	" OR pg_catalog.starts_with(" row "." CVG_LABEL_COLUMN ", '{NULL,'))"

static inline bool
cvg_is_label_trigger(const char *name)
{
	return strcmp(name, CVG_TRIGGER_LABEL) == 0 || strcmp(name, CVG_TRIGGER_CHILDREN) == 0;
}

/* Is a statement the CREATE TRIGGER of one of these two? */
extern bool cvg_creates_label_trigger(const Node *stmt);

/* A link from a child to a parent.  Unused elements are 0. */
typedef struct CvgLabelLink
{
	Oid			parent;
	AttrNumber	parent_split;	/* its label, or its plain split column */
	int16		ncolumns;
	AttrNumber	columns[INDEX_MAX_KEYS];
	AttrNumber	parent_columns[INDEX_MAX_KEYS];
} CvgLabelLink;

/* The sources of a table or partition.  A column that it lacks is 0. */
typedef struct CvgLabelSources
{
	Oid			relid;
	AttrNumber	label;
	AttrNumber	row_id;
	AttrNumber	by;
	AttrNumber	reader;
	bool		owns_nulls;		/* is a row without a value like one without a parent? */
	bool		hides_nulls;	/* has it a reader, and do others read no row without a value? */
	bool		has_lost;		/* does the trigger name a source that is gone? */
	List	   *links;			/* of CvgLabelLink *; NIL if there is a column "by" */
} CvgLabelSources;

/* Return the sources that a table still has, or NULL if it lacks the trigger. */
extern CvgLabelSources *cvg_label_sources_of(Oid relid);

/* Likewise for an open relation. */
#define cvg_label_sources(rel)	cvg_label_sources_of(RelationGetRelid(rel))

/* Return the arguments of the trigger for these sources, as SQL. */
extern char *cvg_label_arguments(const CvgLabelSources *sources);

/* Return the place in a list of the link that has this parent and these columns, or -1. */
extern int	cvg_find_link(List *links, const CvgLabelLink *wanted);

/* Do the new sources of a table find the owner as the former ones do, perhaps with more parents? */
extern bool cvg_label_keeps_owners(const CvgLabelSources *former, const CvgLabelSources *sources);

/*
 * Return the OIDs of the tables with a link to one that has or had one of these names (RangeVar *),
 * without their partitions.  A NULL table stands for all in a schema.  This scans pg_trigger.
 */
extern List *cvg_label_children_named(List *parents);

/* Likewise for an existing table.  This is quick if the table has never had children. */
extern List *cvg_label_children(Oid parent);

/*
 * Return the equality for a parent's column and its child's, by their types.  InvalidOid if there
 * is none, as in the middle of a migration that converts both.
 */
extern Oid	cvg_link_operator(Oid parent_type, Oid child_type);

#endif							/* CVG_TABLE_LABEL_SOURCES_H */
