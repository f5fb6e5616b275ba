/*-------------------------------------------------------------------------
 *
 * count_once.c
 *	  converge.count_once(): taking back the initial counts that were added to another.
 *
 * Each such *seed* (storage/merge/counter_seeds.h) has a loss of the kind "counted_twice".  It is
 * subtracted as an item with the seed's id, so it is taken back once, however many nodes do that.
 *
 * If a seed is not under the key of its loss, we search the table for the rows that had that key.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/choices.h"
#include "api/mend/mend.h"
#include "api/mend/row_sql.h"
#include "api/mend/write_times.h"
#include "common/hashfn.h"
#include "node/catalog/history.h"
#include "node/catalog/losses.h"
#include "node/catalog/replicated.h"
#include "storage/log/attach.h"
#include "storage/loss/rowjson.h"
#include "storage/merge/counter.h"
#include "storage/merge/counter_seeds.h"
#include "storage/merge/united_counts.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* An open loss of a seed. */
typedef struct Loss
{
	int64		id;
	Datum		key;			/* jsonb */
	int64		key_tag;
	const char *column;			/* its present name */
	CvgSeed		seed;			/* with an id only for a row that has lost its seeds in a dump */
	const char *dumped_sum;		/* if the loss is from a dump: what the column showed; else NULL */
	List	   *keys;			/* Jsonb of the rows in which the search has found the seed */
} Loss;

/* A search of a table for the seeds of some losses. */
typedef struct Search
{
	List	   *losses;
	Relation	leaf;
	MemoryContext mcxt;			/* for the results */
} Search;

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

/* Return the present name of the column that had this one at some time. */
static const char *
present_name(Oid relid, const char *name, CvgStamp time)
{
	int			npast;
	const CvgPastColumn *past = cvg_history_columns(relid, &npast);
	const CvgPastColumn *then = NULL;

	for (const CvgPastColumn *p = past; p < past + npast; p++)
	{
		if (p->since <= time && cvg_slice_eq(p->name, cvg_slice_cstring(name)) &&
			(then == NULL || p->since > then->since))
			then = p;
	}
	return then != NULL ? get_attname(relid, then->attnum, false) : name;
}

/* Make a Loss of a record. */
static Loss *
read_loss(Oid relid, const CvgSeedLoss *record)
{
	Loss	   *loss = palloc0_object(Loss);
	CvgDot		start = record->start;

	loss->id = record->id;
	loss->key = DirectFunctionCall1(jsonb_in, CStringGetDatum(record->key));
	loss->key_tag = cvg_key_tag(loss->key);
	loss->column = present_name(relid, record->column, record->defined_at);
	loss->seed.start = start;
	loss->seed.id = hash_bytes_extended(start.replica.data, (int) start.replica.len, start.stamp);
	loss->seed.amount = pstrdup(record->amount);
	loss->dumped_sum = record->dumped_sum;
	return loss;
}

/* Return the position of a loss's column in rel->columns, or -1 if that is no counter any more. */
static int
counter_of(const CvgRel *rel, const Loss *loss)
{
	int			column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(loss->column));

	return column >= 0 && cvg_column_is_counter(&rel->columns[column]) ? column : -1;
}

/* Return the seed of a loss, if it counts beside an earlier one in this row state; else NULL. */
static const CvgSeed *
surplus_seed(CvgRel *rel, CvgSlice state, const Loss *loss)
{
	int			column = counter_of(rel, loss);
	List	   *seeds = column >= 0 ? cvg_counter_seeds(rel, column, state) : NIL;

	foreach_ptr(CvgSeed, seed, list_copy_tail(seeds, 1))
	{
		if (cvg_dots_cmp(seed->start, loss->seed.start) == 0)
			return seed;
	}
	return NULL;
}

/* Return a row with the values of a key, or NULL if the key's columns have other names by now. */
static CvgRowTexts *
row_with_key(CvgMend *mend, const CvgRel *rel, Datum json)
{
	Jsonb	   *key = DatumGetJsonbP(json);

	if (JB_ROOT_COUNT(key) != (uint32) rel->desc->nkeys)
		return NULL;
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		CvgSlice	name = rel->desc->columns[rel->desc->keycols[i]].name;

		if (getKeyJsonValueFromContainer(&key->root, (const char *) name.data, (int) name.len,
										 NULL) == NULL)
			return NULL;
	}
	return cvg_row_with_values(mend, cvg_texts_new(rel->rootid), key, "key");
}

/* Are the seeds of all these losses still under their keys? */
static bool
are_in_place(CvgMend *mend, Relation relation, const CvgUniqueIndex *index, List *losses)
{
	bool		found = true;

	foreach_ptr(Loss, loss, losses)
	{
		CvgRowTexts *key;
		CvgSlice	state = {0};

		SPI_connect();			/* frees the memory of each row */
		if ((key = row_with_key(mend, cvg_rel(relation), loss->key)) != NULL)
			state = cvg_visible_state(key, index);
		found = state.len > 0 && surplus_seed(cvg_rel(relation), state, loss) != NULL;
		SPI_finish();
		if (!found)
			break;
	}
	return found;
}

/* Add a row's key to the losses whose seeds it has.  A CvgRowFn that goes on; arg is the Search. */
static bool
search_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Search	   *search = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgBuf		bytes = cvg_new_buf();
	List	   *seeds = NIL;
	Datum		key;
	int64		tag;

	for (int i = 0; state.len > 0 && i < rel->desc->ncolumns; i++)
	{
		if (cvg_column_is_counter(&rel->columns[i]))
			seeds = list_concat(seeds, list_copy_tail(cvg_counter_seeds(rel, i, state), 1));
	}
	if (seeds == NIL)
		return true;
	cvg_rel_put_key(rel, slot, &bytes);
	key = cvg_key_json(search->leaf, rel, cvg_buf_slice(&bytes));
	tag = cvg_key_tag(key);
	foreach_ptr(Loss, loss, search->losses)
	{
		bool		had_key = tag == loss->key_tag;

		foreach_ptr(CvgSeed, seed, seeds)
			had_key |= cvg_seed_had_key(seed, loss->key_tag);
		if (had_key && surplus_seed(rel, state, loss) != NULL)
		{
			MemoryContext old = MemoryContextSwitchTo(search->mcxt);

			loss->keys = lappend(loss->keys, DatumGetJsonbPCopy(key));
			MemoryContextSwitchTo(old);
		}
	}
	return true;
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
 * Take back the seed of a loss in the row with this key, if it still counts beside an earlier one.
 * Returns false if that could not be done, as when the row is gone, or a trigger has prevented it.
 *
 * A row from a dump may have lost its seeds.  Then we go by the loss, if the sum is still the same.
 */
static bool
take_back(CvgMend *mend, Relation relation, const CvgUniqueIndex *index, const Loss *loss,
		  Datum json)
{
	Oid			relid = RelationGetRelid(relation);
	CvgRowTexts *key = row_with_key(mend, cvg_rel(relation), json);
	const CvgSeed *seed;
	CvgSlice	state;
	AttrNumber	attnum;
	char	   *found;

	if (key == NULL || counter_of(cvg_rel(relation), loss) < 0)
		return false;
	found = psprintf("SELECT w.* FROM %s q, LATERAL (SELECT COALESCE(w.*) AS old_row,"
					 " tableoid, ctid FROM %s w WHERE %s FOR NO KEY UPDATE) w",
					 cvg_row_constant(key), cvg_own_rows(relid), cvg_same_value_sql(index, 0));
	if (cvg_sql(found, "") != 1)
		return false;
	attnum = get_attnum(relid, loss->column);
	state = cvg_visible_state(key, index);
	seed = surplus_seed(cvg_rel(relation), state, loss);
	if (seed == NULL && (loss->dumped_sum == NULL || loss->keys != NIL))
		return true;
	if (seed == NULL &&
		cvg_sql(psprintf("%s WHERE (w.old_row).%s OPERATOR(pg_catalog.=) %s::%s", found,
						 cvg_column_name(relid, attnum),
						 quote_literal_cstr(loss->dumped_sum),
						 cvg_base_type_name(relid, attnum)), "") != 1)
		return false;
	subtract_seed(mend, relid, attnum, found, seed != NULL ? seed : &loss->seed);
	return mend->changes != NIL;
}

/* Take back the seed of a loss wherever it is, and acknowledge it.  Returns the number of rows. */
static int64
settle(CvgMend *mend, Relation relation, const CvgUniqueIndex *index, const Loss *loss)
{
	bool		is_settled = true;
	int64		n = 0;

	SPI_connect();				/* frees the memory of each loss */
	foreach_ptr(Jsonb, key, loss->keys != NIL ? loss->keys : list_make1(DatumGetPointer(loss->key)))
	{
		is_settled &= take_back(mend, relation, index, loss, JsonbPGetDatum(key));
		n += list_length(mend->changes);
		mend->changes = NIL;
	}
	if (is_settled)
	{
		CvgTrusted	caller = cvg_trusted_begin();

		(void) cvg_losses_acknowledge(cvg_db(), list_make1_oid(RelationGetRelid(relation)),
									  loss->id, loss->id);
		cvg_trusted_end(&caller);
	}
	SPI_finish();
	return n;
}

/* Take back the seeds, and acknowledge their losses.  This is the CvgMendFn for (table, key). */
static Datum
take_back_all(CvgMend *mend, Relation relation, FunctionCallInfo fcinfo)
{
	Oid			relid = RelationGetRelid(relation);
	const CvgUniqueIndex *index = key_index(relid);
	char	   *key = DatumGetCString(DirectFunctionCall1(jsonb_out, PG_GETARG_DATUM(1)));
	Search		search = {.mcxt = CurrentMemoryContext};
	int64		n = 0;

	if (index == NULL || cvg_rel(relation) == NULL)
		return Int64GetDatum(0);
	foreach_ptr(CvgSeedLoss, record, cvg_seed_losses(relid, key))
		search.losses = lappend(search.losses, read_loss(relid, record));
	if (!are_in_place(mend, relation, index, search.losses))
	{
		cvg_foreach_leaf(leaf, cvg_lock_table_tree(relid, AccessShareLock), NoLock)
		{
			search.leaf = leaf;
			(void) cvg_rel_each_row(cvg_rel(leaf), leaf, search_row, &search);
		}
	}
	foreach_ptr(Loss, loss, search.losses)
		n += settle(mend, relation, index, loss);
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
