/*-------------------------------------------------------------------------
 *
 * choices.h
 *	  The functions that work out the choices for each finding of converge.check().
 *
 * A *choice* is one way to resolve a conflict: a command, and a sentence that says when it is right
 * (offer.h).  Each function here is a CvgOfferFn that adds choices for offer->relation, and ignores
 * "arg".  choices.c calls them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_CHOICES_H
#define CVG_MEND_CHOICES_H

#include "node/compat.h"

#include "api/mend/offer.h"

/* row_choices.c: for the findings rows_quarantined, data_lost and rows_orphaned */
extern void cvg_offer_for_quarantined(CvgOffer *offer, void *arg);
extern void cvg_offer_for_losses(CvgOffer *offer, void *arg);
extern void cvg_offer_for_orphans(CvgOffer *offer, void *arg);

/* column_choices.c: for the finding number_lost, and for the columns of data_lost */
extern void cvg_offer_for_numbers(CvgOffer *offer, void *arg);
extern void cvg_offer_for_other_numbers(CvgOffer *offer, void *arg);
extern void cvg_offer_for_collections(CvgOffer *offer, void *arg);

/* count_once.c: for the finding counted_twice */
extern void cvg_offer_for_seeds(CvgOffer *offer, void *arg);

/* revived_choices.c: for the finding data_lost */
extern void cvg_offer_for_revived(CvgOffer *offer, void *arg);

/* moved_rows.c: for the finding data_lost */
extern void cvg_offer_for_moved(CvgOffer *offer, void *arg);

/* branch_choices.c: for the finding data_lost, at a branch */
extern void cvg_offer_for_office(CvgOffer *offer, void *arg);

#endif							/* CVG_MEND_CHOICES_H */
