/*-------------------------------------------------------------------------
 *
 * history.h
 *	  The past of replicated tables and their columns.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_HISTORY_H
#define CVG_CATALOG_HISTORY_H

#include "node/compat.h"

#include "access/attnum.h"
#include "core/schema/columns.h"
#include "core/schema/tables.h"

/* Grows whenever this session records that a replicated table was created, changed or dropped. */
extern uint64 cvg_history_changes(void);

/* Does converge.column_history exist?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_history_has_columns(void);

/* The history of a table's columns, in the current context. */
extern CvgPastColumn *cvg_history_columns(Oid rootid, int *n);

/* When that history begins; the oldest record of one column, or NULL. */
extern CvgStamp cvg_history_began(Oid rootid);
extern const CvgPastColumn *cvg_history_first(Oid rootid, AttrNumber attnum);

/*
 * Are columns numbered here?  Only once all members can read the numbers (core/schema/columns.h).
 */
extern bool cvg_history_counts(void);

/*
 * Has this table, or a column of it, got a number above 1?  Then it is described with its numbers
 * even while a new member may be too old for them, since without them it would be another table.
 */
extern bool cvg_history_has_numbers(Oid rootid);

/*
 * Adopt a column's number among those that had its name from a node that has had the table longer,
 * if it is higher.
 */
extern void cvg_history_raise_number(Oid rootid, const char *column, int number);

/*
 * Give the last column that has had a name the next number, as if one with its present number had
 * been dropped before.  Returns its attribute number, or 0.
 */
extern AttrNumber cvg_history_renumber_column(Oid rootid, const char *column);

/* Record that a column has had another type for a moment, so that values of that are converted. */
extern void cvg_history_admit_type(Oid rootid, AttrNumber attnum, CvgSlice type_name);

/* Add one record. */
extern void cvg_history_add_column(Oid rootid, const CvgPastColumn *column);

/* Add a record that follows from an earlier command, and so is no change by the present one. */
extern void cvg_history_complete_column(Oid rootid, const CvgPastColumn *column);

/*
 * A replica that may still write to the dropped column.  It has the new column once it has applied
 * our writes up to the stamp "since".  "renewed" means that it does, but older changes are still in
 * transit.
 */
typedef struct CvgFormer
{
	AttrNumber	attnum;			/* local number of the new column */
	CvgSlice	replica;
	CvgStamp	since;
	bool		renewed;
} CvgFormer;

extern void cvg_former_add(Oid rootid, const CvgFormer *former);

/* Delete a replica's record.  An empty replica means all replicas, and attnum 0 all columns. */
extern void cvg_former_end(Oid rootid, AttrNumber attnum, CvgSlice replica);

/* Does the table have any such record? */
extern bool cvg_former_any(Oid rootid);

/* The records of a table, as a list of CvgFormer *. */
extern List *cvg_formers(Oid rootid);

/* All names of a table, in the current context; returns their number. */
extern int	cvg_history_names(Oid rootid, CvgPastName **names);
extern void cvg_history_add_name(Oid rootid, const CvgPastName *name);

/* Delete all records of a table's names and columns. */
extern void cvg_history_forget(Oid rootid);

/* Record the table's current name.  Returns true if it is new for this table. */
extern bool cvg_history_note_name(Oid rootid, const CvgPastName *name);

/*
 * A table's number among those that had its current name; the setter adopts it from another node.
 */
extern int	cvg_history_table_number(Oid rootid);
extern void cvg_history_set_table_number(Oid rootid, int number);

/* Like cvg_history_renumber_column(), for the table's present name. */
extern void cvg_history_renumber_table(Oid rootid);

/* Permanently number the existing records, once descriptors start to carry the numbers. */
extern void cvg_history_count_tables(void);

/*
 * The last dropped table that had this table's name; false if there is none, or this one was
 * replicated before.
 */
extern bool cvg_history_predecessor(Oid relid, CvgPastName *dropped);
extern bool cvg_history_has_namesake(Oid relid);

/* Record that the table was dropped or unreplicated. */
extern void cvg_history_end(Oid rootid);

typedef struct CvgPastTable
{
	Oid			relid;
	bool		replicated;		/* it still is, perhaps under another name */
	CvgStamp	gone;			/* otherwise, since when it is not */
} CvgPastTable;

/*
 * Find the table meant by a name and number (cvg_numbered_name()), even if it was renamed; false if
 * there is none.
 */
extern bool cvg_history_table(CvgSlice schema, CvgSlice table, CvgPastTable *past);

/*
 * The OID of such a table if it is replicated.  Otherwise the first returns InvalidOid, and the
 * second fails.
 */
extern Oid	cvg_history_oid(CvgSlice schema, CvgSlice table);
extern Oid	cvg_replicated_table(CvgSlice schema, CvgSlice table);

/* Record as dropped a table that only other nodes ever had. */
extern void cvg_history_pass_over(CvgSlice schema, CvgSlice table, CvgStamp since,
								  CvgPastTable *past);

/* Count skipped changes to a table that is gone. */
extern void cvg_history_passed(Oid rootid, int64 changes);

/* The tables that have such a count, as a list of CvgPastName *. */
extern List *cvg_history_passed_tables(void);

/* Was the table unreplicated here?  *missed is set to the number of changes skipped since. */
extern bool cvg_history_left(Oid rootid, int64 *missed);

/* Did a table with this name stop being replicated here?  The name may be in use again. */
extern bool cvg_gone_was_here(CvgSlice schema, CvgSlice table);

/* The text of a query for the schemas and names that the replicated tables have, or have had. */
extern const char *cvg_names_in_use_query(void);

/*
 * The OIDs of dropped tables for which no change can arrive any more: those that were dropped up to
 * a stamp, and those in a JSON array of objects with "schema", "table" and "number", which all
 * nodes have dropped.  The names of the latter are taken out of converge.gone_tables.
 */
extern List *cvg_history_outdated(const char *retired, CvgStamp until);

/* Is there a record of a table with this name and number? */
extern bool cvg_history_has_bearer(const CvgPastName *name);

/* The current time, as a stamp. */
extern CvgStamp cvg_history_now(void);

#endif							/* CVG_CATALOG_HISTORY_H */
