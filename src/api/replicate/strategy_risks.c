/*-------------------------------------------------------------------------
 *
 * strategy_risks.c
 *	  What set_strategy() checks so that a merge takes no row away unannounced.
 *
 * A row is quarantined if its merged value violates a constraint, or if its node lacks the function
 * that merges it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/replicate/strategy_risks.h"
#include "catalog/pg_proc.h"
#include "node/sql/sql.h"
#include "schema/send/command_objects.h"
#include "storage/log/attach.h"
#include "storage/merge/bounds.h"
#include "storage/merge/strategies.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"
#include "utils/regproc.h"

/*
 * Selects the quoted names of the constraints and unique indexes of table $1 that depend on column
 * $2, or on any if that is empty.  Those are the ones that cvg_column_bounds() does not read:
 * indexes, the CHECKs of partitions, and those of generated columns.
 */
static const char constraints_query[] =
"WITH tree AS (SELECT $1 AS relid UNION SELECT relid FROM pg_partition_tree($1)),"
"   own AS (SELECT attrelid, attnum FROM pg_attribute"
"     WHERE attrelid IN (TABLE tree) AND attnum > 0 AND $2 IN (attname::text, '')),"
"   used AS (SELECT *, attrelid = $1 AND $2 <> '' AS is_read FROM own"
"     UNION SELECT g.adrelid, g.adnum, false FROM pg_attrdef g"
"       JOIN pg_depend d ON d.classid = 'pg_attrdef'::regclass AND d.objid = g.oid"
"       JOIN own ON (d.refobjid, d.refobjsubid) = (attrelid, attnum) AND attnum <> g.adnum)"
" SELECT string_agg(format('\"%s\"', name), ', ' ORDER BY name) FROM ("
"   SELECT conname FROM pg_constraint JOIN used ON conrelid = attrelid AND attnum = ANY (conkey)"
"     WHERE conislocal AND (contype IN ('u', 'x') OR contype = 'c' AND NOT is_read)"
"   UNION SELECT c.relname FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid"
"     JOIN pg_depend d ON d.classid = 'pg_class'::regclass AND d.objid = c.oid"
"     JOIN used ON (d.refobjid, d.refobjsubid) = (attrelid, attnum)"
"     WHERE i.indisunique AND NOT c.relispartition AND c.relname !~ '_converge') k (name)";

void
cvg_strategy_check_nodes(Oid function)
{
	ObjectAddress address = {ProcedureRelationId, function};
	List	   *doubts;
	const CvgSought *doubt;

	doubts = OidIsValid(function) ? cvg_objects_in_doubt(list_make1(&address), true) : NIL;
	if (doubts == NIL)
		return;
	doubt = linitial(doubts);
	if (doubt->missing_on != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_FUNCTION),
				 errmsg("merge function %s does not exist on node \"%s\"",
						format_procedure(function), doubt->missing_on),
				 errdetail("That node would quarantine each row that has concurrent writes."),
				 errhint("Create the function on that node too, or create it as the owner of the "
						 "table, whose commands reach all nodes.")));
	if (doubt->unknown_on == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_FUNCTION_DEFINITION),
				 errmsg("merge function %s is temporary", format_procedure(function))));
	ereport(WARNING,
			(errmsg("could not ask node \"%s\" whether it has merge function %s", doubt->unknown_on,
					format_procedure(function)),
			 errdetail("A node that lacks it quarantines each row that has concurrent writes."),
			 errhint("Make sure that the function exists on every node.")));
}

/* Warn if rows will go on with a way of merging that prevails over that of the new strategy. */
static void
warn_of_old_rows(CvgRel *rel, const char *column, const CvgStrategy *new)
{
	int			at = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;
	const CvgStrategy *old = at >= 0 ? rel->columns[at].strategy : NULL;

	if (new->kind == CVG_STRATEGY_SET && cvg_strategy_keeps_values(old))
		ereport(WARNING,
				(errmsg("concurrent removals will not count in rows that were written under the "
						"previous strategy of column \"%s\"", column),
				 errdetail("These rows are merged as with \"union\", and their conflicts are "
						   "reported."),
				 errhint("To change that, copy the values to a new column with the strategy "
						 "\"set\".")));
	else if (cvg_strategy_edits(new) && cvg_strategy_keeps_values(old))
		ereport(WARNING,
				(errmsg("concurrent writes will not be combined in rows that were written under "
						"the previous strategy of column \"%s\"", column),
				 errdetail("In these rows the later write wins, and the conflict is reported."),
				 errhint("To change that, copy the values to a new column with the new "
						 "strategy.")));
}

/* Warn if a column of text has a limited length. */
static void
warn_of_length(Oid relid, const char *column)
{
	Oid			type;
	int32		typmod;
	Oid			collation;

	get_atttypetypmodcoll(relid, get_attnum(relid, column), &type, &typmod, &collation);
	(void) getBaseTypeAndTypmod(type, &typmod);
	if (typmod >= 0)
		ereport(WARNING,
				(errmsg("merged values can be too long for column \"%s\"", column),
				 errdetail("If concurrent insertions exceed %d characters together, all nodes "
						   "quarantine the row.", typmod - VARHDRSZ),
				 errhint("Use the type text.")));
}

void
cvg_strategy_warn(Relation rel, const char *column, CvgStrategyKind kind)
{
	Oid			relid = RelationGetRelid(rel);
	const char *names;

	/* these show one of the written values, which was valid */
	if (kind == CVG_STRATEGY_LWW || kind == CVG_STRATEGY_SIBLINGS || kind == CVG_STRATEGY_MAX ||
		kind == CVG_STRATEGY_MIN || cvg_strategy_is_of_rights(kind))
		return;
	if (column != NULL)
		warn_of_old_rows(cvg_rel(rel), column, &(CvgStrategy) {kind});
	if (kind == CVG_STRATEGY_TEXT)
		warn_of_length(relid, column);
	names = cvg_trusted_text(constraints_query, "os", relid, column != NULL ? column : "");
	if (column != NULL)
	{
		CvgBounds	bounds = cvg_column_bounds(relid, get_attnum(relid, column), false);

		foreach_ptr(char, name, kind == CVG_STRATEGY_COUNTER ? bounds.others : bounds.all)
			names = names != NULL ? psprintf("%s, \"%s\"", names, name) : psprintf("\"%s\"", name);
	}
	if (names != NULL)
		ereport(WARNING,
				(errmsg("merged values can violate constraints of table \"%s\": %s",
						RelationGetRelationName(rel), names),
				 errdetail("Each write is checked alone. If the result of merging them is invalid, "
						   "all nodes quarantine the row."),
				 errhint("Such a row is reported by converge.check(), with a command that brings "
						 "it back.")));
}
