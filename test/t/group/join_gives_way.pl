# A migration has locked one table and is about to lock another, when a join wants both.  The join
# must not be in its way: the server would end that deadlock by aborting either of them.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my $first = $g->database('first', 'OWNER shop');
$first->sql(
	'SET ROLE shop; CREATE TABLE a (id int PRIMARY KEY); CREATE TABLE b (id int PRIMARY KEY);
	INSERT INTO a VALUES (1)'
);
$g->create('first', 'ddl => true');
my $migration = $g->server->background_psql('first');
my $waiter = q{FROM pg_locks WHERE relation = 'b'::regclass AND NOT granted};

sub start_join
{
	my ($name, $pattern) = @_;
	return $g->start_call($name, $g->join_call($name, 'first', 'ddl => true'), $pattern);
}

sub joined_ok
{
	my ($name, $finish) = @_;
	like($finish->(), qr/has joined the group/, "$name joins after the migration");
	$g->count_in($name);
	return $g->converged_ok('after a join that has given way', 'a', 'b');
}

# --- while the schema is dumped ------------------------------------------------------------------
my $second = $g->database('second', 'OWNER shop');
$migration->query_safe('SET ROLE shop; BEGIN; ALTER TABLE b ADD note text');
my $joining = start_join('second', qr/waiting for a transaction on node "first"/);
$first->wait_for("SELECT count(*) $waiter", '1');
$migration->query_safe('ALTER TABLE a ADD note text; COMMIT');
joined_ok('second', $joining);
is($second->sql('SELECT id, note IS NULL FROM a'), '1|t', 'the joined node has the migration');

# pg_dump itself does not limit its wait for a view.  The member does, for either kind of role.
my %role = (as_peer => 'replicator', as_superuser => $first->sql('SELECT current_user'));
$first->sql('SET ROLE shop; CREATE VIEW v AS SELECT 0 AS n');
for my $name (sort keys %role)
{
	my $node = $g->database($name, 'OWNER shop');
	$migration->query_safe('BEGIN; CREATE OR REPLACE VIEW v AS SELECT 1 AS n');
	my $call =
	  $g->join_call($name, 'first', 'ddl => true') =~ s/dbname=first user=\K\w+/$role{$name}/r;
	my $finish = $g->start_call($name, $call);
	my $dump = q{SELECT pid FROM pg_locks WHERE relation = 'v'::regclass AND NOT granted};
	my $pid;
	Converge::wait_until('the dump waits for the view', sub { $pid = $first->sql($dump) });
	ok($first->wait_for("SELECT NOT EXISTS (SELECT FROM pg_locks WHERE pid = $pid)"),
		"the dump of $name gives up on a view");
	$migration->query_safe('LOCK a; COMMIT');
	like($finish->(), qr/has joined the group/, 'the node joins after the migration of a view');
	is($node->sql('TABLE v'), '1', 'the joined node has the view');
	$g->count_in($name);
}

# --- while the rows are copied -------------------------------------------------------------------
# The new node is kept between the schema and the rows until the table is locked.
my $third = $g->database('third', 'OWNER shop');
my $gate = $g->server->background_psql('third');
$gate->query_safe('BEGIN; LOCK converge.joining IN SHARE MODE');
$joining = start_join('third');
$third->wait_for(
	q{SELECT count(*) > 0 FROM pg_locks
	WHERE relation = 'converge.joining'::regclass AND NOT granted}
);
$migration->query_safe('BEGIN; LOCK b');
$gate->quit;
$first->wait_for(
	"SELECT count(*) FROM (SELECT pid $waiter) w JOIN pg_stat_activity USING (pid)
	WHERE query ~ 'converge.snapshot'",
	'1');
is( $first->sql(
		"SELECT count(*) FROM pg_locks
		WHERE relation = 'a'::regclass AND pid IN (SELECT pid $waiter)"
	),
	'0',
	'while the copy waits for one table, it does not hold the other');
$migration->query_safe('LOCK a; COMMIT');
joined_ok('third', $joining);
$migration->quit;

# --- what the dump's first LOCK TABLE takes along -------------------------------------------------
$first->sql(
	q{SET converge.replicate_ddl = off; CREATE MATERIALIZED VIEW m AS SELECT 1 AS n;
	CREATE FOREIGN DATA WRAPPER w; CREATE SERVER s FOREIGN DATA WRAPPER w;
	CREATE FOREIGN TABLE f (n int) SERVER s}
);
my $locked = q{BEGIN; LOCK a IN ACCESS SHARE MODE;
	SELECT string_agg(relname, ' ' ORDER BY relname) FROM pg_locks
	JOIN pg_class c ON c.oid = relation WHERE pid = pg_backend_pid() AND c.oid >= 16384
	AND (relkind IN ('v', 'm', 'f') OR relname IN ('a', 'b')); COMMIT};
is($first->sql("SET ROLE replicator; $locked"),
	'a f m v', "a peer locks the users' views of either kind, and foreign tables");
is($first->sql("SET ROLE shop; $locked"), 'a', 'other sessions lock only what they name');

unlike(slurp_file($g->server->logfile), qr/deadlock detected/, 'nobody was aborted for a deadlock');

done_testing();
