/*-------------------------------------------------------------------------
 *
 * node.c
 *	  The tables that describe this node: converge.node, own_numbers and joining.
 *
 * See node.h for what each exported function does.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/base/vclock.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/inval.h"

/* Columns of converge.node. */
enum
{
	NODE_SINGLETON = 1,
	NODE_REPLICA_ID,
	NODE_NODE_NAME,
	NODE_ORIGIN,
	NODE_SYSTEM_IDENTIFIER,
	NODE_TIMELINE,
	NODE_DATABASE_OID,
	NODE_FILE_ID,
	NODE_STAMP_CEILING,
	NODE_LOG_SEGMENT,
	NODE_STABLE,
	NODE_SINCE,
	NODE_CONFIRMED_SEQ
};

bool
cvg_node_read(Snapshot snapshot, CvgNodeRow *row)
{
	CvgRows		rows;
	bool		found;

	cvg_rows_read(&rows, CVG_T_NODE, snapshot);
	found = cvg_rows_next(&rows);
	if (found && row != NULL)
	{
		strlcpy(row->replica_id, TextDatumGetCString(cvg_rows_get(&rows, NODE_REPLICA_ID)),
				CVG_NAME_LEN);
		strlcpy(row->node_name, TextDatumGetCString(cvg_rows_get(&rows, NODE_NODE_NAME)),
				CVG_NAME_LEN);
		row->origin = DatumGetInt32(cvg_rows_get(&rows, NODE_ORIGIN));
		row->where.system_identifier = DatumGetInt64(cvg_rows_get(&rows, NODE_SYSTEM_IDENTIFIER));
		row->where.timeline = DatumGetInt32(cvg_rows_get(&rows, NODE_TIMELINE));
		row->where.database_oid = DatumGetObjectId(cvg_rows_get(&rows, NODE_DATABASE_OID));
		row->where.file_id = DatumGetInt64(cvg_rows_get(&rows, NODE_FILE_ID));
		row->stamp_ceiling = DatumGetInt64(cvg_rows_get(&rows, NODE_STAMP_CEILING));
		row->log_segment = DatumGetInt32(cvg_rows_get(&rows, NODE_LOG_SEGMENT));
		row->stable = cvg_datum_slice_copy(cvg_rows_get(&rows, NODE_STABLE));
		row->confirmed_seq = DatumGetInt64(cvg_rows_get(&rows, NODE_CONFIRMED_SEQ));
	}
	cvg_rows_end(&rows);
	return found;
}

bool
cvg_is_ordinary_copy(void)
{
	CvgNodeRow	node;

	if ((cvg_node_name[0] != '\0' && cvg_node_database[0] != '\0') || !cvg_node_read(NULL, &node) ||
		node.where.database_oid == MyDatabaseId)
		return false;
	if (cvg_node_name[0] == '\0')
		return cvg_auto_join || cvg_is_detached();

	/* the name is the server's, whereas a member of a group has it stored for its database */
	return cvg_own_state() != CVG_NODE_UNLISTED && cvg_db_setting("converge.node_name") == NULL;
}

void
cvg_node_detach(void)
{
	(void) cvg_trusted_sql("UPDATE converge.node SET database_oid = 0", "");
}

bool
cvg_is_detached(void)
{
	CvgNodeRow	node;

	return cvg_node_name[0] == '\0' && cvg_extension_exists() && cvg_node_read(NULL, &node) &&
		!OidIsValid(node.where.database_oid);
}

void
cvg_node_join_stable(CvgSlice clock)
{
	Relation	rel = table_open(cvg_table_oid(CVG_T_NODE), RowExclusiveLock);
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	CvgRows		row = {.rel = rel,.tuple = cvg_meta_lock_row(rel, InvalidOid, NULL, slot)};
	CvgBuf		joined;

	if (row.tuple == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("table \"converge.node\" is empty")));
	cvg_varlena_begin(&joined);
	/* take the larger timestamp for each replica id */
	if (cvg_vclock_join(cvg_datum_slice(cvg_rows_get(&row, NODE_STABLE)), clock, &joined) != CVG_OK)
		cvg_report_stable_too_large();
	cvg_rows_set(&row, NODE_STABLE, cvg_varlena_finish(&joined));
	ExecDropSingleTupleTableSlot(slot);
	table_close(rel, NoLock);
}

void
cvg_node_clear_stable(void)
{
	cvg_sql("UPDATE converge.node SET stable = '{}'", "");
}

void
cvg_node_write(const CvgNodeRow *row, bool exists)
{
	const char *statement = exists ?
		"UPDATE converge.node SET replica_id = $1, node_name = $2, "
		"origin = $3, system_identifier = $4, timeline = $5, "
		"database_oid = $6, file_id = $7, stamp_ceiling = $8, "
		"since = pg_catalog.now(), confirmed_seq = 0" :
		"INSERT INTO converge.node VALUES "
		"(true, $1, $2, $3, $4, $5, $6, $7, $8, 0, '{}', pg_catalog.now(), 0)";

	cvg_sql(statement, "ssilioll", row->replica_id, row->node_name, row->origin,
			row->where.system_identifier, row->where.timeline, row->where.database_oid,
			row->where.file_id, row->stamp_ceiling);
}

void
cvg_node_write_ceiling(CvgStamp ceiling, int64 confirmed_seq)
{
	cvg_sql("UPDATE converge.node SET stamp_ceiling = $1, "
			"confirmed_seq = GREATEST(confirmed_seq, $2)", "ll", ceiling, confirmed_seq);
}

void
cvg_node_confirm(int32 origin, int64 seq)
{
	cvg_sql("UPDATE converge.node SET confirmed_seq = $2 WHERE origin = $1 AND confirmed_seq < $2",
			"il", origin, seq);
}

void
cvg_node_write_segment(int segment)
{
	cvg_sql("UPDATE converge.node SET log_segment = $1", "i", segment);
}

TimestampTz
cvg_node_since(void)
{
	return cvg_sql("SELECT since FROM converge.node", "") > 0 ? cvg_sql_int64(0, 1) : 0;
}

Oid
cvg_node_table(void)
{
	return cvg_table_oid(CVG_T_NODE);
}

/* ----------------------------------------------------------------
 *		The sequence offset
 * ----------------------------------------------------------------
 */

/*
 * cvg_meta_version when the offset was cached.  That counter grows when one of our tables gets a
 * relcache invalidation.
 */
static uint64 numbers_version = 0;

/* Columns of converge.own_numbers. */
enum
{
	NUMBERS_NODE_NAME = 2,
	NUMBERS_NUMBER,
	NUMBERS_TOTAL
};

CvgOwnNumbers
cvg_own_numbers(void)
{
	static CvgOwnNumbers numbers;
	uint64		version = cvg_meta_version;
	CvgRows		rows;

	if (numbers_version == version)
		return numbers;
	memset(&numbers, 0, sizeof(numbers));
	if (!cvg_extension_exists())
		return numbers;
	cvg_rows_read(&rows, CVG_T_OWN_NUMBERS, NULL);
	while (cvg_rows_next(&rows))
	{
		if (cvg_node_name != NULL &&
			strcmp(TextDatumGetCString(cvg_rows_get(&rows, NUMBERS_NODE_NAME)), cvg_node_name) == 0)
			numbers = (CvgOwnNumbers) {DatumGetInt32(cvg_rows_get(&rows, NUMBERS_NUMBER)),
									   DatumGetInt32(cvg_rows_get(&rows, NUMBERS_TOTAL))};
	}
	cvg_rows_end(&rows);
	numbers_version = version;
	return numbers;
}

void
cvg_own_numbers_rename(const char *former)
{
	(void) cvg_trusted_sql("UPDATE converge.own_numbers SET node_name = $2 WHERE node_name = $1",
						   "ss", former, cvg_node_name);
	CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_OWN_NUMBERS));
	numbers_version = 0;
}

void
cvg_own_numbers_forget(void)
{
	(void) cvg_trusted_sql("DELETE FROM converge.own_numbers", "");
	CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_OWN_NUMBERS));
	numbers_version = 0;
}

void
cvg_own_numbers_write(CvgOwnNumbers own)
{
	(void) cvg_sql("DELETE FROM converge.own_numbers", "");
	(void) cvg_sql("INSERT INTO converge.own_numbers (node_name, number, total) "
				   "VALUES ($1, $2, $3)",
				   "sii", cvg_node_name, own.number, own.total);
	CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_OWN_NUMBERS));
	numbers_version = 0;
}

/* ----------------------------------------------------------------
 *		Joining
 * ----------------------------------------------------------------
 */

bool
cvg_joining_read(CvgJoiningRow *joining)
{
	if (cvg_sql("SELECT peer, state OPERATOR(pg_catalog.=) 'catching up', last_seq, replica_id "
				"FROM converge.joining WHERE ended_at IS NULL", "") == 0)
		return false;
	joining->peer = cvg_sql_text(0, 1);
	joining->copied = cvg_sql_bool(0, 2);
	joining->last_seq = cvg_sql_int64(0, 3);
	joining->replica_id = cvg_sql_text(0, 4);
	return true;
}

void
cvg_joining_begin(const char *peer)
{
	(void) cvg_sql("DELETE FROM converge.joining", "");
	(void) cvg_sql("INSERT INTO converge.joining (peer, state) VALUES ($1, 'copying')", "s", peer);
}

void
cvg_joining_copied(const char *replica_id, int64 last_seq)
{
	(void) cvg_sql("UPDATE converge.joining SET state = 'catching up', replica_id = $1, "
				   "last_seq = $2", "sl",
				   replica_id, last_seq);
}

void
cvg_joining_end(const char *error)
{
	(void) cvg_sql("UPDATE converge.joining SET state = $1, last_error = $2, "
				   "ended_at = pg_catalog.now()", "ss",
				   error == NULL ? "done" : "failed", error);
}

void
cvg_joining_refuse_compare(CvgDb *db)
{
	if (cvg_join_state(db) != CVG_JOIN_NONE)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot compare this node with others while it is joining"),
				 errhint("Wait until converge.stat_join shows that the join has finished.")));
}

bool
cvg_has_been_node(void)
{
	return cvg_rows_any(CVG_T_NODE, InvalidOid);
}
