/*-------------------------------------------------------------------------
 *
 * claim_names.h
 *	  The names by which nodes know an object in a claim.
 *
 * A name is a hash of "schema.object", without quotes.  It has no kind of object and no argument
 * types, so a table and a type of one name meet, and so do overloaded functions.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_CLAIM_NAMES_H
#define CVG_TURNS_CLAIM_NAMES_H

#include "node/compat.h"

#include "core/schema/migrations.h"

/* A relation, as the other nodes have it. */
typedef struct CvgNamedRelation
{
	uint32		name;			/* hash key */
	Oid			relid;
} CvgNamedRelation;

/* Return the name of an object.  schema is NULL for one that is in none. */
extern uint32 cvg_claim_name(const char *schema, const char *object);

/* Return the name of the object that a thing is, or is part of. */
extern uint32 cvg_claim_name_of_thing(CvgThing thing);

/*
 * Return the name that a relation had before this transaction, or 0 if it had none that other nodes
 * know: it is new, temporary, an index or a sequence, or belongs to the server or to us.
 */
extern uint32 cvg_claim_name_of_relation(Oid relid);

/* Return a table of CvgNamedRelation for all relations that can be held.  Reads all of pg_class. */
extern HTAB *cvg_relations_by_claim_name(void);

/*
 * Return the relation that is held in place of this one: the root of a partition, or else itself.
 */
extern Oid	cvg_held_in_place_of(Oid relid);

#endif							/* CVG_TURNS_CLAIM_NAMES_H */
