/*-------------------------------------------------------------------------
 *
 * sql_objects.c
 *	  Which release the extension's SQL objects in this database are from.
 *
 * The exported functions are described in sql_objects.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/objectaddress.h"
#include "catalog/pg_extension.h"
#include "commands/extension.h"
#include "miscadmin.h"
#include "node/catalog/sql_objects.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"

/* The extension that the latest script of ours in this session has created, if it was that one. */
static Oid	being_created = InvalidOid;

void
cvg_script_begins(bool is_update)
{
	being_created = is_update ? InvalidOid : CurrentExtensionObject;
}

CvgSqlObjects
cvg_sql_objects(void)
{
	Oid			extension = get_extension_oid("pg_converge", true);
	CvgSqlObjects objects = {-1};
	Relation	rel;
	HeapTuple	tuple;
	bool		isnull;

	if (!OidIsValid(extension))
		return objects;
	rel = table_open(ExtensionRelationId, AccessShareLock);
	tuple = get_catalog_object_by_oid(rel, Anum_pg_extension_oid, extension);
	if (HeapTupleIsValid(tuple))
	{
		objects.release = cvg_release_parse(TextDatumGetCString(
			heap_getattr(tuple, Anum_pg_extension_extversion, RelationGetDescr(rel), &isnull)));
		if (TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data)))
			objects.changed_by = HeapTupleHeaderGetXmin(tuple->t_data);
		if (!(tuple->t_data->t_infomask & (HEAP_XMAX_INVALID | HEAP_XMAX_IS_MULTI)))
			objects.replaced_by = HeapTupleHeaderGetRawXmax(tuple->t_data);
	}
	table_close(rel, AccessShareLock);

	/* the server stores a version before it runs the script that leads there */
	if (creating_extension && CurrentExtensionObject == extension)
		objects.release = being_created == extension ? -1 : objects.release - 1;
	return objects;
}

bool
cvg_objects_are_outdated(void)
{
	int			release = IsBinaryUpgrade ? -1 : cvg_sql_objects().release;

	return release >= 0 && release < CVG_FLOOR;
}

void
cvg_await_update(void)
{
	TransactionId xid = cvg_sql_objects().replaced_by;

	if (TransactionIdIsValid(xid) && cvg_objects_are_outdated())
		XactLockTableWait(xid, NULL, NULL, XLTW_None);
}

void
cvg_check_objects(void)
{
	if (cvg_objects_are_outdated())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("extension \"pg_converge\" has not been updated in this database"),
				 errdetail("Its library is version %s, and needs SQL objects of version %s or "
						   "later.", CVG_VERSION, cvg_release_name(CVG_FLOOR)),
				 creating_extension ?
				 errhint("Disable the event triggers that write to replicated tables, and run "
						 "ALTER EXTENSION pg_converge UPDATE.") :
				 errhint("Run ALTER EXTENSION pg_converge UPDATE.")));
}
