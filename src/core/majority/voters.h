/*-------------------------------------------------------------------------
 *
 * voters.h
 *	  The nodes of which a majority decides.
 *
 * Sets of voters are numbered, and each has one successor, on which a majority of it agrees.  The
 * first one has no former voters who could: it needs all members, which are set 0.
 *
 * A voter is a node in one of its lives: it has a replica id there.  Who was restored from a backup has
 * lost promises, comes back under another one, and has to be chosen anew.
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

/* Does it have the same voters in the same lives, whatever its number and their order? */
extern bool cvg_electorate_same(const CvgElectorate *a, const CvgElectorate *b);

/* The elector with this node name, or NULL. */
extern const CvgElector *cvg_electorate_find(const CvgElectorate *e, const char *node_name);

extern void cvg_electorate_encode(const CvgElectorate *e, CvgBuf *out);
extern CvgStatus cvg_electorate_decode(CvgSlice bytes, CvgElectorate *e);

/* A name or replica id with its NUL, which may be empty. */
extern void cvg_get_name(CvgReader *r, char *name, size_t size);

#endif							/* CVG_CORE_MAJORITY_VOTERS_H */
