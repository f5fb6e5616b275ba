/*-------------------------------------------------------------------------
 *
 * recreated.c
 *	  Tables that are dropped, and whose name is then given to another table.
 *
 * A replicated DROP retires the table's number (core/schema/tables.h) with a note (note_kinds.h).
 * The next table of that name gets a higher one, so changes that were concurrent with the DROP are
 * skipped on every node.  Notes are dumped and copied, so nodes that come later count alike.
 *
 * Where nodes are migrated one by one, the new table takes the number of the dropped one, and
 * descriptors do not tell them apart.  Instead, each node writes a note when it replicates the new,
 * empty table.  The notes of one migration have the same round.  Two rules follow:
 *
 * - A change that was written before we dropped the table is skipped, unless its origin's note of
 *   our round has preceded it.  Had it arrived in time, it would have been dropped with the table.
 * - When another node's note of our round arrives, we send our rows again, since that node may have
 *   applied them to the table that it then dropped.
 *
 * Neither rule waits for a note, so a table can still be re-created on one node alone.  The price
 * is that a row written to the old table elsewhere after our DROP survives, on all nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/cache_check.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "schema/notes/notes.h"
#include "schema/notes/recreated.h"
#include "schema/notes/replicated_again.h"
#include "storage/log/attach.h"
#include "storage/table/relcache.h"
#include "utils/hsearch.h"

/*
 * Releases before 0.6.0 have 16 bits for a number, and renaming needs some.  So once this one is
 * retired, they give every table number 1.  We do the same until all members can read higher
 * numbers, and then retire all that those releases know.
 */
#define LAST_SHORT_NUMBER	30000

/* A receiver that runs for months would otherwise remember every table of a job. */
#define MAX_RECREATIONS		10000

/* The first release that knows these notes. */
#define CVG_RELEASE_RECREATED	CVG_RELEASE(0, 4, 0)

/* What this node's note says about one of its tables; all zero if there is none. */
typedef struct Recreation
{
	Oid			relid;			/* hash key */
	bool		notes_read;		/* or else the fields below are not known yet */
	bool		has_namesake;	/* another table has had its name, so there may be a note */
	Oid			predecessor;
	CvgStamp	dropped;
	int64		round;
} Recreation;

/*
 * The highest number that is retired of the name that a note is about.  Among older releases, if
 * two nodes drop a table at once, each DROP also hits the other's new table.  So their notes are
 * counted as well.
 */
static int64
highest_retired(List *notes)
{
	int64		retired = 0;
	int			counted = 0;

	foreach_ptr(CvgNote, note, notes)
	{
		counted += note->is_text;
		retired = Max(retired, Max(counted, note->number));
	}
	return retired;
}

/* Changes that are in transit may use any name that the table has had. */
void
cvg_retire_table_numbers(Oid relid)
{
	CvgPastName *names;
	int			n;

	if (!cvg_history_counts() || !cvg_all_run(cvg_db(), CVG_RELEASE_RECREATED, NULL))
		return;
	n = cvg_history_names(relid, &names);
	for (int i = 0; i < n; i++)
	{
		CvgNote		note = {CVG_NOTE_DROPPED,.schema = cvg_slice_string(names[i].schema),
		.table = cvg_slice_string(names[i].table)};
		int64		retired = highest_retired(cvg_highest_notes_like(&note));

		note.number = abs(names[i].number);
		if (Max(retired, note.number) >= LAST_SHORT_NUMBER &&
			cvg_all_run(cvg_db(), CVG_RELEASE_FORGETTING, NULL) && retired <= PG_INT16_MAX)
			note.number = Max(note.number, PG_INT16_MAX + 1);
		cvg_note_write(&note);
	}
}

int
cvg_first_unretired_number(Oid relid)
{
	CvgNote		pattern = cvg_note_about(CVG_NOTE_DROPPED, relid);
	int64		retired = cvg_history_counts() ? highest_retired(cvg_highest_notes_like(&pattern)) :
												 0;

	return retired < LAST_SHORT_NUMBER ||
			(retired > PG_INT16_MAX && retired < CVG_MAX_TABLE_NUMBER) ?
		retired + 1 :
		1;
}

/* This node consents to forgetting nothing that is younger than converge.max_hint_age. */
void
cvg_repeat_retirement(Oid relid)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_DROPPED, relid);
	List	   *notes;

	if (cvg_command_is_foreign() || cvg_acts_as_replica() ||
		cvg_is_suspended(CVG_REPLICATE_FOLLOW_UP) ||
		!cvg_all_run(cvg_db(), CVG_RELEASE_FORGETTING, NULL))
		return;
	notes = cvg_highest_notes_like(&note);
	if (notes == NIL || cvg_command_stamp(((CvgNote *) llast(notes))->id) >
		cvg_history_now() - (int64) cvg_max_hint_age_s * USECS_PER_SEC)
		return;
	note.number = highest_retired(notes);
	note.dropped.repeated = true;
	cvg_note_write(&note);
}

/* Was the note written by the node that has this name or replica id? */
static bool
is_from(const CvgNote *note, const char *node)
{
	return strcmp(cvg_command_author(note->id), pnstrdup(node, strcspn(node, "~"))) == 0;
}

/* We join the latest round, unless the dropped table was already a result of it. */
static int64
choose_round(Oid relid, const CvgPastName *dropped)
{
	CvgNote		pattern = cvg_note_about(CVG_NOTE_RECREATED, relid);
	List	   *highest = cvg_highest_notes_like(&pattern);
	bool		joined = highest == NIL;

	foreach_ptr(CvgNote, note, highest)
		pattern.recreated.round = Max(pattern.recreated.round, note->recreated.round);
	foreach_ptr(CvgNote, note, cvg_notes_like(&pattern))
		joined |= cvg_command_stamp(note->id) <= dropped->since;
	return pattern.recreated.round + joined;
}

/* Another node's command needs no note: its DROP has retired the number. */
void
cvg_note_if_recreated(Oid relid)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_RECREATED, relid);
	CvgPastName dropped;

	if (cvg_command_is_foreign() || cvg_acts_as_replica() ||
		!cvg_history_predecessor(relid, &dropped) ||
		!cvg_all_run(cvg_db(), CVG_RELEASE_RECREATED, NULL))
		return;
	note.recreated.round = choose_round(relid, &dropped);
	note.recreated.relid = relid;
	note.recreated.predecessor = dropped.id;
	note.recreated.dropped = dropped.gone;
	cvg_note_write(&note);
}

/*
 * Return the cache entry of a table, which is valid until the next call.  The note commits together
 * with the table's registration, so what is known of it can be kept.
 */
static Recreation *
recreation_entry(Oid relid)
{
	static HTAB *known = NULL;
	Recreation *entry;
	bool		has_namesake;

	if (known != NULL && hash_get_num_entries(known) > MAX_RECREATIONS)
	{
		hash_destroy(known);
		known = NULL;
	}
	if (known == NULL)
		known = hash_create("pg_converge re-created tables", 64,
							&(HASHCTL) {.keysize = sizeof(Oid),.entrysize = sizeof(Recreation)},
							HASH_ELEM | HASH_BLOBS);
	entry = hash_search(known, &relid, HASH_FIND, NULL);
	if (entry != NULL)
		return entry;
	has_namesake = cvg_history_has_namesake(relid);
	entry = hash_search(known, &relid, HASH_ENTER, NULL);
	*entry = (Recreation) {relid,.has_namesake = has_namesake};
	return entry;
}

/* Return what this node's note says about a table.  The first call takes two queries. */
static const Recreation *
find_recreation(Oid relid)
{
	Recreation *entry = recreation_entry(relid);
	CvgNote		pattern;

	if (entry->notes_read)
		return entry;
	pattern = cvg_note_about(CVG_NOTE_RECREATED, relid);
	pattern.recreated.relid = relid;
	foreach_ptr(CvgNote, note, cvg_history_has_columns() ? cvg_notes_like(&pattern) : NIL)
	{
		if (!is_from(note, cvg_node_name))
			continue;
		entry->round = note->recreated.round;
		entry->dropped = note->recreated.dropped;
		entry->predecessor = (Oid) note->recreated.predecessor;
	}
	entry->notes_read = true;
	return entry;
}

/*
 * Return whether a change with this stamp is older than the DROP of a table whose name this one has
 * taken.  Notes are not read for a table that is the only one of its name in the history: a dropped
 * table stays there for as long as changes to it can arrive.
 */
static bool
precedes_recreation(Oid relid, CvgStamp stamp)
{
	if (recreation_entry(relid)->has_namesake)
		return stamp < find_recreation(relid)->dropped;
	if (unlikely(cvg_check_caches) && stamp < find_recreation(relid)->dropped)
		cvg_report_wrong_cache("history of table names", relid,
							   "A note says that the table has replaced another one.");
	return false;
}

/* relid is the replicated table that has the descriptor's name here, or InvalidOid. */
Oid
cvg_dropped_predecessor(const CvgDescriptor *desc, Oid relid, CvgSlice origin, CvgStamp stamp)
{
	const Recreation *own;

	if (!OidIsValid(relid) || !precedes_recreation(relid, stamp) ||
		cvg_history_table_number(relid) != desc->number)
		return InvalidOid;
	own = find_recreation(relid);
	foreach_ptr(CvgNote, note, cvg_notes_about(relid, CVG_NOTE_RECREATED))
	{
		if (is_from(note, cvg_slice_string(origin)) && note->recreated.round >= own->round)
			return InvalidOid;
	}
	return own->predecessor;
}

const char *
cvg_recreated_arrived(const CvgNote *note)
{
	Oid			relid = cvg_note_table(note);

	if (OidIsValid(relid) && find_recreation(relid)->round == note->recreated.round)
		cvg_send_rows_again(relid);
	return NULL;
}
