# A hub whose peers are all behind NAT is rebuilt from one of them, empty or from its dump.
use strict;
use warnings;
use PostgreSQL::Test::Utils;
use Shops;
use Test::More;

my %role = (map { $_ => $_ } qw(bath hull leeds york));
my @shops = sort keys %role;
my $servers = Shops->new(%role);
my ($office, $bath, $hull, $leeds, $york) = map { $servers->node($_) } 'office', @shops;

$office->as_owner->sql('CREATE TABLE sale (id serial PRIMARY KEY)');
$office->sql("CREATE ROLE $_ LOGIN") for @shops;
$office->sql('CREATE EXTENSION pg_converge');
$servers->list_shops(@shops);
my $advice = 'SELECT what_to_do FROM converge.check()';
ok($office->happens($advice, qr/put them back once/), 'a new hub says how to begin without shops');
$servers->list_shops;
$office->wait_for('SELECT converge.ready()');
$servers->list_shops(@shops);
$servers->open_shop($_) for @shops;
$bath->wait_for('SELECT count(id_share) FROM converge.nodes', '5');
$office->fails_ok(
	q{SELECT converge.join_through('bath')},
	'55000',
	qr/not waiting to join/,
	'a member does not join again');

my $sales = 0;

sub sell
{
	my (@nodes) = @_;
	$_->sql('INSERT INTO sale DEFAULT VALUES') for @nodes;
	return $sales += @nodes;
}

sub all_have_sales_ok
{
	my ($when) = @_;
	ok($servers->node($_)->happens('SELECT count(*) FROM sale', $sales), "$_ has all sales $when")
	  for 'office', @shops;
	return;
}

# Hull is behind the source, and York is ahead of it.  The offsets that Bath deals are taken.
$hull->server->stop;
$bath->wait_for('SELECT count(*) FROM sale', sell($office, $bath));
$bath->server->stop;
$leeds->server->stop;
$york->wait_for('SELECT count(*) FROM sale', sell($office));
$servers->create_database('office');
sell($york);
$york->server->stop;
$_->server->start for $bath, $hull, $leeds;
sell($bath, $hull, $leeds);
$office->sql('CREATE EXTENSION pg_converge');
ok($office->happens($advice, qr/join_through\('bath'\).*as a superuser/),
	'check() prints the call, and what it trusts');
is($office->sql(q{SELECT to_regclass('sale')}), '', 'nothing is copied without the call');
$office->fails_ok(
	q{SELECT converge.join_through('office')},
	'42704',
	qr/not an inbound peer/,
	'the call must name a shop');
$office->sql(q{SELECT converge.join_through('bath')});
$office->wait_for(q{SELECT to_regclass('sale') IS NOT NULL});
$office->server->stop('immediate');
$office->server->start;
ok($office->happens('SELECT converge.ready()'), 'the hub joins despite a crash and an absent shop');
sell($office);
$york->server->start;
all_have_sales_ok('after a rebuild from nothing');

my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
$office->sql(
	q{SET converge.replicate_ddl = off; CREATE SCHEMA own; CREATE TABLE own.memo AS SELECT 7});
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
$york->wait_for('SELECT count(*) FROM sale', sell($office));
my $admin = $servers->node('office', 'postgres');
$admin->sql('DROP DATABASE shop WITH (FORCE)');
sell($bath, $york);
system_or_bail(qw(pg_restore --create -d), $admin->connstr, $dump);
ok($office->happens($advice, qr/join_through/), 'a dump brings no consent with it');
$office->sql(q{SELECT converge.join_through('york')});
$servers->await_group('office', @shops);
sell($office);
all_have_sales_ok('after a rebuild from a dump');
is($office->sql('TABLE own.memo'), '7', 'the local table of the dump stays');
$office->as_owner->sql('ALTER TABLE sale ADD price int');
ok($hull->happens(q{SELECT count(*) FROM pg_attribute WHERE attname = 'price'}, '1'),
	'the rebuilt hub runs migrations');

done_testing();
