-- A cast from the server's type {p}, whose text the input function reads without loss.

CREATE CAST ({p} AS converge.{type}) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST ({p} AS converge.{type}) IS
	'a new {type} with this value';
