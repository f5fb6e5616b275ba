/*
 * Types converge.counter_operand and converge.extremum_operand, through which counters, maxreg and
 * minreg get abs() and the operators that cannot be declared for their own types.
 */

@operand_type type=counter_operand via=int8 input=int8in output=int8out what="a counter"
@operand_type type=extremum_operand via=numeric input=numeric_in output=numeric_out what="a maxreg or minreg"

-- A counter and a number with a fraction.

@operand_with_fraction p=numeric op=+ name=plus returns=numeric
@operand_with_fraction p=numeric op=- name=minus returns=numeric
@operand_with_fraction p=float8 op=+ name=plus returns=float8
@operand_with_fraction p=float8 op=- name=minus returns=float8
@operand_with_fraction p=numeric op== name=eq returns=boolean
@operand_with_fraction p=numeric op=<> name=ne returns=boolean
@operand_with_fraction p=numeric op=< name=lt returns=boolean
@operand_with_fraction p=numeric op=<= name=le returns=boolean
@operand_with_fraction p=numeric op=> name=gt returns=boolean
@operand_with_fraction p=numeric op=>= name=ge returns=boolean
@operand_with_fraction p=float8 op== name=eq returns=boolean
@operand_with_fraction p=float8 op=<> name=ne returns=boolean
@operand_with_fraction p=float8 op=< name=lt returns=boolean
@operand_with_fraction p=float8 op=<= name=le returns=boolean
@operand_with_fraction p=float8 op=> name=gt returns=boolean
@operand_with_fraction p=float8 op=>= name=ge returns=boolean

-- Two counters.

@plain_operator function=counter_operand_eq op== left=converge.counter_operand right=converge.counter_operand first=int8 second=int8 returns=boolean
@plain_operator function=counter_operand_ne op=<> left=converge.counter_operand right=converge.counter_operand first=int8 second=int8 returns=boolean
@plain_operator function=counter_operand_lt op=< left=converge.counter_operand right=converge.counter_operand first=int8 second=int8 returns=boolean
@plain_operator function=counter_operand_le op=<= left=converge.counter_operand right=converge.counter_operand first=int8 second=int8 returns=boolean
@plain_operator function=counter_operand_gt op=> left=converge.counter_operand right=converge.counter_operand first=int8 second=int8 returns=boolean
@plain_operator function=counter_operand_ge op=>= left=converge.counter_operand right=converge.counter_operand first=int8 second=int8 returns=boolean
