/*
 * Type converge.cart: a shopping cart.
 */

@crdt type=cart what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.cart IS
	'shopping cart, as in {"apple": 3 {london 3@770000000000001} at [london@770000000000001]}';

@keys type=cart

-- Updates

CREATE FUNCTION converge.cart(jsonb) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.cart(jsonb) IS
	'new cart with these quantities, added by this node';

CREATE FUNCTION converge.assign(cart converge.cart, value jsonb) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_assign' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.assign(converge.cart, jsonb) IS
	'update the cart to these quantities';

CREATE FUNCTION converge.add(cart converge.cart, sku text, n bigint DEFAULT 1) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.cart, text, bigint) IS
	'increase the quantity of an article';

CREATE FUNCTION converge.remove(cart converge.cart, sku text) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_remove_all' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.cart, text) IS
	'remove an article; concurrent additions on other nodes are kept';

CREATE FUNCTION converge.remove(cart converge.cart, sku text, n bigint) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.cart, text, bigint) IS
	'decrease the quantity of an article, removing it at zero';

CREATE FUNCTION converge.reset(cart converge.cart) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.cart) IS
	'empty the cart; concurrent changes on other nodes are kept';

-- Reads

CREATE FUNCTION converge.value(cart converge.cart) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'cart_to_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.cart) IS
	'quantities as a JSON object';

CREATE FUNCTION converge.quantity(cart converge.cart, sku text) RETURNS bigint
	AS 'MODULE_PATHNAME', 'cart_quantity' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.quantity(converge.cart, text) IS
	'quantity of an article, 0 if it is not in the cart';

CREATE FUNCTION converge.items(cart converge.cart, OUT sku text, OUT quantity bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'cart_items' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.items(converge.cart) IS
	'articles and quantities, in byte order of the articles';

CREATE CAST (converge.cart AS jsonb)
	WITH FUNCTION converge.value(converge.cart) AS ASSIGNMENT;
COMMENT ON CAST (converge.cart AS jsonb) IS
	'quantities as a JSON object';

CREATE CAST (jsonb AS converge.cart)
	WITH FUNCTION converge.cart(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.cart) IS
	'new cart with these quantities, added by this node';

-- Keys

CREATE OPERATOR converge.? (
	FUNCTION = converge.cart_has,
	LEFTARG = converge.cart,
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.cart, text) IS
	'does the cart have this article?';

CREATE OPERATOR converge.?| (
	FUNCTION = converge.cart_has_any,
	LEFTARG = converge.cart,
	RIGHTARG = text[],
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.?| (converge.cart, text[]) IS
	'does the cart have any of these articles?';

CREATE OPERATOR converge.?& (
	FUNCTION = converge.cart_has_all,
	LEFTARG = converge.cart,
	RIGHTARG = text[],
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.?& (converge.cart, text[]) IS
	'does the cart have all of these articles?';

-- Index

CREATE OPERATOR CLASS converge.cart_gin_ops DEFAULT FOR TYPE converge.cart USING gin AS
	OPERATOR 1 converge.? (converge.cart, text),
	OPERATOR 2 converge.?| (converge.cart, text[]),
	OPERATOR 3 converge.?& (converge.cart, text[]),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.cart_gin_extract_value(converge.cart, internal),
	FUNCTION 3 converge.cart_gin_extract_query(converge.cart, internal, int2, internal, internal, internal, internal),
	FUNCTION 4 converge.cart_gin_consistent(internal, int2, converge.cart, int4, internal, internal, internal, internal),
	FUNCTION 6 converge.cart_gin_triconsistent(internal, int2, converge.cart, int4, internal, internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.cart_gin_ops USING gin IS
	'articles, for the operators ?, ?| and ?&';
COMMENT ON OPERATOR FAMILY converge.cart_gin_ops USING gin IS
	'articles, for the operators ?, ?| and ?&';

-- Comparison with plain values

@equal_to_plain comparison=comparison type=cart c=crdt plain=jsonb p=jsonb how=", compared by value"

@everywhere type=cart name=has op=? left=converge.cart right=anycompatiblenonarray returns=boolean in="IMMUTABLE PARALLEL SAFE" as="SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text"

-- Further casts

@cast_from_text_of type=cart p=json

@concat type=cart plain=jsonb
