/*-------------------------------------------------------------------------
 *
 * uncaptured.h
 *	  converge.uncaptured: replicated tables that were written to while their triggers
 *	  were disabled (capture/uncaptured.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_UNCAPTURED_H
#define CVG_CATALOG_UNCAPTURED_H

#include "compat.h"

/* Note that a table, given by its root, was written to. */
extern void cvg_uncaptured_note(Oid root);

/* Delete the note; false if there was none.  The caller has locked out writers. */
extern bool cvg_uncaptured_forget(Oid root);

#endif							/* CVG_CATALOG_UNCAPTURED_H */
