# A receiver that somebody ends while it connects has not found its peer out of reach.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	topology => { a => ['b'], b => [] },
	proxied => 1,
	conf => "converge.connect_timeout = 100\n");
my ($a, $b) = $g->nodes;
ok($a->wait_for('SELECT state FROM converge.stat_peers', 'streaming'),
	'the link is streaming at first');
$g->hang('a', 'b');

sub end_receiver
{
	my $pid =
	  $a->sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'pg_converge receiver'");
	$a->sql("SELECT pg_terminate_backend($pid, 100000)");
	return $a->wait_for('SELECT state FROM converge.stat_peers', 'connecting');
}
ok(end_receiver(), "receiver $_ is ended, and the next one connects") for 1, 2;
$a->fails_ok(
	q{SELECT converge.wait_for_sync('100ms')},
	'57014',
	qr/Still waiting for "b"/,
	'the peer is still waited for');

done_testing();
