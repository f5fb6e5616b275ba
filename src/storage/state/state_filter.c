/*-------------------------------------------------------------------------
 *
 * state_filter.c
 *	  Knowing which keys have no row in converge.states, without searching it.
 *
 * The states of most rows are in packs instead, and most inserted keys are new.  A filter in shared
 * memory (key_filter.c) spares their writers the search of converge.states.  It is a bitmap that a
 * background worker *builds* by reading the table, and that writers keep up to date.  A wrong
 * answer would make a writer build on an older state, so each way in which a row gets into that
 * table is covered:
 *
 *  - state_singles.c adds the key whenever it makes an index entry: for an insert, for an update
 *    that is not HOT, and for a new hash.  That serves local writes, apply, rows copied from
 *    another node, and a table that gets another key alike.  A HOT update stays in its block, where
 *    a build finds it;
 *  - a statement that writes to the table, as in the restore of a dump, has the filter built again
 *    (cvg_states_written_by_sql());
 *  - WAL replay ends before the first build.  A build reads the rows of prepared transactions, too.
 *
 * Deletes, rollbacks and the packer only leave bits that are no longer needed.  A build leaves out
 * a row only if its delete has committed, so the pack that has replaced it is visible by then.
 *
 * States are also written in databases that have no slot in shared memory, such as one that is
 * being restored.  A writer looks for the slot after it has stored the row.  If there is none, the
 * build begins later, and reads that row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/state/key_filter.h"
#include "storage/state/state_filter.h"

/* Return the slot of this database, or NULL.  It is looked up after all earlier stores. */
static inline CvgDb *
my_slot(void)
{
	pg_memory_barrier();
	return cvg_db_peek();
}

/* Add the key of a row that has just been stored in converge.states. */
void
cvg_state_filter_add(Oid relid, int64 keyhash)
{
	CvgDb	   *db = my_slot();

	if (db != NULL)
		cvg_key_filter_add(db, CVG_FILTER_SINGLES, relid, keyhash);
}

/* Is it certain that converge.states has no row for this key, committed or of this transaction? */
bool
cvg_state_filter_excludes(Oid relid, int64 keyhash)
{
	CvgDb	   *db = my_slot();

	return db != NULL && cvg_key_filter_excludes(db, CVG_FILTER_SINGLES, relid, keyhash);
}

/* Count a search of converge.states that the filter did not spare, and that has found nothing. */
void
cvg_state_filter_missed(void)
{
	CvgDb	   *db = my_slot();

	if (db != NULL)
		cvg_key_filter_missed(db, CVG_FILTER_SINGLES);
}

/* Return a number that changes before the filter forgets any key. */
uint64
cvg_state_filter_version(void)
{
	CvgDb	   *db = my_slot();

	return db != NULL ? cvg_key_filter_version(db, CVG_FILTER_SINGLES) : 0;
}

/* Have the filter built again, after rows were stored whose keys have not been added. */
void
cvg_state_filter_distrust(void)
{
	CvgDb	   *db = my_slot();

	if (db != NULL)
		cvg_key_filter_distrust(db, CVG_FILTER_SINGLES);
}
