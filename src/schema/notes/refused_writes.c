/*-------------------------------------------------------------------------
 *
 * refused_writes.c
 *	  Sending the writes that a branch has recorded as refused, once it has the right to.
 *
 * schema/ddl/attached_writes.c records these if a new parent has no access yet.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "node/catalog/history.h"
#include "node/catalog/losses.h"
#include "node/catalog/terms.h"
#include "node/sql/try_catch.h"
#include "schema/notes/own_deletes.h"
#include "schema/notes/refused_writes.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/loss/rowjson.h"
#include "storage/rows/relog.h"
#include "storage/rows/rowscan.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* If the key of one of these losses fits a row's image, retract that loss and return true. */
static bool
retract_loss(CvgRefusedWrites *writes, Oid rootid, CvgSlice image)
{
	Relation	root = table_open(rootid, NoLock);
	CvgRel	   *rel = cvg_rel(root);
	Datum		values = cvg_image_json(root, rel, image, cvg_image_definition(rel, image));

	table_close(root, NoLock);
	foreach_ptr(CvgColumnText, loss, values != (Datum) 0 ? writes->losses : NIL)
	{
		Datum		key = DirectFunctionCall1(jsonb_in, CStringGetDatum(loss[1]));

		if (!DatumGetBool(DirectFunctionCall2(jsonb_contains, values, key)))
			continue;
		cvg_loss_retract(pg_strtoint64(loss[0]));
		writes->losses = list_delete_ptr(writes->losses, loss);
		return true;
	}
	return false;
}

/*
 * At a branch that has got the right to write the table whose OID is at "arg", send the writes that
 * it had to record for lack of that, if it still has their rows.  We scan for these, since the key
 * may have changed.  A CvgAttemptFn.
 */
static void
send_refused_writes(void *arg)
{
	Oid			relid = *(Oid *) arg;
	HTAB	   *refused = cvg_refused_writes(relid);
	List	   *keys = NIL;
	List	   *deletes = NIL;
	Snapshot	snapshot;
	CvgRowScan *scan;
	CvgScannedRow *row;
	int			nest;

	if (refused == NULL)
		return;
	cvg_tombstones_write();
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	nest = cvg_codec_enter();
	scan = cvg_row_scan_begin(list_make1_oid(relid), snapshot, CVG_ALL_ROWS, NULL, NULL);
	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		CvgStamp	at = cvg_rowstate_last_write(row->state).stamp;
		CvgRefusedWrites *writes = hash_search(refused, &at, HASH_FIND, NULL);
		const CvgDescriptor *desc = row->info->desc;
		CvgShelved *kept;
		CvgRule		rule;

		if (writes == NULL)
			continue;
		rule = cvg_branch_rule(cvg_db()->node_name, desc);
		kept = palloc_object(CvgShelved);
		*kept = (CvgShelved) {.key = cvg_slice_copy(cvg_row_scan_key(scan)),
			.state = cvg_slice_copy(row->state),.image = cvg_slice_copy(cvg_row_scan_image(scan))};
		if (cvg_gate_test(&rule, CVG_OP_INSERT, kept->key, kept->state, desc->on_delete) !=
			CVG_NO_OFFENCE || desc->nkeys == 0 || !retract_loss(writes, relid, kept->image))
			continue;
		if (row->location == CVG_ROW_TOMBSTONE)
			deletes = lappend(deletes, kept);
		else
			keys = lappend(keys, &kept->key);
	}
	cvg_codec_leave(nest);
	UnregisterSnapshot(snapshot);
	CommandCounterIncrement();
	cvg_relog_rows(relid, keys);

	/* a tombstone that is only logged again may be stable by now, and would be ignored */
	cvg_own_deletes_repeat(relid, deletes);
}

void
cvg_send_refused_writes(const CvgNote *note)
{
	Oid			relid = cvg_own_branch() == NULL ? InvalidOid :
		cvg_history_oid(cvg_slice_cstring(note->schema),
						cvg_numbered_name(cvg_slice_cstring(note->table), (int) note->number));

	if (OidIsValid(relid) && cvg_branches_write(relid))
		cvg_rethrow_if_canceled(cvg_attempt(send_refused_writes, &relid));
}
