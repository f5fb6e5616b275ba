# Joining loses no row, and brings none back.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	local_ddl => 1,
	one_server => 1,
	conf => "converge.tombstone_retention = '1h'\n");
my ($a, $b) = $g->nodes;

# --- a discarded row ------------------------------------------------------------------------------
$g->all('CREATE TABLE t (id int PRIMARY KEY, u text UNIQUE)');
$g->replicate('t');
$g->pause;
$a->sql("INSERT INTO t VALUES (1, 'x'), (3, 'y')");
$b->write_after($a);
$b->sql("INSERT INTO t VALUES (2, 'x')");
$g->resume;
$g->converged_ok('a row is quarantined', 't');
$a->sql(q{SELECT converge.discard('t', '{"id": 2}'); DELETE FROM t WHERE id = 1});
$g->converged_ok('the quarantined row is discarded', 't');
is($b->sql("SELECT converge.join('a'); SELECT id FROM t"),
	"t\n3", 'a discarded row does not come back with a join');
is($b->sql("SELECT count(*) FROM converge.compare('t', 'a')"),
	'0', 'a comparison does not miss a discarded row');

# --- the peer moves the states of a table whose turn has not come ---------------------------------
my $reader = $b->server->background_psql($b->dbname);
$reader->query_safe('BEGIN; LOCK converge.copying IN SHARE MODE');
$b->sql("SELECT converge.join('a', false)");
ok( $b->wait_for(
		"SELECT count(*) FROM pg_locks
		WHERE relation = 'converge.copying'::regclass AND NOT granted",
		'1'),
	'the peer has taken its first snapshot');
$a->runs_ok("SELECT converge.move_state('t', 'column')",
	'the peer can move states without waiting for the join');
$reader->query_safe('COMMIT');
$reader->quit;
ok($b->wait_for('SELECT state FROM converge.stat_join', 'done'), 'the node has joined');
is($b->sql('SELECT id FROM t'),
	'3', 'the joined node has the rows of a table whose states have moved');

# --- a partition that is detached meanwhile keeps its states --------------------------------------
$g->all(
	q{CREATE TABLE parted (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
	CREATE TABLE parted_1 PARTITION OF parted DEFAULT;
	SELECT converge.replicate('parted', state => 'outside')});
$a->sql("INSERT INTO parted VALUES (1, 'old')");
$g->converged_ok('with a partition', 'parted');
$b->sql('ALTER TABLE parted DETACH PARTITION parted_1');
$a->sql("UPDATE parted SET v = 'new'");
is($b->sql("SELECT converge.join('a')"), 't', 'a node joins while its partition is detached');
$b->sql('ALTER TABLE parted ATTACH PARTITION parted_1 DEFAULT');
$g->converged_ok('the partition is attached after the join', 'parted');
is($_->sql('SELECT v FROM parted'),
	'new', 'the old row of the partition replaces no newer one, on ' . $_->name)
  for $a, $b;

# --- a table that the peer does not replicate any more --------------------------------------------
$a->sql("SELECT converge.unreplicate('t')");
$b->sql("INSERT INTO t VALUES (4, 'only here')");
$b->fails_ok(
	"SELECT converge.join('a')",
	'55000',
	qr/table "t" is not empty on this node, and peer "a" does not replicate it/,
	'a join does not empty a table that the peer has given up');
is( $b->sql("SELECT converge.unreplicate('t'); SELECT converge.join('a'); SELECT count(*) FROM t"),
	"\nt\n2", 'the join works after the hinted unreplicate()');

# One that is empty here is no obstacle, although the peer has skipped changes to it.
my $new = Converge->new_group(names => [qw(x y z)], by_hand => 1, one_server => 1);
my ($x, $y, $z) = $new->nodes;
$z->pause('x', 'y');
$new->all('CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE given_up (id int PRIMARY KEY)');
$new->replicate('t', 'given_up');
$x->sql("SELECT converge.unreplicate('given_up')");
$y->sql('INSERT INTO given_up VALUES (1); INSERT INTO t VALUES (1)');
$x->wait_for('SELECT count(*) FROM t', 1);
$z->sql("SELECT converge.join('x', false)");
$z->resume('x');
ok($z->wait_for('SELECT state, (SELECT count(*) FROM t) FROM converge.stat_join', 'done|1'),
	'a new node joins with an empty table that the peer has given up');

done_testing();
