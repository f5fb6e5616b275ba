/*-------------------------------------------------------------------------
 *
 * copy_positions.c
 *	  The durable progress of a join: converge.copying and converge.copy_positions.
 *
 * See copy_positions.h for what each exported function does.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.  cvg_trusted_text() returns the first value, or NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/copy_positions.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/resyncs.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "utils/inval.h"

#define SELECT_TABLES \
	"SELECT id, schema_name, table_name, descriptor, first_state, bytes, file, next_row," \
	" (array_position('{rows,indexes,done}', stage) - 1)::int8, complete, relid::int8, spooled," \
	" rows, work, work_done FROM converge.copy_positions"

/*
 * Receiving a byte is one unit of work.  Receiving it and merging it from the spool is this many.
 */
#define SPOOLED_WORK	4

#define COPYING_FIRST	2		/* the column "first" of converge.copying */

static const char *const stage_names[] = {"rows", "indexes", "done"};

bool
cvg_copying_read(CvgCopyingRow *copying)
{
	CvgTrusted	caller = cvg_trusted_begin();
	bool		found = cvg_sql("SELECT basis, first, placed FROM converge.copying", "") > 0;

	MemoryContextSwitchTo(caller.mcxt);
	if (found)
	{
		CvgReader	r = cvg_reader(cvg_sql_bytes(0, 1));

		*copying = (CvgCopyingRow) {cvg_get_basis(&r), cvg_sql_bool(0, 2), cvg_sql_bool(0, 3)};
		if (cvg_reader_finish(&r, NULL) != CVG_OK)
			ereport(ERROR,
					(errcode(ERRCODE_DATA_CORRUPTED),
					 errmsg("table \"converge.copying\" is damaged")));
	}
	cvg_trusted_end(&caller);
	return found;
}

void
cvg_copying_write(const CvgCopyingRow *copying)
{
	CvgBuf		buf = cvg_new_buf();
	CvgSlice	basis;

	cvg_put_basis(&buf, &copying->basis);
	basis = cvg_buf_slice(&buf);
	(void) cvg_trusted_sql("DELETE FROM converge.copying", "");
	(void) cvg_trusted_sql("INSERT INTO converge.copying (basis, first, placed) "
						   "VALUES ($1, $2, $3)",
						   "ybb", &basis, copying->first, copying->placed);
	CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_COPYING));
}

bool
cvg_copy_fills_tables(void)
{
	static uint64 known_at = 0;
	static bool fills;
	uint64		version = cvg_meta_version;

	if (likely(known_at == version))
		return fills;
	if (cvg_node_name[0] == '\0' || !cvg_extension_exists())
		return false;
	fills = false;
	cvg_foreach_row(rows, CVG_T_COPYING, InvalidOid, AccessShareLock)
		fills |= DatumGetBool(cvg_rows_get(&rows, COPYING_FIRST));
	known_at = version;
	return fills;
}

int64
cvg_copying_resumed(void)
{
	(void) cvg_trusted_sql("UPDATE converge.copying SET resumed_at = clock_timestamp(), work_before"
						   " = (SELECT coalesce(sum(work_done), 0) FROM converge.copy_positions)",
						   "");
	return strtoi64(cvg_trusted_text("SELECT coalesce(sum(rows), 0) FROM converge.copy_positions",
									 ""), NULL, 10);
}

void
cvg_copying_end(void)
{
	if (cvg_trusted_sql("DELETE FROM converge.copying", "") > 0)
		CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_COPYING));
	(void) cvg_trusted_sql("DELETE FROM converge.copy_positions", "");
	cvg_spool_delete_states(InvalidOid);
}

void
cvg_copied_table_add(const CvgCopyLeaf *leaf)
{
	(void) cvg_trusted_sql("INSERT INTO converge.copy_positions"
						   " (id, schema_name, table_name, descriptor, first_state, bytes, work)"
						   " VALUES ($1, $2, $3, $4, $5, $6, $7)", "lsslyll", (int64) leaf->id,
						   cvg_slice_string(leaf->schema), cvg_slice_string(leaf->name),
						   (int64) leaf->descriptor, &leaf->first_state, leaf->bytes,
						   leaf->bytes * SPOOLED_WORK);
}

/* Return row i of the SPI result of SELECT_TABLES as a palloc'ed CvgCopiedTable. */
static CvgCopiedTable *
table_of_row(uint64 i)
{
	CvgCopiedTable *table = palloc_object(CvgCopiedTable);
	uint64		id = (uint64) cvg_sql_int64(i, 1);

	*table = (CvgCopiedTable) {
		.leaf = {id, cvg_slice_cstring(cvg_sql_text(i, 2)), cvg_slice_cstring(cvg_sql_text(i, 3)),
				 (uint64) cvg_sql_int64(i, 4), cvg_sql_bytes(i, 5), cvg_sql_int64(i, 6)},
		.position = {id, (uint64) cvg_sql_int64(i, 7), cvg_sql_int64(i, 8)},
		.stage = (CvgTableStage) cvg_sql_int64(i, 9),
		.complete = cvg_sql_bool(i, 10),
		.relid = (Oid) cvg_sql_int64(i, 11),
		.spooled = cvg_sql_bool(i, 12),
		.rows = cvg_sql_int64(i, 13),
		.work = cvg_sql_int64(i, 14),
		.work_done = cvg_sql_int64(i, 15),
	};
	return table;
}

CvgCopiedTable *
cvg_copied_table_read(uint64 id)
{
	CvgTrusted	caller = cvg_trusted_begin();
	bool		found = cvg_sql(SELECT_TABLES " WHERE id = $1", "l", (int64) id) > 0;
	CvgCopiedTable *table;

	MemoryContextSwitchTo(caller.mcxt);
	table = found ? table_of_row(0) : NULL;
	cvg_trusted_end(&caller);
	return table;
}

void
cvg_copied_table_write(const CvgCopiedTable *table)
{
	(void) cvg_trusted_sql("UPDATE converge.copy_positions "
						   "SET file = $2, next_row = $3, stage = $4, complete = $5, relid = $6, "
						   "spooled = $7, rows = $8, work = $9, work_done = $10, "
						   "updated_at = clock_timestamp() WHERE id = $1",
						   "lllsboblll", (int64) table->leaf.id, (int64) table->position.file,
						   table->position.row, stage_names[table->stage], table->complete,
						   table->relid, table->spooled, table->rows, table->work,
						   table->work_done);
}

List *
cvg_copied_tables(bool only_unfinished)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql(SELECT_TABLES
							" WHERE stage <> 'done' OR NOT $1 ORDER BY bytes DESC, id",
							"b", only_unfinished);
	List	   *tables = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
		tables = lappend(tables, table_of_row(i));
	cvg_trusted_end(&caller);
	return tables;
}
