/*-------------------------------------------------------------------------
 *
 * restored_chain.c
 *	  The table options, local tables, guards, losses, branches and sequence offsets in a dump.
 *
 * See restored_chain.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/index.h"
#include "catalog/objectaddress.h"
#include "catalog/pg_class.h"
#include "node/catalog/commands.h"
#include "node/catalog/members.h"
#include "node/catalog/restored_chain.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

bool
cvg_has_restored_branches(void)
{
	return cvg_trusted_sql("SELECT FROM converge.restored_branches LIMIT 1", "") > 0;
}

int
cvg_restored_total(int otherwise)
{
	if (!cvg_has_restored_branches())
		return otherwise;
	return pg_strtoint32(cvg_trusted_text("SELECT coalesce(max(total), $1)"
										  " FROM converge.restored_branches", "i", otherwise));
}

int
cvg_restored_offset(CvgShareRange usable)
{
	char	   *number = !cvg_has_restored_branches() ? NULL :
		cvg_trusted_text("SELECT n FROM generate_series($1, $2) n"
						 " LEFT JOIN converge.restored_branches r ON r.number = n"
						 " ORDER BY r.node_name = $3 IS TRUE DESC, r.owns IS NOT NULL,"
						 "   r.number IS NOT NULL, n LIMIT 1", "iis", usable.first, usable.last,
						 cvg_node_name);

	return number != NULL ? pg_strtoint32(number) : usable.first;
}

bool
cvg_restored_options(Oid relid, CvgRegistration *reg)
{
	/* this is asked for each table, and a query of the catalogs may read all of them */
	List	   *rows = cvg_trusted_sql("SELECT FROM converge.restored_options LIMIT 1", "") == 0 ?
		NIL :
		cvg_trusted_rows("SELECT on_delete, granularity, coalesce((SELECT k.oid FROM pg_class k"
						 "   JOIN pg_index i ON i.indexrelid = k.oid"
						 "   WHERE i.indrelid = $1 AND k.relname = key_name::name), 0)"
						 " FROM converge.restored_options"
						 " WHERE schema_name = $2 AND table_name = $3"
						 "   AND (on_delete, granularity) IS NOT NULL",
						 "oss", relid, get_namespace_name(get_rel_namespace(relid)),
						 get_rel_name(relid));

	foreach_ptr(CvgColumnText, row, rows)
	{
		Oid			index = atooid(row[2]);

		reg->on_delete = pg_strtoint32(row[0]);
		reg->granularity = pg_strtoint32(row[1]);
		if (OidIsValid(index) && !cvg_is_birth_index(index))
			reg->key_index = index;
	}
	return rows != NIL;
}

char *
cvg_restored_local_tables(void)
{
	return cvg_trusted_text("SELECT ARRAY(SELECT schema_name || '.' || table_name"
							" FROM converge.restored_options WHERE on_delete IS NULL)", "");
}

bool
cvg_restored_has_blocks(Oid sequence)
{
	return cvg_trusted_sql("SELECT FROM converge.restored_blocks"
						   " WHERE schema_name = $1 AND sequence_name = $2", "ss",
						   get_namespace_name(get_rel_namespace(sequence)),
						   get_rel_name(sequence)) > 0;
}

List *
cvg_restored_guards_take(void)
{
	List	   *indexes = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("WITH g AS (DELETE FROM converge.restored_guards RETURNING *)"
								 " SELECT DISTINCT k.oid FROM g"
								 "   JOIN pg_index i ON i.indrelid = to_regclass(table_name)"
								 "   JOIN pg_class k ON k.oid = i.indexrelid"
								 " WHERE k.relname = index_name::name ORDER BY 1", ""))
	{
		if (cvg_registration_find(IndexGetRelation(atooid(row[0]), false), NULL))
			indexes = lappend_oid(indexes, atooid(row[0]));
	}
	return indexes;
}

void
cvg_restored_losses_take(Oid relid, bool keep)
{
	if (cvg_trusted_indexed_sql("SELECT FROM converge.restored_losses WHERE relid = $1 LIMIT 1",
								"o", relid) == 0)
		return;
	if (keep)
		(void) cvg_trusted_sql("SELECT converge_internal.adopt_losses($1)", "o", relid);
	(void) cvg_trusted_sql("DELETE FROM converge.restored_losses WHERE relid = $1", "o", relid);
}

List *
cvg_tables_with_restored_losses(void)
{
	List	   *relids = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT DISTINCT relid::oid FROM converge.restored_losses", ""))
		relids = lappend_oid(relids, atooid(row[0]));
	return relids;
}

void
cvg_restored_chain_take_over(CvgDb *db)
{
	/* those of the tables that stay local */
	(void) cvg_trusted_sql("DELETE FROM converge.restored_losses", "");
	(void) cvg_trusted_sql("DELETE FROM converge.restored_options", "");
	if (!cvg_has_restored_branches())
		return;

	/* the timestamp is the earliest, so that what a branch says of itself takes precedence */
	cvg_roster_merge(db, cvg_trusted_text("SELECT jsonb_agg(r) FROM (SELECT DISTINCT ON (1)"
										  "   node_name, 'active' AS state, false AS witness,"
										  "   false AS voter, number, total, 1 AS stamp"
										  " FROM converge.restored_branches"
										  " WHERE owns IS NOT NULL AND number IS NOT NULL) r", ""));
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("DELETE FROM converge.restored_branches"
								 " RETURNING node_name, owns, coalesce(declared_at, 0)", ""))
	{
		/* the dump of a branch can create a group too, and that node is then its office */
		if (row[1] != NULL && strcmp(row[0], cvg_node_name) != 0)
			cvg_branch_declare(row[0], row[1], pg_strtoint64(row[2]));
	}
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("DELETE FROM converge.restored_removals RETURNING *", ""))
	{
		if (strcmp(row[0], cvg_node_name) != 0)
			cvg_member_row_write(&(CvgMemberRow) {row[0], row[1], true});
	}
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("DELETE FROM converge.restored_common"
								 " RETURNING to_regclass(table_name)::oid", ""))
	{
		if (row[0] != NULL)
			cvg_common_objects_add(list_make1(&((ObjectAddress) {RelationRelationId,
												atooid(row[0])})), false);
	}
	(void) cvg_trusted_sql("DELETE FROM converge.restored_blocks", "");
}
