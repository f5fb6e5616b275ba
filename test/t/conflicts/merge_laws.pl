# The laws of merging, for all strategies, with nulls, constraints and meaningless column names:
#
#	1. Without a concurrent write, a strategy changes nothing.
#	2. A merge takes no row away where a valid value can be shown; other rows can be brought back.
#	3. Every write is in the result or in a record, and nothing is recorded without a conflict.
#
# SEED=n does something else, and ROUNDS=n does more.
use strict;
use warnings;
use Choices;
use Converge;
use JSON::PP;
use List::Util qw(any max min shuffle sum0 uniq);
use Test::More;

Converge::seed();
my $ROUNDS = $ENV{ROUNDS} // 2;
my $ROWS = 25;
my $json = JSON::PP->new->canonical->allow_nonref;

sub pick { my @items = @_; return $items[ rand @items ] }
sub text { my ($value) = @_; return $json->encode($value) }

# ------------------------------------------------------------------------------------------------
# The columns.  "law" says how their concurrent writes are judged.
# ------------------------------------------------------------------------------------------------

my @COLUMNS = (
	{ type => 'int', law => 'number' },
	{ type => 'numeric CHECK (@ >= 0)', law => 'number', low => 0 },
	{ type => 'text', law => 'plain' },
	{ type => 'text[]', law => 'plain' },
	{ type => 'jsonb', law => 'plain' },
	{ type => 'timestamptz', law => 'silent' },
	{ type => 'text', strategy => 'lww', law => 'silent' },
	{ type => 'int', strategy => 'counter', law => 'sum' },
	{ type => 'numeric', strategy => 'counter', law => 'sum' },
	{ type => 'float8', strategy => 'counter', law => 'sum' },
	{ type => 'int CHECK (@ >= 0)', strategy => 'counter', law => 'sum', low => 0 },
	{ type => 'int8 CHECK (@ IS NULL OR 16 > @)', strategy => 'counter', law => 'sum', high => 15 },
	{ type => 'numeric(4,2) CHECK (@ > 0)', strategy => 'counter', law => 'sum', low => 0.01 },
	{ type => 'float8 CHECK (@ >= 0)', strategy => 'counter', law => 'sum', low => 0 },
	{ type => 'few', strategy => 'counter', law => 'sum', low => 1, high => 20 },
	{ type => 'int CHECK (@ <> 13)', strategy => 'max', law => 'extreme' },
	{ type => 'int', strategy => 'min', law => 'extreme' },
	{ type => 'text[]', strategy => 'union', law => 'contains' },
	{ type => 'text', strategy => 'function:public.joined', law => 'contains' },
	{ type => 'text', strategy => 'siblings', law => 'siblings' },
	{ type => 'text[]', strategy => 'set', law => 'set' },
	{ type => 'int[]', strategy => 'set', law => 'set' },
	{ type => 'jsonb', strategy => 'jsonb_merge', law => 'keys' },
	{ type => 'text', strategy => 'text', law => 'words', sort => 'prose' },
	{ type => 'text[]', strategy => 'list', law => 'list' },
	{ type => 'int[]', strategy => 'list', law => 'list' },
	{ type => 'jsonb', strategy => 'list', law => 'list', sort => 'json_list' });

# Some names mean nothing, and some mislead.
my @names = shuffle qw(updated_at last_seen row_version stock likes next_id owner_id),
  map { "k$_" } 8 .. @COLUMNS;
for my $c (@COLUMNS)
{
	$c->{name} = shift @names;
	$c->{type} =~ s/@/$c->{name}/g;
	$c->{sort} //=
		$c->{type} =~ /\[\]/ ? 'array'
	  : $c->{type} =~ /^(text|jsonb|timestamptz)/ ? $1
	  : 'number';
}
my $SCHEMA = <<"SQL";
CREATE DOMAIN small AS smallint CHECK (VALUE <= 20);
CREATE DOMAIN few AS small CHECK (VALUE BETWEEN 1 AND 30);
CREATE FUNCTION joined(text, text) RETURNS text IMMUTABLE STRICT LANGUAGE sql RETURN \$1 || \$2;
CREATE TABLE t (id int PRIMARY KEY, @{[ join ', ', map { "$_->{name} $_->{type}" } @COLUMNS ]});
CREATE FUNCTION outcome(statement text) RETURNS text LANGUAGE plpgsql AS \$\$
BEGIN
	EXECUTE statement;
	RETURN 'ok';
EXCEPTION WHEN check_violation OR numeric_value_out_of_range OR data_exception THEN
	RETURN SQLSTATE;
END \$\$;
SQL

my $g = Converge->new_group(names => [qw(a b c)], one_server => 1);
my @nodes = map { $_->as_owner } $g->nodes;
my $plain = Converge::Node->new('plain', $g->node('a')->server, 'postgres');
$g->migrate($SCHEMA);
$g->replicate('t') if $g->{by_hand};
$plain->sql($SCHEMA);
my (undef, undef, $warnings) = $nodes[0]->try(
	join '',
	map { "SELECT converge.set_strategy('t', '$_->{name}', '$_->{strategy}');" }
	  grep { $_->{strategy} } @COLUMNS);
is($warnings, '', 'set_strategy() does not warn of constraints that merges keep');
$g->wait_converged;

# ------------------------------------------------------------------------------------------------
# Law 1: one node after the other, beside a plain table
# ------------------------------------------------------------------------------------------------

# Any value of a column, valid or not.
sub any_value
{
	my ($c) = @_;
	my %values = (
		number => [
			0, 1, 7, 12, 18, -3, '0.1', '0.3', '2.50', '9.999',
			$c->{type} =~ /^(float8|numeric$)/ ? ('1e20', "'-0'") : ()
		],
		text => [qw('' 'x' 'y')],
		timestamptz => [ q('2020-01-01'), q('infinity') ],
		array =>
		  [ map { "'$_'" } split ' ', '{} {1} {3,1,2} {2,1,3} {1,1,2} {2,NULL} [0:1]={5,4}' ],
		jsonb =>
		  [ map { "'$_'" } split ' ', '{} null 7 [1] {"a":1} {"a":{"b":2},"c":null} {"a":{}}' ],
		prose => [ q(''), q('x'), q('x y x'), q(E'é\n\n1.5 '), q(repeat('long text ', 40)) ],
		json_list =>
		  [ map { "'$_'" } split ' ', '[] null {} [1] [1.0,1.00] [[],{"a":[2]},null] ["a,b",1]' ]);
	return rand() < 0.2 ? 'NULL' : pick(@{ $values{ $c->{sort} } });
}

# Any expression for an UPDATE of a column.
sub any_expression
{
	my ($c) = @_;
	my $n = $c->{name};
	my %changes = (
		number => [ "$n + 1", "$n - 5", "coalesce($n, 0) + 0.7" ],
		array => [ "$n || '{9}'", "array_remove($n, '1')" ],
		jsonb => [ qq($n || '{"d": 4}'), "$n - 'a'" ],
		prose => [ "$n || ' end'", "replace($n, 'x', 'ä')", "substr($n, 3)" ],
		json_list => [ "$n || '[9]'", "$n - 0" ]);
	return $changes{ $c->{sort} } && rand() < 0.5
	  ? pick(@{ $changes{ $c->{sort} } })
	  : any_value($c);
}

sub any_statement
{
	my @ids = @_;
	my $id = pick(@ids);
	my @some = (shuffle @COLUMNS)[ 0 .. 3 ];
	my $what = rand;
	return "DELETE FROM t WHERE id = $id" if $what < 0.04;
	return sprintf "INSERT INTO t (id, %s) VALUES ($id, %s) ON CONFLICT DO NOTHING",
	  join(', ', map { $_->{name} } @some), join(', ', map { any_value($_) } @some)
	  if $what < 0.2;
	return sprintf "UPDATE t SET %s WHERE id = $id",
	  join ', ', map { "$_->{name} = " . any_expression($_) } @some;
}

my $COLUMN_LIST = join ', ', 'id', map { $_->{name} } @COLUMNS;

sub one_after_the_other_ok
{
	my ($what, @ids) = @_;
	my $rows = "SELECT ($COLUMN_LIST) FROM t WHERE id IN (@{[ join ',', @ids ]}) ORDER BY id";
	for my $node (shuffle @nodes)
	{
		my $script = join '',
		  map { 'SELECT outcome($q$' . any_statement(@ids) . "\$q\$); $rows;" } 1 .. 100;
		is_deeply(
			[ split /\n/, $node->sql($script) ],
			[ split /\n/, $plain->sql($script) ],
			"$what: each statement has the result that it has in a plain table");
		$g->wait_converged;
		is($_->sql($rows), $plain->sql($rows), "$what: all nodes have the plain table's rows")
		  for grep { $_ != $node } @nodes;
	}
	return;
}

# ------------------------------------------------------------------------------------------------
# Laws 2 and 3: all nodes at once
# ------------------------------------------------------------------------------------------------

my $token = 100;
my %FIRST = (
	number => 10,
	text => q('t'),
	timestamptz => 'now()',
	array => q('{3,2,1}'),
	prose => q('3 and 2 and 1' || repeat(' and so on', 40)),
	json_list => q('[3,2,1]'),
	jsonb => q('{"a": 0, "b": 0, "in": {"x": 0}}'));

# A write of one node to a column that has its first value: its expression, and what it means.
sub new_write
{
	my ($c) = @_;
	my ($n, $sort) = @$c{qw(name sort)};
	$token++;
	return { sql => 'clock_timestamp()' } if $sort eq 'timestamptz';
	return { sql => 'NULL', is_null => 1 } if rand() < 0.08;
	return { sql => "'w$token'", adds => "w$token" } if $sort eq 'text';
	if ($sort eq 'number')
	{
		my $by = pick(grep { 10 + $_ >= ($c->{low} // -99) } -10, -7, -6, -1, -1, 4, 5, 5);
		return { sql => "$n + $by", by => $by };
	}
	if ($sort eq 'prose')
	{
		my $gone = pick(1 .. 3);
		return pick(
			{ sql => "$n || ' $token'", adds => $token },
			{ sql => "regexp_replace($n, '\\m$gone\\M', '')", removes => $gone },
			{
				sql => "regexp_replace($n, '\\m$gone\\M', '$token')",
				adds => $token,
				removes => $gone
			});
	}
	if ($sort eq 'json_list')
	{
		my $gone = pick(1 .. 3);
		return pick({ sql => "$n || '[$token]'", adds => $token },
			{ sql => "'[$token]' || ($n - (3 - $gone))", adds => $token, removes => $gone });
	}
	if ($sort eq 'array')
	{
		my $gone = pick(1 .. 3);
		return pick(
			{ sql => "$n || '{$token}'", adds => $token },
			{ sql => "array_remove($n, '$gone')", removes => $gone },
			{ sql => "'{$token}' || array_remove($n, '$gone')", adds => $token, removes => $gone },
			$c->{law} eq 'list' ? () : { sql => "'{1,3,2}'" });
	}
	my $path = pick('a', 'b', 'new', 'in,x', 'in,y');
	return pick({ sql => "jsonb_set($n, '{$path}', '[$token]')", path => $path, to => [$token] },
		{ sql => "$n - 'a'", path => 'a' });
}

sub at_path
{
	my ($value, $path) = @_;
	$value = ref $value eq 'HASH' ? $value->{$_} : undef for split /,/, $path;
	return text($value);
}

sub is_on_record
{
	my ($losses, $value) = @_;
	return any { text($_->{lost}) eq text($value) } @$losses;
}

sub unrecorded
{
	my ($result, $losses, @writes) = @_;
	return map { "$_->{sql} is gone" }
	  grep { text($_->{value}) ne text($result) && !is_on_record($losses, $_->{value}) } @writes;
}

# What is wrong with the numbers of a merged text or list, which began as 3, 2 and 1.
sub wrong_items
{
	my ($items, $losses, @writes) = @_;
	my @edits = grep { !$_->{is_null} } @writes;
	my %gone = map { $_->{removes} ? ($_->{removes} => 1) : () } @edits;
	my $overlap = keys %gone < grep { $_->{removes} } @edits;
	my %count;
	$count{$_}++ for @{ $items // [] };
	my $lost = text([ map { $_->{lost} } @$losses ]);
	my @wrong = map { "$_->{sql} is gone" }
	  grep { $_->{adds} && !$count{ $_->{adds} } && $lost !~ /\b$_->{adds}\b/ } @edits;
	return @wrong, defined $items ? 'NULL is gone' : @edits && !@$losses ? 'an edit is gone' : ()
	  if @edits < @writes;
	push @wrong, 'the old items are wrong'
	  if join('', grep { $_ < 4 } @$items) ne join '', grep { !$gone{$_} } 3, 2, 1;
	push @wrong, 'an item is doubled' if any { $_ > 1 } values %count;
	push @wrong, 'it is reported' if @$losses && !$overlap;
	return @wrong;
}

# Each law gets the column, its merged value, its losses on all nodes, and two or more writes with
# the value that each has left on its node.  It returns what is wrong.
my %LAWS = (
	plain => sub { my (undef, @rest) = @_; return unrecorded(@rest) },
	number => sub {
		my (undef, $result, $losses, @writes) = @_;
		my @same = grep { $_->{by} && text($_->{value}) eq text($result) } @writes;
		return unrecorded($result, $losses, @writes),
		  @same > 1 && !is_on_record($losses, $result) ? 'two changes count as one' : ();
	},
	silent => sub {
		my (undef, $result, $losses, @writes) = @_;
		return @$losses ? 'it is reported' : (),
		  (any { text($_->{value}) eq text($result) } @writes) ? () : 'it was not written';
	},
	sum => sub {
		my ($c, $result, $losses, @writes) = @_;
		my $sum = 10 + sum0 map { $_->{by} // 0 } @writes;
		my $shown = min(max($sum, $c->{low} // -99), $c->{high} // 99);
		if (any { $_->{is_null} } @writes)
		{
			return 'NULL is gone' if defined $result;
			return (any { $_->{by} } @writes) && !@$losses ? 'a count is gone' : ();
		}
		return "it should be $shown" if ($result // -99) != $shown;
		return "the sum $sum is not reported"
		  if $shown != $sum && !any { $_->{kind} eq 'out_of_range' && $_->{lost} == $sum } @$losses;

		# with three writers, a node may have seen the sum of only two
		my $least = @writes == 2 ? $sum : 10 + sum0 map { min($_->{by} // 0, 0) } @writes;
		my %is_due = (
			out_of_range => @writes > 2 || $shown != $sum,
			below_zero => $least < 0 && !defined $c->{low});
		return grep { !$is_due{$_} } map { $_->{kind} } @$losses;
	},
	extreme => sub {
		my ($c, $result, $losses, @writes) = @_;
		my @values = grep { defined } map { $_->{value} } @writes;
		my $wanted = $c->{strategy} eq 'max' ? max @values : min @values;
		return text($result) ne text($wanted) ? "it should be $wanted" : @$losses ? 'reported' : ();
	},
	contains => sub {
		my (undef, $result, $losses, @writes) = @_;
		return @$losses ? 'it is reported' : (),
		  map { "$_ is gone" } grep { defined && text($result) !~ /$_/ } map { $_->{adds} } @writes;
	},
	siblings => sub {
		my ($c, undef, undef, @writes) = @_;
		my $kept = $nodes[0]->sql(
			"SELECT (sibling).$c->{name}
			FROM converge.siblings(NULL::t, '{\"id\": $writes[0]{id}}')");
		return map { "$_ is gone" } grep { defined && $kept !~ /$_/ } map { $_->{adds} } @writes;
	},
	set => sub {
		my (undef, $result, $losses, @writes) = @_;
		my %has = map { $_ => 1 } @{ $result // [] };
		if (any { $_->{is_null} } @writes)
		{
			return defined $result && !is_on_record($losses, undef) ? 'NULL is gone' : (),
			  map { "$_ is gone" } grep { defined && !$has{$_} && text($losses) !~ /\b$_\b/ }
			  map { $_->{adds} } @writes;
		}
		my %gone = map { ($_->{removes} // 0) => 1 } @writes;
		my $wanted = join ' ', sort grep { $_ && !$gone{$_} } 1 .. 3, map { $_->{adds} } @writes;
		return join(' ', sort @$result) ne $wanted ? "it should be $wanted" : (),
		  @$losses ? 'it is reported' : ();
	},
	list => sub { my (undef, @rest) = @_; return wrong_items(@rest) },
	words => sub {
		my (undef, $result, @rest) = @_;
		return wrong_items(defined $result ? [ $result =~ /\d+/g ] : undef, @rest);
	},
	keys => sub {
		my (undef, $result, $losses, @writes) = @_;
		my @paths = grep { defined } map { $_->{path} } @writes;
		return 'it is reported' if @$losses && uniq(@paths) == @writes;
		return map { "$_->{sql} is gone" } grep {
			my $w = $_;
			$w->{path} && !any { at_path($_, $w->{path}) eq text($w->{to}) } $result,
			  map { $_->{lost} }
			  @$losses
		} @writes;
	});

sub rows_of
{
	my ($node) = @_;
	return $json->decode($node->sql('SELECT jsonb_object_agg(id, to_jsonb(t)) FROM t'));
}

# The losses of all nodes, by row and column.
sub all_losses
{
	my %losses;
	push @{ $losses{"$_->{key}{id} @{[ $_->{column_name} // 'row' ]}"} }, $_
	  for map { @{ $json->decode($_) } }
	  map { $_->sql(q{SELECT coalesce(jsonb_agg(l), '[]') FROM converge.losses l}) } @nodes;
	return \%losses;
}

sub insert_rows
{
	my @ids = @_;
	my $values = join ', ', map { $FIRST{ $_->{sort} } } @COLUMNS;
	pick(@nodes)->sql(
		"INSERT INTO t ($COLUMN_LIST) SELECT i, $values
		FROM generate_series($ids[0], $ids[-1]) i");
	return $g->wait_converged;
}

# Have a node write to some columns of these rows, and return the writes.
sub write_some
{
	my ($node, $share, @ids) = @_;
	my @writes;
	for my $id (@ids)
	{
		push @writes, map { +{ %{ new_write($_) }, id => $id, column => $_->{name} } }
		  grep { rand() < $share } @COLUMNS;
	}
	$node->sql(join '',
		map { "UPDATE t SET $_->{column} = $_->{sql} WHERE id = $_->{id};" } shuffle @writes);
	my $rows = rows_of($node);
	$_->{value} = $rows->{ $_->{id} }{ $_->{column} } for @writes;
	return @writes;
}

sub judge_cell
{
	my ($c, $result, $losses, @writes) = @_;
	return $LAWS{ $c->{law} }->($c, $result, $losses, @writes) if @writes > 1;
	return @$losses ? 'it is reported without a conflict' : (),
	  map { "$_->{sql} was changed" } grep { text($_->{value}) ne text($result) } @writes;
}

# Returns the rows in which no column is held at a bound.
sub all_at_once_ok
{
	my ($what, @ids) = @_;
	insert_rows(@ids);
	$g->pause;
	my %writes;
	push @{ $writes{"$_->{id} $_->{column}"} }, $_
	  for map { write_some($_, 0.55, @ids) } shuffle @nodes;
	$g->resume;
	$g->converged_ok($what, 't');
	my ($rows, $losses) = (rows_of($nodes[0]), all_losses());
	is(join(' ', grep { !$rows->{$_} } @ids), '', "$what: no row is taken away");
	my (@wrong, %held);

	for my $id (@ids)
	{
		for my $c (@COLUMNS)
		{
			my ($cell, $result) = ("$id $c->{name}", $rows->{$id}{ $c->{name} });
			my @writes = @{ $writes{$cell} // [] };
			$held{$id} ||= any { $_->{kind} eq 'out_of_range' } @{ $losses->{$cell} // [] };
			push @wrong,
			  map { "row $id, " . text([ $c, $result, \@writes ]) . ": $_" }
			  judge_cell($c, $result, $losses->{$cell} // [], @writes);
		}
	}
	is(join("\n", @wrong), '', "$what: every write is in the result or in a record");
	cmp_ok(scalar(grep { $_ } values %held), '>', 0, "$what: some sums have passed a bound");
	return grep { !$held{$_} } @ids;
}

# One node writes one column of each row, and another deletes the row afterwards.
sub write_and_delete_ok
{
	my ($what, @ids) = @_;
	my ($writer, $deleter) = shuffle @nodes;
	my @writes = map { +{ %{ new_write($COLUMNS[$_]) }, id => $ids[$_], c => $COLUMNS[$_] } }
	  grep { $COLUMNS[$_]{sort} ne 'timestamptz' } 0 .. $#COLUMNS;
	insert_rows(@ids);
	$g->pause;
	$writer->sql(join '',
		map { "UPDATE t SET $_->{c}{name} = $_->{sql} WHERE id = $_->{id};" } @writes);
	my $written = rows_of($writer);
	$deleter->write_after($writer);
	$deleter->sql("DELETE FROM t WHERE id BETWEEN $ids[0] AND $ids[-1]");
	$g->resume;
	$g->wait_converged;
	Choices::take($deleter, 't', 'restore');
	my $rows = rows_of($deleter);
	is_deeply(
		[ map { $rows->{ $_->{id} } && $rows->{ $_->{id} }{ $_->{c}{name} } } @writes ],
		[ map { $written->{ $_->{id} }{ $_->{c}{name} } } @writes ],
		"$what: each write that a delete has taken can be restored");
	return $g->wait_converged;
}

for my $round (1 .. $ROUNDS)
{
	my $first = 1000 * $round;
	one_after_the_other_ok("round $round", $first .. $first + 3);
	my @merged = all_at_once_ok("round $round", $first + 100 .. $first + 100 + $ROWS);
	@merged = @merged[ 0 .. min 3, $#merged ];
	if (@merged)
	{
		$plain->sql(
			$nodes[0]->sql(
				"SELECT format('INSERT INTO t SELECT (%L::t).*;', ($COLUMN_LIST))
				FROM t WHERE id IN (@{[ join ',', @merged ]})"));
		one_after_the_other_ok("round $round, after a merge", @merged);
	}
	write_and_delete_ok("round $round", $first + 200 .. $first + 200 + $#COLUMNS);
}

# ------------------------------------------------------------------------------------------------
# Law 2: constraints that a merge can violate
# ------------------------------------------------------------------------------------------------

my @RISKS = (
	[ 'int CHECK (v <> 3)', 'counter', 1, 'v + 1', 'v + 1' ],
	[ 'float8 CHECK (v > 0)', 'counter', 2, 'v - 1', 'v - 1' ],
	[ 'int, twice int GENERATED ALWAYS AS (2 * v) STORED CHECK (twice < 6)', 'counter', 1, 2, 2 ],
	[ 'int[] CHECK (cardinality(v) < 3)', 'set', q('{1}'), 'v || 2', 'v || 3' ],
	[ 'int[] CHECK (cardinality(v) < 3)', 'union', q('{1}'), 'v || 2', 'v || 3' ],
	[ q(jsonb CHECK (v <> '{}')), 'jsonb_merge', q('{"a": 1, "b": 1}'), "v - 'a'", "v - 'b'" ],
	[ 'int[] CHECK (cardinality(v) < 3)', 'list', q('{1}'), 'v || 2', 'v || 3' ],
	[ 'text CHECK (length(v) < 4)', 'text', q('a'), q(v || ' b'), q(v || ' c') ],
	[ 'short', 'function:public.longer', q(''), q('ab'), q('cd') ]);
$g->migrate(
	join '', 'CREATE DOMAIN short AS text CHECK (length(VALUE) < 4);
		CREATE FUNCTION longer(short, short) RETURNS short IMMUTABLE LANGUAGE sql RETURN $1 || $2;',
	map { "CREATE TABLE r$_ (id int PRIMARY KEY, v $RISKS[$_][0]);" } 0 .. $#RISKS);
$g->replicate(map { "r$_" } 0 .. $#RISKS) if $g->{by_hand};
for my $i (0 .. $#RISKS)
{
	my ($type, $strategy, $first) = @{ $RISKS[$i] };
	like(
		(   $nodes[0]->try(
				"SELECT converge.set_strategy('r$i', 'v', '$strategy');
				INSERT INTO r$i VALUES (1, $first)"))[2],
		qr/WARNING:  merged values can violate constraints of table "r$i": "\w+_check"\n/,
		"set_strategy() warns of $strategy for $type");
}
$g->wait_converged;
$g->pause;
for my $side (0, 1)
{
	$nodes[$side]->sql(join '', map { "UPDATE r$_ SET v = $RISKS[$_][3 + $side];" } 0 .. $#RISKS);
}
my @before = map { $nodes[0]->sql("SELECT v FROM r$_") } 0 .. $#RISKS;
$g->resume;
$g->wait_converged;
is( $nodes[1]->sql('SELECT count(*) FROM converge.quarantined_rows'),
	scalar @RISKS,
	'rows without a valid merge are quarantined');
Choices::take($nodes[0], "r$_", 'restore') for 0 .. $#RISKS;
$g->wait_converged;
is_deeply([ map { $nodes[2]->sql("SELECT v FROM r$_") } 0 .. $#RISKS ],
	\@before, 'the offered command brings each of them back on all nodes');

done_testing();
