/*-------------------------------------------------------------------------
 *
 * node_name.h
 *	  Noticing that converge.node_name came with a dump of another database.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_NODE_NAME_H
#define CVG_LOG_NODE_NAME_H

#include "compat.h"

/*
 * Is the node name that of another database, of which this one was made with
 * pg_dump --create?  Then it does not take part.  In a transaction.
 */
extern bool cvg_name_is_dumped(void);

/* What to say then, and what can be done. */
extern const char *cvg_name_dumped_detail(void);
extern const char *cvg_name_dumped_hint(void);

/* Manager: note that the node name is this database's; false: try again. */
extern bool cvg_name_note(void);

#endif							/* CVG_LOG_NODE_NAME_H */
