/*-------------------------------------------------------------------------
 *
 * folded_keys.c
 *	  converge.folded_keys: the keys that a conversion such as lower(id) has made equal.
 *
 * folded_keys.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/hashfn.h"
#include "node/catalog/folded_keys.h"
#include "node/sql/sql.h"

#define OF_KEY	" FROM converge.folded_keys WHERE relid = $1 AND kind = $2 AND hash = $3"

CvgFoldedKey
cvg_displaced_key(Oid rootid, const CvgDescriptor *former, CvgSlice key)
{
	uint64		conversions = 0;

	/* a column gets a new number with new values, and then the same bytes mean another row */
	for (int i = 0; i < former->nkeys; i++)
		conversions += former->columns[former->keycols[i]].number;
	return (CvgFoldedKey) {rootid, CVG_KEY_DISPLACED,
						   (int64) hash_bytes_extended(key.data, (int) key.len, conversions)};
}

void
cvg_folded_key_add(CvgFoldedKey key, CvgSlice state, CvgStamp at)
{
	Assert(state.len > 0);
	(void) cvg_trusted_indexed_sql("INSERT INTO converge.folded_keys"
								   " VALUES ($1, $2, $3, $4, $5)"
								   " ON CONFLICT (relid, kind, hash)"
								   " DO UPDATE SET noted_at = $4, state = $5", "oilly",
								   key.rootid, key.kind, key.hash, at, &state);
}

CvgSlice
cvg_folded_key_find(CvgFoldedKey key)
{
	CvgSlice	state = {NULL, 0};
	CvgTrusted	caller;

	caller = cvg_trusted_begin();
	if (cvg_indexed_sql("SELECT state" OF_KEY, "oil", key.rootid, key.kind, key.hash) > 0)
	{
		MemoryContextSwitchTo(caller.mcxt);
		state = cvg_sql_bytes(0, 1);
	}
	cvg_trusted_end(&caller);
	return state;
}

void
cvg_folded_key_remove(CvgFoldedKey key)
{
	(void) cvg_trusted_indexed_sql("DELETE" OF_KEY, "oil", key.rootid, key.kind, key.hash);
}

void
cvg_folded_keys_trim(CvgStamp stable)
{
	(void) cvg_indexed_sql("DELETE FROM converge.folded_keys WHERE noted_at <= $1", "l",
						   stable);
}
