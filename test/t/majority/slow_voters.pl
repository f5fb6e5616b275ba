# Voters that are far away still decide, and a lease whose request has failed does not stay with a
# node that does not know that it has it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	exclude => [qw(t)],
	one_server => 1,
	proxied => 1,
	conf => "converge.connect_timeout = '1min'\n");
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, u int UNIQUE)');
$g->all("SELECT converge.replicate('t', on_delete => 'delete_wins')");
$b->sql("SELECT converge.set_voters('{a,b,c}'); SELECT converge.unique_everywhere('t_u_key')");

sub delay { my ($ms) = @_; $g->fault('delay', 'a', $_, $ms) for qw(b c) }

sub end_asker
{
	$a->sql(
		"SELECT pg_terminate_backend(pid, 100000) FROM pg_stat_activity
		WHERE datname = current_database() AND backend_type = 'pg_converge asker'");
}

# --- a round trip takes more than a second --------------------------------------------------------
delay(1100);
is($a->sql("SELECT converge.lease('far', '1 min')"), 't', 'slow voters grant a lease');
is($a->sql('INSERT INTO t VALUES (1, 1) RETURNING u'), '1', 'slow voters grant a guarded value');

# Connecting takes three round trips, and the lease two more.
end_asker();
is($a->sql("SET converge.consistency_timeout = '5s'; SELECT converge.lease('first', '1 hour')"),
	't', 'the time to connect does not count against the timeout');

# --- the voters agree, and the node does not hear of it -------------------------------------------
# Ask for a lease, and cut the node off when the others have accepted it as the holder for an hour.
sub lose_answer
{
	my ($name) = @_;
	my $session = $a->server->background_psql($a->dbname, on_error_stop => 0);
	my $pid = $session->query_safe('SELECT pg_backend_pid()');
	delay(2000);
	$session->query_until(qr/asking/, "\\echo asking\nSELECT converge.lease('$name', '1 hour');\n");
	$b->wait_for("SELECT \"left\" > '30 min' FROM converge.leases() WHERE name = '$name'");
	$g->cut('a');
	$a->sql("SELECT pg_terminate_backend($pid, 100000)");
	$session->{run}->kill_kill;
	end_asker();
	is($b->sql("SELECT converge.lease('$name', '1 hour')"),
		'f', "$name: the voters count the lease as taken");
}

sub heal
{
	$g->heal('a');
	$a->wait_for("SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'", '2');
}

lose_answer('new');
heal();
ok($b->wait_for("SELECT converge.lease('new', '1 hour')"),
	'a node releases a lease whose answer was lost when it is back, unasked');

is($a->sql("SELECT converge.lease('renewed', '5 s')"), 't', 'a short lease is granted');
lose_answer('renewed');
heal();
ok( $b->wait_for("SELECT converge.lease('renewed', '1 hour')"),
	'a lease is released after its renewal has failed');
$a->fails_ok(
	"SELECT converge.fence('renewed')",
	'55000',
	qr/does not hold lease/,
	'a lease is not released before its own time is over');

is($a->sql("SELECT converge.lease('ended', '1 hour')"), 't', 'a long lease is granted');
$g->cut('a');
$a->fails_ok(
	"SET converge.consistency_timeout = '100ms'; SELECT converge.end_lease('ended')",
	'40001',
	qr/could not reach a quorum/,
	'a lease is ended while the voters cannot be told');
heal();
ok( $b->wait_for("SELECT converge.lease('ended', '1 hour')"),
	'the voters are told of the ended lease later');
is( $b->sql("SELECT converge.lease('first', '1 hour')")
	  . $a->sql("SELECT converge.fence('first') > 0"),
	'ft',
	'a lease that the node holds is left alone');

done_testing();
