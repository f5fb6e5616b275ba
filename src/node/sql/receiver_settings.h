/*-------------------------------------------------------------------------
 *
 * receiver_settings.h
 *	  The fast path of user_settings.c, for the workers that apply changes from peers.
 *
 * Such a worker, a "receiver", switches to the settings of a table's owner whenever it runs the
 * table's triggers or constraints.  See user_settings.h.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_RECEIVER_SETTINGS_H
#define CVG_SQL_RECEIVER_SETTINGS_H

#include "node/compat.h"

/*
 * Set the current user's settings like cvg_pin_user_settings().  A receiver always starts from the
 * same settings, so which of them differ is worked out only once in a transaction.  Setting
 * lc_monetary is slow, and is left out unless "monetary" is true.
 */
extern void cvg_pin_receiver_settings(int *nestlevel, Oid schema, bool monetary);

#endif							/* CVG_SQL_RECEIVER_SETTINGS_H */
