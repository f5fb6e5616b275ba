/*-------------------------------------------------------------------------
 *
 * openings.c
 *	  What branches could read before their terms were widened.
 *
 * The openings are cached like the terms.  Most entries are later than all of them, which one clock
 * tells.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/schema/tables.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/notes.h"
#include "node/catalog/openings.h"
#include "node/catalog/terms.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "utils/memutils.h"

/* An opening of a table, or of values for one branch. */
typedef struct Opening
{
	CvgSlice	id;
	CvgSlice	past;			/* the progress */
	CvgReach	had;			/* of the table; for values, CVG_REACH_NONE if the branch is new */
	CvgStamp	began;			/* no row that its transaction has inserted is older; or 0 */
	List	   *added;			/* the values (char *) */
	CvgAccess	labels;			/* the former flags, if "had" is CVG_REACH_OWN */
} Opening;

/* The openings of a table, or with InvalidOid those of the branch's values. */
typedef struct Openings
{
	Oid			relid;
	List	   *list;
} Openings;

static struct
{
	uint64		version;		/* cvg_terms_version() when it was read */
	CvgStamp	since;			/* the latest CvgRule.since that was known by then */
	const char *branch;
	MemoryContext mcxt;
	HTAB	   *tables;
	CvgSlice	past;			/* the join of their clocks */
}			cache;

/* Add a note to the cache if it concerns the branch. */
static void
add_opening(const CvgNoteRow *row)
{
	JsonbContainer *facts = &row->facts->root;
	const char *branch = cvg_facts_string(facts, "branch");
	CvgPastTable table = {InvalidOid};
	CvgBuf		past = cvg_new_buf();
	CvgBuf		joined = cvg_new_buf();
	Opening    *opening = palloc_object(Opening);
	Openings   *entry;
	bool		found;

	if (branch[0] != '\0' ? strcmp(branch, cache.branch) != 0 :
		!cvg_history_table(cvg_slice_cstring(cvg_facts_string(facts, "schema")),
						   cvg_numbered_name(cvg_slice_cstring(cvg_facts_string(facts, "table")),
											 (int) cvg_facts_integer(facts, "number")), &table))
		return;
	(void) cvg_vclock_parse(cvg_facts_string(facts, "past"), &past, NULL);
	*opening = (Opening) {cvg_slice_cstring(row->id), cvg_buf_slice(&past),
		(CvgReach) cvg_facts_integer(facts, "had"), cvg_facts_integer(facts, "began")};
	(void) cvg_access_take_flags(&opening->labels, cvg_facts_integer(facts, "flags"));
	if (cvg_vclock_join(cache.past, opening->past, &joined) != CVG_OK)
		elog(ERROR, "could not join the clocks of openings");
	cache.past = cvg_buf_slice(&joined);
	if (branch[0] != '\0' && opening->had != CVG_REACH_NONE)
	{
		foreach_ptr(CvgColumnText, value,
					cvg_trusted_rows("SELECT unnest($1::text[])", "s",
									 cvg_facts_string(facts, "added")))
			opening->added = lappend(opening->added, value[0]);
	}
	entry = hash_search(cache.tables, &table.relid, HASH_ENTER, &found);
	entry->list = lappend(found ? entry->list : NIL, opening);
}

/*
 * Make the cache valid for a branch.  A rule can show new terms a moment before the version does,
 * so "since" says when those of the rules at hand were set.
 */
static void
validate(const char *branch, CvgStamp since)
{
	uint64		version = cvg_terms_version();
	MemoryContext old;

	if (cache.version == version && since <= cache.since && strcmp(cache.branch, branch) == 0)
		return;
	if (cache.mcxt == NULL)
		cache.mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge openings",
										   ALLOCSET_SMALL_SIZES);
	cache.version = 0;
	MemoryContextReset(cache.mcxt);
	old = MemoryContextSwitchTo(cache.mcxt);
	cache.branch = pstrdup(branch);
	cache.tables = CVG_HASH_CREATE("pg_converge openings", Oid, Openings, cache.mcxt);
	cache.past = cvg_make_clock(NULL, 0);
	foreach_ptr(CvgNoteRow, row, cvg_note_rows(CVG_OPENING_NOTE, "[{}]"))
		add_opening(row);
	MemoryContextSwitchTo(old);
	cache.version = version;
	cache.since = Max(cache.since, since);
}

/* Return the cached Openings of a table, or with InvalidOid those of the branch's values. */
static List *
openings_of(Oid relid)
{
	const Openings *entry = hash_search(cache.tables, &relid, HASH_FIND, NULL);

	return entry != NULL ? entry->list : NIL;
}

/* Is an entry among those of a progress? */
static bool
is_within(CvgSlice progress, const CvgEntryHeader *header)
{
	return header->seq <= cvg_vclock_get(progress, header->origin);
}

/* Take some values (char *) from those that a rule owns. */
static void
disown(CvgRule *rule, List *values)
{
	CvgOwned	gone = cvg_owned_of(rule->type, values);
	CvgOwned	left = {0, palloc_array(CvgSlice, rule->owned.n + 1)};

	for (int i = 0; i < rule->owned.n; i++)
	{
		if (!cvg_is_owned(gone, rule->owned.values[i]))
			left.values[left.n++] = rule->owned.values[i];
	}
	rule->owned = left;
}

/* Narrow a rule to what branches could read before the opening of its table. */
static void
close_table(CvgRule *rule, const Opening *opening)
{
	rule->read = Min(rule->read, opening->had);
	if (opening->had != CVG_REACH_OWN)
		return;
	rule->has_reader &= opening->labels.has_reader;
	if (!cvg_nulls_are_read(opening->labels.nulls))
		rule->nulls = CVG_NULLS_NONE;
}

/* Narrow the rule of a table for one entry, and fill *opened if that opens the table. */
static void
narrow_rule(Oid relid, const CvgEntryHeader *header, const CvgStripper *surveyed, CvgRule *rule,
			CvgOpened *opened)
{
	CvgReach	had = CVG_REACH_ALL;
	List	   *own = NIL;		/* the entry's own openings */

	foreach_ptr(Opening, opening, openings_of(relid))
	{
		uint32		note = cvg_survey_find_note(surveyed, opening->id);

		if (note > opened->note && opening->began != 0)
			*opened = (CvgOpened) {.note = note,.since = {header->origin, opening->began}};
		if (note > 0)
		{
			had = Min(had, opening->had);
			own = lappend(own, opening);
		}
		else if (is_within(opening->past, header))
			close_table(rule, opening);
	}
	foreach_ptr(Opening, opening, openings_of(InvalidOid))
	{
		if (!is_within(opening->past, header) && cvg_survey_find_note(surveyed, opening->id) == 0)
			continue;
		if (opening->had == CVG_REACH_NONE)
			rule->read = CVG_REACH_NONE;
		else if (rule->read == CVG_REACH_OWN || had == CVG_REACH_OWN)
			disown(rule, opening->added);
	}
	if (opened->note > 0)
		opened->rule = *rule;
	foreach_ptr(Opening, opening, own)
		close_table(rule, opening);
}

void
cvg_narrow_to_past(const char *branch, const CvgEntryHeader *header, CvgStripper *surveyed,
				   CvgRule *rules)
{
	CvgStamp	since = 0;
	CvgOpened  *opened;

	for (int i = 0; i < surveyed->nrules; i++)
		since = Max(since, rules[i].since);
	validate(branch, since);
	surveyed->opened = NULL;
	if (surveyed->notes.len == 0 && !is_within(cache.past, header))
		return;
	surveyed->opened = opened = palloc0_array(CvgOpened, surveyed->nrules);
	for (int i = 0; i < surveyed->nrules; i++)
	{
		const CvgDescriptor *desc = surveyed->descs[i];
		CvgPastTable table;

		if (rules[i].read != CVG_REACH_NONE &&
			!cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) &&
			cvg_history_table(desc->schema, cvg_numbered_name(desc->table, desc->number), &table))
			narrow_rule(table.relid, header, surveyed, &rules[i], &opened[i]);
	}
}
