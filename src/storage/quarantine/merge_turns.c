/*-------------------------------------------------------------------------
 *
 * merge_turns.c
 *	  Deciding when it is this node's turn to merge a duplicate for converge.unite_latest_always().
 *
 * If two nodes merge the same rows at once, elements of lists are doubled.  So each node has a
 * delay, by the order of the names (the view ruled_duplicates).  It counts from when the row no
 * longer waits for any node's writes, and begins anew while another node is seen at work: when rows
 * go that this node has not tried to merge.
 *
 * A steady stream of duplicates that another node merges must not hold back a row that it cannot
 * merge.  So a row that goes holds back only those that came no earlier, unless so many go at once
 * that the other node has a backlog, and may not have tried all its rows yet.
 *
 * All this is in the memory of the calling process, the manager.  A restart only prolongs the wait.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/sql/sql.h"
#include "storage/quarantine/quarantine.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* A row of the view.  Each call of cvg_duplicates_in_turn() is a *look* at all of them. */
typedef struct Duplicate
{
	int64		id;				/* the hash key */
	uint64		first_look;		/* the first look that found it, ... */
	uint64		last_look;		/* ... and the last */
	TimestampTz idle_since;		/* when its delay began; DT_NOEND while it waits for writes */
	bool		is_chosen;		/* for this node, at the last look */
} Duplicate;

static HTAB *duplicates = NULL;
static uint64 look = 0;

/* Record that this look has found a row, and whether the row waits for a node's writes. */
static void
note_found(int64 id, bool waits, TimestampTz now)
{
	bool		is_known;
	Duplicate  *row = hash_search(duplicates, &id, HASH_ENTER, &is_known);

	if (!is_known)
		*row = (Duplicate) {id, look,.idle_since = DT_NOEND};
	row->last_look = look;
	row->idle_since = waits ? DT_NOEND : Min(row->idle_since, now);
}

/*
 * Forget the rows that this look has not found.  Returns the first_look from which on the other
 * rows are held back by that.
 */
static uint64
forget_gone(int batch)
{
	uint64		held_from = PG_UINT64_MAX;
	int			ngone = 0;
	HASH_SEQ_STATUS scan;
	Duplicate  *row;

	hash_seq_init(&scan, duplicates);
	while ((row = hash_seq_search(&scan)) != NULL)
	{
		if (row->last_look == look)
			continue;
		if (!row->is_chosen)
			held_from = ++ngone >= batch / 2 ? 0 : Min(held_from, row->first_look);
		(void) hash_search(duplicates, &row->id, HASH_REMOVE, NULL);
	}
	return held_from;
}

char *
cvg_duplicates_in_turn(int batch)
{
	uint64		n = cvg_sql("SELECT id, awaited <> '{}', since, turn"
							" FROM converge_internal.ruled_duplicates ORDER BY random()", "");
	TimestampTz now = GetCurrentTimestamp();
	StringInfoData ids;
	uint64		held_from;
	int			nchosen = 0;

	if (duplicates == NULL)
		duplicates = CVG_HASH_CREATE("pg_converge duplicates", int64, Duplicate, TopMemoryContext);
	look++;
	for (uint64 i = 0; i < n; i++)
		note_found(cvg_sql_int64(i, 1), cvg_sql_bool(i, 2), now);
	held_from = forget_gone(batch);

	initStringInfo(&ids);
	for (uint64 i = 0; i < n; i++)
	{
		int64		id = cvg_sql_int64(i, 1);
		int64		delay = cvg_sql_int64(i, 4) - cvg_sql_int64(i, 3);
		Duplicate  *row = hash_search(duplicates, &id, HASH_FIND, NULL);

		if (row->first_look >= held_from)
			row->idle_since = Max(row->idle_since, now);
		row->is_chosen = nchosen < batch && row->idle_since <= now - delay;
		if (row->is_chosen)
			appendStringInfo(&ids, "%s" INT64_FORMAT, nchosen++ > 0 ? "," : "", id);
	}
	return ids.data;
}
