-- CREATE, ALTER and DROP DOMAIN.

-- form: CREATE DOMAIN
CREATE DOMAIN word AS text COLLATE "C" DEFAULT 'x' CONSTRAINT given NOT NULL CHECK (VALUE <> '') CHECK (VALUE <> '?');
CREATE DOMAIN later timestamptz NULL DEFAULT 'now' CONSTRAINT recent CHECK (VALUE >= 'now');
CREATE TABLE t (id int PRIMARY KEY, a word, b later);
-- elsewhere:
INSERT INTO t (id) VALUES (1);

-- form: SET DEFAULT and SET NOT NULL
-- given: amount
ALTER DOMAIN amount SET DEFAULT 2;
ALTER DOMAIN amount SET NOT NULL;
-- elsewhere:
INSERT INTO stock (id) VALUES (2);

-- form: DROP DEFAULT and DROP NOT NULL
-- given: amount
ALTER DOMAIN amount SET NOT NULL;
ALTER DOMAIN amount DROP NOT NULL;
ALTER DOMAIN amount DROP DEFAULT;
-- elsewhere:
INSERT INTO stock (id) VALUES (2);

-- form: constraints
-- given: amount
ALTER DOMAIN amount ADD CHECK (VALUE < 100);
ALTER DOMAIN amount ADD CONSTRAINT small CHECK (VALUE < 3) NOT VALID;
ALTER DOMAIN amount ADD CHECK (VALUE < 50) NOT VALID;
ALTER DOMAIN amount VALIDATE CONSTRAINT amount_check1;
ALTER DOMAIN amount RENAME CONSTRAINT small TO tiny;
ALTER DOMAIN amount DROP CONSTRAINT positive RESTRICT;
ALTER DOMAIN amount DROP CONSTRAINT IF EXISTS missing CASCADE;

-- form: OWNER TO, RENAME TO and SET SCHEMA
-- given: amount may_own
ALTER DOMAIN amount OWNER TO @role;
ALTER DOMAIN amount OWNER TO SESSION_USER;
ALTER DOMAIN amount RENAME TO quantity;
ALTER DOMAIN quantity SET SCHEMA @other;
-- elsewhere:
INSERT INTO stock VALUES (2, 2);

-- form: DROP DOMAIN
-- given: amount
CREATE DOMAIN word text;
DROP DOMAIN IF EXISTS missing, word RESTRICT;
DROP DOMAIN amount CASCADE;

-- form: ADD NOT NULL
-- given: amount
-- since: 17
ALTER DOMAIN amount ADD NOT NULL;
