/*-------------------------------------------------------------------------
 *
 * forgetting.c
 *	  Removing the commands, notes and histories that no member needs any more.
 *
 * core/schema/forget.h has the rule.  The manager calls cvg_forgetting_tend(), which runs a *round*
 * now and then.  In its rounds, each node does this:
 *
 * - It finds the stamp up to which all members have had every command for converge.max_hint_age.
 *   It remembers that stamp as the *cutoff*, together with the writes that it has applied by now.
 * - At a later round, once all members have those writes too, it removes its local data about
 *   tables that were dropped up to the cutoff.  Then it *consents* to forgetting up to the cutoff,
 *   or up to the first command that has failed or is pending here.  To do so it replaces its note
 *   of the kind "forgetting".
 * - The member whose name sorts first, apart from branches, deletes the void steps up to the lowest
 *   consent, and the outdated notes about tables.  Its own note says how far it has got.
 * - All members remove what they have recorded locally about the deleted rows.
 *
 * So nothing is forgotten while a member is disconnected or joins.  A
 * node writes no note unless there is something new to consent to.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/schema/forget.h"
#include "group/worker/workers.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/commands.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/record_keys.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "schema/notes/indexed_records.h"
#include "schema/notes/notes.h"
#include "utils/json.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* There are this many rounds per converge.max_hint_age, and at least one in ten minutes. */
#define ROUNDS			100
#define MAX_INTERVAL_S	600

/* The records that one transaction looks at.  Migrations cannot commit meanwhile. */
#define BATCH			200

/* What an earlier round has found, and this node will consent to next. */
static struct
{
	CvgStamp	until;			/* migrations up to this stamp are old enough; 0: there is no
								 * cutoff */
	CvgSlice	applied;		/* vector clock of the writes that we had then; in
								 * TopMemoryContext */
}			cutoff;

/* A summary of the members' notes of the kind "forgetting". */
typedef struct Consents
{
	CvgNote		own;			/* the note that this node would write now */
	CvgStamp	lowest;			/* the lowest consent of all members */
	CvgStamp	done;			/* void steps are deleted up to this stamp */
	bool		is_first;		/* does our name sort first, so that we delete? */
	List	   *replaced;		/* ids (char *) of the notes that our next one replaces: ours, and
								 * if is_first those of former members */
} Consents;

/* Return copies of the slots (CvgMemberSlot *) of the other members that have data. */
static List *
other_data_members(CvgDb *db)
{
	int			n;
	CvgMemberSlot *slots = cvg_members_get(db, &n);
	List	   *members = NIL;

	for (int i = 0; i < n; i++)
	{
		if (cvg_member_has_data(&slots[i]))
			members = lappend(members, &slots[i]);
	}
	return members;
}

/* Return the highest stamp that a node consents to in these notes, or 0 if it has written none. */
static CvgStamp
consent_of(const char *node, List *notes)
{
	CvgStamp	until = 0;

	foreach_ptr(CvgNote, note, notes)
	{
		if (strcmp(cvg_command_author(note->id), node) == 0)
			until = Max(until, note->forgetting.until);
	}
	return until;
}

/* Read and summarize the "forgetting" notes of all members. */
static Consents
read_consents(CvgDb *db)
{
	List	   *notes = cvg_notes_like(&(CvgNote) {CVG_NOTE_FORGETTING});
	List	   *members = other_data_members(db);
	Consents	c = {{CVG_NOTE_FORGETTING},.is_first = cvg_own_branch() == NULL};

	Assert(IsTransactionState());
	c.lowest = c.own.forgetting.until = consent_of(db->node_name, notes);
	foreach_ptr(CvgMemberSlot, member, members)
	{
		c.lowest = Min(c.lowest, consent_of(member->node_name, notes));
		c.is_first &= !cvg_member_counts(member) || strcmp(db->node_name, member->node_name) < 0;
	}
	foreach_ptr(CvgNote, note, notes)
	{
		char	   *author = cvg_command_author(note->id);
		bool		is_replaced = c.is_first || strcmp(author, db->node_name) == 0;

		foreach_ptr(CvgMemberSlot, member, members)
			is_replaced &= strcmp(author, member->node_name) != 0;
		if (is_replaced)
			c.replaced = lappend(c.replaced, unconstify(char *, note->id));
		if (!cvg_node_is_branch(author))
			c.done = Max(c.done, note->forgetting.done);
	}
	c.own.forgetting.done = c.done;
	return c;
}

/* ----------------------------------------------------------------
 *		Consenting
 * ----------------------------------------------------------------
 */

/*
 * Return the stamp up to which all members have had every migration for converge.max_hint_age.
 *
 * The stable clock serves as the present time, since it moves only while all members report.  We
 * take its largest value, because it has none for a node that has never written.  The result is
 * then lowered for each origin whose latest record the stable clock does not cover.
 */
static CvgStamp
old_until(CvgDb *db)
{
	CvgSlice	stable = cvg_stable_clock(db);
	CvgStamp	until = 0;

	cvg_vclock_foreach(entry, stable)
		until = Max(until, entry.value - (int64) cvg_max_hint_age_s * USECS_PER_SEC);
	cvg_vclock_foreach(record, cvg_latest_record_stamps())
	{
		if (cvg_vclock_get(stable, record.id) < record.value)
			until = Min(until, cvg_vclock_get(stable, record.id));
	}
	return until;
}

/*
 * Return the stamp of the oldest command that has failed or is pending on this node, or
 * PG_INT64_MAX if there is none.
 */
static CvgStamp
oldest_unfinished(void)
{
	CvgStamp	oldest = cvg_oldest_failed_command();

	foreach_ptr(CvgPendingCommand, pending, list_concat(cvg_pending_all(), cvg_pending_postponed()))
		oldest = Min(oldest, cvg_command_stamp(pending->id));
	return oldest;
}

/* Replace the cutoff with one for the present moment. */
static void
set_cutoff(CvgDb *db)
{
	CvgStamp	until = old_until(db);
	CvgSlice	applied = cvg_visible_clock(db);
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

	if (cutoff.applied.data != NULL)
		pfree(unconstify(uint8 *, cutoff.applied.data));
	cutoff.applied = cvg_slice_copy(applied);
	cutoff.until = until;
	MemoryContextSwitchTo(old);
}

/* Compare two list cells with a CvgPastName: by number, then by table and schema. */
static int
compare_names(const ListCell *a, const ListCell *b)
{
	const CvgPastName *x = lfirst(a);
	const CvgPastName *y = lfirst(b);
	int			order = (x->number > y->number) - (x->number < y->number);

	if (order == 0)
		order = cvg_slice_cmp(x->table, y->table);
	return order != 0 ? order : cvg_slice_cmp(x->schema, y->schema);
}

/*
 * Is the table of a descriptor in "arg", a list of CvgPastName that is sorted by compare_names()?
 */
static bool
descriptor_is_among(const CvgDescriptor *desc, void *arg)
{
	List	   *names = arg;
	CvgPastName name = {.schema = desc->schema,.table = desc->table,.number = desc->number};

	return bsearch(&(ListCell) {.ptr_value = &name}, list_head(names), list_length(names),
				   sizeof(ListCell), (int (*) (const void *, const void *)) compare_names) != NULL;
}

/*
 * Return a JSON array of the tables that all nodes have dropped, according to the notes up to a
 * stamp.
 */
static char *
retired_tables_json(CvgStamp until)
{
	StringInfoData json;

	initStringInfo(&json);
	foreach_ptr(CvgNoteRow, row, cvg_dropped_note_rows(until))
	{
		appendStringInfoString(&json, json.len > 0 ? ", " : "");
		(void) JsonbToCString(&json, &row->facts->root, (int) VARSIZE(row->facts));
	}
	return psprintf("[%s]", json.data);
}

/*
 * Remove the histories, conflict strategies and stored descriptors (table definitions) of tables
 * that were dropped up to a stamp.
 */
static void
forget_tables(CvgStamp until)
{
	List	   *names = NIL;
	List	   *unused = NIL;

	foreach_oid(relid, cvg_history_outdated(retired_tables_json(until), until))
	{
		CvgPastName *own;

		for (int n = cvg_history_names(relid, &own); n > 0; n--)
			names = lappend(names, &own[n - 1]);
		cvg_history_forget(relid);
		cvg_strategies_delete(relid, NULL);
	}

	/* a descriptor stays if the history of a remaining table has the same name and number */
	foreach_ptr(CvgPastName, name, names)
	{
		if (!cvg_history_has_bearer(name))
			unused = lappend(unused, name);
	}
	list_sort(unused, compare_names);
	if (unused != NIL)
		cvg_descriptors_delete(descriptor_is_among, unused);
}

/*
 * Remove our local data about dropped tables, and raise our consent in c->own towards the cutoff,
 * by one batch of records at most.  Returns false, with the consent unchanged, if it would cover no
 * further note.  Sets *more if the batch was full.
 */
static bool
raise_consent(CvgDb *db, Consents *c, bool *more)
{
	CvgStamp	until = Min(cutoff.until, oldest_unfinished() - 1);
	CvgStamp	before = c->own.forgetting.until;
	List	   *batch = cvg_records_of_rows(cvg_record_rows_between(before, until, BATCH));

	Assert(cutoff.until != 0);
	*more = list_length(batch) >= BATCH;
	if (*more)
		until = ((CvgMigration *) llast(batch))->stamp;
	forget_tables(until);
	if (!cvg_notes_any_between(before, until))
		return false;
	c->own.forgetting.until = until;
	return true;
}

/* ----------------------------------------------------------------
 *		Deleting on all nodes
 * ----------------------------------------------------------------
 */

/*
 * Remove the void steps from a record, and delete their commands.  Delete the record if no other
 * step is left.  void_steps is a set of pointers to steps.
 */
static void
delete_steps(const CvgRecord *record, HTAB *void_steps)
{
	StringInfoData kept;

	initStringInfo(&kept);
	for (int i = 0; i < record->migration.nsteps; i++)
	{
		const CvgStep *step = &record->migration.steps[i];

		if (hash_search(void_steps, &step, HASH_FIND, NULL) != NULL)
			cvg_command_delete(step->command);
		else
		{
			appendStringInfoString(&kept, kept.len > 0 ? ", " : "");
			escape_json(&kept, step->command);
		}
	}
	if (kept.len > 0)
		cvg_record_row_keep_steps(record->id, psprintf("[%s]", kept.data));
	else
		cvg_note_row_delete(record->id);
}

/*
 * Find and delete the void steps of a batch of records (CvgRecord *), and of earlier records about
 * the same objects.  Records up to the stamp "until" count as old.
 */
static void
delete_void_steps(List *batch, CvgStamp until)
{
	CvgRecordIndex *index = cvg_record_index();
	HTAB	   *void_steps = CVG_HASH_CREATE("pg_converge void steps", CvgStep *, CvgStep *,
											 CurrentMemoryContext);
	const CvgMigration **records = palloc_array(const CvgMigration *, list_length(batch));
	List	   *changed = NIL;
	const CvgStep **steps;
	int			n = 0;

	foreach_ptr(CvgRecord, record, batch)
	{
		records[n++] = &cvg_record_index_share(index, record)->migration;
		if (record->migration.nsteps == 0)
			changed = lappend(changed, record);
	}
	n = cvg_find_void_steps(index, records, n, until, &steps);
	for (int i = 0; i < n; i++)
	{
		(void) hash_search(void_steps, &steps[i], HASH_ENTER, NULL);
		if (i == 0 || steps[i]->migration != steps[i - 1]->migration)
			changed = lappend(changed, unconstify(CvgMigration *, steps[i]->migration));
	}
	foreach_ptr(CvgRecord, record, changed)
		delete_steps(record, void_steps);
}

/*
 * Delete the void steps and outdated notes in the next batch of records that all members have
 * consented to, and advance c->done.  The deletes are replicated.
 */
static void
delete_batch(Consents *c)
{
	List	   *batch = cvg_records_of_rows(cvg_record_rows_between(c->done, c->lowest, BATCH));
	CvgStamp	until = list_length(batch) >= BATCH ? ((CvgMigration *) llast(batch))->stamp :
		c->lowest;

	Assert(c->is_first && c->done < c->lowest);
	delete_void_steps(batch, until);
	foreach_ptr(CvgNoteRow, row, cvg_outdated_note_rows(until, cvg_names_in_use_query()))
		cvg_note_row_delete(row->id);
	c->done = c->own.forgetting.done = until;
}

/* ----------------------------------------------------------------
 *		Rounds
 * ----------------------------------------------------------------
 */

/*
 * Remove what this node has recorded locally about commands up to a stamp, unless this process has
 * done so already.  Runs a transaction of its own.
 */
static void
trim_results(CvgDb *db, CvgStamp until)
{
	static CvgStamp trimmed = 0;

	if (until <= trimmed)
		return;
	cvg_sql_begin();
	cvg_command_results_trim(until);
	cvg_record_keys_trim(until);
	cvg_vclock_foreach(entry, cvg_stable_clock(db))
		cvg_commands_seen_until(cvg_slice_string(entry.id), Min(entry.value, until));
	cvg_sql_end();
	trimmed = until;
}

/*
 * May this node run a round?  It must be an active member that is neither joining nor leaving, and
 * have no replicated changes that were set aside after an error.  The members must be known.
 */
static bool
takes_part(CvgDb *db)
{
	CvgNodeState state = cvg_own_state();

	/* an unlisted node is a member that was configured manually */
	return (state == CVG_NODE_ACTIVE || state == CVG_NODE_UNLISTED) && !cvg_standing(db)->leaving &&
		cvg_join_state(db) == CVG_JOIN_NONE && cvg_members_are_read(db) &&
		!cvg_change_quarantine_any(db);
}

/*
 * Run one round, and set *done to the stamp up to which void steps are deleted.  Returns true if
 * another round is to follow at once.  The caller holds CVG_LOCK_MIGRATIONS.
 */
static bool
run_round(CvgDb *db, CvgStamp *done)
{
	bool		is_ripe = cutoff.until != 0 && cvg_clock_is_everywhere(db, cutoff.applied);
	Consents	c = read_consents(db);
	bool		more = false;
	bool		has_news = is_ripe && raise_consent(db, &c, &more);

	Assert(IsTransactionState());
	if ((is_ripe && !more) || cutoff.until == 0)
		set_cutoff(db);
	if (c.is_first && c.done < c.lowest)
	{
		delete_batch(&c);
		has_news = true;
		more |= c.done < c.lowest;
	}
	if (has_news)
	{
		foreach_ptr(char, id, c.replaced)
			cvg_note_row_delete(id);
		cvg_note_write(&c.own);
	}
	*done = c.done;
	return more;
}

void
cvg_forgetting_tend(CvgDb *db)
{
	static TimestampTz last_round = 0;
	TimestampTz now = GetCurrentTimestamp();
	CvgStamp	done = 0;
	bool		more;

	if (!cvg_has_passed(last_round, now, Min(cvg_max_hint_age_s / ROUNDS, MAX_INTERVAL_S) * 1000))
		return;
	cvg_sql_begin();

	/* try again at the next call if a migration has the lock, or records remain to be indexed */
	more = !cvg_lock(CVG_LOCK_MIGRATIONS, 0, false) || cvg_record_index_advance() ||
		(takes_part(db) && run_round(db, &done));
	cvg_sql_end();
	if (more)
		return;
	trim_results(db, done);
	last_round = now;
}
