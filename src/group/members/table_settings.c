/*-------------------------------------------------------------------------
 *
 * table_settings.c
 *	  Describing what notes have set for a table, so that a branch can compare it with its office.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/table_settings.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "schema/notes/notes.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* Return the setting of a table that notes of this kind change, or NULL if it has none. */
static CvgTableSetting *
setting_of(Oid relid, CvgNoteKind kind)
{
	CvgTableSetting *setting = palloc_object(CvgTableSetting);
	CvgRegistration reg;
	bool		is_replicated = cvg_registration_find(relid, &reg);
	char	   *table;

	if (get_rel_name(relid) == NULL)
		return NULL;
	table = quote_literal_cstr(cvg_qualified_name(relid));
	setting->kind = kind;
	setting->name = psprintf("-- %s of %s", kind == CVG_NOTE_KEY_CHANGE ? "key" :
							 kind == CVG_NOTE_OPTIONS ? "options" : "replication", table);
	if (kind == CVG_NOTE_MADE_LOCAL)
		setting->value = psprintf("SELECT converge.%s(%s)",
								  is_replicated ? "replicate" : "make_local", table);
	else if (kind == CVG_NOTE_OPTIONS && is_replicated)
		setting->value = psprintf("SELECT converge.set_table_options(%s, '%s', '%s')", table,
								  cvg_granularities[reg.granularity],
								  cvg_delete_policies[reg.on_delete]);
	else if (kind == CVG_NOTE_KEY_CHANGE && is_replicated)
		setting->value = psprintf("the change_key() or set_branch_access() that gave %s the key "
								  "(%s)", table, cvg_present_key(relid));
	else
		return NULL;
	return setting;
}

CvgTableSetting *
cvg_setting_of_note(const char *id)
{
	CvgPastTable past;
	CvgNote		note;

	if (!cvg_note_find(id, &note) ||
		(note.kind != CVG_NOTE_KEY_CHANGE && note.kind != CVG_NOTE_OPTIONS &&
		 note.kind != CVG_NOTE_MADE_LOCAL) ||
		!cvg_history_table(cvg_slice_cstring(note.schema),
						   cvg_numbered_name(cvg_slice_cstring(note.table), (int) note.number),
						   &past))
		return NULL;
	return setting_of(past.relid, note.kind);
}

char *
cvg_table_settings(void)
{
	static const CvgNoteKind kinds[] = {CVG_NOTE_KEY_CHANGE, CVG_NOTE_OPTIONS, CVG_NOTE_MADE_LOCAL};
	List	   *pairs = NIL;

	foreach_oid(relid, cvg_registered_tables())
	{
		for (int i = 0; i < lengthof(kinds); i++)
		{
			CvgTableSetting *setting = setting_of(relid, kinds[i]);

			if (setting != NULL)
				pairs = lappend(lappend(pairs, setting->name), setting->value);
		}
	}
	return cvg_trusted_text("SELECT jsonb_object($1::text[])", "s", cvg_array_text(pairs));
}
