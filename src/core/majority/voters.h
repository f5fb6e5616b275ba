/*-------------------------------------------------------------------------
 *
 * voters.h
 *	  Sets of voters.
 *
 * Sets are numbered, and each has one successor, chosen by a majority of its voters.  Set 0 consists of
 * all members, and must be unanimous in choosing the first real set.
 *
 * A voter is one incarnation of a node, identified by its replica id.  A node restored from a backup has
 * lost its promises, so it returns with a new id and must be chosen again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_VOTERS_H
#define CVG_CORE_MAJORITY_VOTERS_H

#include "core/base/buf.h"

#define CVG_MAX_ELECTORS	64

typedef struct CvgElector
{
	char		node_name[CVG_MAX_REPLICA_ID + 1];
	char		replica_id[CVG_MAX_REPLICA_ID + 1];
} CvgElector;

typedef struct CvgElectorate
{
	int64		number;			/* 0: all members, until there are voters */
	int			n;
	CvgElector	electors[CVG_MAX_ELECTORS];
} CvgElectorate;

/* How many of them have to agree. */
extern int	cvg_electorate_quorum(const CvgElectorate *e);

/* Do the sets have the same replica ids, ignoring their numbers and order? */
extern bool cvg_electorate_same(const CvgElectorate *a, const CvgElectorate *b);

/* The elector with this node name, or NULL. */
extern const CvgElector *cvg_electorate_find(const CvgElectorate *e, const char *node_name);

extern void cvg_electorate_encode(const CvgElectorate *e, CvgBuf *out);
extern CvgStatus cvg_electorate_decode(CvgSlice bytes, CvgElectorate *e);

/* Read a possibly empty name into a buffer of this size, with a terminating NUL. */
extern void cvg_get_name(CvgReader *r, char *name, size_t size);

#endif							/* CVG_CORE_MAJORITY_VOTERS_H */
