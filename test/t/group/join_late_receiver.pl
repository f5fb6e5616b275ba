# A receiver that was launched just before a join, and comes up just after the manager has found
# none, takes no part.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$b->pause('a');
$a->sql('INSERT INTO t VALUES (1)');

# New processes are slow to start, and the manager cannot note that copying begins.
my ($session, $locker) = map { $b->server->background_psql('postgres') } 1, 2;
$session->query_safe(sprintf "SET statement_timeout = '%d s'", $Converge::timeout * 0.9);

sub await
{
	my ($condition) = @_;
	return $session->query_safe(
		"DO \$\$ BEGIN WHILE NOT EXISTS ($condition) LOOP PERFORM pg_stat_clear_snapshot();
			END LOOP; END \$\$"
	);
}
# Before PostgreSQL 18, pg_stat_activity does not show such a process.
my $starting = "SELECT pid FROM pg_locks
	WHERE pid NOT IN (SELECT pid FROM pg_stat_activity WHERE state IS DISTINCT FROM 'starting')";
await(
	"SELECT WHERE NOT EXISTS (SELECT FROM pg_stat_activity
	WHERE backend_type LIKE 'pg_converge receiver%')"
);
$locker->query_safe('BEGIN; LOCK converge.joining IN SHARE MODE');
$session->query_safe($_)
  for 'ALTER SYSTEM SET post_auth_delay = 2', 'SELECT pg_reload_conf()',
  "SELECT converge.peer_resume('a')";
await($starting);
$session->query_safe($_)
  for "SELECT converge.join('a', false)", 'ALTER SYSTEM RESET post_auth_delay',
  'SELECT pg_reload_conf()';
await('SELECT FROM pg_locks WHERE NOT granted');
await(
	"SELECT WHERE NOT EXISTS ($starting)
	AND (EXISTS (SELECT FROM converge.stat_peers WHERE state = 'streaming') OR NOT EXISTS
	(SELECT FROM pg_stat_activity WHERE backend_type LIKE 'pg_converge receiver%'))");
$locker->query_safe('COMMIT');
$_->quit for $session, $locker;

ok($b->wait_for('SELECT count(*) FROM t', 1), 'a row arrives before the join');
ok($b->wait_for('INSERT INTO t VALUES (2) RETURNING id', 2),
	'the join ends despite a late receiver');
$g->converged_ok('after a join with a late receiver', 't');

done_testing();
