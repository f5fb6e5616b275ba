/*-------------------------------------------------------------------------
 *
 * claim_names.h
 *	  The hashed names by which all nodes identify an object that a migration locks.
 *
 * A claim name is a 32-bit hash of "schema.object", without quotes.  It includes neither the kind
 * of object nor argument types.  So a table and a type of the same name have the same claim name,
 * and so do overloaded functions; their migrations merely wait for each other.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_CLAIM_NAMES_H
#define CVG_TURNS_CLAIM_NAMES_H

#include "node/compat.h"

#include "core/schema/migrations.h"

/* An entry of the hash table from claim names to local relations. */
typedef struct CvgNamedRelation
{
	uint32		name;			/* hash key */
	Oid			relid;
} CvgNamedRelation;

/* Return the claim name of an object, which is never 0.  schema is NULL if it is in no schema. */
extern uint32 cvg_claim_name(const char *schema, const char *object);

/* Return the claim name of thing.object, a description such as "table public.item". */
extern uint32 cvg_claim_name_of_thing(CvgThing thing);

/*
 * Return the claim name that a relation had before this transaction.  Returns 0 if other nodes do
 * not know it or never hold it: it is new, temporary, an index or a sequence, built in, or ours.
 */
extern uint32 cvg_claim_name_of_relation(Oid relid);

/* Return a table of CvgNamedRelation for all relations that can be held.  Reads all of pg_class. */
extern HTAB *cvg_relations_by_claim_name(void);

/* Return the root of a partition, or else the relation itself. */
extern Oid	cvg_partition_root(Oid relid);

#endif							/* CVG_TURNS_CLAIM_NAMES_H */
