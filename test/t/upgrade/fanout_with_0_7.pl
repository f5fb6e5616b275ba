# A group of 0.7.0 is upgraded, and gets a fan-out while one node still runs that release.  All keep
# their links and converge, and the fan-out takes effect with the last upgrade.
use strict;
use warnings;
use Converge;
use List::Util qw(sum);
use Release;
use Test::More;

my $built = Converge::built_release('0.7.0');
my @names = qw(a b old);
my $g =
  Converge->new_group(names => \@names, installs => { map { $_ => Release::copy($built) } @names });
my ($first, $second, $old) = $g->nodes;
$g->migrate('CREATE TABLE t (id serial PRIMARY KEY)');

sub upgrade
{
	my ($node) = @_;
	$node->server->stop;
	Release::update($node);
	$node->start;
	$node->wait_ready;
	$node->sql('ALTER EXTENSION pg_converge UPDATE');
	is($node->sql('SHOW converge.fanout'), '0', 'an upgrade does not bring a fan-out');
	return $node->set('converge.fanout', 1);
}

sub links
{
	my $sql = "SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'";
	return sum(map { $_->sql($sql) } $g->nodes);
}

upgrade($_) for $first, $second;
$_->sql("SET converge.write_consistency = 'all'; INSERT INTO t DEFAULT VALUES") for $g->nodes;
$g->converged_ok('nodes of both releases write', 't');

# a link that is not wanted would end within six heartbeats
my $lasting = "SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'
	AND last_contact > connected_since + interval '8 s'";
ok($_->wait_for($lasting, '2'), 'all links stay while a node runs 0.7.0') for $g->nodes;

upgrade($old);
ok( Converge::wait_until('links are few', sub { links() == 4 }),
	'the fan-out takes effect after the last upgrade');
$_->sql('INSERT INTO t DEFAULT VALUES') for $g->nodes;
$g->converged_ok('all write with a fan-out', 't');

done_testing();
