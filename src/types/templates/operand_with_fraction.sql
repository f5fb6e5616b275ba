-- An operator between a counter's operand type and the server's type {p}, either way.

@plain_operator function=counter_operand_{name}_{p} left=converge.counter_operand right={p} first=int8 second={p}
@plain_operator function={p}_{name}_counter_operand left={p} right=converge.counter_operand first={p} second=int8
