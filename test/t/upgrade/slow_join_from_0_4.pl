# A node of 0.4.0 sends its rows for one transaction, in which the new node has all tables locked.
# That may take any time, and its manager must be able to go on.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('0.4.0');
my $g = Converge->new_group(names => ['a'], installs => { a => Release::copy($built) });
my ($a) = $g->nodes;
$g->migrate('CREATE TABLE t (id int PRIMARY KEY CHECK (pg_advisory_xact_lock(id) IS NOT NULL))');
$a->sql('INSERT INTO t VALUES (1)');

my $c = Converge::Node->new('c', Converge::new_server('c'), 'postgres');
$c->start;
Converge::create_roles($c->server);
$c->sql('CREATE EXTENSION pg_converge');
my ($holder, $joiner) = map { $c->server->background_psql('postgres') } 1, 2;
$holder->query_safe('SELECT pg_advisory_lock(1)');
$joiner->query_until(
	qr/begun/,
	sprintf(
		qq{\\echo begun
		SELECT converge.join_group('c', '%s user=replicator', '%s user=replicator',
			ddl => true);\n},
		$c->conninfo, $a->conninfo));
$c->wait_for('SELECT count(*) FROM pg_locks WHERE objid = 1 AND objsubid = 1 AND NOT granted', '1');
$c->runs_ok(
	q{SET lock_timeout = '5s'; TABLE converge.branch_values},
	'the table that the manager reads at each turn is not locked');
$holder->quit;
$joiner->quit;
is($c->sql('SELECT converge.ready(), count(*) FROM t'), 't|1', 'the join ends');

done_testing();
