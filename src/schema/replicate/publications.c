/*-------------------------------------------------------------------------
 *
 * publications.c
 *	  Migrating a table that is published without the column _converge.
 *
 * converge.publish() hides the column with a column list, and the server lets no listed column be
 * dropped or change its type.  So such a table leaves its publications before the command, and
 * returns after it, in the same transaction and under the same lock.  Subscribers miss none of the
 * user's writes.
 *
 * The same is done while the key changes, when the column can come or go and rows are rewritten for
 * it.  A list that hides other columns too, or comes with a row filter, is the user's own, and
 * stays.
 *
 * The table's owner need not own the publication, so the commands run as the superuser.  They
 * publish no column that was not published before, except that of a new primary key, and those of a
 * table that was published as a whole.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_publication.h"
#include "node/catalog/sql.h"
#include "schema/replicate/replicate.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* A publication that a table has left. */
typedef struct Left
{
	char	   *name;
	int			last_column;	/* the highest number in its list; 0 if it had no list */
} Left;

typedef struct Work
{
	Oid			relid;
	List	   *left;
	MemoryContext mcxt;			/* of the caller */
} Work;

/* The columns of table $1 that publish() lists. */
#define PUBLISHED_COLUMN \
	"a.attrelid = $1 AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''" \
	" AND a.attname <> '" CVG_STATE_COLUMN "'"

/*
 * The publications of table $1 that are as publish() makes them.  Columns that were added since are
 * missing at the end of a list.
 */
static const char publications_query[] =
	"SELECT p.pubname, coalesce(l.last, 0)::int8 FROM pg_publication_rel r "
	"JOIN pg_publication p ON p.oid = r.prpubid CROSS JOIN LATERAL (SELECT array_agg(n "
	"ORDER BY n) AS numbers, max(n) AS last FROM unnest(r.prattrs::int2[]) n) l "
	"CROSS JOIN LATERAL (SELECT EXISTS (SELECT FROM pg_attribute a WHERE a.attrelid = $1"
	"    AND a.attname = '" CVG_STATE_COLUMN "') AS has_column) c"
	" WHERE r.prrelid = $1 AND r.prqual IS NULL AND CASE WHEN r.prattrs IS NULL THEN NOT "
	"c.has_column"
	"  ELSE c.has_column AND l.numbers = ARRAY(SELECT a.attnum FROM pg_attribute a "
	"WHERE " PUBLISHED_COLUMN "    AND a.attnum <= l.last ORDER BY 1) END";

/*
 * The list of the columns up to number $2, or of all if that is 0, and of those in the primary key,
 * without which the server refuses updates.  No row if no list is needed or allowed.
 */
static const char list_query[] =
"SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FILTER (WHERE listed)"
" FROM (SELECT a.attname, a.attnum, $2 = 0 OR a.attnum <= $2 OR EXISTS (SELECT FROM pg_index i"
"    WHERE i.indrelid = $1 AND i.indisprimary AND a.attnum = ANY (i.indkey)) AS listed"
"  FROM pg_attribute a WHERE " PUBLISHED_COLUMN ") c"
" HAVING NOT bool_and(listed) OR EXISTS (SELECT FROM pg_attribute s "
"JOIN pg_class c ON c.oid = s.attrelid"
"  WHERE c.oid = $1 AND s.attname = '" CVG_STATE_COLUMN "' AND c.relreplident <> 'f')";

static void
leave(void *arg)
{
	Work	   *work = arg;
	uint64		n = cvg_sql(publications_query, "o", work->relid);
	MemoryContext spi = MemoryContextSwitchTo(work->mcxt);

	for (uint64 i = 0; i < n; i++)
	{
		Left	   *left = palloc_object(Left);

		*left = (Left) {cvg_sql_text(i, 1), (int) cvg_sql_int64(i, 2)};
		work->left = lappend(work->left, left);
	}
	MemoryContextSwitchTo(spi);
	foreach_ptr(Left, left, work->left)
		cvg_run_command("ALTER PUBLICATION %s DROP TABLE ONLY %s", quote_identifier(left->name),
						cvg_qualified_name(work->relid));
}

/*
 * Take a replicated table of the current user out of the publications that converge.publish() has
 * made, and lock it.  The result, in the current memory context, is for the next function.
 */
List *
cvg_leave_publications(Oid relid)
{
	Work		work = {relid, NIL, CurrentMemoryContext};

	LockRelationOid(relid, AccessExclusiveLock);
	if (GetRelationPublications(relid) != NIL)
		cvg_run_trusted(leave, &work);
	return work.left;
}

static void
come_back(void *arg)
{
	Work	   *work = arg;

	foreach_ptr(Left, left, work->left)
	{
		char	   *list = cvg_sql(list_query, "oi", work->relid, left->last_column) > 0 ?
			cvg_sql_text(0, 1) :
			NULL;

		cvg_run_command("ALTER PUBLICATION %s ADD TABLE ONLY %s%s", quote_identifier(left->name),
						cvg_qualified_name(work->relid),
						list != NULL ? psprintf(" (%s)", list) : "");
	}
}

/* Put the table back into these publications, with the columns that are left. */
void
cvg_return_to_publications(Oid relid, List *left)
{
	if (left != NIL)
		cvg_run_trusted(come_back, &(Work) {relid, left});
}
