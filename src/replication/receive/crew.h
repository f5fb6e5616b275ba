/*-------------------------------------------------------------------------
 *
 * crew.h
 *	  The shared memory of a receiver and its helpers.
 *
 * core/stream/batches.h explains runs, batches and helpers.  The receiver writes the entries of a
 * run while no other run is going on, and helpers only read them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_CREW_H
#define CVG_RECEIVE_CREW_H

#include "node/compat.h"

#include "core/stream/batches.h"
#include "replication/apply/apply.h"
#include "storage/condition_variable.h"
#include "storage/spin.h"

#define CVG_RUN_ENTRIES		16384
#define CVG_RUN_BYTES		((Size) 4 * 1024 * 1024)

/* Bytes in CvgCrew.data. */
typedef struct CvgCrewBytes
{
	uint32		offset;
	uint32		len;
} CvgCrewBytes;

/* An entry of the run; the others are in the CvgRunEntry with the same index. */
typedef struct CvgCrewEntry
{
	CvgEntryHeader header;		/* without its origin */
	CvgCrewBytes body;
} CvgCrewEntry;

typedef struct CvgCrewBatch
{
	int			first;			/* entry */
	int			n;
	CvgCrewBytes stable;		/* the stable clocks of the earlier entries, joined */
} CvgCrewBatch;

typedef struct CvgCrew
{
	ConditionVariable changed;
	slock_t		mutex;			/* covers the fields up to "peer" */
	CvgRun		run;
	CvgApplyCounts counts;		/* of what has committed in this run */
	int			ready;			/* helpers that have started, and not exited */
	bool		dismissed;		/* the receiver is exiting */

	char		peer[CVG_NAME_LEN]; /* its replica id */
	char		origin[CVG_NAME_LEN];
	CvgCrewBatch batches[CVG_MAX_BATCHES];
	CvgRunEntry plan[CVG_RUN_ENTRIES];
	CvgCrewEntry entries[CVG_RUN_ENTRIES];
	uint8		data[CVG_RUN_BYTES];
} CvgCrew;

/* The main function of a helper.  bgw_extra has the dsm_handle of its CvgCrew. */
extern PGDLLEXPORT void cvg_helper_main(Datum arg);

#endif							/* CVG_RECEIVE_CREW_H */
