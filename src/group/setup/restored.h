/*-------------------------------------------------------------------------
 *
 * restored.h
 *	  What converge.auto_join does with a database that has come from a dump.
 *
 * restored.c has the rules.  All functions but cvg_check_no_restore() need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_RESTORED_H
#define CVG_SETUP_RESTORED_H

#include "node/compat.h"

#include "group/setup/setup.h"

/*
 * May this candidate look for its group?  If not, this has reported why, or has changed settings,
 * which takes a new process.
 */
extern bool cvg_restored_is_ready(void);

/* ERROR if a restore has begun.  Call after cvg_intent_set(). */
extern void cvg_check_no_restore(void);

/*
 * If this candidate has the data of a node's dump, add an obstacle for all that the member's rows
 * would not replace.  "answer" is the member's to "describe", and of_group has the OIDs of the
 * tables that it replicates.  Returns those of the restored tables, which stay locked against
 * writers.
 */
extern List *cvg_restored_check(CvgNewNode *node, const char *answer, List *of_group);

/* Empty the tables that have passed cvg_restored_check() in this transaction, if any. */
extern void cvg_restored_empty(void);

/* ERROR if a query removes rows of a restored table, which a join would bring back unnoticed. */
extern void cvg_restored_check_deletes(const Query *query);

#endif							/* CVG_SETUP_RESTORED_H */
