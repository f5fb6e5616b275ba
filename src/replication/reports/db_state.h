/*-------------------------------------------------------------------------
 *
 * db_state.h
 *	  The one state that a database is in, with regard to its group.
 *
 * Whatever tells clients, operators or peers whether this database serves its group asks
 * cvg_db_state().  docs/protocol.md has the transitions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPORTS_DB_STATE_H
#define CVG_REPORTS_DB_STATE_H

#include "node/compat.h"

#include "node/shmem.h"

/* The states.  Only a member is for clients that write. */
typedef enum CvgDbState
{
	CVG_DB_NO_NODE,				/* it has no extension, or no node name of its own */
	CVG_DB_WAITING,				/* for a group, or for what was written under its name */
	CVG_DB_JOINING,
	CVG_DB_MEMBER,				/* also if it is alone, behind, or manually configured */
	CVG_DB_STANDBY,				/* of a member; other standbys have their primary's state */
	CVG_DB_WITNESS,
	CVG_DB_DUPLICATE,			/* the group knows another database under its name */
	CVG_DB_LEAVING,
	CVG_DB_DEPARTED,
	CVG_DB_REMOVED				/* and it has heard of that */
} CvgDbState;

/*
 * Return the state of this database.  Needs a transaction, but not the extension.  It waits for
 * nobody, and on a running member it reads only caches and shared memory.
 */
extern CvgDbState cvg_db_state(void);

/* Return the name of a state, as converge.node_state() shows it. */
extern const char *cvg_db_state_name(CvgDbState state);

/* Has a member reported, and do we have all entries of our name that any has?  Takes db->lock. */
extern bool cvg_has_own_past(CvgDb *db);

/* Does this database have a table of an application?  Needs a transaction. */
extern bool cvg_has_user_tables(void);

#endif							/* CVG_REPORTS_DB_STATE_H */
