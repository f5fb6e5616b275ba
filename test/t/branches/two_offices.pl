# A branch is linked to one of two offices.  The other one does not take that for a failure.
use strict;
use warnings;
use Chains;
use Test::More;

my $chain = Chains->new('pair');
$chain->do_found(qw(office depot));
$chain->do_open(leeds => 7);
my ($office, $depot, $leeds) = map { $chain->node($_) } qw(office depot leeds);
my $link = q{SELECT state FROM converge.stat_peers WHERE name = 'leeds'};

$chain->do_cut(leeds => 'office');
ok($depot->happens($link, 'streaming'), 'the branch uses the office that it can reach');
ok($office->happens($link, 'unlinked'), 'the other one has no link, and no failure');
$leeds->sql(q{INSERT INTO receipt VALUES ('sold', 7)});
$office->wait_synced;
is($office->sql('SELECT token FROM receipt'), 'sold', 'it waits for the sales of the branch');

# The branch gets a row that only the depot has, tries the office, and returns to the depot.
my $state = 'SELECT state FROM converge.branches';
$chain->do_part;
$depot->sql(q{INSERT INTO receipt VALUES ('new', 7)});
$leeds->wait_for('SELECT count(*) FROM receipt', 2);
$chain->proxy($_) for 'cut leeds>depot', 'heal leeds>office';
$leeds->wait_for($state, 'ahead');
$chain->proxy($_) for 'cut leeds>office', 'heal leeds>depot';
$chain->sync_offices;
ok($_->happens($state, 'active'), $_->name . ' forgets that it was ahead') for $leeds, $office;

$chain->do_mend;
$chain->do_cut(leeds => 'depot');
ok($office->happens($link, 'streaming'), 'it links back when the branch comes');
$chain->do_close('leeds');
ok($depot->happens($link, qr/failed|offline/), 'a branch that reports to nobody is missed');

# A named branch must be linked to the office that recovers from it.
$chain->do_sync;
$chain->do_save_office('backup');
$chain->do_cut(leeds => 'office');
$depot->wait_for($link, 'streaming');
$chain->do_restore_office;
$chain->proxy('heal leeds>office');
$office->sql(q{SELECT converge.recover_from('leeds')});
my $advice = q{SELECT what_to_do FROM converge.diagnostics WHERE code = 'recovery_waiting'};
ok($office->happens($advice, qr/linked to another office, pause/), 'check() says so');
$leeds->sql(q{SELECT converge.peer_pause('depot')});
ok($office->happens($state, 'active'), 'and the recovery ends after its advice');

done_testing();
