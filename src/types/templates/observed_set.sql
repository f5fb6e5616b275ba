-- Sets in which what is removed is what was seen.

CREATE FUNCTION converge.{type}(text[]) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(text[]) IS
	'a new set with these elements, added by this node';

CREATE FUNCTION converge.reset(set converge.{type}) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'set_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.{type}) IS
	'empty the set; concurrent additions on other nodes are kept';

CREATE CAST (text[] AS converge.{type})
	WITH FUNCTION converge.{type}(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.{type}) IS
	'a new set with these elements, added by this node';
