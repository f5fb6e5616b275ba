/*-------------------------------------------------------------------------
 *
 * dependents.c
 *	  Finding the objects that depend on an object, through the index of pg_depend.
 *
 * This is how a command finds what it concerns without reading whole catalogs.  The exported
 * functions are described in dependents.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "catalog/pg_class.h"
#include "catalog/pg_depend.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_type.h"
#include "schema/replicate/dependents.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"

void
cvg_each_dependent(Oid classid, Oid objid, AttrNumber attnum,
				   bool (*visit) (const ObjectAddress *object, void *arg), void *arg)
{
	Relation	rel = table_open(DependRelationId, AccessShareLock);
	ScanKeyData keys[3];
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&keys[0], Anum_pg_depend_refclassid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(classid));
	ScanKeyInit(&keys[1], Anum_pg_depend_refobjid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(objid));
	ScanKeyInit(&keys[2], Anum_pg_depend_refobjsubid, BTEqualStrategyNumber, F_INT4EQ,
				Int32GetDatum(attnum));
	scan = systable_beginscan(rel, DependReferenceIndexId, true, NULL, attnum != 0 ? 3 : 2, keys);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_depend form = (Form_pg_depend) GETSTRUCT(tuple);

		if (!visit(&(ObjectAddress) {form->classid, form->objid, form->objsubid}, arg))
			break;
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
}

/* Append a copy of an object's address to the list *arg.  Returns true, to go on. */
static bool
collect(const ObjectAddress *object, void *arg)
{
	List	  **objects = arg;

	*objects = lappend(*objects, memcpy(palloc_object(ObjectAddress), object, sizeof(*object)));
	return true;
}

List *
cvg_dependents(Oid classid, Oid objid, AttrNumber attnum)
{
	List	   *objects = NIL;

	cvg_each_dependent(classid, objid, attnum, collect, &objects);
	return objects;
}

/*
 * Add to *relids what cvg_relations_built_on() returns.  A composite type leads to its own relation
 * and back, so each relation is followed only once.
 */
static void
add_relations_built_on(Oid classid, Oid objid, List **relids)
{
	check_stack_depth();
	foreach_ptr(ObjectAddress, object, cvg_dependents(classid, objid, 0))
	{
		if (object->classId == TypeRelationId)
			add_relations_built_on(TypeRelationId, object->objectId, relids);
		if (object->classId != RelationRelationId || list_member_oid(*relids, object->objectId))
			continue;
		*relids = lappend_oid(*relids, object->objectId);
		add_relations_built_on(TypeRelationId, get_rel_type_id(object->objectId), relids);
	}
}

List *
cvg_relations_built_on(Oid classid, Oid objid)
{
	List	   *relids = NIL;

	Assert(classid == TypeRelationId || classid == NamespaceRelationId);
	add_relations_built_on(classid, objid, &relids);
	list_sort(relids, list_oid_cmp);
	return relids;
}
