/*-------------------------------------------------------------------------
 *
 * things.c
 *	  The names that records of migrations have for objects and their parts.
 *
 * A peer's names go into commands as they are.  Such a command is parsed and run like any other
 * that the peer has sent, with the same privileges.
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
#include "node/catalog/internal_schema.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/sql.h"
#include "schema/notes/things.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/varlena.h"

#define TABLE	"table "
#define COLUMN	"column "

static const char *
after(const char *prefix, const char *text)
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

/* The type or relation that users think of, for those that come in pairs. */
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

static bool
is_users_schema(const char *name)
{
	return after("pg_", name) == NULL && strcmp(name, CVG_SCHEMA) != 0 &&
		strcmp(name, CVG_INTERNAL_SCHEMA) != 0;
}

static bool
name_object(const ObjectAddress *address, CvgThing *thing)
{
	ObjectAddress object = main_object(address);
	List	   *names = NIL;
	List	   *args = NIL;
	char	   *identity = getObjectIdentityParts(&object, &names, &args, true);

	if (identity == NULL || names == NIL ||
		(object.classId != NamespaceRelationId && strchr(identity, '.') == NULL) ||
		!is_users_schema(object.classId == TypeRelationId ?
						 pnstrdup(identity, strcspn(identity, ".")) : linitial(names)))
		return false;
	thing->object = psprintf("%s %s", object.classId == StatisticExtRelationId ? "statistics" :
							 getObjectTypeDescription(&object, false), identity);
	return true;
}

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

/* The names are sent, so they must not depend on quote_all_identifiers. */
bool
cvg_thing_of(const ObjectAddress *address, CvgThing *thing)
{
	Oid			class = address->classId;
	const char *kind = class == ConstraintRelationId ? "constraint" :
		class == TriggerRelationId ? "trigger" : class == RewriteRelationId ? "rule" :
		class == PolicyRelationId ? "policy" : address->objectSubId > 0 ? "column" : NULL;
	int			nest = cvg_codec_enter();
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

/* The parts of a dotted name, if there are so many; otherwise NIL. */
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
	return after(TABLE, thing.object) != NULL &&
		(thing.part[0] == '\0' || after(COLUMN, thing.part) != NULL);
}

Oid
cvg_thing_table(CvgThing thing)
{
	List	   *names = split_name(after(TABLE, thing.object), 2);

	return names != NIL ? cvg_relation_named(linitial(names), lsecond(names)) : InvalidOid;
}

char *
cvg_thing_column(CvgThing thing)
{
	List	   *names = split_name(after(COLUMN, thing.part), 1);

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

/* The pieces of "function public.f(integer)".  Those of a name are quoted. */
typedef struct Pieces
{
	char	   *kind;
	char	   *schema;			/* empty for a part or a schema */
	char	   *name;
	const char *rest;
	const char *identity;		/* all but the kind */
} Pieces;

static Pieces
take_apart(const char *text)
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
	return (Pieces) {pnstrdup(text, identity - text),
		pnstrdup(identity, name > identity ? name - identity - 1 : 0), pnstrdup(name, end - name),
	end, identity};
}

static bool
is_subcommand(const char *part)
{
	return after(COLUMN, part) != NULL || after("constraint ", part) != NULL;
}

char *
cvg_thing_drop_text(CvgThing thing, bool cascade)
{
	Pieces		object = take_apart(thing.object);
	Pieces		part = take_apart(thing.part);
	const char *behavior = cascade ? " CASCADE" : "";

	if (thing.part[0] == '\0')
		return psprintf("DROP %sIF EXISTS %s%s", object.kind, object.identity, behavior);
	if (is_subcommand(thing.part))
		return psprintf("ALTER %sIF EXISTS %s DROP %sIF EXISTS %s%s", object.kind, object.identity,
						part.kind, part.name, behavior);
	return psprintf("DROP %sIF EXISTS %s ON %s%s", part.kind, part.name, object.identity, behavior);
}

List *
cvg_thing_rename_texts(CvgThing from, CvgThing to)
{
	Pieces		old = take_apart(from.object);
	Pieces		new = take_apart(to.object);
	List	   *texts = NIL;

	if (strcmp(from.part, to.part) != 0)
		return list_make1(is_subcommand(from.part) ?
						  psprintf("ALTER %s RENAME %s TO %s", from.object, from.part,
								   take_apart(to.part).name) :
						  psprintf("ALTER %s ON %s RENAME TO %s", from.part, old.identity,
								   take_apart(to.part).name));
	if (strcmp(old.schema, new.schema) != 0)
		texts = list_make1(psprintf("ALTER %s SET SCHEMA %s", from.object, new.schema));
	if (strcmp(old.name, new.name) != 0)
		texts = lappend(texts, psprintf("ALTER %s%s%s%s%s RENAME TO %s", old.kind, new.schema,
										new.schema[0] != '\0' ? "." : "", old.name, old.rest,
										new.name));
	return texts;
}
