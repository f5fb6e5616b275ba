-- As comparison, for an extremum and a text.

@comparison
ALTER FUNCTION converge.{type}_{name}_text(converge.{type}, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_{name}_{type}(text, converge.{type})
	SUPPORT converge_internal.extremum_text_support;
