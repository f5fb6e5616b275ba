/*-------------------------------------------------------------------------
 *
 * refreshes.c
 *	  Whether a REFRESH MATERIALIZED VIEW may be among the pending commands.
 *
 * The manager cannot see the row of a transaction that is still running.  So it vouches only for
 * the transactions that had ended before it looked.  The functions are described in refreshes.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/refreshes.h"

/* Counts of the transactions that queue refreshes. */
typedef struct Refreshes
{
	pg_atomic_uint32 begun;
	pg_atomic_uint32 ended;
	volatile uint32 done;		/* their refreshes have left the queue */
} Refreshes;

/* Count what an earlier run of the server may have left in the queue. */
static void
reset_refreshes(void *state)
{
	pg_atomic_init_u32(&((Refreshes *) state)->begun, 1);
	pg_atomic_init_u32(&((Refreshes *) state)->ended, 1);
}

CvgDbArea	cvg_refreshes_area = {"pg_converge refreshes", sizeof(Refreshes), 0, reset_refreshes};

/* Return the counts of a database. */
static Refreshes *
counts_of(const CvgDb *db)
{
	return cvg_db_area(&cvg_refreshes_area, db);
}

bool
cvg_may_be_refreshing(const CvgDb *db)
{
	return pg_atomic_read_u32(&counts_of(db)->begun) != counts_of(db)->done;
}

void
cvg_refreshes_queuing(CvgDb *db)
{
	(void) pg_atomic_fetch_add_u32(&counts_of(db)->begun, 1);
}

void
cvg_refreshes_queued(CvgDb *db)
{
	(void) pg_atomic_fetch_add_u32(&counts_of(db)->ended, 1);
}

uint32
cvg_refreshes_before_look(const CvgDb *db)
{
	return pg_atomic_read_u32(&counts_of(db)->ended);
}

void
cvg_refreshes_found_none(CvgDb *db, uint32 before_look)
{
	counts_of(db)->done = before_look;
}
