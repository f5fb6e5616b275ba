/*-------------------------------------------------------------------------
 *
 * restored_guards.c
 *	  Keeping indexes globally unique in a group that is created from a dump.
 *
 * converge.unique_everywhere() has to ask all members, and needs voters.  The first node has nobody
 * to ask: once its writers have ended, its indexes contain every value that was taken.  The dump's
 * voters need not return, so this node takes their place until others are chosen.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/index.h"
#include "group/majority/vote.h"
#include "group/setup/restored_guards.h"
#include "group/setup/setup.h"
#include "node/catalog/replicated.h"
#include "node/catalog/restored_chain.h"
#include "node/catalog/votes.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/log/attach.h"
#include "storage/quarantine/guarded.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"

/* Guard the index whose OID "arg" points to.  A CvgAttemptFn. */
static void
guard_index(void *arg)
{
	Oid			index = *(Oid *) arg;
	char	   *table;
	char	   *definition = cvg_guarded_check(index, &table);
	CvgTrusted	caller = cvg_trusted_begin();

	cvg_guard_add(table, get_rel_name(index), definition);
	cvg_trusted_end(&caller);
}

void
cvg_restored_guards_adopt(void)
{
	List	   *indexes = cvg_restored_guards_take();
	List	   *locks = NIL;
	bool		has_guards = false;

	foreach_oid(index, indexes)
		locks = cvg_want_locks(locks, cvg_table_tree(IndexGetRelation(index, false), NoLock),
							   ShareRowExclusiveLock);
	if (locks != NIL)
		cvg_lock_politely(locks);
	foreach_oid(index, indexes)
	{
		/* the table may have been changed since the restore */
		ErrorData  *error = cvg_attempt(guard_index, &index);

		cvg_rethrow_if_canceled(error);
		has_guards |= error == NULL;
		if (error != NULL)
			ereport(WARNING,
					(errcode(error->sqlerrcode),
					 errmsg("could not make index \"%s\" globally unique again: %s",
							get_rel_name(index), error->message),
					 errhint("Correct that, and call converge.unique_everywhere().")));
	}
	if (has_guards && cvg_become_only_voter(cvg_db()))
		ereport(NOTICE,
				(errmsg("node \"%s\" is the only voter on globally unique values", cvg_node_name),
				 errhint("When the other nodes have joined, call converge.set_voters().")));
}
