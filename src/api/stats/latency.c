/*-------------------------------------------------------------------------
 *
 * latency.c
 *	  SQL functions for how long changes take to reach other nodes: measurements and estimates.
 *
 * The measurements are histograms in shared memory (node/shmem/latency_stats.h).  Each origin has
 * one for the time from its commit to the commit here.  The histogram "everywhere" is for the time
 * from a commit here until all nodes have confirmed it.  CvgFigures holds them all.  figures.sql
 * declares the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "catalog/pg_type.h"
#include "node/backend/result_rows.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "storage/log/attach.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

/* Add the result row of converge.stat_get_convergence() for one histogram. */
static void
put_histogram(FunctionCallInfo fcinfo, const char *name, const CvgHistogram *h)
{
	Datum		buckets[CVG_HISTOGRAM_BUCKETS];
	ArrayType  *array;

	for (int i = 0; i < CVG_HISTOGRAM_BUCKETS; i++)
		buckets[i] = Int64GetDatum(h->buckets[i]);
	array = construct_array(buckets, CVG_HISTOGRAM_BUCKETS, INT8OID, sizeof(int64), true,
							TYPALIGN_DOUBLE);
	cvg_put_row(fcinfo, cvg_col(CStringGetTextDatum(name)), cvg_col_int8(h->n),
				cvg_col_quantiles(h), cvg_col_ms((double) h->max, h->n),
				cvg_col(PointerGetDatum(array)));
}

/* Does a current member write under this replica id? */
static bool
is_current_replica_id(const CvgMemberSlot *members, int nmembers, const char *replica_id)
{
	for (int i = 0; i < nmembers; i++)
	{
		if (cvg_member_has_data(&members[i]) && strcmp(members[i].replica_id, replica_id) == 0)
			return true;
	}
	return false;
}

/*
 * converge.stat_get_convergence(): list the histogram of each origin that has measurements or
 * belongs to a current member, and the histogram "everywhere".
 */
CVG_FUNCTION(stat_get_convergence)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	CvgOriginSlot *origins;
	CvgMemberSlot *members;
	CvgFigures *figures;
	int			norigins;
	int			nmembers;

	if (db == NULL)
		return (Datum) 0;
	origins = palloc(sizeof(CvgOriginSlot) * CVG_MAX_ORIGINS);
	figures = palloc(sizeof(CvgFigures));
	norigins = cvg_origins_copy(db, origins);
	members = cvg_members_get(db, &nmembers);
	LWLockAcquire(&db->lock, LW_SHARED);
	memcpy(figures, cvg_figures(db), sizeof(CvgFigures));
	LWLockRelease(&db->lock);
	for (int i = 0; i < norigins; i++)
	{
		if (figures->here[i].n > 0 ||
			is_current_replica_id(members, nmembers, origins[i].replica_id))
			put_histogram(fcinfo, origins[i].replica_id, &figures->here[i]);
	}
	put_histogram(fcinfo, "everywhere", &figures->everywhere);
	pfree(origins);
	pfree(members);
	pfree(figures);
	return (Datum) 0;
}

/*
 * converge.stat_reset(): reset the histograms, the statistics of consistency levels, and the
 * counters of the peers.
 */
CVG_FUNCTION(stat_reset)
{
	CvgDb	   *db = cvg_db();

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_figures_reset(db);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot *p = &cvg_db_peers(db)->slots[i];

		p->entries = p->rows = p->bytes = p->transactions = 0;
		p->conflicts = p->fetches = p->retries = p->errors = 0;
	}
	LWLockRelease(&db->lock);
	PG_RETURN_VOID();
}

/*
 * converge.staleness_probability(after): return the fraction of remote transactions that took
 * longer than "after" to be committed here; null if none was measured.
 */
CVG_FUNCTION(staleness_probability)
{
	int64		after = cvg_interval_us(PG_GETARG_INTERVAL_P(0));
	CvgDb	   *db = cvg_db();
	CvgFigures *f = cvg_figures(db);
	CvgHistogram all = {0};

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		cvg_histogram_join(&all, &f->here[i]);
	LWLockRelease(&db->lock);
	if (all.n == 0)
		PG_RETURN_NULL();
	PG_RETURN_FLOAT8(after < 0 ? 1 : cvg_histogram_above(&all, (double) after));
}

/* ----------------------------------------------------------------
 *		What to expect
 * ----------------------------------------------------------------
 */

/*
 * Estimate the rounds until each of n nodes has everyone's writes, when each pulls from f random
 * others in a round.  That is about the hops with a fan-out of f (docs/development/scale.md).  The
 * three terms are the rounds until someone picks the unluckiest writer, until most nodes have its
 * write (f + 1 times as many each round), and until the last node picks one of those.
 */
static double
random_rounds(int n, int f)
{
	double		ln = log(n);
	double		growth = log(f + 1);

	Assert(n > 1 && f > 0);
	return ceil(ln / f + ln / growth + log(2 * ln) / growth);
}

/*
 * Return the number of rounds, each one hop, until a change has reached all of n nodes.  ERROR if
 * the topology is needed and is not recognized.
 */
static double
rounds_for_topology(int n, const char *topology)
{
	int			half = n / 2;
	int			fanout = 0;
	int			end = 0;

	if (n == 1)
		return 0;
	if (strcmp(topology, "mesh") == 0 || n == 2)
		return 1;
	if (strcmp(topology, "star") == 0)
		return 2;
	if (strcmp(topology, "ring") == 0)
		return half;
	if (strcmp(topology, "chain") == 0)
		return n - 1;
	if (sscanf(topology, "random %d%n", &fanout, &end) == 1 && topology[end] == '\0' && fanout > 0)
		return fanout >= n - 1 ? 1 : random_rounds(n, fanout);
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("unrecognized topology \"%s\"", topology),
			 errhint("Valid topologies are \"mesh\", \"star\", \"ring\", \"chain\", "
					 "and \"random N\", in which each node pulls from N others at a time.")));
}

/*
 * converge.estimate_convergence(nodes, topology, rtt, apply): return the number of rounds times the
 * time of one, which is a round trip and the time to apply.
 */
CVG_FUNCTION(estimate_convergence)
{
	int32		nodes = PG_GETARG_INT32(0);
	char	   *topology = text_to_cstring(PG_GETARG_TEXT_PP(1));
	Datum		round;

	if (nodes < 1)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("number of nodes must be at least 1, not %d", nodes)));
	round = DirectFunctionCall2(interval_pl, PG_GETARG_DATUM(2), PG_GETARG_DATUM(3));
	PG_RETURN_DATUM(DirectFunctionCall2(interval_mul, round,
										Float8GetDatum(rounds_for_topology(nodes, topology))));
}
