/*-------------------------------------------------------------------------
 *
 * access_record.c
 *	  A table's access for branches, as a part of its encoded history.
 *
 * The history (history.c) takes the access to a node that joins, and into dumps.  The record also
 * has the table's key and on_delete, since a split table cannot do with the defaults:
 *
 *   u8 read | u8 write | u8 deletes | slice split column | u64 set at | slice set by |
 *   u8 on_delete | for each key column: slice name
 *
 * The byte "write" has cvg_access_flags() above its lowest two bits.  A release that knows no flags
 * finds such a record damaged, and does not take a label for a plain value.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/xact.h"
#include "node/catalog/commands.h"
#include "node/catalog/notes.h"
#include "node/catalog/terms.h"
#include "schema/history/access_record.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

#define WRITE_BITS	2

/* A decoded record. */
typedef struct AccessRecord
{
	CvgAccess	access;
	CvgOnDelete on_delete;
	int			nkeys;
	char	   *keys[INDEX_MAX_KEYS];
} AccessRecord;

/* Append the name of a column; an empty one if the table has no such column. */
static void
put_column(CvgBuf *out, Oid relid, AttrNumber attnum)
{
	const char *name = attnum > 0 ? get_attname(relid, attnum, true) : NULL;

	cvg_put_slice(out, cvg_slice_cstring(name != NULL ? name : ""));
}

CvgSlice
cvg_access_record(Oid relid)
{
	CvgAccess	access = cvg_table_access(relid);
	CvgRegistration reg;
	CvgBuf		out;
	Relation	index;

	if (access.set.stamp == 0 || !cvg_registration_find(relid, &reg))
		return cvg_slice(NULL, 0);
	out = cvg_new_buf();
	cvg_put_u8(&out, access.read);
	cvg_put_u8(&out, access.write | cvg_access_flags(&access) << WRITE_BITS);
	cvg_put_u8(&out, access.deletes);
	put_column(&out, relid, access.split_column);
	cvg_put_u64(&out, access.set.stamp);
	cvg_put_slice(&out, access.set.replica);
	cvg_put_u8(&out, reg.on_delete);
	index = index_open(reg.key_index, AccessShareLock);
	for (int i = 0; i < index->rd_index->indnkeyatts; i++)
		put_column(&out, relid, index->rd_index->indkey.values[i]);
	index_close(index, AccessShareLock);
	return cvg_buf_slice(&out);
}

/* Decode a record for a table.  Returns false if it is empty or damaged. */
static bool
decode_record(Oid relid, CvgSlice bytes, AccessRecord *record)
{
	CvgReader	r = cvg_reader(bytes);
	CvgAccess  *access = &record->access;
	uint8		write;

	access->read = cvg_get_u8(&r);
	write = cvg_get_u8(&r);
	access->write = write % (1 << WRITE_BITS);
	cvg_reader_fail_if(&r, !cvg_access_take_flags(access, write >> WRITE_BITS), CVG_E_LIMIT);
	access->deletes = cvg_get_u8(&r) != 0;
	access->split_column = get_attnum(relid, cvg_slice_string(cvg_get_slice(&r, NAMEDATALEN - 1)));
	access->set.stamp = (CvgStamp) cvg_get_u64(&r);
	access->set.replica = cvg_get_slice(&r, bytes.len);
	record->on_delete = cvg_get_u8(&r);
	record->nkeys = 0;
	while (cvg_reader_has_more(&r) && record->nkeys < INDEX_MAX_KEYS)
		record->keys[record->nkeys++] = cvg_slice_string(cvg_get_slice(&r, NAMEDATALEN - 1));
	return cvg_reader_finish(&r, NULL) == CVG_OK && access->read <= CVG_REACH_ALL &&
		access->write <= access->read && access->split_column >= 0 && access->set.stamp > 0 &&
		cvg_replica_id_valid(access->set.replica) && record->on_delete <= CVG_ON_DELETE_UPDATE_WINS;
}

bool
cvg_access_record_read(Oid relid, CvgSlice record, CvgAccess *access)
{
	AccessRecord decoded;
	bool		is_valid = decode_record(relid, record, &decoded);

	*access = decoded.access;
	return is_valid;
}

bool
cvg_access_record_adopt(Oid relid, CvgSlice record)
{
	AccessRecord decoded;

	cvg_table_access_forget(relid);
	CommandCounterIncrement();
	if (record.len == 0 || !decode_record(relid, record, &decoded))
		return record.len == 0;
	cvg_table_access_store(relid, &decoded.access);
	return true;
}

bool
cvg_dumped_access_counts(void)
{
	/* a dump has no commands or notes, and restoring a table on a member sends a command */
	return cvg_commands_from(0, 1) == NIL &&
		!cvg_note_kind_exists("branch_access");
}

void
cvg_access_record_options(Oid relid, CvgSlice record, CvgRegistration *reg)
{
	AccessRecord decoded;
	Oid			index = decode_record(relid, record, &decoded) ?
		cvg_key_named(relid, decoded.keys, decoded.nkeys) : InvalidOid;

	if (!OidIsValid(index))
		return;
	reg->key_index = index;
	reg->on_delete = decoded.on_delete;
}
