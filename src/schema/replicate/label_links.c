/*-------------------------------------------------------------------------
 *
 * label_links.c
 *	  The parameter "through" of converge.set_branch_access(), and the links that it names.
 *
 * Its names choose among *candidates*: the foreign keys of the table and of its partitions, and the
 * links that it has already.  A column chooses those that include it and lead to a split table.  A
 * table chooses all that lead there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "commands/trigger.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/sql/sql.h"
#include "schema/replicate/label_links.h"
#include "schema/replicate/references.h"
#include "schema/replicate/split_tables.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/regproc.h"
#include "utils/syscache.h"

/* Add a link to a list unless it is there, with the present split column of its parent, or 0. */
static List *
add_link(List *links, CvgLabelLink *link)
{
	link->parent_split = cvg_registration_find(link->parent, NULL) ?
		cvg_split_column(link->parent) : 0;
	return cvg_find_link(links, link) < 0 ? lappend(links, link) : links;
}

/* Return the candidates of a table.  This waits for no lock on it. */
static List *
find_candidates(Oid relid)
{
	const CvgLabelSources *sources = cvg_label_sources_of(relid);
	List	   *links = NIL;

	foreach_ptr(CvgLabelLink, link, sources != NULL ? sources->links : NIL)
		links = add_link(links, link);
	foreach_ptr(CvgReference, key, cvg_references_from(relid))
	{
		CvgLabelLink *link = palloc0_object(CvgLabelLink);

		link->parent = key->referred;
		link->ncolumns = (int16) list_length(key->columns);
		for (int i = 0; i < link->ncolumns; i++)
		{
			link->columns[i] = get_attnum(relid, list_nth(key->columns, i));
			link->parent_columns[i] = get_attnum(link->parent, list_nth(key->parent_columns, i));
		}
		links = add_link(links, link);
	}
	return links;
}

/* Is "wanted" a table, or its parent at any depth?  Skips those in *seen, and adds to it. */
static bool
is_at_or_above(Oid wanted, Oid relid, List **seen)
{
	const CvgLabelSources *sources;

	check_stack_depth();
	if (relid == wanted || list_member_oid(*seen, relid))
		return relid == wanted;
	*seen = lappend_oid(*seen, relid);
	sources = cvg_label_sources_of(relid);
	foreach_ptr(CvgLabelLink, link, sources != NULL ? sources->links : NIL)
	{
		if (is_at_or_above(wanted, link->parent, seen))
			return true;
	}
	return false;
}

/* Return why a table cannot have a link, or NULL. */
static const char *
find_fault(Oid relid, const CvgLabelLink *link)
{
	const char *parent = get_rel_name(link->parent);
	bool		has_children = OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_CHILDREN, true));
	AclMode		needed = ACL_SELECT | ACL_UPDATE;

	if (link->parent == relid || (has_children && is_at_or_above(relid, link->parent,
																 &(List *) {NIL})))
		return psprintf("The foreign key to table \"%s\" would make it a child of itself.", parent);
	if (link->parent_split == 0)
		return psprintf("Table \"%s\" is not split.", parent);
	if (pg_class_aclmask(link->parent, cvg_table_owner(relid), needed, ACLMASK_ALL) != needed)
		return psprintf("Its owner lacks the privileges SELECT and UPDATE on table \"%s\".",
						parent);
	for (int i = 0; i < link->ncolumns; i++)
	{
		if (get_attgenerated(relid, link->columns[i]))
			return psprintf("Column \"%s\" is generated.",
							get_attname(relid, link->columns[i], false));
	}
	return NULL;
}

/* Return those of some links that include a column. */
static List *
links_with_column(List *links, AttrNumber attnum)
{
	List	   *found = NIL;

	foreach_ptr(CvgLabelLink, link, links)
	{
		for (int i = 0; i < link->ncolumns; i++)
			found = link->columns[i] == attnum ? list_append_unique_ptr(found, link) : found;
	}
	return found;
}

/* Return those of some links that lead to a table. */
static List *
links_to(List *links, Oid parent)
{
	List	   *found = NIL;

	foreach_ptr(CvgLabelLink, link, links)
		found = link->parent == parent ? lappend(found, link) : found;
	return found;
}

/* Return the candidates of a table that a name chooses.  If there are none, *fault says why. */
static List *
links_chosen(Oid relid, List *candidates, const char *name, const char **fault)
{
	List	   *parts = cvg_name_list(name);
	List	   *named = list_length(parts) == 1 ?
		links_with_column(candidates, get_attnum(relid, strVal(linitial(parts)))) : NIL;
	List	   *chosen = NIL;

	if (named == NIL)
		named = links_to(candidates,
						 RangeVarGetRelid(makeRangeVarFromNameList(parts), NoLock, true));
	*fault = psprintf("\"%s\" is neither a column of one of its foreign keys, nor a table that one "
					  "refers to.", NameListToString(parts));
	foreach_ptr(CvgLabelLink, link, named)
	{
		const char *its_fault = find_fault(relid, link);

		if (its_fault == NULL)
			chosen = lappend(chosen, link);
		else
			*fault = its_fault;
	}
	return chosen;
}

/* Split a list of SQL names at the commas that are not in quotes. */
static List *
split_names(const char *text)
{
	char	   *rest = pstrdup(text);
	List	   *names = list_make1(rest);

	for (bool is_quoted = false; *rest != '\0'; rest++)
	{
		is_quoted ^= *rest == '"';
		if (*rest == ',' && !is_quoted)
		{
			*rest = '\0';
			names = lappend(names, rest + 1);
		}
	}
	return names;
}

List *
cvg_links_named(Oid relid, const char *through)
{
	List	   *candidates = find_candidates(relid);
	List	   *chosen = NIL;
	List	   *links = NIL;

	foreach_ptr(char, name, split_names(through))
	{
		const char *fault;
		List	   *more = links_chosen(relid, candidates, name, &fault);

		if (more == NIL)
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_TABLE_DEFINITION),
					 errmsg("cannot split table \"%s\" through \"%s\"", get_rel_name(relid),
							NameListToString(cvg_name_list(name))),
					 errdetail("%s", fault),
					 errhint("Name a foreign key to a table that is split already.")));
		chosen = list_concat(chosen, more);
	}

	/* in the order of the candidates, so that the same links always look the same */
	foreach_ptr(CvgLabelLink, link, candidates)
		links = list_member_ptr(chosen, link) ? lappend(links, link) : links;
	return links;
}

/* Does a name choose this link of a table, and no candidate that the table does not use? */
static bool
is_name_of(const CvgLabelSources *sources, List *candidates, const CvgLabelLink *link,
		   const char *name)
{
	const char *fault;
	List	   *chosen = links_chosen(sources->relid, candidates, name, &fault);

	foreach_ptr(CvgLabelLink, other, chosen)
	{
		if (cvg_find_link(sources->links, other) < 0)
			return false;
	}
	return cvg_find_link(chosen, link) >= 0;
}

/* Return the name for one link of a table: its parent's if that is clear, or else a column's. */
static char *
name_of_link(const CvgLabelSources *sources, List *candidates, const CvgLabelLink *link)
{
	char	   *name = DatumGetCString(DirectFunctionCall1(regclassout,
														   ObjectIdGetDatum(link->parent)));

	/* looking a qualified name up fails without the right to use its schema */
	if (list_length(links_to(candidates, link->parent)) ==
		list_length(links_to(sources->links, link->parent)))
		return list_length(cvg_name_list(name)) > 1 ||
			is_name_of(sources, candidates, link, name) ? name : cvg_qualified_name(link->parent);
	for (int i = link->ncolumns - 1; i >= 0; i--)
	{
		name = pstrdup(quote_identifier(get_attname(sources->relid, link->columns[i], false)));
		if (is_name_of(sources, candidates, link, name))
			break;
	}
	return name;
}

char *
cvg_links_as_names(const CvgLabelSources *sources)
{
	List	   *candidates = sources->links != NIL ? find_candidates(sources->relid) : NIL;
	List	   *names = NIL;
	char	   *text = NULL;

	foreach_ptr(CvgLabelLink, link, sources->links)
		names = list_append_unique(names, makeString(name_of_link(sources, candidates, link)));
	foreach_node(String, name, names)
		text = text != NULL ? psprintf("%s, %s", text, strVal(name)) : strVal(name);
	return text;
}

void
cvg_inherit_access(CvgAccess *access, const CvgLabelSources *sources)
{
	/* CVG_NULLS_OWN comes last: such a parent, like a plain one, has no rows without a value */
	StaticAssertDecl(CVG_NULLS_OWN > CVG_NULLS_WRITE, "the least right must be the lowest");
	access->nulls = CVG_NULLS_OWN;
	access->has_reader = sources->reader != 0;
	foreach_ptr(CvgLabelLink, link, sources->links)
	{
		CvgAccess	parent = cvg_table_access(link->parent);

		if (parent.is_label)
			access->nulls = Min(access->nulls, parent.nulls);
		access->has_reader |= parent.has_reader;
	}
}

/* Does each row of a table have a link? */
static bool
is_required(Oid relid, const CvgLabelLink *link)
{
	bool		is_not_null = true;

	for (int i = 0; i < link->ncolumns; i++)
		is_not_null &= ((Form_pg_attribute)
						GETSTRUCT(SearchSysCacheCopyAttNum(relid, link->columns[i])))->attnotnull;
	return is_not_null;
}

bool
cvg_links_show_to_all(Oid relid, List *links)
{
	bool		shows = false;

	foreach_ptr(CvgLabelLink, link, links)
	{
		CvgAccess	parent = cvg_table_access(link->parent);
		bool		has_nulls = parent.is_label && parent.nulls != CVG_NULLS_OWN;

		if (has_nulls ? parent.nulls == CVG_NULLS_NONE : is_required(relid, link))
			return false;
		shows |= has_nulls;
	}
	return shows;
}

List *
cvg_split_children(Oid parent)
{
	List	   *children = NIL;

	foreach_oid(child, cvg_label_children(parent))
	{
		if (cvg_registration_find(child, NULL) && cvg_table_access(child).is_label)
			children = lappend_oid(children, child);
	}
	return children;
}

/* Return a column that has the name of a table's column, or is NULL for 0. */
static NullableDatum
column_name(Oid relid, AttrNumber attnum)
{
	return cvg_col_pointer(attnum == 0 ? (Datum) 0 :
						   DirectFunctionCall1(namein,
											   CStringGetDatum(get_attname(relid, attnum, false))));
}

/*
 * Return the sources of a table, or NULL if it has none or is gone.  Locks it unless that would
 * wait, since an office describes its terms to branches in the middle of a migration.
 */
static const CvgLabelSources *
locked_sources(Oid relid)
{
	(void) ConditionalLockRelationOid(relid, AccessShareLock);
	return cvg_label_sources_of(relid);
}

/* converge_internal.label_arguments(table): return "by", "through" and "also_read_by". */
CVG_FUNCTION(label_arguments)
{
	const CvgLabelSources *sources = locked_sources(PG_GETARG_OID(0));

	if (sources == NULL)
		PG_RETURN_NULL();
	return cvg_return_row(fcinfo,
						  column_name(sources->relid, sources->by != 0 || sources->links != NIL ?
									  sources->by : sources->label),
						  cvg_col_text(cvg_links_as_names(sources)),
						  column_name(sources->relid, sources->reader));
}

/* Return a column with the names of some columns of a table. */
static NullableDatum
column_names(Oid relid, const AttrNumber *attnums, int n)
{
	Datum		names[INDEX_MAX_KEYS];

	for (int i = 0; i < n; i++)
		names[i] = column_name(relid, attnums[i]).value;
	return cvg_col(PointerGetDatum(construct_array(names, n, NAMEOID, NAMEDATALEN, false,
												   TYPALIGN_CHAR)));
}

/* converge_internal.label_parents(table): return a row for each link. */
CVG_FUNCTION(label_parents)
{
	const CvgLabelSources *sources = cvg_label_sources_of(PG_GETARG_OID(0));

	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgLabelLink, link, sources != NULL ? sources->links : NIL)
		cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(link->parent)),
					column_names(sources->relid, link->columns, link->ncolumns),
					column_names(link->parent, link->parent_columns, link->ncolumns));
	return (Datum) 0;
}
