-- GRANT, REVOKE, default privileges and changes of owner.

-- form: GRANT on tables and columns
-- given: item cheap log
-- as: both
GRANT SELECT, INSERT, UPDATE, DELETE, TRUNCATE, REFERENCES, TRIGGER ON item, cheap TO reader WITH GRANT OPTION;
GRANT ALL PRIVILEGES ON TABLE log TO GROUP writer, PUBLIC GRANTED BY CURRENT_USER;
GRANT SELECT (id, name), UPDATE (price), INSERT (id), REFERENCES (id) ON item TO writer;
GRANT ALL (name) ON TABLE cheap TO writer;

-- form: GRANT on other objects
-- given: ticket mood amount routines
-- as: both
GRANT USAGE, SELECT, UPDATE ON SEQUENCE ticket TO reader;
GRANT USAGE ON DOMAIN amount TO reader;
GRANT ALL ON TYPE mood TO reader WITH GRANT OPTION;
GRANT EXECUTE ON FUNCTION twice(IN n int) TO reader;
GRANT ALL ON PROCEDURE rest TO reader;
GRANT EXECUTE ON ROUTINE twice, rest(int) TO writer;
GRANT CREATE, USAGE ON SCHEMA @this TO reader;

-- form: GRANT on all in a schema
-- given: item cheap total event ticket routines may_own
-- as: both
ALTER VIEW cheap OWNER TO @role;
GRANT SELECT ON ALL TABLES IN SCHEMA @this, @other TO reader;
GRANT ALL ON ALL SEQUENCES IN SCHEMA @this TO reader;
GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA @this TO reader;
GRANT EXECUTE ON ALL PROCEDURES IN SCHEMA @this TO writer;
GRANT EXECUTE ON ALL ROUTINES IN SCHEMA @this TO @role;

-- form: REVOKE on tables and columns
-- given: item cheap granted
-- as: both
GRANT SELECT (id, name) ON item TO PUBLIC;
REVOKE GRANT OPTION FOR SELECT, INSERT ON item FROM reader GRANTED BY CURRENT_ROLE RESTRICT;
REVOKE ALL PRIVILEGES ON TABLE cheap FROM GROUP reader CASCADE;
REVOKE SELECT (name) ON item FROM PUBLIC;
REVOKE UPDATE ON ALL TABLES IN SCHEMA @this FROM writer;

-- form: REVOKE on other objects
-- given: ticket mood amount routines granted
-- as: both
REVOKE UPDATE ON SEQUENCE ticket FROM reader;
REVOKE ALL ON ALL SEQUENCES IN SCHEMA @this FROM writer;
REVOKE USAGE ON DOMAIN amount FROM PUBLIC;
REVOKE ALL ON TYPE mood FROM PUBLIC;
REVOKE EXECUTE ON FUNCTION twice(int) FROM PUBLIC;
REVOKE ALL ON ALL PROCEDURES IN SCHEMA @this FROM PUBLIC;
REVOKE USAGE ON SCHEMA @this FROM reader;

-- form: the roles of the session
-- given: item may_own
-- as: both
ALTER TABLE item OWNER TO @role;
GRANT SELECT ON item TO SESSION_USER;
GRANT INSERT, UPDATE ON item TO CURRENT_USER, reader;
REVOKE UPDATE ON item FROM CURRENT_ROLE;

-- form: ALTER DEFAULT PRIVILEGES
-- as: both
ALTER DEFAULT PRIVILEGES FOR ROLE application, @role IN SCHEMA @this, @other GRANT SELECT, INSERT ON TABLES TO reader WITH GRANT OPTION;
ALTER DEFAULT PRIVILEGES FOR USER application IN SCHEMA @this GRANT ALL ON SEQUENCES TO GROUP reader, PUBLIC;
ALTER DEFAULT PRIVILEGES IN SCHEMA @this FOR ROLE application REVOKE GRANT OPTION FOR INSERT ON TABLES FROM reader CASCADE;
ALTER DEFAULT PRIVILEGES FOR ROLE @role REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
ALTER DEFAULT PRIVILEGES FOR ROLE @role GRANT EXECUTE ON ROUTINES TO reader;
ALTER DEFAULT PRIVILEGES FOR ROLE @role REVOKE ALL PRIVILEGES ON TYPES FROM PUBLIC RESTRICT;
ALTER DEFAULT PRIVILEGES FOR ROLE @role GRANT USAGE, CREATE ON SCHEMAS TO writer;
SET ROLE application;
CREATE TABLE t (id serial PRIMARY KEY);

-- form: default privileges of the current role
-- as: both
ALTER DEFAULT PRIVILEGES IN SCHEMA @this GRANT SELECT ON TABLES TO reader;

-- form: OWNER TO
-- given: item cheap total ticket mood amount routines may_own
-- as: both
ALTER TABLE item OWNER TO @role;
ALTER VIEW cheap OWNER TO @role;
ALTER MATERIALIZED VIEW total OWNER TO @role;
ALTER SEQUENCE ticket OWNER TO @role;
ALTER TYPE mood OWNER TO @role;
ALTER DOMAIN amount OWNER TO @role;
ALTER FUNCTION twice OWNER TO @role;
ALTER SCHEMA @other OWNER TO @role;
ALTER VIEW cheap OWNER TO application;

-- form: REASSIGN OWNED
-- given: item mood may_own
-- as: both
ALTER TABLE item OWNER TO @role;
ALTER TYPE mood OWNER TO @role;
REASSIGN OWNED BY @role TO SESSION_USER;

-- form: DROP OWNED
-- given: item cheap log may_own
-- as: both
ALTER TABLE item OWNER TO @role;
GRANT SELECT ON log TO @role;
DROP OWNED BY @role CASCADE;

-- form: a database and a large object
-- as: both
SELECT current_database() AS here, lo_create(0) AS object \gset
GRANT CREATE, CONNECT, TEMPORARY ON DATABASE :"here" TO @role;
REVOKE TEMP ON DATABASE :"here" FROM @role;
GRANT SELECT, UPDATE ON LARGE OBJECT :object TO reader;
REVOKE ALL ON LARGE OBJECT :object FROM reader;

-- form: OWNER TO of a database and a tablespace
-- as: superuser
SELECT current_database() AS here \gset
ALTER DATABASE :"here" OWNER TO application;
ALTER TABLESPACE roomy OWNER TO CURRENT_USER;

-- form: a privilege that was passed on
-- given: item granted
-- as: superuser
SET ROLE reader;
GRANT DELETE, UPDATE ON item TO PUBLIC;
RESET ROLE;
REVOKE DELETE ON item FROM reader CASCADE;

-- form: OWNER TO a role that the owner is no member of
-- given: item
-- as: superuser
ALTER TABLE item OWNER TO reader;

-- form: a tablespace, a parameter and a role
-- as: superuser
GRANT CREATE ON TABLESPACE roomy TO @role;
REVOKE ALL ON TABLESPACE roomy FROM @role;
GRANT SET, ALTER SYSTEM ON PARAMETER work_mem TO @role;
REVOKE ALL ON PARAMETER work_mem FROM @role;
GRANT reader TO @role WITH ADMIN OPTION;
REVOKE ADMIN OPTION FOR reader FROM @role;

-- form: a language, a foreign-data wrapper and a server
-- as: superuser
GRANT USAGE ON LANGUAGE plpgsql TO reader;
REVOKE USAGE ON LANGUAGE plpgsql FROM reader;
CREATE FOREIGN DATA WRAPPER @this_wrapper;
CREATE SERVER @this_server FOREIGN DATA WRAPPER @this_wrapper;
GRANT USAGE ON FOREIGN DATA WRAPPER @this_wrapper TO reader, writer;
GRANT ALL ON FOREIGN SERVER @this_server TO reader, writer;
REVOKE ALL ON FOREIGN DATA WRAPPER @this_wrapper FROM writer;
REVOKE USAGE ON FOREIGN SERVER @this_server FROM writer;

-- form: MAINTAIN
-- given: item
-- since: 17
-- as: both
GRANT MAINTAIN ON item TO reader, writer;
REVOKE MAINTAIN ON item FROM writer;

-- form: default privileges on large objects
-- since: 18
-- as: both
ALTER DEFAULT PRIVILEGES FOR ROLE @role GRANT SELECT ON LARGE OBJECTS TO reader;
