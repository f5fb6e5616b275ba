/*-------------------------------------------------------------------------
 *
 * capability_list.h
 *	  What the releases above the floor have added that code must ask for before it relies on it.
 *
 * A line has the name of a capability, and the major and minor number of the release that brought
 * it, as in CVG_CAPABILITY(CVG_CAP_NEW_FORMAT, 2, 0).  Once the floor has reached that release,
 * lint refuses the line.  Delete it then, with each question for it and the code for the answer
 * "no".
 *
 * Like the server's cmdtaglist.h, the file has no include guard: its reader defines CVG_CAPABILITY.
 *
 *-------------------------------------------------------------------------
 */

/* ----------------------------------------------------------------
 *		Release 2.0.0
 * ----------------------------------------------------------------
 */

/* a partition stays replicated when it is detached */
CVG_CAPABILITY(CVG_CAP_DETACHED_TABLES, 2, 0)

/* the table converge.orphan_searches */
CVG_CAPABILITY(CVG_CAP_ORPHAN_SEARCHES, 2, 0)

/* the note "secret", and random values of added columns that are derived from it */
CVG_CAPABILITY(CVG_CAP_SECRET_DEFAULTS, 2, 0)

/* the tables converge.dumped_losses, converge.restored_losses and converge.restored_guards */
CVG_CAPABILITY(CVG_CAP_DUMPED_LOSSES, 2, 0)

/* the table converge.dropped_losses */
CVG_CAPABILITY(CVG_CAP_DROPPED_LOSSES, 2, 0)

/* the table converge.move_notes */
CVG_CAPABILITY(CVG_CAP_MOVE_NOTES, 2, 0)

/* the functions of schema/ids/colliding_keys.sql */
CVG_CAPABILITY(CVG_CAP_COLLIDING_KEYS, 2, 0)

/* a node can run another's REFRESH MATERIALIZED VIEW CONCURRENTLY */
CVG_CAPABILITY(CVG_CAP_CONCURRENT_REFRESH, 2, 0)

/* another node's SECURITY LABEL finds the providers that sessions have, and may fail by itself */
CVG_CAPABILITY(CVG_CAP_SECURITY_LABELS, 2, 0)

/* a peer that is asked whether a table is empty goes by its rows, and not by its size */
CVG_CAPABILITY(CVG_CAP_EXACT_EMPTINESS, 2, 0)

/* a table is replicated although its primary key is deferrable, or has a generated column */
CVG_CAPABILITY(CVG_CAP_UNSTABLE_KEYS, 2, 0)

/* converge.branch_value() works at a branch that has several values */
CVG_CAPABILITY(CVG_CAP_MAIN_VALUE, 2, 0)

/* the tables converge.dumped_tombstones and restored_tombstones; a dump's stable clock */
CVG_CAPABILITY(CVG_CAP_DUMPED_TOMBSTONES, 2, 0)

/* a branch can take restatements in place of changes, and tombstones with bare states */
CVG_CAPABILITY(CVG_CAP_BARE_TOMBSTONES, 2, 0)

/* a node adds up the counts of a row that has changed its key as counter_moves.h says */
CVG_CAPABILITY(CVG_CAP_MOVED_COUNTS, 2, 0)

/* a node commits a migration that writes rows only on the one side of a split network that may */
CVG_CAPABILITY(CVG_CAP_ONE_SIDE, 2, 0)

/* converge.holds() answers CVG_ASK_RUNS */
CVG_CAPABILITY(CVG_CAP_ASK_RUNS, 2, 0)

/* a cast that no descriptor would show gives its column the next number */
CVG_CAPABILITY(CVG_CAP_HIDDEN_CASTS, 2, 0)

/* the tables converge.recoveries, converge.offers and converge.behind */
CVG_CAPABILITY(CVG_CAP_RECOVERY, 2, 0)

/* tables that are split by a label, and the column "flags" of converge.branch_access */
CVG_CAPABILITY(CVG_CAP_LABELS, 2, 0)

/* the note "truncation", and the table converge.truncations */
CVG_CAPABILITY(CVG_CAP_TRUNCATIONS, 2, 0)

/* ----------------------------------------------------------------
 *		Release 2.1.0
 * ----------------------------------------------------------------
 */
