/*-------------------------------------------------------------------------
 *
 * strategy_name.c
 *	  Strategies by name.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/pg_type.h"
#include "table/strategy_name.h"
#include "utils/lsyscache.h"

/* A name that ends in a colon is followed by the name of a function. */
static const char *const strategy_names[] = {
	[CVG_STRATEGY_LWW] = "lww",
	[CVG_STRATEGY_COUNTER] = "counter",
	[CVG_STRATEGY_MAX] = "max",
	[CVG_STRATEGY_MIN] = "min",
	[CVG_STRATEGY_UNION] = "union",
	[CVG_STRATEGY_JSONB_MERGE] = "jsonb_merge",
	[CVG_STRATEGY_FUNCTION] = "function:",
	[CVG_STRATEGY_ROW_FUNCTION] = "row_function:",
	[CVG_STRATEGY_SIBLINGS] = "siblings"
};

/* Fill in the strategy that a text names, if there is one. */
static bool
parse_strategy(const char *text, CvgStrategy *s)
{
	for (int kind = 0; kind < lengthof(strategy_names); kind++)
	{
		size_t		len = strlen(strategy_names[kind]);
		bool		function = strategy_names[kind][len - 1] == ':';

		if (strncmp(text, strategy_names[kind], len) != 0 || (!function && text[len] != '\0'))
			continue;
		*s = (CvgStrategy) {kind, function ? text + len : NULL};
		return true;
	}
	return false;
}

bool
cvg_strategy_is_name(const char *text)
{
	return parse_strategy(text, &(CvgStrategy) {0});
}

bool
cvg_is_countable(Oid type)
{
	return type == INT2OID || type == INT4OID || type == INT8OID ||
		type == NUMERICOID || type == FLOAT8OID;
}

CvgStrategy *
cvg_strategy_known(CvgSlice text, Oid type, MemoryContext mcxt)
{
	CvgStrategy *s = MemoryContextAllocZero(mcxt, sizeof(CvgStrategy));
	char	   *name = MemoryContextAllocZero(mcxt, text.len + 1);

	(void) parse_strategy(memcpy(name, text.data, text.len), s);
	if ((s->kind == CVG_STRATEGY_COUNTER && !cvg_is_countable(type)) ||
		(s->kind == CVG_STRATEGY_JSONB_MERGE && type != JSONBOID) ||
		(s->kind == CVG_STRATEGY_UNION && !OidIsValid(get_element_type(type))))
		s->kind = CVG_STRATEGY_LWW;
	return s;
}
