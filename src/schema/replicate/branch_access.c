/*-------------------------------------------------------------------------
 *
 * branch_access.c
 *	  converge.set_branch_access(): what branches may read and write in a table.
 *
 * The access reaches the other nodes as a note (schema/notes/access_notes.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/terms.h"
#include "schema/notes/access_notes.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

static const char *const reaches[] = {"none", "own", "all", NULL};

/* converge.set_branch_access(table, read, write, by, deletes) */
CVG_FUNCTION(set_branch_access)
{
	Oid			relid = PG_GETARG_OID(0);
	CvgAccessNote access;

	cvg_check_argument(fcinfo, 0, "table");
	cvg_check_argument(fcinfo, 1, "read");
	cvg_check_argument(fcinfo, 2, "write");
	table_close(cvg_open_own_table(relid, ShareUpdateExclusiveLock), NoLock);
	cvg_check_registered(relid, NULL);
	access.read =
		cvg_parse_choice("read", text_to_cstring(PG_GETARG_TEXT_PP(1)), reaches);
	access.write =
		cvg_parse_choice("write", text_to_cstring(PG_GETARG_TEXT_PP(2)), reaches);
	access.by = PG_ARGISNULL(3) ? "" : NameStr(*PG_GETARG_NAME(3));
	access.deletes = PG_ARGISNULL(4) ? access.write == CVG_REACH_OWN :
		PG_GETARG_BOOL(4);
	cvg_access_set(relid, &access);
	PG_RETURN_VOID();
}
