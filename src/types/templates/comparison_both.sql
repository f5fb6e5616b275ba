-- As comparison, with the operators in schema converge, too: what is written OPERATOR(converge.=)
-- finds them.

@comparison
@operator schema=converge function={type}_{name}_{p} left=converge.{type} right="{plain}" as="value {word}"
@operator schema=converge function={p}_{name}_{type} left="{plain}" right=converge.{type} as="{word}, compared with the value"
