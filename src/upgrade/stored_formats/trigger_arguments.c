/*-------------------------------------------------------------------------
 *
 * trigger_arguments.c
 *	  Bringing the capture triggers of 0.2.0 up to date, for ALTER EXTENSION UPDATE.
 *
 * Each replicated table has a trigger that captures its changes.  If the table's replication key,
 * the unique index that identifies its rows on all nodes, is not its primary key, the trigger's
 * arguments name the key's columns.  A table that is restored from a dump needs them to find the
 * metadata of its rows (replication/capture/restored_tables.c).  The triggers that 0.2.0 has
 * created lack these arguments, so an update script asks for this conversion (conversions.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "storage/lmgr.h"
#include "upgrade/stored_formats/conversions.h"

/*
 * Add the names of the key's columns to each capture trigger that needs them and has no arguments.
 * Only the tables whose trigger changes are locked against writers.
 */
void
cvg_name_key_columns(void)
{
	foreach_oid(relid, cvg_registered_tables())
	{
		Relation	rel = try_relation_open(relid, AccessShareLock);
		const Trigger *capture;
		CvgRegistration reg;
		bool		outdated;

		if (rel == NULL)
			continue;

		/*
		 * A table without a key has a "birth index" on our row identities, and so has no columns to
		 * name.
		 */
		capture = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_CAPTURE);
		outdated = capture != NULL && capture->tgnargs == 0 && cvg_registration_find(relid, &reg) &&
			reg.key_index != cvg_primary_key(rel) && !cvg_is_birth_index(reg.key_index);
		relation_close(rel, NoLock);
		if (outdated)
		{
			LockRelationOid(relid, ShareRowExclusiveLock);
			cvg_key_columns_changed(relid);
		}
	}
}
