/*-------------------------------------------------------------------------
 *
 * saved_stamps.h
 *	  The last stamp of each database, kept from one run of the server to the next.
 *
 * Only the postmaster knows when no process can draw another stamp.  It writes them to a file once
 * its children are gone: at a shutdown in any mode, and before it restarts them after a crash.  The
 * next start reads the file and removes it durably, so it never speaks for a later run.  Without
 * it, stamps resume at the ceiling (cvg_resume_stamp()).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_SAVED_STAMPS_H
#define CVG_SHMEM_SAVED_STAMPS_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * The database's last stamp in the previous run, if that ended with this ceiling.  Otherwise 0, as
 * for all further calls.  The caller holds db->lock exclusively.
 */
extern CvgStamp cvg_saved_stamp_take(CvgDb *db, CvgStamp ceiling);

#endif							/* CVG_SHMEM_SAVED_STAMPS_H */
