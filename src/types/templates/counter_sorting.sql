-- A sort reads each counter once, and not for each comparison.

ALTER OPERATOR FAMILY converge.{type}_value_ops USING btree ADD
	FUNCTION 2 (converge.{type}, converge.{type}) converge_internal.counter_sort_support(internal);
