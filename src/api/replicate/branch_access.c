/*-------------------------------------------------------------------------
 *
 * branch_access.c
 *	  converge.set_branch_access(): what branches may read and write in a table.
 *
 * A table that is to be split first gets its label, if it needs one (label_tables.c), and then its
 * key (split_keys.c).  The access follows as a note (schema/notes/access_notes.c), so the key
 * barrier still goes by what branches could write before.  Last come the table's children, whose
 * access and sources follow from their parents'.
 *
 * Ending a split takes nothing from the table.  Its labels go on being computed, and may be all
 * that says whose a row is when it is split again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "api/replicate/split_keys.h"
#include "group/members/give_orders.h"
#include "schema/history/history.h"
#include "schema/ids/ids.h"
#include "schema/notes/access_notes.h"
#include "schema/replicate/label_links.h"
#include "schema/replicate/label_tables.h"
#include "schema/replicate/label_values.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/table_options.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "utils/builtins.h"
#include "utils/syscache.h"

/* The arguments of set_branch_access(). */
enum
{
	ARG_TABLE,
	ARG_READ,
	ARG_WRITE,
	ARG_BY,
	ARG_DELETES,
	ARG_THROUGH,
	ARG_NULLS,
	ARG_READER
};

/* What a table is to be for branches. */
typedef struct Placement
{
	CvgAccess	access;			/* its split column is 0 for a label that has yet to be added */
	CvgLabelSources sources;	/* only relid is set without a label */
	bool		has_labels;		/* its rows have come from a dump, with their labels */
} Placement;

/* ----------------------------------------------------------------
 *		Reading the arguments
 * ----------------------------------------------------------------
 */

static bool
is_split(const CvgAccess *access)
{
	return access->read == CVG_REACH_OWN || access->write == CVG_REACH_OWN;
}

/* Return why an access makes no sense with the other arguments, or NULL. */
static const char *
find_contradiction(const CvgAccess *access, FunctionCallInfo fcinfo)
{
	bool		has_by = !PG_ARGISNULL(ARG_BY);
	bool		has_through = !PG_ARGISNULL(ARG_THROUGH);

	if (access->write > access->read)
		return "Branches cannot write rows that they cannot read.";
	if (has_by && has_through)
		return "Parameters \"by\" and \"through\" exclude each other.";
	if (is_split(access) && !has_by && !has_through)
		return "\"own\" requires parameter \"by\" or \"through\".";
	if (!is_split(access) && (has_by || has_through))
		return psprintf("Parameter \"%s\" requires that \"read\" or \"write\" is \"own\".",
						has_by ? "by" : "through");
	if (!has_by && !PG_ARGISNULL(ARG_NULLS))
		return "Parameter \"nulls\" requires parameter \"by\". A child follows its parents.";
	if (!is_split(access) && !PG_ARGISNULL(ARG_READER))
		return "Parameter \"also_read_by\" requires that \"read\" or \"write\" is \"own\".";
	return access->deletes && access->write == CVG_REACH_NONE ?
		"Parameter \"deletes\" requires a right to write." : NULL;
}

/* Return the place of an argument's value among its choices. */
static int
read_choice(FunctionCallInfo fcinfo, int arg, const char *name, const char *const *choices)
{
	return cvg_parse_choice(name, text_to_cstring(PG_GETARG_TEXT_PP(arg)), choices);
}

/* Does "by" ask for a label without a source, and not for a column of the application? */
static bool
names_label(Oid relid, const char *by)
{
	HeapTuple	column = SearchSysCacheCopyAttName(relid, by);

	return column != NULL ? cvg_is_label_column((Form_pg_attribute) GETSTRUCT(column)) :
		strcmp(by, CVG_LABEL_COLUMN) == 0;
}

/* Fill in the label that the arguments ask for.  "by" may be NULL. */
static void
read_label(FunctionCallInfo fcinfo, const char *by, Placement *p)
{
	Oid			relid = p->sources.relid;

	p->access.split_column = cvg_check_label_column(relid);
	if (!PG_ARGISNULL(ARG_READER))
		p->sources.reader = cvg_check_source_column(relid, NameStr(*PG_GETARG_NAME(ARG_READER)));
	if (by == NULL)
		p->sources.links = cvg_links_named(relid, text_to_cstring(PG_GETARG_TEXT_PP(ARG_THROUGH)));
	else if (strcmp(by, CVG_LABEL_COLUMN) != 0)
		p->sources.by = PG_ARGISNULL(ARG_NULLS) ? cvg_check_owner_column(relid, by) :
			cvg_check_source_column(relid, by);
	cvg_inherit_access(&p->access, &p->sources);
	if (!PG_ARGISNULL(ARG_NULLS))
		p->access.nulls = read_choice(fcinfo, ARG_NULLS, "nulls", cvg_nulls_names);
	else if (p->sources.by != 0)
		p->access.nulls = CVG_NULLS_NONE;
	p->sources.owns_nulls = p->sources.by != 0 && p->access.nulls == CVG_NULLS_OWN;
	p->sources.hides_nulls = p->sources.by != 0 && p->sources.reader != 0 &&
		p->access.nulls == CVG_NULLS_NONE;
}

/* Return what the arguments ask for.  ERROR if that is invalid. */
static Placement
read_placement(FunctionCallInfo fcinfo, bool by_rule)
{
	Oid			relid = PG_GETARG_OID(ARG_TABLE);
	const char *by = PG_ARGISNULL(ARG_BY) ? NULL : NameStr(*PG_GETARG_NAME(ARG_BY));
	Placement	p = {{.by_rule = by_rule}, {relid}};
	const char *contradiction;

	cvg_check_registered(relid, NULL);
	p.access.read = read_choice(fcinfo, ARG_READ, "read", cvg_reaches);
	p.access.write = read_choice(fcinfo, ARG_WRITE, "write", cvg_reaches);
	p.access.deletes = PG_ARGISNULL(ARG_DELETES) ? p.access.write == CVG_REACH_OWN :
		PG_GETARG_BOOL(ARG_DELETES);
	contradiction = find_contradiction(&p.access, fcinfo);
	if (contradiction != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid access for table \"%s\"", get_rel_name(relid)),
				 errdetail("%s", contradiction)));
	p.access.is_label = !PG_ARGISNULL(ARG_THROUGH) || !PG_ARGISNULL(ARG_NULLS) ||
		!PG_ARGISNULL(ARG_READER) || (by != NULL && names_label(relid, by));
	if (p.access.is_label)
		read_label(fcinfo, by, &p);
	else if (by != NULL)
		p.access.split_column = cvg_check_split_column(relid, by);
	return p;
}

/* ERROR if a split is to end while a child depends on it. */
static void
check_children(Oid relid, const CvgAccess *access)
{
	List	   *children = is_split(access) ? NIL : cvg_split_children(relid);

	if (children != NIL)
		ereport(ERROR,
				(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
				 errmsg("cannot end the split of table \"%s\" because table \"%s\" is its child",
						get_rel_name(relid), get_rel_name(linitial_oid(children))),
				 errhint("Give its children another access first. converge.branch_tables lists "
						 "them under \"through\".")));
}

/* ----------------------------------------------------------------
 *		Placing a table
 * ----------------------------------------------------------------
 */

/* Does the table have the key and options that a placement needs? */
static bool
is_prepared(const Placement *p)
{
	return !is_split(&p->access) || (p->access.split_column != 0 &&
									 cvg_split_is_prepared(p->sources.relid,
														   p->access.split_column));
}

/* Would the checks or the gate refuse labels that other nodes have written so far? */
static bool
outdates_labels(const Placement *p)
{
	const CvgLabelSources *present = cvg_label_sources_of(p->sources.relid);

	return p->access.is_label && present != NULL &&
		(present->by != p->sources.by || present->reader != p->sources.reader ||
		 present->owns_nulls != p->sources.owns_nulls ||
		 (cvg_table_access(present->relid).has_reader && !p->access.has_reader));
}

static void place(Placement *p);

/* Place a child again, since the access of one of its parents has changed. */
static void
follow_parents(Oid child)
{
	const CvgLabelSources *sources;
	Placement	p;

	check_stack_depth();
	relation_close(cvg_open_own_table(child, ShareUpdateExclusiveLock), NoLock);
	if ((sources = cvg_label_sources_of(child)) == NULL)
		return;
	p = (Placement) {cvg_table_access(child), *sources};
	foreach_ptr(CvgLabelLink, link, p.sources.links)
	{
		if (cvg_split_column(link->parent) != 0)
			link->parent_split = cvg_split_column(link->parent);
	}
	cvg_inherit_access(&p.access, &p.sources);
	place(&p);
}

/* Make a locked table, and its children, what a placement says. */
static void
place(Placement *p)
{
	Oid			relid = p->sources.relid;
	CvgAccess	present = cvg_table_access(relid);
	const char *objection = outdates_labels(p) ? cvg_stop_all_writers(relid, true) : NULL;

	if (objection != NULL)
		cvg_refuse_key_change(relid, objection);
	if (p->access.is_label)
	{
		cvg_label_install(&p->sources, present.is_label || p->has_labels);
		foreach_ptr(CvgBranch, branch, cvg_branches())
		{
			if (!cvg_node_was_removed(cvg_db(), branch->name))
				cvg_check_label_values(cvg_label_value_columns(relid), branch->name, branch->owns);
		}
		p->access.split_column = p->sources.label;
	}
	if (!is_prepared(p))
		cvg_prepare_split(relid, p->access.split_column);
	if (present.set.stamp != 0 && cvg_access_equal(&present, &p->access))
		return;
	cvg_access_set(relid, &p->access);
	cvg_history_label(relid);
	CommandCounterIncrement();

	/* a branch may never get some of the rows, or may write before it has copied them */
	if (p->access.write != CVG_REACH_NONE)
		cvg_ids_announce_table(relid);
	foreach_oid(child, cvg_split_children(relid))
		follow_parents(child);
}

/* Do the work of set_branch_access().  "by_rule" says that set_schema_access() has called. */
static void
set_access(FunctionCallInfo fcinfo, bool by_rule)
{
	Oid			relid = PG_GETARG_OID(ARG_TABLE);
	Placement	p;
	bool		needs_barrier;

	cvg_check_argument(fcinfo, ARG_TABLE, "table");
	cvg_check_argument(fcinfo, ARG_READ, "read");
	cvg_check_argument(fcinfo, ARG_WRITE, "write");
	cvg_check_sets_terms("converge.set_branch_access()");
	relation_close(cvg_open_own_table(relid, AccessShareLock), NoLock);
	p = read_placement(fcinfo, by_rule);
	needs_barrier = !is_prepared(&p) || outdates_labels(&p);
	UnlockRelationOid(relid, AccessShareLock);
	if (needs_barrier)
		cvg_prepare_key_change(relid, false, true);

	/* look again under the lock, since the table may have changed while we waited */
	LockRelationOid(relid, needs_barrier ? AccessExclusiveLock : ShareUpdateExclusiveLock);
	p = read_placement(fcinfo, by_rule);
	check_children(relid, &p.access);
	place(&p);
}

/* converge.set_branch_access(table, read, write, by, deletes, through, nulls, also_read_by) */
CVG_FUNCTION(set_branch_access)
{
	set_access(fcinfo, false);
	PG_RETURN_VOID();
}

/* converge_internal.set_access_by_rule(): likewise, for converge.set_schema_access(). */
CVG_FUNCTION(set_access_by_rule)
{
	set_access(fcinfo, true);
	PG_RETURN_VOID();
}

/*
 * converge_internal.restore_label(table, read, write, deletes, flags): split a table by the label
 * that a dump has given it (group/setup/restored_access.c).  Its parents may have yet to be split,
 * and its foreign keys to be created.
 */
CVG_FUNCTION(restore_label)
{
	Oid			relid = PG_GETARG_OID(ARG_TABLE);
	Placement	p = {{read_choice(fcinfo, ARG_READ, "read", cvg_reaches),
			read_choice(fcinfo, ARG_WRITE, "write", cvg_reaches),.deletes = PG_GETARG_BOOL(3)},
		.has_labels = true};
	const CvgLabelSources *sources;

	cvg_check_sets_terms("converge.set_branch_access()");
	relation_close(cvg_open_own_table(relid, AccessShareLock), AccessShareLock);
	cvg_check_registered(relid, NULL);
	cvg_prepare_key_change(relid, false, true);
	LockRelationOid(relid, AccessExclusiveLock);
	sources = cvg_label_sources_of(relid);
	if (sources == NULL || !cvg_access_take_flags(&p.access, PG_GETARG_INT32(4)) ||
		!p.access.is_label || !is_split(&p.access) || p.access.write > p.access.read)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid access for table \"%s\"", get_rel_name(relid)),
				 errdetail("The table or the access has no label.")));
	p.sources = *sources;
	place(&p);
	PG_RETURN_VOID();
}
