/*-------------------------------------------------------------------------
 *
 * intake.h
 *	  From the messages of one response to local transactions.
 *
 * Used by the receiver: add what comes, apply it, see what is left.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_INTAKE_H
#define CVG_RECEIVE_INTAKE_H

#include "node/compat.h"

#include "core/stream/pass.h"
#include "node/peer/part_store.h"
#include "node/shmem.h"
#include "node/shmem/stuck_entry.h"

typedef struct CvgIntake
{
	CvgDb	   *db;
	int			peer;			/* index of the peer's slot */
	const char *peer_name;
	CvgPass    *pass;			/* what is applied when */
	MemoryContext mcxt;			/* units; reset with each response */
	MemoryContext row_mcxt;		/* one part of a large entry */
	MemoryContext error_mcxt;	/* the latest error */
	int			max_units;
	int64		bytes;			/* of this response, not yet counted: as they have travelled, */
	int64		unpacked_bytes; /* and before compression */
	CvgStamp	sent_at;		/* this response, by the peer's clock; 0 before its head */
	List	   *applied;		/* numbers of the units that are applied in the open transaction */
	CvgPartStore parts;			/* of large entries */
	int64		next_part;		/* that follow() is to send; 0 after the last */
	TimestampTz worked_at;		/* as last shown in the peer's slot */
	TimestampTz clock_warned_at;
	bool		fetching;		/* apply is asking the peer for a row: an error is the peer's, and not retried */
	int64		began_at;		/* the open transaction, by cvg_boot_clock() */
	int64		timed_at;		/* the end of the last answer, by the same clock */
	int64		helped;			/* entries that helpers have applied of this answer */
	CvgContention contention;	/* of the entry that was last tried alone */
	CvgDeadlockSeries	losses;
	CvgStuckEntry stuck;		/* as of the start of the transaction; seq is 0 if there is none */
} CvgIntake;

extern void cvg_intake_init(CvgIntake *it, CvgPass *pass, CvgDb *db, int peer,
							const char *peer_name, const char *peer_replica_id);

/* Before each response. */
extern void cvg_intake_reset(CvgIntake *it);

/*
 * Take in a message that is not the head, and was palloc'ed in it->mcxt.  "size" is what has
 * travelled.  Of a stale one (core/stream/receive.h) only descriptors count.  Returns false if it
 * has parts that do not follow those that are stored.
 */
extern bool cvg_intake_add(CvgIntake *it, CvgSlice message, size_t size, bool stale);

/* Show that the link is busy; "receiving": with a transaction that takes long to arrive. */
extern void cvg_intake_note_work(CvgIntake *it, bool receiving);

/* Apply all that can be. */
extern void cvg_intake_apply(CvgIntake *it);

/*
 * What has been received per origin, as a clock, to go on after it; palloc'ed.
 */
extern CvgSlice cvg_intake_position(CvgIntake *it);

/* Of which large entry to ask for the parts, as a clock; palloc'ed. */
extern CvgSlice cvg_intake_parts(CvgIntake *it);

/* Before each request: forget blocks that have gone, and show what is left of them. */
extern void cvg_intake_unblock(CvgIntake *it);

/* Say it where the DBA looks, without ending the exchange. */
extern void cvg_intake_note_problem(CvgIntake *it, const char *text);

/*
 * What the DBA reads of an error: the message, its detail, and what we were at,
 * which names the row.  That is the outermost line of the context; it is there
 * whole, however long the rest is.  text has room for CVG_ERROR_LEN bytes.
 */
extern void cvg_error_text(const ErrorData *edata, char *text);

#endif							/* CVG_RECEIVE_INTAKE_H */
