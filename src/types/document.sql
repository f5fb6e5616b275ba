/*
 * Type converge.document: collaborative text.
 */

@crdt type=document what=texts in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.document IS
	'collaborative text, as in document "Hello" {london@770000000000001 start "Hello"}';

-- Updates

CREATE FUNCTION converge.document(text) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_from_text' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.document(text) IS
	'a new document, with this text written by this node';

CREATE FUNCTION converge.insert(document converge.document, "position" integer, inserted text) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_insert' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.insert(converge.document, integer, text) IS
	'insert text at this position, counting from 1';

CREATE FUNCTION converge.delete(document converge.document, "position" integer, length integer) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_delete' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.delete(converge.document, integer, integer) IS
	'delete characters starting at this position, counting from 1';

CREATE FUNCTION converge.edit(document converge.document, new_text text) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_edit' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.edit(converge.document, text) IS
	'change the document to this text with the fewest insertions and deletions';

-- Reads

CREATE FUNCTION converge.value(document converge.document) RETURNS text
	AS 'MODULE_PATHNAME', 'document_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.document) IS
	'the text';

CREATE FUNCTION converge.length(document converge.document) RETURNS integer
	AS 'MODULE_PATHNAME', 'document_length' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.length(converge.document) IS
	'number of characters of the text';

CREATE FUNCTION converge.authors(document converge.document, OUT replica text, OUT "position" integer, OUT length integer, OUT content text, OUT written timestamptz) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'document_authors' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.authors(converge.document) IS
	'author and latest write time of each part of the text';

CREATE CAST (converge.document AS text)
	WITH FUNCTION converge.value(converge.document) AS ASSIGNMENT;
COMMENT ON CAST (converge.document AS text) IS
	'the text';

@cast_to type=document p=varchar via=text
@cast_to type=document p=bpchar via=text

CREATE CAST (text AS converge.document)
	WITH FUNCTION converge.document(text) AS ASSIGNMENT;
COMMENT ON CAST (text AS converge.document) IS
	'a new document, with this text written by this node';

-- Comparison with plain values

@equal_to_plain comparison=comparison type=document c=document plain=text p=text how=", compared by value"

-- Further casts

@cast_from_text_of type=document p=varchar

@concat type=document plain=text
