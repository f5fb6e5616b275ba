/*
 * Type converge.minreg: the smallest number or time seen.
 */

@crdt type=minreg what=values in="IMMUTABLE STRICT PARALLEL SAFE"
COMMENT ON TYPE converge.minreg IS
	'smallest number or time seen, as in 42.5 or 2024-02-29T12:00:00Z';

@extremum type=minreg largest=smallest

-- Comparison with plain values

@compared_with_plain comparison=comparison_both type=minreg c=extremum plain=numeric p=numeric how=", compared by value"
@compared_with_plain comparison=comparison_both type=minreg c=extremum plain="timestamp with time zone" p=timestamptz how=", compared by value"

-- A literal or parameter of unknown type is a text

@ordered_with_plain comparison=comparison_with_text type=minreg c=extremum plain=text p=text how=": the text is read as a number or time"
