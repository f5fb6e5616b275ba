# Node a replaces a partition by one with the same keys, while b is away and writes to the old one.
# In any order of arrival, only the detached table gets those writes, or else they are losses.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
my $low = 'FOR VALUES FROM (0) TO (100)';
my $detach = 'ALTER TABLE T DETACH PARTITION T_1';
my $attach = "ALTER TABLE T ATTACH PARTITION T_2 $low";
my $create = "CREATE TABLE T_3 PARTITION OF T $low";
my $reload = "INSERT INTO T (id, v) SELECT generate_series(1, 5), 'new'";
my $fill = "INSERT INTO T_2 (id, v) SELECT generate_series(1, 5), 'new'";

# In each text, T stands for the table.  The rows of T_2 are younger than those of T_1, unless they
# are "older", or are filled in "later".  Where T_1 is "dropped", b's updates become losses.
# "prepare" changes the tables before they are filled.
my $no_key = 'ALTER TABLE T_2 DROP CONSTRAINT T_2_pkey';
my $local = "SELECT converge.make_local('T_2')";
my %swaps = (
	at_once => { run => ["BEGIN; $detach; $attach; COMMIT"] },
	in_steps => { run => [ $detach, $attach ] },
	older => { run => [ $detach, $attach ], older => 1 },
	background => { run => [ "$detach CONCURRENTLY", $attach ] },
	altered => { run => [ $detach, $attach, 'ALTER TABLE T_1 RENAME v TO w' ] },
	renamed => { run => [ $detach, $attach, 'ALTER TABLE T RENAME v TO w' ] },
	copied => {
		run => [ $detach, $create, "INSERT INTO T (id, v) SELECT id, 'new' FROM T_1" ]
	},
	dropped => { run => [ 'DROP TABLE T_1', $attach ], dropped => 1 },
	dropped_older => { run => [ 'DROP TABLE T_1', $attach ], dropped => 1, older => 1 },
	reloaded => { run => [ 'DROP TABLE T_1', $create, $reload ], dropped => 1 },
	reloaded_at_once =>
	  { run => ["BEGIN; DROP TABLE T_1; $create; $reload; COMMIT"], dropped => 1 },
	reloaded_by_c => { run => [ 'DROP TABLE T_1', $create ], dropped => 1, by_c => 1 },
	name_reused => {
		run => [ $detach, "BEGIN; DROP TABLE T_1; @{[ $create =~ s/T_3/T_1/r ]}; $reload; COMMIT" ],
		dropped => 1
	},
	keyless => { run => [ $detach, $attach ], prepare => $no_key },
	keyless_dropped => { run => [ 'DROP TABLE T_1', $attach ], dropped => 1, prepare => $no_key },
	keyless_at_once => {
		run => ["BEGIN; $fill; DROP TABLE T_1; $attach; COMMIT"],
		dropped => 1,
		prepare => $no_key,
		later => 1
	},
	keyless_later => {
		run => [ 'DROP TABLE T_1', $fill, $attach ],
		dropped => 1,
		prepare => $no_key,
		later => 1
	},
	keyless_in_column => {
		run => [ 'DROP TABLE T_1', $attach ],
		dropped => 1,
		prepare => "$no_key; SELECT converge.move_state('T', 'column')"
	},
	local => { run => [ 'DROP TABLE T_1', $attach ], dropped => 1, prepare => $local },
	retired => { run => [ $detach, $attach, 'DROP TABLE T_1' ], dropped => 1 });

sub run
{
	my ($node, $table, @texts) = @_;
	$node->as_owner->sql(s/(?<![A-Z])T(?![A-Z])/$table/gr) for @texts;
	return;
}

# Lets a node take all that a peer has, and no more afterwards.
sub hear
{
	my ($node, $peer) = @_;
	my $has = $peer->sql('SELECT progress FROM converge.node_info()');
	$node->resume($peer->name);
	$node->wait_for("SELECT converge.vclock_le('$has', progress) FROM converge.node_info()");
	$node->wait_for('SELECT count(*) FROM converge.pending_commands', '0');
	return $node->pause($peer->name);
}

sub rows_of
{
	my ($table) = @_;
	return "(SELECT string_agg(concat(id, v, nullif(n, 0)), ' ' ORDER BY id)
		FROM $table AS t (id, v, n))";
}

sub swapped_ok
{
	my ($table, @nodes) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $query = 'SELECT ' . rows_of("${table}_1") . ', ' . rows_of($table) . ",
		(SELECT count(*) FROM converge.quarantined_rows WHERE \"table\" = '$table'::regclass),
		(SELECT string_agg(kind, ' ') FROM converge.losses WHERE \"table\" = '$table'::regclass)";
	return is_deeply(
		[ map { $_->sql($query) } @nodes ],
		[ ('1old105 2late 4late 5old|1new 2new 3new 5new|0|') x @nodes ],
		"$table: only the detached table has the writes on " . join ' ',
		map { $_->name } @nodes);
}

# Who hears whom before all links are back.  "halfway": c has only the first command when it hears
# b.  "cut": that node's log is gone, so it is heard by a resync.  "lost": a and c have to be right
# without b, too.
my %orders = (
	writer => { hears => [ [ $b, $a ], [ $c, $a ] ] },
	issuer => { hears => [ [ $a, $b ], [ $c, $a ], [ $a, $c ] ], lost => 1 },
	before => { hears => [ [ $c, $b ], [ $c, $a ], [ $a, $c ], [ $c, $a ] ], lost => 1 },
	after => { hears => [ [ $c, $a ], [ $c, $b ], [ $a, $c ], [ $c, $a ] ], lost => 1 },
	halfway => { hears => [ [ $c, $a ], [ $a, $c ], [ $c, $a ] ], lost => 1, halfway => 1 },
	issuer_cut => { hears => [ [ $b, $a ] ], cut => $a },
	writer_cut => { hears => [ [ $a, $b ] ], cut => $b });
for my $name (grep { !$ENV{CASES} || /$ENV{CASES}/ } sort keys %orders)
{
	my $order = $orders{$name};
	my %tables = map { ("${name}_$_" => $swaps{$_}) } keys %swaps;

	# c can load the rows only if it may hear a first
	delete $tables{"${name}_reloaded_by_c"} unless $name =~ /^(writer|after)/;
	my @tables = sort keys %tables;
	my @exact = grep { !$tables{$_}{dropped} } @tables;
	for my $table (@tables)
	{
		my @fills = ("INSERT INTO T (id, v) SELECT generate_series(1, 5), 'old'", $fill);
		pop @fills if $tables{$table}{later};
		run($a, $table,
			"CREATE TABLE T (id int PRIMARY KEY, v text, n converge.counter DEFAULT 0)
				PARTITION BY RANGE (id);
			CREATE TABLE T_1 PARTITION OF T $low; CREATE TABLE T_2 (LIKE T INCLUDING ALL)",
			$tables{$table}{prepare} // (),
			$tables{$table}{older} ? reverse @fills : @fills);
	}
	$g->sync;
	run($c, $_, 'UPDATE T SET n = n + 100 WHERE id = 1') for @tables;
	$g->sync;
	$g->pause;
	run($a, $_, $tables{$_}{run}[0]) for @tables;
	run($b, $_,
		'UPDATE T SET n = n + 5 WHERE id = 1',
		"UPDATE T SET v = 'late' WHERE id IN (2, 4)",
		'DELETE FROM T WHERE id = 3') for @tables;
	hear($c, $_) for $order->{halfway} ? ($a, $b) : ();

	for my $table (@tables)
	{
		my (undef, @rest) = @{ $tables{$table}{run} };
		run($a, $table, @rest);
		if ($tables{$table}{by_c})
		{
			hear($c, $a);
			run($c, $table, $reload);
			hear($a, $c);
		}
		run($a, $table, 'DELETE FROM T WHERE id = 4');
	}
	cut_log($order->{cut}) if $order->{cut};
	hear(@$_) for @{ $order->{hears} };
	swapped_ok($_, $a, $c) for $order->{lost} ? @exact : ();
	$g->resume;
	$g->sync for 1, 2;
	swapped_ok($_, $g->nodes) for @exact;
	$g->converged_ok($_, $_, $tables{$_}{dropped} ? () : "${_}_1") for @tables;

	for my $table (grep { $tables{$_}{dropped} } @tables)
	{
		is_deeply(
			[ map { $_->sql('SELECT ' . rows_of($table)) } $g->nodes ],
			[ ('1new 2new 3new 5new') x 3 ],
			"$table: the new rows have nothing of the old ones");
		my $query = qq{SELECT concat(key ->> 'id', lost ->> 'v', nullif(lost ->> 'n', '0'))
			FROM converge.losses WHERE "table" = '$table'::regclass AND kind = 'deleted'
				OR dropped_table ~ '${table}_1'};
		my $lost = join ' ', map { $_->sql($query) } $g->nodes;
		like($lost, qr/\b$_\b/, "$table: $_ is on record") for qw(1old105 2late);
	}
}

# The late row is in quarantine when its key is loaded again.
run($a, 'waiting',
	'CREATE TABLE T (id int PRIMARY KEY, v text, n converge.counter DEFAULT 0)
		PARTITION BY RANGE (id)',
	"CREATE TABLE T_1 PARTITION OF T $low",
	"INSERT INTO T VALUES (1, 'old', 100)");
$g->sync;
$g->pause;
run($b, 'waiting', 'UPDATE T SET n = n + 5');
run($a, 'waiting', 'DROP TABLE T_1');
$g->resume;
$g->sync for 1, 2;
run($a, 'waiting', "BEGIN; $create; $reload; COMMIT");
$g->sync;
is( $_->sql('SELECT ' . rows_of('waiting')),
	'1new 2new 3new 4new 5new',
	'a reload replaces a quarantined row on ' . $_->name) for $g->nodes;
is($b->sql(q{SELECT lost ->> 'n' FROM converge.losses WHERE "table" = 'waiting'::regclass}),
	'105', 'which is on record');

# A detached partition comes back, while b inserts its keys again, and deletes one of these rows.
run($a, 'back',
	'CREATE TABLE T (id int PRIMARY KEY, v text, n converge.counter DEFAULT 0)
		PARTITION BY RANGE (id)',
	"CREATE TABLE T_2 PARTITION OF T $low",
	"INSERT INTO T VALUES (1, 'old', 100), (2, 'old', 100)",
	'ALTER TABLE T DETACH PARTITION T_2', $create);
$g->sync;
$g->pause;
run($b, 'back', $reload, 'DELETE FROM T WHERE id = 2', 'UPDATE T_2 SET n = n + 5');
run($a, 'back', 'DROP TABLE T_3', $attach, 'UPDATE T SET n = n + 20');
hear($b, $a);
$g->resume;
$g->sync for 1, 2;
$_->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0') for $g->nodes;
$g->converged_ok('a partition that is attached again', 'back');
ok( $a->sql(
		q{SELECT 1 FROM converge.losses WHERE "table" = 'back'::regclass AND lost ->> 'v' = 'old'}),
	'its old rows are on record');

# A copy in a local table has the states of the rows that are detached.
for my $copiers ([$a], [ $a, $b ])
{
	my $table = 'staged' . @$copiers;
	run($a, $table,
		'CREATE TABLE T (id int PRIMARY KEY, n converge.counter) PARTITION BY RANGE (id)',
		"CREATE TABLE T_1 PARTITION OF T $low",
		'INSERT INTO T VALUES (1, 10), (2, 20)');
	$g->sync;
	run($_, $table, "SELECT converge.move_state('T', 'column')") for $g->nodes;
	run($a, $table,
		'CREATE TABLE T_2 (id int PRIMARY KEY, n converge.counter)',
		"SELECT converge.make_local('T_2')",
		'ALTER TABLE T_2 ADD IF NOT EXISTS _converge converge.row_state');
	$g->sync;
	run($_, $table, 'INSERT INTO T_2 SELECT * FROM T_1') for @$copiers;
	run($a, $table, "BEGIN; $detach; $attach; COMMIT");
	$g->sync for 1, 2;
	run($c, $table, 'UPDATE T SET n = n + 1');
	$g->sync;
	is($_->sql("SELECT sum(n) FROM $table; SELECT sum(n) FROM ${table}_1"),
		"32\n30", "$table: the copies are rows of their own on " . $_->name)
	  for $g->nodes;
}

is($_->sql('SELECT string_agg(error, $$; $$) FROM converge.command_results'),
	'', 'no command has failed on ' . $_->name)
  for $g->nodes;

done_testing();
