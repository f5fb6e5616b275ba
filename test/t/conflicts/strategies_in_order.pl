# A node that is behind gets a migration and the strategies that were set before and after it all
# at once.  It adopts each where the origin has set it, and needs no change of data for that.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = $g->nodes;

# What the origin does to a table #, whose column n is a counter and m a max; its strategies then.
my @cases = (
	[
		'a new table',
		q{CREATE TABLE new_# (id int PRIMARY KEY, n int); }
		  . q{SELECT converge.set_strategy('new_#', 'n', 'min')},
		'm max, n counter, n min'
	],
	[
		'a new column',
		q{ALTER TABLE # ADD o int; SELECT converge.set_strategy('#', 'o', 'min')},
		'm max, n counter, o min'
	],
	[
		'a type that the new strategy needs',
		q{ALTER TABLE # ALTER v TYPE jsonb USING v::jsonb; }
		  . q{SELECT converge.set_strategy('#', 'v', 'jsonb_merge')},
		'm max, n counter, v jsonb_merge'
	],
	[
		'a type that the old strategy forbids',
		q{SELECT converge.set_strategy('#', 'n', 'lww'); ALTER TABLE # ALTER n TYPE text},
		'm max, n lww'
	],
	[
		'a column made anew',
		q{ALTER TABLE # DROP n; ALTER TABLE # ADD n int[]; }
		  . q{SELECT converge.set_strategy('#', 'n', 'union')},
		'm max, n union'
	],
	[
		'a column made anew without one',
		q{SELECT converge.set_strategy('#', 'n', 'min'); ALTER TABLE # DROP n; }
		  . q{ALTER TABLE # ADD n int},
		'm max'
	],
	[
		'a name that passes on',
		q{ALTER TABLE # RENAME n TO o; ALTER TABLE # RENAME m TO n},
		'n max, o counter'
	],
	[
		'a table made anew',
		q{DROP TABLE #; CREATE TABLE # (id int PRIMARY KEY, n int); }
		  . q{SELECT converge.set_strategy('#', 'n', 'min')},
		'n min'
	]);

my $tables = 0;
for my $way ('the log', 'a resync')
{
	my @expected;
	for my $case (@cases)
	{
		my ($what, $sql, $strategies) = @$case;
		push @expected, [ "$what, step by step", 't' . ++$tables, $sql, $strategies ],
		  [ "$what, in one transaction", 't' . ++$tables, "BEGIN; $sql; COMMIT", $strategies ];
	}
	$g->all(join '', map { <<'SQL' =~ s/#/$_->[1]/gr } @expected);
CREATE TABLE # (id int PRIMARY KEY, n int, m int, v text);
SELECT converge.set_strategy('#', 'n', 'counter');
SELECT converge.set_strategy('#', 'm', 'max');
SQL
	$g->pause;
	$a->as_owner->sql(join ";\n", map { $_->[2] =~ s/#/$_->[1]/gr } @expected);
	cut_log($a) if $way eq 'a resync';
	my $clock = $a->sql('SELECT progress FROM converge.node_info()');
	$g->resume;
	ok($b->happens("SELECT progress OPERATOR(converge.>=) '$clock' FROM converge.node_info()"),
		"b catches up by $way")
	  or diag $b->sql('SELECT last_error FROM converge.stat_peers');

	for my $case (@expected)
	{
		my ($what, $table, undef, $strategies) = @$case;
		my $query =
		  qq{SELECT string_agg(column_name || ' ' || strategy, ', ' ORDER BY column_name, strategy)
			FROM converge.strategies WHERE "table"::text IN ('$table', 'new_$table')};
		is_deeply([ map { $_->sql($query) } $a, $b ], [ ($strategies) x 2 ], "$way: $what");
	}
	is($b->sql('SELECT error FROM converge.command_results WHERE error IS NOT NULL'),
		'', "$way: no command has failed");
}
is($b->sql(resync_of('a', 'state')), 'done', 'b has caught up by a resync the second time');

# One node sets a strategy while the other changes the column.  The strategy stays where it fits.
my @concurrent = (
	[ 'a type that it cannot have', 'counter', 'ALTER n TYPE text', '' ],
	[ 'a type that it can have', 'counter', 'ALTER n TYPE bigint', 'counter' ],
	[ 'values that are computed anew', 'max', 'ALTER n TYPE int USING n + 1', 'max' ],
	[ 'a check with another column', 'max', 'ADD CHECK (n <= m)', '' ],
	[ 'a column made anew', 'max', 'DROP n, ADD n int', '' ]);
$g->all(
	join '',
	map { "CREATE TABLE c$_ (id int PRIMARY KEY, n int, m int); INSERT INTO c$_ VALUES (1, 1, 5);" }
	  0 .. $#concurrent);
$g->pause;
for my $i (0 .. $#concurrent)
{
	$b->as_owner->sql("SELECT converge.set_strategy('c$i', 'n', '$concurrent[$i][1]')");
	$a->as_owner->sql("ALTER TABLE c$i $concurrent[$i][2]");
}
$g->resume;
$g->converged_ok('strategies beside migrations', map { "c$_" } 0 .. $#concurrent);
for my $i (0 .. $#concurrent)
{
	my ($what, undef, undef, $left) = @{ $concurrent[$i] };
	my $query = qq{SELECT strategy FROM converge.strategies WHERE "table" = 'c$i'::regclass};
	is_deeply(
		[ map { $_->sql($query) } $a, $b ],
		[ ($left) x 2 ],
		"both nodes have the same strategy beside $what");
}
is($b->sql('SELECT error FROM converge.command_results WHERE error IS NOT NULL'),
	'', 'no command has failed');

done_testing();
