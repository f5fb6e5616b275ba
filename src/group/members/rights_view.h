/*-------------------------------------------------------------------------
 *
 * rights_view.h
 *	  The columns of type bcounter, and what this node knows of those who hold their rights.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_MEMBERS_RIGHTS_VIEW_H
#define CVG_GROUP_MEMBERS_RIGHTS_VIEW_H

#include "node/compat.h"

#include "core/members/rights.h"
#include "node/shmem.h"
#include "storage/table/relinfo.h"

/* A column of type bcounter in a replicated table, or in a partition of one. */
typedef struct CvgRightsColumn
{
	Oid			relid;			/* stores the rows */
	Oid			rootid;
	const char *name;
	bool		is_balanced;
} CvgRightsColumn;

/* Return all such columns, as a List, without locking any table.  Needs a transaction. */
extern List *cvg_rights_columns(void);

/* Return a column's index in its table's descriptor, or -1 if it has gone.  "rel" may be NULL. */
extern int	cvg_rights_column_index(const CvgRightsColumn *column, const CvgRel *rel);

/* Return this node's view of the members, palloc'ed, with the flags unset and no wishes. */
extern CvgRightsView cvg_rights_view(CvgDb *db);

#endif							/* CVG_GROUP_MEMBERS_RIGHTS_VIEW_H */
