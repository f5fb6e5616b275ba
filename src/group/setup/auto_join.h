/*-------------------------------------------------------------------------
 *
 * auto_join.h
 *	  converge.auto_join: making a database a member of a group by the server's settings alone.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_AUTO_JOIN_H
#define CVG_SETUP_AUTO_JOIN_H

#include "node/compat.h"

#include "node/shmem/auto_join_state.h"

/* The entry point of the worker that makes one attempt.  The argument is the database's OID. */
extern PGDLLEXPORT void cvg_auto_join_main(Datum arg);

/*
 * Return why this database is not yet the member that converge.auto_join asks for, or NULL if it is
 * that, or is not to be.  The cause is given only to those who may see the errors of links.  For
 * sessions; needs a transaction.
 */
extern CvgJoinStatus *cvg_auto_join_status(void);

#endif							/* CVG_SETUP_AUTO_JOIN_H */
