/*-------------------------------------------------------------------------
 *
 * restored_access.h
 *	  Giving a table that a restore on a member creates its access for branches.
 *
 * These functions serve the script of this session (restoring.c), and need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_RESTORED_ACCESS_H
#define CVG_SETUP_RESTORED_ACCESS_H

#include "node/compat.h"

#include "nodes/nodes.h"

/* Note the access of a table that the script is about to drop. */
extern void cvg_restored_access_keep(Oid relid);

/* Follow a statement of the script that has run or was skipped, and set an access that is due. */
extern void cvg_restored_access_follow(Node *stmt);

/* Forget all about the script, as it ends. */
extern void cvg_restored_access_forget(void);

#endif							/* CVG_SETUP_RESTORED_ACCESS_H */
