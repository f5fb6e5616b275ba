/*-------------------------------------------------------------------------
 *
 * schema_rules.h
 *	  The rules that converge.set_schema_access() leaves for the future tables of a schema.
 *
 * A *rule* has the arguments of the last call, for one schema and one owner of tables.  Each node
 * keeps it in converge.schema_rules by their OIDs, so it follows a rename, and passes to no later
 * schema or role of the same name.  Between nodes it goes by the names: as a note
 * (schema/notes/schema_notes.c), to a node that joins, and in a dump.  The later of two rules wins.
 *
 * converge.unplaced_tables has the tables that were created on this node while there was a rule,
 * until a rule has given them an access, and says why none has.  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_SCHEMA_RULES_H
#define CVG_CATALOG_SCHEMA_RULES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "nodes/pg_list.h"

/* The arguments of converge.set_schema_access(), in lower case. */
typedef struct CvgSchemaRule
{
	const char *by;
	const char *write;
	const char *deletes;		/* "true" or "false"; this and the next two may be NULL */
	const char *nulls;
	const char *others;
	const char *future;
	CvgStamp	set_at;
} CvgSchemaRule;

/* A rule as it is sent. */
typedef struct CvgNamedRule
{
	const char *schema;
	const char *owner;
	CvgStamp	set_at;
	const char *arguments;		/* a JSON object */
} CvgNamedRule;

/* Is there any rule? */
extern bool cvg_has_schema_rules(void);

/* Return the rule for the tables of an owner in a schema, or NULL. */
extern CvgSchemaRule *cvg_schema_rule_find(Oid schema, Oid owner);

/* Return a rule as it is sent. */
extern CvgNamedRule cvg_schema_rule_named(Oid schema, Oid owner, const CvgSchemaRule *rule);

/* Return the call that makes a rule. */
extern char *cvg_schema_rule_call(CvgNamedRule rule);

/* Store a rule, unless there is a later one, or its schema or owner does not exist. */
extern void cvg_schema_rule_store(const CvgNamedRule *rule);

/* Return all rules (CvgNamedRule *). */
extern List *cvg_schema_rules(void);

/* Forget the rules of a dropped schema. */
extern void cvg_schema_rules_forget(Oid schema);

/* Store the rules of a restored dump, which then forgets them. */
extern void cvg_restored_rules_adopt(void);

/* Note that a table was created at this time, unless it is known.  With 0, no rule opens it. */
extern void cvg_unplaced_add(Oid relid, CvgStamp created_at);

/* Return that time, or 0. */
extern CvgStamp cvg_unplaced_since(Oid relid);

/* Note why a table was not placed. */
extern void cvg_unplaced_explain(Oid relid, const char *reason);

/* Forget a table that was placed or dropped. */
extern void cvg_unplaced_forget(Oid relid);

#endif							/* CVG_CATALOG_SCHEMA_RULES_H */
