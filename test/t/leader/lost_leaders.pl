# The clients of one_server.pl go on while leaders are killed and cut off, with commits that they
# have not sent.  Each confirmed commit is in the tables afterwards, or on record.
use strict;
use warnings;
use Converge;
use OneServer;
use Test::More;

plan skip_all => 'needs DBD::Pg' if !eval { require DBD::Pg };

Converge::seed();
my $g = Converge->new_group(
	names => [qw(paris london tokyo)],
	proxied => 1,
	conf => "converge.tombstone_retention = '1d'\n");
my ($paris, $london, $tokyo) = $g->nodes;
$_->sql("ALTER ROLE $Converge::owner SET converge.require_leader = on") for $g->nodes;

# Returns the one of these nodes that serves, as soon as there is one.
sub serving
{
	my (@nodes) = @_;
	my $found;
	Converge::wait_until(
		'a node serves',
		sub {
			($found) = grep { $_->sql('SELECT converge.is_leader()') eq 't' } @nodes;
			return $found;
		});
	return $found;
}

# Takes the leader away, has $replace see to another, and brings the old one back.  Returns the two
# names, and the times between which all that has happened.
sub lose_leader
{
	my ($run, $how, $replace) = @_;
	my $old = serving($g->nodes);
	my @others = grep { $_ != $old } $g->nodes;
	$run->await_commits($old);
	my $began = OneServer::now();
	$how eq 'hang' ? $g->hang($old->name) : $g->cut($old->name);
	$run->await_commits($old, 5);
	$old->kill9 if $how eq 'kill';
	$replace->($others[ rand 2 ]);
	my $new = serving(@others);

	# some clients of a leader that still runs find the new one, and some return
	$old->sql(
		"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '$Converge::owner'")
	  if $how ne 'kill';
	$run->await_commits($new, 30);
	$old->start if $how eq 'kill';
	$run->await_commits($new, 30);
	$g->heal($old->name);
	$old->wait_for('SELECT converge.leader(), converge.ready()', $new->name . '|t');
	$run->await_commits($new, 30);
	return {
		how => $how,
		turns => $old->name . ' ' . $new->name,
		at => [ $began, OneServer::now() ]
	};
}

sub nothing_vanishes_ok
{
	my ($run, $what) = @_;
	$run->finish;
	ok(scalar $run->gone, "$what: some confirmed writes have lost a conflict");
	return is_deeply([ $run->unrecorded ], [],
		"$what: each confirmed commit is there or on record");
}

sub took_turns_ok
{
	my ($run, $what, @events) = @_;
	is(join(' ', $run->turns(@{ $_->{at} })),
		$_->{turns}, "$what, $_->{how}: the old leader commits nothing after the new one")
	  for @events;
	return;
}

# --- by force ---
my $force = sub { $_[0]->sql("SELECT converge.set_leader('${\ $_[0]->name }', force => true)") };
my $run = OneServer->start($g);
my @events = map { lose_leader($run, $_, $force) } qw(kill cut hang kill);
nothing_vanishes_ok($run, 'force');

# A leader that is only cut off goes on.  One that has restarted waits for news.
took_turns_ok($run, 'force', grep { $_->{how} eq 'kill' } @events);

# --- by three voters ---
$paris->sql(q{SELECT converge.set_voters('{paris,london,tokyo}')});
$paris->sql(q{SELECT converge.set_leader('paris', failover => '5s')});
$run = OneServer->start($g);
@events = map {
	lose_leader($run, $_, sub { })
} qw(kill cut hang kill);
nothing_vanishes_ok($run, 'failover');
took_turns_ok($run, 'failover', @events);

done_testing();
