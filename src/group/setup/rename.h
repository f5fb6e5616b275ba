/*-------------------------------------------------------------------------
 *
 * rename.h
 *	  Passing what a member has under its name on to its new name.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_RENAME_H
#define CVG_SETUP_RENAME_H

#include "node/compat.h"

/*
 * If converge.node_name of this member was changed, give the new name its state, sequence offset
 * and address.  For the manager, outside a transaction, before it makes the new identity.
 */
extern void cvg_follow_rename(void);

#endif							/* CVG_SETUP_RENAME_H */
