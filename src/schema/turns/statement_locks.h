/*-------------------------------------------------------------------------
 *
 * statement_locks.h
 *	  Predicting which locks a statement is going to take on relations.
 *
 * All functions need a transaction, keep no lock, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_STATEMENT_LOCKS_H
#define CVG_TURNS_STATEMENT_LOCKS_H

#include "node/compat.h"

#include "storage/lockdefs.h"

/* A lock that a statement is going to take. */
typedef struct CvgRelationLock
{
	Oid			relid;			/* InvalidOid if the relation is missing */
	LOCKMODE	mode;
	bool		guards_rows;	/* the command reads the rows, or changes what they mean */
	const RangeVar *name;		/* as the statement names it; otherwise NULL */
	bool		has_partitions; /* all its partitions are locked too, or may be */
} CvgRelationLock;

/* Append a copy of a lock to a list. */
extern List *cvg_add_lock(List *locks, CvgRelationLock lock);

/* Return the entries (RangeTblEntry *) of all relations that a query or expression names. */
extern List *cvg_query_relations(Node *query);

/* Return the locks (CvgRelationLock *) of a query, also those for its views, rules and policies. */
extern List *cvg_query_locks(Node *query);

/*
 * Return the locks of a utility statement.  Those of DDL are left out if they are weaker than
 * ShareUpdateExclusiveLock.  Rare commands take further ones.
 */
extern List *cvg_command_locks(Node *stmt);

#endif							/* CVG_TURNS_STATEMENT_LOCKS_H */
