/*-------------------------------------------------------------------------
 *
 * labels.c
 *	  Former names of a type's members: enum labels, and attributes of composite types.
 *
 * The catalogs forget them, so we keep them in a security label on the type, which dumps include (dump.c).
 * It lists, in order, each name that a member gave up and that member's current name.  This lets us number
 * the members that had a name, as we do columns (core/gossip/columns.h): first those that gave it up, then
 * the one that has it.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "catalog/dump.h"
#include "catalog/labels.h"
#include "catalog/pg_enum.h"
#include "catalog/pg_type.h"
#include "core/base/buf.h"
#include "nodes/makefuncs.h"
#include "parser/parse_type.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

typedef struct Former
{
	char	   *name;
	char	   *present;		/* that member's current name; empty if dropped */
} Former;

static List *
read_formers(Oid type)
{
	List	   *result = NIL;
	CvgSlice	bytes;
	CvgReader	r;

	if (!cvg_dump_read_history(TypeRelationId, type, &bytes))
		return NIL;
	cvg_reader_init(&r, bytes);
	while (!cvg_reader_at_end(&r))
	{
		Former	   *former = palloc(sizeof(Former));
		CvgSlice	name = cvg_get_slice(&r, NAMEDATALEN - 1);
		CvgSlice	present = cvg_get_slice(&r, NAMEDATALEN - 1);

		if (!cvg_reader_ok(&r))
			break;
		former->name = cvg_slice_string(name);
		former->present = cvg_slice_string(present);
		result = lappend(result, former);
	}
	return result;
}

static void
member_renamed(Oid type, const char *from, const char *to)
{
	Former		last = {pstrdup(from), pstrdup(to)};
	CvgBuf		out;

	cvg_buf_init(&out);
	foreach_ptr(Former, former, lappend(read_formers(type), &last))
	{
		cvg_put_slice(&out, cvg_slice_cstring(former->name));
		cvg_put_slice(&out, cvg_slice_cstring(strcmp(former->present, from) == 0 ? to : former->present));
	}
	cvg_dump_label_history(TypeRelationId, type, cvg_buf_slice(&out));
}

void
cvg_labels_note(Node *stmt)
{
	if (IsA(stmt, AlterEnumStmt) && ((AlterEnumStmt *) stmt)->oldVal != NULL)
	{
		const AlterEnumStmt *altered = (AlterEnumStmt *) stmt;

		member_renamed(typenameTypeId(NULL, makeTypeNameFromNameList(altered->typeName)), altered->oldVal, altered->newVal);
	}
	else if (IsA(stmt, RenameStmt) && ((RenameStmt *) stmt)->renameType == OBJECT_ATTRIBUTE)
	{
		const RenameStmt *rename = (RenameStmt *) stmt;

		member_renamed(get_rel_type_id(RangeVarGetRelid(rename->relation, NoLock, false)), rename->subname, rename->newname);
	}
	else if (IsA(stmt, AlterTableStmt) && ((AlterTableStmt *) stmt)->objtype == OBJECT_TYPE)
	{
		const AlterTableStmt *altered = (AlterTableStmt *) stmt;

		foreach_node(AlterTableCmd, cmd, altered->cmds)
		{
			if (cmd->subtype == AT_DropColumn)
				member_renamed(get_rel_type_id(RangeVarGetRelid(altered->relation, NoLock, false)), cmd->name, "");
		}
	}
}

static bool
has_member(Oid type, const char *name)
{
	if (get_typtype(type) == TYPTYPE_ENUM)
		return SearchSysCacheExists2(ENUMTYPOIDNAME, ObjectIdGetDatum(type), CStringGetDatum(name));
	return get_attnum(get_typ_typrelid(type), name) != InvalidAttrNumber;
}

const char *
cvg_member_named(Oid type, const char *name, int n)
{
	List	   *seen = NIL;

	foreach_ptr(Former, former, read_formers(type))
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
	return n == 1 && !list_member(seen, makeString(pstrdup(name))) && has_member(type, name) ? name : NULL;
}

int
cvg_member_number(Oid type, const char *name)
{
	const char *member;
	int			n = 1;

	while ((member = cvg_member_named(type, name, n)) != NULL && strcmp(member, name) != 0)
		n++;
	return n;
}

static int
compare_names(const ListCell *a, const ListCell *b)
{
	return strcmp(lfirst(a), lfirst(b));
}

List *
cvg_former_names(Oid type)
{
	List	   *names = NIL;
	List	   *result = NIL;

	foreach_ptr(Former, former, read_formers(type))
		names = list_append_unique(names, makeString(former->name));
	foreach_node(String, name, names)
		result = lappend(result, strVal(name));
	list_sort(result, compare_names);
	return result;
}

Oid
cvg_former_label(Oid type, const char *label)
{
	const char *present = NULL;
	const char *member;

	for (int n = 1; (member = cvg_member_named(type, label, n)) != NULL; n++)
		present = member;
	if (present == NULL)
		return InvalidOid;
	return GetSysCacheOid2(ENUMTYPOIDNAME, Anum_pg_enum_oid, ObjectIdGetDatum(type), CStringGetDatum(present));
}
