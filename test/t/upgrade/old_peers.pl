# A peer from before the floor is refused, also behind a relay.  It stays a member, and no change is
# lost on either side.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $old_release = Converge::built_release('1.1.0');
my $floor = Converge::built_release('2.0.0');
my $all_rows = q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM item};
my $finding = q{SELECT level, finding FROM converge.diagnostics WHERE code = 'node_too_old'};

# Restarts a node with another library: that of a built release, or else today's.
sub change_library
{
	my ($node, $built) = @_;
	$node->server->stop;
	Release::update($node, $built);
	$node->server->start;
	return;
}

# Returns a group of the old release with one table.
sub old_group
{
	my (@names) = @_;
	my $g = Converge->new_group(
		names => \@names,
		topology => 'chain',
		installs => { map { $_ => Release::copy($old_release) } @names });
	$g->migrate('CREATE TABLE item (id int PRIMARY KEY)');
	$g->sync;
	return $g;
}

# Checks that a node's link to a peer keeps failing with an error.
sub link_fails_ok
{
	my ($node, $peer, $error, $name) = @_;
	my $of_peer = sprintf q{FROM converge.stat_peers WHERE name = '%s'}, $peer->name;
	my $errors = $node->sql("SELECT coalesce(max(errors), 0) $of_peer");
	return ok($node->happens("SELECT errors > $errors + 1 AND last_error ~ '$error' $of_peer", 't'),
		$name)
	  || diag $node->sql("SELECT last_error $of_peer");
}

{
	my $g = old_group(qw(new old));
	my ($new, $old) = $g->nodes;
	change_library($new);
	$new->sql('ALTER EXTENSION pg_converge UPDATE');
	$new->sql('INSERT INTO item VALUES (1)');
	$old->sql('INSERT INTO item VALUES (2)');

	my $message = 'node "old" runs pg_converge 1.1.0, but this node needs 2.0.0 or later';
	link_fails_ok($new, $old, $message, 'the new node does not pull from the old one');
	link_fails_ok($old, $new, $message, 'nor serve it');
	is($new->sql($finding), "fail|$message", 'check() names the old node');
	is($new->sql(q{SELECT version FROM converge.nodes WHERE node_name = 'old'}),
		'1.1.0', 'it is still a member');

	change_library($old, $floor);
	link_fails_ok($new, $old, $message, 'the library of the floor is not enough');
	link_fails_ok($old, $new, $message, 'in either direction');
	is($new->sql($all_rows) . '|' . $old->sql($all_rows), '1|2', 'no change has passed');

	$old->sql('ALTER EXTENSION pg_converge UPDATE');
	ok($_->happens($all_rows, '1 2'), 'after the update, ' . $_->name . ' has both rows')
	  for $g->nodes;
	is($new->sql($finding), '', 'the finding is gone');
	$_->server->stop for $g->nodes;
}

{
	my $g = old_group(qw(office relay hidden));
	my ($office, $relay, $hidden) = $g->nodes;
	change_library($relay, $floor);
	$relay->sql('ALTER EXTENSION pg_converge UPDATE');
	change_library($office);
	$office->sql('ALTER EXTENSION pg_converge UPDATE');
	$office->sql('INSERT INTO item VALUES (1)');
	$hidden->sql('INSERT INTO item VALUES (2)');

	my $message =
	  'node "relay" would pass changes on to node "hidden", which runs pg_converge 1.1.0';
	link_fails_ok($relay, $office, $message, 'a relay to an old node is not served');
	link_fails_ok($office, $relay, $message, 'nor pulled from');
	like($office->sql($finding), qr/^fail\|node "hidden" runs/, 'check() names the hidden node');
	is($relay->sql($all_rows), '2', 'the relay has nothing that it could pass on');

	change_library($hidden);
	$hidden->sql('ALTER EXTENSION pg_converge UPDATE');
	ok($_->happens($all_rows, '1 2'), 'once that is upgraded, ' . $_->name . ' has both rows')
	  for $g->nodes;
	$_->server->stop for $g->nodes;
}

{
	my $g = old_group(qw(here away));
	my ($here, $away) = $g->nodes;
	$away->server->stop;
	change_library($here);
	$here->sql('ALTER EXTENSION pg_converge UPDATE');
	$here->wait_ready;
	is( $here->sql(
			q{SELECT converge.all_run('2.0.0'), converge.all_run(version) FROM converge.node_info()}
		),
		't|f',
		'a member that has not spoken since the upgrade counts as the floor');
	is($here->sql($finding), '', 'and is not blamed for what it ran before');
}

# Returns a server of a release that is in no group.
sub loner
{
	my ($name, $built) = @_;
	my %cluster = $built ? (cluster => { install_path => Release::copy($built) }) : ();
	my $node = Converge::Node->new($name, Converge::new_server($name, %cluster), 'postgres');
	$node->start;
	Converge::create_roles($node->server);
	$node->sql('CREATE EXTENSION pg_converge');
	return $node;
}

# Returns the call by which a node joins through a member.
sub join_call
{
	my ($node, $member) = @_;
	return sprintf q{SELECT converge.join_group('%s', '%s user=replicator', '%s user=replicator')},
	  $node->name, $node->conninfo, $member->conninfo;
}

{
	my $g = old_group(qw(old_a old_b));
	my $newcomer = loner('newcomer');
	$newcomer->fails_ok(
		join_call($newcomer, $g->node('old_a')),
		'0A000',
		qr/node "old_a" runs pg_converge 1.1.0, but this node needs 2.0.0/,
		'a new node does not join an old group');
	$_->server->stop for $g->nodes, $newcomer;
}

{
	my $g = old_group(qw(ahead at_floor));
	my ($ahead, $at_floor) = $g->nodes;
	change_library($at_floor, $floor);
	change_library($ahead);
	$_->sql('ALTER EXTENSION pg_converge UPDATE') for $g->nodes;
	$g->sync;
	my $newcomer = loner('too_old', $old_release);
	$newcomer->fails_ok(
		join_call($newcomer, $ahead),
		'0A000',
		qr/node "too_old" needs pg_converge 2.0.0 or later/,
		'an old node does not join a group that has members of the floor');
	$_->server->stop for $g->nodes, $newcomer;
}

{
	my $g = Converge->new_group(names => [qw(a b)]);
	my $member = $g->node('a');
	my $late = loner('late', $floor);
	$g->migrate('CREATE TABLE item (id int PRIMARY KEY)');
	$member->sql('INSERT INTO item VALUES (1)');
	$member->wait_for('SELECT count(*) FROM converge.member_versions', '1');
	$late->fails_ok(
		join_call($late, $member),
		'0A000',
		qr/node "late" needs pg_converge \S+ or later to join this group/,
		'a node of the floor does not join a group that is ahead of it');

	$late->sql(
		sprintf q{ALTER DATABASE postgres SET converge.node_name = 'late';
		ALTER DATABASE postgres SET converge.peers = 'a=%s user=replicator';
		SELECT converge.grant_peer('replicator')}, $member->conninfo);
	$member->sql(sprintf q{SELECT converge.add_peer('late', '%s user=replicator')},
		$late->conninfo);
	link_fails_ok($member, $late, 'or later to join this group', 'nor if it is configured by hand');
	link_fails_ok($late, $member, 'or later to join this group', 'in either direction');
	is($member->sql('SELECT converge.all_run(version) FROM converge.node_info()'),
		't', 'the group keeps its release');
}

done_testing();
