# Between two halves of a split network, the one whose leader serves may deploy.
use strict;
use warnings;
use Converge;
use Test::More;

# the node that creates the group does not have the first name
my $g = Converge->new_group(
	names => [qw(paris london)],
	conf => "converge.max_retry_interval = '1s'\nconverge.heartbeat_interval = '200ms'\n");
my ($paris, $london) = $g->nodes;
$g->migrate('CREATE TABLE schema_migrations (version int PRIMARY KEY)');
$g->wait_converged;

my $next = 1;

# Returns what a node says to a migration: nothing if it commits.
sub deploy
{
	my ($node) = @_;
	my $n = $next++;
	my (undef, undef, $said) = $node->as_owner->try(
		"BEGIN; SET LOCAL client_min_messages = error; CREATE TABLE t$n (id int PRIMARY KEY);
		INSERT INTO schema_migrations VALUES ($n); COMMIT");
	return $said;
}

sub only_leader_deploys
{
	my ($leader, $other) = @_;
	my $name = $leader->name;
	$g->wait_converged;
	$g->pause;
	my $said = deploy($other);
	like($said, qr/not the leader, "$name"/, "the side without $name is refused");
	unlike($said, qr/force/, 'a leader that is only cut off is not to be replaced');
	is(deploy($leader), '', "$name deploys");
	$g->resume;
	$g->wait_converged;
	return;
}

only_leader_deploys($paris, $london);
$paris->sql(q{SELECT converge.set_leader('london')});
only_leader_deploys($london, $paris);

# --- the leader is down ---------------------------------------------------------------------------
$london->wait_for('SELECT count(*) FROM converge.own_lead WHERE was_alone', '0');
$london->server->stop('immediate');
my $call;
Converge::wait_until('the error names force',
	sub { ($call) = deploy($paris) =~ /(SELECT converge.set_leader\('paris', force => true\))/ });
$paris->sql($call);
is(deploy($paris), '', 'the survivor deploys after the call of the hint');

# --- it returns before its line does --------------------------------------------------------------
$paris->pause('london');
$paris->sql('ALTER ROLE replicator NOLOGIN');
$london->start;
like(
	deploy($london),
	qr/the leader, "london", does not serve|yet to learn who leads/,
	'a leader that may have been replaced does not deploy');
$paris->sql('ALTER ROLE replicator LOGIN');
$paris->resume('london');
$g->converged_ok('after its return', 'schema_migrations');
is($london->sql('SELECT count(*) FROM schema_migrations'), '3', 'three releases have run');

done_testing();
