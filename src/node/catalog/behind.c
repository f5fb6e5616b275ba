/*-------------------------------------------------------------------------
 *
 * behind.c
 *	  The table converge.behind.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/behind.h"
#include "node/sql/sql.h"

bool
cvg_behind_read(void)
{
	return cvg_trusted_sql("SELECT FROM converge.behind", "") > 0;
}

void
cvg_behind_write(bool is_behind)
{
	(void) cvg_trusted_sql(is_behind ?
						   "INSERT INTO converge.behind DEFAULT VALUES ON CONFLICT DO NOTHING" :
						   "DELETE FROM converge.behind", "");
}
