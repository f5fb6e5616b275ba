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
#include "node/catalog/notes.h"
#include "node/catalog/recovery.h"
#include "node/catalog/row_records.h"
#include "node/sql/sql.h"

/* Add the cvg_dot_hash() of a delete to a set. */
static void
add_delete(HTAB *erased, int64 hash)
{
	(void) hash_search(erased, &hash, HASH_ENTER, NULL);
}

HTAB *
cvg_erased_deletes_read(void)
{
	HTAB	   *erased = CVG_HASH_CREATE("pg_converge erased deletes", int64, int64,
										 CurrentMemoryContext);

	/* the offers first, since each is deleted after its notes were taken */
	foreach_ptr(CvgNamedBranch, branch, cvg_named_branches())
	{
		foreach_ptr(CvgColumnText, row,
					cvg_trusted_rows("SELECT jsonb_path_query($1::jsonb,"
									 " '$.items[*] ? (@.kind == \"row_erasure\").facts.deleted')",
									 "s", cvg_offer_read(branch->name, 0)))
			add_delete(erased, strtoi64(row[0], NULL, 10));
	}
	foreach_ptr(CvgNoteRow, note, cvg_note_rows("row_erasure", "[{}]"))
		add_delete(erased, cvg_facts_integer(&note->facts->root, "deleted"));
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
