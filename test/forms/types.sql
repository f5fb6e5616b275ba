-- CREATE, ALTER and DROP TYPE.

-- form: CREATE TYPE
CREATE TYPE nothing AS ();
CREATE TYPE pair AS (n int, word text COLLATE "C");
CREATE TYPE never AS ENUM ();
CREATE TYPE size AS ENUM ('s', 'x l', 'now');
CREATE TYPE floatrange AS RANGE (SUBTYPE = float8, SUBTYPE_DIFF = float8mi);
CREATE TYPE words AS RANGE (SUBTYPE = text, SUBTYPE_OPCLASS = text_pattern_ops, COLLATION = "C", MULTIRANGE_TYPE_NAME = shelves);
CREATE TABLE t (id int PRIMARY KEY, a pair, b size, c floatmultirange, d shelves);
INSERT INTO t VALUES (1, (1, 'x'), 'x l', '{[1,2)}', '{[a,b)}');

-- form: a type with the name of an array type
-- given: mood
CREATE TYPE _mood AS ENUM ('hidden');
INSERT INTO diary VALUES (2, 'calm', '{calm}');

-- form: shell and base types
-- as: superuser
CREATE TYPE code;
CREATE FUNCTION code_in(cstring) RETURNS code LANGUAGE internal IMMUTABLE STRICT AS 'textin';
CREATE FUNCTION code_out(code) RETURNS cstring LANGUAGE internal IMMUTABLE STRICT AS 'textout';
CREATE TYPE code (INPUT = code_in, OUTPUT = code_out, INTERNALLENGTH = VARIABLE, ALIGNMENT = int4, STORAGE = extended,
    CATEGORY = 'S', PREFERRED = false, DEFAULT = 'x', DELIMITER = ';', COLLATABLE = true);
ALTER TYPE code SET (STORAGE = main);

-- form: OWNER TO, RENAME TO and SET SCHEMA
-- given: mood pair pairs may_own
ALTER TYPE pair OWNER TO @role;
ALTER TYPE mood OWNER TO @role;
ALTER TYPE mood OWNER TO SESSION_USER;
ALTER TYPE mood RENAME TO temper;
ALTER TYPE pair SET SCHEMA @other;
-- elsewhere:
INSERT INTO diary VALUES (2, 'calm', '{calm}');

-- form: attributes
-- given: pair pairs
ALTER TYPE pair ADD ATTRIBUTE more text COLLATE "C" RESTRICT, DROP ATTRIBUTE IF EXISTS missing, DROP ATTRIBUTE id CASCADE;
ALTER TYPE pair RENAME ATTRIBUTE label TO word CASCADE;
-- elsewhere:
INSERT INTO pairs VALUES (2, ('eight', 'x'));

-- form: ALTER ATTRIBUTE
-- given: pair
ALTER TYPE pair ALTER ATTRIBUTE id SET DATA TYPE bigint RESTRICT, ALTER ATTRIBUTE label TYPE varchar(9) COLLATE "C" CASCADE;

-- form: labels
-- given: mood
ALTER TYPE mood ADD VALUE 'glad';
ALTER TYPE mood ADD VALUE IF NOT EXISTS 'calm';
ALTER TYPE mood ADD VALUE 'grim' BEFORE 'sad';
ALTER TYPE mood ADD VALUE IF NOT EXISTS 'low' AFTER 'sad';
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue';
INSERT INTO diary VALUES (2, 'glad', '{grim,blue}');
-- elsewhere:
UPDATE diary SET moods = moods || 'low'::mood;

-- form: DROP TYPE
-- given: mood pair
DROP TYPE IF EXISTS missing, pair RESTRICT;
DROP TYPE mood CASCADE;
