/*-------------------------------------------------------------------------
 *
 * obstacles.c
 *	  What keeps tables from being replicated, and what will limit them once they are.
 *
 * converge.replicate(), replicate_schema() and create_group() look at all their tables before any
 * of them is changed, so that the user learns of everything at once.  converge.obstacles() returns
 * the same findings as rows.  The checks are those of replicate() itself (table_check.c), with
 * their errors caught.
 *
 * Row states are stored "outside" the table, by key, or in its column _converge, which is the only
 * choice for a table without a key.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/twophase.h"
#include "catalog/pg_type.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/replicate/large_object_columns.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/replicate/type_strategies.h"
#include "utils/array.h"
#include "utils/builtins.h"

/* One table that is being checked. */
typedef struct TableCheck
{
	Oid			relid;
	const char *key_name;		/* the index that the user has named, or NULL */
	bool		keyless;		/* result: no index could identify its rows */
	bool		has_unstable_key;	/* result: cvg_has_unstable_key() */
} TableCheck;

/*
 * Raise the error, if any, that replicate() would raise because of a table's definition or its
 * large objects.  arg is a TableCheck.  A table that is gone or replicated already passes.
 */
static void
check_table(void *arg)
{
	TableCheck *check = arg;
	Relation	rel = try_relation_open(check->relid, AccessShareLock);
	Oid			key;

	if (rel == NULL || cvg_registration_find(check->relid, NULL))
	{
		if (rel != NULL)
			relation_close(rel, NoLock);
		return;
	}
	cvg_check_root(rel);
	if (!OidIsValid(key = cvg_choose_key(rel, check->key_name)))
		key = cvg_unique_key(rel, NULL);
	check->keyless = !OidIsValid(key);
	check->has_unstable_key = cvg_has_unstable_key(rel);
	cvg_foreach_relation(member, cvg_table_tree(check->relid, AccessShareLock), NoLock)
	{
		cvg_check_member(member);
		(void) cvg_check_state_column(member);
	}

	/* a table with row states comes from a node's dump, or was a partition */
	if (!cvg_has_states(check->relid))
	{
		cvg_check_merging_types(rel, key, CVG_GRANULARITY_COLUMN, NULL);
		cvg_check_no_large_objects(rel);
	}
	relation_close(rel, NoLock);
}

/* Return a command that gives a table a key with the same values on every node. */
static char *
key_command(Oid relid)
{
	const char *name = "id";
	bool		has_primary_key =
		cvg_trusted_sql("SELECT FROM pg_index WHERE indrelid = $1 AND indisprimary", "o", relid) >
		0;

	for (int i = 1; get_attnum(relid, name) != InvalidAttrNumber; i++)
		name = i == 1 ? "row_id" : psprintf("row_id%d", i);
	return psprintf("ALTER TABLE %s ADD COLUMN %s uuid %s DEFAULT gen_random_uuid()",
					cvg_qualified_name(relid), name,
					has_primary_key ? "NOT NULL UNIQUE" : "PRIMARY KEY");
}

/* Append a copy of an obstacle to a list, and return the list. */
static List *
add_obstacle(List *obstacles, CvgObstacle obstacle)
{
	return lappend(obstacles, memcpy(palloc_object(CvgObstacle), &obstacle, sizeof(obstacle)));
}

/*
 * Return the obstacle that describes the limits of a table without a key.  A partitioned table gets
 * no ready-made command as its hint, because its key must include its partition key.
 */
static CvgObstacle
keyless_limit(Oid relid, bool has_unstable_key)
{
	return (CvgObstacle) {
		.relid = relid,
		.sqlerrcode = ERRCODE_SUCCESSFUL_COMPLETION,
		.message = psprintf("table \"%s\" has no key, so its row states are stored in a column",
							get_rel_name(relid)),
		.detail = psprintf("%sColumn \"" CVG_STATE_COLUMN "\" shows in SELECT *.",
						   !has_unstable_key ? "" :
						   CVG_UNSTABLE_KEY_DETAIL " "),
		.hint = get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE ?
			"Add a primary key that includes the partition key." :
			psprintf("Give it a key: %s.", key_command(relid))
	};
}

/*
 * Return the obstacles (CvgObstacle *) to replicating these tables (OIDs), in the current memory
 * context.  key_name is the index that the user has named as the key, or NULL.  Tables that are
 * replicated already are skipped.  Each table is locked only while it is checked.
 */
List *
cvg_find_obstacles(List *relids, const char *key_name)
{
	List	   *obstacles = NIL;

	foreach_oid(relid, relids)
	{
		TableCheck	check = {relid, key_name};
		ErrorData  *error = cvg_attempt_undone(check_table, &check);

		cvg_rethrow_if_canceled(error);
		if (error != NULL)
			obstacles = add_obstacle(obstacles, (CvgObstacle) {relid, true, error->sqlerrcode,
									 error->message, error->detail, error->hint});
		else if (check.keyless)
			obstacles = add_obstacle(obstacles, keyless_limit(relid, check.has_unstable_key));
	}
	if (relids != NIL && max_prepared_xacts > 0)
		obstacles = add_obstacle(
			obstacles,
			(CvgObstacle) {
				.sqlerrcode = ERRCODE_SUCCESSFUL_COMPLETION,
				.message = "transactions that write to replicated tables cannot be prepared",
				.detail =
					"This server allows two-phase commit because max_prepared_transactions is not "
					"0.",
				.hint = "Do not replicate tables that are written with PREPARE TRANSACTION, for "
						"example by an XA transaction manager."});
	return obstacles;
}

/* Report one obstacle at the given error level. */
static void
report_obstacle(int elevel, const CvgObstacle *obstacle)
{
	ereport(elevel,
			(errcode(obstacle->sqlerrcode),
			 errmsg_internal("%s", obstacle->message),
			 obstacle->detail != NULL ? errdetail_internal("%s", obstacle->detail) : 0,
			 obstacle->hint != NULL ? errhint("%s", obstacle->hint) : 0));
}

/* Raise one error for several obstacles (CvgObstacle *), with a line for each table. */
static void
refuse_all(List *refused)
{
	StringInfoData lines;

	Assert(list_length(refused) > 1);

	initStringInfo(&lines);
	foreach_ptr(CvgObstacle, obstacle, refused)
	{
		appendStringInfo(&lines, "%sTable %s: %s.", lines.len > 0 ? "\n" : "",
						 cvg_qualified_name(obstacle->relid), obstacle->message);
		if (obstacle->detail != NULL)
			appendStringInfo(&lines, " %s", obstacle->detail);
		if (obstacle->hint != NULL)
			appendStringInfo(&lines, " %s", obstacle->hint);
	}
	ereport(ERROR,
			(errcode(((CvgObstacle *) linitial(refused))->sqlerrcode),
			 errmsg("%d tables cannot be replicated", list_length(refused)),
			 errdetail_internal("%s", lines.data),
			 errhint("Correct these tables, or skip them with parameter \"exclude\".")));
}

/*
 * Raise an error if any of these tables cannot be replicated by the current user, or else report
 * their limits as NOTICEs.  key_name is the index that the user has named as the key, or NULL.
 *
 * "location" is where row states are meant to be stored: that a table without a key gets the column
 * _converge is reported only if that is outside.  A limit of all tables is reported once per
 * session.
 */
void
cvg_report_obstacles(List *relids, const char *key_name, CvgStateLocation location)
{
	static bool reported_general_limits = false;
	List	   *refused = NIL;
	List	   *obstacles;

	foreach_oid(relid, relids)
		cvg_check_owner(relid);
	obstacles = cvg_find_obstacles(relids, key_name);
	foreach_ptr(CvgObstacle, obstacle, obstacles)
	{
		if (obstacle->refused)
			refused = lappend(refused, obstacle);
	}
	if (list_length(refused) == 1)
		report_obstacle(ERROR, linitial(refused));
	if (refused != NIL)
		refuse_all(refused);
	foreach_ptr(CvgObstacle, obstacle, obstacles)
	{
		if (OidIsValid(obstacle->relid) ? location == CVG_STATES_OUTSIDE : !reported_general_limits)
			report_obstacle(NOTICE, obstacle);
	}
	reported_general_limits |= relids != NIL;
}

/*
 * converge.obstacles(): return the obstacles to replicating an array of tables.  It needs no
 * privilege, since it shows only what the catalogs show to everybody, and which columns refer to
 * large objects.
 */
CVG_FUNCTION(obstacles)
{
	List	   *relids = NIL;
	Datum	   *elements;
	bool	   *nulls;
	int			n;

	InitMaterializedSRF(fcinfo, 0);
	deconstruct_array(PG_GETARG_ARRAYTYPE_P(0), REGCLASSOID, sizeof(Oid), true, TYPALIGN_INT,
					  &elements, &nulls, &n);
	for (int i = 0; i < n; i++)
	{
		if (!nulls[i])
			relids = lappend_oid(relids, DatumGetObjectId(elements[i]));
	}
	foreach_ptr(CvgObstacle, obstacle, cvg_find_obstacles(relids, NULL))
		cvg_put_row(fcinfo,
					cvg_col_if(OidIsValid(obstacle->relid), ObjectIdGetDatum(obstacle->relid)),
					cvg_col_bool(obstacle->refused),
					cvg_col_text(unpack_sql_state(obstacle->sqlerrcode)),
					cvg_col_text(obstacle->message), cvg_col_text(obstacle->detail),
					cvg_col_text(obstacle->hint));
	return (Datum) 0;
}
