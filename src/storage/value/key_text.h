/*-------------------------------------------------------------------------
 *
 * key_text.h
 *	  Showing the key of a row that a peer has changed, whether or not its table exists here.
 *
 * When a change cannot be applied, messages and views name its row, as in "(id)=(7)".  This takes
 * two steps, because the key has to be saved while an error is handled, when no catalog can be
 * read.  cvg_key_pack() copies the key into a self-contained form, and cvg_packed_key_text()
 * converts that later.  The packed form is, for each column:
 *
 *	  slice name | slice type | value
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_VALUE_KEY_TEXT_H
#define CVG_VALUE_KEY_TEXT_H

#include "node/compat.h"

#include "core/log/entry.h"

/*
 * Pack the key of a change into the buffer "out" of "size" bytes, and return the length.  Long
 * values are truncated, and columns that do not fit are left out.  Reads no catalog.
 */
extern int	cvg_key_pack(const CvgDescriptor *desc, const CvgChange *change, uint8 *out, int size);

/*
 * Return a packed key as a palloc'ed text of the form "(a, b)=(1, 2)", or NULL if it is empty, as
 * for a table without a key.  Needs a transaction.
 */
extern char *cvg_packed_key_text(CvgSlice packed);

#endif							/* CVG_VALUE_KEY_TEXT_H */
