# A dump has no trace of a deleted row.  Its database does not join a member that lacks the delete,
# whoever has made it, and whoever else has had it.
use strict;
use warnings;
use Configured;
use Dumps qw(dump_of);
use Test::More;

my @names = qw(paris london ship);
my $servers = Configured->new(@names);
my ($paris, $london, $ship) = map { $servers->node($_) } @names;
$london->server->append_conf('postgresql.conf', "wal_level = replica\nmax_wal_senders = 4");
$london->server->restart;
$servers->configure($_, \@names) for @names;
$servers->node($_)->sql('CREATE EXTENSION pg_converge') for @names;
$servers->group(@names);
$paris->as_owner->sql('CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3)');
$_->wait_synced for $paris, $london, $ship;

my $unsent = 'SELECT converge_internal.last_unsent_write() IS NOT NULL';
my $rows = q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM t};
ok($_->happens($unsent, 'f'), $_->name . ' names no write that all have') for $paris, $london;

sub restore_on_london
{
	my ($dump) = @_;
	$servers->create_database('london');
	return $london->sql($dump);
}

sub waits_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$london->wait_for(
		q{SELECT converge.ready() OR EXISTS (SELECT FROM converge.check() c
			WHERE c::text ~ 'had not sent all its changes')});
	return is($london->sql($rows), '3', $what);
}

# --- the member has the delete, though another one lacks it ---------------------------------------
$ship->server->stop;
my $open = $paris->server->background_psql('shop');
$open->query_safe('BEGIN; INSERT INTO t VALUES (4)');
$paris->sql('DELETE FROM t WHERE id = 1');
$london->wait_for($rows, '2 3');
is($_->sql($unsent), 't', $_->name . ' names a write that the ship lacks') for $paris, $london;
restore_on_london(dump_of($london));
ok( $london->happens('SELECT count(*) FROM converge.nodes WHERE is_local', '1'),
	'a dump joins a member that has its delete, beside an open transaction');
$open->quit;
$ship->server->start;
$servers->await_group(@names);
$_->wait_synced for $paris, $london, $ship;

# --- all nodes that have the delete are lost ------------------------------------------------------
$ship->server->stop;
$paris->sql('DELETE FROM t WHERE id = 2');
$london->wait_for($rows, '3');
$london->server->backup('base');
my $standby = PostgreSQL::Test::Cluster->new('standby');
$standby->init_from_backup($london->server, 'base');
$standby->set_standby_mode;
$standby->start;
my %dumps = (
	node => dump_of($london),
	standby => dump_of(Converge::Node->new('standby', $standby, 'shop')));
$standby->stop;
$paris->server->stop;
$servers->create_database('london');
$ship->server->start;
$ship->sql(q{SELECT converge.forget_peer('paris')});
$servers->configure($_, [qw(london ship)]) for qw(london ship);

for my $source (sort keys %dumps)
{
	restore_on_london($dumps{$source});
	waits_ok("dump of a $source: a join undoes no delete that only lost nodes had");
}
restore_on_london(dump_of($london));
waits_ok('a dump of the waiting database keeps that delete too');

$london->sql('DELETE FROM converge.unsent_writes');
$servers->await_group(qw(london ship));
is($london->sql($rows), '2 3', 'after the hint, the node has the rows of the member');

done_testing();
