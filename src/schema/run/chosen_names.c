/*-------------------------------------------------------------------------
 *
 * chosen_names.c
 *	  Making the names that the server generates for a command's objects the same on all nodes.
 *
 * The server names an index, constraint, sequence, statistics object or array type after what it
 * belongs to, and adds a number if that name is taken.  What is taken differs between nodes, and so
 * does the order in which a partition gets the indexes of its parent.  A later command would then
 * mean another object on each node.
 *
 * So the record of a migration lists the names of such objects, each with a hash of its definition.
 * Another node runs the command, and renames those of its new objects that it finds in the list.
 * If the name is taken there, the two objects exchange their names:
 *
 * - If only this node has the object that holds the name, the new object gets the name.
 * - If the holder comes from a concurrent migration, the issuer of the command meets the same
 *   collision when it receives that migration.  Both nodes give the name to the object with the
 *   smaller hash.
 *
 * All renaming is done with the privileges of the command.  Where these do not suffice, the names
 * stay as they are, and the log says so.
 *
 * The issuing node collects the names in schema/send/send_command.c.  The others adopt them in
 * run_command.c and group/worker/command_runner.c.
 *
 * cvg_attempt() calls a function (a CvgAttemptFn) in a subtransaction, and returns its error or
 * NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/htup_details.h"
#include "access/xact.h"
#include "catalog/objectaccess.h"
#include "catalog/partition.h"
#include "catalog/pg_constraint.h"
#include "catalog/pg_statistic_ext.h"
#include "catalog/pg_type.h"
#include "commands/alter.h"
#include "commands/defrem.h"
#include "mb/pg_wchar.h"
#include "node/backend/scope.h"
#include "node/catalog/commands.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "schema/run/chosen_names.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/* An object whose name the server may have chosen. */
typedef struct NamedObject
{
	ObjectAddress address;
	ObjectType	type;
	Oid			schema;
	Oid			holder;			/* for a constraint, its table or domain */
	char	   *name;
	uint64		definition;		/* a hash of its definition, without the name */
} NamedObject;

/* ----------------------------------------------------------------
 *		Definitions
 *
 * The define_...() functions fill in a NamedObject, except for the hash.  They return the text to
 * be hashed, or NULL if the object is gone or has no name of its own.
 * ----------------------------------------------------------------
 */

/* Return the text that a function such as pg_get_indexdef() produces for an object. */
static char *
definition_by(PGFunction deparse, Oid oid)
{
	return TextDatumGetCString(DirectFunctionCall1(deparse, ObjectIdGetDatum(oid)));
}

/* Returns a CREATE command without the name that follows its keyword. */
static char *
without_name(const char *command, const char *keyword, const char *name)
{
	const char *at = strstr(command, keyword) + strlen(keyword);

	return psprintf("%.*s%s", (int) (at - command), command, at + strlen(name));
}

/* Is an object in a list of ObjectAddress? */
static bool
is_among(List *objects, Oid classid, Oid objid)
{
	foreach_ptr(ObjectAddress, object, objects)
	{
		if (object->objectId == objid && object->classId == classid)
			return true;
	}
	return false;
}

/*
 * Return the definition of an index, without its name.  The name of an existing parent index is
 * included, because a partition's copies of two equal indexes differ in nothing else.
 */
static char *
define_index(NamedObject *named, List *created)
{
	Oid			oid = named->address.objectId;
	Oid			parent = get_rel_relispartition(oid) ? get_partition_parent(oid, true) : InvalidOid;
	char	   *text = without_name(definition_by(pg_get_indexdef, oid), "INDEX ",
									quote_identifier(named->name));

	named->type = OBJECT_INDEX;
	if (!OidIsValid(parent) || is_among(created, RelationRelationId, parent))
		return text;
	return psprintf("%s OF %s", text, get_rel_name(parent));
}

/* Return a text that identifies a sequence by the column that owns it; NULL if none does. */
static char *
define_sequence(NamedObject *named)
{
	Oid			table;
	int32		column;

	named->type = OBJECT_SEQUENCE;
	if (!sequenceIsOwned(named->address.objectId, DEPENDENCY_AUTO, &table, &column) &&
		!sequenceIsOwned(named->address.objectId, DEPENDENCY_INTERNAL, &table, &column))
		return NULL;
	return psprintf("SEQUENCE OF %s.%s", cvg_qualified_name(table),
					get_attname(table, column, false));
}

/* Fill in *named for an index or a sequence, and return its definition; otherwise NULL. */
static char *
define_relation(NamedObject *named, List *created)
{
	char		kind = get_rel_relkind(named->address.objectId);

	named->name = get_rel_name(named->address.objectId);
	named->schema = get_rel_namespace(named->address.objectId);
	if (named->schema == PG_TOAST_NAMESPACE)
		return NULL;
	if (kind == RELKIND_INDEX || kind == RELKIND_PARTITIONED_INDEX)
		return define_index(named, created);
	return kind == RELKIND_SEQUENCE ? define_sequence(named) : NULL;
}

/*
 * Fill in *named for a constraint, and return its definition.  Returns NULL if the constraint is
 * gone, or takes its name from its index, its trigger or a parent's constraint.
 */
static char *
define_constraint(NamedObject *named)
{
	HeapTuple	tuple = SearchSysCacheCopy1(CONSTROID, ObjectIdGetDatum(named->address.objectId));
	Form_pg_constraint form;
	bool		of_table;

	if (!HeapTupleIsValid(tuple))
		return NULL;
	form = (Form_pg_constraint) GETSTRUCT(tuple);
	if (form->contype != CONSTRAINT_FOREIGN &&
		(OidIsValid(form->conindid) || form->coninhcount > 0 ||
		 form->contype == CONSTRAINT_TRIGGER))
		return NULL;
	of_table = OidIsValid(form->conrelid);
	named->type = of_table ? OBJECT_TABCONSTRAINT : OBJECT_DOMCONSTRAINT;
	named->schema = form->connamespace;
	named->holder = of_table ? form->conrelid : form->contypid;
	named->name = NameStr(form->conname);
	return psprintf("%s ON %s", definition_by(pg_get_constraintdef, form->oid),
					of_table ? cvg_qualified_name(form->conrelid) :
					cvg_slice_string(cvg_type_name(form->contypid)));
}

/* Fill in *named for a statistics object, and return its definition; NULL if it is gone. */
static char *
define_statistics(NamedObject *named)
{
	HeapTuple	tuple = SearchSysCacheCopy1(STATEXTOID, ObjectIdGetDatum(named->address.objectId));
	Form_pg_statistic_ext form;

	if (!HeapTupleIsValid(tuple))
		return NULL;
	form = (Form_pg_statistic_ext) GETSTRUCT(tuple);
	named->type = OBJECT_STATISTIC_EXT;
	named->schema = form->stxnamespace;
	named->name = NameStr(form->stxname);
	return without_name(definition_by(pg_get_statisticsobjdef, form->oid), "STATISTICS ",
						quote_qualified_identifier(get_namespace_name(named->schema), named->name));
}

/*
 * Fill in *named for an array type, and return a text that identifies it; NULL for other types.  A
 * multirange type needs no renaming, because the server refuses a name that is taken.
 */
static char *
define_type(NamedObject *named)
{
	FormData_pg_type row;

	if (!OidIsValid(get_element_type(named->address.objectId)))
		return NULL;
	row = cvg_type_row(named->address.objectId);
	named->type = OBJECT_TYPE;
	named->schema = row.typnamespace;
	named->name = pstrdup(NameStr(row.typname));
	return cvg_slice_string(cvg_type_name(row.oid));
}

/*
 * Return the name of an object and the hash of its definition, or NULL if the server never chooses
 * a name for it.  "created" are the new objects of the command.
 */
static NamedObject *
describe(const ObjectAddress *address, List *created)
{
	NamedObject *named = palloc0_object(NamedObject);
	int			nest = cvg_codec_enter();
	char	   *text = NULL;

	named->address = *address;
	if (address->classId == RelationRelationId)
		text = define_relation(named, created);
	else if (address->classId == ConstraintRelationId)
		text = define_constraint(named);
	else if (address->classId == StatisticExtRelationId)
		text = define_statistics(named);
	else if (address->classId == TypeRelationId)
		text = define_type(named);
	cvg_codec_leave(nest);
	if (text == NULL || isAnyTempNamespace(named->schema))
		return NULL;

	/* the hash must not depend on settings, which we have pinned, or on the encoding */
	text = pg_server_to_any(text, strlen(text), PG_UTF8);
	named->definition = XXH64(text, strlen(text), 0);
	return named;
}

/* Return a NamedObject for each new object whose name the server may have chosen. */
static List *
describe_all(List *created)
{
	List	   *all = NIL;

	foreach_ptr(ObjectAddress, address, created)
	{
		NamedObject *named = describe(address, created);

		if (named != NULL)
			all = lappend(all, named);
	}
	return all;
}

List *
cvg_names_chosen(List *created)
{
	List	   *names = NIL;

	foreach_ptr(NamedObject, named, describe_all(created))
	{
		CvgChosenName *chosen = palloc_object(CvgChosenName);

		*chosen = (CvgChosenName) {named->definition, named->name};
		names = lappend(names, chosen);
	}
	return names;
}

/* ----------------------------------------------------------------
 *		Renaming
 * ----------------------------------------------------------------
 */

/* Rename an object, without firing event triggers.  ERROR unless the current role may do that. */
static void
rename_object(const NamedObject *named, const char *from, const char *to)
{
	RenameStmt *stmt = makeNode(RenameStmt);
	char	   *schema = get_namespace_name(named->schema);
	char	   *holder = pstrdup(from);

	if (named->type == OBJECT_TABCONSTRAINT)
		holder = get_rel_name(named->holder);
	else if (named->type == OBJECT_DOMCONSTRAINT)
		holder = pstrdup(cvg_type_row(named->holder).typname.data);
	stmt->renameType = named->type;
	stmt->relation = makeRangeVar(schema, holder, -1);
	stmt->object = (Node *) list_make2(makeString(schema), makeString(holder));
	stmt->subname = pstrdup(from);
	stmt->newname = pstrdup(to);

	/* SQL cannot rename an array type, though any new type may push it aside */
	if (named->type == OBJECT_TYPE)
		RenameTypeInternal(named->address.objectId, to, named->schema);
	else
		(void) ExecRenameStmt(stmt);
	CommandCounterIncrement();
}

/* Return the object that uses a name which "named" is to get; its objectId is 0 if none does. */
static ObjectAddress
find_occupant(const NamedObject *named, const char *name)
{
	Oid			oid;

	switch (named->type)
	{
		case OBJECT_TABCONSTRAINT:
			oid = get_relation_constraint_oid(named->holder, name, true);
			break;
		case OBJECT_DOMCONSTRAINT:
			oid = get_domain_constraint_oid(named->holder, name, true);
			break;
		case OBJECT_STATISTIC_EXT:
			oid = GetSysCacheOid2(STATEXTNAMENSP, Anum_pg_statistic_ext_oid, CStringGetDatum(name),
								  ObjectIdGetDatum(named->schema));
			break;
		case OBJECT_TYPE:
			oid = InvalidOid;	/* RenameTypeInternal() deals with it */
			break;
		default:
			oid = get_relname_relid(name, named->schema);
	}
	return (ObjectAddress) {named->address.classId, oid};
}

/* The argument of take_name(): a new object, and its name on the issuing node. */
typedef struct Renaming
{
	const ObjectAddress *object;
	const char *name;
	List	   *created;		/* all new objects of the command */
} Renaming;

/*
 * Give a new object the name that it has on the issuing node, exchanging names with another object
 * if need be.  We look up the present name, which an earlier exchange may have changed.  A
 * CvgAttemptFn.
 */
static void
take_name(void *arg)
{
	const Renaming *r = arg;
	NamedObject *named = describe(r->object, r->created);
	ObjectAddress occupant = find_occupant(named, r->name);
	NamedObject *other = OidIsValid(occupant.objectId) ? describe(&occupant, r->created) : NULL;
	char	   *interim = psprintf("pg_converge_%u", occupant.objectId);

	if (strcmp(named->name, r->name) == 0)
		return;
	if (other == NULL)
	{
		rename_object(named, named->name, r->name);
		return;
	}

	/* between objects of concurrent migrations, the smaller hash gets the name on all nodes */
	if (!is_among(r->created, occupant.classId, occupant.objectId) &&
		cvg_common_object_exists(occupant.classId, occupant.objectId) &&
		other->definition <= named->definition)
		return;
	rename_object(other, r->name, interim);
	rename_object(named, named->name, r->name);
	rename_object(other, interim, named->name);
	if (!is_among(r->created, occupant.classId, occupant.objectId))
		ereport(LOG,
				(errmsg("renamed \"%s\" to \"%s\" because a replicated command needs its name",
						r->name, named->name)));
}

/*
 * Rename a new object with take_name(), in a subtransaction.  A lock timeout or deadlock is
 * rethrown, so that the command is retried.  Any other failure is only a WARNING.
 */
static void
try_name(const NamedObject *named, const char *name, List *created)
{
	ErrorData  *error = cvg_attempt(take_name, &(Renaming) {&named->address, name, created});

	cvg_rethrow_if_canceled(error);
	if (error == NULL)
		return;
	if (cvg_error_is_of_lock(error))
		ReThrowError(error);
	ereport(WARNING,
			(errcode(error->sqlerrcode),
			 errmsg("could not rename %s to \"%s\", its name on another node",
					getObjectDescription(&named->address, false), name),
			 errdetail_internal("%s", error->message)));
}

/*
 * Remove from "names" the first one whose definition is that of the object, and return it; or NULL.
 * With only_present, it must also be the name that the object has now.
 */
static const char *
pop_recorded_name(List **names, const NamedObject *named, bool only_present)
{
	foreach_ptr(CvgChosenName, chosen, *names)
	{
		if (chosen->definition == named->definition && chosen->name[0] != '\0' &&
			strlen(chosen->name) < NAMEDATALEN &&
			(!only_present || strcmp(chosen->name, named->name) == 0))
		{
			*names = list_delete_ptr(*names, chosen);
			return chosen->name;
		}
	}
	return NULL;
}

/*
 * Rename the new objects of a command as its record says.  If several have the same definition,
 * those that already have one of the recorded names keep it.
 */
static void
adopt_names(const char *command_id, const CvgRecord *record, List *created)
{
	List	   *all = describe_all(created);
	List	   *misnamed = NIL;
	List	   *names;

	if (all != NIL && record == NULL)
		record = cvg_record_of_command(command_id);
	if (all == NIL || record == NULL)
		return;
	names = list_copy(cvg_step_details(record, command_id).names);
	foreach_ptr(NamedObject, named, all)
	{
		if (pop_recorded_name(&names, named, true) == NULL)
			misnamed = lappend(misnamed, named);
	}
	foreach_ptr(NamedObject, named, misnamed)
	{
		const char *name = pop_recorded_name(&names, named, false);

		if (name != NULL)
			try_name(named, name, created);
	}
}

/* ----------------------------------------------------------------
 *		Running a command
 * ----------------------------------------------------------------
 */

/* Is the relation an invalid index? */
static bool
is_failed_index(Oid relid)
{
	return get_rel_relkind(relid) == RELKIND_INDEX && !get_index_isvalid(relid);
}

/* Rename what a failed CREATE INDEX CONCURRENTLY has left here under the name of a new index. */
static void
move_failed_index(const IndexStmt *stmt)
{
	NamedObject	index = {.type = OBJECT_INDEX};
	Oid			relid;
	char	   *name;

	index.schema = get_rel_namespace(RangeVarGetRelid(stmt->relation, NoLock, true));
	relid = get_relname_relid(stmt->idxname, index.schema);
	if (!is_failed_index(relid) || !cvg_class_ownercheck(relid, GetUserId()))
		return;

	/* an index is also invalid while it is being built, so wait for the builder */
	LockRelationOid(IndexGetRelation(relid, false), ShareUpdateExclusiveLock);
	if (!is_failed_index(relid))
		return;
	name = ChooseRelationName(stmt->idxname, NULL, "invalid", index.schema, false);
	rename_object(&index, stmt->idxname, name);
	ereport(LOG,
			(errmsg("renamed \"%s\" to \"%s\" because a replicated command needs its name",
					stmt->idxname, name)));
}

/* Where the new objects of the running command are listed, or NULL. */
static List **collected = NULL;

/* Object access hook: list the objects that a received command creates. */
void
cvg_names_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	MemoryContext old;
	ObjectAddress *address;

	/* CVG_DDL_TRACKING is suspended for the commands with which we maintain tables ourselves */
	if (collected == NULL || access != OAT_POST_CREATE || subid != 0 ||
		cvg_is_suspended(CVG_DDL_TRACKING))
		return;
	old = MemoryContextSwitchTo(GetMemoryChunkContext(collected));
	address = palloc_object(ObjectAddress);
	ObjectAddressSet(*address, classid, objid);
	*collected = lappend(*collected, address);
	MemoryContextSwitchTo(old);
}

void
cvg_run_with_names(const char *command_id, const CvgRecord *record, Node *stmt,
				   void (*run) (void *arg), void *arg)
{
	List	  **outer = collected;
	List	  **created = palloc0_object(List *);

	Assert(IsTransactionState());
	if (IsA(stmt, IndexStmt) && ((IndexStmt *) stmt)->idxname != NULL)
	{
		PushActiveSnapshot(GetTransactionSnapshot());
		move_failed_index((IndexStmt *) stmt);
		PopActiveSnapshot();
	}
	collected = created;
	PG_TRY();
	{
		run(arg);
	}
	PG_FINALLY();
	{
		collected = outer;
	}
	PG_END_TRY();

	/* a command with CONCURRENTLY ends in another transaction, and without a snapshot */
	CommandCounterIncrement();
	PushActiveSnapshot(GetTransactionSnapshot());
	adopt_names(command_id, record, *created);
	PopActiveSnapshot();
}
