/*-------------------------------------------------------------------------
 *
 * dumped_names.h
 *	  Finding the object of this database that a statement of a dump names.
 *
 * All functions take a raw parse tree, and need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMPED_NAMES_H
#define CVG_SETUP_DUMPED_NAMES_H

#include "node/compat.h"

#include "catalog/objectaddress.h"

/* The object that a statement is about.  For an index, column or the like, that is its table. */
typedef struct CvgSubject
{
	bool		is_known;		/* false for SET, and for rare kinds of statements */
	bool		is_created;		/* by this statement */
	const char *schema;			/* that it is created in, or NULL */
	ObjectAddress address;		/* its objectId is InvalidOid if it does not exist */
} CvgSubject;

/* Return the object that a statement creates.  is_known is false if it creates no whole object. */
extern CvgSubject cvg_created_subject(Node *stmt);

/* Return the object that a statement creates or changes. */
extern CvgSubject cvg_dumped_subject(Node *stmt);

/* Return the name of the relation that a statement creates, or NULL. */
extern RangeVar *cvg_created_relation(Node *stmt);

/*
 * If a statement attaches a partition to a table, or gives it a sequence, return the name of that
 * part, and set *table.  Otherwise return NULL.
 */
extern RangeVar *cvg_attached_relation(Node *stmt, RangeVar **table);

#endif							/* CVG_SETUP_DUMPED_NAMES_H */
