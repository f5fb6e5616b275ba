/*-------------------------------------------------------------------------
 *
 * chosen_tables.h
 *	  Queries for the tables that a new group is to replicate.
 *
 * $1 is a JSON object with the arguments "schemas" and "exclude" of create_group(), each as the
 * text of an array, and missing if it is not given.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_CHOSEN_TABLES_H
#define CVG_MEMBERS_CHOSEN_TABLES_H

#include "node/compat.h"

/* The schemas that the arguments in $1 name, or else all that belong to the application. */
#define SCHEMAS \
	"SELECT n.oid, n.nspname FROM pg_namespace n" \
	" WHERE n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)'" \
	"   AND CASE WHEN $1::jsonb ? 'schemas' THEN n.nspname IN (" NAMED_SCHEMAS ")" \
	"     ELSE NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_namespace'::regclass" \
	"       AND d.objid = n.oid AND d.deptype = 'e') END"

/* Item x of a list, without white space at its ends, and without the quotes of SQL. */
#define TRIMMED		"btrim(x, E' \\t\\r\\n')"
#define UNQUOTED \
	"CASE WHEN x ~ '^[[:space:]]*(\"([^\"]|\"\")+\"|[[:alpha:]_][[:alnum:]_]*)" \
	"([.](\"([^\"]|\"\")+\"|[[:alpha:]_][[:alnum:]_]*))?[[:space:]]*$'" \
	" THEN array_to_string(parse_ident(x), '.') END"

/* An item means the object that has exactly this name, or else the one that it would in SQL. */
#define SPELLINGS	"ARRAY[x, " TRIMMED ", lower(" TRIMMED "), " UNQUOTED "]"

#define NAMED_SCHEMAS \
	"SELECT coalesce((SELECT nspname::text FROM pg_namespace WHERE nspname = ANY (" SPELLINGS ")" \
	"     ORDER BY nspname <> " TRIMMED " LIMIT 1), x)" \
	" FROM unnest(($1::jsonb ->> 'schemas')::text[]) x"

/* The tables of those schemas, each with the items of "exclude" that name it. */
#define TABLES \
	"SELECT c.oid, s.nspname, c.relname, (SELECT array_agg(x)" \
	"     FROM unnest(($1::jsonb ->> 'exclude')::text[]) x" \
	"     WHERE " SPELLINGS " && ARRAY[c.relname::text," \
	"       s.nspname || '.' || c.relname]::text[] COLLATE \"default\") AS excluded_by" \
	" FROM pg_class c JOIN (" SCHEMAS ") s ON s.oid = c.relnamespace" \
	" WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition"

/* The items of "exclude" that name none of those tables. */
#define UNMATCHED_ITEMS \
	"SELECT x FROM unnest(($1::jsonb ->> 'exclude')::text[]) x" \
	" EXCEPT SELECT unnest(excluded_by) FROM (" TABLES ") t"

/*
 * The schema and name of each table that "exclude" names.  An unmatched item is for a future one.
 */
#define EXCLUDED_NAMES \
	"SELECT nspname, relname FROM (" TABLES ") t WHERE excluded_by IS NOT NULL" \
	" UNION SELECT s.nspname, p[cardinality(p)] FROM (" UNMATCHED_ITEMS ") u (x)," \
	"   LATERAL (SELECT CASE WHEN (" UNQUOTED ") IS NULL THEN ARRAY[x] ELSE parse_ident(x) END)" \
	"     i (p), (" SCHEMAS ") s WHERE cardinality(p) = 1 OR p[1] = s.nspname"

/* The relations that belong to extensions. */
#define OF_EXTENSIONS \
	"SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e'"

/* The application's sequences in those schemas. */
#define SEQUENCES \
	"SELECT q.oid FROM pg_class q JOIN (" SCHEMAS ") s ON s.oid = q.relnamespace" \
	" WHERE q.relkind = 'S' AND q.oid NOT IN (" OF_EXTENSIONS ")"

/* Those of the tables that are to be replicated, as "t" of a FROM clause with its WHERE. */
#define FROM_WANTED_TABLES \
	" FROM (" TABLES " AND c.relpersistence = 'p') t" \
	" WHERE excluded_by IS NULL AND t.oid NOT IN (" OF_EXTENSIONS ")"

#endif							/* CVG_MEMBERS_CHOSEN_TABLES_H */
