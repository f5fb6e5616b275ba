-- A counter in the place of a bigint.
--
-- With the counter on their left and an integer on their right, + and - are updates.  They must
-- remain the only such operators that name the counter's type: with a second one, "hits + $1" would
-- be ambiguous.  See operand_type.sql for other operands.

@number via=int8 c=counter value=counter_value final=numeric_poly
@counter_extreme name=min which=smaller
@counter_extreme name=max which=larger

@cast_to via=int8 p=numeric
@cast_from via=int8 p=numeric
@cast_from via=int8 p=float4
@cast_from via=int8 p=float8

@counter_arithmetic op=* name=times
@counter_arithmetic op=/ name=div
@counter_arithmetic op=% name=mod
@arithmetic op=* name=times p=float8 returns=float8
@arithmetic op=/ name=div p=float8 returns=float8
@arithmetic_operator op=+ function=int8_plus_{type} left=int8 right=converge.{type} returns=int8
@arithmetic_operator op=- function=int8_minus_{type} left=int8 right=converge.{type} returns=int8
