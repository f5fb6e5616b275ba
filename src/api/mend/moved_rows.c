/*-------------------------------------------------------------------------
 *
 * moved_rows.c
 *	  The choices for the writes and the children that a move of a row has left behind.
 *
 * A loss of the kind "moved", or the tombstone of the old key, has the row's tag.  Only an office
 * has all rows, so only there do we look for the row that has this tag now.  Most moves in a split
 * table change only the split column, so we first look among the rows that have the rest of the old
 * key.  But that may read the table each time, so many rows are all found in one scan, and so are
 * those of any other table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "api/mend/choices.h"
#include "api/mend/moved_rows.h"
#include "api/mend/row_sql.h"
#include "catalog/pg_type.h"
#include "core/log/incarnation.h"
#include "core/log/label.h"
#include "group/members/give_orders.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/catalog/label_columns.h"
#include "node/catalog/losses.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "storage/log/attach.h"
#include "storage/loss/column_roles.h"
#include "storage/loss/deleted_parents.h"
#include "storage/merge/counter.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"

/* At most this many rows, or parents, are looked for one by one. */
#define MAX_ROWS	100

/* The rows (CvgRowTexts) that have a tag. */
typedef struct Tagged
{
	CvgMoveTag	tag;
	List	   *rows;
} Tagged;

/* What the open losses of one key say. */
typedef struct LateWrites
{
	const char *key;			/* JSON */
	const char *tag;
	List	   *updates;		/* of CvgRowTexts, the oldest first */
	bool		is_removed;		/* one of those is a whole version, which an office has removed */
	CvgMoveEvent last;			/* the latest event other than an update, or 0 */
	HTAB	   *found;			/* see find_many() */
} LateWrites;

/* converge_internal.move_tag(state): return the tag that a row state has stored. */
CVG_FUNCTION(move_tag)
{
	CvgLineage	lineage;
	char		text[CVG_MOVE_TAG_TEXT];

	if (!cvg_stored_lineage(cvg_datum_slice(PG_GETARG_DATUM(0)), &lineage))
		PG_RETURN_NULL();
	PG_RETURN_TEXT_P(cstring_to_text(cvg_move_tag_text(&lineage.tag, text)));
}

char *
cvg_tag_of_moved(const CvgRowTexts *row, CvgSlice state)
{
	CvgLineage	lineage;
	Datum		json;

	if (state.len > 0)
		return cvg_has_moved_away(state, cvg_slice(NULL, 0)) &&
				cvg_stored_lineage(state, &lineage) ?
			cvg_move_tag_text(&lineage.tag, palloc(CVG_MOVE_TAG_TEXT)) :
			NULL;
	if (!cvg_has_move_losses(row->relid))
		return NULL;
	json = cvg_row_jsonb(row, NULL);
	return json != (Datum) 0 ? cvg_recorded_move(row->relid, cvg_json_text(json)) : NULL;
}

/* Return the condition that a row has the values of a JSON object. */
static char *
condition_of(const char *key)
{
	return cvg_trusted_text("SELECT converge_internal.key_condition($1::jsonb)", "s", key);
}

/* Return the key of a row in JSON. */
static char *
key_of(const CvgRowTexts *row)
{
	return cvg_json_text(cvg_row_jsonb(row, cvg_identifying_columns(row->relid)));
}

/* Return the rows (CvgRowTexts) of a table that meet a condition, and have this tag. */
static List *
select_tagged(Oid relid, const char *condition, const char *tag)
{
	uint64		n = cvg_sql(psprintf("SELECT COALESCE(c.*) FROM %s c WHERE %s AND"
									 " converge_internal.move_tag(converge_internal.state(c.*))"
									 " OPERATOR(pg_catalog.=) $1", cvg_own_rows(relid), condition),
							"s", tag);
	SPITupleTable *result = SPI_tuptable;
	List	   *rows = NIL;

	for (uint64 i = 0; i < n; i++)
		rows = lappend(rows, cvg_result_row(relid, result, i, 1));
	return rows;
}

/* Return the entry for the text of a tag in the result of find_many(), and add it if need be. */
static Tagged *
entry_of(HTAB *found, const char *text)
{
	CvgMoveTag	tag = {0};
	bool		exists;
	Tagged	   *entry;

	(void) hex_decode(text, Min(strlen(text), 2 * sizeof(tag.bytes)), (char *) tag.bytes);
	entry = hash_search(found, &tag, HASH_ENTER, &exists);
	if (!exists)
		entry->rows = NIL;
	return entry;
}

/* Return a table of Tagged for these tags (char *), or NULL if they are few. */
static HTAB *
find_many(Oid relid, List *tags)
{
	HTAB	   *found;
	SPITupleTable *result;
	uint64		n;

	if (list_length(tags) <= (cvg_table_access(relid).split_column != 0 ? MAX_ROWS : 1))
		return NULL;
	found = CVG_HASH_CREATE("pg_converge moved rows", CvgMoveTag, Tagged, CurrentMemoryContext);
	n = cvg_sql(psprintf("SELECT * FROM (SELECT COALESCE(c.*),"
						 " converge_internal.move_tag(converge_internal.state(c.*)) FROM %s c)"
						 " t (r, tag) WHERE tag OPERATOR(pg_catalog.=)"
						 " ANY (SELECT pg_catalog.unnest($1::pg_catalog.text[]))",
						 cvg_own_rows(relid)), "s", cvg_array_text(tags));
	result = SPI_tuptable;
	for (uint64 i = 0; i < n; i++)
	{
		Tagged	   *entry = entry_of(found, SPI_getvalue(result->vals[i], result->tupdesc, 2));

		entry->rows = lappend(entry->rows, cvg_result_row(relid, result, i, 1));
	}
	return found;
}

/*
 * Return the rows (CvgRowTexts) with a tag.  "found" is from find_many(), and "old_key" is JSON.
 * Unless "all" is set, the search may end with the rows that have the rest of that key.
 */
static List *
rows_with_tag(Oid relid, HTAB *found, const char *tag, const char *old_key, bool all)
{
	AttrNumber	split_column = cvg_table_access(relid).split_column;
	List	   *rows = NIL;

	if (found != NULL)
		return entry_of(found, tag)->rows;
	if (split_column != 0 && !all)
		rows = select_tagged(relid,
							 cvg_trusted_text("SELECT converge_internal.key_condition("
											  "$1::jsonb - $2)", "ss", old_key,
											  get_attname(relid, split_column, false)), tag);
	return rows != NIL ? rows : select_tagged(relid, "true", tag);
}

/* Return the query that lists the choices for the table of an offer. */
static char *
query_of_choices(const CvgOffer *offer)
{
	return psprintf("SELECT subject, choice, command FROM converge.choices(%s);", offer->table);
}

/* Offer the query that lists the choices, which this node or this finding cannot work out. */
static void
offer_to_look(CvgOffer *offer)
{
	cvg_offer(offer, (CvgChoice) {
		NULL, cvg_branches() != NIL ? "office" : "look",
		psprintf("Rows have moved to other keys. %s query lists the choices for them:",
				 cvg_branches() != NIL ? "At an office, this" : "This"),
		query_of_choices(offer)
	});
}

/* Is a table too large for check() to look for its moved rows, or is this no office? */
static bool
cannot_look(const CvgOffer *offer, Oid relid)
{
	int64		pages = offer->is_brief ? cvg_try_lock_count_pages(relid) : 0;

	return cvg_own_branch() != NULL || pages < 0 || pages > CVG_SMALL_PAGES / CVG_BRIEF_ROWS;
}

/* ----------------------------------------------------------------
 *		Late updates and deletes
 * ----------------------------------------------------------------
 */

/*
 * Return the expression that repeats the late updates of a column in "row", or NULL if there is
 * nothing to repeat.  What was added to a counter is added again.
 */
static char *
repeated_value(const CvgRelColumn *col, const CvgRowTexts *row, List *updates)
{
	const char *name = cvg_column_name(row->relid, col->attnum);
	char	   *value = NULL;

	foreach_ptr(CvgRowTexts, update, updates)
	{
		const char *text = update->values[col->attnum];

		if (!update->known[col->attnum])
			continue;
		if (cvg_column_is_counter(col) && text != NULL && text[0] == '+')
			value = psprintf("%s + %s::%s", value != NULL ? value : name,
							 quote_literal_cstr(text + 1),
							 cvg_base_type_name(row->relid, col->attnum));
		else if (!cvg_texts_agree(update, row, col->attnum))
			value = cvg_value_constant(update, col->attnum);
		else
			value = NULL;
	}
	return value;
}

/* Would a whole value undo what others have done to a column, since it is merged by its parts? */
static bool
merges_parts(const CvgRelColumn *col)
{
	return col->crdt != NULL ||
		(col->strategy != NULL && col->strategy->kind != CVG_STRATEGY_LWW &&
		 !cvg_column_is_counter(col));
}

/* Offer to repeat the late updates in the row as it is now, unless it has their values. */
static void
offer_update(CvgOffer *offer, const LateWrites *late, const CvgRowTexts *row)
{
	const CvgRel *rel = cvg_rel(offer->relation);
	StringInfo	sets = makeStringInfo();
	StringInfo	others = makeStringInfo();
	char	   *key = key_of(row);

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];
		const char *name = cvg_column_name(row->relid, col->attnum);
		char	   *value = rel->desc->columns[i].keypos != 0 ? NULL :
			repeated_value(col, row, late->updates);

		/* a removed version may refer to a parent that was removed with it */
		if (value != NULL &&
			(merges_parts(col) ||
			 (late->is_removed && cvg_column_is_reference(offer->relation, col->attnum))))
			appendStringInfo(others, "%s%s", others->len > 0 ? ", " : "", name);
		else if (value != NULL)
			appendStringInfo(sets, "%s%s = %s", sets->len > 0 ? ", " : "", name, value);
	}
	if (sets->len > 0)
		cvg_offer(offer, (CvgChoice) {
			late->key, "repeat",
			late->is_removed ?
				psprintf("Row %s was another version of row %s. If its values are the right ones, "
						 "write them there:", late->key, key) :
				psprintf("Row %s is now row %s. If the update that has missed it is still wanted, "
						 "repeat it there, once:", late->key, key),
			psprintf("UPDATE %s SET %s WHERE %s;", cvg_qualified_name(row->relid), sets->data,
					 condition_of(key))
		});
	if (others->len > 0)
		cvg_offer(offer, (CvgChoice) {
			late->key, "compare",
			psprintf("Row %s is now row %s. Compare these values with the lost ones, and "
					 "make the missing changes again:", late->key, key),
			psprintf("SELECT %s FROM %s WHERE %s;", others->data, cvg_qualified_name(row->relid),
					 condition_of(key))
		});
}

/* Offer to delete a row, for a reason that ends with a colon. */
static void
offer_delete(CvgOffer *offer, const LateWrites *late, const char *key, const char *meaning)
{
	cvg_offer(offer, (CvgChoice) {
		late->key, "delete", meaning,
		psprintf("DELETE FROM %s WHERE %s;", cvg_qualified_name(RelationGetRelid(offer->relation)),
				 condition_of(key))
	});
}

/* Offer to give a late child the label of its parents, unless it has left its key. */
static void
offer_to_relabel(CvgOffer *offer, void *arg)
{
	const LateWrites *late = arg;
	Oid			relid = RelationGetRelid(offer->relation);
	const char *condition = condition_of(late->key);

	if (cvg_sql(psprintf("SELECT FROM %s WHERE %s", cvg_own_rows(relid), condition), "") > 0)
		cvg_offer(offer, (CvgChoice) {
			late->key, "follow",
			psprintf("The parent of row %s has moved without it. If the row belongs to that "
					 "parent, move it too:", late->key),
			psprintf("UPDATE %s SET " CVG_LABEL_COLUMN " = NULL WHERE %s;",
					 cvg_qualified_name(relid), condition)
		});
}

/*
 * Return the name of the other office that has changed only the reader of a row, or NULL.  It may
 * have repeated the late writes already (replication/apply/repeated_writes.c).
 */
static char *
office_that_repeats(const LateWrites *late, const CvgRowTexts *row, const char *key)
{
	CvgAccess	access = cvg_table_access(row->relid);
	const char *old = access.is_label ? cvg_json_get(late->key, CVG_LABEL_COLUMN) : NULL;
	CvgLabel	label = cvg_label_parse(cvg_slice_cstring(old != NULL ? old : ""));
	const char *now = row->values[access.split_column];
	char	   *mover;

	if (label.kind != CVG_LABEL_OWNED ||
		!cvg_label_owners_equal(label, cvg_label_parse(cvg_slice_cstring(now))) ||
		cvg_sql(psprintf("SELECT converge_internal.state(c.*) FROM %s c WHERE %s",
						 cvg_own_rows(row->relid), condition_of(key)), "") == 0)
		return NULL;
	mover = cvg_slice_string(
		cvg_incarnation_node(cvg_rowstate_birth(cvg_sql_bytes(0, 1)).replica));
	return strcmp(mover, cvg_node_name) != 0 && !cvg_node_is_branch(mover) &&
		!cvg_node_was_removed(cvg_db(), mover) ? mover : NULL;
}

/* Offer the choices for the other losses of one key.  arg is a LateWrites. */
static void
offer_for_key(CvgOffer *offer, void *arg)
{
	const LateWrites *late = arg;
	List	   *rows = rows_with_tag(RelationGetRelid(offer->relation), late->found, late->tag,
									 late->key, late->last == CVG_MOVE_TWICE);

	foreach_ptr(CvgRowTexts, row, rows)
	{
		char	   *key = key_of(row);
		char	   *office = late->updates != NIL ? office_that_repeats(late, row, key) : NULL;

		if (office != NULL)
			cvg_offer(offer, (CvgChoice) {
				late->key, "office",
				psprintf("Node \"%s\" has changed the reader of row %s, and may have repeated the "
						 "update. There, this query lists what is left to do:", office, late->key),
				query_of_choices(offer)
			});
		else if (late->updates != NIL)
			offer_update(offer, late, row);
		if (late->last == CVG_MOVE_LATE_DELETE)
			offer_delete(offer, late, key,
						 psprintf("Row %s is now row %s. If the delete that has missed it is still "
								  "wanted, repeat it there:", late->key, key));
		else if (late->last == CVG_MOVE_TWICE && list_length(rows) > 1)
			offer_delete(offer, late, key,
						 psprintf("Two nodes have moved row %s, and it exists twice. If row %s is "
								  "the wrong one, delete it:", late->key, key));
		else if (late->last == CVG_MOVE_UNARCHIVED)
			offer_delete(offer, late, key,
						 psprintf("Row %s is back, since the office seems to have lost its copy in "
								  "an archive. If it was only deleted, delete it again:", key));
	}
}

void
cvg_offer_for_moved(CvgOffer *offer, void *arg)
{
	Oid			relid = RelationGetRelid(offer->relation);
	List	   *losses = cvg_move_losses(relid, offer->is_brief ? CVG_BRIEF_ROWS : PG_INT32_MAX);
	List	   *keys = NIL;
	List	   *tags = NIL;
	HTAB	   *found;

	foreach_ptr(CvgMoveLoss, loss, losses)
	{
		LateWrites *late = keys != NIL ? llast(keys) : NULL;

		if (loss->event == CVG_MOVE_LATE_CHILD)
		{
			cvg_try_offer(offer, offer_to_relabel, &(LateWrites) {loss->key});
			continue;
		}
		if (late == NULL || strcmp(late->key, loss->key) != 0 || strcmp(late->tag, loss->tag) != 0)
		{
			late = palloc_object(LateWrites);
			*late = (LateWrites) {loss->key, loss->tag};
			keys = lappend(keys, late);
			tags = lappend(tags, unconstify(char *, loss->tag));
		}
		late->is_removed |= loss->event == CVG_MOVE_DOUBLE;
		if (loss->event != CVG_MOVE_LATE_UPDATE && loss->event != CVG_MOVE_DOUBLE)
			late->last = loss->event;
		else if (loss->texts != NULL)
			late->updates = lappend(late->updates, cvg_texts_from_array(
				relid, OidInputFunctionCall(F_ARRAY_IN, pstrdup(loss->texts), TEXTOID, -1)));
	}
	if (keys != NIL && cannot_look(offer, relid))
	{
		offer_to_look(offer);
		return;
	}
	found = find_many(relid, tags);
	foreach_ptr(LateWrites, late, keys)
	{
		late->found = found;
		cvg_try_offer(offer, offer_for_key, late);
	}
}

/* ----------------------------------------------------------------
 *		Late children
 * ----------------------------------------------------------------
 */

/* Offer to point the rows that refer to the values "old" to the parent as it is now. */
static void
offer_to_point(CvgOffer *offer, const CvgOrphanKey *key, const CvgForeignKey *foreign_key,
			   const CvgRowTexts *old, const CvgRowTexts *parent)
{
	StringInfo	sets = makeStringInfo();
	StringInfo	terms = makeStringInfo();

	foreach_ptr(CvgKeyPair, pair, foreign_key->pairs)
	{
		const char *name = cvg_column_name(foreign_key->child, pair->referring);

		appendStringInfo(terms, "%s%s = %s", terms->len > 0 ? " AND " : "", name,
						 cvg_value_constant(old, pair->referred));
		if (!cvg_texts_agree(old, parent, pair->referred))
			appendStringInfo(sets, "%s%s = %s", sets->len > 0 ? ", " : "", name,
							 cvg_value_constant(parent, pair->referred));
	}
	if (sets->len > 0)
		cvg_offer(offer, (CvgChoice) {
			key->name, "follow",
			psprintf("The parent %s has moved, and is now row %s. If its orphans belong to it, "
					 "move them too:", cvg_json_text(cvg_row_jsonb(old, NULL)), key_of(parent)),
			psprintf("UPDATE %s SET %s WHERE %s;", cvg_own_rows(key->table), sets->data,
					 terms->data)
		});
}

/* Return the first missing parents (CvgRowTexts) of a key's orphans, with the referred columns. */
static List *
missing_parents(const CvgOrphanKey *key, const CvgForeignKey *foreign_key, int limit)
{
	StringInfo	columns = makeStringInfo();
	List	   *parents = NIL;
	SPITupleTable *result;
	uint64		n;

	foreach_ptr(CvgKeyPair, pair, foreign_key->pairs)
		appendStringInfo(columns, "%sc.%s", columns->len > 0 ? ", " : "",
						 cvg_column_name(foreign_key->child, pair->referring));
	n = cvg_sql(psprintf("SELECT DISTINCT %s %s LIMIT %d", columns->data, cvg_orphan_clauses(key),
						 limit), "");
	result = SPI_tuptable;
	for (uint64 i = 0; i < n; i++)
	{
		CvgRowTexts *parent = cvg_texts_new(foreign_key->parent);
		int			column = 0;

		foreach_ptr(CvgKeyPair, pair, foreign_key->pairs)
		{
			parent->known[pair->referred] = true;
			parent->values[pair->referred] = SPI_getvalue(result->vals[i], result->tupdesc,
														  ++column);
		}
		parents = lappend(parents, parent);
	}
	return parents;
}

/* Can a move of their parent leave the rows behind that refer to it by a foreign key? */
static bool
may_be_left_behind(const CvgForeignKey *foreign_key)
{
	Bitmapset  *key = cvg_identifying_columns(foreign_key->parent);
	bool		may = cvg_table_access(foreign_key->parent).split_column != 0;

	foreach_ptr(CvgKeyPair, pair, foreign_key->pairs)
		may |= bms_is_member(pair->referred, key);
	return may;
}

List *
cvg_offer_to_follow(CvgOffer *offer, const CvgOrphanKey *key)
{
	Oid			relid = cvg_root_table(key->parent);
	const CvgForeignKey *foreign_key = NULL;
	List	   *olds = NIL;
	List	   *tags = NIL;
	List	   *moved = NIL;
	HTAB	   *found;
	Relation	relation;

	if (!cvg_registration_find(relid, NULL) || (offer->is_brief && !cvg_orphan_key_is_small(key)))
		return NIL;
	foreach_ptr(CvgForeignKey, candidate, cvg_foreign_keys_to(relid))
	{
		if (candidate->id == key->id && may_be_left_behind(candidate))
			foreign_key = candidate;
	}
	relation = table_open(relid, AccessShareLock);
	foreach_ptr(CvgRowTexts, old, foreign_key == NULL ? NIL :
				missing_parents(key, foreign_key, offer->is_brief ? MAX_ROWS : PG_INT32_MAX))
	{
		CvgSlice	state;
		char	   *tag;

		(void) cvg_deleted_row(relation, old, &state);
		tag = cvg_tag_of_moved(old, state);
		if (tag == NULL)
			continue;
		olds = lappend(olds, old);
		tags = lappend(tags, tag);
		moved = lappend(moved, cvg_json_text(cvg_row_jsonb(old, NULL)));
	}
	table_close(relation, NoLock);
	if (moved != NIL && cannot_look(offer, relid))
	{
		offer_to_look(offer);
		return moved;
	}
	found = find_many(relid, tags);
	for (int i = 0; i < list_length(moved); i++)
	{
		foreach_ptr(CvgRowTexts, parent,
					rows_with_tag(relid, found, list_nth(tags, i), list_nth(moved, i), false))
			offer_to_point(offer, key, foreign_key, list_nth(olds, i), parent);
	}
	return moved;
}
