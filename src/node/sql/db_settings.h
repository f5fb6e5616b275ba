/*-------------------------------------------------------------------------
 *
 * db_settings.h
 *	  Settings that we store with ALTER DATABASE, and how running sessions pick them up.
 *
 * A node's configuration, such as converge.peers, is stored with ALTER DATABASE ... SET by
 * functions such as converge.create_group().  The server applies such settings only to new
 * sessions, so we also "announce" a change, and running sessions "follow" it at their next
 * statement.
 *
 * All functions but cvg_db_settings_init() need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_DB_SETTINGS_H
#define CVG_SQL_DB_SETTINGS_H

#include "node/compat.h"

/* Start listening for announcements.  Called from _PG_init(). */
extern void cvg_db_settings_init(void);

/*
 * Return the settings of one row of pg_db_role_setting whose names begin with a prefix, as a list
 * of DefElem.  InvalidOid stands for all databases or all roles.
 */
extern List *cvg_stored_settings(Oid database, Oid role, const char *prefix);

/* Return the palloc'ed value that ALTER DATABASE has stored for one of our settings, or NULL. */
extern char *cvg_db_setting(const char *name);

/*
 * Return the value of one of our settings, taking into account any ALTER DATABASE that has
 * committed since the session began.  A value of the role or the session still wins.  A stored
 * value is spelled as the user wrote it, and the result is "" if it has been reset since.
 */
extern const char *cvg_latest_setting(const char *name);

/* Is a Boolean setting on, according to cvg_latest_setting()? */
extern bool cvg_latest_setting_is_on(const char *name);

/*
 * Keep other transactions from changing stored settings until this one ends.  If "wait" is false
 * and the lock is not free, returns false.
 */
extern bool cvg_db_settings_lock(bool wait);

/* Store the value of a setting for this database, or remove it if value is NULL. */
extern void cvg_db_setting_store(const char *name, const char *value);

/* Make running sessions pick up the stored settings when this transaction commits. */
extern void cvg_db_settings_announce(void);

/*
 * Apply the stored settings to this session, if a change has been announced.  Costs next to nothing
 * otherwise.  Does nothing outside a transaction or in parallel mode.
 */
extern void cvg_db_settings_follow(void);

#endif							/* CVG_SQL_DB_SETTINGS_H */
