/*-------------------------------------------------------------------------
 *
 * label_sources.c
 *	  Where the labels of a table come from: reading and writing the arguments of its trigger.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "catalog/namespace.h"
#include "catalog/pg_trigger.h"
#include "commands/trigger.h"
#include "nodes/makefuncs.h"
#include "parser/parse_coerce.h"
#include "storage/table/label_sources.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"
#include "utils/typcache.h"

bool
cvg_creates_label_trigger(const Node *stmt)
{
	const CreateTrigStmt *trigger = (const CreateTrigStmt *) stmt;

	return IsA(stmt, CreateTrigStmt) && !trigger->isconstraint && trigger->whenClause == NULL &&
		cvg_is_label_trigger(trigger->trigname) && list_length(trigger->funcname) == 2 &&
		strcmp(strVal(linitial(trigger->funcname)), CVG_SCHEMA) == 0;
}

/* A trigger that computes labels. */
typedef struct LabelTrigger
{
	Oid			relid;
	bool		is_clone;
	List	   *words;			/* its arguments (char *) that have yet to be read */
} LabelTrigger;

/* Return the LabelTrigger of a table as a list, or those of all tables for InvalidOid. */
static List *
find_triggers(Oid relid)
{
	Relation	catalog = table_open(TriggerRelationId, AccessShareLock);
	List	   *triggers = NIL;
	ScanKeyData keys[2];
	SysScanDesc scan;
	HeapTuple	tuple;
	NameData	name;

	namestrcpy(&name, CVG_TRIGGER_LABEL);
	ScanKeyInit(&keys[0], Anum_pg_trigger_tgrelid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(relid));
	ScanKeyInit(&keys[1], Anum_pg_trigger_tgname, BTEqualStrategyNumber, F_NAMEEQ,
				NameGetDatum(&name));
	scan = OidIsValid(relid) ?
		systable_beginscan(catalog, TriggerRelidNameIndexId, true, NULL, 2, keys) :
		systable_beginscan(catalog, InvalidOid, false, NULL, 1, &keys[1]);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_trigger form = (Form_pg_trigger) GETSTRUCT(tuple);
		LabelTrigger *trigger = palloc_object(LabelTrigger);
		bool		isnull;
		Datum		words = heap_getattr(tuple, Anum_pg_trigger_tgargs, RelationGetDescr(catalog),
										 &isnull);
		char	   *word = VARDATA(DatumGetByteaPCopy(words));

		*trigger = (LabelTrigger) {form->tgrelid, OidIsValid(form->tgparentid)};
		for (int i = 0; i < form->tgnargs; i++, word += strlen(word) + 1)
			trigger->words = lappend(trigger->words, word);
		triggers = lappend(triggers, trigger);
	}
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
	return triggers;
}

/* Read the next argument of a trigger, which is empty after the last. */
static const char *
next_word(LabelTrigger *trigger)
{
	const char *word = trigger->words != NIL ? linitial(trigger->words) : "";

	trigger->words = trigger->words != NIL ? list_delete_first(trigger->words) : NIL;
	return word;
}

/* Read the next argument if it is this keyword, and return whether it is. */
static bool
takes_keyword(LabelTrigger *trigger, const char *keyword)
{
	return trigger->words != NIL && strcmp(linitial(trigger->words), keyword) == 0 &&
		next_word(trigger) != NULL;
}

/* Read the name of a column of a table, and return its number.  If it is gone, sets *is_lost. */
static AttrNumber
next_column(LabelTrigger *trigger, Oid relid, bool *is_lost)
{
	AttrNumber	attnum = get_attnum(relid, next_word(trigger));

	*is_lost |= attnum <= 0;
	return Max(attnum, 0);
}

/* Read a link after its keyword, and add it to the sources unless a part of it is gone. */
static void
read_link(LabelTrigger *trigger, CvgLabelSources *sources)
{
	CvgLabelLink *link = palloc0_object(CvgLabelLink);
	Oid			schema = get_namespace_oid(next_word(trigger), true);
	bool		is_lost = false;

	link->parent = get_relname_relid(next_word(trigger), schema);
	link->parent_split = next_column(trigger, link->parent, &is_lost);
	for (; link->ncolumns < INDEX_MAX_KEYS && takes_keyword(trigger, "on"); link->ncolumns++)
	{
		link->columns[link->ncolumns] = next_column(trigger, sources->relid, &is_lost);
		link->parent_columns[link->ncolumns] = next_column(trigger, link->parent, &is_lost);
	}
	if (is_lost || link->ncolumns == 0)
		sources->has_lost = true;
	else
		sources->links = lappend(sources->links, link);
}

/* Return the number of a table's column of this name if it passes a test, and otherwise 0. */
static AttrNumber
own_column(Oid relid, const char *name, bool (*is_ours) (const FormData_pg_attribute *))
{
	HeapTuple	tuple = SearchSysCacheCopyAttName(relid, name);

	return tuple != NULL && is_ours((Form_pg_attribute) GETSTRUCT(tuple)) ?
		((Form_pg_attribute) GETSTRUCT(tuple))->attnum : 0;
}

CvgLabelSources *
cvg_label_sources_of(Oid relid)
{
	List	   *found = OidIsValid(relid) ? find_triggers(relid) : NIL;
	LabelTrigger *trigger;
	CvgLabelSources *sources;

	if (found == NIL)
		return NULL;
	trigger = linitial(found);
	sources = palloc0_object(CvgLabelSources);
	sources->relid = relid;
	sources->label = own_column(relid, CVG_LABEL_COLUMN, cvg_is_label_column);
	sources->row_id = own_column(relid, CVG_ROW_ID_COLUMN, cvg_is_row_id_column);
	if (takes_keyword(trigger, "by"))
		sources->by = next_column(trigger, relid, &sources->has_lost);
	if (takes_keyword(trigger, "nulls"))
	{
		sources->owns_nulls = takes_keyword(trigger, "own") && sources->by != 0;
		sources->hides_nulls = takes_keyword(trigger, "none") && sources->by != 0;
	}
	if (takes_keyword(trigger, "also_read_by"))
		sources->reader = next_column(trigger, relid, &sources->has_lost);
	while (sources->by == 0 && takes_keyword(trigger, "through"))
		read_link(trigger, sources);
	return sources;
}

/* Append an argument. */
static void
put_word(StringInfo out, const char *word)
{
	appendStringInfo(out, "%s%s", out->len > 0 ? ", " : "", quote_literal_cstr(word));
}

/* Append a keyword and the name of a column, unless that is 0. */
static void
put_column(StringInfo out, const char *keyword, Oid relid, AttrNumber attnum)
{
	if (attnum == 0)
		return;
	put_word(out, keyword);
	put_word(out, get_attname(relid, attnum, false));
}

char *
cvg_label_arguments(const CvgLabelSources *sources)
{
	StringInfoData out;

	initStringInfo(&out);
	put_column(&out, "by", sources->relid, sources->by);
	if (sources->owns_nulls || sources->hides_nulls)
		appendStringInfo(&out, ", 'nulls', '%s'", sources->owns_nulls ? "own" : "none");
	put_column(&out, "also_read_by", sources->relid, sources->reader);
	foreach_ptr(CvgLabelLink, link, sources->links)
	{
		put_word(&out, "through");
		put_word(&out, get_namespace_name(get_rel_namespace(link->parent)));
		put_column(&out, get_rel_name(link->parent), link->parent, link->parent_split);
		for (int i = 0; i < link->ncolumns; i++)
		{
			put_column(&out, "on", sources->relid, link->columns[i]);
			put_word(&out, get_attname(link->parent, link->parent_columns[i], false));
		}
	}
	return out.data;
}

int
cvg_find_link(List *links, const CvgLabelLink *wanted)
{
	for (int i = 0; i < list_length(links); i++)
	{
		CvgLabelLink link = *(CvgLabelLink *) list_nth(links, i);

		link.parent_split = wanted->parent_split;
		if (memcmp(&link, wanted, sizeof(link)) == 0)
			return i;
	}
	return -1;
}

bool
cvg_label_keeps_owners(const CvgLabelSources *former, const CvgLabelSources *sources)
{
	foreach_ptr(CvgLabelLink, link, former->links)
	{
		int			i = cvg_find_link(sources->links, link);
		const CvgLabelLink *now = i >= 0 ? list_nth(sources->links, i) : NULL;
		const CvgLabelSources *parent = cvg_label_sources_of(link->parent);

		/* a parent may have got a label for the column by which it was split */
		if (now == NULL || (now->parent_split != link->parent_split &&
							(parent == NULL || now->parent_split != parent->label ||
							 parent->by != link->parent_split)))
			return false;
	}
	return former->by == sources->by && (former->links != NIL || sources->links == NIL);
}

/* Does a trigger have a link to a table of this name? */
static bool
names_parent(const LabelTrigger *trigger, const RangeVar *parent)
{
	for (int i = 0; i + 2 < list_length(trigger->words); i++)
	{
		if (strcmp(list_nth(trigger->words, i), "through") == 0 &&
			strcmp(list_nth(trigger->words, i + 1), parent->schemaname) == 0 &&
			(parent->relname == NULL ||
			 strcmp(list_nth(trigger->words, i + 2), parent->relname) == 0))
			return true;
	}
	return false;
}

List *
cvg_label_children_named(List *parents)
{
	List	   *children = NIL;

	foreach_ptr(LabelTrigger, trigger, parents != NIL ? find_triggers(InvalidOid) : NIL)
	{
		bool		names = false;

		foreach_node(RangeVar, parent, trigger->is_clone ? NIL : parents)
			names = names || names_parent(trigger, parent);
		if (names)
			children = lappend_oid(children, trigger->relid);
	}
	list_sort(children, list_oid_cmp);
	return children;
}

List *
cvg_label_children(Oid parent)
{
	if (!OidIsValid(get_trigger_oid(parent, CVG_TRIGGER_CHILDREN, true)))
		return NIL;
	return cvg_label_children_named(list_make1(
		makeRangeVar(get_namespace_name(get_rel_namespace(parent)), get_rel_name(parent), -1)));
}

Oid
cvg_link_operator(Oid parent_type, Oid child_type)
{
	TypeCacheEntry *type = lookup_type_cache(getBaseType(parent_type), TYPECACHE_BTREE_OPFAMILY);
	Oid			left = type->btree_opintype;
	Oid			exact = get_opfamily_member(type->btree_opf, left, getBaseType(child_type),
											BTEqualStrategyNumber);

	/* as the server chooses for a foreign key */
	if (OidIsValid(exact) || !OidIsValid(left))
		return exact;
	return can_coerce_type(2, (Oid[]) {parent_type, child_type}, (Oid[]) {left, left},
						   COERCION_IMPLICIT) ?
		get_opfamily_member(type->btree_opf, left, left, BTEqualStrategyNumber) : InvalidOid;
}
