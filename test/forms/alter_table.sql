-- ALTER TABLE, except for columns and partitions.

-- form: ADD constraints
-- given: item line
ALTER TABLE item ADD CHECK (price < 100), ADD CHECK (price < 200) NO INHERIT, ADD UNIQUE (name) INCLUDE (price),
    ADD CONSTRAINT apart EXCLUDE USING btree (price WITH =);
ALTER TABLE line ADD FOREIGN KEY (id) REFERENCES item DEFERRABLE;

-- form: NOT VALID and VALIDATE CONSTRAINT
-- given: item line
ALTER TABLE item ADD CHECK (price < 4) NOT VALID, ADD CHECK (price < 9) NOT VALID;
ALTER TABLE line ADD FOREIGN KEY (id) REFERENCES item NOT VALID;
ALTER TABLE item VALIDATE CONSTRAINT item_price_check1;
ALTER TABLE line VALIDATE CONSTRAINT line_id_fkey;

-- form: ADD PRIMARY KEY
-- given: log
ALTER TABLE log ADD PRIMARY KEY (id);
-- elsewhere:
UPDATE log SET said = 'b' WHERE id = 2;

-- form: constraints USING INDEX
-- given: item log
CREATE UNIQUE INDEX CONCURRENTLY one_name ON item (name);
ALTER TABLE item ADD CONSTRAINT renamed UNIQUE USING INDEX one_name DEFERRABLE INITIALLY DEFERRED;
CREATE UNIQUE INDEX one_id ON log (id);
ALTER TABLE log ADD PRIMARY KEY USING INDEX one_id;

-- form: ALTER, RENAME and DROP CONSTRAINT
-- given: item line
ALTER TABLE line ALTER CONSTRAINT of_item DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE line RENAME CONSTRAINT of_item TO for_item;
ALTER TABLE item RENAME CONSTRAINT item_pkey TO known;
ALTER TABLE item DROP CONSTRAINT positive RESTRICT, DROP CONSTRAINT IF EXISTS missing;

-- form: DROP CONSTRAINT of the key
-- given: item line
ALTER TABLE item DROP CONSTRAINT item_pkey CASCADE;

-- form: ENABLE and DISABLE TRIGGER
-- given: item trigger
ALTER TABLE item DISABLE TRIGGER pass;
ALTER TABLE item ENABLE TRIGGER pass;
ALTER TABLE item DISABLE TRIGGER USER;
ALTER TABLE item ENABLE TRIGGER USER;
ALTER TABLE item DISABLE TRIGGER ALL;
ALTER TABLE item ENABLE TRIGGER ALL;
ALTER TABLE item ENABLE REPLICA TRIGGER pass;
ALTER TABLE item ENABLE ALWAYS TRIGGER pass;

-- form: ENABLE and DISABLE RULE
-- given: item
CREATE RULE a AS ON INSERT TO item DO ALSO NOTHING;
CREATE RULE b AS ON UPDATE TO item DO ALSO NOTHING;
CREATE RULE c AS ON DELETE TO item WHERE 'now'::timestamptz > now() DO ALSO NOTHING;
ALTER TABLE item DISABLE RULE a, ENABLE REPLICA RULE b, DISABLE RULE c;
ALTER TABLE item ENABLE RULE c, ENABLE ALWAYS RULE c;

-- form: ROW LEVEL SECURITY
-- given: item line
ALTER TABLE item ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
ALTER TABLE line ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
ALTER TABLE line DISABLE ROW LEVEL SECURITY, NO FORCE ROW LEVEL SECURITY;
CREATE POLICY mine ON item TO SESSION_USER, reader USING (name = session_user);
CREATE POLICY later ON item USING (true);
ALTER POLICY later ON item TO CURRENT_ROLE;

-- form: CLUSTER ON and SET WITHOUT CLUSTER
-- given: item by_name line
ALTER TABLE item CLUSTER ON by_name;
ALTER TABLE line CLUSTER ON line_pkey;
ALTER TABLE line SET WITHOUT CLUSTER, SET WITHOUT OIDS;

-- form: storage parameters and SET ACCESS METHOD
-- given: item
ALTER TABLE item SET (fillfactor = 70, autovacuum_enabled = off), SET ACCESS METHOD heap2;
ALTER TABLE item RESET (autovacuum_enabled);
-- elsewhere:
UPDATE item SET price = 9;

-- form: SET TABLESPACE
-- given: item
ALTER TABLE item SET TABLESPACE roomy;

-- form: ALL IN TABLESPACE
-- given: item may_own
ALTER TABLE item OWNER TO @role;
ALTER TABLE ALL IN TABLESPACE pg_default OWNED BY @role SET TABLESPACE roomy;

-- form: SET LOGGED
-- given: unlogged item
INSERT INTO town VALUES (1, 'Lyon'), (2, 'Bath');
ALTER TABLE town SET LOGGED;
ALTER TABLE item SET LOGGED;
-- elsewhere:
UPDATE town SET name = 'Hull' WHERE id = 2;

-- form: SET UNLOGGED
-- given: item
ALTER TABLE item SET UNLOGGED;

-- form: INHERIT and NO INHERIT
-- given: item reading
CREATE TABLE t (LIKE item INCLUDING ALL);
INSERT INTO t VALUES (3, 'salt', 1);
ALTER TABLE t INHERIT item;
ALTER TABLE reading_2001 NO INHERIT reading;
-- elsewhere:
UPDATE item SET price = 8;

-- form: OF a type
-- given: pair
CREATE TABLE t (id int PRIMARY KEY, label text);
ALTER TABLE t OF pair;

-- form: NOT OF
-- given: pair typed
-- only: new
INSERT INTO typed VALUES (1, 'x');
ALTER TABLE typed SET LOGGED;
ALTER TABLE typed NOT OF;

-- form: OWNER TO
-- given: item line log computed may_own
ALTER TABLE item OWNER TO @role;
ALTER TABLE line OWNER TO @role;
ALTER TABLE line OWNER TO SESSION_USER;
ALTER TABLE log OWNER TO CURRENT_ROLE;
ALTER TABLE computed OWNER TO CURRENT_USER, OWNER TO @role;
-- elsewhere:
UPDATE item SET price = 8;

-- form: REPLICA IDENTITY
-- given: item line log computed
ALTER TABLE item REPLICA IDENTITY USING INDEX item_pkey;
ALTER TABLE line REPLICA IDENTITY NOTHING;
ALTER TABLE log REPLICA IDENTITY FULL;
ALTER TABLE computed REPLICA IDENTITY FULL, REPLICA IDENTITY DEFAULT;

-- form: RENAME TO and SET SCHEMA
-- given: item computed
ALTER TABLE IF EXISTS item RENAME TO article;
ALTER TABLE computed SET SCHEMA @other;
-- elsewhere:
UPDATE article SET price = 8;
UPDATE @other.computed SET note = 'moved';

-- form: SET ACCESS METHOD DEFAULT
-- given: item
-- since: 17
ALTER TABLE item SET ACCESS METHOD heap2;
ALTER TABLE item SET ACCESS METHOD DEFAULT;

-- form: constraints for NOT NULL, and ENFORCED
-- given: item line
-- since: 18
ALTER TABLE item ADD NOT NULL name NOT VALID, ADD CONSTRAINT has_price NOT NULL price;
ALTER TABLE item VALIDATE CONSTRAINT item_name_not_null;
ALTER TABLE item ALTER CONSTRAINT has_price NO INHERIT;
ALTER TABLE line ALTER CONSTRAINT of_item NOT ENFORCED;
