# Two nodes that replicate to one another, for "make bench": ours, or those of
# another extension.  A pair has the servers it writes to and reads from.
package Pair;

use strict;
use warnings;
use Servers;

sub new
{
	my ($class, $name, $here, $there) = @_;
	return bless { name => $name, here => $here, there => $there }, $class;
}
sub here { return $_[0]{here} }
sub there { return $_[0]{there} }
sub name { return $_[0]{name} }

# Change the schema of both nodes.
sub migrate { my ($self, $sql) = @_; q1($_, $sql) for $self->here, $self->there; return }

package Pair::Converge;

use parent -norequire, 'Pair';
use Servers;

sub set_up { my ($self) = @_; return set_up_nodes($self->here, $self->there) }

sub address { my ($from, $to) = @_; return route($from, $to) . ' user=replicator' }

# Make a group of these databases as the README does.  Their servers need the roles of lib.sh.
sub set_up_nodes
{
	my @nodes = @_;
	my ($first, @others) = @nodes;
	local $ENV{PGOPTIONS} = '-c client_min_messages=warning';
	prepare_node($_) for @nodes;
	q1($first,
		"SELECT converge.create_group('$first', '${\ address($others[0], $first) }', ddl => true)");
	join_node($_, $first) for @others;
	for my $node (@nodes)
	{
		q1($node, "SELECT converge.add_peer('$_', '${\ address($node, $_) }')")
		  for grep { $port{"$node>$_"} } @nodes;
		until_is(
			$node,
			"SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'",
			scalar @others);
	}
	return;
}

sub prepare_node
{
	my ($node) = @_;
	q1($node, 'ALTER DATABASE ' . ($database{$node} // 'postgres') . ' OWNER TO app');
	return q1($node, 'CREATE EXTENSION pg_converge');
}

sub join_node
{
	my ($node, $member) = @_;
	local $ENV{PGOPTIONS} = '-c client_min_messages=warning';
	return q1(
		$node,
		"SELECT converge.join_group('$node', '${\ address($member, $node) }',
		'${\ address($node, $member) }', ddl => true)"
	);
}

sub migrate
{
	my ($self, $sql) = @_;
	as_app($self->here, $sql);
	return $self->synced;
}

# A group replicates new tables by itself.
sub replicate { return }

# Drop all other replicated tables.
sub keep_only
{
	my ($self, $table) = @_;
	my $others = q1(
		$self->here,
		"SELECT string_agg(c.oid::regclass::text, ', ') FROM converge.replicated r JOIN pg_class c
		ON c.oid = r.relid WHERE c.relowner = 'app'::regrole AND c.oid <> '$table'::regclass");
	$self->migrate("DROP TABLE $others") if $others;
	q1($_, 'VACUUM converge.states') for $self->here, $self->there;
	return;
}

# Until each has what the other has.  A peer that is not connected would not be waited for.
sub synced
{
	my ($self) = @_;
	until_is($_, "SELECT bool_and(state = 'streaming') FROM converge.stat_peers", 't')
	  for $self->here, $self->there;
	q1($self->here, "SELECT converge.wait_for_sync('600s')");
	return;
}

sub pause
{
	my ($self) = @_;
	return q1($self->there, "SELECT converge.peer_pause('${\ $self->here }')");
}

sub resume
{
	my ($self) = @_;
	return q1($self->there, "SELECT converge.peer_resume('${\ $self->here }')");
}

# One way only, which is the cheaper case: what is written in one place is applied in the other.
package Pair::Pglogical;

use parent -norequire, 'Pair';
use Servers;

sub set_up
{
	my ($self) = @_;
	q1($_, 'CREATE EXTENSION pglogical') for $self->here, $self->there;
	q1($_, "SELECT pglogical.create_node(node_name := '$_', dsn := '${\ conninfo($_) }')")
	  for $self->here, $self->there;
	q1($self->there,
			"SELECT pglogical.create_subscription(subscription_name := 's', "
		  . "provider_dsn := '${\ route($self->there, $self->here) }', "
		  . 'synchronize_structure := false, synchronize_data := false, forward_origins := $${}$$)'
	);
	until_is($self->there, "SELECT status FROM pglogical.show_subscription_status()",
		'replicating');
	return;
}

sub replicate
{
	my ($self, @tables) = @_;
	for my $table (@tables)
	{
		my $set = q1(
			$self->here,
			"SELECT EXISTS (SELECT FROM pg_index
			WHERE indrelid = '$table'::regclass AND indisprimary)"
		) eq 't' ? 'default' : 'default_insert_only';
		q1($self->here, "SELECT pglogical.replication_set_add_table('$set', '$table')");
	}
	return;
}

sub synced
{
	my ($self) = @_;
	q1($self->here, 'SELECT pglogical.wait_slot_confirm_lsn(NULL, NULL)');
	return;
}

sub pause
{
	my ($self) = @_;
	return q1($self->there, "SELECT pglogical.alter_subscription_disable('s', true)");
}

sub resume
{
	my ($self) = @_;
	return q1($self->there, "SELECT pglogical.alter_subscription_enable('s', true)");
}

# The server's own logical replication, one way too.
package Pair::Subscription;

use parent -norequire, 'Pair';
use Servers;

sub set_up
{
	my ($self) = @_;
	local $ENV{PGOPTIONS} = '-c client_min_messages=warning';
	q1($self->here, 'CREATE PUBLICATION p');
	q1($self->there,
		"CREATE SUBSCRIPTION s CONNECTION '${\ route($self->there, $self->here) }' PUBLICATION p "
		  . 'WITH (binary = true, synchronous_commit = local)');
	return;
}

sub replicate
{
	my ($self, @tables) = @_;
	q1($self->here, "ALTER PUBLICATION p ADD TABLE $_") for @tables;
	q1($self->there, 'ALTER SUBSCRIPTION s REFRESH PUBLICATION WITH (copy_data = false)');
	return;
}

sub synced
{
	my ($self) = @_;
	my $lsn = q1($self->here, 'SELECT pg_current_wal_flush_lsn()');
	until_is($self->here, "SELECT flush_lsn >= '$lsn' FROM pg_stat_replication", 't');
	return;
}

sub pause
{
	my ($self) = @_;
	q1($self->there, 'ALTER SUBSCRIPTION s DISABLE');
	until_is($self->here, 'SELECT count(*) FROM pg_stat_replication', 0);
	return;
}
sub resume { my ($self) = @_; return q1($self->there, 'ALTER SUBSCRIPTION s ENABLE') }

1;
