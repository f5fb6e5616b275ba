/*-------------------------------------------------------------------------
 *
 * object_names.h
 *	  The names by which records of migrations refer to schema objects and their parts.
 *
 * A CvgThing names a schema object, or a part of one, in two strings.  The object is named by its
 * kind and its identity, as in "table public.item".  Columns, constraints, triggers, rules and
 * policies are parts of their relation, as in "column price"; the part is "" for a whole object.
 *
 * Results are allocated in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_OBJECT_NAMES_H
#define CVG_SCHEMA_NOTES_OBJECT_NAMES_H

#include "node/compat.h"

#include "catalog/objectaddress.h"
#include "core/schema/migrations.h"

/*
 * Set *thing to the names of a catalog object.  An array type or row type gets the name of its
 * element type or relation.  Returns false if the object is gone, or is neither a user's schema nor
 * in one.
 */
extern bool cvg_thing_of(const ObjectAddress *address, CvgThing *thing);

/* Return the name of a part, such as "column price", from its kind and its unquoted name. */
extern char *cvg_thing_part(const char *kind, const char *name);

/* Do two things have the same names? */
extern bool cvg_things_equal(CvgThing a, CvgThing b);

/* Is the thing a table, or a column of a table? */
extern bool cvg_thing_has_values(CvgThing thing);

/* Return the table that now has the name of the thing's object, or InvalidOid. */
extern Oid	cvg_thing_table(CvgThing thing);

/* Return the schema of a table or index, which may be gone; InvalidOid for other things. */
extern Oid	cvg_thing_schema(CvgThing thing);

/* Return the unquoted name of a column, or NULL if the thing is no column. */
extern char *cvg_thing_column(CvgThing thing);

/*
 * Return the number of a table or column among those that have had its name (core/schema/tables.h,
 * columns.h).  Returns 0 for other things, and unless the table is replicated.
 */
extern int	cvg_thing_number(CvgThing thing);

/* Return a description for messages, such as "column price of table public.item". */
extern char *cvg_thing_describe(CvgThing thing);

/* Return the SQL command that drops a thing if it exists. */
extern char *cvg_thing_drop_text(CvgThing thing, bool cascade);

/*
 * Return the SQL commands (char *) that rename one thing to another.  If the parts differ, the part
 * of from.object is renamed.  Otherwise the object is moved to another schema, renamed, or both.
 */
extern List *cvg_thing_rename_texts(CvgThing from, CvgThing to);

#endif							/* CVG_SCHEMA_NOTES_OBJECT_NAMES_H */
