/*-------------------------------------------------------------------------
 *
 * json_object.h
 *	  Building a jsonb object from values of any type, like jsonb_build_object().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_JSON_OBJECT_H
#define CVG_CATALOG_JSON_OBJECT_H

#include "compat.h"

#include "catalog/pg_attribute.h"
#include "nodes/pg_list.h"

/* Append a member: a column's value, or a string (NULL for null). */
extern List *cvg_json_add(List *members, Form_pg_attribute att, Datum value, bool isnull);
extern List *cvg_json_add_text(List *members, const char *name, const char *value);

/* Runs the types' casts to json: call as the table's owner. */
extern Datum cvg_json_object(List *members);

#endif							/* CVG_CATALOG_JSON_OBJECT_H */
