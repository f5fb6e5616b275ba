# A migration has locked one table and is about to lock another, when a join wants both.  The join
# must not be in its way: the server would end that deadlock by aborting either of them.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my $first = $g->database('first', 'OWNER shop');
$first->sql('SET ROLE shop; CREATE TABLE a (id int PRIMARY KEY); CREATE TABLE b (id int PRIMARY KEY); INSERT INTO a VALUES (1)');
$g->create('first', 'ddl => true');
my $migration = $g->server->background_psql('first');
my $waiter = q{FROM pg_locks WHERE relation = 'b'::regclass AND NOT granted};

sub start_join
{
	my ($name) = @_;
	my $caller = $g->server->background_psql($name, on_error_stop => 0);
	$caller->query_until(qr/started/, "\\echo started\n" . $g->join_call($name, 'first', 'ddl => true') . ";\n");
	return $caller;
}

sub joined_ok
{
	my ($name, $caller) = @_;
	$caller->query('SELECT 1');
	like($caller->{stderr}, qr/has joined the group/, "then $name joins");
	$g->count_in($name);
	$g->converged_ok('with all rows', 'a', 'b');
	return $caller->quit;
}

# --- while the schema is dumped ------------------------------------------------------------------
my $second = $g->database('second', 'OWNER shop');
$migration->query_safe('SET ROLE shop; BEGIN; ALTER TABLE b ADD note text');
my $caller = start_join('second');
Converge::wait_until('the join says that it waits',
	sub { $caller->{run}->pump_nb; $caller->{stderr} =~ /waiting for a transaction on node "first"/ });
$first->wait_for("SELECT count(*) $waiter", '1');
$migration->query_safe('ALTER TABLE a ADD note text; COMMIT');
joined_ok('second', $caller);
is($second->sql('SELECT id, note IS NULL FROM a'), '1|t', 'and with the migration');

# pg_dump itself does not limit its wait for a view.  The member does, for either kind of role.
my %role = (as_peer => 'replicator', as_superuser => $first->sql('SELECT current_user'));
$first->sql('SET ROLE shop; CREATE VIEW v AS SELECT 0 AS n');
for my $name (sort keys %role)
{
	my $node = $g->database($name, 'OWNER shop');
	$migration->query_safe('BEGIN; CREATE OR REPLACE VIEW v AS SELECT 1 AS n');
	my $call = $g->join_call($name, 'first', 'ddl => true') =~ s/dbname=first user=\K\w+/$role{$name}/r;
	my $finish = $g->start_call($name, $call);
	my $dump = q{SELECT pid FROM pg_locks WHERE relation = 'v'::regclass AND NOT granted};
	my $pid;
	Converge::wait_until('the dump waits for the view', sub { $pid = $first->sql($dump) });
	ok($first->wait_for("SELECT NOT EXISTS (SELECT FROM pg_locks WHERE pid = $pid)"), "the dump of $name gives up on a view");
	$migration->query_safe('LOCK a; COMMIT');
	like($finish->(), qr/has joined the group/, 'and the node joins after the migration');
	is($node->sql('TABLE v'), '1', 'with the view');
	$g->count_in($name);
}

# --- while the rows are copied -------------------------------------------------------------------
# The new node is kept between the schema and the rows until the table is locked.
my $third = $g->database('third', 'OWNER shop');
my $gate = $g->server->background_psql('third');
$gate->query_safe('BEGIN; LOCK converge.joining IN SHARE MODE');
$caller = start_join('third');
$third->wait_for(q{SELECT count(*) > 0 FROM pg_locks WHERE relation = 'converge.joining'::regclass AND NOT granted});
$migration->query_safe('BEGIN; LOCK b');
$gate->quit;
$first->wait_for("SELECT count(*) FROM (SELECT pid $waiter) w JOIN pg_stat_activity USING (pid) WHERE query ~ 'converge.snapshot'", '1');
is($first->sql("SELECT count(*) FROM pg_locks WHERE relation = 'a'::regclass AND pid IN (SELECT pid $waiter)"), '0',
	'while the copy waits for one table, it does not hold the other');
$migration->query_safe('LOCK a; COMMIT');
joined_ok('third', $caller);
$migration->quit;

unlike(slurp_file($g->server->logfile), qr/deadlock detected/, 'nobody was aborted for a deadlock');

done_testing();
