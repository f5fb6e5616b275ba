/*-------------------------------------------------------------------------
 *
 * rights_view.c
 *	  The columns of type bcounter, and what this node knows of those who hold their rights.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "group/members/rights_view.h"
#include "node/backend/varlena.h"
#include "node/catalog/versions.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "replication/reports/reports.h"
#include "storage/lmgr.h"
#include "storage/merge/crdt_column.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "types/crdt_type.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

List *
cvg_rights_columns(void)
{
	List	   *rows = cvg_trusted_rows("SELECT * FROM converge_internal.rights_columns"
										" ORDER BY rootid, name, relid", "");
	List	   *columns = NIL;

	foreach_ptr(CvgColumnText, row, rows)
	{
		CvgRightsColumn *column = palloc_object(CvgRightsColumn);

		*column = (CvgRightsColumn) {atooid(row[0]), atooid(row[1]), row[2], row[3][0] == 't'};
		columns = lappend(columns, column);
	}
	return columns;
}

int
cvg_rights_column_index(const CvgRightsColumn *column, const CvgRel *rel)
{
	int			at = rel == NULL ? -1 :
		cvg_descriptor_column(rel->desc, cvg_slice_cstring(column->name));

	return at >= 0 && rel->columns[at].crdt == &cvg_bcounter_ops ? at : -1;
}

CvgRightsView
cvg_rights_view(CvgDb *db)
{
	CvgRightsView view = {cvg_slice_cstring(pstrdup(db->replica_id))};
	int			n;
	CvgMember  *members = cvg_members_known(db, &n);

	for (int i = 0; i < n; i++)
	{
		if (cvg_member_is_branch(db, cvg_slice_string(members[i].report.node_name)))
			continue;
		if (!cvg_is_incarnation(view.self, members[i].report.node_name) ||
			(members[i].report.flags & CVG_REPORT_FORGOTTEN) != 0)
			members[view.nmembers++] = members[i];
	}
	view.members = members;
	view.progress = cvg_progress_clock(db);
	return view;
}

/* ----------------------------------------------------------------
 *		Rights that no node can spend
 * ----------------------------------------------------------------
 */

/* A replica id that holds such rights in a column. */
typedef struct Stranded
{
	const CvgRightsColumn *column;
	CvgSlice	replica;
	CvgSlice	heir;			/* empty if it has none */
	int64		rows;
} Stranded;

/* The search for them. */
typedef struct StrandedSearch
{
	CvgRightsView view;
	const CvgRightsColumn *column;	/* that is being read */
	int			at;				/* its index in the table's descriptor */
	MemoryContext mcxt;
	List	   *found;			/* of Stranded */
} StrandedSearch;

/* Count a row in which a replica id holds rights, unless a node uses that id. */
static void
count_holder(StrandedSearch *search, CvgSlice replica)
{
	CvgSlice	heir;
	CvgHolder	holder = cvg_rights_holder(&search->view, replica, &heir);
	MemoryContext outer;
	Stranded   *new;

	if (holder == CVG_HOLDER_LIVES)
		return;
	foreach_ptr(Stranded, s, search->found)
	{
		if (s->column->rootid == search->column->rootid && cvg_slice_eq(s->replica, replica) &&
			strcmp(s->column->name, search->column->name) == 0)
		{
			s->rows++;
			return;
		}
	}
	outer = MemoryContextSwitchTo(search->mcxt);
	new = palloc_object(Stranded);
	*new = (Stranded) {search->column, cvg_slice_copy(replica),
		holder == CVG_HOLDER_ENDED ? cvg_incarnation_node(heir) : cvg_slice(NULL, 0), 1};
	search->found = lappend(search->found, new);
	MemoryContextSwitchTo(outer);
}

/* A CvgRowFn that counts the holders in a row. */
static bool
search_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	StrandedSearch *search = arg;
	CvgCrdtValue counter = cvg_crdt_slot_value(&rel->columns[search->at], slot);
	int			n = 0;
	const CvgRights *rights = counter.len > 0 ? cvg_bcounter_rights(counter, &n) : NULL;

	for (int i = 0; i < n; i++)
	{
		if (rights[i].usable > 0)
			count_holder(search, rights[i].replica);
	}
	return true;
}

/* Search a column, unless a migration has locked its table. */
static void
search_column(StrandedSearch *search)
{
	Oid			relid = search->column->relid;
	Relation	relation;
	CvgRel	   *rel;

	if (!ConditionalLockRelationOid(relid, AccessShareLock) ||
		(relation = try_table_open(relid, NoLock)) == NULL)
		return;
	rel = cvg_rel(relation);
	search->at = cvg_rights_column_index(search->column, rel);
	if (search->at >= 0)
		(void) cvg_rel_scan(rel, relation, GetActiveSnapshot(), search_row, search);
	table_close(relation, AccessShareLock);
}

CVG_FUNCTION(stranded_rights)
{
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	CvgDb	   *db = RecoveryInProgress() ? NULL : cvg_db_peek();
	List	   *columns = db != NULL && db->replica_id[0] != '\0' ? cvg_rights_columns() : NIL;
	StrandedSearch search = {.mcxt = CurrentMemoryContext};

	if (columns == NIL || !cvg_members_known_soon(db))
		return (Datum) 0;
	search.view = cvg_rights_view(db);
	foreach_ptr(CvgRightsColumn, column, columns)
	{
		search.column = column;
		search_column(&search);
	}
	foreach_ptr(Stranded, s, search.found)
		tuplestore_putvalues(rsi->setResult, rsi->setDesc,
							 (Datum[]) {ObjectIdGetDatum(s->column->rootid),
										CStringGetTextDatum(s->column->name),
										cvg_varlena_copy(s->replica), cvg_varlena_copy(s->heir),
										Int64GetDatum(s->rows)},
							 (bool[]) {false, false, false, s->heir.len == 0, false});
	return (Datum) 0;
}
