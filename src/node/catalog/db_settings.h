/*-------------------------------------------------------------------------
 *
 * db_settings.h
 *	  Settings that we store with ALTER DATABASE, and how running sessions pick them up.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DB_SETTINGS_H
#define CVG_CATALOG_DB_SETTINGS_H

#include "node/compat.h"

/* From _PG_init. */
extern void cvg_db_settings_init(void);

/* The value that is stored for this database, palloc'ed; NULL if there is none. */
extern char *cvg_db_setting(const char *name);

/*
 * The value of one of our settings, with any ALTER DATABASE that has committed since the session
 * began.  It is spelled as the user has; empty if it was reset.
 */
extern const char *cvg_latest_setting(const char *name);
extern bool cvg_latest_setting_is_on(const char *name);

/*
 * Keep others from changing stored settings until the transaction ends.  False if that needs a
 * wait.
 */
extern bool cvg_db_settings_lock(bool wait);

/* Store a value, or remove it if NULL. */
extern void cvg_db_setting_store(const char *name, const char *value);

/* Make running sessions pick up the stored settings when this transaction commits. */
extern void cvg_db_settings_announce(void);

/* Pick up announced settings.  Costs nothing if there are none. */
extern void cvg_db_settings_follow(void);

#endif							/* CVG_CATALOG_DB_SETTINGS_H */
