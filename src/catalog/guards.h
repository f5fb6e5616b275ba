/*-------------------------------------------------------------------------
 *
 * guards.h
 *	  converge.guards: the unique indexes that a majority guards.
 *
 * This is an ordinary replicated table.  It names tables as cvg_table_name() does.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_GUARDS_H
#define CVG_CATALOG_GUARDS_H

#include "compat.h"

#include "nodes/pg_list.h"

typedef struct CvgGuardRow
{
	char	   *table;
	char	   *index;
	char	   *definition;		/* in the form of table/guarded.h */
} CvgGuardRow;

/* Is any index guarded? */
extern bool cvg_guards_exist(void);

/* The guards of a table, or all if it is NULL; palloc'ed. */
extern List *cvg_guard_rows(const char *table);

/*
 * Find the guard of an index by its optionally qualified name; false if there is none.  *relid is set to
 * its table, or InvalidOid if that was dropped.
 */
extern bool cvg_guard_find(const char *index, CvgGuardRow *row, Oid *relid);

/* Both changes are replicated.  Call cvg_guard_add() as the superuser, with SPI connected. */
extern void cvg_guard_add(const char *table, const char *index, const char *definition);
extern void cvg_guard_remove(const CvgGuardRow *row);

/* The table's OID, invalidated when guards change; InvalidOid before ALTER EXTENSION UPDATE. */
extern Oid	cvg_guards_oid(void);

#endif							/* CVG_CATALOG_GUARDS_H */
