-- Lets a router be partitioned by a column of {type}; {family}: the types that compare with it.
CREATE FUNCTION converge_internal.route_key(key {type}, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key({type}, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_{type}_ops FOR TYPE {type} USING hash {family} AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key({type}, int8);
COMMENT ON OPERATOR CLASS converge.shard_{type}_ops USING hash IS
    'internal: partitions a router by shard';
