/*-------------------------------------------------------------------------
 *
 * votes.c
 *	  The tables behind decisions by majority: converge.votes, converge.bids and converge.guards.
 *
 * The exported functions are described in votes.h.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.  cvg_foreach_row() scans one of our tables without SPI: the rows about the
 * given relation, or all for InvalidOid.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_collation.h"
#include "node/catalog/meta.h"
#include "node/catalog/votes.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"

/* Columns of converge.votes. */
enum
{
	VOTES_NAME = 1,
	VOTES_VOTE
};

/*
 * Return the encoded vote with this name, or an empty slice.  Voting calls this several times for
 * each request, so it avoids SPI.
 */
static CvgSlice
get_vote(void *arg, const char *name)
{
	ScanKeyData key;

	ScanKeyEntryInitialize(&key, 0, VOTES_NAME, BTEqualStrategyNumber, InvalidOid,
						   DEFAULT_COLLATION_OID, F_TEXTEQ, CStringGetTextDatum(name));
	return cvg_rows_lookup(CVG_T_VOTES, &key, VOTES_VOTE);
}

/* Insert or replace the vote with this name. */
static void
put_vote(void *arg, const char *name, CvgSlice vote)
{
	(void) cvg_sql("INSERT INTO converge.votes AS v (name, vote) VALUES ($1, $2) "
				   "ON CONFLICT (name) DO UPDATE SET vote = excluded.vote", "sy", name, &vote);
}

/* Delete all votes and bids. */
static void
clear_votes(void *arg)
{
	(void) cvg_sql("DELETE FROM converge.votes", "");
	(void) cvg_sql("DELETE FROM converge.bids", "");
}

/* Set *names to a palloc'ed array of the names of all votes on leases, and return its length. */
static int
list_lease_names(void *arg, char (**names)[CVG_MAX_VOTE_NAME + 1])
{
	/* the name of a vote on a lease begins with this character */
	char		letter[] = {CVG_VOTE_LEASE, '\0'};
	uint64		n = cvg_sql("SELECT name FROM converge.votes "
							"WHERE pg_catalog.starts_with(name, $1)", "s", letter);

	*names = palloc_extended(Max(n, 1) * sizeof(**names), MCXT_ALLOC_HUGE);
	for (uint64 i = 0; i < n; i++)
		strlcpy((*names)[i], cvg_sql_text(i, 1), sizeof(**names));
	return (int) n;
}

void
cvg_votes_lock(void)
{
	(void) cvg_lock(CVG_LOCK_VOTES, 0, true);
}

/* ----------------------------------------------------------------
 *		Bids
 * ----------------------------------------------------------------
 */

/* Columns of converge.bids. */
enum
{
	BIDS_PLACE = 1,
	BIDS_STAMP,
	BIDS_REPLICA_ID
};

/* Append the stored bids for a place to an array of n bids, and return its new length. */
static int
find_bids(uint64 place, CvgBid **bids, int n)
{
	ScanKeyData key;
	CvgRows		rows;

	ScanKeyInit(&key, BIDS_PLACE, BTEqualStrategyNumber, F_INT8EQ, Int64GetDatum((int64) place));
	cvg_rows_scan(&rows, CVG_T_BIDS, NULL, 1, &key, AccessShareLock);
	while (cvg_rows_next(&rows))
	{
		*bids = cvg_grow(*bids, n, sizeof(CvgBid));
		(*bids)[n] = (CvgBid) {place, DatumGetInt64(cvg_rows_get(&rows, BIDS_STAMP))};
		text_to_cstring_buffer(DatumGetTextPP(cvg_rows_get(&rows, BIDS_REPLICA_ID)),
							   (*bids)[n++].replica_id, CVG_MAX_REPLICA_ID + 1);
	}
	cvg_rows_end(&rows);
	return n;
}

/*
 * Insert those of n bids that are not stored yet.  The caller holds cvg_votes_lock(), so nobody
 * inserts the same bid concurrently.
 */
static void
put_bids(void *arg, const CvgBid *bids, int n)
{
	for (int i = 0; i < n; i++)
	{
		CvgBid	   *found = NULL;
		int			nfound = find_bids(bids[i].place, &found, 0);

		if (!cvg_bids_have(found, nfound, &bids[i]))
			cvg_rows_add(CVG_T_BIDS,
						 CVG_ROW(Int64GetDatum((int64) bids[i].place), Int64GetDatum(bids[i].stamp),
								 CStringGetTextDatum(bids[i].replica_id)));
	}
}

/*
 * Copy the n rows (place, stamp, replica_id) of the latest SPI result into a palloc'ed array of
 * bids, and return n.
 */
static int
take_result(uint64 n, CvgBid **found)
{
	*found = palloc_extended(Max(n, 1) * sizeof(CvgBid), MCXT_ALLOC_HUGE);
	for (uint64 i = 0; i < n; i++)
	{
		(*found)[i].place = (uint64) cvg_sql_int64(i, 1);
		(*found)[i].stamp = cvg_sql_int64(i, 2);
		strlcpy((*found)[i].replica_id, cvg_sql_text(i, 3), sizeof((*found)->replica_id));
	}
	return (int) n;
}

/*
 * Set *found to an array of the stored bids for the same places as the n wanted bids, and return
 * its length.  If n is 0, all bids are returned, ordered by replica id.
 */
static int
get_bids(void *arg, const CvgBid *wanted, int n, CvgBid **found)
{
	int			nfound = 0;

	if (n == 0)
		return take_result(cvg_sql("SELECT place, stamp, replica_id FROM converge.bids "
								   "ORDER BY replica_id", ""), found);
	*found = NULL;
	for (int i = 0; i < n; i++)
		nfound = find_bids(wanted[i].place, found, nfound);
	return nfound;
}

CvgVoteStore
cvg_votes(void)
{
	return (CvgVoteStore) {NULL, get_vote, put_vote, clear_votes, list_lease_names,
						  put_bids, get_bids};
}

void
cvg_bids_drop(const char *replica_id, CvgStamp upto)
{
	(void) cvg_sql("DELETE FROM converge.bids WHERE replica_id = $1 AND stamp <= $2", "sl",
				   replica_id, upto);
}

int
cvg_bids_oldest(CvgBid **oldest)
{
	return take_result(cvg_sql("SELECT 0::pg_catalog.int8, pg_catalog.min(stamp), replica_id "
							   "FROM converge.bids GROUP BY replica_id", ""), oldest);
}

/* ----------------------------------------------------------------
 *		Guarded indexes
 * ----------------------------------------------------------------
 */

/* Columns of converge.guards. */
enum
{
	GUARDS_TABLE_NAME = 1,
	GUARDS_INDEX_NAME,
	GUARDS_DEFINITION
};

bool
cvg_guards_exist(void)
{
	return cvg_rows_any(CVG_T_GUARDS, InvalidOid);
}

List *
cvg_guard_rows(const char *table)
{
	List	   *found = NIL;

	/* there are few rows, so a scan is faster than the index */
	cvg_foreach_row(rows, CVG_T_GUARDS, InvalidOid, AccessShareLock)
	{
		CvgGuardRow *row = palloc(sizeof(CvgGuardRow));

		row->table = TextDatumGetCString(cvg_rows_get(&rows, GUARDS_TABLE_NAME));
		row->index = TextDatumGetCString(cvg_rows_get(&rows, GUARDS_INDEX_NAME));
		row->definition = TextDatumGetCString(cvg_rows_get(&rows, GUARDS_DEFINITION));
		if (table == NULL || strcmp(row->table, table) == 0)
			found = lappend(found, row);
	}
	return found;
}

bool
cvg_guard_find(const char *index, CvgGuardRow *row, Oid *relid)
{
	RangeVar   *wanted = makeRangeVarFromNameList(cvg_name_list(index));
	char	   *schema = wanted->schemaname != NULL ?
		wanted->schemaname :
		get_namespace_name(get_rel_namespace(RelnameGetRelid(wanted->relname)));

	foreach_ptr(CvgGuardRow, guard, cvg_guard_rows(NULL))
	{
		RangeVar   *table = makeRangeVarFromNameList(cvg_name_list(guard->table));

		*row = *guard;
		if (strcmp(row->index, wanted->relname) == 0 && schema != NULL &&
			strcmp(schema, table->schemaname) == 0)
		{
			*relid = RangeVarGetRelid(table, NoLock, true);
			return true;
		}
	}
	return false;
}

void
cvg_guard_add(const char *table, const char *index, const char *definition)
{
	(void) cvg_sql("INSERT INTO converge.guards AS g (table_name, index_name, definition) "
				   "VALUES ($1, $2, $3) ON CONFLICT (table_name, index_name) DO UPDATE "
				   "SET definition = excluded.definition WHERE g.definition <> excluded.definition",
				   "sss", table, index, definition);
}

void
cvg_guard_remove(const CvgGuardRow *row)
{
	(void) cvg_trusted_sql("DELETE FROM converge.guards WHERE table_name = $1 AND index_name = $2",
						   "ss", row->table, row->index);
}

Oid
cvg_guards_oid(void)
{
	return cvg_table_oid(CVG_T_GUARDS);
}
