/*-------------------------------------------------------------------------
 *
 * labels.h
 *	  Former names of a type's members: enum labels, and attributes of composite types.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_LABELS_H
#define CVG_CATALOG_LABELS_H

#include "compat.h"

#include "nodes/parsenodes.h"

/* If the statement renamed or dropped a member of a type, record that. */
extern void cvg_labels_note(Node *stmt);

/* The current name of the n-th member that had this name: empty if it was dropped, NULL if there were fewer. */
extern const char *cvg_member_named(Oid type, const char *name, int n);

/* The number of a current member among those that had its name. */
extern int	cvg_member_number(Oid type, const char *name);

/* The names (char *) that members gave up, sorted.  They may be in use again. */
extern List *cvg_former_names(Oid type);

/* The enum value that last had this label, or InvalidOid. */
extern Oid	cvg_former_label(Oid type, const char *label);

#endif							/* CVG_CATALOG_LABELS_H */
