/*-------------------------------------------------------------------------
 *
 * groups.c
 *	  Column groups: columns that move as one unit in a merge.
 *
 * Two concurrent updates may touch different columns of a row, and the merge takes each column from its
 * latest writer.  Nobody has written the resulting row, and if a rule ties columns together, nobody could
 * have.  So the columns of one CHECK constraint form a group, as do those of one foreign key, and those of
 * all partition keys of the table and its partitions.  Groups that share a column are one group.  A
 * generated column stands for the columns that it is computed from.  Key columns never change and CRDT
 * columns merge by their type, so both are left out.
 *
 * A group's unit id is the smallest unit id of its members, so all nodes agree on it whatever the order of
 * columns and constraints.  Groups depend only on the table's definition and are recomputed when it changes,
 * so a node that joins later finds the same ones.  While the nodes' definitions differ, concurrent writes to
 * the columns in question may be resolved differently until the next write of each.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/sysattr.h"
#include "catalog/pg_constraint.h"
#include "node/catalog/history.h"
#include "nodes/bitmapset.h"
#include "optimizer/optimizer.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "utils/array.h"
#include "utils/fmgroids.h"
#include "utils/partcache.h"

typedef struct Grouping
{
	Relation	rel;
	Bitmapset  *movable;		/* attribute numbers of the columns that belong to a unit */
	uint32	   *unit;			/* [attnum]: unit id of the column alone */
	List	   *groups;			/* disjoint subsets of movable */
} Grouping;

/* key_index is invalid if the table has no key yet. */
static Grouping
begin_grouping(Relation rel, Oid key_index)
{
	Grouping	g = {.rel = rel,.unit = palloc0_array(uint32, RelationGetNumberOfAttributes(rel) + 1)};
	Bitmapset  *key = cvg_index_columns(key_index);
	int			npast = 0;
	CvgPastColumn *past = cvg_history_columns(RelationGetRelid(rel), &npast);

	cvg_foreach_column(att, rel)
	{
		if (!cvg_is_unit_column(att, key))
			continue;
		g.movable = bms_add_member(g.movable, att->attnum);
		g.unit[att->attnum] = cvg_past_unit(past, npast, att->attnum, cvg_slice_cstring(NameStr(att->attname)));
	}
	return g;
}

/* Add a column of a relation; a whole-row reference means all of them. */
static Bitmapset *
add_column(Bitmapset *columns, Relation rel, AttrNumber attnum)
{
	if (attnum == InvalidAttrNumber)
		return bms_add_range(columns, 1, RelationGetNumberOfAttributes(rel));
	return attnum > 0 ? bms_add_member(columns, attnum) : columns;
}

static Bitmapset *
add_expression(Bitmapset *columns, Relation rel, Node *expr)
{
	Bitmapset  *vars = NULL;

	pull_varattnos(expr, 1, &vars);
	for (int i = -1; (i = bms_next_member(vars, i)) >= 0;)
		columns = add_column(columns, rel, i + FirstLowInvalidHeapAttributeNumber);
	return columns;
}

/* Put the movable ones of these columns into one group, along with what the generated ones are computed from. */
static void
join_columns(Grouping *g, Bitmapset *columns)
{
	TupleDesc	desc = RelationGetDescr(g->rel);
	List	   *others = NIL;

	for (int i = 0; desc->constr != NULL && i < desc->constr->num_defval; i++)
	{
		const AttrDefault *def = &desc->constr->defval[i];

		if (bms_is_member(def->adnum, columns) && TupleDescAttr(desc, def->adnum - 1)->attgenerated)
			columns = add_expression(columns, g->rel, stringToNode(def->adbin));
	}
	columns = bms_int_members(columns, g->movable);
	foreach_ptr(Bitmapset, group, g->groups)
	{
		if (bms_overlap(group, columns))
			columns = bms_add_members(columns, group);
		else
			others = lappend(others, group);
	}
	if (bms_membership(columns) == BMS_MULTIPLE)
		g->groups = lappend(others, columns);
}

static void
join_constraints(Grouping *g)
{
	Relation	constraints = table_open(ConstraintRelationId, AccessShareLock);
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&key, Anum_pg_constraint_conrelid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(RelationGetRelid(g->rel)));
	scan = systable_beginscan(constraints, ConstraintRelidTypidNameIndexId, true, NULL, 1, &key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		char		type = ((Form_pg_constraint) GETSTRUCT(tuple))->contype;
		bool		isnull;
		Datum		conkey = heap_getattr(tuple, Anum_pg_constraint_conkey, RelationGetDescr(constraints), &isnull);
		Bitmapset  *columns = NULL;
		ArrayType  *array;

		if (isnull || (type != CONSTRAINT_CHECK && type != CONSTRAINT_FOREIGN))
			continue;
		array = DatumGetArrayTypeP(conkey);
		for (int i = 0; i < ArrayGetNItems(ARR_NDIM(array), ARR_DIMS(array)); i++)
			columns = add_column(columns, g->rel, ((int16 *) ARR_DATA_PTR(array))[i]);
		join_columns(g, columns);
	}
	systable_endscan(scan);
	table_close(constraints, AccessShareLock);
}

/* The columns of all partition keys of a partitioned table, by their numbers in that table. */
static Bitmapset *
partition_columns(Oid root)
{
	Bitmapset  *columns = NULL;

	cvg_foreach_relation(rel, cvg_table_tree(root, AccessShareLock), NoLock)
	{
		CvgAsOwner	outer;
		PartitionKey key;
		Bitmapset  *here;

		if (rel->rd_rel->relkind != RELKIND_PARTITIONED_TABLE)
			continue;

		/* loading the key computes its constant parts */
		outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);
		key = RelationGetPartitionKey(rel);
		cvg_as_owner_end(&outer);
		here = add_expression(NULL, rel, (Node *) key->partexprs);
		for (int i = 0; i < key->partnatts; i++)
			here = bms_add_member(here, key->partattrs[i]); /* 0 for an expression */
		cvg_foreach_column(att, rel)
		{
			if (bms_is_member(att->attnum, here))
				columns = bms_add_member(columns, get_attnum(root, NameStr(att->attname)));
		}
	}
	return columns;
}

/* Return the groups that follow from a table's definition. */
static Grouping
find_groups(Relation root, Oid key_index)
{
	Grouping	g = begin_grouping(root, key_index);

	join_constraints(&g);
	if (root->rd_rel->relkind == RELKIND_PARTITIONED_TABLE)
		join_columns(&g, partition_columns(RelationGetRelid(root)));
	return g;
}

Bitmapset *
cvg_grouped_columns(Relation root, Oid key_index, CvgGranularity granularity)
{
	Grouping	g = find_groups(root, key_index);
	Bitmapset  *columns = NULL;

	foreach_ptr(Bitmapset, group, g.groups)
		columns = bms_add_members(columns, group);
	return granularity == CVG_GRANULARITY_ROW ? g.movable : columns;
}

void
cvg_groups_update(Relation root, Oid key_index)
{
	Grouping	g = find_groups(root, key_index);
	List	   *members = NIL;

	cvg_foreach_column(att, root)
	{
		foreach_ptr(Bitmapset, group, g.groups)
		{
			CvgGroupMember *member;

			if (!bms_is_member(att->attnum, group))
				continue;
			member = palloc_object(CvgGroupMember);
			*member = (CvgGroupMember) {att->attname, PG_UINT32_MAX};
			for (int i = -1; (i = bms_next_member(group, i)) >= 0;)
				member->unit = Min(member->unit, g.unit[i]);
			members = lappend(members, member);
		}
	}
	cvg_groups_replace(RelationGetRelid(root), members);
}

void
cvg_check_column_ids(Relation root, Oid key_index)
{
	Grouping	g = begin_grouping(root, key_index);
	Oid			relid = RelationGetRelid(root);

	for (int i = -1; (i = bms_next_member(g.movable, i)) >= 0;)
	{
		for (int j = 1; j < i; j++)
		{
			if (g.unit[i] == g.unit[j] && bms_is_member(j, g.movable))
				ereport(ERROR,
						(errcode(ERRCODE_DUPLICATE_COLUMN),
						 errmsg("columns \"%s\" and \"%s\" of table \"%s\" have the same hash",
								get_attname(relid, j, false), get_attname(relid, i, false), RelationGetRelationName(root)),
						 errdetail("Row states identify columns by a hash of their names."),
						 errhint("Rename one of them, or use granularity => 'row'.")));
		}
	}
}
