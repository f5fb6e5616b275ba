/*-------------------------------------------------------------------------
 *
 * recopy.h
 *	  A branch copies the tables again whose terms have changed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_RECOPY_H
#define CVG_BRANCH_RECOPY_H

#include "node/compat.h"

#include "group/copy/resync.h"

/*
 * Copy the marked tables from the receiver's office, if it is time.  Returns true if it has asked
 * for them; the connection cannot be used after that.  Call after cvg_resync_tend(), and like it.
 * "theirs" is the office's latest progress, and "backlog" says that more entries are waiting there.
 */
extern bool cvg_recopy_tend(CvgResync *rs, CvgSlice theirs, bool backlog);

#endif							/* CVG_BRANCH_RECOPY_H */
