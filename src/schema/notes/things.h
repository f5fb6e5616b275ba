/*-------------------------------------------------------------------------
 *
 * things.h
 *	  The names that records of migrations have for objects and their parts.
 *
 * An object is named by its kind and its identity, as in "table public.item".  Columns,
 * constraints, triggers, rules and policies are parts of their relation, as in "column price".
 * Results are allocated in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_THINGS_H
#define CVG_SCHEMA_NOTES_THINGS_H

#include "node/compat.h"

#include "catalog/objectaddress.h"
#include "core/schema/migrations.h"

/*
 * False for what comes with another object, such as an array type, or is not in a schema of users.
 */
extern bool cvg_thing_of(const ObjectAddress *address, CvgThing *thing);

/* A part of some kind, such as "column". */
extern char *cvg_thing_part(const char *kind, const char *name);

extern bool cvg_things_equal(CvgThing a, CvgThing b);

/* Is it a table or one of its columns? */
extern bool cvg_thing_has_values(CvgThing thing);

/* The table that has the name of the thing's object now, or InvalidOid. */
extern Oid	cvg_thing_table(CvgThing thing);

/* The name of a column; NULL for other things. */
extern char *cvg_thing_column(CvgThing thing);

/* Which table or column of its name it is (core/schema/columns.h); 0 unless it is replicated. */
extern int	cvg_thing_number(CvgThing thing);

/* For messages. */
extern char *cvg_thing_describe(CvgThing thing);

/* The command that drops it, if it exists. */
extern char *cvg_thing_drop_text(CvgThing thing, bool cascade);

/* The commands (char *) that give an object, or else a part of one object, another name. */
extern List *cvg_thing_rename_texts(CvgThing from, CvgThing to);

#endif							/* CVG_SCHEMA_NOTES_THINGS_H */
