/*-------------------------------------------------------------------------
 *
 * own_steps.c
 *	  Collecting the DDL commands that this transaction sends, for the record written at its commit.
 *
 * send_call.c adds each command as it is sent, and its callers add what the command has touched.
 * Other nodes use the record to compare the migration with concurrent ones
 * (core/schema/migrations.h).
 *
 * The steps are "numbered" only at the commit, under the lock on the records: each gets an
 * identity, a hash that depends on its text and on the earlier steps that concern the same objects.
 * A node that has run a step of the same identity skips this one.  Another node's migration that is
 * applied here meanwhile either touches other objects, or waits for our locks.
 *
 * A transaction that counts as a migration ("has the turn", schema/turns/turn.h) but only writes
 * rows gets a record, too.  A migration tool may store its version that way, and the tools on other
 * nodes have to learn that what they have read is outdated (schema/turns/stale_reads.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "mb/pg_wchar.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "schema/notes/indexed_records.h"
#include "schema/notes/object_names.h"
#include "schema/run/dropped_values.h"
#include "schema/run/run_command.h"
#include "schema/run/session_settings.h"
#include "schema/send/own_steps.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "utils/memutils.h"

/* This much of a command is in the record, for messages. */
#define TEXT_LENGTH		120

/* A command that this transaction has sent. */
typedef struct OwnStep
{
	CvgStep		step;
	CvgStepDetails details;
	SubTransactionId subxact;	/* the subtransaction that has sent it */
	bool		is_concurrent_refresh;
	List	   *altered;		/* OIDs of the tables whose columns it has changed */
	Oid			copy;			/* the table that it has filled, as CREATE TABLE AS */
	Oid			likeness;		/* the table that it has created with LIKE */
} OwnStep;

/* This transaction's steps (OwnStep *), in TopTransactionContext. */
static List *steps = NIL;

/* For each origin node, the timestamp up to which its writes were visible at the first step. */
static CvgSlice seen_at_first;

/* Return the first TEXT_LENGTH bytes of a command, on one line. */
static char *
abridge(const char *text)
{
	char	   *line = pstrdup(text);
	int			n = 0;

	for (const char *p = text; *p != '\0'; p++)
	{
		if (!isspace((unsigned char) *p))
			line[n++] = *p;
		else if (n > 0 && line[n - 1] != ' ')
			line[n++] = ' ';
	}
	return psprintf("%.*s%s", pg_mbcliplen(line, n, TEXT_LENGTH), line,
					n > TEXT_LENGTH ? "..." : "");
}

void
cvg_step_sent(const char *id, const char *text)
{
	uint64		digest = cvg_command_digest(text);
	char	   *line = abridge(text);
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	OwnStep    *own = palloc0_object(OwnStep);

	Assert(IsTransactionState());
	if (steps == NIL)
		seen_at_first = cvg_visible_clock(cvg_db());
	own->step = (CvgStep) {.command = pstrdup(id),.text = pstrdup(line),.digest = digest};
	own->details.settings = cvg_changed_settings(false);
	own->subxact = GetCurrentSubTransactionId();
	steps = lappend(steps, own);
	cvg_arm(CVG_ON_DDL);
	MemoryContextSwitchTo(old);
}

void
cvg_step_is_concurrent_refresh(CvgSlice seen)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	((OwnStep *) llast(steps))->is_concurrent_refresh = true;
	if (list_length(steps) == 1)
		seen_at_first = cvg_slice_copy(seen);
	MemoryContextSwitchTo(old);
}

/* Return the step with this command id, which must exist. */
static OwnStep *
find_step(const char *id)
{
	int			at = list_length(steps) - 1;

	Assert(steps != NIL);
	while (strcmp(((OwnStep *) list_nth(steps, at))->step.command, id) != 0)
		at--;
	return list_nth(steps, at);
}

void
cvg_step_add_details(const char *id, const CvgStepDetails *details)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	CvgStepDetails *own = &find_step(id)->details;

	own->settings = list_concat(own->settings, copyObject(details->settings));
	foreach_ptr(CvgSentDefault, sent, details->defaults)
	{
		CvgSentDefault *copy = palloc_object(CvgSentDefault);

		*copy = (CvgSentDefault) {pstrdup(sent->schema), pstrdup(sent->table), sent->number,
								  pstrdup(sent->column), pstrdup(sent->text),
								  pstrdup(sent->secret_note)};
		own->defaults = lappend(own->defaults, copy);
	}
	foreach_ptr(CvgChosenName, chosen, details->names)
	{
		CvgChosenName *copy = palloc_object(CvgChosenName);

		*copy = (CvgChosenName) {chosen->definition, pstrdup(chosen->name)};
		own->names = lappend(own->names, copy);
	}
	MemoryContextSwitchTo(old);
}

void
cvg_step_touched(const char *id, List *touches)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	OwnStep    *own = find_step(id);
	CvgStep    *step = &own->step;

	step->touches = palloc_array(CvgTouch, list_length(touches));
	foreach_ptr(CvgTouch, touch, touches)
	{
		CvgTouch   *copy = &step->touches[step->ntouches++];

		*copy = *touch;
		copy->thing = (CvgThing) {pstrdup(touch->thing.object), pstrdup(touch->thing.part)};
		copy->detail = pstrdup(touch->detail);
		if (touch->kind != CVG_USES && cvg_thing_has_values(touch->thing) &&
			cvg_thing_column(touch->thing) != NULL)
			own->altered = list_append_unique_oid(own->altered, cvg_thing_table(touch->thing));
	}
	MemoryContextSwitchTo(old);
}

void
cvg_step_has_copied(const char *id, Oid relid)
{
	find_step(id)->copy = relid;
}

void
cvg_step_has_created_like(const char *id, Oid relid)
{
	find_step(id)->likeness = relid;
}

bool
cvg_steps_create_like(Oid relid)
{
	foreach_ptr(OwnStep, own, steps)
	{
		if (own->likeness == relid)
			return true;
	}
	return false;
}

bool
cvg_steps_copy_into(Oid relid)
{
	foreach_ptr(OwnStep, own, steps)
	{
		if (own->copy == relid)
			return true;
	}
	return false;
}

List *
cvg_steps_touches(void)
{
	List	   *touches = NIL;

	foreach_ptr(OwnStep, own, steps)
	{
		for (int t = 0; t < own->step.ntouches; t++)
			touches = lappend(touches, &own->step.touches[t]);
	}
	return touches;
}

bool
cvg_steps_add_column(Oid relid, const char *column)
{
	const char *part = cvg_thing_part("column", column);

	foreach_ptr(OwnStep, own, steps)
	{
		for (int t = 0; t < own->step.ntouches && list_member_oid(own->altered, relid); t++)
		{
			if (own->step.touches[t].kind == CVG_MAKES &&
				strcmp(own->step.touches[t].thing.part, part) == 0)
				return true;
		}
	}
	return false;
}

/* Has a step added or altered one of these columns (String; NIL for any), or dropped any? */
static bool
alters_one_of(const CvgStep *step, List *columns)
{
	for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
	{
		char	   *column = touch->kind != CVG_USES ? cvg_thing_column(touch->thing) : NULL;

		/* a comment or a default needs no rows to be written; a NOT NULL may */
		if (touch->kind == CVG_SETS && strcmp(touch->detail, CVG_PROPERTY_TYPE) != 0 &&
			strcmp(touch->detail, "not null") != 0)
			continue;

		/* a new name may be that of a column which was added for it */
		if (column != NULL &&
			(columns == NIL || touch->kind == CVG_DROPS ||
			 list_member(columns, makeString(column)) ||
			 (touch->kind == CVG_RENAMES &&
			  list_member(columns, makeString(cvg_thing_column((CvgThing) {touch->thing.object,
																touch->detail}))))))
			return true;
	}
	return false;
}

bool
cvg_steps_alter_columns(Oid relid, List *columns)
{
	foreach_ptr(OwnStep, own, steps)
	{
		foreach_oid(table, own->altered)
		{
			if (list_member_oid(cvg_inheritance_tree(table), relid) &&
				alters_one_of(&own->step, columns))
				return true;
		}
	}
	return false;
}

/* May a step of this transaction drop anything, or detach a partition? */
static bool
may_remove_values(void)
{
	foreach_ptr(OwnStep, own, steps)
	{
		for (int t = 0; t < own->step.ntouches; t++)
		{
			if (cvg_may_remove_partition(&own->step.touches[t]))
				return true;
		}
	}
	return false;
}

/*
 * Set in a record how far this node has applied each origin (schema/run/unseen_writes.c).  What we
 * have removed is locked, so no entry for it has been applied since.
 */
static void
note_applied(CvgRecord *record)
{
	CvgDb	   *db = cvg_db();
	CvgOriginSlot *slots = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);
	CvgClockEntry *seqs = palloc_array(CvgClockEntry, CVG_MAX_ORIGINS);
	CvgClockEntry *stamps = palloc_array(CvgClockEntry, CVG_MAX_ORIGINS);
	int			n = 0;

	for (int i = cvg_origins_copy(db, slots) - 1; i >= 0; i--)
	{
		CvgSlice	id = cvg_slice_cstring(slots[i].replica_id);
		bool		is_own = slots[i].id == db->origin;

		if (!is_own && (slots[i].seq == 0 || slots[i].stamp == 0))
			continue;

		/* this node has all its own entries, and so the clocks are never empty */
		seqs[n] = (CvgClockEntry) {id, is_own ? cvg_last_seq(db) + 1 : slots[i].seq};
		stamps[n++] = (CvgClockEntry) {id, is_own ? cvg_stamp_now(db) : slots[i].stamp};
	}
	record->applied = cvg_make_clock(seqs, n);
	record->applied_at = cvg_make_clock(stamps, n);
}

/* Build the record of this transaction's steps, number them, and write it as a note. */
static void
write_record(void)
{
	CvgRecord	record = {.id = "",.absent = cvg_turn_absent()};
	CvgMigration *migration = &record.migration;
	CvgRecordIndex *index;
	CvgKnown   *known;

	record.seen = cvg_has_turn() ? cvg_turn_seen() : seen_at_first;
	if (may_remove_values())
		note_applied(&record);
	record.inserted = cvg_xactlog_inserts();
	migration->origin = cvg_slice_cstring(cvg_db()->replica_id);
	migration->stamp = PG_INT64_MAX;	/* not assigned yet; it will be the latest */
	migration->steps = palloc_array(CvgStep, list_length(steps));
	record.details = palloc_array(CvgStepDetails, list_length(steps));
	foreach_ptr(OwnStep, own, steps)
	{
		record.details[migration->nsteps] = own->details;
		own->step.migration = migration;
		migration->steps[migration->nsteps++] = own->step;
	}

	/* of two migrations that commit here, the lock makes the second one see the first */
	cvg_records_lock();
	index = cvg_record_index();
	migration->base = index->latest;
	migration->supersedes = true;
	known = cvg_known_by_index(index);
	for (int i = 0; i < migration->nsteps; i++)
		cvg_step_number(known, &migration->steps[i]);
	cvg_record_write(&record);
}

/* Has this transaction sent concurrent refreshes, and no other change? */
static bool
only_refreshes_concurrently(void)
{
	foreach_ptr(OwnStep, own, steps)
	{
		if (!own->is_concurrent_refresh)
			return false;
	}
	return steps != NIL && cvg_xactlog_changes() == list_length(steps);
}

/* Write the record if this transaction is a migration that sends anything. */
void
cvg_migration_before_commit(void)
{
	CVG_ASSERT_ARMED(steps != NIL || cvg_has_turn());

	/* those are never refused, and wait for no node */
	if (only_refreshes_concurrently())
	{
		(void) set_config_option("converge.write_consistency", "one", PGC_USERSET, PGC_S_SESSION,
								 GUC_ACTION_LOCAL, true, 0, false);
		(void) set_config_option("converge.max_lag", "0", PGC_USERSET, PGC_S_SESSION,
								 GUC_ACTION_LOCAL, true, 0, false);
	}
	if (steps != NIL || (cvg_has_turn() && cvg_xactlog_pending()))
		write_record();
}

/* Forget the commands, whose memory goes with the transaction. */
void
cvg_migration_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(steps != NIL);
	steps = NIL;
}

/* Forget the commands of a subtransaction that is rolled back. */
void
cvg_migration_subxact(SubXactEvent event, SubTransactionId own, SubTransactionId parent)
{
	while (event == SUBXACT_EVENT_ABORT_SUB && steps != NIL &&
		   ((OwnStep *) llast(steps))->subxact >= own)
		steps = list_delete_last(steps);
}

const char *
cvg_steps_passed_over(void)
{
	return cvg_turn_absent() != NIL ? strVal(linitial(cvg_turn_absent())) : NULL;
}
