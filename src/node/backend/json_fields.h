/*-------------------------------------------------------------------------
 *
 * json_fields.h
 *	  Reading JSON that is passed around as text, such as the answers of other nodes.
 *
 * Each function raises the server's error if the text is no JSON.  NULL, and JSON of another kind
 * than is expected, count as empty, so calls can be nested like the operators -> and ->>.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_JSON_FIELDS_H
#define CVG_BACKEND_JSON_FIELDS_H

#include "node/compat.h"

/* Return the text of a jsonb value. */
extern char *cvg_json_text(Datum jsonb);

/* Return the value of a key in an object as text, like ->>; NULL if it is missing or null. */
extern char *cvg_json_get(const char *object, const char *key);

/* Raise the error that a key of another node's message is missing or invalid. */
pg_noreturn extern void cvg_json_report_invalid(const char *key);

/* Return what cvg_json_get() does, but raise that error in place of returning NULL. */
extern char *cvg_json_required(const char *object, const char *key);

/* Return the value of a key in an object as JSON, like ->; NULL if it is missing. */
extern char *cvg_json_part(const char *object, const char *key);

/* Does cvg_json_get() return this text? */
extern bool cvg_json_is(const char *object, const char *key, const char *text);

/* Return the keys of an object, as a list of C strings in the order of jsonb. */
extern List *cvg_json_keys(const char *object);

/* Return the elements of an array, as a list of JSON texts. */
extern List *cvg_json_elements(const char *array);

/* Return a JSON value as text: a string without its quotes, and NULL for null. */
extern char *cvg_json_unquote(const char *json);

#endif							/* CVG_BACKEND_JSON_FIELDS_H */
