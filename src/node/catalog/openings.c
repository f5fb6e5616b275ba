/*-------------------------------------------------------------------------
 *
 * openings.c
 *	  What branches could read before their terms were widened.
 *
 * Most entries are later than the terms of their tables.  The openings are read only for the
 * others, and cached like the terms.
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
#include "node/sql/sql.h"
#include "utils/memutils.h"

/* An opening of a table, or of values for one branch. */
typedef struct Opening
{
	CvgSlice	id;
	CvgSlice	past;			/* the progress */
	CvgReach	had;			/* of the table; for values, CVG_REACH_NONE if the branch is new */
	List	   *added;			/* the values (char *) */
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
	const char *branch;
	MemoryContext mcxt;
	HTAB	   *tables;
}			cache;

/* Add a note to the cache if it concerns the branch. */
static void
add_opening(const CvgNoteRow *row)
{
	JsonbContainer *facts = &row->facts->root;
	const char *branch = cvg_facts_string(facts, "branch");
	CvgPastTable table = {InvalidOid};
	CvgBuf		past = cvg_new_buf();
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
		(CvgReach) cvg_facts_integer(facts, "had")};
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

/* Return the Openings of a table, or with InvalidOid those of a branch's values. */
static List *
openings_of(const char *branch, Oid relid)
{
	uint64		version = cvg_terms_version();
	const Openings *entry;

	if (cache.version != version || strcmp(cache.branch, branch) != 0)
	{
		MemoryContext old;

		if (cache.mcxt == NULL)
			cache.mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge openings",
											   ALLOCSET_SMALL_SIZES);
		cache.version = 0;
		MemoryContextReset(cache.mcxt);
		old = MemoryContextSwitchTo(cache.mcxt);
		cache.branch = pstrdup(branch);
		cache.tables = CVG_HASH_CREATE("pg_converge openings", Oid, Openings, cache.mcxt);
		foreach_ptr(CvgNoteRow, row, cvg_note_rows(CVG_OPENING_NOTE, "[{}]"))
			add_opening(row);
		MemoryContextSwitchTo(old);
		cache.version = version;
	}
	entry = hash_search(cache.tables, &relid, HASH_FIND, NULL);
	return entry != NULL ? entry->list : NIL;
}

/* Is an entry from before an opening, or the one that has it? */
static bool
is_past(const Opening *opening, const CvgEntryHeader *header, const CvgStripper *surveyed)
{
	return header->seq <= cvg_vclock_get(opening->past, header->origin) ||
		cvg_survey_has_note(surveyed, opening->id);
}

/* Take some values (char *) from those that a rule owns. */
static void
disown(CvgRule *rule, List *values)
{
	CvgOwned	gone = {0, palloc_array(CvgSlice, list_length(values) + 1)};
	CvgOwned	left = {0, palloc_array(CvgSlice, rule->owned.n + 1)};

	foreach_ptr(char, value, values)
	{
		gone.values[gone.n] = cvg_split_value(rule->type, value);
		gone.n += gone.values[gone.n].data != NULL;
	}
	gone.n = cvg_slices_sort(gone.values, gone.n);
	for (int i = 0; i < rule->owned.n; i++)
	{
		if (!cvg_rule_owns(&(CvgRule) {.type = rule->type,.owned = gone},
						   (CvgValue) {CVG_VALUE_BINARY, rule->owned.values[i]}))
			left.values[left.n++] = rule->owned.values[i];
	}
	rule->owned = left;
}

void
cvg_narrow_to_past(const char *branch, const CvgEntryHeader *header, const CvgStripper *surveyed,
				   CvgRule *rules)
{
	for (int i = 0; i < surveyed->nrules; i++)
	{
		const CvgDescriptor *desc = surveyed->descs[i];
		CvgPastTable table;

		if (rules[i].read == CVG_REACH_NONE ||
			(header->stamp > rules[i].since && surveyed->notes.len == 0) ||
			cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)) ||
			!cvg_history_table(desc->schema, cvg_numbered_name(desc->table, desc->number), &table))
			continue;
		foreach_ptr(Opening, opening, openings_of(branch, table.relid))
		{
			if (is_past(opening, header, surveyed))
				rules[i].read = Min(rules[i].read, opening->had);
		}
		foreach_ptr(Opening, opening, openings_of(branch, InvalidOid))
		{
			if (!is_past(opening, header, surveyed))
				continue;
			if (opening->had == CVG_REACH_NONE)
				rules[i].read = CVG_REACH_NONE;
			else if (rules[i].read == CVG_REACH_OWN)
				disown(&rules[i], opening->added);
		}
	}
}
