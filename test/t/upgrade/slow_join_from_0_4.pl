# A node of 0.4.0 sends its rows for one transaction, in which the new node has all tables locked.
# That may take any time.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('0.4.0');
my $g = Converge->new_group(names => ['a'], installs => { a => Release::copy($built) });
my ($a) = $g->nodes;
$g->migrate('CREATE TABLE t (id serial PRIMARY KEY, CHECK (pg_sleep(id) IS NOT NULL))');
$a->sql('INSERT INTO t VALUES (DEFAULT), (3)');

my $c = Converge::Node->new('c', Converge::new_server('c'), 'postgres');
$c->start;
Converge::create_roles($c->server);
$c->sql('CREATE EXTENSION pg_converge');
$c->runs_ok(
	sprintf(
		q{SET statement_timeout = '20s';
		SELECT converge.join_group('c', '%s user=replicator', '%s user=replicator', ddl => true)},
		$c->conninfo, $a->conninfo),
	'a new node joins');
unlike(
	PostgreSQL::Test::Utils::slurp_file($c->server->logfile),
	qr/lock timeout/,
	'at its first attempt');

done_testing();
