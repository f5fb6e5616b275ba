/*-------------------------------------------------------------------------
 *
 * waiting_children.h
 *	  converge.waiting_children: the tables that may have rows which wait for their parents.
 *
 * A row that an office commits without its parent has the label {}, until a session of an office
 * writes that parent (replication/capture/relabel.c).  This record spares all other new parents the
 * search for such rows.  Each transaction adds one of its own, so none waits for another.  The
 * daily search of the orphan finder replaces them by one, or by none.
 *
 * The functions need only a transaction.  Nothing is on record before ALTER EXTENSION UPDATE.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_WAITING_CHILDREN_H
#define CVG_CATALOG_WAITING_CHILDREN_H

#include "node/compat.h"

/* Record that a replicated table has such rows. */
extern void cvg_waiting_children_note(Oid rootid);

/* Is a table on record as having rows that wait for their parents? */
extern bool cvg_may_have_waiting_children(Oid rootid);

/*
 * Delete the records of a table, and of dropped ones.  Search it afterwards, with a new snapshot.
 */
extern void cvg_waiting_children_forget(Oid rootid);

#endif							/* CVG_CATALOG_WAITING_CHILDREN_H */
