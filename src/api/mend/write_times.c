/*-------------------------------------------------------------------------
 *
 * write_times.c
 *	  When the values of a row were written, for converge.unite_latest().
 *
 * write_times.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "api/mend/write_times.h"
#include "core/row/rowstate.h"
#include "node/backend/varlena.h"
#include "node/catalog/united_times.h"
#include "storage/table/user_tables.h"

CvgSlice
cvg_visible_state(const CvgRowTexts *row, const CvgUniqueIndex *index)
{
	bool		isnull = true;
	Datum		state = (Datum) 0;

	if (cvg_registration_find(row->relid, NULL) &&
		cvg_sql(psprintf("SELECT w.* FROM %s q, LATERAL (SELECT converge.state(COALESCE(w.*))"
						 " FROM %s w WHERE %s) w", cvg_row_constant(row), cvg_own_rows(row->relid),
						 cvg_same_value_sql(index, 0)), "") == 1)
		state = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, 1, &isnull);
	return isnull ? (CvgSlice) {0} : cvg_datum_slice(state);
}

int64
cvg_row_hash(const CvgRowTexts *row, CvgSlice state)
{
	uint64		hash = (uint64) cvg_rowstate_born_at(state);

	foreach_int(attnum, cvg_key_columns(row->relid))
	{
		if (row->values[attnum] != NULL)
			hash = XXH64(row->values[attnum], strlen(row->values[attnum]), hash);
	}
	return (int64) hash;
}

/* Return the time that a state itself has for element i of the result of cvg_write_times(). */
static CvgStamp
stated_time(const CvgRel *rel, CvgSlice state, int i)
{
	return i < rel->nunits ? cvg_rowstate_unit_dot(state, rel->units[i]).stamp :
		cvg_rowstate_last_write(state).stamp;
}

/* Return the text that precedes the time in the note about such an element. */
static char *
note_label(const CvgRel *rel, CvgSlice state, int i)
{
	return psprintf(" %u@" INT64_FORMAT "=", i < rel->nunits ? rel->units[i] : 0,
					(int64) stated_time(rel, state, i));
}

CvgStamp *
cvg_write_times(const CvgRel *rel, const CvgRowTexts *row, CvgSlice state)
{
	const char *notes = cvg_united_times(row->relid, cvg_row_hash(row, state));
	CvgStamp   *times = palloc_array(CvgStamp, rel->nunits + 1);

	for (int i = 0; i <= rel->nunits; i++)
	{
		const char *label = note_label(rel, state, i);
		const char *note = notes != NULL ? strstr(notes, label) : NULL;

		times[i] = note != NULL ? strtoi64(note + strlen(label), NULL, 10) :
			stated_time(rel, state, i);
	}
	return times;
}

void
cvg_write_times_keep(const CvgRel *rel, const CvgRowTexts *row, CvgSlice state,
					 const CvgStamp *times)
{
	StringInfoData notes;

	initStringInfo(&notes);
	for (int i = 0; i <= rel->nunits; i++)
	{
		if (times[i] != stated_time(rel, state, i))
			appendStringInfo(&notes, "%s" INT64_FORMAT, note_label(rel, state, i),
							 (int64) times[i]);
	}
	cvg_united_times_store(row->relid, cvg_row_hash(row, state), notes.data);
}
