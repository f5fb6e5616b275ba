/*-------------------------------------------------------------------------
 *
 * contains.c
 *	  Containment and key operators of the CRDT sets, maps and carts, and their GIN operator
 *	  classes.
 *
 * These test which elements a set has, and which keys a map or cart has.  A cart is a map from
 * articles to quantities.  CVG_PREDICATE and CVG_EXPRESSION (types.h) each define an SQL function.
 *
 * A GIN key is the bytes of an element or map key.  A long one is cut short and ends in a hash of
 * the whole, so that any value can be indexed; rows found by such a key are rechecked.
 *
 * A CvgSlice is a pointer and a length.  The second byte of a CRDT value is its type.  A map
 * remembers the keys that were removed; the others are *visible*.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/gin.h"
#include "access/stratnum.h"
#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "port/pg_bswap.h"

#include "core/crdt/cart.h"
#include "types/crdt_type.h"

/*
 * Return an iterator over the elements of a text array, sorted and without duplicates or nulls.
 * *has_null, unless it is NULL, says whether there were nulls.
 */
CvgSetIter
cvg_array_elements(ArrayType *array, bool *has_null)
{
	CvgSlice   *elements;
	Datum	   *values;
	bool	   *nulls;
	int			all;
	int			n = 0;

	deconstruct_array(array, TEXTOID, -1, false, TYPALIGN_INT, &values, &nulls, &all);
	elements = cvg_array_alloc(all, sizeof(CvgSlice));
	for (int i = 0; i < all; i++)
	{
		if (!nulls[i])
			elements[n++] = cvg_datum_slice(values[i]);
	}
	if (has_null != NULL)
		*has_null = n < all;
	return cvg_elements_iter(elements, cvg_slices_sort(elements, n));
}

/* Iterators over an argument that is a set or an array; and whether an array argument has nulls. */
#define SET_ARG(n)		cvg_set_iter(PG_GETARG_CVG_SLICE(n))
#define ARRAY_ARG(n)	cvg_array_elements(PG_GETARG_ARRAYTYPE_P(n), NULL)
#define HAS_NULLS(n)	array_contains_nulls(PG_GETARG_ARRAYTYPE_P(n))

/* --- sets ---------------------------------------------------------------- */

/* Does the set have this element? */
CVG_PREDICATE(set_has, cvg_set_has(PG_GETARG_CVG_SLICE(0), PG_GETARG_CVG_SLICE(1)));

/*
 * Containment of sets and arrays, on either side.  As with arrays, a null is
 * contained in nothing and has nothing in common with anything.
 */
CVG_PREDICATE(set_contains, cvg_set_covers(SET_ARG(0), SET_ARG(1)));
CVG_PREDICATE(set_contained, cvg_set_covers(SET_ARG(1), SET_ARG(0)));
CVG_PREDICATE(set_overlaps, cvg_set_overlaps(SET_ARG(0), SET_ARG(1)));
CVG_PREDICATE(set_contains_array, !HAS_NULLS(1) && cvg_set_covers(SET_ARG(0), ARRAY_ARG(1)));
CVG_PREDICATE(array_contained_set, !HAS_NULLS(0) && cvg_set_covers(SET_ARG(1), ARRAY_ARG(0)));
CVG_PREDICATE(set_contained_array, cvg_set_covers(ARRAY_ARG(1), SET_ARG(0)));
CVG_PREDICATE(array_contains_set, cvg_set_covers(ARRAY_ARG(0), SET_ARG(1)));
CVG_PREDICATE(set_overlaps_array, cvg_set_overlaps(SET_ARG(0), ARRAY_ARG(1)));
CVG_PREDICATE(array_overlaps_set, cvg_set_overlaps(SET_ARG(1), ARRAY_ARG(0)));

/* --- maps and carts ------------------------------------------------------ */

/* Return an iterator over the visible keys of a map, or the articles in a cart, in order. */
CvgSetIter
cvg_map_keys(CvgSlice map)
{
	CvgReader	r = cvg_map_begin(map);
	CvgMapEntry e;
	CvgSlice   *keys = NULL;
	int64		quantity;
	int			n = 0;
	int			max = 0;

	while (map.data[1] == CVG_CRDT_CART ? cvg_cart_next(&r, &e.key, &quantity) :
										  cvg_map_next_visible(&r, &e))
		*CVG_PUSH(keys, n, max) = e.key;
	return cvg_elements_iter(keys, n);
}

/* Does a map have this key, or a cart a positive quantity of this article? */
static bool
has_key(CvgSlice map, CvgSlice key)
{
	CvgMapEntry e;

	if (map.data[1] == CVG_CRDT_CART)
		return cvg_cart_quantity(map, key) > 0;
	return cvg_map_find(map, &key, 1, NULL, &e);
}

/* Does the map or cart have this key? */
CVG_PREDICATE(map_has, has_key(PG_GETARG_CVG_SLICE(0), PG_GETARG_CVG_SLICE(1)));

/* Does the map have all of the keys, or any?  As with jsonb, nulls are ignored. */
CVG_PREDICATE(map_has_any, cvg_set_overlaps(cvg_map_keys(PG_GETARG_CVG_SLICE(0)), ARRAY_ARG(1)));
CVG_PREDICATE(map_has_all, cvg_set_covers(cvg_map_keys(PG_GETARG_CVG_SLICE(0)), ARRAY_ARG(1)));

/* --- GIN ----------------------------------------------------------------- */

/* The strategy numbers for sets. */
#define CONTAINS			1
#define CONTAINS_ARRAY		2
#define OVERLAPS			3
#define OVERLAPS_ARRAY		4
#define HAS					5

/* Those for maps and carts.  Any other number means "has all". */
#define MAP_HAS				1
#define MAP_HAS_ANY			2

/* A key of this length stands for a longer text. */
#define LONG_KEY_BYTES		120

/* Return the GIN key for an element or map key, as a palloc'ed varlena. */
static Datum
gin_key(CvgSlice element)
{
	struct varlena *key;
	uint64		hash;

	if (element.len < LONG_KEY_BYTES)
		return cvg_varlena_copy(element);
	key = palloc(VARHDRSZ + LONG_KEY_BYTES);
	SET_VARSIZE(key, VARHDRSZ + LONG_KEY_BYTES);
	memcpy(VARDATA(key), element.data, LONG_KEY_BYTES - sizeof(hash));
	hash = DatumGetUInt64(hash_any_extended(element.data, (int) element.len, 0));
	hash = pg_hton64(hash);
	memcpy(VARDATA(key) + LONG_KEY_BYTES - sizeof(hash), &hash, sizeof(hash));
	return PointerGetDatum(key);
}

/*
 * Return the GIN keys for the texts of an iterator, and store their number through argument 1.
 * That is the result of an extractValue or extractQuery function.
 */
static Datum
gin_keys(FunctionCallInfo fcinfo, CvgSetIter it)
{
	int32	   *nkeys = (int32 *) PG_GETARG_POINTER(1);
	Datum	   *keys = NULL;
	int			max = 0;
	CvgSlice	element;

	for (*nkeys = 0; cvg_set_next(&it, &element);)
		*CVG_PUSH(keys, *nkeys, max) = gin_key(element);
	PG_RETURN_POINTER(keys);
}

/*
 * Return the result of an extractQuery function, for a query that wants "all" or any of some texts.
 * Every value contains all of no texts, so that query scans the whole index.
 */
static Datum
gin_query(FunctionCallInfo fcinfo, CvgSetIter it, bool all)
{
	Datum		keys = gin_keys(fcinfo, it);

	if (all && *(int32 *) PG_GETARG_POINTER(1) == 0)
		*(int32 *) PG_GETARG_POINTER(6) = GIN_SEARCH_MODE_ALL;
	return keys;
}

/* The extractValue functions of the two operator classes. */
CVG_EXPRESSION(set_gin_extract_value, gin_keys(fcinfo, SET_ARG(0)));
CVG_EXPRESSION(map_gin_extract_value, gin_keys(fcinfo, cvg_map_keys(PG_GETARG_CVG_SLICE(0))));

/* Return the GIN keys of a query on sets (extractQuery). */
CVG_FUNCTION(set_gin_extract_query)
{
	StrategyNumber strategy = PG_GETARG_UINT16(2);
	CvgSlice	element;

	switch (strategy)
	{
		case CONTAINS:
		case OVERLAPS:
			return gin_query(fcinfo, SET_ARG(0), strategy == CONTAINS);
		case CONTAINS_ARRAY:
			/* no set contains a null */
			return HAS_NULLS(0) ? gin_keys(fcinfo, cvg_elements_iter(NULL, 0)) :
								  gin_query(fcinfo, ARRAY_ARG(0), true);
		case OVERLAPS_ARRAY:
			return gin_keys(fcinfo, ARRAY_ARG(0));
		case HAS:
			element = PG_GETARG_CVG_SLICE(0);
			return gin_keys(fcinfo, cvg_elements_iter(&element, 1));
		default:
			elog(ERROR, "unrecognized strategy number: %d", strategy);
	}
}

/* Return the GIN keys of a query on maps or carts (extractQuery). */
CVG_FUNCTION(map_gin_extract_query)
{
	StrategyNumber strategy = PG_GETARG_UINT16(2);
	CvgSlice	key;

	if (strategy != MAP_HAS)
		return gin_query(fcinfo, ARRAY_ARG(0), strategy != MAP_HAS_ANY);
	key = PG_GETARG_CVG_SLICE(0);
	return gin_keys(fcinfo, cvg_elements_iter(&key, 1));
}

/*
 * Does an indexed value have "all" of the query's keys, or any?  Returns GIN_MAYBE if the row must
 * be rechecked.
 *
 * This serves consistent and triConsistent functions alike.  The former get an array of bool, whose
 * values equal GIN_FALSE and GIN_TRUE.
 */
static GinTernaryValue
gin_answer(FunctionCallInfo fcinfo, bool all, const Datum *keys)
{
	const GinTernaryValue *check = (GinTernaryValue *) PG_GETARG_POINTER(0);
	GinTernaryValue answer = all ? GIN_TRUE : GIN_FALSE;

	for (int32 i = 0; i < PG_GETARG_INT32(3); i++)
	{
		GinTernaryValue has = check[i];

		/* a shortened key may belong to another text with the same hash */
		if (has == GIN_TRUE && VARSIZE_ANY_EXHDR(DatumGetPointer(keys[i])) == LONG_KEY_BYTES)
			has = GIN_MAYBE;
		if (has == (all ? GIN_FALSE : GIN_TRUE))
			return has;
		if (has == GIN_MAYBE)
			answer = GIN_MAYBE;
	}
	return answer;
}

/*
 * Do the work of a consistent function: return whether the value may match, and set its recheck
 * flag.
 */
static Datum
gin_consistent(FunctionCallInfo fcinfo, bool all)
{
	GinTernaryValue answer = gin_answer(fcinfo, all, (Datum *) PG_GETARG_POINTER(6));

	*(bool *) PG_GETARG_POINTER(5) = answer == GIN_MAYBE;
	PG_RETURN_BOOL(answer != GIN_FALSE);
}

/* Do the work of a triConsistent function: return whether the value matches, or GIN_MAYBE. */
static Datum
gin_triconsistent(FunctionCallInfo fcinfo, bool all)
{
	PG_RETURN_GIN_TERNARY_VALUE(gin_answer(fcinfo, all, (Datum *) PG_GETARG_POINTER(5)));
}

/* Must a set have all keys of a query with this strategy, and not just one? */
static bool
set_needs_all(StrategyNumber strategy)
{
	return strategy != OVERLAPS && strategy != OVERLAPS_ARRAY;
}

CVG_EXPRESSION(set_gin_consistent, gin_consistent(fcinfo, set_needs_all(PG_GETARG_UINT16(1))));
CVG_EXPRESSION(map_gin_consistent, gin_consistent(fcinfo, PG_GETARG_UINT16(1) != MAP_HAS_ANY));
CVG_EXPRESSION(set_gin_triconsistent,
			   gin_triconsistent(fcinfo, set_needs_all(PG_GETARG_UINT16(1))));
CVG_EXPRESSION(map_gin_triconsistent,
			   gin_triconsistent(fcinfo, PG_GETARG_UINT16(1) != MAP_HAS_ANY));
