-- A counter in the place of a bigint.
--
-- With the counter on their left, + and - are updates.  They have only their operator for bigint,
-- since with any other the server would take "hits + $1" to mean something else.

@number via=int8 c=counter final=numeric_poly
@counter_extreme name=min which=smaller
@counter_extreme name=max which=larger

@cast_to via=int8 p=numeric
@cast_from via=int8 p=numeric
@cast_from via=int8 p=float4
@cast_from via=int8 p=float8
@cast_to_json

@counter_arithmetic op=* name=times
@counter_arithmetic op=/ name=div
@counter_arithmetic op=% name=mod
@arithmetic op=* name=times p=float8 returns=float8
@arithmetic op=/ name=div p=float8 returns=float8
@arithmetic_operator op=+ function=int8_plus_{type} left=int8 right=converge.{type} returns=int8
@arithmetic_operator op=- function=int8_minus_{type} left=int8 right=converge.{type} returns=int8
