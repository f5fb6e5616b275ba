/*-------------------------------------------------------------------------
 *
 * uses.h
 *	  Finding out which columns take their values from which sequences.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_USES_H
#define CVG_IDS_USES_H

#include "node/compat.h"

#include "access/attnum.h"
#include "nodes/pg_list.h"

/* A column that takes its values from a sequence, or just a sequence. */
typedef struct CvgSequenceUse
{
	Oid			sequence;
	Oid			relid;			/* InvalidOid if there is no column */
	AttrNumber	attnum;
	bool		certain;		/* false if this is a guess from names */
} CvgSequenceUse;

/*
 * Return the uses (CvgSequenceUse *) of the sequences to share for these tables (OIDs), in the
 * order of the sequences.  These include the sequences of no column, those in "shared" (OIDs), and
 * those whose increment is "offsets", since they have come from another node.  If "only" is valid,
 * other sequences are left out.  This reads whole catalogs.
 */
extern List *cvg_uses_in_database(List *tables, Oid only, List *shared, int offsets);

/*
 * Return the uses that the definitions of these tables show, in the order of the sequences.  If
 * "only" is valid, that sequence is always in the result, and no other.
 */
extern List *cvg_uses_of_tables(List *tables, Oid only);

/* Return the tables (OIDs) that own a sequence, or name it in a default. */
extern List *cvg_tables_of_sequence(Oid sequence);

/* What a schema holds, as far as that decides about its sequences of no column. */
typedef struct CvgSchemaContents
{
	bool		has_replicated_table;	/* if so, the other fields are not set */
	bool		has_local_table;
	bool		has_free_sequence;	/* one that is neither owned by a column nor shared */
} CvgSchemaContents;

/* Look at the relations in the schema of a relation, apart from that one. */
extern CvgSchemaContents cvg_schema_around(Oid relid);

#endif							/* CVG_IDS_USES_H */
