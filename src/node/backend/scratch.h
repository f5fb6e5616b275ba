/*-------------------------------------------------------------------------
 *
 * scratch.h
 *	  A byte array for one transaction, which spills to a temporary file if it outgrows its memory.
 *
 * The array has no fixed length: any offset can be read or written, and bytes that were never
 * written are zero.  replication/capture/truncated_rows.c keeps its lists of rows in such arrays.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_SCRATCH_H
#define CVG_BACKEND_SCRATCH_H

#include "node/compat.h"

typedef struct CvgScratch CvgScratch;

/*
 * Create an array of zeroes.  mcxt must last until the transaction ends.  What exceeds "memory"
 * bytes goes to a temporary file.  Rolling back to a savepoint does not undo writes to the array.
 */
extern CvgScratch *cvg_scratch_create(MemoryContext mcxt, double memory);

/*
 * Free an array and close its file.  This must be called before a commit, and must not be called
 * after an abort, which has closed the file already.
 */
extern void cvg_scratch_free(CvgScratch *scratch);

/* Copy len bytes out of an array.  After an error, some of them may have been copied. */
extern void cvg_scratch_read(CvgScratch *scratch, int64 offset, void *to, Size len);

/* Copy len bytes into an array.  After an error, some of them may have been copied. */
extern void cvg_scratch_write(CvgScratch *scratch, int64 offset, const void *from, Size len);

/*
 * The size of a page.  Aligned elements of 2^n bytes, up to this size, never span two pages, so
 * they are copied whole or not at all.
 */
#define CVG_SCRATCH_PAGE	4096

#endif							/* CVG_BACKEND_SCRATCH_H */
