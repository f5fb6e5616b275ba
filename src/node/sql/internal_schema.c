/*-------------------------------------------------------------------------
 *
 * internal_schema.c
 *	  Telling our schemas from those of users.
 *
 * The exported functions are described in internal_schema.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/dependency.h"
#include "catalog/namespace.h"
#include "catalog/pg_namespace.h"
#include "commands/extension.h"
#include "node/sql/internal_schema.h"

/*
 * Is this schema a member of our extension?  A member stays one until it is dropped, so the last
 * one found is remembered.  That spares our statements a search of pg_depend.
 */
static bool
is_member(Oid schema)
{
	static Oid	known_member = InvalidOid;
	Oid			extension;

	Assert(OidIsValid(schema));
	if (schema == known_member)
		return true;
	extension = getExtensionOfObject(NamespaceRelationId, schema);
	if (!OidIsValid(extension) || extension != get_extension_oid("pg_converge", true))
		return false;
	known_member = schema;
	return true;
}

bool
cvg_is_own_schema(Oid schema)
{
	return OidIsValid(schema) &&
		(schema == get_namespace_oid(CVG_SCHEMA, true) ||
		 (schema == get_namespace_oid(CVG_INTERNAL_SCHEMA, true) && is_member(schema)));
}
