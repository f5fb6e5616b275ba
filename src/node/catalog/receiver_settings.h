/*-------------------------------------------------------------------------
 *
 * receiver_settings.h
 *	  The fast path of user_settings.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_RECEIVER_SETTINGS_H
#define CVG_CATALOG_RECEIVER_SETTINGS_H

#include "node/compat.h"

/*
 * cvg_pin_user_settings() for a receiver, which always comes from the same settings, and so looks
 * for those that differ once in a transaction.  Setting lc_monetary is slow, and can be left out.
 */
extern void cvg_pin_receiver_settings(int *nestlevel, Oid schema, bool monetary);

#endif							/* CVG_CATALOG_RECEIVER_SETTINGS_H */
