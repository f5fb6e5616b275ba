/*-------------------------------------------------------------------------
 *
 * quarantined_children.h
 *	  Giving quarantined rows the new key of their parent.
 *
 * No UPDATE reaches such a row, so references.c has it changed here.  The functions run as the
 * current user, who owns the table, with SPI connected.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_QUARANTINED_CHILDREN_H
#define CVG_MEND_QUARANTINED_CHILDREN_H

#include "node/compat.h"

#include "api/mend/mend.h"
#include "core/base/base.h"
#include "storage/loss/foreign_keys.h"

/* A quarantined row that is to get new values. */
typedef struct CvgChild
{
	CvgSlice	key;
	Oid			parent;			/* the table that it refers to */
	CvgRowTexts *values;		/* only the new ones count */
	Bitmapset  *columns;		/* which those are */
} CvgChild;

/*
 * Add to a list of CvgChilds the quarantined rows "c" that meet the SQL condition "refers" on the
 * columns of a key, and the CvgRedirect.means_from "means" unless that is NULL.  "values" has the
 * constants that they are to get, by attribute number.
 */
extern List *cvg_find_children(List *children, const CvgForeignKey *key, const char *refers,
							   const char *means, char *const *values);

/*
 * Return the quarantined row that is as a change has left it, as a child that is to get its old
 * values back in these columns.  Returns NULL if there is none, or if the user may not change it.
 */
extern CvgChild *cvg_find_changed_child(const CvgMendChange *change, Bitmapset *columns,
										Oid parent);

/*
 * Give a child its new values on all nodes, once its new parent exists.  If it then violates no
 * constraint, it is inserted into its table.  Returns the change, which is also added to the mend,
 * or NULL if the row is no longer quarantined.
 */
extern const CvgMendChange *cvg_take_along(CvgMend *mend, const CvgChild *child);

/* Raise the error that a quarantined row of a table cannot follow its parent. */
pg_noreturn extern void cvg_report_child_stays(Oid child, Oid parent, const char *detail);

#endif							/* CVG_MEND_QUARANTINED_CHILDREN_H */
