/*-------------------------------------------------------------------------
 *
 * references.c
 *	  The foreign keys from and to a table.
 *
 * See references.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "catalog/pg_constraint.h"
#include "node/catalog/replicated.h"
#include "nodes/parsenodes.h"
#include "schema/replicate/dependents.h"
#include "schema/replicate/references.h"
#include "storage/loss/foreign_keys.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* Append the key in a row of pg_constraint to a list, if it is a foreign key as declared. */
static List *
add_reference(List *references, HeapTuple tuple)
{
	Form_pg_constraint form = (Form_pg_constraint) GETSTRUCT(tuple);
	AttrNumber	referring[INDEX_MAX_KEYS];
	AttrNumber	referred[INDEX_MAX_KEYS];
	CvgReference *key;
	int			n;

	if (form->contype != CONSTRAINT_FOREIGN || OidIsValid(form->conparentid))
		return references;
	key = palloc_object(CvgReference);
	*key = (CvgReference) {cvg_root_table(form->conrelid), cvg_root_table(form->confrelid),
		form->confrelid,.is_required = true};
	key->cascades = form->confdeltype == FKCONSTR_ACTION_CASCADE;
	key->is_partial = key->child != form->conrelid || key->parent != form->confrelid;
	DeconstructFkConstraintRow(tuple, &n, referring, referred, NULL, NULL, NULL, NULL, NULL);
	for (int i = 0; i < n; i++)
	{
		HeapTuple	column = SearchSysCacheCopyAttNum(form->conrelid, referring[i]);
		char	   *name = get_attname(form->confrelid, referred[i], true);

		if (column == NULL || name == NULL)
			return references;	/* it has just been dropped */
		key->columns = lappend(key->columns,
							   NameStr(((Form_pg_attribute) GETSTRUCT(column))->attname));
		key->parent_columns = lappend(key->parent_columns, name);
		key->is_required &= ((Form_pg_attribute) GETSTRUCT(column))->attnotnull;
	}
	return lappend(references, key);
}

List *
cvg_references_from(Oid relid)
{
	Relation	catalog = table_open(ConstraintRelationId, AccessShareLock);
	List	   *references = NIL;

	foreach_oid(member, cvg_table_tree(relid, NoLock))
	{
		ScanKeyData key;
		SysScanDesc scan;
		HeapTuple	tuple;

		ScanKeyInit(&key, Anum_pg_constraint_conrelid, BTEqualStrategyNumber, F_OIDEQ,
					ObjectIdGetDatum(member));
		scan = systable_beginscan(catalog, ConstraintRelidTypidNameIndexId, true, NULL, 1, &key);
		while (HeapTupleIsValid(tuple = systable_getnext(scan)))
			references = add_reference(references, tuple);
		systable_endscan(scan);
	}
	table_close(catalog, AccessShareLock);
	return references;
}

List *
cvg_references_to(Oid relid)
{
	List	   *references = NIL;

	foreach_ptr(ObjectAddress, object, cvg_dependents(RelationRelationId, relid, 0))
	{
		HeapTuple	tuple = object->classId != ConstraintRelationId ? NULL :
			SearchSysCacheCopy1(CONSTROID, ObjectIdGetDatum(object->objectId));

		if (tuple != NULL && ((Form_pg_constraint) GETSTRUCT(tuple))->confrelid == relid)
			references = add_reference(references, tuple);
	}
	return references;
}
