/*-------------------------------------------------------------------------
 *
 * orders.c
 *	  Orders to reinitialize a branch, and how far this branch is with its own.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/orders.h"
#include "node/shmem/manager_state.h"
#include "node/sql/sql.h"
#include "steps.h"

/* Columns of converge.own_order. */
enum
{
	OWN_FOLLOWED_AT = 2,
	OWN_LAST_DROPPED,
	OWN_START
};

/* The database whose rows this transaction has replaced, or NULL. */
static CvgDb *replaced = NULL;

CvgOwnOrder
cvg_own_order(void)
{
	CvgOwnOrder order = {0};
	CvgRows		rows;

	cvg_rows_read(&rows, CVG_T_OWN_ORDER, NULL);
	if (cvg_rows_next(&rows))
		order = (CvgOwnOrder) {DatumGetInt64(cvg_rows_get(&rows, OWN_FOLLOWED_AT)),
			DatumGetInt64(cvg_rows_get(&rows, OWN_LAST_DROPPED)),
		cvg_datum_slice_copy(cvg_rows_get(&rows, OWN_START))};
	cvg_rows_end(&rows);
	return order;
}

void
cvg_own_order_write(const CvgOwnOrder *order)
{
	(void) cvg_trusted_sql("INSERT INTO converge.own_order VALUES (true, $1, $2, $3)"
						   " ON CONFLICT (singleton) DO UPDATE"
						   " SET followed_at = $1, last_dropped = $2, start = $3", "lly",
						   order->followed_at, order->last_dropped, &order->start);
	if (order->start.len == 0)
		return;
	replaced = cvg_db_find(MyDatabaseId);
	cvg_arm(CVG_ON_ROWS);
}

/* Make users wait for the new replica id, before they get the locks of this transaction. */
void
cvg_orders_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(replaced != NULL);
	if (replaced != NULL && end == CVG_COMMITTED)
	{
		replaced->awaits_id = true;
		cvg_wake_manager(replaced);
	}
	replaced = NULL;
}

void
cvg_lost_commands_write(List *ids)
{
	(void) cvg_trusted_sql("INSERT INTO converge.own_order AS o (lost_commands) VALUES ($1::text[])"
						   " ON CONFLICT (singleton) DO UPDATE SET lost_commands = $1::text[]"
						   " WHERE o.lost_commands <> $1::text[]", "s", cvg_array_text(ids));
}
