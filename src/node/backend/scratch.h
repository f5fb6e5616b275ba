/*-------------------------------------------------------------------------
 *
 * scratch.h
 *	  An array of bytes for one transaction, which may be larger than its memory.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_SCRATCH_H
#define CVG_BACKEND_SCRATCH_H

#include "node/compat.h"

typedef struct CvgScratch CvgScratch;

/*
 * Make an array of zeroes, in a context that lasts until the transaction ends.  What exceeds
 * "memory" bytes goes to a temporary file.  Rolling back to a savepoint undoes no write.
 */
extern CvgScratch *cvg_scratch_create(MemoryContext mcxt, double memory);

/* Free it.  That has to be done before a commit, and not after an abort. */
extern void cvg_scratch_free(CvgScratch *scratch);

/* Copy bytes out of it or into it.  After an error, a part of them may have been copied. */
extern void cvg_scratch_read(CvgScratch *scratch, int64 offset, void *to, Size len);
extern void cvg_scratch_write(CvgScratch *scratch, int64 offset, const void *from, Size len);

/* Elements of 2^n bytes, up to this size, are always copied whole or not at all. */
#define CVG_SCRATCH_PAGE	4096

#endif							/* CVG_BACKEND_SCRATCH_H */
