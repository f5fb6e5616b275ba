/*-------------------------------------------------------------------------
 *
 * erased_deletes.h
 *	  Which deleted rows converge.erase() has erased, as far as a restored office can know.
 *
 * The note of an erasure names the delete of its row (schema/notes/note_kinds.h).  A recovery takes
 * the lost notes only after the rows, so the offers of the named branches count too (recovery.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ERASED_DELETES_H
#define CVG_CATALOG_ERASED_DELETES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "utils/hsearch.h"

/* Return the set of those deletes, in the current memory context.  Needs a transaction. */
extern HTAB *cvg_erased_deletes_read(void);

/* Does a row state have a delete that is in such a set? */
extern bool cvg_has_erased_delete(HTAB *erased, CvgSlice state);

#endif							/* CVG_CATALOG_ERASED_DELETES_H */
