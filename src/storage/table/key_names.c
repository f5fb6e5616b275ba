/*-------------------------------------------------------------------------
 *
 * key_names.c
 *	  Checking the column names in a key that a user has given as JSON.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/table/key_names.h"
#include "storage/table/user_tables.h"

/* Return the names in a key as a list of strings.  ERROR if it is not a JSON object. */
static List *
names_of_key(Jsonb *key)
{
	JsonbIterator *iterator = JsonbIteratorInit(&key->root);
	JsonbIteratorToken token;
	JsonbValue	value;
	List	   *names = NIL;

	if (!JB_ROOT_IS_OBJECT(key))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("parameter \"%s\" must be a JSON object of columns and values", "key"),
				 errhint("Specify the key as in '{\"id\": 7}'.")));
	while ((token = JsonbIteratorNext(&iterator, &value, true)) != WJB_DONE)
	{
		if (token == WJB_KEY)
			names = lappend(names, pnstrdup(value.val.string.val, value.val.string.len));
	}
	return names;
}

/*
 * Raise an ERROR unless the table has a column of this name, with a hint if only the case differs.
 */
static void
check_column(Relation relation, const char *name)
{
	const char *similar = NULL;

	cvg_foreach_column(att, relation)
	{
		if (strcmp(NameStr(att->attname), name) == 0)
			return;
		if (pg_strcasecmp(NameStr(att->attname), name) == 0)
			similar = NameStr(att->attname);
	}
	ereport(ERROR,
			(errcode(ERRCODE_UNDEFINED_COLUMN),
			 errmsg("column \"%s\" of relation \"%s\" does not exist", name,
					RelationGetRelationName(relation)),
			 similar == NULL ? 0 :
			 errhint("Names in JSON are case-sensitive. Perhaps you meant \"%s\".", similar)));
}

void
cvg_check_column_names(Relation relation, Jsonb *key)
{
	foreach_ptr(char, name, names_of_key(key))
		check_column(relation, name);
}

void
cvg_check_key_names(Relation relation, Jsonb *key)
{
	const CvgRel *rel = cvg_rel(relation);

	cvg_check_column_names(relation, key);

	/*
	 * no CvgRel means not replicated; rel->desc lists the columns, and keypos is 0 outside the key
	 */
	if (rel == NULL || rel->desc->nkeys == 0)
		return;
	foreach_ptr(char, name, names_of_key(key))
	{
		int			column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(name));

		if (column < 0 || rel->desc->columns[column].keypos == 0)
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_COLUMN_REFERENCE),
					 errmsg("column \"%s\" is not part of the key of table \"%s\"", name,
							RelationGetRelationName(relation)),
					 errhint("Take the key from converge.quarantined_rows.")));
	}
}
