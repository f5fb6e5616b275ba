/*-------------------------------------------------------------------------
 *
 * publications.c
 *	  Migrating a table that is published without the column _converge.
 *
 * A replicated table may have our column _converge, with its rows' replication metadata, which a
 * subscriber of PostgreSQL's logical replication does not want.  converge.publish() hides it with a
 * column list, but the server lets no listed column be dropped or change its type.  So such a table
 * leaves its publications before the command, and returns after it, in the same transaction and
 * under the same lock.  Subscribers miss none of the user's writes.  The callers are in schema/ddl
 * and change_key.c.
 *
 * The columns of a label (node/catalog/label_columns.h) are hidden in the same way.
 *
 * The same is done while the table's key changes, the unique index by which replication identifies
 * rows.  A table without a key needs _converge, so the column can come or go then, and rows are
 * rewritten for it.  A publication whose list hides other columns too, or that has a row filter, is
 * the user's own, and is left alone.
 *
 * The table's owner need not own the publication, so the commands run as the superuser.  They
 * publish no column that was not published before, except that of a new primary key, and those of a
 * table that was published as a whole.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_publication.h"
#include "node/catalog/label_columns.h"
#include "node/sql/sql.h"
#include "schema/replicate/replicate.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* A publication that a table has left. */
typedef struct LeftPublication
{
	char	   *name;
	int			last_column;	/* highest attribute number in its list; 0 if it had no list */
} LeftPublication;

/* The argument of the functions that run as the superuser. */
typedef struct PublicationWork
{
	Oid			relid;
	List	   *left;			/* of LeftPublication */
	MemoryContext mcxt;			/* in which that list is built */
} PublicationWork;

/* An SQL condition on pg_attribute a: the columns that we add to tables. */
#define OWN_COLUMN \
	"(a.attname IN ('" CVG_STATE_COLUMN "', '" CVG_ROW_ID_COLUMN "') OR a.attname = '" \
	CVG_LABEL_COLUMN "' AND a.attcollation = " CppAsString2(CVG_LABEL_COLLATION) ")"

/* Likewise for the columns of table $1 that publish() lists. */
#define PUBLISHED_COLUMN \
	"a.attrelid = $1 AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''" \
	" AND NOT " OWN_COLUMN

/*
 * Finds the publications of table $1 that are as publish() creates them, each with the last
 * attribute number in its column list.  Columns that were added since may be missing at the end.
 */
static const char publications_query[] =
	"SELECT p.pubname, coalesce(l.last, 0)::int8 FROM pg_publication_rel r "
	"JOIN pg_publication p ON p.oid = r.prpubid CROSS JOIN LATERAL (SELECT array_agg(n "
	"ORDER BY n) AS numbers, max(n) AS last FROM unnest(r.prattrs::int2[]) n) l "
	"CROSS JOIN LATERAL (SELECT bool_or(a.attname = '" CVG_STATE_COLUMN "') AS has_state,"
	"    bool_or(" OWN_COLUMN ") AS has_ours FROM pg_attribute a WHERE a.attrelid = $1) c"
	" WHERE r.prrelid = $1 AND r.prqual IS NULL AND CASE WHEN r.prattrs IS NULL"
	"  THEN NOT c.has_state"
	"  ELSE c.has_ours AND l.numbers = ARRAY(SELECT a.attnum FROM pg_attribute a "
	"WHERE " PUBLISHED_COLUMN "    AND a.attnum <= l.last ORDER BY 1) END";

/*
 * Builds the column list for table $1: its columns up to number $2, or all if that is 0, and those
 * in the primary key, without which the server refuses updates.  Returns no row if no list is
 * needed, or if REPLICA IDENTITY FULL allows none.
 */
static const char list_query[] =
"SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FILTER (WHERE listed)"
" FROM (SELECT a.attname, a.attnum, $2 = 0 OR a.attnum <= $2 OR EXISTS (SELECT FROM pg_index i"
"    WHERE i.indrelid = $1 AND i.indisprimary AND a.attnum = ANY (i.indkey)) AS listed"
"  FROM pg_attribute a WHERE " PUBLISHED_COLUMN ") c"
" HAVING NOT bool_and(listed) OR EXISTS (SELECT FROM pg_attribute a "
"JOIN pg_class c ON c.oid = a.attrelid"
"  WHERE c.oid = $1 AND " OWN_COLUMN " AND c.relreplident <> 'f')";

/*
 * Drop a table from the publications that publications_query finds, and list these in work->left.
 * arg is a PublicationWork.  Runs as the superuser, with SPI connected.
 */
static void
drop_from_publications(void *arg)
{
	PublicationWork *work = arg;
	uint64		n = cvg_sql(publications_query, "o", work->relid);
	MemoryContext spi = MemoryContextSwitchTo(work->mcxt);

	for (uint64 i = 0; i < n; i++)
	{
		LeftPublication *left = palloc_object(LeftPublication);

		*left = (LeftPublication) {cvg_sql_text(i, 1), (int) cvg_sql_int64(i, 2)};
		work->left = lappend(work->left, left);
	}
	MemoryContextSwitchTo(spi);
	foreach_ptr(LeftPublication, left, work->left)
		cvg_run_command("ALTER PUBLICATION %s DROP TABLE ONLY %s", quote_identifier(left->name),
						cvg_qualified_name(work->relid));
}

/*
 * Lock a replicated table of the current user exclusively, and drop it from the publications that
 * converge.publish() has created.  Pass the result, which is in the current memory context, to
 * cvg_return_to_publications() in the same transaction.
 */
List *
cvg_leave_publications(Oid relid)
{
	PublicationWork work = {relid, NIL, CurrentMemoryContext};

	LockRelationOid(relid, AccessExclusiveLock);
	if (GetRelationPublications(relid) != NIL)
		cvg_run_trusted(drop_from_publications, &work);
	return work.left;
}

/*
 * Add a table to the publications in work->left, with a column list if it needs one.  arg is a
 * PublicationWork.  Runs as the superuser, with SPI connected.
 */
static void
add_to_publications(void *arg)
{
	PublicationWork *work = arg;

	foreach_ptr(LeftPublication, left, work->left)
	{
		char	   *list = cvg_sql(list_query, "oi", work->relid, left->last_column) > 0 ?
			cvg_sql_text(0, 1) :
			NULL;

		cvg_run_command("ALTER PUBLICATION %s ADD TABLE ONLY %s%s", quote_identifier(left->name),
						cvg_qualified_name(work->relid),
						list != NULL ? psprintf(" (%s)", list) : "");
	}
}

/*
 * Add a table, with the columns that it has now, to the publications that cvg_leave_publications()
 * has returned.
 */
void
cvg_return_to_publications(Oid relid, List *left)
{
	if (left != NIL)
		cvg_run_trusted(add_to_publications, &(PublicationWork) {relid, left});
}
