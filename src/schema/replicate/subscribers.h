/*-------------------------------------------------------------------------
 *
 * subscribers.h
 *	  Refusing a subscription that could not work with a replicated table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_SUBSCRIBERS_H
#define CVG_REPLICATE_SUBSCRIBERS_H

#include "node/compat.h"

/* Why a subscription cannot write to a replicated table.  The texts are sentences. */
typedef struct CvgUnfitSubscription
{
	const char *name;
	Oid			relid;
	const char *detail;
	const char *hint;
} CvgUnfitSubscription;

/* What the caller knows of the tables that it asks about. */
typedef enum CvgSubscribedState
{
	CVG_SUBSCRIBED_AS_THEY_ARE,
	CVG_SUBSCRIBED_SOON,		/* they are about to be replicated, with the subscriptions' rows */
	CVG_SUBSCRIBED_SOON_KEYLESS /* the same, and they will get the column _converge */
} CvgSubscribedState;

/*
 * Return a CvgUnfitSubscription for each subscription that cannot write to one of these tables
 * (OIDs of roots), or only for the named one.  May connect to publishers.
 */
extern List *cvg_unfit_subscriptions(List *tables, CvgSubscribedState state, const char *only);

/* Raise the ERROR for one of them. */
pg_noreturn extern void cvg_refuse_subscription(const CvgUnfitSubscription *unfit);

/* Have the commit refused if a subscription could then not write to this table. */
extern void cvg_check_subscribers_later(Oid relid);

#endif							/* CVG_REPLICATE_SUBSCRIBERS_H */
