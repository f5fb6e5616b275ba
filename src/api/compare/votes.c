/*-------------------------------------------------------------------------
 *
 * votes.c
 *	  Replacing damaged rows with the version that most nodes have.
 *
 * The automatic comparison calls this with the rows that clocks could not decide.  We compare them
 * with one peer after another, until each row is outvoted or cannot be any more.  So a healthy node
 * asks about half of the nodes, and only if it has found a difference.  core/copy/difference.h has
 * the rules.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/compare/differences.h"
#include "catalog/pg_type.h"
#include "core/members/peers.h"
#include "node/backend/varlena.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/damage.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/replace_rows.h"
#include "storage/log/attach.h"
#include "storage/table/relrow.h"
#include "utils/array.h"

#define PATIENCE_MS		3000	/* how long to wait for changes that are in transit */
#define LOCK_TIMEOUT	"200ms" /* writers queue behind us for so long */

/* The votes against our version of one row.  Only those for the first other version count. */
typedef struct Tally
{
	CvgSlice	key;			/* first, so that compare_keys() takes a Tally */
	int			votes;
	CvgReplacement *versions;
	CvgSlice	horizon;		/* of the latest voter */
} Tally;

/* A vote on some rows of a table. */
typedef struct Vote
{
	CvgComparison c;			/* first, so that its callback can cast to this struct */
	MemoryContext mcxt;
	int			nodes;			/* those with data, including this one */
	int			n;
	Tally	   *rows;			/* sorted by key */
} Vote;

/* Order two keys, for qsort() and bsearch(). */
static int
compare_keys(const void *a, const void *b)
{
	return cvg_slice_cmp(*(const CvgSlice *) a, *(const CvgSlice *) b);
}

/* Are two versions the same row, or both none? */
static bool
same_version(const CvgFetchAnswer *a, const CvgFetchAnswer *b)
{
	if (a->found != 1 || b->found != 1)
		return (a->found == 1) == (b->found == 1);
	return (a->state.len == 0 || b->state.len == 0 ? a->state.len == b->state.len :
			cvg_rowstate_compare(a->state, b->state) == CVG_EQUAL) && !cvg_answers_differ(a, b);
}

/* Count a peer's version of a row that differs from ours. */
static void
count_vote(CvgComparison *c, const CvgDifferingRow *row)
{
	Vote	   *v = (Vote *) c;
	Tally	   *tally = bsearch(&row->key, v->rows, v->n, sizeof(Tally), compare_keys);
	MemoryContext old = MemoryContextSwitchTo(v->mcxt);

	if (cvg_row_is_vote(row->difference, &row->here, &row->there))
	{
		if (tally->versions == NULL)
			tally->versions = cvg_replacement(row->key, row->row_here, row->row_there);
		if (same_version(&tally->versions->ours, row->row_here) &&
			same_version(&tally->versions->theirs, row->row_there))
		{
			tally->votes++;
			tally->horizon = cvg_slice_copy(row->there.horizon);
		}
	}
	MemoryContextSwitchTo(old);
}

/* Return the number of nodes that have data, including this one. */
static int
count_nodes(CvgDb *db)
{
	int			nodes = 1;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		nodes += cvg_member_counts(m);
	LWLockRelease(&db->lock);
	return nodes;
}

/* Ask the peers in turn about the rows that are open.  One that does not answer has no vote. */
static void
collect_votes(Vote *v)
{
	CvgPeerSpec *peers;
	int			npeers = cvg_peers_now(&peers);
	int			unasked = v->nodes - 1;

	v->c.keys = palloc_array(CvgSlice, v->n);
	for (int p = 0; p < npeers; p++)
	{
		CvgMemberSlot member;
		ErrorData  *error;

		if (!cvg_member_get(cvg_db(), peers[p].name, &member) || !cvg_member_counts(&member))
			continue;
		if (!cvg_comparison_has_voter(v->c.relid, member.replica_id))
			continue;
		v->c.nkeys = 0;
		for (int i = 0; i < v->n; i++)
		{
			if (!cvg_votes_decide(v->rows[i].votes, v->nodes) &&
				cvg_votes_decide(v->rows[i].votes + unasked, v->nodes))
				v->c.keys[v->c.nkeys++] = v->rows[i].key;
		}
		if (v->c.nkeys == 0)
			break;
		v->c.peer = peers[p].name;
		error = cvg_attempt(cvg_compare, &v->c);
		cvg_rethrow_if_canceled(error);
		if (error != NULL)
			ereport(LOG,
					(errcode(error->sqlerrcode),
					 errmsg("could not get the vote of peer \"%s\": %s", v->c.peer,
							error->message)));
		unasked--;
	}
}

/* Replace the outvoted rows of a list of Tallies, and return those that were. */
static List *
replace_outvoted(Oid relid, List *outvoted)
{
	List	   *replacements = NIL;
	List	   *done = NIL;
	CvgSlice	stable;

	(void) set_config_option("lock_timeout", LOCK_TIMEOUT, PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_LOCAL, true, 0, false);
	(void) cvg_lock_table_tree(relid, ShareRowExclusiveLock);
	stable = cvg_stable_clock(cvg_db());
	foreach_ptr(Tally, tally, outvoted)
	{
		tally->versions->is_damage = true;
		if (tally->versions->ours.found == 1 || cvg_vote_is_current(tally->horizon, stable))
			replacements = lappend(replacements, tally->versions);
	}
	cvg_replace_rows(relid, replacements);
	foreach_ptr(CvgReplacement, r, replacements)
	{
		if (r->done)
			done = lappend(done, &r->key);
	}
	return done;
}

/* Count a table's rows, but no more than matter to cvg_may_be_accident(). */
static int64
count_rows(Oid relid)
{
	return strtoll(cvg_ask_table(psprintf("SELECT count(*) FROM (SELECT FROM %s LIMIT %d) r",
										  cvg_own_rows(relid), 4 * CVG_MAX_OUTVOTED), relid),
				   NULL, 10);
}

/*
 * converge_internal.vote_on_rows(table, keys, undecided): put the rows with these keys to a vote,
 * and return how many were replaced.  They are a sample of "undecided" rows.
 */
CVG_FUNCTION(vote_on_rows)
{
	Oid			relid = PG_GETARG_OID(0);
	Vote		v = {{relid,.patience_ms = PATIENCE_MS,.found = count_vote},
					 CurrentMemoryContext, count_nodes(cvg_db())};
	List	   *outvoted = NIL;
	List	   *replaced = NIL;
	int64		estimate;
	Datum	   *keys;

	deconstruct_array(PG_GETARG_ARRAYTYPE_P(1), BYTEAOID, -1, false, TYPALIGN_INT, &keys, NULL,
					  &v.n);
	v.rows = palloc0_array(Tally, v.n);
	for (int i = 0; i < v.n; i++)
		v.rows[i].key = cvg_datum_slice(keys[i]);
	qsort(v.rows, v.n, sizeof(Tally), compare_keys);
	collect_votes(&v);
	for (int i = 0; i < v.n; i++)
	{
		if (cvg_votes_decide(v.rows[i].votes, v.nodes))
			outvoted = lappend(outvoted, &v.rows[i]);
	}
	cvg_damage_forget(relid, CVG_DAMAGE_OUTVOTED);
	if (outvoted == NIL)
		PG_RETURN_INT64(0);
	estimate = list_length(outvoted) * PG_GETARG_INT64(2) / v.n;
	if (cvg_may_be_accident(estimate, count_rows(relid)))
		replaced = replace_outvoted(relid, outvoted);
	else
		cvg_damage_record(relid, CVG_DAMAGE_OUTVOTED, InvalidOid, estimate);
	cvg_comparison_replaced(relid, replaced);
	PG_RETURN_INT64(list_length(replaced));
}
