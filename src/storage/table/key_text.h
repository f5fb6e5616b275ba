/*-------------------------------------------------------------------------
 *
 * key_text.h
 *	  The key of a peer's change as text, whether or not its table exists here.
 *
 * This takes two steps, because a key is also wanted while an error is handled, when no catalog
 * can be read.  The packed form is, for each column: slice name | slice type | value.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_KEY_TEXT_H
#define CVG_TABLE_KEY_TEXT_H

#include "node/compat.h"

#include "core/log/entry.h"

/* Pack a key into a buffer and return its length.  What does not fit is left out. */
extern int	cvg_key_pack(const CvgDescriptor *desc, const CvgChange *change, uint8 *out, int size);

/* "(a, b)=(1, 2)", palloc'ed; NULL for a table without a key.  Needs a transaction. */
extern char *cvg_packed_key_text(CvgSlice packed);

#endif							/* CVG_TABLE_KEY_TEXT_H */
