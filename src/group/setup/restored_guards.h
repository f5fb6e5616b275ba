/*-------------------------------------------------------------------------
 *
 * restored_guards.h
 *	  Keeping indexes globally unique in a group that is created from a dump.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_RESTORED_GUARDS_H
#define CVG_SETUP_RESTORED_GUARDS_H

#include "node/compat.h"

/*
 * Guard the indexes that the dump names, if their tables are replicated, and then make this node
 * the only voter.  Call this in the transaction that lets other nodes join.
 */
extern void cvg_restored_guards_adopt(void);

#endif							/* CVG_SETUP_RESTORED_GUARDS_H */
