/*-------------------------------------------------------------------------
 *
 * named_keys.c
 *	  Parsing the parameter "columns" of unite(), restore_with_references() and undo_unite().
 *
 * These functions resolve a conflict about a row, and update the rows that refer to it.  The
 * parameter lists references that have no foreign key; named_keys.h shows their forms.  The forms
 * with parentheses are those of a foreign key in SQL.  We let the server parse them as part of an
 * ALTER TABLE, which is never run.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/named_keys.h"
#include "api/mend/row_sql.h"
#include "catalog/pg_type.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "parser/parse_coerce.h"
#include "parser/parser.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/varlena.h"

/* A reference as the caller wrote it.  The lists contain String nodes with column names. */
typedef struct ParsedReference
{
	const char *text;
	RangeVar   *child;			/* the referring table */
	List	   *referring;
	RangeVar   *parent;			/* NULL for the table of the call */
	List	   *referred;		/* NIL for the parent's key */
} ParsedReference;

/* Return the first occurrence of a character outside of double quotes, or NULL. */
static const char *
find_unquoted(const char *text, char wanted)
{
	bool		in_quotes = false;

	for (const char *p = text; *p != '\0'; p++)
	{
		in_quotes ^= *p == '"';
		if (*p == wanted && !in_quotes)
			return p;
	}
	return NULL;
}

/*
 * Parse a reference that has a column list in parentheses, and fill in the ParsedReference in arg.
 * "child" stays NULL if the text parses as anything other than one foreign key.  A syntax error is
 * raised, so run this in a subtransaction.
 */
static void
parse_as_foreign_key(void *arg)
{
	ParsedReference *named = arg;
	const char *open = find_unquoted(named->text, '(');
	const char *close = find_unquoted(named->text, ')');
	bool		has_parent = close != NULL && close[1 + strspn(close + 1, " \t\r\n")] != '\0';
	List	   *statements = raw_parser(psprintf("ALTER TABLE %s ADD FOREIGN KEY %s%s",
												 pnstrdup(named->text, open - named->text), open,
												 has_parent ? "" : " REFERENCES t"),
										RAW_PARSE_DEFAULT);
	AlterTableStmt *alter = (AlterTableStmt *) linitial_node(RawStmt, statements)->stmt;
	AlterTableCmd *command;
	Constraint *constraint;

	if (list_length(statements) != 1 || !IsA(alter, AlterTableStmt) ||
		list_length(alter->cmds) != 1)
		return;
	command = linitial_node(AlterTableCmd, alter->cmds);
	constraint = (Constraint *) command->def;
	if (command->subtype != AT_AddConstraint || constraint->contype != CONSTR_FOREIGN)
		return;
	*named = (ParsedReference) {named->text, alter->relation, constraint->fk_attrs,
								has_parent ? constraint->pktable : NULL, constraint->pk_attrs};
}

/* Parse a reference in any of its forms; ERROR if it has none of them. */
static ParsedReference
parse_reference(const char *text)
{
	ParsedReference named = {text};

	if (find_unquoted(text, '(') != NULL)
		cvg_rethrow_if_canceled(cvg_attempt(parse_as_foreign_key, &named));
	else if (find_unquoted(text, '.') != NULL)
	{
		List	   *parts = textToQualifiedNameList(cstring_to_text(text));

		named.referring = list_make1(llast(parts));
		named.child = makeRangeVarFromNameList(list_delete_last(parts));
	}
	if (named.child == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("\"%s\" does not have the form table.column", text),
				 errhint("For several columns, write \"table (a, b)\", and add \"REFERENCES other "
						 "(c, d)\" unless they refer to the key of the table that is being "
						 "repaired.")));
	return named;
}

/* Return the attribute number of a column; ERROR if the table has no such column. */
static AttrNumber
existing_column(Oid relid, const char *name)
{
	AttrNumber	attnum = get_attnum(relid, name);

	if (attnum <= 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%s\" of relation \"%s\" does not exist", name,
						get_rel_name(relid))));
	return attnum;
}

/*
 * Return the attribute numbers of the parent's columns that a reference refers to.  ERROR unless
 * there are as many as referring columns.
 */
static List *
referred_columns(const ParsedReference *named, Oid parent)
{
	List	   *attnums = named->referred == NIL ? cvg_key_columns(parent) : NIL;

	foreach_node(String, name, named->referred)
		attnums = lappend_int(attnums, existing_column(parent, strVal(name)));
	if (list_length(attnums) != list_length(named->referring))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("\"%s\" cannot refer to table \"%s\"", named->text, get_rel_name(parent)),
				 errdetail("The number of referring columns is %d, and that of the key is %d.",
						   list_length(named->referring), list_length(attnums))));
	return attnums;
}

/*
 * Return the CvgForeignKey that a reference stands for.  "child" is the referring table, or one of
 * its inheritance children.
 */
static CvgForeignKey *
make_key(const ParsedReference *named, Oid child, Oid parent, Oid id)
{
	CvgForeignKey *key = palloc_object(CvgForeignKey);
	List	   *referred = referred_columns(named, cvg_root_table(parent));

	/* first the roots of the two partition trees, then the relations as they were named */
	*key = (CvgForeignKey) {id, cvg_root_table(child), cvg_root_table(parent), child, parent};
	for (int i = 0; i < list_length(referred); i++)
	{
		CvgKeyPair *pair = palloc_object(CvgKeyPair);

		*pair = cvg_key_pair(key,
							 existing_column(key->child, strVal(list_nth(named->referring, i))),
							 (AttrNumber) list_nth_int(referred, i));
		key->pairs = lappend(key->pairs, pair);
	}
	return key;
}

CvgKeyPair
cvg_key_pair(const CvgForeignKey *key, AttrNumber referring, AttrNumber referred)
{
	Oid			referring_type = getBaseType(get_atttype(key->child, referring));
	Oid			referred_type = getBaseType(get_atttype(key->parent, referred));
	bool		as_text = TypeCategory(referring_type) == TYPCATEGORY_STRING &&
		TypeCategory(referred_type) != TYPCATEGORY_STRING;

	return (CvgKeyPair) {referring, referred,
						 cvg_equals_operator(as_text ? TEXTOID : referred_type), as_text};
}

List *
cvg_named_keys(Oid parent, ArrayType *texts)
{
	List	   *keys = NIL;
	Datum	   *items;
	int			n;

	deconstruct_array(texts, TEXTOID, -1, false, TYPALIGN_INT, &items, NULL, &n);
	for (int i = 0; i < n; i++)
	{
		ParsedReference named = parse_reference(TextDatumGetCString(items[i]));
		Oid			child = RangeVarGetRelid(named.child, AccessShareLock, false);
		Oid			referenced = named.parent == NULL ? parent :
			RangeVarGetRelid(named.parent, AccessShareLock, false);

		/* ids only have to differ from each other, and from the OIDs of users' constraints */
		foreach_oid(member, cvg_inheritance_tree(child))
			keys = lappend(keys, make_key(&named, member, referenced, list_length(keys) + 1));
	}
	return keys;
}
