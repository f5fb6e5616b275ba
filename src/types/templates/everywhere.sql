-- An operator of schema converge for sessions that do not have it in their search_path.  It takes
-- any type beside ours: one for text would be chosen where other types have operators of this name,
-- and a literal beside it. The planner puts the operator of schema converge in its place, and so
-- finds its indexes.

CREATE FUNCTION converge.{type}_{name}_everywhere({left}, {right}) RETURNS {returns}
	LANGUAGE sql {in} AS '{as}';
COMMENT ON FUNCTION converge.{type}_{name}_everywhere({left}, {right}) IS
	'implementation of operator {op}';

CREATE OPERATOR pg_catalog.{op} (
	FUNCTION = converge.{type}_{name}_everywhere,
	LEFTARG = {left},
	RIGHTARG = {right}
);
COMMENT ON OPERATOR pg_catalog.{op} ({left}, {right}) IS
	'as OPERATOR(converge.{op})';
