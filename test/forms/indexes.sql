-- CREATE, ALTER and DROP INDEX, REINDEX, CLUSTER and statistics objects.

-- form: CREATE INDEX
-- given: item by_name
CREATE INDEX ON item (price DESC NULLS LAST, name COLLATE "C" text_pattern_ops ASC NULLS FIRST);
CREATE UNIQUE INDEX one ON ONLY item USING btree ((lower(name))) INCLUDE (price) NULLS NOT DISTINCT
    WITH (fillfactor = 70) TABLESPACE roomy WHERE price > 1;
CREATE INDEX IF NOT EXISTS by_name ON item (price);
CREATE INDEX IF NOT EXISTS rough ON item USING brin (price int4_minmax_multi_ops (values_per_range = 16));
CREATE INDEX ON item USING hash (name);

-- form: CREATE INDEX CONCURRENTLY
-- given: item by_name
CREATE INDEX CONCURRENTLY ON item (price);
CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS one ON item (name) NULLS DISTINCT;
CREATE INDEX CONCURRENTLY IF NOT EXISTS by_name ON item (price);

-- form: a predicate that depends on the time
-- given: moment
CREATE TABLE rest PARTITION OF moment DEFAULT;
CREATE INDEX ON moment (id) WHERE at > 'now';
CREATE INDEX CONCURRENTLY ON rest (at) WHERE at > 'now';

-- form: a second try after CONCURRENTLY has failed
-- given: item
-- errors: 1
UPDATE item SET name = 'tea';
CREATE UNIQUE INDEX CONCURRENTLY ON item (name);
DELETE FROM item WHERE id = 2;
CREATE UNIQUE INDEX CONCURRENTLY ON item (name);

-- form: REINDEX of invalid indexes
-- given: item
-- errors: 3
UPDATE item SET name = 'tea';
CREATE UNIQUE INDEX CONCURRENTLY a ON item (name);
CREATE UNIQUE INDEX CONCURRENTLY b ON item (upper(name));
CREATE UNIQUE INDEX CONCURRENTLY c ON item (lower(name));
DELETE FROM item WHERE id = 2;
REINDEX INDEX a;
REINDEX INDEX CONCURRENTLY b;
REINDEX SCHEMA @this;

-- form: other commands that make an index valid
-- given: item computed log
-- errors: 3
CREATE INDEX CONCURRENTLY a ON item ((1 / (price - 3)));
CREATE INDEX CONCURRENTLY b ON computed ((1 / (id - 1)));
CREATE INDEX CONCURRENTLY c ON log ((1 / (id - 1)));
DELETE FROM item WHERE id = 1;
DELETE FROM log WHERE id = 1;
ALTER TABLE item ALTER price TYPE bigint;
TRUNCATE computed;
ALTER TABLE log SET ACCESS METHOD heap2;

-- form: REINDEX
-- given: item by_name event
REINDEX (VERBOSE false) INDEX item_pkey;
REINDEX (CONCURRENTLY true) TABLE item;
REINDEX TABLE CONCURRENTLY event;
DROP INDEX by_name;
-- elsewhere:
UPDATE item SET price = 8;

-- form: REINDEX to another tablespace
-- given: item by_name
REINDEX (TABLESPACE roomy) INDEX by_name;

-- form: CLUSTER and VACUUM FULL
-- given: item by_name log
CLUSTER item USING by_name;
CLUSTER item;
VACUUM FULL log;
-- elsewhere:
UPDATE log SET said = 'b';

-- form: ALTER INDEX
-- given: item by_name
CREATE INDEX lower_name ON item (lower(name));
ALTER INDEX IF EXISTS by_name RENAME TO named;
ALTER INDEX named SET (fillfactor = 70, deduplicate_items = off);
ALTER INDEX IF EXISTS named RESET (deduplicate_items);
ALTER INDEX lower_name ALTER COLUMN 1 SET STATISTICS 50;
ALTER INDEX item_pkey RENAME TO known;

-- form: DEPENDS ON EXTENSION
-- given: item by_name
ALTER INDEX by_name DEPENDS ON EXTENSION plpgsql;
ALTER INDEX item_pkey DEPENDS ON EXTENSION plpgsql;
ALTER INDEX item_pkey NO DEPENDS ON EXTENSION plpgsql;

-- form: SET TABLESPACE
-- given: item by_name may_own
ALTER INDEX by_name SET TABLESPACE roomy;
ALTER TABLE item OWNER TO @role;
ALTER INDEX ALL IN TABLESPACE pg_default OWNED BY @role SET TABLESPACE roomy;

-- form: DROP INDEX
-- given: item by_name total
DROP INDEX IF EXISTS missing, by_name RESTRICT;
DROP INDEX total_name CASCADE;

-- form: DROP INDEX CONCURRENTLY
-- given: item by_name total
DROP INDEX CONCURRENTLY by_name;
DROP INDEX CONCURRENTLY IF EXISTS total_name;
DROP INDEX CONCURRENTLY IF EXISTS missing;

-- form: statistics
-- given: item
CREATE STATISTICS a (ndistinct) ON name, price FROM item;
CREATE STATISTICS IF NOT EXISTS b ON (lower(name)) FROM item;
ALTER STATISTICS a SET STATISTICS 50;
ALTER STATISTICS a RENAME TO c;
DROP STATISTICS b;

-- form: statistics without a name
-- given: item
-- since: 16
CREATE STATISTICS ON name, price FROM item;
CREATE STATISTICS (mcv) ON name, price FROM item;
