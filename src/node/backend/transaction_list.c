/*-------------------------------------------------------------------------
 *
 * transaction_list.c
 *	  Lists in static variables that belong to one transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/transaction_list.h"
#include "utils/memutils.h"

/* Clear the variable that "list" points to.  A reset callback of TopTransactionContext. */
static void
forget_list(void *list)
{
	*(List **) list = NIL;
}

MemoryContext
cvg_enter_transaction_list(List **list)
{
	Assert(IsTransactionState());
	if (*list == NIL)
	{
		MemoryContextCallback *callback = MemoryContextAlloc(TopTransactionContext,
															 sizeof(*callback));

		*callback = (MemoryContextCallback) {.func = forget_list,.arg = list};
		MemoryContextRegisterResetCallback(TopTransactionContext, callback);
	}
	return MemoryContextSwitchTo(TopTransactionContext);
}
