/*-------------------------------------------------------------------------
 *
 * join_terms.h
 *	  Giving a node that joins the terms of branches that go with its rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_JOIN_TERMS_H
#define CVG_COPY_JOIN_TERMS_H

#include "node/compat.h"

#include "core/base/base.h"

/*
 * Adopt the access in the notes that a join has stored, and delete a branch's marks.  Call in a
 * transaction, when the tables have the definitions of the notes' snapshot.
 */
extern void cvg_join_adopt_terms(void);

/*
 * At a branch, mark the tables whose terms the clock "known" of the first snapshot does not cover.
 * Some of their rows may have been filtered by earlier terms.
 */
extern void cvg_join_mark_later_terms(CvgSlice known);

#endif							/* CVG_COPY_JOIN_TERMS_H */
