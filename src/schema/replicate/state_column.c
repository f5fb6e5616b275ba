/*-------------------------------------------------------------------------
 *
 * state_column.c
 *	  Adding and dropping the column _converge.
 *
 * A replicated table stores its row states in the column _converge, the "state column", or else
 * "outside", in converge.states (state_location.c).  This file has the DDL for that column, for
 * replicate() and unreplicate(), for changes of a table's key, and for moving the states.
 *
 * The server gives a table's columns to all tables that inherit from it, but each of them is
 * replicated as a table of its own, or not at all.  So a child can have the column without using
 * it, because it is not replicated or keeps its states outside.  The column is null in such a
 * child, and is dropped when the last parent loses it.  A child that uses the column keeps it then.
 *
 * The functions that change a table run DDL as the current user, who must own the table and its
 * children.  Their caller holds AccessExclusiveLock on the table.
 *
 * States outside are found by the key, so a table without a key needs the column.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "access/xact.h"
#include "commands/comment.h"
#include "commands/trigger.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "schema/replicate/replicate.h"
#include "storage/rows/restamp.h"
#include "storage/state/states.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/*
 * Lists the objects that depend on the state column of the tables $1, except index $2.
 * Views are named instead of their rules; names follow the caller's search_path.
 */
static const char dependents_query[] =
	"SELECT pg_catalog.string_agg(DISTINCT CASE WHEN v.oid IS NULL THEN "
	"pg_catalog.pg_describe_object(d.classid, d.objid, "
	"d.objsubid) ELSE pg_catalog.pg_describe_object(d.refclassid, v.ev_class, 0) END, ', ') "
	"FROM pg_catalog.pg_depend d JOIN pg_catalog.pg_attribute a "
	"ON a.attrelid OPERATOR(pg_catalog.=) d.refobjid AND a.attnum OPERATOR(pg_catalog.=) "
	"d.refobjsubid "
	"LEFT JOIN pg_catalog.pg_rewrite v ON d.classid OPERATOR(pg_catalog.=) "
	"'pg_catalog.pg_rewrite'::pg_catalog.regclass AND v.oid OPERATOR(pg_catalog.=) d.objid "
	"WHERE d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass "
	"AND d.deptype OPERATOR(pg_catalog.=) 'n' AND d.refobjid OPERATOR(pg_catalog.=) ANY ($1) "
	"AND a.attname "
	"OPERATOR(pg_catalog.=) '" CVG_STATE_COLUMN "' AND d.objid OPERATOR(pg_catalog.<>) $2";

/*
 * Return the objects that depend on a table's state column, apart from key_index, as text for a
 * message.  Returns NULL if there are none.
 */
char *
cvg_state_column_dependents(Oid relid, Oid key_index)
{
	MemoryContext caller = CurrentMemoryContext;
	char	   *names;

	SPI_connect();
	(void) cvg_indexed_sql(dependents_query, "Oo", cvg_table_tree(relid, AccessShareLock),
						   key_index);
	MemoryContextSwitchTo(caller);
	names = cvg_sql_text(0, 1);
	SPI_finish();
	return names;
}

/*
 * ERROR if anything but key_index depends on a table's state column.  "what" is the verb in the
 * message "cannot ... table".
 */
void
cvg_check_no_dependents(Oid relid, Oid key_index, const char *what)
{
	char	   *names = cvg_state_column_dependents(relid, key_index);

	if (names != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
				 errmsg("cannot %s table \"%s\" because other objects depend on its column \"%s\"",
						what, get_rel_name(relid), CVG_STATE_COLUMN),
				 errdetail("Dependent objects: %s.", names),
				 errhint("Drop them, or redefine them without that column, and try again.")));
}

/* Does the table inherit the state column from a parent, other than as a partition? */
bool
cvg_inherits_state_column(Oid relid)
{
	HeapTuple	tuple = SearchSysCacheAttName(relid, CVG_STATE_COLUMN);
	bool		inherited;

	if (!HeapTupleIsValid(tuple))
		return false;
	inherited = ((Form_pg_attribute) GETSTRUCT(tuple))->attinhcount > 0;
	ReleaseSysCache(tuple);
	return inherited && !get_rel_relispartition(relid);
}

/*
 * Does the table keep its row states in the state column?  A table that is restored from a dump
 * does if it has our triggers, although it is not registered as replicated yet.
 */
bool
cvg_uses_state_column(Oid relid)
{
	return !cvg_states_outside(relid, NULL) &&
		(cvg_registration_find(relid, NULL) ||
		 OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_STAMP, true)));
}

/*
 * Add the state column to a table if it is missing, and set its storage options.  With "filled", a
 * new column gets a state for each row, as if this node inserted the row now; otherwise it is null.
 */
void
cvg_add_state_column(Oid relid, bool filled)
{
	char	   *name = cvg_qualified_name(relid);

	if (!cvg_has_state_column(relid))
		cvg_run_command_on(relid,
						   psprintf("ALTER TABLE %s ADD COLUMN %s converge.row_state%s", name,
									CVG_STATE_COLUMN,
									filled ? " DEFAULT converge_internal.initial_state()" : ""));

	/* values are nearly unique and never searched for */
	cvg_run_command("ALTER TABLE %1$s ALTER COLUMN %2$s DROP DEFAULT, "
					"ALTER COLUMN %2$s SET STORAGE MAIN, ALTER COLUMN %2$s SET STATISTICS 0",
					name, CVG_STATE_COLUMN);
}

/* Set the state column to null in all rows of one ordinary table, without firing triggers. */
void
cvg_clear_state_column(Oid relid)
{
	Relation	rel = table_open(relid, RowExclusiveLock);
	AttrNumber	attnum = get_attnum(relid, CVG_STATE_COLUMN);
	CvgRestamp *restamp = cvg_restamp_begin(rel, attnum, false);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	TableScanDesc scan = cvg_table_beginscan(rel, snapshot);

	while (table_scan_getnextslot(scan, ForwardScanDirection, slot))
	{
		CHECK_FOR_INTERRUPTS();
		if (!slot_attisnull(slot, attnum))
			cvg_restamp_row(restamp, slot, cvg_slice(NULL, 0), NULL);
	}
	table_endscan(scan);
	ExecDropSingleTupleTableSlot(slot);
	UnregisterSnapshot(snapshot);
	cvg_restamp_end(restamp);
	table_close(rel, NoLock);
}

/*
 * Drop the state column from a table that no longer needs it, and from the inheritance children
 * that do not need it either.  If the table inherits the column, set it to null instead.
 */
void
cvg_drop_state_column(Oid relid)
{
	List	   *children;

	if (cvg_inherits_state_column(relid))
	{
		cvg_clear_state_column(relid);
		return;
	}
	cvg_run_command_on(relid, psprintf("ALTER TABLE %s DROP COLUMN %s", cvg_own_rows(relid),
									   CVG_STATE_COLUMN));
	children = get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE ? NIL :
		find_inheritance_children(relid, AccessExclusiveLock);
	foreach_oid(child, children)
		cvg_release_state_column(child);
}

/*
 * Drop the state column of a table that no longer inherits it, unless the table uses it or other
 * objects depend on it.
 */
void
cvg_release_state_column(Oid relid)
{
	if (cvg_has_state_column(relid) && !cvg_inherits_state_column(relid) &&
		!cvg_uses_state_column(relid) && cvg_state_column_dependents(relid, InvalidOid) == NULL)
		cvg_drop_state_column(relid);
}

/*
 * These comments on the state column record the choice of cvg_mark_state_column(), even in dumps.
 */
#define UNTIL_KEY	"row states, kept here until the table has a key"
#define FOR_GOOD	"row states, kept here even if the table gets a key"

/* Record whether a table without a key is to keep its states in the column when it gets a key. */
void
cvg_mark_state_column(Oid relid, bool for_good)
{
	CreateComments(relid, RelationRelationId, get_attnum(relid, CVG_STATE_COLUMN),
				   for_good ? FOR_GOOD : UNTIL_KEY);
	CommandCounterIncrement();
}

/*
 * Should a table's states move from the column to the outside once it has a key?  If
 * cvg_mark_state_column() has not recorded that, converge.default_state decides.
 */
bool
cvg_states_belong_outside(Oid relid)
{
	char	   *comment = GetComment(relid, RelationRelationId,
									 get_attnum(relid, CVG_STATE_COLUMN));

	if (comment != NULL && (strcmp(comment, UNTIL_KEY) == 0 || strcmp(comment, FOR_GOOD) == 0))
		return strcmp(comment, UNTIL_KEY) == 0;
	return cvg_default_state == CVG_STATES_OUTSIDE;
}
