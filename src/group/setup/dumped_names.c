/*-------------------------------------------------------------------------
 *
 * dumped_names.c
 *	  Finding the object of this database that a statement of a dump names.
 *
 * pg_dump names one object in each statement, always with its schema.  dumped_names.h describes the
 * exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/index.h"
#include "catalog/namespace.h"
#include "catalog/pg_proc.h"
#include "commands/defrem.h"
#include "group/setup/dumped_names.h"
#include "nodes/makefuncs.h"
#include "schema/send/command_objects.h"
#include "schema/send/superuser_objects.h"
#include "utils/lsyscache.h"

/* Return the subject for a relation. */
static CvgSubject
relation_subject(const RangeVar *name)
{
	Oid			relid = RangeVarGetRelid(name, NoLock, true);
	char		kind = get_rel_relkind(relid);

	if (kind == RELKIND_INDEX || kind == RELKIND_PARTITIONED_INDEX)
		relid = IndexGetRelation(relid, false);
	return (CvgSubject) {true, false, name->schemaname, {RelationRelationId, relid}};
}

/* Return the first part of a name if it has several, or else NULL. */
static const char *
schema_in(List *name)
{
	return list_length(name) > 1 ? strVal(linitial(name)) : NULL;
}

/* Return the subject for an object that is named as in DROP. */
static CvgSubject
named_subject(ObjectType type, void *name, const char *schema)
{
	Relation	unused;

	if (type == OBJECT_TYPE && IsA(name, List))
		name = makeTypeNameFromNameList(name);
	return (CvgSubject) {true, false, schema,
	get_object_address(type, name, &unused, AccessShareLock, true)};
}

/* Like named_subject(), for a name that is a list with the schema first. */
static CvgSubject
qualified_subject(ObjectType type, List *name)
{
	return named_subject(type, name, schema_in(name));
}

/* Return the subject for a function, procedure or aggregate. */
static CvgSubject
function_subject(List *name, List *parameters)
{
	return (CvgSubject) {true, false, schema_in(name),
	{ProcedureRelationId, cvg_function_with(name, parameters)}};
}

/* Return the subject of CREATE AGGREGATE, CREATE OPERATOR, CREATE COLLATION and the like. */
static CvgSubject
defined_subject(const DefineStmt *stmt)
{
	ObjectWithArgs *operator = makeNode(ObjectWithArgs);

	if (stmt->kind == OBJECT_AGGREGATE)
		return function_subject(stmt->defnames, stmt->oldstyle ? NIL : linitial(stmt->args));
	if (stmt->kind != OBJECT_OPERATOR)
		return qualified_subject(stmt->kind, stmt->defnames);
	operator->objname = stmt->defnames;
	operator->objargs = list_make2(NULL, NULL);
	foreach_node(DefElem, option, stmt->definition)
	{
		if (strcmp(option->defname, "leftarg") == 0)
			linitial(operator->objargs) = defGetTypeName(option);
		else if (strcmp(option->defname, "rightarg") == 0)
			lsecond(operator->objargs) = defGetTypeName(option);
	}
	return named_subject(OBJECT_OPERATOR, operator, schema_in(stmt->defnames));
}

RangeVar *
cvg_created_relation(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_CreateForeignTableStmt:
		case T_CreateStmt:
			return ((CreateStmt *) stmt)->relation;
		case T_CreateSeqStmt:
			return ((CreateSeqStmt *) stmt)->sequence;
		case T_CreateTableAsStmt:
			return ((CreateTableAsStmt *) stmt)->into->rel;
		case T_ViewStmt:
			return ((ViewStmt *) stmt)->view;
		default:
			return NULL;
	}
}

/* Do the work of cvg_created_subject(), except for setting is_created. */
static CvgSubject
find_created(Node *stmt)
{
	RangeVar   *relation = cvg_created_relation(stmt);

	switch (nodeTag(stmt))
	{
		case T_CompositeTypeStmt:
			relation = ((CompositeTypeStmt *) stmt)->typevar;
			return qualified_subject(OBJECT_TYPE, list_make2(makeString(relation->schemaname),
															 makeString(relation->relname)));
		case T_CreateCastStmt:
			return named_subject(OBJECT_CAST, list_make2(((CreateCastStmt *) stmt)->sourcetype,
														 ((CreateCastStmt *) stmt)->targettype),
								 NULL);
		case T_CreateDomainStmt:
			return qualified_subject(OBJECT_TYPE, ((CreateDomainStmt *) stmt)->domainname);
		case T_CreateEnumStmt:
			return qualified_subject(OBJECT_TYPE, ((CreateEnumStmt *) stmt)->typeName);
		case T_CreateEventTrigStmt:
			return named_subject(OBJECT_EVENT_TRIGGER,
								 makeString(((CreateEventTrigStmt *) stmt)->trigname), NULL);
		case T_CreateFdwStmt:
			return named_subject(OBJECT_FDW, makeString(((CreateFdwStmt *) stmt)->fdwname), NULL);
		case T_CreateForeignServerStmt:
			return named_subject(OBJECT_FOREIGN_SERVER,
								 makeString(((CreateForeignServerStmt *) stmt)->servername), NULL);
		case T_CreateFunctionStmt:
			return function_subject(((CreateFunctionStmt *) stmt)->funcname,
									((CreateFunctionStmt *) stmt)->parameters);
		case T_CreatePublicationStmt:
			return named_subject(OBJECT_PUBLICATION,
								 makeString(((CreatePublicationStmt *) stmt)->pubname), NULL);
		case T_CreateRangeStmt:
			return qualified_subject(OBJECT_TYPE, ((CreateRangeStmt *) stmt)->typeName);
		case T_CreateSchemaStmt:
			return named_subject(OBJECT_SCHEMA, makeString(((CreateSchemaStmt *) stmt)->schemaname),
								 NULL);
		case T_DefineStmt:
			return defined_subject((DefineStmt *) stmt);
		default:
			return relation != NULL ? relation_subject(relation) : (CvgSubject) {0};
	}
}

CvgSubject
cvg_created_subject(Node *stmt)
{
	CvgSubject	subject = find_created(stmt);

	subject.is_created = subject.is_known;
	return subject;
}

RangeVar *
cvg_attached_relation(Node *stmt, RangeVar **table)
{
	AlterTableCmd *cmd = IsA(stmt, AlterTableStmt) ? linitial(((AlterTableStmt *) stmt)->cmds) :
		NULL;

	if (cmd != NULL && cmd->subtype == AT_AttachPartition &&
		((AlterTableStmt *) stmt)->objtype != OBJECT_INDEX)
	{
		*table = ((AlterTableStmt *) stmt)->relation;
		return castNode(PartitionCmd, cmd->def)->name;
	}
	foreach_node(DefElem, option, IsA(stmt, AlterSeqStmt) ? ((AlterSeqStmt *) stmt)->options : NIL)
	{
		List	   *column = strcmp(option->defname, "owned_by") == 0 ? (List *) option->arg : NIL;

		if (list_length(column) == 3)
		{
			*table = makeRangeVarFromNameList(list_truncate(list_copy(column), 2));
			return ((AlterSeqStmt *) stmt)->sequence;
		}
	}
	return NULL;
}

/* Return the subject of a COMMENT or SECURITY LABEL. */
static CvgSubject
described_subject(ObjectType type, Node *name)
{
	switch (type)
	{
		case OBJECT_COLUMN:
		case OBJECT_POLICY:
		case OBJECT_RULE:
		case OBJECT_TABCONSTRAINT:
		case OBJECT_TRIGGER:
			{
				RangeVar   *whole = makeRangeVarFromNameList(list_truncate(list_copy((List *) name),
																		   2));
				CvgSubject	subject = relation_subject(whole);
				Oid			relid = subject.address.objectId;

				if (get_rel_relkind(relid) == RELKIND_COMPOSITE_TYPE)
					ObjectAddressSet(subject.address, TypeRelationId, get_rel_type_id(relid));
				return subject;
			}
		case OBJECT_FOREIGN_TABLE:
		case OBJECT_INDEX:
		case OBJECT_MATVIEW:
		case OBJECT_SEQUENCE:
		case OBJECT_TABLE:
		case OBJECT_VIEW:
			return relation_subject(makeRangeVarFromNameList((List *) name));
		case OBJECT_DOMCONSTRAINT:
			return named_subject(OBJECT_TYPE, linitial((List *) name), NULL);
		case OBJECT_DOMAIN:
			return named_subject(OBJECT_TYPE, name, NULL);
		case OBJECT_AGGREGATE:
		case OBJECT_FUNCTION:
		case OBJECT_PROCEDURE:
			return named_subject(OBJECT_ROUTINE, name, NULL);
		default:
			return named_subject(type, name, NULL);
	}
}

/* Return the subject of a statement that creates no whole object. */
static CvgSubject
find_changed(Node *stmt)
{
	List	   *targets;
	bool		named;

	switch (nodeTag(stmt))
	{
		case T_AlterDomainStmt:
			return qualified_subject(OBJECT_TYPE, ((AlterDomainStmt *) stmt)->typeName);
		case T_AlterEventTrigStmt:
			return named_subject(OBJECT_EVENT_TRIGGER,
								 makeString(((AlterEventTrigStmt *) stmt)->trigname), NULL);
		case T_AlterOwnerStmt:
			return described_subject(((AlterOwnerStmt *) stmt)->objectType,
									 ((AlterOwnerStmt *) stmt)->object);
		case T_AlterPublicationStmt:
			return named_subject(OBJECT_PUBLICATION,
								 makeString(((AlterPublicationStmt *) stmt)->pubname), NULL);
		case T_AlterStatsStmt:
			return qualified_subject(OBJECT_STATISTIC_EXT, ((AlterStatsStmt *) stmt)->defnames);
		case T_AlterTableStmt:
			return relation_subject(((AlterTableStmt *) stmt)->relation);
		case T_AlterTSConfigurationStmt:
			return qualified_subject(OBJECT_TSCONFIGURATION,
									 ((AlterTSConfigurationStmt *) stmt)->cfgname);
		case T_CommentStmt:
			return described_subject(((CommentStmt *) stmt)->objtype,
									 ((CommentStmt *) stmt)->object);
		case T_CreateStatsStmt:
			return relation_subject(linitial(((CreateStatsStmt *) stmt)->relations));
		case T_CreateUserMappingStmt:
			return named_subject(OBJECT_FOREIGN_SERVER,
								 makeString(((CreateUserMappingStmt *) stmt)->servername), NULL);
		case T_SecLabelStmt:
			return described_subject(((SecLabelStmt *) stmt)->objtype,
									 ((SecLabelStmt *) stmt)->object);
		default:
			targets = cvg_statement_targets(stmt, &named);
			return targets == NIL ? (CvgSubject) {named} :
				(CvgSubject) {true,.address = *(ObjectAddress *) linitial(targets)};
	}
}

CvgSubject
cvg_dumped_subject(Node *stmt)
{
	CvgSubject	subject = cvg_created_subject(stmt);
	RangeVar   *table;

	if (cvg_attached_relation(stmt, &table) != NULL)
		return relation_subject(table);
	return subject.is_known ? subject : find_changed(stmt);
}
