/*-------------------------------------------------------------------------
 *
 * spared.h
 *	  What a restore on a member leaves as it is, and how to tell.
 *
 * These functions serve the script of this session (restoring.c), and need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_SPARED_H
#define CVG_SETUP_SPARED_H

#include "node/compat.h"

#include "node/backend/utility.h"
#include "nodes/parsenodes.h"

/* Forget all about the script, as it ends. */
extern void cvg_spared_forget(void);

/* Note a table that the script has created. */
extern void cvg_spared_note_created(Oid relid);

/* Is this the COPY of a dump's losses, in a superuser's script that has created tables? */
extern bool cvg_spared_takes_losses(Node *stmt);

/* Run such a COPY.  Only the tables that the script has created get their losses. */
extern void cvg_spared_load_losses(CvgUtility *u);

/*
 * Return a node that has rows of its own in a table, or NULL.  What the peers have reported can be
 * a minute old, so the first local table that the script meets has them asked again.
 */
extern const char *cvg_spared_by_peer(Oid relid);

/* Is this a replicated or kept table of the application, or a partition of one, with rows? */
extern bool cvg_spared_is_filled(Oid relid);

/* Does a unique index keep each of the rows that a table has now from being loaded again? */
extern bool cvg_spared_has_key(Oid relid);

/* Is this the setval() of a dump, and would it have the sequence repeat values?  Warns if so. */
extern bool cvg_spares_sequence(Query *query);

/*
 * Note any statement of the script.  Return whether it is a label or trigger of ours, or the switch
 * of such a trigger, that is not to run.
 */
extern bool cvg_spares_table_from(Node *stmt);

/*
 * Note a superuser's GRANT or REVOKE, and return whether it would make a role a peer, and so is not
 * to run: converge.revoke_peer() may have been called after the dump.
 */
extern bool cvg_spares_peers_from(GrantStmt *stmt);

#endif							/* CVG_SETUP_SPARED_H */
