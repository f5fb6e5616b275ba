/*-------------------------------------------------------------------------
 *
 * deleters.c
 *	  Counting the transactions that write tombstones, so that others can skip searches.
 *
 * A *tombstone* records a deleted row, and every insert has to look for one of its key, often
 * twice.  These counters in shared memory tell a transaction whether anybody can have written a
 * tombstone since it last looked.  tombstone.h declares the functions.
 *
 * A transaction is counted from before its first tombstone until its end is visible.  The low 32
 * bits of a counter are the transactions that are running, the high 32 bits those that have ended.
 * A table is *calm* while no other transaction is running.  If its counter shows that and has not
 * changed, earlier findings about its tombstones still hold.
 *
 * Tables are spread over several counters, so that a queue that is emptied all day seldom slows
 * down the load of another table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/hashfn.h"
#include "steps.h"
#include "storage/tombstone/tombstone.h"

/* Added to a counter: one fewer is running, and one more has ended. */
#define ENDED	((UINT64CONST(1) << 32) - 1)

#define CVG_DELETER_COUNTERS	64

StaticAssertDecl(CVG_DELETER_COUNTERS <= 64, "each counter has a bit");

/* The counters are never reset, since a transaction may still be counted in one. */
#define AREA_SIZE	(CVG_DELETER_COUNTERS * sizeof(pg_atomic_uint64))

static CvgDbArea area = {"pg_converge deleters", AREA_SIZE, AREA_SIZE};

/* The current transaction. */
static struct
{
	CvgDb	   *db;
	uint64		joined;			/* a bit for each counter that includes this transaction */
	uint64		looked;			/* a bit for each valid element of seen[] */
	uint64		seen[CVG_DELETER_COUNTERS];	/* each counter before our first search for a
											 * tombstone */
}			own;

/* Return the array of a database's counters. */
static inline pg_atomic_uint64 *
counters(CvgDb *db)
{
	return cvg_db_area(&area, db);
}

/* Return the index of a table's counter. */
static int
counter_of(Oid relid)
{
	return murmurhash32(relid) % CVG_DELETER_COUNTERS;
}

/* Return counter i.  Neither earlier nor later reads are moved across this one. */
static uint64
read_counter(CvgDb *db, int i)
{
	uint64		count;

	pg_memory_barrier();
	count = pg_atomic_read_u64(&counters(db)[i]);
	pg_read_barrier();
	return count;
}

/* Count this transaction, which is about to write a tombstone of the table, as running. */
void
cvg_deleters_join(CvgDb *db, Oid relid)
{
	int			i = counter_of(relid);

	if (own.joined >> i & 1)
		return;
	pg_atomic_fetch_add_u64(&counters(db)[i], 1);
	own.db = db;
	own.joined |= UINT64CONST(1) << i;
	cvg_arm(CVG_ON_ROWS);
}

/* May this transaction have written a tombstone of the table? */
bool
cvg_deleters_include_us(Oid relid)
{
	return own.joined != 0 && (own.joined >> counter_of(relid) & 1) != 0;
}

/*
 * Return 0 while another transaction is writing tombstones of the table.  Otherwise return a number
 * that stays the same until one does.
 */
uint64
cvg_deleters_calm(CvgDb *db, Oid relid)
{
	int			i = counter_of(relid);
	uint64		others = read_counter(db, i) - (own.joined >> i & 1);

	/* add 1, because 0 means "not calm" */
	return (uint32) others == 0 ? others + 1 : 0;
}

/* Is it certain that no other transaction has written a tombstone since "calm" was returned? */
bool
cvg_deleters_still_calm(CvgDb *db, Oid relid, uint64 calm)
{
	return calm != 0 && calm == cvg_deleters_calm(db, relid);
}

/* Remember the table's counter before this transaction first searches for one of its tombstones. */
void
cvg_deleters_note_look(CvgDb *db, Oid relid)
{
	int			i = counter_of(relid);

	if (own.looked >> i & 1)
		return;
	own.seen[i] = read_counter(db, i);
	own.looked |= UINT64CONST(1) << i;
	cvg_arm(CVG_ON_ROWS);
}

/*
 * May any transaction, including this one, have written a tombstone of the table since this
 * transaction first called cvg_deleters_note_look() for it?
 */
bool
cvg_deleters_since_look(CvgDb *db, Oid relid)
{
	int			i = counter_of(relid);
	uint64		now = read_counter(db, i);

	return !(own.looked >> i & 1) || now != own.seen[i] || (uint32) now != 0;
}

/* Count this transaction as ended, for each table in which it has deleted rows. */
void
cvg_deleters_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(own.joined != 0 || own.looked != 0);
	for (int i = 0; own.joined != 0; i++, own.joined >>= 1)
	{
		if (own.joined & 1)
			pg_atomic_fetch_add_u64(&counters(own.db)[i], ENDED);
	}
	own.looked = 0;
}

/* Request the shared memory; called while the library is preloaded. */
void
cvg_deleters_init(void)
{
	cvg_db_area_add(&area);
}
