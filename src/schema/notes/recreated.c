/*-------------------------------------------------------------------------
 *
 * recreated.c
 *	  Tables that are dropped, and whose name is then given to another table.
 *
 * A change that was written to the dropped table must not be applied to the new table.  The
 * functions here are called when a table is dropped or replicated, and by the apply code.
 *
 * A replicated DROP "retires" the table's number with a note.  The next table of that name gets a
 * higher number, so changes that were concurrent with the DROP are skipped on every node.  Notes
 * are dumped and copied, so nodes that are added later arrive at the same numbers.
 *
 * If the user instead runs DROP and CREATE on each node in turn, the new table takes the number of
 * the dropped table, and descriptors do not tell the two apart.  Then each node sends a note when
 * it replicates the new, empty table.  The notes of all nodes about one such replacement have the
 * same "round": 1 for the first replacement, 2 for the next.  Two rules follow:
 *
 * - A change that was written before we dropped the table is skipped, unless its node's note of our
 *   round has preceded it.  Had it arrived in time, it would have been dropped with the table.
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
#include "node/guc.h"
#include "replication/schema_calls.h"
#include "schema/notes/notes.h"
#include "schema/notes/recreated.h"
#include "schema/notes/replicated_again.h"
#include "storage/log/attach.h"
#include "storage/table/relcache.h"
#include "utils/hsearch.h"

/*
 * Releases before 0.6.0 had 16 bits for a table's number, and kept some values for renamed tables.
 * Once this number was retired, they gave every table of that name the number 1.  So do we, until
 * the next DROP has retired all numbers that fit into 16 bits.
 */
#define LAST_SHORT_NUMBER	30000

/*
 * The cache is emptied at this size.  A worker that applies changes for months would otherwise
 * remember every table that a recurring job has created.
 */
#define MAX_RECREATIONS		10000

/* A cache entry: what this node's own note says about one of its tables. */
typedef struct Recreation
{
	Oid			relid;			/* hash key */
	bool		notes_read;		/* are the last three fields known? They are 0 without a note */
	bool		has_namesake;	/* another table has had its name, so there may be a note */
	Oid			predecessor;	/* former OID of the dropped table */
	CvgStamp	dropped;		/* when that table was dropped here */
	int64		round;
} Recreation;

/*
 * Return the highest number that these notes (CvgNote *) about one name have retired, or 0.
 *
 * Among older releases, if two nodes drop a table at once, each DROP also hits the other node's new
 * table.  So each note in the older form retires at least one more number.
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

void
cvg_retire_table_numbers(Oid relid)
{
	CvgPastName *names;
	int			n = cvg_history_names(relid, &names);

	for (int i = 0; i < n; i++)
	{
		CvgNote		note = {CVG_NOTE_DROPPED,.schema = cvg_slice_string(names[i].schema),
		.table = cvg_slice_string(names[i].table)};
		int64		retired = highest_retired(cvg_highest_notes_like(&note));

		note.number = abs(names[i].number);

		/* see LAST_SHORT_NUMBER */
		if (Max(retired, note.number) >= LAST_SHORT_NUMBER && retired <= PG_INT16_MAX)
			note.number = Max(note.number, PG_INT16_MAX + 1);
		cvg_note_write(&note);
	}
}

int
cvg_first_unretired_number(Oid relid)
{
	CvgNote		pattern = cvg_note_about(CVG_NOTE_DROPPED, relid);
	int64		retired = highest_retired(cvg_highest_notes_like(&pattern));

	return retired < LAST_SHORT_NUMBER ||
			(retired > PG_INT16_MAX && retired < CVG_MAX_TABLE_NUMBER) ?
		retired + 1 :
		1;
}

void
cvg_repeat_retirement(Oid relid)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_DROPPED, relid);
	List	   *notes;

	/* do this only for a command of a user of this node */
	if (cvg_command_is_foreign() || cvg_acts_as_replica() ||
		cvg_is_suspended(CVG_REPLICATE_FOLLOW_UP))
		return;
	notes = cvg_highest_notes_like(&note);

	/* this node lets no note be deleted that is younger than converge.max_hint_age */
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

/*
 * Return the round for our note about a re-created table.  That is the latest round of any node,
 * which we follow, unless our dropped table was itself created in that round or later.  Then, and
 * if there is no note yet, we begin the next round.
 */
static int64
choose_round(Oid relid, const CvgPastName *dropped)
{
	CvgNote		pattern = cvg_note_about(CVG_NOTE_RECREATED, relid);
	List	   *highest = cvg_highest_notes_like(&pattern);
	bool		is_new_round = highest == NIL;

	foreach_ptr(CvgNote, note, highest)
		pattern.recreated.round = Max(pattern.recreated.round, note->recreated.round);
	foreach_ptr(CvgNote, note, cvg_notes_like(&pattern))
		is_new_round |= cvg_command_stamp(note->id) <= dropped->since;
	return pattern.recreated.round + is_new_round;
}

void
cvg_note_if_recreated(Oid relid)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_RECREATED, relid);
	CvgPastName dropped;

	/* another node's command needs no note, because its DROP has retired the number */
	if (cvg_command_is_foreign() || cvg_acts_as_replica() ||
		!cvg_history_predecessor(relid, &dropped))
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
	foreach_ptr(CvgNote, note, cvg_notes_like(&pattern))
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
 * Is a change with this timestamp older than our DROP of a table whose name relid has taken?
 *
 * Notes are not read for a table that is the only one of its name in the history, because a dropped
 * table stays in the history for as long as changes to it can arrive.
 */
static bool
precedes_recreation(Oid relid, CvgStamp stamp)
{
	if (recreation_entry(relid)->has_namesake)
		return stamp < find_recreation(relid)->dropped;

	/* with converge.check_caches, a setting for developers, verify that shortcut */
	if (unlikely(cvg_check_caches) && stamp < find_recreation(relid)->dropped)
		cvg_report_wrong_cache("history of table names", relid,
							   "A note says that the table has replaced another one.");
	return false;
}

Oid
cvg_dropped_predecessor(const CvgDescriptor *desc, Oid relid, CvgSlice origin, CvgStamp stamp)
{
	const Recreation *own;

	if (!OidIsValid(relid) || !precedes_recreation(relid, stamp) ||
		cvg_history_table_number(relid) != desc->number)
		return InvalidOid;

	/* the change is for the new table if its node had re-created the table too */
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

	Assert(note->kind == CVG_NOTE_RECREATED);

	if (OidIsValid(relid) && find_recreation(relid)->round == note->recreated.round)
		cvg_send_rows_again(relid);
	return NULL;
}
