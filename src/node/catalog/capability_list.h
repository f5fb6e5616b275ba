/*-------------------------------------------------------------------------
 *
 * capability_list.h
 *	  What the releases above the floor have added that code must ask for before it relies on it.
 *
 * A line has the name of a capability, and the major and minor number of the release that brought
 * it, as in CVG_CAPABILITY(CVG_CAP_NEW_FORMAT, 2, 1).  Once the floor has reached that release,
 * lint refuses the line.  Delete it then, with each question for it and the code for the answer
 * "no".
 *
 * Like the server's cmdtaglist.h, the file has no include guard: its reader defines CVG_CAPABILITY.
 *
 *-------------------------------------------------------------------------
 */

/* ----------------------------------------------------------------
 *		Release 2.1.0
 * ----------------------------------------------------------------
 */

/* converge.holds() answers CVG_ASK_BARRIERS */
CVG_CAPABILITY(CVG_CAP_ASK_BARRIERS, 2, 1)

/* the note "leader", converge.lead() and converge.own_lead */
CVG_CAPABILITY(CVG_CAP_LEADER, 2, 1)

/* a node that may be away does not count itself for a side of a split network */
CVG_CAPABILITY(CVG_CAP_AWAY_RANK, 2, 1)

/* converge.changed_parents */
CVG_CAPABILITY(CVG_CAP_CHANGED_PARENTS, 2, 1)

/* converge.store_put() can tell a null context from one that is omitted */
CVG_CAPABILITY(CVG_CAP_NULL_CONTEXT, 2, 1)

/* converge.waiting_children */
CVG_CAPABILITY(CVG_CAP_WAITING_CHILDREN, 2, 1)

/* row states of version 2, and the marks of a move in a table that is not split */
CVG_CAPABILITY(CVG_CAP_TENURES, 2, 1)

/* an update writes a column that it sets to the value it had (core/row/assignments.h) */
CVG_CAPABILITY(CVG_CAP_ASSIGNMENTS, 2, 1)
