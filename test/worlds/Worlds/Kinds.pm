# Kinds of columns, and chance.
package Worlds::Kinds;

use strict;
use warnings;
use parent 'Exporter';

our @EXPORT = qw(%KIND @KINDS %STRATEGY is_filled merges listed words pick chance);

# For each kind: its type, a value for a number, expressions for an UPDATE, whether it can be a key,
# and, for a type that merges, the type that the plain server has instead.
our %KIND = (
	int => [ 'int', sub { $_[0] }, [ '%s + 1000', '-%s' ], 1 ],
	bigint => [ 'bigint', sub { $_[0] . '000000007' }, ['-%s'], 1 ],
	text => [ 'text', sub { "'t$_[0]'" }, [ "%s || 'x'", 'upper(%s)' ], 1 ],
	textc => [ 'text COLLATE "C"', sub { "'T$_[0]'" }, ['lower(%s)'], 1 ],
	varchar => [ 'varchar(12)', sub { "'v$_[0]'" }, ['%s'], 1 ],
	numeric => [ 'numeric', sub { "$_[0].50" }, [ '%s * 1.0', 'trim_scale(%s)' ], 1 ],
	float => [ 'float8', sub { "$_[0].25" }, ['%s / 3'], 0 ],
	bool => [ 'bool', sub { $_[0] % 3 ? 'true' : 'false' }, ['NOT %s'], 0 ],
	date => [ 'date', sub { "DATE '2024-01-01' + $_[0]" }, ['%s + 1'], 1 ],
	time => [
		'timestamp', sub { "TIMESTAMP '2024-01-01 12:00' + $_[0] * interval '1 h'" },
		["%s + interval '1 mon'"], 0
	],
	uuid => [ 'uuid', sub { sprintf "'%032x'", $_[0] }, [], 1 ],
	ints => [ 'int[]', sub { "'{$_[0],1}'" }, ['%s || 3'], 0 ],
	jsonb => [ 'jsonb', sub { qq('{"n": $_[0], "o": {"a": [1]}}') }, [q(%s || '{"x": null}')], 0 ],
	bytes => [ 'bytea', sub { sprintf "'\\x%04x'", $_[0] }, [], 1 ],
	large => [ 'text', sub { "repeat('$_[0] large ', 400)" }, [], 0 ],
	toasted => [ 'text', sub { "noise($_[0])" }, ["%s || 'x'"], 0 ],
	grade => [ 'grade', sub { "'g$_[0]'" }, [], 1 ],
	code => [ 'code', sub { "'d$_[0]'" }, [ "%s || 'x'", 'upper(%s)' ], 1 ],
	moods => [ 'mood[]', sub { ("'{sad,ok}'", "'{}'", "'{ok,NULL,glad}'")[ $_[0] % 3 ] }, [], 0 ],
	grid => [ 'text[]', sub { "'[0:1][2:3]={{a,$_[0]},{NULL,b}}'" }, [], 0 ],
	moment => [
		'timestamptz',
		sub { $_[0] == 4 ? "'infinity'" : sprintf "'%d-03-01 02:30+05'", 1900 + $_[0] },
		[], 1
	],
	real => [
		'float4', sub { (qw('NaN' '-Infinity' '0.1' '1e-30' '3.1415927'))[ $_[0] % 5 ] },
		['-%s'], 0
	],
	words => [ 'tsvector', sub { "'a:1 w$_[0]:2B'" }, [], 0 ],
	mood => [ 'mood', sub { (qw('sad' 'ok' 'glad'))[ $_[0] % 3 ] }, [], 0 ],
	amount => [ 'amount', sub { $_[0] * 100 }, ['%s + 1'], 1 ],
	address => [ 'address', undef, [], 0 ],
	span => [ 'int4range', sub { "int4range($_[0]0, $_[0]5)" }, [], 0 ],
	# values that are equal although they look different
	nocase => [ 'text COLLATE nocase', sub { pick("'n$_[0]'", "'N$_[0]'") }, ['upper(%s)'], 1 ],
	time_of => [
		'interval',
		sub { pick("interval '$_[0] days'", "interval '" . 24 * $_[0] . " hours'") },
		[ '%s * 2', 'justify_hours(%s)' ], 1
	],
	char => [ 'char(6)', sub { "'c$_[0]'" }, ['upper(%s)'], 1 ],
	money => [ 'numeric(12,2)', sub { "$_[0].005" }, ['%s / 3'], 1 ],
	inet => [ 'inet', sub { "'10.0.0.$_[0]'" }, ['%s + 256'], 1 ],
	spans => [ 'int4multirange', sub { "'{[1,2),[3,$_[0]9)}'" }, [q{%s + '{[1,3)}'}], 1 ],
	json => [ 'json', sub { qq('{"n": $_[0],  "n": 1}') }, [], 0 ],
	point => [ 'point', sub { "'($_[0],-0)'" }, [], 0 ],
	count => [ 'int NOT NULL DEFAULT 0', sub { $_[0] }, [ '%s + 5', '%s - 2' ], 0 ],
	tally => [
		'converge.pncounter NOT NULL DEFAULT 0',
		sub { $_[0] },
		[ '%s + 5', '%s - 2' ],
		0, 'bigint'
	],
	tags => [ q(converge.orset NOT NULL DEFAULT '{}'), sub { "'{a$_[0],b}'" }, [], 0, 'text[]' ],
	flag => [
		'converge.ewflag NOT NULL DEFAULT false',
		sub { $_[0] % 2 ? 'true' : 'false' },
		[], 0, 'boolean'
	],
	story =>
	  [ q(converge.document NOT NULL DEFAULT ''), sub { "'once $_[0] upon'" }, [], 0, 'text' ],
	options => [
		q(converge.ormap NOT NULL DEFAULT '{}'),
		sub { qq('{"n": $_[0], "o": {"a": [1]}}') },
		[], 0, 'jsonb'
	],);
our @KINDS = sort keys %KIND;

# Strategies that fit a column.
our %STRATEGY = (
	count => ['counter'],
	int => [qw(max min siblings function:public.longer)],
	text => [qw(max siblings function:public.longer)],
	date => [qw(max min)],
	ints => [qw(union siblings)],
	jsonb => [qw(jsonb_merge jsonb_merge siblings)]);

# Without NULL, and with a default.
sub is_filled { return $KIND{ $_[0]{kind} }[0] =~ /NOT NULL/ }
sub merges { return $KIND{ $_[0]{kind} }[4] }

# A list with one member for each column.  All members but the first are marked, so that Smaller.pm
# can leave a column out.
sub listed(&$@)    ## no critic (ProhibitSubroutinePrototypes)
{
	my ($member, $between, $first, @more) = @_;
	return join '', map({ $member->() } $first),
	  map { "\1$_->{id}\2$between" . $member->() . "\3" } @more;
}

# All the text in some items.
sub words
{
	my (@items) = @_;
	return join ' ', map { ref $_ eq 'HASH' ? words(values %$_) : ref $_ ? words(@$_) : $_ } @items;
}

sub pick { return $_[ rand @_ ] }
sub chance { return rand() < $_[0] }

1;
