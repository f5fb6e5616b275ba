# docs/operations/chain.md works as it is typed for shops that hold all rows, and so does
# the rebuild of their office in recovery.md, on servers that authenticate as Debian's do.
use strict;
use warnings;
use ChainManual;
use Test::More;

my $servers = ChainManual->new;
my ($office, $leeds, $york) = map { $servers->node($_) } qw(office leeds york);
$servers->open_office('CREATE TABLE sale (id serial PRIMARY KEY)');
ok($office->happens('SELECT converge.ready()'), 'the office creates the group alone');

for my $shop ($leeds, $york)
{
	$servers->open_shop($shop->name, ChainManual::steps('Shops that hold all rows', $shop->name));
	ok($shop->happens('SELECT converge.ready()'), $shop->name . ' joins');
	$shop->sql('INSERT INTO sale DEFAULT VALUES');
}
ok($leeds->happens('SELECT count(*) FROM sale', '2'), 'a shop gets the sales of another');
is($leeds->sql('SHOW converge.max_absence'), '14d, office=0', 'a shop knows who may be away');
is( $office->sql(
		'SELECT bool_and(ssl) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid)
		WHERE client_addr IS NOT NULL'),
	't',
	'the shops use TLS');
ok($_->happens(q{SELECT finding FROM converge.diagnostics WHERE level <> 'ok'}, ''),
	$_->name . ' has no warnings')
  for $office, $leeds;

$servers->type(office => 'dropdb --force shop; createdb -O app shop');
$_->sql('INSERT INTO sale DEFAULT VALUES') for $leeds, $york;
$office->sql('CREATE EXTENSION pg_converge');
$servers->type(office => Manual::blocks('docs/operations/recovery.md', 'A lost office'));
ok($office->happens('SELECT converge.ready()'), 'the office is rebuilt');
ok($_->happens('SELECT count(*) FROM sale', '4'), $_->name . ' has the unsent sales')
  for $office, $leeds, $york;

$servers->type(office => ChainManual::steps('A stolen shop', 'leeds'));
$office->sql('INSERT INTO sale DEFAULT VALUES');
$york->wait_for('SELECT count(*) FROM sale', '5');
ok($office->happens(q{SELECT count(*) FROM pg_stat_activity WHERE usename = 'leeds'}, '0'),
	'the stolen shop has no session left');
is($leeds->sql('SELECT count(*) FROM sale'), '4', 'the stolen shop gets no new sale');

done_testing();
