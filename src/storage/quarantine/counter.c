/*-------------------------------------------------------------------------
 *
 * counter.c
 *	  Whether a database has quarantined rows, without a look at the table.
 *
 * "added" changes with every row that is quarantined, before that commits, and is never 0.
 * "none_at" is the value it had when the manager last found none.  After a start they differ until
 * the manager has looked.  Both are atomic, so no lock is needed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/quarantine/quarantine.h"

typedef struct Counter
{
	pg_atomic_uint64 added;
	pg_atomic_uint64 none_at;
} Counter;

static void
reset_counter(void *state)
{
	pg_atomic_init_u64(&((Counter *) state)->added, 1);
}

CvgDbArea	cvg_quarantine_area = {"pg_converge quarantine", sizeof(Counter), 0, reset_counter};

static inline Counter *
counter_of(CvgDb *db)
{
	return cvg_db_area(&cvg_quarantine_area, db);
}

void
cvg_quarantine_version_bump(CvgDb *db)
{
	pg_atomic_fetch_add_u64(&counter_of(db)->added, 1);
}

uint64
cvg_quarantine_version(CvgDb *db)
{
	return pg_atomic_read_u64(&counter_of(db)->added);
}

bool
cvg_quarantine_was_empty(CvgDb *db, uint64 version)
{
	return version == pg_atomic_read_u64(&counter_of(db)->none_at);
}

void
cvg_quarantine_found_empty(CvgDb *db, uint64 version)
{
	pg_atomic_write_u64(&counter_of(db)->none_at, version);
}
