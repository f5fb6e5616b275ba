/*-------------------------------------------------------------------------
 *
 * access_plan.c
 *	  The rules by which converge.set_schema_access() places a table.
 *
 * The first rule that fits holds:
 *
 * 1. A table with the rule's column is split by it.
 * 2. A table is the child of all tables with read => 'own' to which it has a *binding* foreign key:
 *    one that is NOT NULL or ON DELETE CASCADE.
 * 3. A table is undecided if it has another key to a table that branches cannot read whole, or to
 *    the table of shops, or inherits from such a table.
 * 4. The others get what the rule says for them.
 *
 * Whatever is in doubt is undecided too: an unfit column, a copy of a label, a circle of children.
 * Rules 2 and 3 spread along the keys, each in one pass.  A table that is split stays so if neither
 * of the first two fits it any longer, so that dropping a key opens nothing.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "catalog/pg_inherits.h"
#include "node/catalog/label_columns.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "schema/ddl/access_plan.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/table_check.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* A table of the plan, or one that such a table refers to. */
typedef struct Table
{
	Oid			relid;
	CvgPlanned *planned;		/* NULL if it is not in the plan */
	CvgReach	present;		/* what branches read of it now */
	bool		is_own;			/* will it have read => 'own'? */
	List	   *keys;			/* the keys (CvgReference *) of planned tables to it */
	int			nwaits;			/* its sources that have yet to be placed */
	const char *by;				/* the column for which has_shops is known, or NULL */
	bool		has_shops;
} Table;

/* Return the entry of a table. */
static Table *
table_of(HTAB *tables, Oid relid)
{
	bool		found;
	Table	   *table = hash_search(tables, &relid, HASH_ENTER, &found);

	if (!found)
	{
		*table = (Table) {relid};
		table->present = cvg_registration_find(relid, NULL) ? cvg_table_access(relid).read :
			CVG_REACH_NONE;
		table->is_own = table->present == CVG_REACH_OWN;
	}
	return table;
}

/* Return the entry of the table that has a key.  Only those of the plan have keys. */
static Table *
child_of(HTAB *tables, const CvgReference *key)
{
	Table	   *child = hash_search(tables, &key->child, HASH_FIND, NULL);

	Assert(child != NULL && child->planned != NULL);
	return child;
}

/* Does a row belong to its parent by this key? */
static bool
is_binding(const CvgReference *key)
{
	return !key->is_partial && (key->is_required || key->cascades);
}

/* Return a table's keys to others, and one without columns for each that it inherits from. */
static List *
keys_of(Oid relid)
{
	List	   *keys = NIL;
	Relation	catalog = table_open(InheritsRelationId, AccessShareLock);
	ScanKeyData child;
	SysScanDesc scan;
	HeapTuple	tuple;

	foreach_ptr(CvgReference, key, cvg_references_from(relid))
		keys = key->parent != relid ? lappend(keys, key) : keys;
	ScanKeyInit(&child, Anum_pg_inherits_inhrelid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(relid));
	scan = systable_beginscan(catalog, InheritsRelidSeqnoIndexId, true, NULL, 1, &child);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		CvgReference *key = palloc_object(CvgReference);

		*key = (CvgReference) {relid, ((Form_pg_inherits) GETSTRUCT(tuple))->inhparent,
			.is_partial = true};
		keys = lappend(keys, key);
	}
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
	return keys;
}

/* ----------------------------------------------------------------
 *		Arguments
 * ----------------------------------------------------------------
 */

/* Return ", name => 'value'", or "" if the value is NULL. */
static const char *
argument(const char *name, const char *value)
{
	return value != NULL ? psprintf(", %s => %s", name, quote_literal_cstr(value)) : "";
}

/* Return the arguments that give a table an access that is not split. */
static char *
whole_arguments(const CvgPlanned *table, const char *read)
{
	return psprintf("%s%s", quote_literal_cstr(cvg_qualified_name(table->relid)),
					argument("read", read));
}

/* Return those that split it by a source, which is the value of the parameter "kind". */
static char *
split_arguments(const CvgPlanned *table, const char *kind, const char *source, const char *nulls)
{
	const CvgSchemaRule *rule = table->rule;

	return psprintf("%s%s%s%s%s", whole_arguments(table, "own"), argument("write", rule->write),
					argument(kind, source),
					rule->deletes != NULL ? psprintf(", deletes => %s", rule->deletes) : "",
					argument("nulls", nulls));
}

/* Does a list of names have this one? */
static bool
has_name(List *names, const char *name)
{
	foreach_ptr(char, other, names)
	{
		if (strcmp(other, name) == 0)
			return true;
	}
	return false;
}

/* Return the name for "through" that means a key of a table, and if possible none but "keys". */
static const char *
name_of_key(const CvgPlanned *table, const CvgReference *key, List *keys)
{
	List	   *others = list_difference_ptr(table->keys, keys);
	bool		is_ambiguous = false;

	foreach_ptr(CvgReference, other, others)
		is_ambiguous |= other->parent == key->parent;
	foreach_ptr(char, column, is_ambiguous ? key->columns : NIL)
	{
		bool		is_shared = false;

		foreach_ptr(CvgReference, other, others)
			is_shared |= has_name(other->columns, column);
		if (!is_shared)
			return quote_identifier(column);
	}
	return cvg_qualified_name(key->parent);
}

/* Return the value of "through" for some keys of a table. */
static const char *
through(const CvgPlanned *table, List *keys)
{
	List	   *names = NIL;
	const char *text = NULL;

	foreach_ptr(CvgReference, key, keys)
	{
		const char *name = name_of_key(table, key, keys);

		if (has_name(names, name))
			continue;
		names = lappend(names, unconstify(char *, name));
		text = text != NULL ? psprintf("%s, %s", text, name) : name;
	}
	return text;
}

/* ----------------------------------------------------------------
 *		The rules
 * ----------------------------------------------------------------
 */

/* Leave a table to a person.  Without a proposal (NULL), it is proposed to keep it closed. */
static void
leave_undecided(CvgPlanned *table, const char *reason, const char *proposal)
{
	table->place = CVG_PLACE_UNDECIDED;
	table->reason = reason;
	table->arguments = proposal != NULL ? proposal : whole_arguments(table, "none");
}

/* Split a table by a source.  "nulls" may be NULL. */
static void
split(CvgPlanned *table, CvgPlace place, const char *source, const char *nulls)
{
	table->place = place;
	table->read = "own";
	table->write = table->rule->write;
	table->source = source;
	table->has_label = place == CVG_PLACE_CHILD || nulls != NULL;
	table->arguments = split_arguments(table, place == CVG_PLACE_CHILD ? "through" : "by", source,
									   nulls);
}

/* Apply the first rule to a table. */
static void
try_column(Table *entry)
{
	CvgPlanned *table = entry->planned;
	const char *by = table->rule->by;
	HeapTuple	tuple = SearchSysCacheCopyAttName(table->relid, by);
	Form_pg_attribute column = tuple != NULL ? (Form_pg_attribute) GETSTRUCT(tuple) : NULL;

	if (!entry->is_own && get_attnum(table->relid, CVG_LABEL_COLUMN) != InvalidAttrNumber)
		leave_undecided(table, "it has a copy of the column \"_branch\"", NULL);
	else if (column == NULL)
		return;
	else if (!cvg_can_split_by(column))
		leave_undecided(table, psprintf("its column \"%s\" is unfit for a split", by), NULL);
	else if (!column->attnotnull && table->rule->nulls == NULL)
		leave_undecided(table, psprintf("its column \"%s\" may be null, and \"nulls\" is not given",
										by), split_arguments(table, "by", by, "none"));
	else
	{
		/* only a label can do without a key, and a table that has a label keeps it */
		bool		needs_label = cvg_present_key(table->relid)[0] == '\0' ||
			cvg_table_access(table->relid).is_label;
		const char *nulls = table->rule->nulls != NULL ? table->rule->nulls : "none";

		split(table, CVG_PLACE_COLUMN, by, !column->attnotnull || needs_label ? nulls : NULL);
		table->reason = psprintf("it has the column \"%s\"", by);
		entry->is_own = true;
	}
}

/* Find the children of the tables (Table *) with read => 'own', to any depth, and their sources. */
static void
find_children(HTAB *tables, List *own)
{
	for (int i = 0; i < list_length(own); i++)
	{
		foreach_ptr(CvgReference, key, ((Table *) list_nth(own, i))->keys)
		{
			Table	   *child = child_of(tables, key);

			if (!is_binding(key) || (child->planned->place != CVG_PLACE_OTHERS &&
									 child->planned->place != CVG_PLACE_CHILD))
				continue;
			child->planned->place = CVG_PLACE_CHILD;
			child->planned->sources = lappend(child->planned->sources, key);
			child->nwaits++;
			if (!child->is_own)
				own = lappend(own, child);
			child->is_own = true;
		}
	}
}

/* Split a child, whose parents are all placed. */
static void
place_child(CvgPlanned *table)
{
	List	   *sources = NIL;

	/* in the order of the keys, which does not depend on what else is in the plan */
	foreach_ptr(CvgReference, key, table->keys)
	{
		if (list_member_ptr(table->sources, key))
			sources = lappend(sources, key);
	}
	table->sources = sources;
	split(table, CVG_PLACE_CHILD, through(table, sources), NULL);
	table->reason = "its rows cannot exist without a parent that is split";
}

/*
 * Place the children of the tables (Table *) with read => 'own', and return the planned ones among
 * all these, each after its parents.  The children in and below a circle are left waiting.
 */
static List *
order_children(HTAB *tables, List *own)
{
	List	   *placed = NIL;
	List	   *order = NIL;

	foreach_ptr(Table, table, own)
	{
		if (table->nwaits == 0)
			placed = lappend(placed, table);
	}
	for (int i = 0; i < list_length(placed); i++)
	{
		Table	   *parent = list_nth(placed, i);

		if (parent->planned != NULL && parent->planned->read != NULL)
			order = lappend(order, parent->planned);
		foreach_ptr(CvgReference, key, parent->keys)
		{
			Table	   *child = child_of(tables, key);

			if (!list_member_ptr(child->planned->sources, key) || --child->nwaits > 0)
				continue;
			place_child(child->planned);
			placed = lappend(placed, child);
		}
	}
	return order;
}

/* Leave a child undecided that is in or below a circle. */
static void
leave_circle(HTAB *tables, CvgPlanned *table)
{
	List	   *placed = NIL;

	foreach_ptr(CvgReference, key, table->sources)
	{
		if (table_of(tables, key->parent)->nwaits == 0)
			placed = lappend(placed, key);
	}
	leave_undecided(table, "its foreign keys lead into a circle", placed == NIL ? NULL :
					split_arguments(table, "through", through(table, placed), NULL));
}

/* Is a table the list of shops: does a column of this name refer to it? */
static bool
has_shops(Table *table, const char *by)
{
	if (table->by != NULL && strcmp(table->by, by) == 0)
		return table->has_shops;
	table->by = by;
	table->has_shops = false;
	foreach_ptr(CvgReference, key, cvg_references_to(table->relid))
		table->has_shops |= list_length(key->columns) == 1 && has_name(key->columns, by);
	return table->has_shops;
}

/* Leave a table undecided because of a key to a table of which branches do not read all. */
static void
doubt(HTAB *tables, CvgPlanned *table, CvgReference *key)
{
	Table	   *parent = table_of(tables, key->parent);
	bool		can_follow = parent->is_own && parent->nwaits == 0 && key->columns != NIL;

	leave_undecided(table,
					psprintf("it %s %s, which branches cannot read whole",
							 key->columns != NIL ? "refers to" : "inherits from",
							 cvg_qualified_name(key->parent)), !can_follow ? NULL :
					split_arguments(table, "through", through(table, list_make1(key)), NULL));
}

/* Apply the third rule to a table that no earlier one fits, without regard to other such tables. */
static void
try_keys(HTAB *tables, CvgPlanned *table)
{
	if (table_of(tables, table->relid)->is_own)
		leave_undecided(table, "no rule would split it any longer", NULL);
	foreach_ptr(CvgReference, key, table->keys)
	{
		Table	   *parent = table_of(tables, key->parent);

		if (table->place != CVG_PLACE_OTHERS)
			return;
		if (parent->is_own || (parent->planned == NULL && parent->present != CVG_REACH_ALL))
			doubt(tables, table, key);
		else if (has_shops(parent, table->rule->by))
			leave_undecided(table,
							psprintf("it refers to %s, as the columns \"%s\" do",
									 cvg_qualified_name(key->parent), table->rule->by),
							list_length(key->columns) != 1 ? NULL :
							split_arguments(table, "by", linitial(key->columns),
											key->is_required ? NULL : "none"));
	}
}

/* Leave the tables undecided that refer to these undecided ones (CvgPlanned *), to any depth. */
static void
spread_doubts(HTAB *tables, List *undecided)
{
	for (int i = 0; i < list_length(undecided); i++)
	{
		CvgPlanned *parent = list_nth(undecided, i);

		foreach_ptr(CvgReference, key, table_of(tables, parent->relid)->keys)
		{
			CvgPlanned *child = child_of(tables, key)->planned;

			if (child->place != CVG_PLACE_OTHERS)
				continue;
			doubt(tables, child, key);
			undecided = lappend(undecided, child);
		}
	}
}

/* Apply the last rule to a table. */
static void
place_other(CvgPlanned *table)
{
	table->read = table->rule->others;
	table->write = table->read != NULL ? "none" : NULL;
	table->reason = "it has neither the column nor a foreign key that ties it to a shop";
	table->arguments = table->read != NULL ? whole_arguments(table, table->read) : NULL;
}

/* ----------------------------------------------------------------
 *		Plans
 * ----------------------------------------------------------------
 */

CvgPlanned *
cvg_planned_table(Oid relid, const CvgSchemaRule *rule)
{
	CvgPlanned *table = palloc_object(CvgPlanned);

	*table = (CvgPlanned) {relid, rule};
	return table;
}

/* Enter the planned tables and their keys, apply the first rule, and return the "own" tables. */
static List *
enter_tables(HTAB *tables, List *planned)
{
	List	   *own = NIL;

	foreach_ptr(CvgPlanned, table, planned)
	{
		Table	   *entry = table_of(tables, table->relid);

		*table = (CvgPlanned) {table->relid, table->rule,.keys = keys_of(table->relid)};
		entry->planned = table;
		try_column(entry);
		if (entry->is_own)
			own = lappend(own, entry);
	}
	foreach_ptr(CvgPlanned, table, planned)
	{
		foreach_ptr(CvgReference, key, table->keys)
		{
			Table	   *parent = table_of(tables, key->parent);

			if (parent->keys == NIL && parent->planned == NULL && parent->is_own)
				own = lappend(own, parent);
			parent->keys = lappend(parent->keys, key);
		}
	}
	return own;
}

List *
cvg_plan_access(List *planned)
{
	HTAB	   *tables = CVG_HASH_CREATE("pg_converge access plan", Oid, Table,
										 CurrentMemoryContext);
	List	   *own = enter_tables(tables, planned);
	List	   *undecided = NIL;
	List	   *order;

	find_children(tables, list_copy(own));
	order = order_children(tables, own);
	foreach_ptr(CvgPlanned, table, planned)
	{
		if (table_of(tables, table->relid)->nwaits > 0)
			leave_circle(tables, table);
		else if (table->place == CVG_PLACE_OTHERS)
			try_keys(tables, table);
		if (table->place == CVG_PLACE_UNDECIDED)
			undecided = lappend(undecided, table);
	}
	spread_doubts(tables, undecided);
	foreach_ptr(CvgPlanned, table, planned)
	{
		if (table->place == CVG_PLACE_OTHERS)
			place_other(table);
		if (table->place == CVG_PLACE_OTHERS || table->place == CVG_PLACE_UNDECIDED)
			order = lappend(order, table);
	}
	hash_destroy(tables);
	return order;
}

char *
cvg_planned_call(const CvgPlanned *table)
{
	return table->arguments != NULL ?
		psprintf("SELECT converge.set_branch_access(%s);", table->arguments) : NULL;
}

void
cvg_place_table(const CvgPlanned *table)
{
	Assert(table->read != NULL);
	SPI_connect();
	(void) cvg_sql(psprintf("SELECT converge_internal.set_access_by_rule(%s)", table->arguments),
				   "");
	SPI_finish();
	if (strcmp(table->read, "none") != 0)
		cvg_unplaced_forget(table->relid);
}
