# A branch changes to the other office by itself under load: when its line goes silent, and when
# its office dies.
use strict;
use warnings;
use Chains;
use Test::More;
use Tills;

my $chain = Chains->new('spare');
$chain->do_found(qw(office depot));
$chain->do_open(leeds => 7);
my $leeds = $chain->node('leeds');
my $link = q{SELECT string_agg(name, ',') FROM converge.stat_peers WHERE state = 'streaming'};
$leeds->wait_for($link, qr/^\w+$/);
my ($first, $second) =
  map { $chain->node($_) } $leeds->sql($link) eq 'office' ? qw(office depot) : qw(depot office);

$chain->do_values(office => leeds => 7, 8);
$leeds->wait_synced;
$leeds->wait_for($link, qr/^\w+$/);
is($leeds->sql($link), $first->name, 'a copy of tables does not make it change');

my $tills = Tills->new;
$tills->start($_, 7) for $leeds, $first, $second;

# Does a new row of one node reach the other?
sub reaches
{
	my ($from, $to) = @_;
	my $token = $from->sql('INSERT INTO receipt VALUES (gen_random_uuid(), 7) RETURNING token');
	return $to->happens("SELECT count(*) FROM receipt WHERE token = '$token'", '1');
}

$chain->proxy('hang leeds>' . $first->name);
ok(reaches($leeds, $first), 'a sale gets round a silent line');
ok(reaches($first, $leeds), 'and so does a change of the office');
is($leeds->sql($link), $second->name, 'the branch has changed its link');
$chain->proxy('heal leeds>' . $first->name);

# The branch may have entries that only the dead office has.  It sends its sales all the same.
$second->server->stop('immediate');
ok(reaches($leeds, $first), 'it changes back when that office dies');
$chain->start($second->name);
ok(reaches($first, $leeds), 'and gets changes, at the latest when that office has returned');

$tills->stop;
$chain->do_sync;
$chain->sync_offices;
$tills->arrived_ok($_) for $first, $second, $leeds;
ok($_->happens('SELECT state FROM converge.branches', 'active'), 'it is active at ' . $_->name)
  for $first, $second, $leeds;

done_testing();
