/*-------------------------------------------------------------------------
 *
 * united_times.c
 *	  Access to converge.united_times.
 *
 * united_times.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/united_times.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"

/* The note with a cell has this character, and then its bytes in hexadecimal. */
#define CELL_PREFIX "x"

char *
cvg_united_times(Oid relid, int64 row_hash)
{
	return cvg_trusted_text("SELECT notes FROM converge.united_times"
							" WHERE relid = $1 AND row_hash = $2", "ol", relid, row_hash);
}

void
cvg_united_times_store(Oid relid, int64 row_hash, const char *notes)
{
	(void) cvg_trusted_sql("INSERT INTO converge.united_times VALUES ($1, now(), $2, $3)"
						   " ON CONFLICT (row_hash, relid) DO UPDATE SET at = now(), notes = $3",
						   "los", row_hash, relid, notes);
}

CvgSlice
cvg_united_cell(Oid relid, int64 hash)
{
	const char *note = cvg_united_times(relid, hash);
	size_t		len = note != NULL && note[0] == CELL_PREFIX[0] ? strlen(note + 1) : 0;
	char	   *bytes = palloc(len / 2 + 1);

	return cvg_slice(bytes, len > 0 ? hex_decode(note + 1, len, bytes) : 0);
}

void
cvg_united_cell_store(Oid relid, int64 hash, CvgSlice cell)
{
	char	   *note = palloc0(2 * cell.len + 2);

	note[0] = CELL_PREFIX[0];
	(void) hex_encode((const char *) cell.data, cell.len, note + 1);
	cvg_united_times_store(relid, hash, note);
	pfree(note);
}

void
cvg_united_cells_erase(Oid relid)
{
	(void) cvg_trusted_sql("DELETE FROM converge.united_times WHERE relid = $1"
						   " AND starts_with(notes, '" CELL_PREFIX "')", "o", relid);
}

void
cvg_united_times_trim(TimestampTz oldest)
{
	(void) cvg_sql("DELETE FROM converge.united_times WHERE ctid = ANY (ARRAY("
				   "  SELECT ctid FROM converge.united_times WHERE at < $1"
				   "  FOR UPDATE SKIP LOCKED))", "t", oldest);
}
