/*-------------------------------------------------------------------------
 *
 * object_names.c
 *	  The names by which records of migrations refer to schema objects and their parts.
 *
 * A "migration" is a transaction with replicated DDL commands, and its "record" tells the other
 * nodes which objects it touches (record.c).  OIDs differ between nodes, so a record uses names, in
 * a CvgThing.  This file builds these names from the catalogs, for schema/send.  For schema/run it
 * looks them up again, and builds the commands that drop or rename an object to resolve a conflict.
 *
 * A peer's names go into those commands unchecked.  That is safe because such a command is parsed
 * and run like any other that the peer has sent, with the same privileges.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "catalog/pg_constraint.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_policy.h"
#include "catalog/pg_rewrite.h"
#include "catalog/pg_statistic_ext.h"
#include "catalog/pg_trigger.h"
#include "catalog/pg_type.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "schema/notes/object_names.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/varlena.h"

#define TABLE	"table "
#define COLUMN	"column "

/* Return the rest of a text after a prefix, or NULL if the text does not begin with the prefix. */
static const char *
skip_prefix(const char *prefix, const char *text)
{
	return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* ----------------------------------------------------------------
 *		From the catalogs
 * ----------------------------------------------------------------
 */

char *
cvg_thing_part(const char *kind, const char *name)
{
	return psprintf("%s %s", kind, quote_identifier(name));
}

/*
 * Return the object that users think of, for objects that the server creates in pairs: the element
 * type of an array type, the relation of a row type, the type of a composite type's relation.
 */
static ObjectAddress
main_object(const ObjectAddress *address)
{
	ObjectAddress result = {address->classId, address->objectId};
	Oid			other;

	if (result.classId == TypeRelationId)
	{
		if (OidIsValid(other = get_element_type(result.objectId)) &&
			get_array_type(other) == result.objectId)
			result.objectId = other;
		if (OidIsValid(other = get_typ_typrelid(result.objectId)))
			ObjectAddressSet(result, RelationRelationId, other);
	}
	if (result.classId == RelationRelationId &&
		get_rel_relkind(result.objectId) == RELKIND_COMPOSITE_TYPE)
		ObjectAddressSet(result, TypeRelationId, get_rel_type_id(result.objectId));
	return result;
}

/* Is this the name of a schema other than the server's pg_* schemas and our own? */
static bool
is_users_schema(const char *name)
{
	return skip_prefix("pg_", name) == NULL && !cvg_is_own_schema(get_namespace_oid(name, true));
}

/*
 * Set thing->object to the kind and identity of an object.  Returns false if the object is gone, or
 * is neither a user's schema nor in one.
 */
static bool
name_object(const ObjectAddress *address, CvgThing *thing)
{
	ObjectAddress object = main_object(address);
	List	   *names = NIL;
	List	   *args = NIL;
	char	   *identity = getObjectIdentityParts(&object, &names, &args, true);

	/* for a type, "names" has a single, qualified name, so its schema is cut from the identity */
	if (identity == NULL || names == NIL ||
		(object.classId != NamespaceRelationId && strchr(identity, '.') == NULL) ||
		!is_users_schema(object.classId == TypeRelationId ?
						 pnstrdup(identity, strcspn(identity, ".")) : linitial(names)))
		return false;

	/* the kind must be usable in DROP and ALTER, which "statistics object" is not */
	thing->object = psprintf("%s %s", object.classId == StatisticExtRelationId ? "statistics" :
							 getObjectTypeDescription(&object, false), identity);
	return true;
}

/*
 * Set *thing to the names of a part of a relation; "kind" is "column", "trigger" and so on.
 * Returns false if the part is gone, or does not belong to a user's relation.
 */
static bool
name_part(const ObjectAddress *address, const char *kind, CvgThing *thing)
{
	List	   *names = NIL;
	List	   *args = NIL;
	ObjectAddress relation = {RelationRelationId};

	if (getObjectIdentityParts(address, &names, &args, true) == NULL || list_length(names) != 3)
		return false;
	relation.objectId = cvg_relation_named(linitial(names), lsecond(names));
	thing->part = cvg_thing_part(kind, lthird(names));
	return OidIsValid(relation.objectId) && name_object(&relation, thing);
}

bool
cvg_thing_of(const ObjectAddress *address, CvgThing *thing)
{
	Oid			class = address->classId;
	const char *kind = class == ConstraintRelationId ? "constraint" :
		class == TriggerRelationId ? "trigger" : class == RewriteRelationId ? "rule" :
		class == PolicyRelationId ? "policy" : address->objectSubId > 0 ? "column" : NULL;
	int			nest = cvg_codec_enter();	/* names must not depend on quote_all_identifiers */
	bool		named;

	thing->part = "";
	named = kind != NULL ? name_part(address, kind, thing) : name_object(address, thing);
	cvg_codec_leave(nest);
	return named;
}

/* ----------------------------------------------------------------
 *		To the catalogs
 * ----------------------------------------------------------------
 */

bool
cvg_things_equal(CvgThing a, CvgThing b)
{
	return strcmp(a.object, b.object) == 0 && strcmp(a.part, b.part) == 0;
}

/* Return the unquoted parts of a dotted name if it has exactly "count"; else, or for NULL, NIL. */
static List *
split_name(const char *text, int count)
{
	List	   *names = NIL;

	return text != NULL && SplitIdentifierString(pstrdup(text), '.', &names) &&
		list_length(names) == count ? names : NIL;
}

bool
cvg_thing_has_values(CvgThing thing)
{
	return skip_prefix(TABLE, thing.object) != NULL &&
		(thing.part[0] == '\0' || skip_prefix(COLUMN, thing.part) != NULL);
}

Oid
cvg_thing_table(CvgThing thing)
{
	List	   *names = split_name(skip_prefix(TABLE, thing.object), 2);

	return names != NIL ? cvg_relation_named(linitial(names), lsecond(names)) : InvalidOid;
}

Oid
cvg_thing_schema(CvgThing thing)
{
	const char *table = skip_prefix(TABLE, thing.object);
	List	   *names = split_name(table != NULL ? table : skip_prefix("index ", thing.object), 2);

	return names != NIL ? get_namespace_oid(linitial(names), true) : InvalidOid;
}

char *
cvg_thing_column(CvgThing thing)
{
	List	   *names = split_name(skip_prefix(COLUMN, thing.part), 1);

	return names != NIL ? linitial(names) : NULL;
}

int
cvg_thing_number(CvgThing thing)
{
	Oid			relid = cvg_thing_has_values(thing) ? cvg_thing_table(thing) : InvalidOid;
	const char *column = cvg_thing_column(thing);
	CvgPastColumn *past;
	int			npast;

	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL))
		return 0;
	if (column == NULL)
		return cvg_history_table_number(relid);
	if (get_attnum(relid, column) <= 0)
		return 0;

	/* the table's history lists its former columns, whose numbers this one cannot have */
	past = cvg_history_columns(relid, &npast);
	return cvg_past_next_number(past, npast, get_attnum(relid, column), cvg_slice_cstring(column),
								false);
}

char *
cvg_thing_describe(CvgThing thing)
{
	return psprintf("%s%s%s", thing.part, thing.part[0] != '\0' ? " of " : "", thing.object);
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

/* The pieces of a name such as "function public.f(integer)".  Identifiers keep their quotes. */
typedef struct ParsedName
{
	char	   *kind;			/* "function ", with its space */
	char	   *schema;			/* "public"; empty for a part or a schema */
	char	   *name;			/* "f" */
	const char *rest;			/* "(integer)" */
	const char *identity;		/* "public.f(integer)" */
} ParsedName;

/* Split the name of an object or part into its pieces.  The kind may consist of several words. */
static ParsedName
parse_name(const char *text)
{
	const char *identity = text;
	const char *name = text;
	const char *end = text;

	for (bool quoted = false; *end != '\0' && (quoted || *end != '('); end++)
	{
		quoted ^= *end == '"';
		if (!quoted && *end == ' ')
			identity = end + 1;
		if (!quoted && (*end == ' ' || *end == '.'))
			name = end + 1;
	}
	return (ParsedName) {pnstrdup(text, identity - text),
		pnstrdup(identity, name > identity ? name - identity - 1 : 0), pnstrdup(name, end - name),
	end, identity};
}

/* Is a part dropped and renamed by ALTER TABLE, rather than by a command of its own? */
static bool
needs_alter_table(const char *part)
{
	return skip_prefix(COLUMN, part) != NULL || skip_prefix("constraint ", part) != NULL;
}

char *
cvg_thing_drop_text(CvgThing thing, bool cascade)
{
	ParsedName	object = parse_name(thing.object);
	ParsedName	part = parse_name(thing.part);
	const char *behavior = cascade ? " CASCADE" : "";

	if (thing.part[0] == '\0')
		return psprintf("DROP %sIF EXISTS %s%s", object.kind, object.identity, behavior);
	if (needs_alter_table(thing.part))
		return psprintf("ALTER %sIF EXISTS %s DROP %sIF EXISTS %s%s", object.kind, object.identity,
						part.kind, part.name, behavior);
	return psprintf("DROP %sIF EXISTS %s ON %s%s", part.kind, part.name, object.identity, behavior);
}

List *
cvg_thing_rename_texts(CvgThing from, CvgThing to)
{
	ParsedName	old = parse_name(from.object);
	ParsedName	new = parse_name(to.object);
	List	   *texts = NIL;

	if (strcmp(from.part, to.part) != 0)
		return list_make1(needs_alter_table(from.part) ?
						  psprintf("ALTER %s RENAME %s TO %s", from.object, from.part,
								   parse_name(to.part).name) :
						  psprintf("ALTER %s ON %s RENAME TO %s", from.part, old.identity,
								   parse_name(to.part).name));
	if (strcmp(old.schema, new.schema) != 0)
		texts = list_make1(psprintf("ALTER %s SET SCHEMA %s", from.object, new.schema));
	if (strcmp(old.name, new.name) != 0)
		texts = lappend(texts, psprintf("ALTER %s%s%s%s%s RENAME TO %s", old.kind, new.schema,
										new.schema[0] != '\0' ? "." : "", old.name, old.rest,
										new.name));
	return texts;
}
