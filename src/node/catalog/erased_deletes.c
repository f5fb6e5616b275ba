/*-------------------------------------------------------------------------
 *
 * erased_deletes.c
 *	  Which deleted rows converge.erase() has erased, as far as a restored office can know.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/rowstate.h"
#include "node/catalog/erased_deletes.h"
#include "node/catalog/row_records.h"
#include "node/catalog/versions.h"
#include "node/sql/sql.h"

/* Add the cvg_dot_hash() values that a query returns to a set. */
static void
add_deletes(HTAB *erased, const char *query)
{
	foreach_ptr(CvgColumnText, row, cvg_trusted_rows(query, ""))
	{
		if (row[0] != NULL)
			(void) hash_search(erased, &(int64) {strtoi64(row[0], NULL, 10)}, HASH_ENTER, NULL);
	}
}

HTAB *
cvg_erased_deletes_read(void)
{
	HTAB	   *erased = CVG_HASH_CREATE("pg_converge erased deletes", int64, int64,
										 CurrentMemoryContext);

	add_deletes(erased, "SELECT facts ->> 'deleted' FROM converge.notes"
				" WHERE kind = 'row_erasure'");
	if (cvg_installed(CVG_CAP_RECOVERY))
		add_deletes(erased, "SELECT jsonb_path_query(offer,"
					"   '$.items[*] ? (@.kind == \"row_erasure\").facts.deleted') #>> '{}'"
					" FROM converge.offers");
	return erased;
}

bool
cvg_has_erased_delete(HTAB *erased, CvgSlice state)
{
	CvgBuf		clock = cvg_new_buf();
	bool		found = false;

	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(dot, cvg_buf_slice(&clock))
	{
		int64		hash = cvg_dot_hash((CvgDot) {dot.id, dot.value});

		found |= hash_search(erased, &hash, HASH_FIND, NULL) != NULL;
	}
	cvg_buf_free(&clock);
	return found;
}
