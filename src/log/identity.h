/*-------------------------------------------------------------------------
 *
 * identity.h
 *	  Who this node is: replica id and incarnation.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_IDENTITY_H
#define CVG_LOG_IDENTITY_H

#include "compat.h"

#include "log/former_self.h"
#include "shmem.h"

/*
 * Make db ready from the tables, if the recorded identity still fits this
 * server, database and setting.  Returns false when a new incarnation (or
 * the first) must be made.  In a transaction; writes nothing.
 */
extern bool cvg_identity_load(CvgDb *db);

/*
 * Manager only: make a new incarnation and load it.  Commits on its own:
 * call outside a transaction.  ask: for a replica id that is taken back.
 */
extern void cvg_identity_renew(CvgDb *db, const char *reason, CvgAskMembersFn ask);

/* Manager: extend the durable stamp ceiling; call outside a transaction. */
extern void cvg_identity_extend_ceiling(CvgDb *db);

/*
 * Does the slot belong to the extension as it is installed now?  It does not for a moment after
 * the extension was dropped and created again.
 */
extern bool cvg_db_is_current(CvgDb *db);

/*
 * Does a peer with this progress claim entries of ours that we do not have, or
 * has one done so?  Then the manager is told, and *claimed is such an entry.
 */
extern bool cvg_note_claim(CvgDb *db, CvgSlice progress, int64 *claimed);

/* The last seq of an origin that is committed here.  A CvgProgressFn; db is a CvgDb. */
extern int64 cvg_intake_progress(CvgSlice origin, void *db);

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

#endif							/* CVG_LOG_IDENTITY_H */
