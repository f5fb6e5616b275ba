/*-------------------------------------------------------------------------
 *
 * branch_orders.h
 *	  The office's side of the membership request "branch".
 *
 * A branch sends it before its greeting, since the office may refuse that, and while it has an
 * order (node/catalog/orders.h).  The keys of the request are:
 *
 * followed     the timestamp of the latest order that it has followed
 * replica_id   its present one
 * last_seq     an entry under that id which is no earlier than those that it hands in.  Optional.
 * other_group  true if it has another group id, as after the office was restored from a dump
 * recovers     true.  A branch below the floor lacks it and is told nothing, since it would discard
 *              rows that the office has lost.
 * lost         true or false: has it run commands that the office lacks?  Optional.
 * copied       true if it has stopped at copied rows (group/branch/copied_rows.h)
 * offer        see group/branch/offer.h.  Only if the answer before had "wants_offer".
 * commands     the ids of its commands and notes.  Optional.
 *
 * The answer has "ordered_at", "ignore_commands", "ignore_states", "was_full", "wants_offer", and
 * "named" (node/catalog/recovery.h).  With "commands", it also has:
 *
 * absent       those of the ids that the office has no row of
 * unseen       those of them that it has never processed either
 * others       its other commands and notes: ids, the oldest first
 * texts        the text of each of those; for a note, the name of its setting, if any
 * settings     those of all its tables (table_settings.h), unless "unseen" is empty
 * access       for each table with an access: "schema", "table", "number" and the "record" in hex
 * terms        the calls that set the branch's terms (cvg_terms_as_calls())
 * dumped       this and "dumped_stable" are the clocks of dumped_horizons.h
 * dumped_at    when the office was dumped, or null; "has_recovered" says if it has named a branch
 * backup_at    if the offer is to have counts, the result of cvg_backup_time(); else null
 * had          likewise, the office's horizons
 *
 * No table of a user is locked for the answer, since the office may be repeating a migration.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_BRANCH_ORDERS_H
#define CVG_MEMBERS_BRANCH_ORDERS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Return the ids of this node's commands and notes, as a JSON array. */
extern char *cvg_own_command_ids(void);

/* Carry out the request of the named node, and return the answer. */
extern char *cvg_branch_tell_order(CvgDb *db, const char *name, const char *request);

#endif							/* CVG_MEMBERS_BRANCH_ORDERS_H */
