/*-------------------------------------------------------------------------
 *
 * label_names.h
 *	  Keeping the triggers of labels right through commands, on each node that runs them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_DDL_LABEL_NAMES_H
#define CVG_SCHEMA_DDL_LABEL_NAMES_H

#include "node/compat.h"

/* Take the sources that a command has dropped out of the triggers of these tables (OIDs). */
extern void cvg_forget_lost_sources(List *relids);

#endif							/* CVG_SCHEMA_DDL_LABEL_NAMES_H */
