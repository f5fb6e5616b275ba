/*-------------------------------------------------------------------------
 *
 * claim_names.c
 *	  The hashed names by which all nodes identify an object that a migration locks.
 *
 * OIDs differ between nodes, so a claim names its object by a hash of the object's name.  The
 * migrating transaction computes these names (turn.c, object_claims.c), and every node maps them
 * back to its own relations in order to hold them (hold_requests.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/sql/internal_schema.h"
#include "schema/turns/claim_names.h"
#include "storage/table/user_tables.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

#include <xxhash.h>

uint32
cvg_claim_name(const char *schema, const char *object)
{
	const char *name = schema != NULL ? psprintf("%s.%s", schema, object) : object;
	uint32		hash = XXH32(name, strlen(name), 0);

	/* 0 stands for all tables */
	return Max(hash, 1);
}

uint32
cvg_claim_name_of_thing(CvgThing thing)
{
	StringInfoData name;
	bool		is_quoted = false;
	bool		has_schema = false;

	/*
	 * The text is a kind of one or more words, an SQL name, and possibly arguments or "USING ...".
	 * We extract the name without its quotes: a space discards the words so far, until a dot is
	 * seen.
	 */
	initStringInfo(&name);
	for (const char *c = thing.object; *c != '\0'; c++)
	{
		/* a quote opens or closes an identifier, unless it is doubled within one */
		if (*c == '"' && !(is_quoted && *++c == '"'))
		{
			c -= is_quoted;
			is_quoted = !is_quoted;
		}
		else if (!is_quoted && (*c == '(' || (*c == ' ' && has_schema)))
			break;
		else if (!is_quoted && *c == ' ')
			resetStringInfo(&name);
		else
		{
			has_schema |= !is_quoted && *c == '.';
			appendStringInfoChar(&name, *c);
		}
	}
	return cvg_claim_name(NULL, name.data);
}

/* Is the relation a user's table, view or materialized view, and not temporary? */
static bool
can_be_held(Form_pg_class form)
{
	return form->oid >= FirstNormalObjectId && form->relpersistence != RELPERSISTENCE_TEMP &&
		(form->relkind == RELKIND_RELATION || form->relkind == RELKIND_PARTITIONED_TABLE ||
		 form->relkind == RELKIND_VIEW || form->relkind == RELKIND_MATVIEW) &&
		!cvg_is_own_schema(form->relnamespace);
}

/* Return a copy of a catalog's row as it was before this transaction, or NULL. */
static HeapTuple
read_committed_row(Oid catalog, Oid index, AttrNumber oid_column, Oid oid)
{
	Relation	rel = table_open(catalog, AccessShareLock);
	Snapshot	snapshot;
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	/* what the transaction has written is invisible to its first command */
	PushCopiedSnapshot(GetCatalogSnapshot(catalog));
	snapshot = GetActiveSnapshot();
	snapshot->curcid = FirstCommandId;
	ScanKeyInit(&key, oid_column, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(oid));
	scan = systable_beginscan(rel, index, true, snapshot, 1, &key);
	tuple = heap_copytuple(systable_getnext(scan));
	systable_endscan(scan);
	PopActiveSnapshot();
	table_close(rel, AccessShareLock);
	return tuple;
}

uint32
cvg_claim_name_of_relation(Oid relid)
{
	HeapTuple	relation = read_committed_row(RelationRelationId, ClassOidIndexId,
											  Anum_pg_class_oid, relid);
	Form_pg_class form = relation != NULL ? (Form_pg_class) GETSTRUCT(relation) : NULL;
	HeapTuple	schema;

	if (form == NULL || !can_be_held(form))
		return 0;
	schema = read_committed_row(NamespaceRelationId, NamespaceOidIndexId, Anum_pg_namespace_oid,
								form->relnamespace);
	return schema == NULL ? 0 :
		cvg_claim_name(NameStr(((Form_pg_namespace) GETSTRUCT(schema))->nspname),
					   NameStr(form->relname));
}

HTAB *
cvg_relations_by_claim_name(void)
{
	HTAB	   *relations = CVG_HASH_CREATE("pg_converge claimed relations", uint32,
											CvgNamedRelation, CurrentMemoryContext);
	Relation	rel = table_open(RelationRelationId, AccessShareLock);
	SysScanDesc scan = systable_beginscan(rel, InvalidOid, false, NULL, 0, NULL);
	HeapTuple	tuple;

	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_class form = (Form_pg_class) GETSTRUCT(tuple);
		uint32		name;

		if (!can_be_held(form))
			continue;
		name = cvg_claim_name(get_namespace_name(form->relnamespace), NameStr(form->relname));
		((CvgNamedRelation *) hash_search(relations, &name, HASH_ENTER, NULL))->relid = form->oid;
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return relations;
}

Oid
cvg_partition_root(Oid relid)
{
	return llast_oid(cvg_with_ancestors(relid));
}
