/*-------------------------------------------------------------------------
 *
 * counter.c
 *	  Knowing that a database has no quarantined rows, without reading converge.quarantine.
 *
 * A row that violates a constraint on this node is *quarantined*: it waits in converge.quarantine.
 * Most databases have no such rows, and writers want to know that cheaply.
 *
 * So shared memory has a version number, which grows with every row that is quarantined, before
 * that commits.  The manager (our housekeeping worker) now and then reads the table, and records
 * the version with which it found no rows.  While the two numbers are equal, there are none.  After
 * a start they differ until the manager has looked.  Both are atomic, so no lock is needed.
 * quarantine.h declares the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/quarantine/quarantine.h"

/* The shared state of one database. */
typedef struct Counter
{
	pg_atomic_uint64 added;		/* the version; never 0 */
	pg_atomic_uint64 none_at;	/* the version with which the table was last found empty */
} Counter;

/* Initialize a zeroed Counter, so that the two numbers differ. */
static void
reset_counter(void *state)
{
	pg_atomic_init_u64(&((Counter *) state)->added, 1);
}

CvgDbArea	cvg_quarantine_area = {"pg_converge quarantine", sizeof(Counter), 0, reset_counter};

/* Return the database's Counter. */
static inline Counter *
counter_of(CvgDb *db)
{
	return cvg_db_area(&cvg_quarantine_area, db);
}

/* Change the version.  Call this after inserting a quarantined row, and before the commit. */
void
cvg_quarantine_version_bump(CvgDb *db)
{
	pg_atomic_fetch_add_u64(&counter_of(db)->added, 1);
}

/* Return the current version, which is never 0. */
uint64
cvg_quarantine_version(CvgDb *db)
{
	return pg_atomic_read_u64(&counter_of(db)->added);
}

/* Has the manager found no quarantined rows with this version? */
bool
cvg_quarantine_was_empty(CvgDb *db, uint64 version)
{
	return version == pg_atomic_read_u64(&counter_of(db)->none_at);
}

/* Record that the manager has found no quarantined rows after it read this version. */
void
cvg_quarantine_found_empty(CvgDb *db, uint64 version)
{
	pg_atomic_write_u64(&counter_of(db)->none_at, version);
}
