-- Replicates one of our own tables, as converge.replicate() would; {keys}: the attribute numbers of
-- its primary key.
ALTER TABLE converge.{table} ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.{table}
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.{table}
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.{table}
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE converge.{table} ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.{table}'::pg_catalog.regclass, 'converge.{table}_pkey'::pg_catalog.regclass,
    	0, 1, '{{keys}}');
