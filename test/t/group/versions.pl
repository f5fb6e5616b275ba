# Who runs which version: it reaches nodes that are not connected, and outlasts a restart.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my ($last, $today) = ((Release::all())[-1], Release::today());
my $all_new = "SELECT converge.all_run('$today')";
my $g = Converge->new_group(names => [qw(a b c)], by_hand => 1, topology => 'none');
my ($a, $b, $c) = $g->nodes;

$c->sql('DROP EXTENSION pg_converge CASCADE');
$c->sql("CREATE EXTENSION pg_converge VERSION '$last'");
$c->wait_ready;
is($a->sql($all_new), 't', 'all_run() of a single node asks only that node');
$g->set_peers('a', 'b');
$g->set_peers('b', 'a', 'c');
$g->set_peers('c', 'b');

ok( $a->wait_for(
		'SELECT string_agg(node_name, $$ $$ ORDER BY node_name) FROM converge.hints', 'b c'),
	'all have heard of one another');
ok($a->wait_for("SELECT converge.all_run('$last')"), 'all nodes run at least the last release');
ok($a->happens($all_new, 'f'), 'one node has objects of an older version');
$c->sql('ALTER EXTENSION pg_converge UPDATE');
ok($_->wait_for($all_new), 'after the update all run this version, says ' . $_->name) for $g->nodes;
is($a->sql(q{SELECT converge.all_run('99.0.0')}), 'f', 'all_run() is false for a later version');

$c->set('converge.accept_ddl', 'all');
$a->sql(
	q{CREATE ROLE app; GRANT CREATE ON SCHEMA public TO app; SET converge.replicate_ddl = on;
	SET ROLE app; CREATE TABLE t (id int)}
);
ok($c->wait_for('SELECT count(*) FROM converge.command_results', '1'),
	'a command reaches the updated node');

my $number = sprintf '%d%03d%03d', split /\./, $today;
$a->wait_for("SELECT count(*) FROM converge.member_versions WHERE release = $number", '2');
$b->server->stop;
$a->server->restart;
ok($a->wait_for($all_new), 'what others run is known after a restart, while they are away');
$b->server->start;

# --- in a group with an id, a newcomer takes nobody back to older forms ---------------------------
SKIP:
{
	skip 'does not apply: groups by hand have no id', 2 if Converge::by_hand();
	my $group = Converge->new_group(names => [qw(p q)]);
	my ($p, $q) = $group->nodes;
	$group->all(
		'CREATE TABLE t (id int PRIMARY KEY, v text); ALTER TABLE t RENAME v TO former;
		ALTER TABLE t ADD v text'
	);
	$p->sql(sprintf "SELECT converge.add_peer('later', 'host=%s port=1 user=replicator')",
		$p->server->host);
	$p->wait_for(
		"SELECT count(*) FROM converge.stat_peers WHERE name = 'later' AND state = 'failed'", '1');
	$p->sql("INSERT INTO t VALUES (1, 'first', 'second'); UPDATE t SET v = 'third'");
	$group->converged_ok('a column is added beside a peer that is not up yet', 't');
	is($q->sql('TABLE t'), '1|first|third', 'the newcomer has the value of the new column');
}

# --- input --------------------------------------------------------------------
$a->fails_ok(
	q{SELECT converge.all_run('new')},
	'22023',
	qr/invalid version: "new"/,
	'a version is three numbers');
$a->fails_ok(
	q{SET ROLE app; SELECT converge.versions('\x0100')},
	'42501',
	qr/permission denied/,
	'only peers may call versions()');
$a->fails_ok(
	q{SELECT converge.versions('\x0200')},
	'0A000',
	qr/invalid list of versions/,
	'a later form of the list of versions is refused');
$a->fails_ok(
	q{SELECT converge.versions('\x0105')},
	'08P01',
	qr/invalid list of versions/,
	'a damaged list of versions is refused');

# --- the functions of the last release, between the restart and the update ------------------------
my $before = Converge->new_group(names => [qw(x y)], by_hand => 1, version => $last);
my ($x, $y) = $before->nodes;
$before->all(
	'CREATE TABLE t (id serial PRIMARY KEY, v text, n int NOT NULL DEFAULT 0); CREATE SCHEMA more;
	CREATE TABLE more.u (id serial PRIMARY KEY)'
);
$x->fails_ok(
	q{SELECT converge.replicate('t')},
	'55000',
	qr/can get the same values on other nodes/,
	'replicate() refuses a key that may collide');
$x->sql('SELECT converge.own_sequences(1, 2)');
$y->sql('SELECT converge.own_sequences(2, 2)');
$_->sql(q{SELECT converge.replicate('t')}) for $x, $y;
$before->all(
	q{SELECT converge.replicate_schema('more'); SELECT converge.set_strategy('t', 'n', 'counter')});
$_->sql(q{INSERT INTO t (v) VALUES ('v'); INSERT INTO more.u DEFAULT VALUES}) for $x, $y;
$before->all(
	'ALTER TABLE t ADD COLUMN w int DEFAULT 1; CREATE SEQUENCE s OWNED BY t.w;
	ALTER TABLE t DROP COLUMN w; ALTER TABLE t RENAME v TO renamed'
);
$x->sql(
	'UPDATE t SET n = n + 1; INSERT INTO more.u SELECT generate_series(100, 2000);
	DELETE FROM more.u WHERE id >= 100'
);
ok($y->wait_for(q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM more.u}, '1 2'),
	'sequences give out ids of their own');
ok($_->wait_for('SELECT count(*) FROM t', '2'), 'rows travel to ' . $_->name) for $x, $y;

for (
	q{converge.check()}, q{converge.advise('t')},
	q{converge.compare('t', 'y')}, q{converge.repair('t', 'y')},
	q{converge.report()}, q{converge.move_state('t', 'outside')},
	q{converge.wait_for_sync()}, q{converge.join('y')},
	q{converge.unreplicate('t')})
{
	my ($status, undef, $error) = $x->try("SELECT count(*) FROM $_");
	is($status, 0, "$_ works") or diag $error;
}
for my $view (
	split /\n/,
	$x->sql(
		q{SELECT oid::regclass FROM pg_class
		WHERE relnamespace::regnamespace::text ~ '^converge' AND relkind = 'v'}
	))
{
	my ($status, undef, $error) = $x->try("SELECT * FROM $view");
	is($status, 0, "$view can be read") or diag $error;
}

done_testing();
