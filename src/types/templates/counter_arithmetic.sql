-- An arithmetic operator of a counter.  Each size of integer needs its own, or the server would
-- prefer float8.  The one for two counters is also what a literal or parameter without a type gets.

@arithmetic p=int2 returns=int8
@arithmetic p=int4 returns=int8
@arithmetic p=int8 returns=int8
@arithmetic p=numeric returns=numeric
@arithmetic_operator function={type}_{name}_{type} left=converge.{type} right=converge.{type} returns=int8
