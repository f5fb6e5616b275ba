/*-------------------------------------------------------------------------
 *
 * truncated_rows.c
 *	  The rows that this transaction has truncated, in case it puts them back (put_back.c).
 *
 * A tombstone has the values of its row, but not the state that the row had before, nor the place
 * of its delete among the transaction's changes.  These are kept here, in the order of the deletes'
 * stamps.  Rows without a key are also in a hash table of their values, which is built when it is
 * first needed.  All of that is in scratch arrays, so memory is bounded.
 *
 * Savepoints.  Nothing is done when one is rolled back.  The rows of a TRUNCATE that was undone
 * stay here, but no tombstone has their stamps.  What happens to a row later is recorded with the
 * id of the subtransaction, and counts as long as that is part of the current transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "miscadmin.h"
#include "node/backend/scratch.h"
#include "replication/capture/truncated_rows.h"
#include "steps.h"
#include "storage/log/xactlog.h"
#include "storage/table/waiting_rows.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"

/* The scratch arrays, which share what a transaction may use for its tombstones. */
#define NARRAYS		4

typedef struct Stored
{
	CvgStamp	stamp;
	int64		change;			/* the number of its delete in the transaction */
	int64		state_at;		/* in "states" */
	uint32		state_len;
	TransactionId put_back_by;

	/* only for a row without a key */
	bool		unclaimed;
	uint64		hash;
	int64		next;			/* in its bucket: 1 + number, or 0 */
} Stored;

/* Rows are this far apart, so that an error cannot leave one half written. */
#define STORED_SIZE		64

StaticAssertDecl(sizeof(Stored) <= STORED_SIZE, "a truncated row fits its place");

typedef struct Claim
{
	int64		number;
	TransactionId by;
} Claim;

static struct
{
	MemoryContext mcxt;			/* all is in there; child of TopTransactionContext */
	MemoryContextCallback forget;
	HTAB	   *tables;
	CvgScratch *rows;			/* of Stored */
	int64		nrows;
	int64		nfinal;			/* the first so many cannot be put back any more */
	int64		last_found;
	bool		any_put_back;
	CvgScratch *states;
	int64		state_bytes;

	/* rows without a key */
	int64		nkeyless;
	CvgScratch *buckets;		/* of int64, like Stored.next */
	int64		nbuckets;		/* 0: they have to be built */
	int64		nlinked;		/* the first so many rows are in them, if they are unclaimed */
	CvgScratch *claims;			/* of Claim, oldest first */
	int64		nclaims;
}			own;

bool		cvg_rows_truncated = false;
bool		cvg_old_states_offered = false;

static void
forget(void *arg)
{
	memset(&own, 0, sizeof(own));
	cvg_rows_truncated = cvg_old_states_offered = false;
}

static CvgScratch *
new_array(void)
{
	return cvg_scratch_create(own.mcxt, cvg_waiting_memory() / NARRAYS);
}

static void
begin(void)
{
	if (own.mcxt != NULL)
		MemoryContextDelete(own.mcxt);	/* an error has interrupted this function */
	own.mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge truncated rows",
									 ALLOCSET_SMALL_SIZES);
	own.forget.func = forget;
	MemoryContextRegisterResetCallback(own.mcxt, &own.forget);
	own.tables = CVG_HASH_CREATE("pg_converge truncated tables", Oid, Oid, own.mcxt);
	own.rows = new_array();
	own.states = new_array();
	own.buckets = new_array();
	own.claims = new_array();
	own.last_found = -1;
	cvg_rows_truncated = true;
}

static Stored
read_row(int64 number)
{
	Stored		stored;

	cvg_scratch_read(own.rows, number * STORED_SIZE, &stored, sizeof(stored));
	return stored;
}

static void
write_row(int64 number, const Stored *stored)
{
	cvg_scratch_write(own.rows, number * STORED_SIZE, stored, sizeof(*stored));
}

static CvgTruncatedRow
describe_row(int64 number, const Stored *stored)
{
	void	   *state = palloc(stored->state_len);

	cvg_scratch_read(own.states, stored->state_at, state, stored->state_len);
	return (CvgTruncatedRow) {number, stored->stamp, cvg_slice(state, stored->state_len),
							  number < own.nfinal};
}

void
cvg_truncated_add(Oid rootid, CvgStamp stamp, CvgSlice state, const uint64 *hash)
{
	Stored		stored;

	if (!cvg_rows_truncated)
		begin();
	(void) hash_search(own.tables, &rootid, HASH_ENTER, NULL);
	memset(&stored, 0, sizeof(stored));
	stored.stamp = stamp;
	stored.change = cvg_xactlog_changes() - 1;
	stored.state_at = own.state_bytes;
	stored.state_len = state.len;
	stored.unclaimed = hash != NULL;
	stored.hash = hash != NULL ? *hash : 0;
	cvg_scratch_write(own.states, own.state_bytes, state.data, state.len);
	write_row(own.nrows, &stored);
	own.state_bytes += state.len;
	own.nkeyless += hash != NULL ? 1 : 0;
	own.nrows++;
}

bool
cvg_truncated_has(Oid rootid)
{
	return cvg_rows_truncated && hash_search(own.tables, &rootid, HASH_FIND, NULL) != NULL;
}

bool
cvg_truncated_find(CvgStamp stamp, CvgTruncatedRow *row)
{
	int64		low = 0;
	int64		high = own.nrows - 1;

	/* rows mostly come back in the order in which they went */
	for (int64 i = Min(own.last_found + 1, high); low <= high; i = low + (high - low) / 2)
	{
		Stored		stored = read_row(i);

		if (stored.stamp == stamp)
		{
			own.last_found = i;
			*row = describe_row(i, &stored);
			return true;
		}
		if (stored.stamp < stamp)
			low = i + 1;
		else
			high = i - 1;
	}
	return false;
}

void
cvg_truncated_cancel(const CvgTruncatedRow *row)
{
	Stored		stored = read_row(row->number);

	stored.put_back_by = GetCurrentTransactionId();
	write_row(row->number, &stored);
	own.any_put_back = true;
	cvg_xactlog_hold_back();
}

void
cvg_truncated_make_final(void)
{
	own.nfinal = own.nrows;
}

/* ----------------------------------------------------------------
 *		Rows without a key
 * ----------------------------------------------------------------
 */

static int64
bucket_offset(uint64 hash, int64 nbuckets)
{
	return (int64) (hash % nbuckets * sizeof(int64));
}

static void
link_row(int64 number, Stored *stored, int64 nbuckets)
{
	int64		bucket = bucket_offset(stored->hash, nbuckets);
	int64		link = number + 1;

	cvg_scratch_read(own.buckets, bucket, &stored->next, sizeof(int64));
	write_row(number, stored);
	cvg_scratch_write(own.buckets, bucket, &link, sizeof(int64));
}

/*
 * Put the rows into their buckets that were truncated since the last call, and those whose claims
 * were rolled back.  If that fails, the next call builds the buckets anew.
 */
static void
update_buckets(void)
{
	int64		nbuckets = own.nbuckets;

	own.nbuckets = 0;
	if (nbuckets < own.nkeyless)
	{
		CvgScratch *empty = new_array();

		cvg_scratch_free(own.buckets);
		own.buckets = empty;
		own.nlinked = own.nfinal;
		nbuckets = 2 * own.nkeyless;
	}
	for (; own.nlinked < own.nrows; own.nlinked++)
	{
		Stored		stored = read_row(own.nlinked);

		CHECK_FOR_INTERRUPTS();
		if (stored.unclaimed)
			link_row(own.nlinked, &stored, nbuckets);
	}
	for (; own.nclaims > 0; own.nclaims--)
	{
		Claim		claim;
		Stored		stored;

		CHECK_FOR_INTERRUPTS();
		cvg_scratch_read(own.claims, (own.nclaims - 1) * sizeof(Claim), &claim, sizeof(Claim));
		if (TransactionIdIsCurrentTransactionId(claim.by))
			break;
		stored = read_row(claim.number);
		if (stored.unclaimed)
			continue;			/* the claim itself has failed */
		stored.unclaimed = true;
		link_row(claim.number, &stored, nbuckets);
	}
	own.nbuckets = nbuckets;
}

/* Take a row out of its bucket, where it follows the row "previous", or is first if that is -1. */
static void
claim_row(int64 number, Stored *stored, int64 previous)
{
	int64		nbuckets = own.nbuckets;
	Claim		claim;

	memset(&claim, 0, sizeof(claim));
	claim.number = number;
	claim.by = GetCurrentTransactionId();
	cvg_scratch_write(own.claims, own.nclaims * sizeof(Claim), &claim, sizeof(Claim));
	own.nclaims++;
	own.nbuckets = 0;			/* in case of an error */
	stored->unclaimed = false;
	write_row(number, stored);
	if (previous < 0)
		cvg_scratch_write(own.buckets, bucket_offset(stored->hash, nbuckets), &stored->next,
						  sizeof(int64));
	else
		cvg_scratch_write(own.rows, previous * STORED_SIZE + offsetof(Stored, next), &stored->next,
						  sizeof(int64));
	own.nbuckets = nbuckets;
}

bool
cvg_truncated_claim(uint64 hash, CvgTruncatedRow *row)
{
	int64		previous = -1;
	int64		link;

	if (own.nkeyless == 0)
		return false;
	update_buckets();
	cvg_scratch_read(own.buckets, bucket_offset(hash, own.nbuckets), &link, sizeof(int64));
	while (link != 0)
	{
		Stored		stored = read_row(link - 1);

		CHECK_FOR_INTERRUPTS();
		if (stored.hash == hash)
		{
			claim_row(link - 1, &stored, previous);
			*row = describe_row(link - 1, &stored);
			return true;
		}
		previous = link - 1;
		link = stored.next;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		The end of the transaction
 * ----------------------------------------------------------------
 */

/* A CvgNextChangeFn: the delete of the next row that was put back, from the row *arg on. */
static int64
next_cancelled(void *arg)
{
	int64	   *number = arg;

	while (*number < own.nrows)
	{
		Stored		stored = read_row((*number)++);

		CHECK_FOR_INTERRUPTS();
		if (TransactionIdIsCurrentTransactionId(stored.put_back_by))
			return stored.change;
	}
	return -1;
}

/* Forget the truncated rows, and close their files. */
void
cvg_truncated_before_prepare(void)
{
	if (!cvg_rows_truncated)
		return;
	cvg_scratch_free(own.rows);
	cvg_scratch_free(own.states);
	cvg_scratch_free(own.buckets);
	cvg_scratch_free(own.claims);
	MemoryContextDelete(own.mcxt);
}

/* Take the deletes of the rows that were put back out of the changes, and then forget all rows. */
void
cvg_truncated_before_commit(void)
{
	int64		number = 0;

	if (likely(!cvg_rows_truncated))
		return;
	if (own.any_put_back)
		cvg_xactlog_omit(next_cancelled, &number);
	cvg_truncated_before_prepare();
}
