/*-------------------------------------------------------------------------
 *
 * moved_rows.h
 *	  Finding a row that has moved to another key (core/row/move_marks.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_MOVED_ROWS_H
#define CVG_MEND_MOVED_ROWS_H

#include "node/compat.h"

#include "api/mend/offer.h"
#include "storage/loss/orphan_keys.h"

/*
 * Return the text of a row's tag if it has left the key that the known columns of "row" name, and
 * otherwise NULL.  "state" is from cvg_deleted_row().  Needs SPI.
 */
extern char *cvg_tag_of_moved(const CvgRowTexts *row, CvgSlice state);

/*
 * Offer to move the orphans of a foreign key after their parents.  Returns the keys (JSON) of the
 * parents that have moved, as converge.orphans() shows them.
 */
extern List *cvg_offer_to_follow(CvgOffer *offer, const CvgOrphanKey *key);

#endif							/* CVG_MEND_MOVED_ROWS_H */
