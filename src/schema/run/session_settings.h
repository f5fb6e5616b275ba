/*-------------------------------------------------------------------------
 *
 * session_settings.h
 *	  Carrying the settings that a command's session has changed to the other nodes.
 *
 * A list of settings consists of Strings of the form "name=value".  If the value is a default, a
 * String with only the name comes first.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_SESSION_SETTINGS_H
#define CVG_SCHEMA_RUN_SESSION_SETTINGS_H

#include "node/compat.h"

/*
 * Return the settings to send that this session, its role or its database has changed: those of
 * applications and extensions if "custom" is set, and otherwise those of the server.
 */
extern List *cvg_changed_settings(bool custom);

/* May a statement evaluate an expression of the user, whose result a custom setting can decide? */
extern bool cvg_evaluates_expressions(Node *stmt);

/*
 * Adopt the settings of a role's session on another node, with GUC_ACTION_SAVE or GUC_ACTION_SET.
 * Skips those that may not be sent, or that this server does not accept.
 */
extern void cvg_settings_adopt(List *settings, const char *role, GucAction action);

#endif							/* CVG_SCHEMA_RUN_SESSION_SETTINGS_H */
