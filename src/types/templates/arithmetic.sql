-- An arithmetic operator between a type and the server's type {p}, either way.

@arithmetic_operator function={type}_{name}_{p} left=converge.{type} right={p}
@arithmetic_operator function={p}_{name}_{type} left={p} right=converge.{type}
