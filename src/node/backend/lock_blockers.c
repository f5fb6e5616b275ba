/*-------------------------------------------------------------------------
 *
 * lock_blockers.c
 *	  Finding the processes that keep another one from getting a heavyweight lock.
 *
 * The exported functions are described in lock_blockers.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/lock_blockers.h"
#include "storage/proc.h"
#include "storage/procarray.h"
#include "utils/array.h"
#include "utils/fmgrprotos.h"

List *
cvg_lock_blockers(pid_t pid)
{
	const PGPROC *proc = BackendPidGetProc(pid);
	List	   *pids = NIL;
	ArrayType  *array;

	/* pg_blocking_pids() locks all partitions of the lock table, so avoid it if possible */
	if (proc == NULL || proc->waitLock == NULL)
		return NIL;
	array = DatumGetArrayTypeP(DirectFunctionCall1(pg_blocking_pids, Int32GetDatum(pid)));
	for (int i = 0; i < ArrayGetNItems(ARR_NDIM(array), ARR_DIMS(array)); i++)
		pids = lappend_int(pids, ((int32 *) ARR_DATA_PTR(array))[i]);
	return pids;
}
