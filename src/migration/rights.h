/*-------------------------------------------------------------------------
 *
 * rights.h
 *	  The role that a command of another node runs as.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MIGRATION_RIGHTS_H
#define CVG_MIGRATION_RIGHTS_H

#include "compat.h"

#include "catalog/commands.h"

/* Can other nodes run it as the owner of a replicated table, whoever has issued it? */
extern bool cvg_command_runs_as_owner(Node *stmt);

/* The role for a command.  accept is a value of converge.accept_ddl; ERROR if that forbids it. */
extern Oid	cvg_command_role(const CvgCommand *command, Node *stmt, int accept);

#endif							/* CVG_MIGRATION_RIGHTS_H */
