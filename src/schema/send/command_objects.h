/*-------------------------------------------------------------------------
 *
 * command_objects.h
 *	  The objects that a command concerns, and whether the other nodes have them.
 *
 * All functions need a transaction, take no lock that they keep, and allocate in the current memory
 * context.  Lists of objects hold ObjectAddress pointers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_COMMAND_OBJECTS_H
#define CVG_SCHEMA_SEND_COMMAND_OBJECTS_H

#include "node/compat.h"

#include "schema/send/peer_objects.h"

/* What a running command has done so far.  Parts of an object count as changes of the whole. */
typedef struct CvgEffects
{
	MemoryContext mcxt;			/* for the lists */
	List	   *created;
	List	   *altered;
	List	   *dropped;
	List	   *gone;			/* names (CvgThing *) of dropped things, columns included */
} CvgEffects;

/*
 * Record effects there from now on, or nowhere if NULL.  Returns where they were recorded before.
 */
extern CvgEffects *cvg_effects_record(CvgEffects *effects);

/*
 * The existing objects that a statement names as its targets, looked up before it runs.  *named is
 * set if statements of this kind have targets, even if none of them exists.
 */
extern List *cvg_statement_targets(Node *stmt, bool *named);

/* Objects that a statement names besides, where the catalogs may record no dependency. */
extern List *cvg_statement_sources(Node *stmt);

/*
 * The objects on which a command has made others depend.  Those that it has created are left out.
 */
extern List *cvg_effects_needs(const CvgEffects *effects, List *targets);

/* Is it temporary, or part of pg_converge or of the server, so that no other node can mean it? */
extern bool cvg_object_is_private(const ObjectAddress *object);
extern bool cvg_object_is_temporary(const ObjectAddress *object);

/* The objects (as CvgSought *) that are not known to be on all nodes, after asking the peers. */
extern List *cvg_objects_in_doubt(List *objects);

/* Record what a command has created and dropped, if it runs on all nodes. */
extern void cvg_effects_share(const CvgEffects *effects, Node *stmt);

/* ---- table_text.c ---- */

/*
 * The commands (char *) that create an empty copy of a table and its indexes without naming
 * another table.  NIL if the table owns a sequence, inherits or is typed.
 */
extern List *cvg_table_commands(Oid relid);

#endif							/* CVG_SCHEMA_SEND_COMMAND_OBJECTS_H */
