/*-------------------------------------------------------------------------
 *
 * split_keys.c
 *	  Giving a table the key and the options that a split needs.
 *
 * The key gets the split column, and on_delete becomes 'delete_wins': moving a row to another
 * branch is a delete and an insert, and a concurrent update would otherwise leave it at both.
 * These are the ordinary changes of change_key.c and table_options.c, behind one key barrier.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/xact.h"
#include "api/replicate/split_keys.h"
#include "catalog/dependency.h"
#include "catalog/pg_class.h"
#include "catalog/pg_constraint.h"
#include "commands/defrem.h"
#include "node/catalog/commands.h"
#include "node/catalog/label_columns.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "schema/replicate/dependents.h"
#include "schema/replicate/label_tables.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/replicate/table_options.h"
#include "utils/builtins.h"
#include "utils/partcache.h"

/* What the names of the indexes that we create end with, apart from a number. */
#define INDEX_SUFFIX	"split_key"

/* Does a table need another key than "key" to be split by a column? */
static bool
needs_key(Oid relid, AttrNumber column, Oid key)
{
	return !bms_is_member(column, cvg_index_columns(key)) || OidIsValid(cvg_key_for_row_ids(relid));
}

bool
cvg_split_is_prepared(Oid relid, AttrNumber column)
{
	CvgRegistration reg;

	cvg_check_registered(relid, &reg);
	return reg.on_delete == CVG_ON_DELETE_DELETE_WINS && !needs_key(relid, column, reg.key_index);
}

/* Return an index that is fit to be the key, and has exactly these columns; or InvalidOid. */
static Oid
find_index(Oid relid, const Bitmapset *columns)
{
	Relation	rel = table_open(relid, NoLock);
	Oid			found = InvalidOid;

	foreach_oid(index, RelationGetIndexList(rel))
	{
		if (!OidIsValid(found) && cvg_is_fit_key(rel, index) &&
			bms_equal(cvg_index_columns(index), columns))
			found = index;
	}
	table_close(rel, NoLock);
	return found;
}

/* Do the other nodes get an index by a replicated command? */
static bool
is_sent(Oid indexid)
{
	Relation	index = index_open(indexid, AccessShareLock);
	bool		is_new = index->rd_createSubid != InvalidSubTransactionId;

	index_close(index, AccessShareLock);
	return is_new || cvg_common_object_exists(RelationRelationId, indexid);
}

/*
 * Return the list of the columns that identify the rows of a table which has no key but row ids.
 * The server wants the partition keys in each unique index.  ERROR if they cannot be in a key.
 */
static char *
row_id_columns(Oid relid, Bitmapset **columns)
{
	char	   *names = CVG_ROW_ID_COLUMN " converge.row_state_ops";

	*columns = bms_make_singleton(get_attnum(relid, CVG_ROW_ID_COLUMN));
	cvg_foreach_relation(member, cvg_table_tree(relid, AccessExclusiveLock), NoLock)
	{
		PartitionKey key = RelationGetPartitionKey(member);
		Relation	root = table_open(relid, NoLock);

		for (int i = 0; key != NULL && i < key->partnatts; i++)
		{
			char	   *name = get_attname(RelationGetRelid(member), key->partattrs[i], true);
			AttrNumber	attnum = name != NULL ? get_attnum(relid, name) : 0;

			if (attnum == 0 || !TupleDescAttr(RelationGetDescr(root), attnum - 1)->attnotnull)
				ereport(ERROR,
						(errcode(ERRCODE_INVALID_TABLE_DEFINITION),
						 errmsg("cannot split table \"%s\"", get_rel_name(relid)),
						 errdetail("It has no key, and is partitioned by an expression or by a "
								   "column that is not marked NOT NULL."),
						 errhint("Partition it by columns that are NOT NULL.")));
			if (!bms_is_member(attnum, *columns))
				names = psprintf("%s, %s", names, quote_identifier(name));
			*columns = bms_add_member(*columns, attnum);
		}
		table_close(root, NoLock);
	}
	return names;
}

/* Return the list of the columns of an index.  That of row ids needs an operator class. */
static char *
index_columns(Oid indexid)
{
	Relation	index = index_open(indexid, AccessShareLock);
	char	   *names = NULL;

	for (int i = 0; i < index->rd_index->indnkeyatts; i++)
	{
		const char *name = quote_identifier(get_attname(index->rd_index->indrelid,
														index->rd_index->indkey.values[i], false));

		names = psprintf("%s%s%s%s", i > 0 ? names : "", i > 0 ? ", " : "", name,
						 index->rd_opcintype[i] == cvg_row_state_oid() ?
						 " converge.row_state_ops" : "");
	}
	index_close(index, AccessShareLock);
	return names;
}

/* Create a unique index on a column and a list of others, by a command that all nodes run. */
static void
create_index(Oid relid, AttrNumber column, const char *others)
{
	const char *by = get_attname(relid, column, false);
	const char *name = ChooseRelationName(get_rel_name(relid), by, INDEX_SUFFIX,
										  get_rel_namespace(relid), false);

	cvg_issue_command("CREATE UNIQUE INDEX %s ON %s (%s, %s)", quote_identifier(name),
					  cvg_qualified_name(relid), quote_identifier(by), others);
}

/*
 * Return the index that a new split column is to extend.  If a label replaces a plain split column,
 * or the reverse, that is the key from before the former split, so that its column may be dropped
 * or become nullable.  Row ids give way to a key that the table has got since.
 */
static Oid
key_to_extend(Oid relid, AttrNumber column, Oid key)
{
	AttrNumber	label = get_attnum(relid, CVG_LABEL_COLUMN);
	AttrNumber	former = column == label ? cvg_table_access(relid).split_column : label;
	Oid			narrower = former == 0 || !bms_is_member(former, cvg_index_columns(key)) ?
		InvalidOid : find_index(relid, bms_del_member(cvg_index_columns(key), former));

	if (OidIsValid(cvg_key_for_row_ids(relid)))
		return cvg_key_for_row_ids(relid);
	return OidIsValid(narrower) ? narrower : key;
}

/* Drop an index that we have created for a former split, unless a constraint needs it. */
static void
drop_former_key(Oid index)
{
	bool		is_needed = strstr(get_rel_name(index), "_" INDEX_SUFFIX) == NULL ||
		OidIsValid(get_index_constraint(index));

	foreach_ptr(ObjectAddress, object, cvg_dependents(RelationRelationId, index, 0))
		is_needed |= object->classId == ConstraintRelationId;
	if (!is_needed)
		cvg_issue_command("DROP INDEX %s", cvg_qualified_name(index));
}

/* Add a column to the key of a locked table, on all nodes. */
static void
extend_key(Oid relid, AttrNumber column, Oid key)
{
	Oid			base = key_to_extend(relid, column, key);
	Bitmapset  *columns = cvg_index_columns(base);
	const char *others = cvg_is_birth_index(key) ? row_id_columns(relid, &columns) :
		index_columns(base);
	const char *objection;
	Oid			index;

	columns = bms_add_member(columns, column);
	if (!OidIsValid(find_index(relid, columns)))
		create_index(relid, column, others);
	index = find_index(relid, columns);

	/* the other nodes are asked whether they have the index, unless a command gives it to them */
	objection = cvg_change_key(relid, index, true, is_sent(index));
	if (objection != NULL)
		cvg_refuse_key_change(relid, objection);
	if (base != key)
		drop_former_key(key);
}

void
cvg_prepare_split(Oid relid, AttrNumber column)
{
	CvgRegistration reg;

	cvg_check_registered(relid, &reg);
	if (needs_key(relid, column, reg.key_index))
		extend_key(relid, column, reg.key_index);
	if (reg.on_delete != CVG_ON_DELETE_DELETE_WINS)
		cvg_table_options_set(relid, reg.granularity, CVG_ON_DELETE_DELETE_WINS);
}
