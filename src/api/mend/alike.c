/*-------------------------------------------------------------------------
 *
 * alike.c
 *	  Do two rows look like one thing?
 *
 * They do if they differ only in what each node makes up for itself: the key, times of writing, and
 * random tokens.  When in doubt we say no, for then both rows are kept.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/alike.h"
#include "api/mend/row_sql.h"
#include "storage/table/column_roles.h"
#include "storage/table/user_tables.h"

/*
 * Columns without a foreign key that are named after the table, as repo_id is after "repository".
 */
static const char loose_references_query[] =
"SELECT FROM pg_class p JOIN pg_class c ON c.relnamespace = p.relnamespace"
"   JOIN pg_attribute a ON a.attrelid = c.oid AND NOT a.attisdropped"
" WHERE p.oid = $1 AND c.relkind IN ('r', 'p') AND NOT c.relispartition"
"   AND starts_with(substring(lower(p.relname), '[[:alnum:]]*$'),"
"     rtrim(lower(substring(a.attname, '([[:alnum:]]{3,})(?:_id|Id)$')), 'y'))"
"   AND NOT EXISTS (SELECT FROM pg_constraint k WHERE k.conrelid = c.oid"
"     AND (k.contype = 'f' OR k.contype = 'p' AND c.oid = p.oid) AND a.attnum = ANY (k.conkey))"
" LIMIT 1";

/* Is it a UUID, with or without hyphens? */
static bool
is_random(const char *value)
{
	size_t		length = value != NULL ? strlen(value) : 0;

	return (length == 32 || length == 36) && strspn(value, "0123456789abcdef-") == length;
}

/* An id or a cookie that is unique by itself, as opposed to a reference or a checksum. */
static bool
is_token(const CvgRowTexts *a, const CvgRowTexts *b, AttrNumber attnum)
{
	if (!is_random(a->values[attnum]) || !is_random(b->values[attnum]))
		return false;
	return cvg_catalog_rows("SELECT FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid"
							" WHERE i.indrelid = $1 AND a.attnum = $2::int2 AND i.indisunique"
							"   AND i.indnkeyatts = 1 AND i.indkey[0] = a.attnum"
							"   AND a.attname !~* 'hash|md5|sum$|digest' AND NOT EXISTS ("
							"     SELECT FROM pg_constraint k WHERE k.conrelid = $1"
							"       AND k.contype = 'f' AND a.attnum = ANY (k.conkey))",
							a->relid, psprintf("%d", attnum)) != NIL;
}

/* A key that means something, like a login, is data like any other. */
static bool
is_generated_key(Relation rel, const Bitmapset *key, AttrNumber attnum)
{
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(rel), attnum - 1);

	return bms_is_member(attnum, key) &&
		(att->atthasdef || att->attidentity != '\0' || cvg_type_is_integer(att->atttypid));
}

bool
cvg_look_alike(const CvgRowTexts *surplus, const CvgRowTexts *kept, const Bitmapset *contested,
			   TimestampTz written)
{
	Relation	rel = table_open(kept->relid, AccessShareLock);
	Bitmapset  *key = cvg_identifying_columns(kept->relid);
	bool		alike = true;

	cvg_foreach_column(att, rel)
	{
		AttrNumber	attnum = att->attnum;
		CvgWritten	value = {surplus->values[attnum], written};

		alike = alike &&
			(value.value == NULL || cvg_texts_agree(surplus, kept, attnum) ||
			 bms_is_member(attnum, contested) || is_generated_key(rel, key, attnum) ||
			 cvg_column_role(rel, attnum) == CVG_ROLE_BOOKKEEPING ||
			 (written != 0 && cvg_values_follow_clock(att->atttypid, value, (CvgWritten) {0})) ||
			 is_token(surplus, kept, attnum));
	}
	table_close(rel, NoLock);
	return alike && cvg_catalog_rows(loose_references_query, kept->relid, NULL) == NIL;
}
