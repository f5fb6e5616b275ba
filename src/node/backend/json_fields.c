/*-------------------------------------------------------------------------
 *
 * json_fields.c
 *	  Reading JSON that is passed around as text; see json_fields.h.
 *
 * Parsing takes several times the size of the text, and the description of a group can have
 * megabytes.  So each call parses in a memory context of its own.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/json_fields.h"
#include "utils/fmgrprotos.h"

/* A parsed text. */
typedef struct Parsed
{
	MemoryContext mcxt;			/* has "root"; the caller deletes it */
	JsonbContainer *root;
} Parsed;

/* Parse a text, or JSON's null for NULL. */
static Parsed
parse(const char *json)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge JSON",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext caller = MemoryContextSwitchTo(mcxt);
	Datum		jsonb = DirectFunctionCall1(jsonb_in,
											CStringGetDatum(json != NULL ? json : "null"));
	Parsed		parsed = {mcxt, &DatumGetJsonbP(jsonb)->root};

	MemoryContextSwitchTo(caller);
	return parsed;
}

/* Return a part of a parsed text as JSON, or with "unquote" as cvg_json_unquote() would. */
static char *
print_value(const Parsed *parsed, JsonbValue *value, bool unquote)
{
	MemoryContext caller;
	Jsonb	   *jsonb;
	char	   *json;

	if (unquote && value->type == jbvNull)
		return NULL;
	if (unquote && value->type == jbvString)
		return pnstrdup(value->val.string.val, value->val.string.len);
	caller = MemoryContextSwitchTo(parsed->mcxt);
	jsonb = JsonbValueToJsonb(value);
	json = JsonbToCString(NULL, &jsonb->root, VARSIZE(jsonb));
	MemoryContextSwitchTo(caller);
	return pstrdup(json);
}

/* Return the value of a key as print_value() does, or NULL if it is missing. */
static char *
find_key(const char *object, const char *key, bool unquote)
{
	Parsed		parsed = parse(object);
	JsonbValue	value;
	char	   *text = NULL;

	if (JsonContainerIsObject(parsed.root) &&
		getKeyJsonValueFromContainer(parsed.root, key, (int) strlen(key), &value) != NULL)
		text = print_value(&parsed, &value, unquote);
	MemoryContextDelete(parsed.mcxt);
	return text;
}

/* Return the keys of an object (WJB_KEY), or the elements of an array (WJB_ELEM). */
static List *
list_tokens(const char *json, JsonbIteratorToken wanted)
{
	Parsed		parsed = parse(json);
	JsonbIterator *it = JsonbIteratorInit(parsed.root);
	JsonbIteratorToken token;
	JsonbValue	value;
	List	   *texts = NIL;

	while ((token = JsonbIteratorNext(&it, &value, true)) != WJB_DONE)
	{
		/* jsonb keeps a scalar as an array of one element */
		if (token == wanted && !JsonContainerIsScalar(parsed.root))
			texts = lappend(texts, print_value(&parsed, &value, token == WJB_KEY));
	}
	MemoryContextDelete(parsed.mcxt);
	return texts;
}

char *
cvg_json_text(Datum jsonb)
{
	return DatumGetCString(DirectFunctionCall1(jsonb_out, jsonb));
}

char *
cvg_json_get(const char *object, const char *key)
{
	return find_key(object, key, true);
}

char *
cvg_json_part(const char *object, const char *key)
{
	return find_key(object, key, false);
}

void
cvg_json_report_invalid(const char *key)
{
	ereport(ERROR,
			(errcode(ERRCODE_PROTOCOL_VIOLATION), errmsg("invalid message from another node"),
			 errdetail("Key \"%s\" is missing or invalid.", key)));
}

char *
cvg_json_required(const char *object, const char *key)
{
	char	   *value = cvg_json_get(object, key);

	if (value == NULL)
		cvg_json_report_invalid(key);
	return value;
}

bool
cvg_json_is(const char *object, const char *key, const char *text)
{
	char	   *value = cvg_json_get(object, key);

	return value != NULL && strcmp(value, text) == 0;
}

List *
cvg_json_keys(const char *object)
{
	return list_tokens(object, WJB_KEY);
}

List *
cvg_json_elements(const char *array)
{
	return list_tokens(array, WJB_ELEM);
}

char *
cvg_json_unquote(const char *json)
{
	Parsed		parsed = parse(json);
	JsonbValue	value;
	char	   *text = JsonbExtractScalar(parsed.root, &value) ?
		print_value(&parsed, &value, true) :
		pstrdup(json);

	MemoryContextDelete(parsed.mcxt);
	return text;
}
