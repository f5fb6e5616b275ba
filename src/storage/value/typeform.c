/*-------------------------------------------------------------------------
 *
 * typeform.c
 *	  Naming types alike on all nodes, and converting values between versions of a type.
 *
 * A value of a composite type or an enum either does not name its members, or names them as they
 * were called when it was written.  So the descriptions of tables contain the *forms* of such
 * types, which typeform.h defines, and a value of another form is read by the names and numbers of
 * its members.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/transam.h"
#include "access/xact.h"
#include "catalog/pg_enum.h"
#include "common/hashfn.h"
#include "core/base/buf.h"
#include "core/schema/columns.h"
#include "lib/stringinfo.h"
#include "node/catalog/dump.h"
#include "node/catalog/history.h"
#include "nodes/makefuncs.h"
#include "parser/parse_type.h"
#include "storage/value/typeform.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"
#include "utils/typcache.h"
#include "utils/varlena.h"

/* ----------------------------------------------------------------
 *		Former names of members: enum labels, and attributes of composite types
 *
 * The catalogs forget them, so we keep them in a security label on the type, which dumps include
 * (node/catalog/dump.c).  It lists, in order, each name that a member gave up and that member's
 * current name.  This lets us number the members that had a name, as we do columns
 * (core/schema/columns.h): first those that gave it up, then the one that has it.
 *
 * Dumps have no label for the row type of a table, so nodes might not agree on such numbers, and
 * its columns all have the first.  If the table is replicated, its own history has their names.
 * ----------------------------------------------------------------
 */

/* A name that a member of a type has given up. */
typedef struct FormerName
{
	char	   *name;
	char	   *present;		/* that member's current name; empty if dropped */
} FormerName;

/* Return the FormerNames of a type, oldest first. */
static List *
read_formers(Oid type)
{
	List	   *result = NIL;
	CvgSlice	bytes;
	CvgReader	r;

	if (!cvg_dump_read_history(TypeRelationId, type, &bytes))
		return NIL;
	r = cvg_reader(bytes);
	while (!cvg_reader_at_end(&r))
	{
		FormerName	   *former = palloc(sizeof(FormerName));
		CvgSlice	name = cvg_get_slice(&r, NAMEDATALEN - 1);
		CvgSlice	present = cvg_get_slice(&r, NAMEDATALEN - 1);

		if (!cvg_reader_ok(&r))
			break;
		*former = (FormerName) {cvg_slice_string(name), cvg_slice_string(present)};
		result = lappend(result, former);
	}
	return result;
}

/*
 * Record that a member of a type was renamed, or dropped if "to" is empty.  Earlier records of the
 * same member are updated to its new name.
 */
static void
record_member_rename(Oid type, const char *from, const char *to)
{
	FormerName		last = {pstrdup(from), pstrdup(to)};
	CvgBuf		out = cvg_new_buf();

	foreach_ptr(FormerName, former, lappend(read_formers(type), &last))
	{
		cvg_put_slice(&out, cvg_slice_cstring(former->name));
		cvg_put_slice(&out,
					  cvg_slice_cstring(strcmp(former->present, from) == 0 ? to : former->present));
	}
	cvg_dump_label_history(TypeRelationId, type, cvg_buf_slice(&out));
	CommandCounterIncrement();	/* a command may drop several attributes */
}

void
cvg_labels_note(Node *stmt)
{
	const AlterEnumStmt *label = (AlterEnumStmt *) stmt;
	const RenameStmt *rename = (RenameStmt *) stmt;

	if (IsA(stmt, AlterEnumStmt) && label->oldVal != NULL)
		record_member_rename(typenameTypeId(NULL, makeTypeNameFromNameList(label->typeName)),
					   label->oldVal, label->newVal);
	else if (IsA(stmt, RenameStmt) && rename->renameType == OBJECT_ATTRIBUTE)
		record_member_rename(get_rel_type_id(RangeVarGetRelid(rename->relation, NoLock, false)),
					   rename->subname, rename->newname);
}

void
cvg_attribute_renamed(Oid type, const char *name, const char *new_name)
{
	record_member_rename(type, name, new_name);
}

bool
cvg_type_has_member(Oid type, const char *name)
{
	if (get_typtype(type) == TYPTYPE_ENUM)
		return SearchSysCacheExists2(ENUMTYPOIDNAME, ObjectIdGetDatum(type), CStringGetDatum(name));
	return get_attnum(get_typ_typrelid(type), name) != InvalidAttrNumber;
}

/* Return the current name of the last column that had this name; as member_named() does. */
static const char *
column_named(Oid type, const char *name)
{
	const char *present = NULL;
	int			npast;
	const CvgPastColumn *past;

	if (cvg_type_has_member(type, name))
		return name;
	foreach_ptr(FormerName, former, read_formers(type))
		present = strcmp(former->name, name) == 0 ? former->present : present;
	past = cvg_history_columns(get_typ_typrelid(type), &npast);
	for (int i = 0; i < npast; i++)
	{
		if (cvg_slice_eq(past[i].name, cvg_slice_cstring(name)))
			present = cvg_slice_string(cvg_past_last(past, npast, past[i].attnum)->name);
	}
	return present;
}

/*
 * Return the current name of the n-th member that had this name.  The result is empty if that
 * member was dropped, and NULL if fewer members have had the name.
 */
static const char *
member_named(Oid type, const char *name, int n)
{
	Oid			relid = get_typ_typrelid(type);
	List	   *seen = NIL;

	if (OidIsValid(relid) && get_rel_relkind(relid) != RELKIND_COMPOSITE_TYPE)
		return n == 1 ? column_named(type, name) : NULL;
	foreach_ptr(FormerName, former, read_formers(type))
	{
		if (strcmp(former->name, name) != 0)
			continue;
		/* a member that had the name twice counts once */
		if (former->present[0] != '\0' && list_member(seen, makeString(former->present)))
			continue;
		if (--n == 0)
			return former->present;
		seen = lappend(seen, makeString(former->present));
	}

	/* the member that has the name now comes last, unless it was counted above */
	return n == 1 && !list_member(seen, makeString(pstrdup(name))) &&
			cvg_type_has_member(type, name) ?
		name :
		NULL;
}

/* Return the number of a current member among all that have had its name, counted from 1. */
static int
member_number(Oid type, const char *name)
{
	const char *member;
	int			n = 1;

	while ((member = member_named(type, name, n)) != NULL && strcmp(member, name) != 0)
		n++;
	return n;
}

Oid
cvg_former_label(Oid type, const char *label)
{
	const char *present = NULL;
	const char *member;

	for (int n = 1; (member = member_named(type, label, n)) != NULL; n++)
		present = member;
	if (present == NULL)
		return InvalidOid;
	return GetSysCacheOid2(ENUMTYPOIDNAME, Anum_pg_enum_oid, ObjectIdGetDatum(type),
						   CStringGetDatum(present));
}

/* ----------------------------------------------------------------
 *		Names
 *
 * format_type() and quote_identifier() would not do: their output depends on
 * the server's keywords and on quote_all_identifiers.
 * ----------------------------------------------------------------
 */

/* Append an identifier, quoted unless it has only lower-case letters, digits and underscores. */
static void
append_name(StringInfo out, const char *name)
{
	const char *quote = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_") == strlen(name) ?
		"" :
		"\"";

	appendStringInfoString(out, quote);
	for (; *name != '\0'; name++)
	{
		if (*name == '"')
			appendStringInfoChar(out, '"');
		appendStringInfoChar(out, *name);
	}
	appendStringInfoString(out, quote);
}

FormData_pg_type
cvg_type_row(Oid type)
{
	HeapTuple	tuple = SearchSysCache1(TYPEOID, ObjectIdGetDatum(type));
	FormData_pg_type row;

	if (!HeapTupleIsValid(tuple))
		elog(ERROR, "cache lookup failed for type %u", type);
	row = *(Form_pg_type) GETSTRUCT(tuple);
	ReleaseSysCache(tuple);
	return row;
}

CvgSlice
cvg_type_name(Oid type)
{
	Oid			element = get_element_type(type);
	FormData_pg_type row = cvg_type_row(OidIsValid(element) ? element : type);
	StringInfoData out;

	initStringInfo(&out);
	if (row.typnamespace != PG_CATALOG_NAMESPACE)
	{
		append_name(&out, get_namespace_name(row.typnamespace));
		appendStringInfoChar(&out, '.');
	}
	append_name(&out, NameStr(row.typname));
	if (OidIsValid(element))
		appendStringInfoString(&out, "[]");
	return cvg_slice(out.data, out.len);
}

char *
cvg_table_name(const char *schema, const char *table)
{
	StringInfoData out;

	initStringInfo(&out);
	append_name(&out, schema);
	appendStringInfoChar(&out, '.');
	append_name(&out, table);
	return out.data;
}

/* ----------------------------------------------------------------
 *		Forms
 * ----------------------------------------------------------------
 */

/* Return the names of a composite type's attributes, as String nodes. */
static List *
attribute_names(Oid type)
{
	TupleDesc	desc = lookup_rowtype_tupdesc(type, -1);
	List	   *names = NIL;

	for (int i = 0; i < desc->natts; i++)
	{
		if (!TupleDescAttr(desc, i)->attisdropped)
			names = lappend(names, makeString(pstrdup(NameStr(TupleDescAttr(desc, i)->attname))));
	}
	ReleaseTupleDesc(desc);
	return names;
}

/* Compare two String nodes, for list_sort(). */
static int
compare_names(const ListCell *a, const ListCell *b)
{
	return strcmp(strVal(lfirst(a)), strVal(lfirst(b)));
}

/* Return the labels of an enum that other values of it had before, as sorted String nodes. */
static List *
reused_labels(Oid type)
{
	List	   *names = NIL;

	foreach_ptr(FormerName, former, read_formers(type))
	{
		if (cvg_type_has_member(type, former->name) && member_number(type, former->name) > 1)
			names = list_append_unique(names, makeString(former->name));
	}
	list_sort(names, compare_names);
	return names;
}

/*
 * Append members with their numbers as a form has them, between the two characters of "brackets".
 */
static void
append_members(StringInfo out, Oid type, List *names, const char *brackets)
{
	appendStringInfoChar(out, brackets[0]);
	foreach_node(String, name, names)
	{
		int			number = member_number(type, strVal(name));

		if (name != linitial(names))
			appendStringInfoChar(out, ',');
		append_name(out, strVal(name));
		if (number > 1)
			appendStringInfo(out, "=%d", number);
	}
	appendStringInfoChar(out, brackets[1]);
}

CvgSlice
cvg_type_form(Oid type)
{
	CvgSlice	name = cvg_type_name(type);
	Oid			element = get_element_type(type);
	Oid			single = OidIsValid(element) ? element : type;
	Oid			base = getBaseType(single);
	List	   *labels = type_is_enum(single) ? reused_labels(single) : NIL;
	StringInfoData out;

	if (single < FirstUnpinnedObjectId)
		return name;
	initStringInfo(&out);
	appendBinaryStringInfo(&out, (const char *) name.data, name.len);
	if (base != single)
	{
		CvgSlice	form = cvg_type_form(
			OidIsValid(element) && OidIsValid(get_array_type(base)) ? get_array_type(base) : base);

		appendStringInfoChar(&out, '=');
		appendBinaryStringInfo(&out, (const char *) form.data, form.len);
	}
	else if (get_typtype(single) == TYPTYPE_COMPOSITE)
		append_members(&out, single, attribute_names(single), "()");
	else if (labels != NIL)
		append_members(&out, single, labels, "{}");
	/* a form that is too long to send is hashed, so equal forms stay equal */
	if (out.len > CVG_MAX_NAME)
	{
		uint64		hash = hash_bytes_extended((const unsigned char *) out.data, out.len, 0);

		out.len = name.len;
		appendStringInfo(&out, "(\"\"=" UINT64_FORMAT ")", hash % PG_INT32_MAX);
	}
	return cvg_slice(out.data, out.len);
}

Oid
cvg_type_of_form(CvgSlice form)
{
	CvgSlice	name = cvg_type_bare(cvg_type_base(form));
	bool		array = name.len > 2 && memcmp(name.data + name.len - 2, "[]", 2) == 0;
	text	   *bare = cstring_to_text_with_len((const char *) name.data,
												name.len - (array ? 2 : 0));
	List	   *names = textToQualifiedNameList(bare);
	Oid			schema = PG_CATALOG_NAMESPACE;
	Oid			type;

	if (list_length(names) > 1)
		schema = get_namespace_oid(strVal(linitial(names)), true);
	type = GetSysCacheOid2(TYPENAMENSP, Anum_pg_type_oid, CStringGetDatum(strVal(llast(names))),
						   ObjectIdGetDatum(schema));
	return array && OidIsValid(type) ? get_array_type(type) : type;
}

/* A member of a type, as a form names it. */
typedef struct Member
{
	char	   *name;
	int			number;			/* among the members that have had this name */
	const char *field;			/* for order_row(): its value in the current row */
} Member;

/* Parse a form, and return its list of Members. */
static List *
read_members(CvgSlice form)
{
	const char *p = pnstrdup((const char *) form.data, form.len) + cvg_type_bare(form).len;
	List	   *members = NIL;

	/* at the top of each round, *p is the opening bracket or a comma */
	while (*p != '\0' && *p != ')' && *p != '}' && p[1] != ')')
	{
		Member	   *member = palloc(sizeof(Member));
		StringInfoData name;
		bool		quoted = *++p == '"';

		initStringInfo(&name);
		for (p += quoted; *p != '\0' && (quoted || strchr("=,)}", *p) == NULL); p++)
		{
			if (quoted && *p == '"' && *++p != '"')
				break;
			appendStringInfoChar(&name, *p);
		}
		member->name = name.data;
		member->number = *p == '=' ? (int) strtol(p + 1, unconstify(char **, &p), 10) : 1;
		members = lappend(members, member);
	}
	return members;
}

/* Return the type whose members a form lists: for an array its element type, otherwise itself. */
static Oid
type_with_members(Oid type)
{
	Oid			element = get_element_type(type);

	return OidIsValid(element) ? getBaseType(element) : type;
}

bool
cvg_form_is_other(Oid whole, CvgSlice form, bool *known)
{
	Oid			type = type_with_members(whole);
	CvgSlice	here = cvg_type_form(whole);
	CvgSlice	there = cvg_type_base(form);

	*known = true;
	if ((get_typtype(type) != TYPTYPE_COMPOSITE && get_typtype(type) != TYPTYPE_ENUM) ||
		cvg_type_same(here, there) || !cvg_slice_eq(cvg_type_bare(here), cvg_type_bare(there)))
		return false;
	foreach_ptr(Member, member, read_members(there))
		*known &= member_named(type, member->name, member->number) != NULL;
	return true;
}

/* ----------------------------------------------------------------
 *		Row literals
 * ----------------------------------------------------------------
 */

/*
 * Split a row literal into a list of strings, which keep their quotes and escapes.  Returns NIL if
 * the literal is malformed; record_in() will then refuse it.
 */
static List *
split_fields(const char *literal)
{
	const char *p = literal;
	List	   *fields = NIL;

	if (*p != '(')
		return NIL;
	do
	{
		const char *start = ++p;

		/* a doubled quote toggles "quoted" twice */
		for (bool quoted = false; *p != '\0' && (quoted || (*p != ',' && *p != ')')); p++)
		{
			if (*p == '\\' && p[1] != '\0')
				p++;
			else if (*p == '"')
				quoted = !quoted;
		}
		fields = lappend(fields, pnstrdup(start, p - start));
	} while (*p == ',');
	return *p == ')' ? fields : NIL;
}

const char *
cvg_present_composite(Oid type, const char *literal)
{
	TupleDesc	desc = lookup_rowtype_tupdesc(type, -1);
	int			nfields = list_length(split_fields(literal));
	int			missing = nfields > 0 ? desc->natts - nfields : 0;
	StringInfoData buf;

	for (int i = 0; i < desc->natts; i++)
	{
		if (TupleDescAttr(desc, i)->attisdropped)
			missing = 0;
	}
	ReleaseTupleDesc(desc);
	if (missing <= 0)
		return literal;
	/* the last attributes are new */
	initStringInfo(&buf);
	appendBinaryStringInfo(&buf, literal, strlen(literal) - 1);
	while (missing-- > 0)
		appendStringInfoChar(&buf, ',');
	appendStringInfoChar(&buf, ')');
	return buf.data;
}

/*
 * Return a row literal that was written with these members, rearranged for the type's present
 * attributes.  New attributes become null, and dropped ones are left out.
 */
static char *
translate_row(Oid type, List *members, const char *literal)
{
	List	   *fields = split_fields(literal);
	char		separator = '(';
	StringInfoData out;

	initStringInfo(&out);
	foreach_node(String, name, attribute_names(type))
	{
		ListCell   *field;
		ListCell   *lc;

		appendStringInfoChar(&out, separator);
		separator = ',';
		forboth(lc, members, field, fields)
		{
			const Member *member = lfirst(lc);
			const char *present = member_named(type, member->name, member->number);

			if (present != NULL && strcmp(present, strVal(name)) == 0)
				appendStringInfoString(&out, lfirst(field));
		}
	}
	appendStringInfoChar(&out, ')');
	return fields != NIL ? out.data : pstrdup(literal);
}

/* ----------------------------------------------------------------
 *		Values
 * ----------------------------------------------------------------
 */

/* Return the present name of an enum label that was written under a form with these members. */
static char *
translate_label(Oid type, List *members, const char *label)
{
	int			number = 1;
	const char *present;

	foreach_ptr(Member, member, members)
	{
		if (strcmp(member->name, label) == 0)
			number = member->number;
	}
	present = member_named(type, label, number);
	return pstrdup(present != NULL ? present : label);
}

/* Converts the text of one value of a type with members. */
typedef char *(*TextFn) (Oid type, List *members, const char *text);

/* Return an array literal with fn applied to each element.  Any array can be parsed as a text[]. */
static char *
translate_array(Oid type, List *members, char *literal, TextFn fn)
{
	ArrayType  *array = DatumGetArrayTypeP(OidInputFunctionCall(F_ARRAY_IN, literal, TEXTOID, -1));
	Datum	   *elements;
	bool	   *nulls;
	int			n;

	deconstruct_array(array, TEXTOID, -1, false, TYPALIGN_INT, &elements, &nulls, &n);
	for (int i = 0; i < n; i++)
	{
		if (!nulls[i])
			elements[i] = CStringGetTextDatum(fn(type, members, TextDatumGetCString(elements[i])));
	}
	array = construct_md_array(elements, nulls, ARR_NDIM(array), ARR_DIMS(array), ARR_LBOUND(array),
							   TEXTOID, -1, false, TYPALIGN_INT);
	return OidOutputFunctionCall(F_ARRAY_OUT, PointerGetDatum(array));
}

/* Return a value with fn applied to its text, or to each element if "array" is set. */
static CvgValue
translate_value(Oid type, bool array, CvgSlice form, CvgValue value, TextFn fn)
{
	List	   *members = read_members(cvg_type_base(form));
	char	   *text;

	if (value.kind == CVG_VALUE_NULL)
		return value;
	text = pnstrdup((const char *) value.bytes.data, value.bytes.len);
	value.bytes = cvg_slice_cstring(array ? translate_array(type, members, text, fn) :
											fn(type, members, text));
	return value;
}

CvgValue
cvg_form_translate(Oid whole, CvgSlice form, CvgValue value)
{
	Oid			type = type_with_members(whole);

	return translate_value(type, type != whole, form, value,
						   type_is_enum(type) ? translate_label : translate_row);
}

/* ----------------------------------------------------------------
 *		Labels within other values
 *
 * A form lists only the labels that were reused.  A label that was merely renamed is recognized
 * when it is read, however deep it is in arrays, rows and ranges.  What is malformed is left to the
 * input function.
 * ----------------------------------------------------------------
 */

/*
 * Return the OIDs of the types that a range, multirange, array or composite type consists of; for a
 * composite type, one for each attribute.  "type" must not be a domain.
 */
static List *
inner_types(Oid type)
{
	List	   *types = NIL;

	if (type_is_range(type))
		return list_make1_oid(get_range_subtype(type));
	if (type_is_multirange(type))
		return list_make1_oid(get_multirange_range(type));
	if (OidIsValid(get_element_type(type)))
		return list_make1_oid(get_element_type(type));
	if (get_typtype(type) == TYPTYPE_COMPOSITE)
	{
		TupleDesc	desc = lookup_rowtype_tupdesc(type, -1);

		for (int i = 0; i < desc->natts; i++)
		{
			if (!TupleDescAttr(desc, i)->attisdropped)
				types = lappend_oid(types, TupleDescAttr(desc, i)->atttypid);
		}
		ReleaseTupleDesc(desc);
	}
	return types;
}

bool
cvg_has_former_labels(Oid type)
{
	if (type < FirstNormalObjectId)
		return false;
	check_stack_depth();
	type = getBaseType(type);
	if (type_is_enum(type))
		return read_formers(type) != NIL;
	foreach_oid(inner, inner_types(type))
	{
		if (cvg_has_former_labels(inner))
			return true;
	}
	return false;
}

/*
 * Return the unquoted field of a row, or bound of a range, that begins at *p.  Advances *p to the
 * character that ends it, which is one of "ends".
 */
static char *
read_field(const char **p, const char *ends)
{
	const char *c = *p;
	StringInfoData field;

	initStringInfo(&field);
	for (bool quoted = false; *c != '\0' && (quoted || strchr(ends, *c) == NULL); c++)
	{
		if ((*c == '\\' && c[1] != '\0') || (quoted && *c == '"' && c[1] == '"'))
			appendStringInfoChar(&field, *++c);
		else if (*c == '"')
			quoted = !quoted;
		else
			appendStringInfoChar(&field, *c);
	}
	*p = c;
	return field.data;
}

/* Copy the field at *p to "out" with the present labels, and advance *p.  A null field is empty. */
static void
relabel_field(StringInfo out, const char **p, const char *ends, Oid type)
{
	const char *start = *p;
	const char *field = read_field(p, ends);
	const char *present = *p > start ? cvg_present_labels(type, field) : field;

	if (strcmp(present, field) == 0)
	{
		appendBinaryStringInfo(out, start, *p - start);
		return;
	}
	appendStringInfoChar(out, '"');
	for (const char *c = present; *c != '\0'; c++)
	{
		if (*c == '"' || *c == '\\')
			appendStringInfoChar(out, '\\');
		appendStringInfoChar(out, *c);
	}
	appendStringInfoChar(out, '"');
}

/*
 * Copy the row or range at *p to "out" with the present labels, and advance *p to its closing
 * bracket.  "types" are the types of its fields.
 */
static void
relabel_fields(StringInfo out, const char **p, const char *ends, List *types)
{
	foreach_oid(type, types)
	{
		appendStringInfoChar(out, *(*p)++);
		relabel_field(out, p, ends, type);
		if (**p != ',')
			break;
	}
}

/* Return a range or multirange literal with the present labels.  Its bounds have type "bound". */
static char *
relabel_ranges(Oid bound, const char *p)
{
	StringInfoData out;

	initStringInfo(&out);
	while (*p != '\0')
	{
		if (*p == '[' || *p == '(')
			relabel_fields(&out, &p, ",)]", list_make2_oid(bound, bound));
		else
			appendStringInfoChar(&out, *p++);
	}
	return out.data;
}

/* Return an element of an array with the present labels.  A callback for translate_array(). */
static char *
relabel_element(Oid type, List *members, const char *text)
{
	return pstrdup(cvg_present_labels(type, text));
}

const char *
cvg_present_labels(Oid type, const char *literal)
{
	StringInfoData out;
	Oid			value;

	if (type < FirstNormalObjectId)
		return literal;
	check_stack_depth();
	type = getBaseType(type);
	if (type_is_enum(type))
	{
		value = strlen(literal) >= NAMEDATALEN || cvg_type_has_member(type, literal) ? InvalidOid :
			cvg_former_label(type, literal);
		return OidIsValid(value) ? OidOutputFunctionCall(F_ENUM_OUT, value) : literal;
	}
	if (type_is_multirange(type))
		type = get_multirange_range(type);
	if (type_is_range(type))
		return relabel_ranges(get_range_subtype(type), literal);

	/* the elements of other arrays may be separated by another character */
	if (OidIsValid(get_element_type(type)) && cvg_type_row(type).typdelim == ',')
		return translate_array(get_element_type(type), NIL, pstrdup(literal), relabel_element);
	if (get_typtype(type) != TYPTYPE_COMPOSITE || *literal != '(')
		return literal;
	initStringInfo(&out);
	relabel_fields(&out, &literal, ",)", inner_types(type));
	appendStringInfoString(&out, literal);
	return out.data;
}

/* ----------------------------------------------------------------
 *		Comparing
 *
 * Nodes may have the attributes of a type in different orders.
 * ----------------------------------------------------------------
 */

/* Compare two Members by name, for list_sort(). */
static int
compare_members(const ListCell *a, const ListCell *b)
{
	return strcmp(((const Member *) lfirst(a))->name, ((const Member *) lfirst(b))->name);
}

/*
 * Return the fields of a row literal sorted by the names of their members, each followed by a
 * comma.
 */
static char *
order_row(Oid type, List *members, const char *literal)
{
	List	   *fields = split_fields(literal);
	ListCell   *field;
	ListCell   *lc;
	StringInfoData out;

	if (list_length(fields) != list_length(members))
		return pstrdup(literal);
	forboth(lc, members, field, fields)
		((Member *) lfirst(lc))->field = lfirst(field);
	members = list_copy(members);
	list_sort(members, compare_members);
	initStringInfo(&out);
	foreach_ptr(Member, member, members)
		appendStringInfo(&out, "%s,", member->field);
	return out.data;
}

/* Is this the form of a composite type, or of an array of one?  *array is set to say which. */
static bool
has_order(CvgSlice form, bool *array)
{
	CvgSlice	base = cvg_type_base(form);
	size_t		len = cvg_type_bare(base).len;

	*array = len > 2 && memcmp(base.data + len - 2, "[]", 2) == 0;
	return len < base.len && base.data[len] == '(';
}

CvgValue
cvg_form_order_value(CvgSlice form, CvgValue value)
{
	bool		array;

	return has_order(form, &array) ? translate_value(InvalidOid, array, form, value, order_row) :
									 value;
}

CvgSlice
cvg_form_order(CvgSlice form)
{
	List	   *members;
	StringInfoData out;
	bool		array;

	if (!has_order(form, &array))
		return form;
	members = read_members(cvg_type_base(form));
	initStringInfo(&out);
	appendBinaryStringInfo(&out, (const char *) form.data, cvg_type_bare(form).len);
	list_sort(members, compare_members);
	foreach_ptr(Member, member, members)
		appendStringInfo(&out, ",%s=%d", member->name, member->number);
	return cvg_slice(out.data, out.len);
}
