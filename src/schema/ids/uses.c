/*-------------------------------------------------------------------------
 *
 * uses.c
 *	  Finding out which columns take their values from which sequences.
 *
 * The view converge_internal.drawn_sequences has the full answer.  It searches the code of
 * triggers and functions, and guesses from names, so it takes long to plan and reads whole
 * catalogs.  That suits a call that deals with a whole database.  A DDL command looks only at the
 * definitions of its own objects, and asks the view only about a table that runs code of its own.
 *
 * The exported functions are described in uses.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/relation.h"
#include "catalog/dependency.h"
#include "catalog/pg_attrdef.h"
#include "catalog/pg_depend.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_type.h"
#include "node/catalog/replicated.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "nodes/nodeFuncs.h"
#include "rewrite/rewriteHandler.h"
#include "schema/ids/sequence.h"
#include "schema/ids/uses.h"
#include "schema/replicate/dependents.h"
#include "schema/replicate/value_code.h"
#include "storage/table/user_tables.h"

/* The parameters are those of cvg_uses_in_database(). */
static const char database_query[] =
"SELECT sequence::int8, relid::int8, attnum::int8, certain"
"  FROM (SELECT sequence, relid, attnum, certain FROM converge_internal.drawn_sequences"
"         WHERE relid = ANY ($1)"
"        UNION ALL SELECT sequence, NULL, NULL, false FROM converge_internal.loose_sequences"
"         WHERE schema IN (SELECT relnamespace FROM pg_class WHERE oid = ANY ($1))"
"            OR schema NOT IN (SELECT relnamespace FROM pg_class WHERE relkind IN ('r', 'p'))"
"            OR $4 > 1 AND increment IN ($4, -$4)"
"        UNION ALL SELECT unnest($3), NULL, NULL, false) x"
" WHERE $2 IN (0::oid, sequence) ORDER BY sequence";

/* Append a use to a list, unless it ends with that use. */
static List *
add_use(List *uses, CvgSequenceUse use)
{
	const CvgSequenceUse *last = uses != NIL ? llast(uses) : NULL;

	if (last != NULL && last->sequence == use.sequence && last->relid == use.relid &&
		last->attnum == use.attnum)
		return uses;
	return lappend(uses, memcpy(palloc_object(CvgSequenceUse), &use, sizeof(use)));
}

/* Append the rows of the latest query to a list of uses, and end the caller's trusted section. */
static List *
add_result(List *uses, const CvgTrusted *caller)
{
	MemoryContextSwitchTo(caller->mcxt);
	for (uint64 i = 0; i < SPI_processed; i++)
		uses = add_use(uses, (CvgSequenceUse) {
			(Oid) cvg_sql_int64(i, 1), (Oid) cvg_sql_int64(i, 2), (AttrNumber) cvg_sql_int64(i, 3),
			cvg_sql_bool(i, 4)
		});
	cvg_trusted_end(caller);
	return uses;
}

List *
cvg_uses_in_database(List *tables, Oid only, List *shared, int offsets)
{
	CvgTrusted	caller = cvg_trusted_begin();

	(void) cvg_sql(database_query, "OoOi", tables, only, shared, offsets);
	return add_result(NIL, &caller);
}

/* Add the sequences that an expression names to *arg, a list of OIDs.  A tree walker. */
static bool
find_named_sequences(Node *node, void *arg)
{
	List	  **sequences = arg;
	const Const *name = (Const *) node;

	if (node == NULL)
		return false;
	if (IsA(node, Const) && name->consttype == REGCLASSOID && !name->constisnull &&
		get_rel_relkind(DatumGetObjectId(name->constvalue)) == RELKIND_SEQUENCE)
		*sequences = list_append_unique_oid(*sequences, DatumGetObjectId(name->constvalue));
	return expression_tree_walker(node, find_named_sequences, arg);
}

/* Append the uses of the sequences that a table's columns own, or name in their defaults. */
static List *
add_declared_uses(List *uses, Relation rel)
{
	Oid			relid = RelationGetRelid(rel);

	cvg_foreach_column(att, rel)
	{
		List	   *sequences = NIL;

		foreach_ptr(ObjectAddress, owned, cvg_dependents(RelationRelationId, relid, att->attnum))
		{
			if (owned->classId == RelationRelationId &&
				get_rel_relkind(owned->objectId) == RELKIND_SEQUENCE)
				sequences = list_append_unique_oid(sequences, owned->objectId);
		}
		if (!att->attidentity)
			(void) find_named_sequences(build_column_default(rel, att->attnum), &sequences);
		foreach_oid(sequence, sequences)
		{
			if (get_rel_persistence(sequence) != RELPERSISTENCE_TEMP)
				uses = add_use(uses, (CvgSequenceUse) {sequence, relid, att->attnum, true});
		}
	}
	return uses;
}

/* list_sort() comparator: order uses by their sequences. */
static int
compare_uses(const ListCell *a, const ListCell *b)
{
	Oid			first = ((const CvgSequenceUse *) lfirst(a))->sequence;
	Oid			second = ((const CvgSequenceUse *) lfirst(b))->sequence;

	return (first > second) - (first < second);
}

List *
cvg_uses_of_tables(List *tables, Oid only)
{
	List	   *uses = OidIsValid(only) ? add_use(NIL, (CvgSequenceUse) {only}) : NIL;

	foreach_oid(relid, tables)
	{
		Relation	rel = try_relation_open(relid, AccessShareLock);
		CvgTrusted	caller;

		if (rel == NULL)
			continue;
		if (!cvg_values_come_from_code(rel))
			uses = add_declared_uses(uses, rel);
		else
		{
			caller = cvg_trusted_begin();
			(void) cvg_indexed_sql("SELECT sequence::int8, relid::int8, attnum::int8, certain"
								   " FROM converge_internal.drawn_sequences WHERE relid = $1",
								   "o", relid);
			uses = add_result(uses, &caller);
		}
		relation_close(rel, AccessShareLock);
	}
	foreach_ptr(CvgSequenceUse, use, OidIsValid(only) ? list_copy(uses) : NIL)
	{
		if (use->sequence != only)
			uses = list_delete_ptr(uses, use);
	}
	list_sort(uses, compare_uses);
	return uses;
}

/* Return the table with the column that owns a sequence, or InvalidOid. */
static Oid
owning_table(Oid sequence)
{
	Oid			table;
	int32		attnum;

	return sequenceIsOwned(sequence, DEPENDENCY_AUTO, &table, &attnum) ||
		sequenceIsOwned(sequence, DEPENDENCY_INTERNAL, &table, &attnum) ? table : InvalidOid;
}

List *
cvg_tables_of_sequence(Oid sequence)
{
	Oid			owner = owning_table(sequence);
	List	   *tables = OidIsValid(owner) ? list_make1_oid(owner) : NIL;

	foreach_ptr(ObjectAddress, user, cvg_dependents(RelationRelationId, sequence, 0))
	{
		if (user->classId == AttrDefaultRelationId)
			tables = list_append_unique_oid(tables,
											GetAttrDefaultColumnAddress(user->objectId).objectId);
	}
	return tables;
}

/* The state of cvg_schema_around(). */
typedef struct SchemaSearch
{
	Oid			except;
	CvgSchemaContents contents;
} SchemaSearch;

/* Take note of an object of the schema, and return whether to go on.  arg is the SchemaSearch. */
static bool
note_schema_member(const ObjectAddress *object, void *arg)
{
	SchemaSearch *search = arg;
	CvgSchemaContents *contents = &search->contents;
	Oid			relid = object->objectId;
	char		kind = object->classId == RelationRelationId && relid != search->except ?
		get_rel_relkind(relid) : '\0';

	if (kind == RELKIND_RELATION || kind == RELKIND_PARTITIONED_TABLE)
	{
		contents->has_replicated_table = cvg_registration_find(relid, NULL);
		contents->has_local_table = true;
	}
	else if (kind == RELKIND_SEQUENCE && !contents->has_free_sequence)
		contents->has_free_sequence = cvg_sharing_read(relid).step == 0 &&
			!OidIsValid(owning_table(relid));
	return !contents->has_replicated_table;
}

CvgSchemaContents
cvg_schema_around(Oid relid)
{
	SchemaSearch search = {relid};

	cvg_each_dependent(NamespaceRelationId, get_rel_namespace(relid), 0, note_schema_member,
					   &search);
	return search.contents;
}
