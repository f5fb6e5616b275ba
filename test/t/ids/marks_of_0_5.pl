# A node fails over with the marks of sequences that 0.5.0 wrote, at and after the upgrade.
use strict;
use warnings;
use File::Path qw(rmtree);
use Group;
use PostgreSQL::Test::RecursiveCopy;
use Release;
use Test::More;

my $built = Converge::built_release('0.5.0');
my $g = bless { names => [], nodes => {} }, 'Group';
for my $name (qw(paris london))
{
	$g->{server} = Converge::new_server(
		$name,
		cluster => { install_path => Release::copy($built) },
		init => { allows_streaming => 1 });
	$g->server->start;
	$g->server->safe_psql('postgres', 'CREATE ROLE replicator LOGIN');
	$g->database($name);
}
my ($paris, $london) = map { $g->node($_) } qw(paris london);
my $server = $london->server;

sub sync { $_->wait_synced for $g->nodes; return }

# London goes back to a backup, as a standby that is promoted, and updates its SQL objects.
sub fail_over
{
	my ($backup) = @_;
	$server->stop('immediate');
	rmtree($server->data_dir);
	PostgreSQL::Test::RecursiveCopy::copypath($server->backup_dir . "/$backup", $server->data_dir);
	chmod 0700, $server->data_dir;
	$server->set_standby_mode;
	$server->start;
	$server->promote;
	return $london->sql('ALTER EXTENSION pg_converge UPDATE');
}

# Draws from all sequences in london, and returns those that have repeated a value.  No row has the
# values of "ticket", so only marks tell of them.
my %drawn;

sub work
{
	my ($n) = @_;
	my $values = $london->sql(
		"INSERT INTO orders SELECT FROM generate_series(1, 20) RETURNING 'orders', id;
		INSERT INTO narrow DEFAULT VALUES RETURNING 'narrow', id;
		SELECT 'ticket', nextval('ticket') FROM generate_series(1, $n);
		SELECT 'pooled', nextval('pooled') FROM generate_series(1, $n / 50)"
	);
	my %repeated = map { s/\|.*//r => 1 } grep { $drawn{$_}++ } split /\n/, $values;
	return join ' ', sort keys %repeated;
}

$paris->sql(
	q{CREATE TABLE orders (id serial PRIMARY KEY); CREATE TABLE narrow (id smallserial PRIMARY KEY);
	CREATE SEQUENCE ticket; CREATE SEQUENCE pooled INCREMENT 50; CREATE SEQUENCE invoice});
$g->create('paris');
$g->join('london', 'paris');
work(100);
$london->sql(q{SELECT nextval('invoice')});
sync();
my $kinds = q{SELECT string_agg(DISTINCT kind, ' ') FROM converge.sequence_marks
	WHERE share = 2 AND sequence ~ 'invoice'};
is($paris->sql($kinds), 'drawn', '0.5.0 has written its marks');
$server->backup('of_0_5');

# --- the standby has the new library, and the old SQL objects ---
# One mark of 0.5.0 covers more values than the least margin, so these leave no other.
work(5000);
sync();
$server->stop;
Release::update($london);
Release::upgrade($paris);
fail_over('of_0_5');
sync();
is(work(5000), '', 'a failover to the new library skips what a mark of 0.5.0 covers');

# --- all are updated ---
sync();
$server->backup('alone');
work(9000);
sync();
$paris->server->stop;
fail_over('alone');
is(work(9000), '', 'a failover without a peer repeats no id');
$paris->start;
sync();
$london->sql(q{SELECT nextval('invoice')});
ok($paris->wait_for($kinds, qr/reserved/), 'marks are written anew after the update');
my $before = $london->sql(q{SELECT nextval('invoice')});
sync();
$server->backup('updated');
work(500);
fail_over('updated');
is(work(500), '', 'a failover after the update repeats no id');
cmp_ok($london->sql(q{SELECT nextval('invoice')}) - $before,
	'<', 40000, 'a failover skips only the least margin of a quiet sequence');
sync();
fail_over('of_0_5');
sync();
is(work(500), '', 'a backup of 0.5.0 in an updated group repeats no id');
sync();
is($paris->sql(q{SELECT finding FROM converge.diagnostics WHERE code ~ 'reused'}),
	'', 'check() has no complaint');

done_testing();
