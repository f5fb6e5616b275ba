# A branch in a group with two offices.  It joins through one, is linked to one at a time, counts
# for no level, and keeps its name after it was removed.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int, shop int, PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop')});
my ($office, $spare) = ($chain->node('office'), $chain->add('spare'));
my @items = ('office', 'spare', 'leeds=branch user=leeds');
$_->sql('CREATE ROLE leeds LOGIN') for $office, $spare;
$office->sql(q{SELECT converge.add_branch('leeds', '{7}')});
$chain->configure($_, \@items) for qw(office spare);
$spare->sql('CREATE EXTENSION pg_converge');
$spare->wait_joined;
my $leeds = $chain->start_shop('leeds');
$leeds->wait_joined;
is($leeds->sql('SELECT count(DISTINCT id_share) FROM converge.nodes'), 3, 'the offsets differ');

my $links = q{SELECT string_agg(name, ',') FROM converge.stat_peers WHERE state = 'streaming'};
$leeds->sql('INSERT INTO sale VALUES (1, 7)');
ok($spare->wait_for('SELECT count(*) FROM sale', '1'), 'a sale reaches both offices');
is($leeds->sql($links), 'office', 'the branch has one link');
$leeds->runs_ok(q{SELECT converge.wait_for_sync('10 s')}, 'which is enough to get in sync');

$leeds->sql(q{SELECT converge.peer_pause('office')});
$office->sql(q{SELECT converge.peer_pause('leeds')});
ok($leeds->wait_for($links, 'spare'), 'it takes the other office when that link ends');
$leeds->sql('INSERT INTO sale VALUES (2, 7)');
ok($office->wait_for('SELECT count(*) FROM sale', '2'), 'and sends its sales there');

$leeds->server->stop;
$office->runs_ok(q{SET converge.write_consistency = 'all'; INSERT INTO sale VALUES (3, 7)},
	'level "all" does not wait for a branch');

$office->sql(q{SELECT converge.expel_peer('leeds')});
ok($spare->wait_for('SELECT state FROM converge.branches', 'removed'), 'its row stays');
$spare->fails_ok(
	q{SELECT converge.membership('{"action": "admit", "name": "leeds"}')},
	'42501',
	qr/for branch "leeds"/,
	'and no other node gets its name');

done_testing();
