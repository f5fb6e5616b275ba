/*-------------------------------------------------------------------------
 *
 * user_settings.h
 *	  The settings under which we run users' code.
 *
 * The functions set values for the current user, as cvg_pin_setting() does, so become the owner
 * first.  "schema" is that of the table, type or function at hand, and is searched last.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_USER_SETTINGS_H
#define CVG_CATALOG_USER_SETTINGS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* The search path, time zone and formats that a new session of the user would have. */
extern void cvg_pin_user_settings(int *nestlevel, Oid schema);

/*
 * The search path alone, for code whose result must not depend on the node.  It replaces only our
 * own path, and not one that the user has already.
 */
extern void cvg_pin_user_path(int *nestlevel, Oid schema);

/* That path for any role; valid until the end of the transaction. */
extern const char *cvg_user_path(Oid role, Oid schema);

/*
 * If such a path is in effect, a sentence on why it may lack a schema; otherwise NULL.  Reads no
 * catalog, so it can be called while an error is raised.
 */
extern const char *cvg_explain_user_path(void);

/* From _PG_init. */
extern void cvg_user_settings_init(void);

#endif							/* CVG_CATALOG_USER_SETTINGS_H */
