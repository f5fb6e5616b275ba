# DETACH PARTITION CONCURRENTLY is interrupted at each of its waits, and then finished as
# PostgreSQL's manual says, while the nodes write.
use strict;
use warnings;
use Converge;
use Gaps;
use Interruptions;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
my $plain = 'ALTER TABLE T DETACH PARTITION T_1';
my ($detach, $finalize) = ("$plain CONCURRENTLY", "$plain FINALIZE");
my $is_pending = 'SELECT count(*) > 0 FROM pg_inherits WHERE inhdetachpending';
$a->sql(
	"SET converge.replicate_ddl = off;
	GRANT EXECUTE ON FUNCTION converge.execute_ddl TO $Converge::owner");
my @waits = qw(T T_1);    # for the users of the parent, and then for those of the partition
my %forms = (keyed => [], keyless => [ keyless => 1 ], nested => [ nested => 1 ]);

# Returns a scene whose DETACH is pending on a, and in which all nodes have written since.
sub pending
{
	my (%opt) = @_;
	my $s = Interruptions->new($g, partitioned => 1, @{ $forms{ $opt{form} // 'keyed' } });
	$s->interrupt(
		$detach,
		waits => [ @waits[ 0 .. ($opt{point} // 1) - 1 ] ],
		by => $opt{by} // 'cancel',
		leaves => $is_pending,
		meanwhile => sub { $s->write($b, 'T') });
	$s->write($_, 'T_1') for $g->nodes;
	$s->write($b, 'T');
	$g->sync;
	return $s;
}

sub detached_ok { my ($s, $what, @more) = @_; return $s->ends_ok($what, tables => 'T T_1', @more) }

# Runs statements on b while a cannot be asked.
sub run_without_a
{
	my ($s, @texts) = @_;
	Interruptions::end_sessions();
	$a->server->stop;
	$s->run($b, @texts);
	$a->start;
	return $a->wait_ready;
}

# A name, what is done, and the tables that are left.
my @ends = (
	[ 'finalized', sub { $_[0]->run($a, $finalize) }, 'T T_1' ],
	[
		'finalized and written to in one transaction',
		sub { $_[0]->run($a, "BEGIN; $finalize; " . $_[0]->writes('T_1', 0) . '; COMMIT') },
		'T T_1'
	],
	[
		'finalized and dropped in one transaction',
		sub { $_[0]->run($a, "BEGIN; $finalize; DROP TABLE T_1; COMMIT"); $_[0]->forget_low_ids },
		'T'
	],
	[
		'finalized by execute_ddl()',
		sub { $_[0]->run($a, "SELECT converge.execute_ddl('$finalize')") },
		'T T_1'
	],
	[
		'finalized at the third try',
		sub {
			$_[0]->run($a, "BEGIN; $finalize; ROLLBACK");
			$_[0]->interrupt($finalize, waits => ['T'], by => 'cancel');
			$_[0]->write($_, 'T_1') for $a, $b;
			$g->sync;
			$_[0]->run($a, $finalize);
		},
		'T T_1'
	],
	[
		'finalized and attached again',
		sub {
			$_[0]->run($a, $finalize,
				'ALTER TABLE T ATTACH PARTITION T_1 FOR VALUES FROM (0) TO (1000)');
		},
		'T'
	],
	[ 'detached concurrently on another node', sub { $_[0]->run($b, $detach) }, 'T T_1' ],
	[ 'detached on another node', sub { run_without_a($_[0], $plain) }, 'T T_1' ],
	[ 'dropped', sub { $_[0]->run($a, 'DROP TABLE T_1'); $_[0]->forget_low_ids }, 'T' ],
	[
		'dropped on another node',
		sub { $_[0]->run($b, 'DROP TABLE T_1'); $_[0]->forget_low_ids },
		'T'
	],
	[ 'dropped with its parent', sub { $_[0]->run($a, 'DROP TABLE T') }, '' ]);

my $turn = 0;
for my $form (sort keys %forms)
{
	for my $end (@ends)
	{
		my ($name, $work, $tables) = @$end;
		my @ways = (
			[ 1, 'cancel' ],
			[ 2, 'cancel' ],
			[ 1, 'terminate' ],
			[ 2, 'terminate' ],
			[ 1, 'lock_timeout' ],
			[ 1, 'statement_timeout' ]);
		for my $way ($name eq 'finalized' ? @ways : $ways[ $turn++ % 4 ])
		{
			my $s = pending(form => $form, point => $way->[0], by => $way->[1]);
			$work->($s);
			$s->ends_ok("$form, at wait $way->[0], by $way->[1]: $name", tables => $tables);
		}
	}

	# the other node goes on by itself, and what is written there meanwhile stays in the table
	for my $point (1, 2)
	{
		for my $by (qw(cancel terminate))
		{
			my $s = Interruptions->new($g, partitioned => 1, @{ $forms{$form} });
			$s->interrupt(
				$detach,
				on => $b,
				waits => [ @waits[ 0 .. $point - 1 ] ],
				by => $by,
				meanwhile => sub { $s->write($_, $point == 1 ? 'T_1' : undef) for $b, $a });
			detached_ok($s, "$form, at wait $point of another node, by $by");
		}
	}
}

# two nodes are still running it, and each writes to the partition
for my $form (sort keys %forms)
{
	my $s = Interruptions->new($g, partitioned => 1, @{ $forms{$form} });
	my @readers = map { $s->block($_, 'T'); $s->{blocker} } $b, $c;
	$s->run($a, $detach);
	$_->wait_for($is_pending) for $b, $c;
	$s->write($_, 'T_1') for $b, $c;
	$g->sync;
	my $rows = $s->text('SELECT id, v FROM T_1 ORDER BY id');
	is($b->sql($rows), $c->sql($rows), "$form: they have each other's writes meanwhile");

	# by then, all nodes could have dropped the tombstones of those deletes
	Converge::wait_until('a has no tombstones', sub { $a->tombstones == 0 });
	$_->query_safe('COMMIT') for @readers;
	detached_ok($s, "$form: two nodes have written while they ran it");
}

# --- other commands meanwhile -------------------------------------------------------------------
my $s = pending();
$b->as_owner->fails_ok(
	$s->text($finalize), '55000',
	qr/begun on another node/,
	'FINALIZE on another node says what to do');
$a->as_owner->fails_ok(
	$s->text($detach), '55000',
	qr/already pending detach/,
	'a second DETACH fails as on one server');
$a->as_owner->fails_ok(
	$s->text($_), '55000',
	qr/incomplete detach.*HINT: .*FINALIZE/s,
	"what would miss the partition is refused: $_")
  for 'ALTER TABLE T ADD w int', 'ALTER TABLE T RENAME v TO w', 'CREATE INDEX ON T (v, id)',
  'CREATE TABLE T_rest PARTITION OF T DEFAULT';
$a->as_owner->fails_ok($s->text(q{SELECT converge.replicate('T_1')}),
	'42809', qr/on its own/, 'it is not yet a table of its own');
$s->run($a, 'CREATE TABLE T_3 PARTITION OF T FOR VALUES FROM (2000) TO (3000)');

# to run these, a would have to wait for the report, and so would all changes after them
$s->block($a, 'pg_am IN ACCESS SHARE');
$b->as_owner->fails_ok(
	$s->text($_), '55000',
	qr/incomplete detach on node "a".*HINT: .*FINALIZE/s,
	"another node refuses it too: $_")
  for 'ALTER TABLE T ADD w int', 'CREATE INDEX ON T (v, id)',
  'CREATE TABLE T_rest PARTITION OF T DEFAULT', $plain,
  'ALTER TABLE T DETACH PARTITION T_2 CONCURRENTLY';
$s->run($b, 'ALTER TABLE T ALTER v SET (n_distinct = 5)');
$s->write($b, 'T');
$g->sync;
is($a->sql("SELECT converge.ready(), ($is_pending)"), 't|t', 'a goes on beside a long report');
$s->release;
$s->run(
	$b,
	'CREATE TABLE T_4 PARTITION OF T FOR VALUES FROM (3000) TO (4000)',
	'ALTER TABLE T DETACH PARTITION T_3',
	'DROP TABLE T_3');
$g->sync;
is($_->[0]->sql($s->text("SELECT count(*) FROM converge.compare('T', '$_->[1]')")),
	'0', "a comparison with $_->[1] finds no difference")
  for [ $a, 'b' ], [ $b, 'a' ];
$s->run($a, $finalize);
detached_ok($s, 'other partitions come and go meanwhile');

for my $form (sort keys %forms)
{
	for my $command (
		'ALTER TABLE T ADD w int DEFAULT 1',
		'CREATE INDEX ON T (v, id)',
		'ALTER TABLE T DETACH PARTITION T_3 CONCURRENTLY')
	{
		$s = pending(form => $form);
		run_without_a($s, 'CREATE TABLE T_3 PARTITION OF T FOR VALUES FROM (2000) TO (3000)',
			$command, 'DROP TABLE T_3');
		$s->settle;
		is($a->sql($is_pending), 'f', "$form: another node's command undoes it: $command");
		$s->write($_, 'T') for $a, $b;
		$g->sync;
		$s->run($a, $detach);
		detached_ok($s, "$form: and it can be run again");
	}
}

# a table that is not replicated yet would get our triggers on its other partitions only
$s = Interruptions->new($g, partitioned => 1);
$s->run(
	$a,
	q{SELECT converge.make_local('T')},
	'CREATE TABLE T_all (LIKE T INCLUDING ALL) PARTITION BY RANGE (id)');
$s->interrupt($detach, waits => ['T'], by => 'cancel');
$a->as_owner->fails_ok(
	$s->text($_), '55000',
	qr/incomplete detach.*HINT: .*FINALIZE/s,
	"refused for a local table: $_"
) for q{SELECT converge.replicate('T')}, 'ALTER TABLE T_all ATTACH PARTITION T DEFAULT';
$s->run($a, 'DROP TABLE T, T_all');
$s->ends_ok('nothing is left of that', tables => '');

$s = pending();
$s->run($a, 'TRUNCATE T');
$s->run(
	$a,
	'INSERT INTO T VALUES ' . join ', ',
	map { "($_, $s->{rows}{$_})" } grep { $_ > 1000 } keys %{ $s->{rows} });
$s->run($a, $finalize);
detached_ok($s, 'a TRUNCATE of the parent leaves its rows, as on one server');

# --- it is pending on two nodes -----------------------------------------------------------------
for my $apart (0, 1)
{
	$s = pending();
	$s->block($b, 'T');
	$b->as_owner->try($s->text("SET lock_timeout = '1s';\n$detach"))
	  until $b->sql($is_pending) eq 't';
	$s->release;
	$g->pause if $apart;
	$s->run($_, $finalize) for $a, $apart ? $b : ();
	$g->resume;
	detached_ok(
		$s,
		'pending on two nodes, and finalized on ' . ($apart ? 'both' : 'one'),
		alike => !$apart);
}

# --- a restart, a dump, a resync and a join meanwhile -------------------------------------------
$s = pending();
Interruptions::end_sessions();
$a->server->stop('immediate');
$s->write($b, 'T');
$a->start;
$a->wait_ready;
$s->write($a, 'T_1');
$g->sync;

$a->sql('CREATE DATABASE copy');
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
PostgreSQL::Test::Utils::system_or_bail(qw(pg_dump -Fc -f), $dump, $a->connstr);
PostgreSQL::Test::Utils::system_or_bail(qw(pg_restore -d), $a->server->connstr('copy'), $dump);
my $low_rows = $s->text('SELECT id, v FROM T_1 ORDER BY id');
is($a->server->safe_psql('copy', $low_rows), $b->sql($low_rows), 'a dump has the rows');
$a->sql('DROP DATABASE copy');

for my $pair ([ $a, $b ], [ $b, $a ])
{
	my ($behind, $ahead) = @$pair;
	$g->pause;
	$s->write($ahead, 'T_1');
	cut_log($ahead);
	$behind->resume($ahead->name);
	$behind->wait_for($low_rows, $ahead->sql($low_rows));
	is($behind->sql(resync_of($ahead->name, 'state')), 'done', 'a resync reaches the partition');
	$g->resume;
	$g->sync;
}
$s->run($a, $finalize);
detached_ok($s, 'finalized after a crash and resyncs');

$s = pending();
Interruptions::end_sessions();
$g->pause;
$s->run($a, $finalize);
$s->write($a, 'T_1');
cut_log($a);
$g->resume;
detached_ok($s, 'the others learn of FINALIZE by a resync');

$s = Interruptions->new($g, partitioned => 1);
$s->run($a, "SELECT converge.execute_ddl('$detach')");
detached_ok($s, 'execute_ddl() ignores CONCURRENTLY on all nodes');

# Returns the function that waits until b has put off a copy of its rows.
sub expect_delay
{
	my $offset = -s $b->server->logfile;
	return sub { $b->server->wait_for_log(qr/has not finished on this node yet/, $offset) };
}

$s = Interruptions->new($g, partitioned => 1);
$c->pause(qw(a b));
$s->write($b, 'T');
$a->wait_for($s->text('SELECT count(*) FROM T WHERE v < 0'), '2');
cut_log($b);
$s->interrupt(
	$detach,
	on => $b,
	waits => ['T'],
	by => 'cancel',
	meanwhile => sub { my $await = expect_delay(); $c->resume('b'); $await->() });
$c->wait_for(resync_of('b', 'state'), 'done');
$g->resume;
detached_ok($s, 'a node resyncs from one that is running the command');

# Lets a new node begin to join through a member, and returns the function that waits for the end.
sub join_through
{
	my ($name, $member) = @_;
	$a->sql("CREATE DATABASE $name OWNER $Converge::owner");
	my $node = $g->{nodes}{$name} = Converge::Node->new($name, $a->server, $name);
	my $call = $a->server->background_psql($name);
	$call->query_until(
		qr/begun/,
		sprintf "CREATE EXTENSION pg_converge;\n\\echo begun\n"
		  . "SELECT converge.join_group('%s', '%s', '%s');\n",
		$name,
		map { $_->conninfo . ' user=replicator' } $node,
		$member);
	return sub {
		$call->query('SELECT 1');
		$call->quit;
		push @{ $g->{names} }, $name;
		$node->wait_joined;
	};
}

$s = pending();
join_through('d', $a)->();
$s->run($a, "BEGIN; $finalize; COMMIT");
detached_ok($s, 'a node joins through the one where it is pending');

my $finish;
$s = Interruptions->new($g, partitioned => 1);
$s->interrupt(
	$detach,
	on => $b,
	waits => ['T'],
	by => 'cancel',
	meanwhile => sub {
		my $await = expect_delay();
		$finish = join_through('e', $b);
		$await->();
	});
$finish->();
detached_ok($s, 'a node joins through one that is running the command');

Interruptions::end_sessions();
done_testing();
