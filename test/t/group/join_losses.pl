# Joining loses no row, and brings none back.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1, one_server => 1, conf => "converge.tombstone_retention = '1h'\nconverge.compression = off\n");
my ($a, $b) = $g->nodes;

# --- a discarded row ------------------------------------------------------------------------------
$g->all('CREATE TABLE big (id int PRIMARY KEY, v text); CREATE TABLE t (id int PRIMARY KEY, u text UNIQUE)');
$g->replicate('big', 't');
$g->pause;
$a->sql("INSERT INTO t VALUES (1, 'x'), (3, 'y')");
$b->write_after($a);
$b->sql("INSERT INTO t VALUES (2, 'x')");
$g->resume;
$g->converged_ok('a row is quarantined', 't');
$a->sql(q{SELECT converge.discard('t', '{"id": 2}'); DELETE FROM t WHERE id = 1});
$g->converged_ok('and discarded', 't');
is($b->sql("SELECT converge.join('a'); SELECT id FROM t"), "t\n3", 'it does not come back with a join');
is($b->sql("SELECT count(*) FROM converge.compare('t', 'a')"), '0', 'and a comparison does not miss it');

# --- the peer moves the states of a table whose turn has not come ---------------------------------
$a->sql("INSERT INTO big SELECT i, repeat('x', 100000) FROM generate_series(1, 300) i");
$g->converged_ok('rows that take a while to send', 'big');
my $reader = $b->server->background_psql($b->dbname);
$reader->query_safe('BEGIN; SELECT count(*) FROM big');
$b->sql("SELECT converge.join('a', false)");
ok($a->wait_for("SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND query LIKE '%converge.copy_start%' AND wait_event = 'ClientWrite'", '1'),
	'the peer has begun to send');
$a->fails_ok("SET lock_timeout = '100ms'; SELECT converge.move_state('t', 'column')", '55P03', qr/lock timeout/, 'its tables stay as they are');
$reader->query_safe('COMMIT');
$reader->quit;
ok($b->wait_for('SELECT state FROM converge.stat_join', 'done'), 'the node has joined');
is($b->sql('SELECT id FROM t'), '3', 'with the rows of that table');
$a->sql('TRUNCATE big');

# --- a partition that is detached meanwhile keeps its states -----------------------------------------
$g->all(q{CREATE TABLE parted (id int PRIMARY KEY, v text) PARTITION BY RANGE (id); CREATE TABLE parted_1 PARTITION OF parted DEFAULT;
	SELECT converge.replicate('parted', state => 'outside')});
$a->sql("INSERT INTO parted VALUES (1, 'old')");
$g->converged_ok('a partition', 'parted');
$b->sql('ALTER TABLE parted DETACH PARTITION parted_1');
$a->sql("UPDATE parted SET v = 'new'");
is($b->sql("SELECT converge.join('a')"), 't', 'a node joins without it');
$b->sql('ALTER TABLE parted ATTACH PARTITION parted_1 DEFAULT');
$g->converged_ok('and gets it back', 'parted');
is($_->sql('SELECT v FROM parted'), 'new', 'its old row replaces no newer one, on ' . $_->name) for $a, $b;

# --- a table that the peer does not replicate any more -------------------------------------------------
$a->sql("SELECT converge.unreplicate('t')");
$b->sql("INSERT INTO t VALUES (4, 'only here')");
$b->fails_ok("SELECT converge.join('a')", '55000', qr/table "t" is not empty on this node, and peer "a" does not replicate it/, 'is not emptied');
is($b->sql("SELECT converge.unreplicate('t'); SELECT converge.join('a'); SELECT count(*) FROM t"), "\nt\n2", 'the hint helps');

done_testing();
