/*-------------------------------------------------------------------------
 *
 * saved_stamps.h
 *	  Keeping the last timestamp of each database from one run of the server to the next.
 *
 * A node's timestamps (stamps.h) must never go back, even over a restart.  The safe place to resume
 * is the "ceiling", a timestamp that the node keeps on disk ahead of its clock.  But writes with
 * such timestamps beat later writes of other nodes until the wall clock has caught up.  So the node
 * resumes at its true last timestamp if that is known (cvg_resume_stamp()).
 *
 * Only the postmaster knows when no process can generate another timestamp.  It writes the last
 * ones to a file once its children are gone: at a shutdown in any mode, and before it restarts them
 * after a crash.  The next start reads the file and removes it durably, so that the file is never
 * mistaken for that of a later run.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_SAVED_STAMPS_H
#define CVG_SHMEM_SAVED_STAMPS_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Return the database's last timestamp in the previous run of the server, and forget it.  Returns 0
 * if none was saved, or if that run ended with a ceiling other than the given one, which is on disk
 * now.  The caller holds CvgDb.lock exclusively.
 */
extern CvgStamp cvg_saved_stamp_take(CvgDb *db, CvgStamp ceiling);

#endif							/* CVG_SHMEM_SAVED_STAMPS_H */
