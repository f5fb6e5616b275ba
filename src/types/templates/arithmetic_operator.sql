-- The operator {op} of the server's type {returns}, for the types {left} and {right}.

@plain_operator first={returns} second={returns}
