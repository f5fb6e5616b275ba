/*-------------------------------------------------------------------------
 *
 * pending_erasures.c
 *	  converge.pending_erasures: the erasures whose values this node may still have.
 *
 * pending_erasures.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/catalog/pending_erasures.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "utils/timestamp.h"

/* The time that the manager may need for a round, beyond the pauses between the turns. */
#define SLACK_S		SECS_PER_MINUTE

int
cvg_erasure_time(void)
{
	return Max(Min(cvg_max_hint_age_s, SECS_PER_DAY), SLACK_S);
}

void
cvg_pending_erasure_set(const char *id, bool unfinished)
{
	(void) cvg_trusted_sql("INSERT INTO converge.pending_erasures VALUES ($1, $2)"
						   " ON CONFLICT (id) DO UPDATE SET unfinished = $2, turns = 0,"
						   " turned_at = now()", "sb", id, unfinished);
}

List *
cvg_unfinished_erasures(void)
{
	if (cvg_trusted_indexed_sql("SELECT FROM converge.pending_erasures WHERE unfinished LIMIT 1",
								"") == 0)
		return NIL;

	/* at random, so that those which keep failing hold up no others */
	return cvg_trusted_rows("SELECT id FROM converge.pending_erasures WHERE unfinished"
							" ORDER BY random() LIMIT 100", "");
}

bool
cvg_erasures_want_turn(void)
{
	int64		pause = (cvg_erasure_time() - SLACK_S) * USECS_PER_SEC / CVG_LOG_SEGMENTS;

	return cvg_trusted_indexed_sql("SELECT FROM converge.pending_erasures WHERE turned_at <= $1"
								" LIMIT 1", "t", GetCurrentTimestamp() - pause) > 0;
}

void
cvg_erasures_count_turn(void)
{
	(void) cvg_trusted_sql("UPDATE converge.pending_erasures SET turns = turns + 1,"
						   " turned_at = CASE WHEN turns + 1 < $1 THEN now() END"
						   " WHERE turned_at IS NOT NULL", "i", CVG_LOG_SEGMENTS);
	(void) cvg_trusted_sql("DELETE FROM converge.pending_erasures"
						   " WHERE turned_at IS NULL AND NOT unfinished", "");
}
