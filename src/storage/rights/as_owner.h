/*-------------------------------------------------------------------------
 *
 * as_owner.h
 *	  Becoming the owner of a table, to run its code.
 *
 * Reading or writing a row can run code that the table's owner has chosen: checks of domains, index
 * expressions, triggers, casts.  It must get no more rights than its owner, leave nothing behind
 * that later runs with the rights of others, and give the same result whoever causes it to run.  So
 * all such work goes through cvg_as_owner(), which sets three things:
 *
 *   the role      the owner, in a security-restricted operation, as in VACUUM
 *   the settings  those of a new session of the owner (node/sql/user_settings.h)
 *   row security  the owner's own policies hide no row, even with FORCE, as in the server's checks
 *                 of foreign keys; those of other roles apply to the owner's code as usual
 *
 * The decoder of values (storage/value/codec.c) does this by itself, so code that only reads stored
 * or received values need not.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RIGHTS_AS_OWNER_H
#define CVG_RIGHTS_AS_OWNER_H

#include "node/compat.h"

#include "executor/spi.h"
#include "utils/relcache.h"

/* Which of the owner's settings are put into effect.  The caller's search path never stays. */
typedef enum CvgOwnerSettings
{
	CVG_ALL_SETTINGS,
	CVG_SETTINGS_IF_CODE,		/* all if cvg_table_runs_code(), else none; faster, for work on
								 * rows that fires no ordinary trigger */
	CVG_ONLY_PATH,				/* for text that must have the caller's time zone and formats; not
								 * for queries on the table, see cvg_as_owner_to_run() */
	CVG_NO_SETTINGS				/* the caller pins them when it finds that code will run */
} CvgOwnerSettings;

/* What cvg_as_owner_end() restores.  After an error, the abort does that. */
typedef struct CvgAsOwner
{
	Oid			user;
	int			security;
	int			nest;			/* GUC nest level, at which the caller may pin further settings */
} CvgAsOwner;

/* Become the owner of a table until cvg_as_owner_end(). */
extern CvgAsOwner cvg_as_owner(Oid relid, CvgOwnerSettings settings);
extern CvgAsOwner cvg_as_owner_of(Relation rel, CvgOwnerSettings settings);

/*
 * Become the owner with CVG_ONLY_PATH, to run a query on the table that was prepared with
 * CURSOR_OPT_GENERIC_PLAN.  It is first planned with all the owner's settings: the planner computes
 * the constants in index expressions and predicates, and later writes of this process use them.
 * The query fails if a policy would hide rows.
 */
extern CvgAsOwner cvg_as_owner_to_run(Oid relid, SPIPlanPtr plan);

/* Return the owner of a table. */
extern Oid	cvg_table_owner(Oid relid);

/* After cvg_as_owner(), let policies hide rows as they do in the owner's own sessions. */
extern void cvg_obey_policies(CvgAsOwner *outer);

/*
 * Become a role until cvg_as_owner_end(), in a security-restricted operation with our own search
 * path.  This is for commands, which bring their settings with them, and not for rows.
 */
extern CvgAsOwner cvg_as_role(Oid role);

extern void cvg_as_owner_end(const CvgAsOwner *outer);

/*
 * Return the owner's settings for cvg_exchange_settings().  That is for a command that takes
 * several transactions, and in which the server becomes the owner by itself.
 */
extern List *cvg_owner_settings(Oid relid);

/* Are we inside cvg_as_owner() for this table, with the owner's path if it has code? */
extern bool cvg_runs_as_owner(Oid relid);

#endif							/* CVG_RIGHTS_AS_OWNER_H */
