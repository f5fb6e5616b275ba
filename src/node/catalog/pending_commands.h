/*-------------------------------------------------------------------------
 *
 * pending_commands.h
 *	  converge.pending_commands: the commands that wait to be run in the background.
 *
 * All functions need a transaction and allocate in the current memory context.  The table is
 * missing before ALTER EXTENSION UPDATE; then it counts as empty.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_PENDING_COMMANDS_H
#define CVG_CATALOG_PENDING_COMMANDS_H

#include "node/compat.h"

#include "core/base/base.h"

typedef struct CvgPending
{
	const char *id;
	Oid			relid;			/* the table, if it was known when the command arrived */
	List	   *names;			/* char *: of the relations that it concerns */
	CvgStamp	seen;			/* this node's entry in the stable clock at that time */
	bool		concurrent;		/* to be run with CONCURRENTLY, else in one transaction */
	bool		detaches;		/* a partition of the table */
	Oid			new_index;		/* that an attempt has created */
	bool		is_uncommitted; /* this transaction has queued it */
} CvgPending;

extern bool cvg_pending_exists(void);

/* All of them (CvgPending *), in their order. */
extern List *cvg_pending_all(void);

/* Add one at the end, unless it is there. */
extern void cvg_pending_add(const CvgPending *pending);

/* Store its fields "concurrent" and "new_index", and why it is to be tried again (or NULL). */
extern void cvg_pending_update(const CvgPending *pending, const char *error);

extern void cvg_pending_remove(const char *id);

/* Return the ids of the replicated commands that are here and not pending, as a JSON array. */
extern char *cvg_commands_not_pending(void);

#endif							/* CVG_CATALOG_PENDING_COMMANDS_H */
