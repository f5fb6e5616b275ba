/*-------------------------------------------------------------------------
 *
 * transaction_list.h
 *	  Lists in static variables that belong to one transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_TRANSACTION_LIST_H
#define CVG_BACKEND_TRANSACTION_LIST_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/*
 * Switch to the transaction's memory in order to add to a list, and return the former context.  The
 * variable becomes NIL when the transaction ends.  Rolling back to a savepoint does not change it.
 */
extern MemoryContext cvg_enter_transaction_list(List **list);

#endif							/* CVG_BACKEND_TRANSACTION_LIST_H */
