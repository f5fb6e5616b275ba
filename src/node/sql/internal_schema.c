/*-------------------------------------------------------------------------
 *
 * internal_schema.c
 *	  Finding our internal views and functions, before and after ALTER EXTENSION UPDATE.
 *
 * The exported functions are described in internal_schema.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/dependency.h"
#include "catalog/namespace.h"
#include "catalog/pg_namespace.h"
#include "commands/extension.h"
#include "node/sql/internal_schema.h"
#include "nodes/makefuncs.h"
#include "parser/scanner.h"
#include "utils/lsyscache.h"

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

/* Does this database have the extension's schema converge_internal? */
static bool
has_internal_schema(void)
{
	Oid			schema = get_namespace_oid(CVG_INTERNAL_SCHEMA, true);

	return OidIsValid(schema) && is_member(schema);
}

bool
cvg_is_own_schema(Oid schema)
{
	return OidIsValid(schema) &&
		(schema == get_namespace_oid(CVG_SCHEMA, true) ||
		 (schema == get_namespace_oid(CVG_INTERNAL_SCHEMA, true) && is_member(schema)));
}

const char *
cvg_internal_schema(void)
{
	return has_internal_schema() ? CVG_INTERNAL_SCHEMA : CVG_SCHEMA;
}

/*
 * Return the schema of one internal view or function.  A view that is still in converge gets
 * locked: that waits for an update which is moving the view, and keeps a later one from moving it
 * before the caller has used the name.
 */
static const char *
schema_of(const char *name)
{
	if (has_internal_schema())
		return CVG_INTERNAL_SCHEMA;
	(void) RangeVarGetRelid(makeRangeVar(CVG_SCHEMA, pstrdup(name), -1), AccessShareLock, true);
	return cvg_internal_schema();
}

bool
cvg_internal_view_exists(const char *name)
{
	return OidIsValid(get_relname_relid(name, get_namespace_oid(schema_of(name), true)));
}

const char *
cvg_locate_internal_names(const char *sql)
{
	static const char prefix[] = CVG_INTERNAL_SCHEMA ".";
	core_yy_extra_type extra;
	core_yyscan_t scanner;
	core_YYSTYPE value;
	YYLTYPE		location;
	StringInfoData result;
	int			copied = 0;

	Assert(IsTransactionState());
	if (strstr(sql, prefix) == NULL || has_internal_schema())
		return sql;

	/* use the server's lexer, so that the prefix counts only at the start of a token */
	initStringInfo(&result);
	scanner = scanner_init(sql, &extra, &ScanKeywords, ScanKeywordTokens);
	extra.escape_string_warning = false;
	while (core_yylex(&value, &location, scanner) != 0)
	{
		const char *name;

		if (strncmp(sql + location, prefix, strlen(prefix)) != 0)
			continue;
		name = sql + location + strlen(prefix);
		name = pnstrdup(name, strspn(name, "abcdefghijklmnopqrstuvwxyz_"));
		appendBinaryStringInfo(&result, sql + copied, location - copied);
		appendStringInfoString(&result, schema_of(name));
		copied = location + strlen(CVG_INTERNAL_SCHEMA);
	}
	scanner_finish(scanner);
	appendStringInfoString(&result, sql + copied);
	return result.data;
}
