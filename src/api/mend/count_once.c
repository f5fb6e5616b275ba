/*-------------------------------------------------------------------------
 *
 * count_once.c
 *	  converge.count_once(): taking back the initial counts that were added to another.
 *
 * Each such *seed* (storage/merge/counter_seeds.h) has a loss of the kind "counted_twice".  It is
 * subtracted as an item with the seed's id, so it is taken back once, however many nodes do that.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/choices.h"
#include "api/mend/mend.h"
#include "api/mend/row_sql.h"
#include "api/mend/write_times.h"
#include "node/catalog/losses.h"
#include "storage/log/attach.h"
#include "storage/merge/counter.h"
#include "storage/merge/counter_seeds.h"
#include "storage/merge/united_counts.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* Selects the open losses of seeds in table $1 whose keys contain $2. */
static const char losses_query[] =
"SELECT id, key, column_name, lost_by FROM converge.losses l WHERE l.table = $1"
" AND kind = 'counted_twice' AND NOT acknowledged AND key @> $2::jsonb ORDER BY key, id";

enum
{
	LOSS_ID, LOSS_KEY, LOSS_COLUMN, LOSS_WRITER
};

/* Return the unique index by which the nodes identify the rows of a table, or NULL. */
static const CvgUniqueIndex *
key_index(Oid relid)
{
	foreach_ptr(CvgUniqueIndex, index, cvg_unique_indexes(relid))
	{
		if (bms_equal(index->columns, cvg_identifying_columns(relid)))
			return index;
	}
	return NULL;
}

/* Subtract a seed from a column of the row that the query "found" selects. */
static void
subtract_seed(CvgMend *mend, Oid relid, AttrNumber attnum, const char *found, const CvgSeed *seed)
{
	char	  **values = palloc0_array(char *, attnum + 1);
	CvgUpdate	update = {relid, bms_make_singleton(attnum), values, found, "true"};

	values[attnum] = psprintf("c.%s OPERATOR(pg_catalog.-) %s::%s", cvg_column_name(relid, attnum),
							  quote_literal_cstr(seed->amount), cvg_base_type_name(relid, attnum));
	cvg_uniting = (CvgUniting) {relid, seed->id, seed->start.stamp};
	PG_TRY();
	{
		cvg_mend_update(mend, list_make1(&update));
	}
	PG_FINALLY();
	{
		cvg_uniting.rootid = InvalidOid;
	}
	PG_END_TRY();
}

/*
 * Take back the seed of a loss, if it still counts beside an earlier one.  Returns false if that
 * could not be done, as when the row has another key by now, or a trigger has prevented it.
 */
static bool
take_back(CvgMend *mend, Relation relation, const CvgUniqueIndex *index, const CvgColumnText *loss)
{
	Oid			relid = RelationGetRelid(relation);
	Datum		json = DirectFunctionCall1(jsonb_in, CStringGetDatum(loss[LOSS_KEY]));
	CvgRowTexts *key = cvg_row_with_values(mend, cvg_texts_new(relid), DatumGetJsonbP(json), "key");
	char	   *found = psprintf("SELECT w.* FROM %s q, LATERAL (SELECT COALESCE(w.*) AS old_row,"
								 " tableoid, ctid FROM %s w WHERE %s FOR NO KEY UPDATE) w",
								 cvg_row_constant(key), cvg_own_rows(relid),
								 cvg_same_value_sql(index, 0));
	CvgSlice	state;
	CvgRel	   *rel;
	int			column;

	if (cvg_sql(found, "") != 1)
		return false;
	state = cvg_visible_state(key, index);
	rel = cvg_rel(relation);
	column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(loss[LOSS_COLUMN]));
	if (column < 0 || !cvg_column_is_counter(&rel->columns[column]))
		return false;
	foreach_ptr(CvgSeed, seed, list_copy_tail(cvg_counter_seeds(rel, column, state), 1))
	{
		if (!cvg_slice_eq(seed->start.replica, cvg_slice_cstring(loss[LOSS_WRITER])))
			continue;
		subtract_seed(mend, relid, rel->columns[column].attnum, found, seed);
		return mend->changes != NIL;
	}
	return true;
}

/* Take back the seeds, and acknowledge their losses.  This is the CvgMendFn for (table, key). */
static Datum
take_back_all(CvgMend *mend, Relation relation, FunctionCallInfo fcinfo)
{
	Oid			relid = RelationGetRelid(relation);
	const CvgUniqueIndex *index = key_index(relid);
	char	   *key = DatumGetCString(DirectFunctionCall1(jsonb_out, PG_GETARG_DATUM(1)));
	int64		n = 0;

	foreach_ptr(CvgColumnText, loss, cvg_catalog_rows(losses_query, relid, key))
	{
		int64		id = strtoi64(loss[LOSS_ID], NULL, 10);

		SPI_connect();			/* frees the memory of each row */
		if (index != NULL && take_back(mend, relation, index, loss))
		{
			CvgTrusted	caller = cvg_trusted_begin();

			(void) cvg_losses_acknowledge(cvg_db(), list_make1_oid(relid), id, id);
			cvg_trusted_end(&caller);
		}
		n += list_length(mend->changes);
		mend->changes = NIL;
		SPI_finish();
	}
	return Int64GetDatum(n);
}

/* converge.count_once(table, key): take back the surplus seeds, and return their number. */
CVG_FUNCTION(count_once)
{
	return cvg_mend(fcinfo, take_back_all);
}

/* Offer the choice for the finding counted_twice. */
void
cvg_offer_for_seeds(CvgOffer *offer, void *arg)
{
	if (cvg_trusted_text("SELECT id FROM converge.losses WHERE \"table\" = $1"
						 " AND kind = 'counted_twice' AND NOT acknowledged LIMIT 1", "o",
						 RelationGetRelid(offer->relation)) != NULL)
		cvg_offer(offer, (CvgChoice) {
			NULL, "count_once",
			"If only the first insert of a key should count, take back the others:",
			psprintf("SELECT converge.count_once(%s);", offer->table)
		});
}
