/*-------------------------------------------------------------------------
 *
 * ids.h
 *	  Sequences that generate no value twice in a group of nodes: what other folders call.
 *
 * Each node has a sequence offset (id_share in SQL), such as 2 of 16.  From a "shared" sequence it
 * generates only the values of that offset: 2, 18, 34 and so on.  core/schema/id_values.h has the
 * rules.  In this folder:
 *
 * adopt.c          decides which sequences are shared, and where they continue
 * sequence.c       the list of shared sequences, and reading and moving one
 * reroute.c        sends calls of nextval() and setval() to nextval.c, which keeps to the offset
 * copy.c           does that for COPY; unrouted.c makes up for the calls that both miss
 * marks.c          tells other nodes how far sequences have got; mark_table.c has the table
 * leaps.c          skips the values that this node may have generated before a restore or failover
 * column_limits.c  keeps such a leap within what the columns can store
 * gaps.c           records skipped values; way_back.c decides whether a sequence may return to them
 * rows.c           moves sequences past the ids that rows are inserted with
 * applied_ids.c    does that for the rows of other nodes, once in a transaction
 * range.c          returns a restored node to its group's range of offsets
 * commands.c       follows RESTART, and sequences that are renamed or dropped
 * time_ids.c       next_id() and uuid7(), which need no sequence
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_IDS_H
#define CVG_IDS_IDS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Register this folder's shared memory and callbacks.  Called when the library is loaded. */
extern void cvg_ids_init(void);

/*
 * Share the sequences of these newly replicated tables (OIDs), and move them past the tables' rows.
 * Does nothing unless this node has a sequence offset.  This reads whole catalogs.
 */
extern void cvg_ids_follow(List *tables);

/* Do the same for a replicated table that a command has created or changed, by its definition. */
extern void cvg_ids_follow_table(Oid relid);

/* Have the branches, if there are any, move a table's sequences past the ids in its rows here. */
extern void cvg_ids_announce_table(Oid relid);

/*
 * Share a sequence that a command has created (is_new) or changed, if this node has a sequence
 * offset and the sequence qualifies.  is_sent says that the other nodes will run the command too.
 */
extern void cvg_ids_follow_sequence(Oid sequence, bool is_new, bool is_sent);

/*
 * For create_group(): share all sequences.  Unless the node has a sequence offset, it takes the
 * first one in the group's range, out of "shares" in total.  The work is done in parts of part_size
 * sequences.  begin_part is called with the OIDs of each part before it, and may commit.
 */
extern void cvg_ids_found_group(int shares, int part_size, void (*begin_part) (List *sequences));

/*
 * If this node has no sequence offset, refuse those of these newly replicated tables (OIDs) whose
 * keys would collide (colliding_keys.h), and warn of the others that use a sequence.
 */
extern void cvg_ids_advise(List *tables);

/*
 * At the end of join_group(), share all sequences, and move them past their positions on a member.
 * "positions" is a JSON object that maps the names of sequences to their last values there.
 */
extern void cvg_ids_joined(const char *positions);

/*
 * Record the positions of sequences that were used while marks could not be written.  The manager
 * calls this in each round of its loop, outside a transaction.  It does something once after the
 * manager has started, and again whenever a node that was alone gets another member.
 */
extern void cvg_ids_tend(CvgDb *db);

/* Are we running in create_group(), on the first node of a new group? */
extern bool cvg_is_founding(void);

/* Fill converge.shared_sequences during the update from 0.4.0, which kept no such list. */
extern void cvg_ids_list_sequences(void);

#endif							/* CVG_IDS_IDS_H */
