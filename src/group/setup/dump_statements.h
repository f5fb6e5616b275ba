/*-------------------------------------------------------------------------
 *
 * dump_statements.h
 *	  Telling the statements of a dump apart.
 *
 * All functions take a raw parse tree, and need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMP_STATEMENTS_H
#define CVG_SETUP_DUMP_STATEMENTS_H

#include "node/compat.h"

#include "catalog/objectaddress.h"
#include "nodes/parsenodes.h"

/* The names (char *) of the settings that made a dumped database a node. */
#define CVG_IDENTITY_SETTINGS \
	lappend(list_make5("converge.node_name", "converge.node_database", "converge.group_id", \
					   "converge.peers", "converge.accept_peers"), "converge.replicate_ddl")

/* The parts of a dump, in their order. */
typedef enum CvgDumpPart
{
	CVG_DUMP_ANYWHERE,			/* owners, comments, privileges and the like */
	CVG_DUMP_DROPS,				/* what --clean adds */
	CVG_DUMP_DEFINITIONS,		/* the section pre-data */
	CVG_DUMP_REST				/* rows, and then indexes, constraints and triggers */
} CvgDumpPart;

/* Return the part of a dump that has such a statement. */
extern CvgDumpPart cvg_dump_part(Node *stmt);

/* Is this the CREATE SCHEMA converge that only the dump of a whole database has? */
extern bool cvg_dump_creates_own_schema(Node *stmt);

/* Does it drop or define the extension, its schema or their privileges, or a setting of ours? */
extern bool cvg_dump_defines_extension(Node *stmt);

/* Does it store one of CVG_IDENTITY_SETTINGS for this database? */
extern bool cvg_dump_stores_identity(Node *stmt);

/* Does it drop the extension or a schema of ours, even with CASCADE? */
extern bool cvg_dump_drops_extension(Node *stmt);

/* Return the name of the extension that it drops or comments on, or NULL. */
extern const char *cvg_dump_extension_name(Node *stmt);

/* Does it drop one of our triggers?  *table is its table if that is replicated, else InvalidOid. */
extern bool cvg_dump_drops_own_trigger(Node *stmt, Oid *table);

/* Return the existing table on which it creates one of our triggers, or InvalidOid. */
extern Oid	cvg_dump_triggered_table(Node *stmt);

/* Return its only subcommand if that enables or disables one of our triggers, or else NULL. */
extern AlterTableCmd *cvg_dump_switch_of_own_trigger(Node *stmt);

/* Return the existing table that gets a label of ours, or whose column does; or InvalidOid. */
extern Oid	cvg_dump_labeled_table(Node *stmt);

/* Is this a GRANT on one of the functions that converge.grant_peer() grants? */
extern bool cvg_dump_grants_peer(Node *stmt);

/* Return the existing index that it drops, alone or with a constraint, or InvalidOid. */
extern Oid	cvg_dump_dropped_index(Node *stmt);

/* Is this one of CVG_DUMP_DROPS for an index, constraint, default or policy? */
extern bool cvg_dump_drops_table_part(Node *stmt);

/* Can this one of CVG_DUMP_DROPS come ahead of those of our triggers? */
extern bool cvg_dump_is_early_drop(Node *stmt);

/* Return the ObjectAddress of each existing table that it drops. */
extern List *cvg_dump_dropped_tables(Node *stmt);

/* Does it define one of the objects that --clean drops ahead of our triggers? */
extern bool cvg_dump_defines_early_drop(Node *stmt);

/* Does it set the owner, comment or privileges of a large object? */
extern bool cvg_dump_alters_large_object(Node *stmt);

/* Return the existing table of a COPY FROM STDIN as dumps have it, or else InvalidOid. */
extern Oid	cvg_dump_copy_target(Node *stmt);

/* If the statement is such a COPY, read its rows from the client, and discard them. */
extern void cvg_dump_discard_rows(Node *stmt);

#endif							/* CVG_SETUP_DUMP_STATEMENTS_H */
