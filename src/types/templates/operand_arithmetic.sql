-- An arithmetic operator between two values of an operand type (operand_type.sql).

@arithmetic_operator function={type}_{name}_{type} left=converge.{type} right=converge.{type} returns={via}
