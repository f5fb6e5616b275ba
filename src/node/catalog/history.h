/*-------------------------------------------------------------------------
 *
 * history.h
 *	  The former names and columns of replicated tables.
 *
 * A change can arrive from a node that has not yet run a DDL command that this node has.  It then
 * uses a name or a type that its table or column no longer has here, or its table is gone.  So each
 * node records what its replicated tables and their columns were called and looked like, and when.
 * schema/history/history.c decides what to record, and the code that applies other nodes' changes
 * translates them by it.
 *
 * All functions that access tables need a transaction, and allocate in the current memory context.
 * "rootid" is the OID of a replicated table, never of a partition.
 *
 * Numbers begin at 1.  A stored 0 means that the record is from before numbers were used, and a
 * negative number of a table was computed for such a record later.  An empty name in the record of
 * a column says that it was dropped then.  A table is *gone* if it was dropped, or is no longer
 * replicated; changes to it are skipped.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_HISTORY_H
#define CVG_CATALOG_HISTORY_H

#include "node/compat.h"

#include "access/attnum.h"
#include "core/schema/columns.h"
#include "core/schema/tables.h"

/*
 * Return a counter that grows whenever this session records that a replicated table was created,
 * changed or dropped.
 */
extern uint64 cvg_history_changes(void);

/* Return all records of a table's columns, and set *n to their number.  NULL if there are none. */
extern CvgPastColumn *cvg_history_columns(Oid rootid, int *n);

/* Return the timestamp at which the history of a table's columns begins. */
extern CvgStamp cvg_history_began(Oid rootid);

/* Return the oldest record of a column, or NULL. */
extern const CvgPastColumn *cvg_history_first(Oid rootid, AttrNumber attnum);

/*
 * Raise the number of a column to the one that it has on a node that has had the table longer.
 * Does nothing if its number is that high already.
 */
extern void cvg_history_raise_number(Oid rootid, const char *column, int number);

/*
 * Give the last column that has had this name the next number, as if a column with its present
 * number had been dropped before it.  Returns its attribute number, or 0 if there is none.
 */
extern AttrNumber cvg_history_renumber_column(Oid rootid, const char *column);

/*
 * Record that a column has had another type for a moment, so that incoming values of that type are
 * converted.
 */
extern void cvg_history_admit_type(Oid rootid, AttrNumber attnum, CvgSlice type_name);

/* Add a record of a column, and count that in cvg_history_changes(). */
extern void cvg_history_add_column(Oid rootid, const CvgPastColumn *column);

/*
 * Add a record of a column that follows from an earlier DDL command.  The current command has not
 * changed the table, so cvg_history_changes() stays the same.
 */
extern void cvg_history_complete_column(Oid rootid, const CvgPastColumn *column);

/* Overwrite a column's recorded default with column->derived; attnum and since name the record. */
extern void cvg_history_replace_default(Oid rootid, const CvgPastColumn *column);

/*
 * A row of converge.former_columns.  A column was dropped, and a new one has taken its name; the
 * row names a replica id that may still write to the old column
 * (upgrade/stored_formats/readded_columns.c).
 */
typedef struct CvgFormer
{
	AttrNumber	attnum;			/* our attribute number of the new column */
	CvgSlice	replica;
	CvgStamp	since;			/* the replica has the new column once it has applied our writes up
								 * to this timestamp */
	bool		renewed;		/* it has the new column, but its older changes are still in
								 * transit */
} CvgFormer;

/*
 * Delete a table's CvgFormer records for one column and replica id.  attnum 0 means all columns,
 * and an empty replica all replica ids.
 */
extern void cvg_former_end(Oid rootid, AttrNumber attnum, CvgSlice replica);

/* Does a table have any CvgFormer record? */
extern bool cvg_former_any(Oid rootid);

/* Return the CvgFormer records of a table, as a list of pointers. */
extern List *cvg_formers(Oid rootid);

/* Set *names to the records of all names that a table has had, and return how many there are. */
extern int	cvg_history_names(Oid rootid, CvgPastName **names);

/* Add a record of a table's name, exactly as given. */
extern void cvg_history_add_name(Oid rootid, const CvgPastName *name);

/* Delete all records of a table's names and columns. */
extern void cvg_history_forget(Oid rootid);

/*
 * Record the current name of a replicated table, which is no longer gone if it was.  Returns true
 * if the table has not had that name before.
 */
extern bool cvg_history_note_name(Oid rootid, const CvgPastName *name);

/* Return a table's number among the tables that have had its current name. */
extern int	cvg_history_table_number(Oid rootid);

/* Set a table's number under its current name, usually to the one that another node uses. */
extern void cvg_history_set_table_number(Oid rootid, int number);

/*
 * Give a table the next number under its current name, and record its present number as that of a
 * dropped table.
 */
extern void cvg_history_renumber_table(Oid rootid);

/*
 * Store a number in each record of a table name that has none.  Earlier releases have left such
 * records, and a number that was sent to other nodes must not change.
 */
extern void cvg_history_count_tables(void);

/*
 * Find the last table that had this table's name and is gone.  Returns false if there is none, or
 * if this table itself has been replicated under that name before.
 */
extern bool cvg_history_predecessor(Oid relid, CvgPastName *dropped);

/* Does the history know of another table that has had this table's name? */
extern bool cvg_history_has_namesake(Oid relid);

/* Record that a table is gone from now on. */
extern void cvg_history_end(Oid rootid);

/* The local table that a name from another node stands for. */
typedef struct CvgPastTable
{
	Oid			relid;
	bool		replicated;		/* it is still replicated, perhaps under another name */
	CvgStamp	gone;			/* otherwise, since when it has been gone */
} CvgPastTable;

/*
 * Find the table that another node means by a name, which may include a number (cvg_numbered_name()
 * appends any but 1, after a zero byte).  The table may have been renamed, or be gone.  Returns
 * false if there is none.  May add a record for a table that was dropped before this database was
 * dumped.
 */
extern bool cvg_history_table(CvgSlice schema, CvgSlice table, CvgPastTable *past);

/*
 * Return the OID of the table that cvg_history_table() finds, or InvalidOid unless it is
 * replicated.
 */
extern Oid	cvg_history_oid(CvgSlice schema, CvgSlice table);

/*
 * Return the OID of the table that cvg_history_table() finds.  Raises an ERROR unless it is
 * replicated.
 */
extern Oid	cvg_replicated_table(CvgSlice schema, CvgSlice table);

/*
 * Record a table that only other nodes have had as gone since a timestamp, so that changes to it
 * are skipped.  "table" may include a number.  *past is set to the new record.
 */
extern void cvg_history_pass_over(CvgSlice schema, CvgSlice table, CvgStamp since,
								  CvgPastTable *past);

/* Add to the count of skipped changes to a table that is gone. */
extern void cvg_history_count_skipped(Oid rootid, int64 changes);

/* Return the gone tables for which changes have been skipped, as a list of CvgPastName *. */
extern List *cvg_history_passed_tables(void);

/*
 * Has this table stopped being replicated here?  *missed is set to the number of skipped changes.
 */
extern bool cvg_history_left(Oid rootid, int64 *missed);

/* Does converge.gone_tables list a table of this name?  The name may be in use again. */
extern bool cvg_gone_was_here(CvgSlice schema, CvgSlice table);

/*
 * Return the text of a query for the schemas and names that the replicated tables have, or have
 * had.
 */
extern const char *cvg_names_in_use_query(void);

/*
 * Return the OIDs of the dropped tables whose history is no longer needed, since no change can
 * arrive for them any more.  These are:
 *
 * - the tables in "retired", which all nodes have dropped.  It is a JSON array of objects with
 *   "schema", "table" and "number".  Their names are also deleted from converge.gone_tables.
 * - the tables that were dropped up to "until", unless changes to them have been skipped, which
 *   suggests that only this node has dropped them.
 */
extern List *cvg_history_outdated(const char *retired, CvgStamp until);

/*
 * Is there a record of a table with this name and number?  A record that was created without a
 * number matches any number.
 */
extern bool cvg_history_has_bearer(const CvgPastName *name);

/* Return a timestamp for a new record: from the node's clock, or else from the wall clock. */
extern CvgStamp cvg_history_now(void);

#endif							/* CVG_CATALOG_HISTORY_H */
