/*-------------------------------------------------------------------------
 *
 * branch_access.c
 *	  converge.set_branch_access(): what branches may read and write in a table.
 *
 * A table that is to be split first gets a key with the split column, and on_delete =>
 * 'delete_wins': moving a row to another branch is a delete and an insert, and a concurrent update
 * would otherwise leave it at both.  These are the ordinary changes of change_key.c and
 * table_options.c, behind one key barrier.  The access follows as a note
 * (schema/notes/access_notes.c), so the barrier still goes by what branches could write before.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/relation.h"
#include "access/xact.h"
#include "catalog/pg_class.h"
#include "commands/defrem.h"
#include "node/catalog/commands.h"
#include "node/sql/sql.h"
#include "schema/history/history.h"
#include "schema/ids/ids.h"
#include "schema/notes/access_notes.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/table_check.h"
#include "schema/replicate/table_options.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"

/* Return why an access makes no sense, or NULL.  has_by says whether a column was given. */
static const char *
find_contradiction(const CvgAccess *access, bool has_by)
{
	bool		is_split = access->read == CVG_REACH_OWN || access->write == CVG_REACH_OWN;

	if (access->write > access->read)
		return "Branches cannot write rows that they cannot read.";
	if (is_split != has_by)
		return is_split ? "\"own\" requires parameter \"by\"." :
			"Parameter \"by\" requires that \"read\" or \"write\" is \"own\".";
	return access->deletes && access->write == CVG_REACH_NONE ?
		"Parameter \"deletes\" requires a right to write." : NULL;
}

/* Return the access that the arguments of set_branch_access() ask for.  ERROR if it is invalid. */
static CvgAccess
read_access(FunctionCallInfo fcinfo)
{
	Oid			relid = PG_GETARG_OID(0);
	CvgAccess	access = {CVG_REACH_NONE};
	const char *contradiction;

	cvg_check_registered(relid, NULL);
	access.read = cvg_parse_choice("read", text_to_cstring(PG_GETARG_TEXT_PP(1)), cvg_reaches);
	access.write = cvg_parse_choice("write", text_to_cstring(PG_GETARG_TEXT_PP(2)), cvg_reaches);
	access.deletes = PG_ARGISNULL(4) ? access.write == CVG_REACH_OWN : PG_GETARG_BOOL(4);
	contradiction = find_contradiction(&access, !PG_ARGISNULL(3));
	if (contradiction != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid access for table \"%s\"", get_rel_name(relid)),
				 errdetail("%s", contradiction)));
	if (!PG_ARGISNULL(3))
		access.split_column = cvg_check_split_column(relid, NameStr(*PG_GETARG_NAME(3)));
	return access;
}

/* Does a table have the key and the on_delete that a split by this column, or none (0), needs? */
static bool
is_prepared(Oid relid, AttrNumber column)
{
	CvgRegistration reg;

	cvg_check_registered(relid, &reg);
	return column == 0 || (reg.on_delete == CVG_ON_DELETE_DELETE_WINS &&
						   bms_is_member(column, cvg_index_columns(reg.key_index)));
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

/* Create a unique index on a column and the present key, by a command that all nodes run. */
static void
create_index(Oid relid, AttrNumber column)
{
	const char *by = get_attname(relid, column, false);
	const char *name = ChooseRelationName(get_rel_name(relid), by, "split_key",
										  get_rel_namespace(relid), false);

	SPI_connect();
	(void) cvg_sql(psprintf("CREATE UNIQUE INDEX %s ON %s (%s, %s)", quote_identifier(name),
							cvg_qualified_name(relid), quote_identifier(by),
							cvg_present_key(relid)), "");
	SPI_finish();
	CommandCounterIncrement();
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

/* Add a column to the key of a locked table, on all nodes. */
static void
extend_key(Oid relid, AttrNumber column, Oid key)
{
	Bitmapset  *columns = bms_add_member(cvg_index_columns(key), column);
	const char *objection;
	Oid			index;

	if (!OidIsValid(find_index(relid, columns)))
		create_index(relid, column);
	index = find_index(relid, columns);

	/* the other nodes are asked whether they have the index, unless a command gives it to them */
	objection = cvg_change_key(relid, index, true, is_sent(index));
	if (objection != NULL)
		cvg_refuse_key_change(relid, objection);
}

/* Give a table the key and the on_delete that a split by this column needs, on all nodes. */
static void
prepare_split(Oid relid, AttrNumber column)
{
	CvgRegistration reg;

	cvg_check_registered(relid, &reg);
	if (!bms_is_member(column, cvg_index_columns(reg.key_index)))
		extend_key(relid, column, reg.key_index);
	if (reg.on_delete != CVG_ON_DELETE_DELETE_WINS)
		cvg_table_options_set(relid, reg.granularity, CVG_ON_DELETE_DELETE_WINS);
}

/* converge.set_branch_access(table, read, write, by, deletes) */
CVG_FUNCTION(set_branch_access)
{
	Oid			relid = PG_GETARG_OID(0);
	CvgAccess	access;
	CvgAccess	present;
	bool		needs_barrier;

	cvg_check_argument(fcinfo, 0, "table");
	cvg_check_argument(fcinfo, 1, "read");
	cvg_check_argument(fcinfo, 2, "write");
	cvg_check_sets_terms("converge.set_branch_access()");
	relation_close(cvg_open_own_table(relid, AccessShareLock), NoLock);
	needs_barrier = !is_prepared(relid, read_access(fcinfo).split_column);
	UnlockRelationOid(relid, AccessShareLock);
	if (needs_barrier)
		cvg_prepare_key_change(relid, false, true);

	/* look again under the lock, since the table may have changed while we waited */
	LockRelationOid(relid, needs_barrier ? AccessExclusiveLock : ShareUpdateExclusiveLock);
	access = read_access(fcinfo);
	if (!is_prepared(relid, access.split_column))
		prepare_split(relid, access.split_column);
	present = cvg_table_access(relid);
	if (present.set.stamp == 0 || present.read != access.read || present.write != access.write ||
		present.split_column != access.split_column || present.deletes != access.deletes)
	{
		cvg_access_set(relid, &access);
		cvg_history_label(relid);
		CommandCounterIncrement();

		/* a branch may never get some of the rows, or may write before it has copied them */
		if (access.write != CVG_REACH_NONE)
			cvg_ids_announce_table(relid);
	}
	PG_RETURN_VOID();
}
