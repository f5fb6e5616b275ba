/*-------------------------------------------------------------------------
 *
 * kept_objects.h
 *	  Loading a member's schema beside the objects that a new database has already.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_KEPT_OBJECTS_H
#define CVG_SETUP_KEPT_OBJECTS_H

#include "node/compat.h"

#include "node/sql/try_catch.h"

/* One statement of a dump. */
typedef struct CvgDumpStatement
{
	Node	   *tree;			/* its raw parse tree */
	char	   *text;
	char	   *owner;			/* of the object that it belongs to, if that has one */
	Oid			grantor;		/* the role that is to run a GRANT, if not the owner */
} CvgDumpStatement;

/* The state of a load. */
typedef struct CvgSchemaLoad CvgSchemaLoad;

/*
 * Find the objects that are to stay, before any of the statements (CvgDumpStatement *) is run.
 * "tables" is a JSON array with the names of the replicated tables, and "run" runs a statement.
 */
extern CvgSchemaLoad *cvg_kept_begin(List *statements, const char *tables, CvgAttemptFn run);

/* Run the next statement, unless it is about an object that stays. */
extern void cvg_kept_run(CvgSchemaLoad *load, CvgDumpStatement *statement);

/* Raise an error if a replicated table uses an object that has stayed, and is not the group's. */
extern void cvg_kept_end(CvgSchemaLoad *load);

#endif							/* CVG_SETUP_KEPT_OBJECTS_H */
