# docs/applications/decide/index.html computes what nodes do: how values merge, how long a change
# travels.  Every statement that it shows can be run.
use strict;
use warnings;
use Browser;
use Converge;
use File::Basename;
use Pace;
use PostgreSQL::Test::Utils;
use Test::More;

plan skip_all => 'there is no Chromium' unless Browser::program();

# Values of a kind of column: at first, written on paris, written on london a moment later.
my %type = (
	counter => 'bigint',
	max => 'int',
	min => 'int',
	gset => 'text[]',
	set => 'text[]',
	cart => 'jsonb',
	json => 'jsonb',
	text => 'text',
	plain => 'text');
my %values = (
	counter => [ [ 10, 15, 8 ], [ 0, 0, -3 ] ],
	max => [ [ 10, 42, 17 ], [ 50, 3, 4 ], [ 5, 5, 4 ] ],
	min => [ [ 10, 7, 9 ], [ 1, 30, 20 ] ],
	gset => [ [ 'red', 'red, new', 'red, sale' ] ],
	set => [
		[ 'red, new', 'red, sale', 'red, new, tall' ],
		[ 'a, b', 'c', 'c, b' ],
		[ 'a', '', 'a, b' ]
	],
	cart => [
		[ '{"book": 1, "pen": 1}', '{"pen": 1}', '{"book": 1, "pen": 3, "tea": 1}' ],
		[ '{"apple": 3}', '{"apple": 1}', '{"apple": 1}' ],
		[ '{"pen": 2}', '{}', '{"pen": 5}' ],
		[ '{}', '{"pen": 2}', '{"pen": 1}' ]
	],
	json => [
		[
			'{"size": 1, "color": "red"}', '{"size": 2, "color": "red"}',
			'{"size": 1, "new": true}'
		],
		[ '{"a": {"b": 1, "c": 2}}', '{"a": {"b": 5, "c": 2}}', '{"a": {"b": 6, "d": [1]}}' ],
		[ '{"a": {"b": 1}}', '{"a": {"b": 1, "c": 2}}', '{}' ],
		[ '{"a": {"b": 1}}', '{}', '{"a": {"b": 1, "c": 2}}' ],
		[ '{"a": {"b": 1}}', '{"a": 5}', '{}' ],
		[ '{"a": 1, "b": 1}', '{"a": 2, "b": 1}', '{"b": 1}' ],
		[ '{"a": 1}', '{"a": {"x": 1}}', '{"a": 2}' ],
		[ '{"a": 1}', '{"a": 2}', '{"a": {"x": 1}}' ]
	],
	text => [
		[ 'Tea at four.', 'Green tea at four.', 'Tea at five.' ],
		[ 'ab', 'b', 'abc' ],
		[ 'same', 'same', 'other' ]
	],
	plain => [ [ 'Main Street', 'High Street', 'Mill Lane' ], [ 'same', 'other', 'same' ] ]);

# Names are text, whatever they contain.
my ($table, $column) = (q{we"ird's \\ <script>alert(1)</script>}, q{Größe & "x'});
my @merges;
for my $kind (sort keys %values)
{
	push @merges, map {
		{
			kind => $kind,
			start => "$$_[0]",
			paris => "$$_[1]",
			london => "$$_[2]",
			table => "$table $kind",
			column => $column
		}
	} @{ $values{$kind} };
}
my @times = (
	{ nodes => 2, topology => 'ring' },
	{ nodes => 6, topology => 'mesh' },
	{ nodes => 7, topology => 'star' },
	{ nodes => 9, topology => 'ring' },
	{ nodes => 9, topology => 'chain' },
	{ nodes => 3, topology => 'random', fanout => 2 },
	map {
		my $nodes = $_;
		map { { nodes => $nodes, topology => 'random', fanout => $_ } } 1 .. 4
	} 4,
	16,
	64);
my $page = slurp_file(dirname(__FILE__) . '/../../../docs/applications/decide/index.html');
my $answer = Browser::run(
	$page,
	slurp_file(dirname(__FILE__) . '/decide.js'),
	{
		page => $page,
		merges => [ @merges, { kind => 'other', table => 'booking', column => 'state' } ],
		facts => [
			'',
			'SELECT 1',
			'{"check": 1}',
			' jsonb_build_object'
			  . "\n-----\n"
			  . ' {"nodes": 5, "tables": 2, "strategies": 3, "conflicts": 0, "lag": null, '
			  . '"convergence": [], "advice": null,'
			  . ' "check": [{"level": "fail", "subject": "table <b>x</b>", "finding": '
			  . '"<script>alert(1)</script>", "what_to_do": null}]}'
			  . "\n(1 row)"
		],
		scores => [
			{ map { $_ => 10 } qw(latency experience complexity) },
			{ cost => 10, availability => 10, throughput => 10, scale => 10, complexity => 1 }
		],
		answers => [
			map {
				my %yes = map { $_ => 1 } @$_;
				+{ map { $_ => $yes{$_} ? 'yes' : 'no' } qw(exact causal apart own back) }
			} [qw(exact causal)],
			[qw(causal apart)],
			['causal'],
			[qw(own back apart)],
			['own'],
			['back'],
			[]
		],
		times => [
			(   map { { regions => 1, clashes => 0, interval => 0, rtt => 1.5, apply => 0.5, %$_ } }
				  @times),
			{
				nodes => 4,
				topology => 'ring',
				regions => 2,
				hop => 100,
				rtt => 2,
				apply => 1,
				interval => 10,
				updates => 1000,
				clashes => 10
			}
		]
	});

is_deeply($answer->{loaded}, [], 'the page loads nothing');
cmp_ok($answer->{wider}, '<=', 0, 'the page fits a phone');
is_deeply($answer->{scores}, [ [ 70, 20 ], [ 33, 78 ] ], 'both sides are scored');
is($answer->{link}{regions}, '2', 'a link has what was chosen');
my @called = (
	qr/^Strong consistency .*banking, inventory, auctions/,
	qr/^Causal.* vector clocks .*feeds, comments and messages/,
	qr/^Causal.* logical clocks .*feeds/,
	qr/^Read your writes, and monotonic reads /,
	qr/^Read your writes /,
	qr/^Monotonic reads /,
	qr/^Eventual consistency .*analytics, metrics, logs/);
like($answer->{called}[$_], $called[$_], 'answers lead to a level and what it is for')
  for 0 .. $#called;
# two rounds of 10 + 2 + 1 ms, one of them from region to region; a tenth of what is written
# meanwhile is applied once more
is($answer->{times}[-1]{total}, 'About 139 ms', 'interval, regions and conflicts take their time');

is_deeply(
	[ map { $_->[0] } @{ $answer->{known} } ],
	[ '', ('This is not what the query gives.') x 2, 'table <b>x</b><script>alert(1)</script>' ],
	'what a node answers is text');
is_deeply(
	[ @{ $answer->{known}[3] }[ 1 .. 3 ] ],
	[ '3 columns in 2 tables have one; in all others the later write wins.', 0, 5 ],
	'the answer of a node is shown where it belongs');

# --- the same on two nodes ---------------------------------------------------------------
my $g = Converge->new_group(names => [qw(paris london)], exclude => 'all', one_server => 1);
my ($paris, $london) = $g->nodes;

sub literal { my ($value) = @_; $value =~ s/'/''/g; return "'$value'" }
sub quoted { my ($name) = @_; $name =~ s/"/""/g; return qq{"$name"} }

# What is typed, as a value of the column.
sub value
{
	my ($kind, $value) = @_;
	$value = '{' . join(',', map { qq{"$_"} } split /, /, $value) . '}' if $type{$kind} eq 'text[]';
	return literal($value) . ($type{$kind} eq 'text' ? '' : "::$type{$kind}");
}

$column = quoted($column);
my %sql;
for my $i (0 .. $#merges)
{
	my $m = $merges[$i];
	@$m{qw(merged sql)} = @{ $answer->{merges}[$i] }{qw(merged sql)};
	my ($kind, $name) = ($m->{kind}, quoted($m->{table}));
	$sql{tables}{$kind} =
	  "CREATE TABLE $name (id int PRIMARY KEY, $column $type{$kind}); SELECT converge.replicate("
	  . literal($name) . ')';
	$sql{settings}{$kind} = $m->{sql};
	$sql{start} .= "INSERT INTO $name VALUES ($i, " . value($kind, $m->{start}) . ");\n";
	for my $node (qw(paris london))
	{
		$sql{$node} .=
		  "UPDATE $name SET $column = " . value($kind, $m->{$node}) . " WHERE id = $i;\n";
	}
	my $merged = $m->{merged} eq '(empty)' ? '' : $m->{merged};
	$sql{check} .=
		"SELECT $column\::$type{$kind} = "
	  . value($kind, $merged)
	  . ", $column\::$type{$kind} FROM $name WHERE id = $i;\n";
}
$g->all(join ";\n", values %{ $sql{tables} });
$paris->sql($sql{start});
$g->wait_converged;
my @everywhere = grep { /^-- on every node/ } values %{ $sql{settings} };
$g->all(join "\n", @everywhere);
$paris->sql(join "\n", grep { !/^-- on every node/ } values %{ $sql{settings} });
$g->wait_converged;
$g->pause;
$_->sql($sql{ $_->name }) for $g->nodes;
$g->resume;
$g->wait_converged;
my @become = split /\n/, $paris->sql($sql{check});

for my $i (0 .. $#merges)
{
	my $m = $merges[$i];
	like($become[$i], qr/^t\|/,
		"$m->{kind}: of $m->{start} become $m->{paris} and $m->{london}: $m->{merged}");
}

# --- what it shows can be run ---------------------------------------------------------------
$g->all(
	"CREATE TABLE booking (id int PRIMARY KEY, state text); SELECT converge.replicate('booking')");
my ($function, $strategy) = split /^(?=-- and then on one)/m, $answer->{merges}[-1]{sql};
$g->all($function);
$paris->sql($strategy);
is($paris->sql("SELECT strategy FROM converge.strategies WHERE column_name = 'state'"),
	'function:public.merge_state', 'the example function of the page merges');
my @statements = ((values %{ $answer->{levels} }), @{ $answer->{queries} });
my ($rc, $out, $err) = $paris->try(join "\n", map { "$_\n;RESET ALL;" } @statements);
is($rc, 0, 'every statement that the page shows can be run') or diag $err;

# --- what a node says is filled in ----------------------------------------------------------
$g->all('CREATE TABLE seats (id int PRIMARY KEY, free int DEFAULT 0 CHECK (free >= 0), looks int)');
$g->all(
	'CREATE FUNCTION book(int) RETURNS void LANGUAGE sql AS $$ UPDATE seats SET free = free - 1
	WHERE id = $1 $$'
);
$g->all(
	'CREATE FUNCTION look(int) RETURNS void LANGUAGE sql AS $$ UPDATE seats SET looks = looks + 1
	WHERE id = $1 $$'
);
$g->replicate('seats');
$paris->wait_for(
	'SELECT count(p99_ms) FROM converge.stat_convergence WHERE origin = \'everywhere\'', 1);
$paris->sql(
	"INSERT INTO converge.found_differences (relid, peer, key, kind)
	VALUES ('seats'::regclass, 'london', '', 'content')"
);
# a link that is slow for a moment is told as well
my ($facts, $pause);
for (1 .. 100)
{
	$facts = $paris->sql($answer->{facts});
	last if $facts !~ /"subject": "peer /;
	Pace::rest($pause);
}
like($facts, qr/^\{.*"nodes": 2,.*\}$/, 'the query whose answer the page takes can be run');
is($paris->sql(q{SELECT count(*) > 0 FROM converge.check() WHERE subject ~ '^table .* text"?$'}),
	't', 'a merged word that nobody has written is a finding');
# as watch/latency_percentiles.pl finds it
my $wrong_clock =
	'{"level": "fail", "subject": "peer london", "finding": '
  . '"clock is 5.0 s ahead of the local clock", "what_to_do": ""}';
my ($now, $later) = @{
	Browser::run($page,
		<<'JS', { facts => [ $facts, $facts =~ s/"check": \[/"check": [$wrong_clock, /r ] }) };
answer(question.facts.map(text => {
	at('facts').value = text;
	at('facts').dispatchEvent(new Event('input', { bubbles: true }));
	return [...READY.map((_, i) => `known${i}`), ...PITFALLS.map((_, i) => `met${i}`), 'parts']
		.map(id => at(id).textContent);
}));
JS
my @expected_of_node = (
	qr/^99 % of this node.* changes are everywhere within [\d.]+ m?s\.$/,
	qr/^\d+ columns in \d+ tables have one; .* See the advice above\.$/,
	qr/^The node has found .*Has an alert told you\?$/,
	qr/^The node has found something in 3 tables: see above\.$/,    # seats, json and text
	qr/^No clock is off/,
	qr/^\d+ conflicts are on record\.$/,
	qr/^What this node shows of its peers is [\d.]+ m?s old at most\.$/,
	qr/^$/,
	qr/^Here a write can get lost in .*/,
	qr/^Here rows differ: see above\.$/,
	qr/^Here a value can be [\d.]+ m?s old just now\.$/,
	qr/^Here two nodes can both take the last one of seats\.free\.$/,
	qr/^Here all links are well\.$/,
	qr/^Here 1 column has a function of its own\.$/,
	qr/Measured on your node: 95 % of its changes are everywhere within[\d.]+ m?s$/);
like($now->[$_], $expected_of_node[$_], "what a node knows is filled in: line $_")
  for 0 .. $#expected_of_node;
is( join(' ', @$later[ 4, 12 ]),
	'peer london: clock is 5.0 s ahead of the local clock. '
	  . 'Here a peer needs somebody now: see above.',
	'a wrong clock is filled in');

# in one region, and without conflicts, the page and the function compute the same
my @expected = split /\n/,
  $paris->sql(
	"SET IntervalStyle = 'sql_standard'; SELECT extract(epoch FROM e) * 1000 FROM (VALUES "
	  . join(', ',
		map { $_->{sql} =~ /SELECT (converge\.estimate_convergence.*?);/ or die; "($1)" }
		  @{ $answer->{times} })
	  . ') AS t(e)');
for my $i (0 .. $#times)
{
	is( $answer->{times}[$i]{total} =~ s/^About (.*) ms$/$1/r,
		$expected[$i] + 0,
		"a $times[$i]{topology} of $times[$i]{nodes}"
		  . ($times[$i]{fanout} ? " that asks $times[$i]{fanout}" : ''));
}
is(scalar keys %{ $answer->{levels} }, 7, 'answers lead to seven levels');
done_testing();
