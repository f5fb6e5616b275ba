/*
 * The merging types: domains that bring a strategy with them (schema/replicate/type_strategies.c).
 */

CREATE DOMAIN converge.counter AS pg_catalog.int8;
COMMENT ON DOMAIN converge.counter IS
	'bigint whose concurrent changes add up';

CREATE DOMAIN converge.merged_flag AS pg_catalog.bool;
COMMENT ON DOMAIN converge.merged_flag IS
	'boolean that is true if any of several concurrent writes is';

CREATE DOMAIN converge.merged_set AS pg_catalog.text[];
COMMENT ON DOMAIN converge.merged_set IS
	'text[] that keeps concurrent additions and removals, and each element once';

CREATE DOMAIN converge.merged_list AS pg_catalog.text[];
COMMENT ON DOMAIN converge.merged_list IS
	'text[] that keeps concurrent additions and removals, with their order and repeats';

CREATE DOMAIN converge.merged_jsonb AS pg_catalog.jsonb;
COMMENT ON DOMAIN converge.merged_jsonb IS
	'jsonb whose concurrent changes are merged key by key';

CREATE DOMAIN converge.merged_text AS pg_catalog.text;
COMMENT ON DOMAIN converge.merged_text IS
	'text that keeps concurrent edits of different parts';
