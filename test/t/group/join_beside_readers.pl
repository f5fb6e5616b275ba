# A join needs all replicated tables for itself.  A reader that has one of them and then wants
# another, as converge.check() does, must not deadlock with it.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(by_hand => 1, one_server => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE first (id int PRIMARY KEY); CREATE TABLE second (id int PRIMARY KEY)');
$a->sql("SELECT converge.replicate('first'), converge.replicate('second')");
my $reader = $b->server->background_psql($b->dbname);
my $waiting = "FROM pg_locks l JOIN pg_stat_activity s USING (pid)
	WHERE s.backend_type LIKE 'pg_converge receiver%' AND s.datname = current_database()
	AND l.mode = 'AccessExclusiveLock' AND l.locktype = 'relation'";

# the first join replicates the tables here, and the others only empty them
for my $held (qw(second second converge.quarantine))
{
	$reader->query_safe("BEGIN; SELECT count(*) FROM $held");
	$b->sql("SELECT converge.join('a', wait => false)");
	ok( $b->wait_for("SELECT count(*), bool_or(granted) $waiting", '1|f'),
		"while a join waits for $held, it has no other table");
	is($reader->query_safe('SELECT count(*) FROM first'), 0, 'a reader goes on while a join waits');
	$reader->query_safe('SELECT count(*) FROM converge.check(); COMMIT');
	ok($b->wait_for('SELECT state FROM converge.stat_join', 'done'),
		'the join ends after the reader');
}
$reader->quit;
unlike(slurp_file($b->server->logfile), qr/deadlock detected/, 'join and reader do not deadlock');

done_testing();
