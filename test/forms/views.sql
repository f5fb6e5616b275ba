-- Views and materialized views.

-- form: CREATE VIEW
-- given: item cheap
CREATE VIEW a (n, word, cost) WITH (security_barrier, security_invoker = true) AS TABLE item WITH LOCAL CHECK OPTION;
CREATE VIEW b AS SELECT * FROM cheap WITH CASCADED CHECK OPTION;
CREATE RECURSIVE VIEW c (n) AS VALUES (1) UNION ALL SELECT n + 1 FROM c WHERE n < 3;
CREATE OR REPLACE VIEW cheap AS SELECT id, name, price FROM item WHERE price < 5;
CREATE TEMPORARY VIEW d AS TABLE item;
-- elsewhere:
INSERT INTO a VALUES (3, 'salt', 1);

-- form: a view with a literal that depends on the time
CREATE VIEW made AS SELECT timestamptz 'now' AS at, 'now' AS word, current_user AS who;
CREATE FUNCTION made() RETURNS timestamptz SET search_path FROM CURRENT SET work_mem FROM CURRENT RETURN timestamptz 'now';
SET work_mem = '5MB';
SET search_path = "$user", @this;
ALTER FUNCTION made() SET work_mem FROM CURRENT SET search_path FROM CURRENT;

-- form: ALTER VIEW
-- given: item cheap may_own
ALTER VIEW IF EXISTS cheap ALTER COLUMN name SET DEFAULT 'now'::timestamptz::text;
ALTER VIEW cheap ALTER id SET DEFAULT 1;
ALTER VIEW cheap ALTER id DROP DEFAULT;
ALTER VIEW cheap SET (security_barrier = true, check_option = local);
ALTER VIEW cheap RESET (security_barrier);
ALTER VIEW cheap RENAME COLUMN name TO title;
ALTER VIEW cheap OWNER TO @role;
ALTER VIEW cheap RENAME TO bargain;
ALTER VIEW bargain SET SCHEMA @other;

-- form: DROP VIEW
-- given: item cheap
CREATE VIEW a AS TABLE cheap;
CREATE VIEW b AS TABLE cheap;
DROP VIEW IF EXISTS missing, a RESTRICT;
DROP VIEW cheap CASCADE;

-- form: CREATE MATERIALIZED VIEW
-- given: item total
CREATE MATERIALIZED VIEW a (n, word) USING heap2 WITH (fillfactor = 70) TABLESPACE roomy AS SELECT id, name FROM item WITH DATA;
CREATE MATERIALIZED VIEW IF NOT EXISTS b AS TABLE item WITH NO DATA;
CREATE MATERIALIZED VIEW IF NOT EXISTS total AS SELECT 1;
CREATE MATERIALIZED VIEW c AS SELECT now() AS at;

-- form: REFRESH
-- given: item total
CREATE MATERIALIZED VIEW a AS SELECT now() AS at, count(*) FROM item;
CREATE MATERIALIZED VIEW b AS TABLE item;
UPDATE item SET price = 8;
REFRESH MATERIALIZED VIEW total;
REFRESH MATERIALIZED VIEW a WITH DATA;
REFRESH MATERIALIZED VIEW b WITH NO DATA;

-- form: REFRESH with the settings of the session
CREATE MATERIALIZED VIEW a AS SELECT current_setting('app.tenant', true) AS tenant, to_tsvector('die Häuser'),
    current_setting('maintenance_work_mem') AS memory WITH NO DATA;
REFRESH MATERIALIZED VIEW a;

-- form: REFRESH CONCURRENTLY
-- given: item total
UPDATE item SET price = 8;
REFRESH MATERIALIZED VIEW CONCURRENTLY total;

-- form: ALTER MATERIALIZED VIEW
-- given: item total may_own
ALTER MATERIALIZED VIEW IF EXISTS total ALTER name SET STATISTICS 50, ALTER name SET (n_distinct = 5, n_distinct_inherited = 6),
    ALTER name SET STORAGE MAIN, ALTER COLUMN name SET COMPRESSION pglz, SET (fillfactor = 70, autovacuum_enabled = off);
ALTER MATERIALIZED VIEW total ALTER name RESET (n_distinct), RESET (fillfactor), SET WITHOUT CLUSTER, SET ACCESS METHOD heap2;
ALTER MATERIALIZED VIEW total CLUSTER ON total_name;
ALTER MATERIALIZED VIEW total DEPENDS ON EXTENSION plpgsql;
ALTER MATERIALIZED VIEW total NO DEPENDS ON EXTENSION plpgsql;
ALTER MATERIALIZED VIEW total RENAME COLUMN price TO sum;
ALTER MATERIALIZED VIEW total OWNER TO @role;
ALTER MATERIALIZED VIEW total RENAME TO sums;
ALTER MATERIALIZED VIEW sums SET SCHEMA @other;

-- form: SET TABLESPACE
-- given: item total may_own
ALTER MATERIALIZED VIEW total SET TABLESPACE roomy;
ALTER MATERIALIZED VIEW total OWNER TO @role;
ALTER MATERIALIZED VIEW ALL IN TABLESPACE roomy OWNED BY @role SET TABLESPACE pg_default NOWAIT;

-- form: DROP MATERIALIZED VIEW
-- given: item total
CREATE MATERIALIZED VIEW a AS TABLE total;
CREATE MATERIALIZED VIEW b AS TABLE total;
DROP MATERIALIZED VIEW IF EXISTS missing, a RESTRICT;
DROP MATERIALIZED VIEW total CASCADE;
