/*-------------------------------------------------------------------------
 *
 * takers.c
 *	  Finding the detached table that has taken a row of a partitioned table along.
 *
 * A change names only the partitioned table and a key, and another row may have that key by now.
 * But no two rows have the same key and birth, so these tell where the row has gone.  A table that
 * was detached is a *taker*.  The node that detaches it says so in a note
 * (schema/notes/removed_partitions.c), which is kept for as long as a write can cross the command.
 *
 * A row that the issuer had not seen may be in both tables for a while, and may have been merged
 * with another in the partitioned table.  So its birth tells nothing.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/members/group_id.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/notes.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "storage/loss/lost_row.h"
#include "storage/quarantine/takers.h"
#include "storage/rights/as_owner.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "utils/json.h"
#include "utils/lsyscache.h"

/* What a note says about a taker. */
typedef struct Taker
{
	Oid			relid;
	CvgRemoval	note;			/* of the issuer */
} Taker;

Oid
cvg_taker_named(const char *schema, const char *table, int64 number)
{
	CvgPastTable past;

	return cvg_history_table(cvg_slice_cstring(schema),
							 cvg_numbered_name(cvg_slice_cstring(table), (int) number), &past) &&
		get_rel_name(past.relid) != NULL ? cvg_registered_root(past.relid) : InvalidOid;
}

/* Return the notes about removed partitions of a table, under any of its names. */
static List *
removal_notes(Oid root)
{
	StringInfoData patterns;
	CvgPastName *names;

	initStringInfo(&patterns);
	for (int i = cvg_history_names(root, &names) - 1; i >= 0; i--)
	{
		appendStringInfoString(&patterns, "{\"schema\": ");
		escape_json(&patterns, cvg_slice_string(names[i].schema));
		appendStringInfoString(&patterns, ", \"table\": ");
		escape_json(&patterns, cvg_slice_string(names[i].table));
		appendStringInfoString(&patterns, i > 0 ? "}, " : "}");
	}
	return cvg_note_rows("partition_removed", psprintf("[%s]", patterns.data));
}

/* Add a taker to its list, and return whether a change to the root means the same for it. */
static bool
add_taker(CvgTakers *takers, Oid root, Taker *taker)
{
	CvgDescriptor ours = *cvg_rel_by_oid(root)->desc;
	const CvgRel *rel = OidIsValid(taker->relid) && taker->relid != root ?
		cvg_rel_by_oid(taker->relid) : NULL;
	bool		is_alike;

	if (rel == NULL || rel->desc->nkeys != ours.nkeys)
		return false;
	is_alike = rel->desc->on_delete == ours.on_delete && rel->desc->granularity == ours.granularity;
	if (is_alike)
		takers->present = lappend(takers->present, taker);
	else
		takers->unlike = lappend(takers->unlike, taker);
	return is_alike;
}

/* Return the clock in a field of a note, or an empty slice. */
static CvgSlice
clock_in(JsonbContainer *facts, const char *field)
{
	CvgBuf		clock = cvg_new_buf();

	return cvg_vclock_parse(cvg_facts_string(facts, field), &clock, NULL) == CVG_OK ?
		cvg_buf_slice(&clock) : cvg_slice(NULL, 0);
}

CvgTakers *
cvg_takers(Oid root)
{
	/* without a key, no row can take another's place */
	List	   *notes = cvg_rel_by_oid(root)->desc->nkeys > 0 ? removal_notes(root) : NIL;
	CvgTakers  *takers = palloc0_object(CvgTakers);

	takers->has_removals = notes != NIL;
	takers->removals.notes = palloc_array(CvgRemoval, list_length(notes));
	foreach_ptr(CvgNoteRow, note, notes)
	{
		JsonbContainer *facts = &note->facts->root;
		Taker	   *taker = palloc_object(Taker);

		if (cvg_branch_find(cvg_command_author(note->id)) != NULL)
			continue;
		taker->note = (CvgRemoval) {cvg_command_dot(note->id), clock_in(facts, "had"),
									clock_in(facts, "ran"), cvg_group_id_stamp(cvg_group_id),
									cvg_facts_boolean(facts, "rewrites")};
		takers->removals.notes[takers->removals.n++] = taker->note;
		if (taker->note.had.len == 0 || cvg_facts_string(facts, "taker")[0] == '\0')
			continue;
		taker->relid = cvg_taker_named(cvg_facts_string(facts, "taker_schema"),
									   cvg_facts_string(facts, "taker"),
									   cvg_facts_integer(facts, "taker_number"));
		takers->lacks_any |= !add_taker(takers, root, taker);
	}
	return takers;
}

/* Had the issuer of a DETACH seen a write?  Old rows may be of a replica id that nobody knows. */
static bool
had_seen(const Taker *taker, CvgDot dot)
{
	CvgStamp	had = cvg_vclock_get(taker->note.had, dot.replica);

	return had == 0 || dot.stamp <= had;
}

/* Have all nodes seen a birth that have detached the table unknown to this issuer? */
static bool
all_had_seen(const CvgTakers *takers, const Taker *taker, CvgDot birth)
{
	foreach_ptr(Taker, other, takers->present)
	{
		if (other->relid == taker->relid && !had_seen(other, birth) &&
			!had_seen(taker, other->note.noted))
			return false;
	}
	return true;
}

/* Has a table a row or tombstone with this key and this state's birth? */
static bool
has_row(Oid relid, CvgSlice key, CvgSlice state)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);
	CvgAsOwner	outer = cvg_as_owner(relid, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_rel_codec_enter(rel);
	Datum		values[CVG_MAX_KEY_COLUMNS];
	CvgFetchAnswer row = {0};

	if (cvg_rel_try_key(rel, key, values) == NULL)
		cvg_row_lookup(rel, key, &row);
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	return row.state.len > 0 && cvg_have_same_birth(row.state, state);
}

Oid
cvg_taker_of(const CvgTakers *takers, CvgSlice key, CvgSlice state)
{
	CvgDot		birth = cvg_rowstate_birth(state);

	foreach_ptr(Taker, taker, takers->present)
	{
		if (had_seen(taker, birth) && has_row(taker->relid, key, state) &&
			all_had_seen(takers, taker, birth))
			return taker->relid;
	}
	return InvalidOid;
}

bool
cvg_tombstone_gives_way(const CvgTakers *takers, Oid root, const CvgShelved *grave, CvgSlice state,
						CvgSlice image, bool is_in_place)
{
	if (!cvg_is_replacement(takers->removals, state, grave->state, is_in_place) &&
		!OidIsValid(cvg_taker_of(takers, grave->key, grave->state)))
		return false;
	if (cvg_slice_eq(image, grave->image))
	{
		Relation	relation = table_open(root, AccessShareLock);
		CvgLoss		loss = cvg_lost_row(relation, CVG_LOSS_REVIVED, grave->key, grave->state,
										cvg_slice(NULL, 0), image);

		loss.lost_write = cvg_rowstate_last_write(grave->state);
		(void) cvg_loss_record(&loss);
		table_close(relation, NoLock);
	}
	return true;
}
