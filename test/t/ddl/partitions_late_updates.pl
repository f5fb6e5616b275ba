# A node updates a row while another drops or detaches its partition.  The row is kept on all nodes,
# whichever hears of the other first, and a node that can have no such row reads none.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], conf => "log_min_messages = debug1\n");
my ($a, $b, $c) = $g->nodes;
my $low = 'FOR VALUES FROM (0) TO (100)';
my $create = "CREATE TABLE T_1 PARTITION OF T $low";
my $detach = 'ALTER TABLE T DETACH PARTITION T_1';

# In each text, T stands for the table.  "stays": the partition comes back with all its rows.
my @cases = (
	{ name => 'dropped', run => ['DROP TABLE T_1'] },
	{ name => 'detached', run => [$detach] },
	{ name => 'concurrently', run => ["$detach CONCURRENTLY"] },
	{ name => 'concurrently_keyless', run => ["$detach CONCURRENTLY"], key => '' },
	{ name => 'concurrently_nested', run => ["$detach CONCURRENTLY"], nested => 1 },
	{ name => 'keyless', run => ['DROP TABLE T_1'], key => '' },
	{ name => 'nested', run => ['DROP TABLE T_1'], nested => 1 },
	{ name => 'nested_leaf', run => ['DROP TABLE T_1a'], nested => 1 },
	{ name => 'nested_detached', run => [$detach], nested => 1 },
	{ name => 'schema', run => ['DROP SCHEMA s_T CASCADE'], schema => 1 },
	{ name => 'swapped', run => ["BEGIN; DROP TABLE T_1; $create; COMMIT"], shown => 1 },
	{ name => 'swapped_keyless', run => [ 'DROP TABLE T_1', $create ], shown => 1, key => '' },
	{
		name => 'default',
		run => [ 'CREATE TABLE T_rest PARTITION OF T DEFAULT', 'DROP TABLE T_1' ],
		shown => 1
	},
	{
		name => 'attached_again',
		run => ["BEGIN; $detach; ALTER TABLE T ATTACH PARTITION T_1 $low; COMMIT"],
		shown => 1,
		stays => 1
	});

sub text_for { my ($table, $text) = @_; return $text =~ s/(?<![A-Z])T(?![A-Z])/$table/gr }

sub make_table
{
	my ($table, $case) = @_;
	$a->as_owner->sql(
		text_for(
			$table,
			'CREATE TABLE T (gone int, id int '
			  . ($case->{key} // 'PRIMARY KEY')
			  . ", v text, note text) PARTITION BY RANGE (id); ALTER TABLE T DROP gone; $create"
			  . (
				$case->{nested}
				? " PARTITION BY RANGE (id); CREATE TABLE T_1a PARTITION OF T_1 $low"
				: '')
			  . ($case->{schema} ? '; CREATE SCHEMA s_T; ALTER TABLE T_1 SET SCHEMA s_T' : '')
			  . '; CREATE TABLE T_2 PARTITION OF T FOR VALUES FROM (100) TO (200)'));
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

sub kept_ok
{
	my ($node, $table, $shown, $quarantined) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $query = qq{SELECT (SELECT string_agg(concat(id, v, note), ' ' ORDER BY id) FROM $table),
		(SELECT string_agg(concat("row" ->> 'id', "row" ->> 'v', "row" ->> 'note'), ' '
			ORDER BY "row" ->> 'id')
			FROM converge.quarantined_rows WHERE "table" = '$table'::regclass)};
	my $came = $node->happens($query, "$shown|$quarantined");
	return ok($came, "$table is right on " . $node->name) || diag $node->sql($query);
}

# Who hears whom, before all links are back.
my %orders = (
	writer => [ [ $b, $a ] ],
	dropper => [ [ $a, $b ] ],
	relayed => [ [ $c, $b ], [ $c, $a ], [ $a, $c ] ]);
for my $order (sort keys %orders)
{
	my %cases = map { ("${order}_$_->{name}" => $_) } @cases;
	my @tables = sort keys %cases;
	make_table($_, $cases{$_}) for @tables;
	$g->sync;
	$b->sql("INSERT INTO $_ VALUES (1, 'old', 'x'), (2, 'old', 'x'), (101, 'old', 'x')")
	  for @tables;
	$g->sync;
	$g->pause;

	# the updates are earlier than the commands, and the inserts later
	$b->sql("UPDATE $_ SET v = 'new' WHERE id = 1") for @tables;
	for my $table (@tables)
	{
		$a->as_owner->sql(text_for($table, $_)) for @{ $cases{$table}{run} };
	}
	$b->sql("INSERT INTO $_ VALUES (3, 'new', 'y')") for @tables;
	hear(@$_) for @{ $orders{$order} };
	kept_ok($a, 'relayed_dropped', '101oldx', '1newx 3newy') if $order eq 'relayed';
	kept_ok($b, 'writer_dropped', '101oldx', '1newx 3newy') if $order eq 'writer';
	$g->resume;
	$g->sync;
	for my $table (@tables)
	{
		my $late = $cases{$table}{stays} ? '1newx 2oldx 3newy' : '1newx 3newy';
		if ($cases{$table}{run}[0] =~ /^\Q$detach/)
		{
			$late = '3newy';
			is($_->sql("SELECT string_agg(concat(id, v), ' ' ORDER BY id) FROM ${table}_1"),
				'1new 2old', "$table: the update is in the detached table")
			  for $g->nodes;
		}
		kept_ok($_, $table, $cases{$table}{shown} ? ("$late 101oldx", '') : ('101oldx', $late))
		  for $g->nodes;
	}
	$g->converged_ok("the nodes are equal after the order \"$order\"", @tables);
}
$a->as_owner->sql(text_for('writer_dropped', $create));
kept_ok($_, 'writer_dropped', '1newx 3newy 101oldx', '') for $g->nodes;

# --- a hold that ends before the migration commits ----------------------------------------------
make_table('lapsed', {});
$a->sql("INSERT INTO lapsed VALUES (1, 'old', 'x'), (2, 'old', 'x')");
$g->sync;
my $migration = $a->server->background_psql($a->dbname);
$migration->query_safe('SET ROLE application; BEGIN; DROP TABLE lapsed_1');
$g->pause;
$b->sql("UPDATE lapsed SET v = 'new' WHERE id = 1");
$migration->query_safe('COMMIT');
$migration->quit;
hear($b, $a);
$g->resume;
$g->sync;
kept_ok($_, 'lapsed', '', '1newx') for $g->nodes;

# --- beside an open transaction, only the writes that were really unseen are kept ---------------
# The large transaction has several parts in the log, and one change that is longer than a part.
$g->migrate('CREATE TABLE other (id int PRIMARY KEY, v text)');
my %beside = (
	small => "INSERT INTO other VALUES (0, '')",
	large => "INSERT INTO other SELECT i, repeat('x', CASE i WHEN 9 THEN 3000000 ELSE 3000 END)
		FROM generate_series(1, 1000) i");
for my $size (sort keys %beside)
{
	my $table = "open_$size";
	make_table($table, {});
	$a->sql("INSERT INTO $table VALUES (1, 'old', 'x'), (2, 'old', 'x')");
	$g->sync;
	my $open = $b->server->background_psql($b->dbname);
	$open->query_safe("BEGIN; UPDATE $table SET v = 'new' WHERE id = 1; $beside{$size}");
	$b->sql("INSERT INTO $table SELECT generate_series(10, 19), 'seen', 'x'");
	$open->query_safe("UPDATE $table SET v = 'new' WHERE id = 2");
	$b->sql("UPDATE $table SET note = 'y' WHERE id = 10");
	$_->wait_for("SELECT note FROM $table WHERE id = 10", 'y') for $a, $c;
	$g->pause;
	$open->query_safe('COMMIT');
	$open->quit;
	$b->sql("UPDATE $table SET v = 'new' WHERE id = 11");
	$a->as_owner->sql(text_for($table, "BEGIN; DROP TABLE T_1; $create; COMMIT"));

	# c finds b's writes in its copy of b's log
	hear(@$_) for $size eq 'small' ? [ $b, $a ] : ([ $c, $b ], [ $c, $a ], [ $b, $a ]);
	kept_ok($size eq 'small' ? $b : $c, $table, '1newx 2newx 11newx', '');
	$g->resume;
	$g->sync;
	kept_ok($_, $table, '1newx 2newx 11newx', '') for $g->nodes;
}

make_table('archived', {});
$g->sync;
my $open = $b->server->background_psql($b->dbname);
$open->query_safe("BEGIN; INSERT INTO other VALUES (-1, '')");
$b->sql("INSERT INTO archived VALUES (1, 'old', 'x')");
$a->wait_for('SELECT count(*) FROM archived', '1');
$a->as_owner->sql(text_for('archived', "$detach CONCURRENTLY"));
$open->query_safe('COMMIT');
$open->quit;
$_->wait_for("SELECT NOT relispartition FROM pg_class WHERE relname = 'archived_1'") for $g->nodes;
$g->sync;
kept_ok($_, 'archived', '', '') for $g->nodes;

# --- the writer empties the partition too, but a third node has kept its row by then ------------
make_table('twice', {});
$a->sql("INSERT INTO twice_1 VALUES (1, 'old', 'x')");
$g->sync;
$g->pause;
$b->sql("UPDATE twice_1 SET v = 'new'");
hear($c, $b);
$_->as_owner->sql(text_for('twice', "BEGIN; DROP TABLE T_1; $create; COMMIT")) for $b, $a;
hear($c, $a);
$g->resume;
$g->sync;
$g->converged_ok('the nodes are equal', 'twice');

# --- a row that a repair has logged again crosses the removal of its partition ------------------
for my $case (grep { $_->{name} =~ /^(dropped|swapped|swapped_keyless|default)$/ } @cases)
{
	my $table = "resent_$case->{name}";
	make_table($table, $case);
	$g->sync;

	# if c had the rows too, a might take them for deleted and write them anew itself
	$c->pause(qw(a b));
	$a->sql("INSERT INTO $table SELECT generate_series(1, 60), 'old', 'x'");
	$b->wait_for("SELECT count(*) FROM $table", '60');
	$a->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica;
		DELETE FROM $table WHERE id < 60");
	$g->pause;
	is($a->sql("SELECT converge.repair('$table', 'b', 'there')"), '59', "$table: b sends the rows");
	$a->as_owner->sql(text_for($table, $_)) for @{ $case->{run} };
	$g->resume;
	$g->sync;
	my $rows = join ' ', map { "${_}oldx" } $case->{shown} ? 1 .. 59 : sort 1 .. 59;
	kept_ok($_, $table, $case->{shown} ? ($rows, '') : ('', $rows)) for $g->nodes;
}

# a node that gets the repair before the drop does not bring the rows back
make_table('repaired', {});
$g->sync;
$c->pause(qw(a b));    # as above
$a->sql("INSERT INTO repaired VALUES (1, 'old', 'x')");
$b->wait_for('SELECT count(*) FROM repaired', '1');
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM repaired');
is($a->sql("SELECT converge.repair('repaired', 'b')"), '1', 'a sends the row');
$b->wait_for('SELECT count(*) FROM repaired', '1');
$g->pause;
$a->as_owner->sql(text_for('repaired', "BEGIN; DROP TABLE T_1; $create; COMMIT"));
$g->resume;
$g->sync;
kept_ok($_, 'repaired', '', '') for $g->nodes;

# --- a row that goes with its whole table is one loss -------------------------------------------
my %whole = (whole => 'DROP TABLE T', whole_schema => 'DROP SCHEMA s_T CASCADE');
for my $table (sort keys %whole)
{
	make_table($table, { nested => 1, schema => 1 });
	$a->as_owner->sql(
		"INSERT INTO $table VALUES (1, 'old', 'x'); ALTER TABLE $table SET SCHEMA s_$table");
	$g->sync;
	$g->pause;
	$b->sql("UPDATE s_$table.$table SET v = '$table'");
	$a->as_owner->sql(text_for($table, $whole{$table} =~ s/TABLE T/TABLE s_T.T/r));
	hear($b, $a);
	$g->resume;
	$g->sync;
	is($_->sql("SELECT count(*) FROM converge.losses WHERE lost ->> 'v' = '$table'"),
		'1', "$table: one loss on " . $_->name)
	  for $a, $b;
}

# --- where no late row can be, none is read -----------------------------------------------------
sub has_searched
{
	my ($node, $table) = @_;
	return
	  scalar PostgreSQL::Test::Utils::slurp_file($node->server->logfile) =~
	  /searching partition "${table}_1a?" for late rows/;
}
ok(has_searched($b, 'writer_dropped'), 'a search is in the log');
for my $case (grep { $_->{name} !~ /concurrently/ } @cases)
{
	my $table = "nightly_$case->{name}";
	make_table($table, $case);
	$g->sync;
	$b->sql("INSERT INTO $table VALUES (1, 'old', 'x'), (101, 'old', 'x')");
	$a->as_owner->sql(text_for($table, $_)) for @{ $case->{run} };
	$g->sync;
	is(join(' ', map { $_->name } grep { has_searched($_, $table) } $g->nodes),
		'', "$table: no node reads the partition");
	kept_ok($_, $table, ($case->{stays} ? '1oldx ' : '') . '101oldx', '') for $g->nodes;
}

# b commits to another table while its writers of the partition are held
my %jobs = (
	two => 'DROP TABLE T_1, T_2',
	rotated => 'CREATE TABLE T_3 PARTITION OF T FOR VALUES FROM (200) TO (300); DROP TABLE T_1',
	tree => 'DROP TABLE T_1');
for my $table (sort keys %jobs)
{
	make_table($table, { nested => $table eq 'tree' });
	$g->sync;
	my $job = $a->server->background_psql($a->dbname);
	$job->query_safe(text_for($table, "SET ROLE application; BEGIN; $jobs{$table}"));
	$b->sql("UPDATE other SET v = '$table' WHERE id = 0");
	$job->query_safe('COMMIT');
	$job->quit;
	$g->sync;
	ok(!has_searched($b, $table), "$table: a busy node does not read the partition");
}

# c is away and writes nothing, and b writes until it is held
make_table('away', {});
$g->sync;
$c->server->stop;
$b->sql("INSERT INTO away VALUES (1, 'old', 'x')");
$a->as_owner->sql('DROP TABLE away_1');
$c->server->start;
$c->wait_ready;
$g->sync;
ok(!has_searched($_, 'away'), 'beside an idle absent node, no row is read on ' . $_->name)
  for $g->nodes;
kept_ok($_, 'away', '', '') for $g->nodes;
is($_->sql('SELECT string_agg(error, $$; $$) FROM converge.command_results'),
	'', 'no command has failed on ' . $_->name)
  for $g->nodes;

done_testing();
