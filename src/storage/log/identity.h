/*-------------------------------------------------------------------------
 *
 * identity.h
 *	  Who this node is: replica id and incarnation.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_IDENTITY_H
#define CVG_LOG_IDENTITY_H

#include "node/compat.h"

#include "node/shmem.h"
#include "storage/log/former_identity.h"

/*
 * Make db ready from the tables, if the recorded identity still fits this server, database and setting.
 * Returns false if a new incarnation is needed.  Needs a transaction, and writes nothing.
 */
extern bool cvg_identity_load(CvgDb *db);

/* Manager, outside a transaction: make a new incarnation and load it.  ask is called before an id is reused. */
extern void cvg_identity_renew(CvgDb *db, const char *reason, CvgAskMembersFn ask);

/* Called in the transaction that replaces a former identity (schema/ids/sequence.c). */
extern void (*cvg_new_life_hook) (void);

/* Manager: extend the durable stamp ceiling; call outside a transaction. */
extern void cvg_identity_extend_ceiling(CvgDb *db);

/* Is the slot ready, and for this installation?  Not for a moment after the extension was dropped and recreated. */
extern bool cvg_db_is_current(CvgDb *db);

/* Does this or an earlier peer have entries of ours that we lack?  If so, wake the manager and set *claimed to one. */
extern bool cvg_note_claim(CvgDb *db, CvgSlice progress, int64 *claimed);

/* The last seq of an origin that is committed here.  A CvgProgressFn; db is a CvgDb. */
extern int64 cvg_intake_progress(CvgSlice origin, void *db);

/* Did the node name come from another database, with pg_dump --create?  Then we take no part.  Needs a transaction. */
extern bool cvg_name_is_dumped(void);

/* The detail and hint for messages about that. */
extern const char *cvg_name_dumped_detail(void);
extern const char *cvg_name_dumped_hint(void);

/* Does this database have a node name that did not come from a dump?  Needs a transaction. */
extern bool cvg_has_own_name(void);

/* Manager: record that the node name belongs to this database.  Returns false if it must be retried. */
extern bool cvg_name_note(void);

#endif							/* CVG_LOG_IDENTITY_H */
