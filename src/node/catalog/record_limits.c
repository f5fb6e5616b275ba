/*-------------------------------------------------------------------------
 *
 * record_limits.c
 *	  Choosing the conflicts and losses that go at converge.conflict_limit.
 *
 * record_limits.h describes the function.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/record_limits.h"
#include "node/sql/sql.h"

#define BATCH	100000

char *
cvg_surplus_records(CvgRecordCount *known, const char *order, int64 target, int64 most,
					bool recount)
{
	char	   *from = psprintf("FROM %s WHERE %s", known->table, known->condition);
	int64		last_id;
	int64		count;

	(void) cvg_indexed_sql(psprintf("SELECT max(id) FROM %s", known->table), "");
	last_id = cvg_sql_int64(0, 1);
	if (last_id <= most || (!recount && known->count + last_id - known->last_id <= most))
		return NULL;
	(void) cvg_sql(psprintf("SELECT count(*) %s", from), "");
	count = cvg_sql_int64(0, 1);

	/* a table that stays just below its limit is not counted for each new record */
	known->count = count > most ? Max(count - BATCH, target) : Min(count, most - most / 100);
	known->last_id = last_id;
	if (count <= most)
		return NULL;
	return psprintf("id = ANY (ARRAY(SELECT id %s ORDER BY %s OFFSET " INT64_FORMAT "))", from,
					order, known->count);
}
