# Nodes that are set up with create_group() and join_group(), as databases of one server, for tests
# that make these calls themselves.  Converge->new_group returns a finished group.
#
#   my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
#   my $paris = $g->database('paris');
#   $g->create('paris');
#   $g->database('london');
#   $g->join('london', 'paris', 'ddl => true');
#
# Peers log in as "replicator", which is no superuser.
package Group;

use strict;
use warnings;
use Converge;
use parent -norequire, 'Converge';

sub new
{
	my ($class, %opt) = @_;
	my $server = Converge::new_server('server',
		conf => "max_worker_processes = 60\nmax_connections = 120\n" . ($opt{conf} // ''));
	$server->start;
	$server->safe_psql('postgres', 'CREATE ROLE replicator LOGIN; ' . ($opt{roles} // ''));
	return bless { server => $server, names => [], nodes => {} }, $class;
}

sub server { return $_[0]{server} }

# A database with the extension, and nothing else.
sub database
{
	my ($self, $name, $options) = @_;
	$self->{server}->safe_psql('postgres', "CREATE DATABASE $name " . ($options // ''));
	my $node = $self->{nodes}{$name} = Converge::Node->new($name, $self->{server}, $name);
	$node->sql('CREATE EXTENSION pg_converge');
	return $node;
}

sub address { my ($self, $name) = @_; return $self->node($name)->conninfo . ' user=replicator' }

sub create_call
{
	my ($self, $name, $options) = @_;
	return sprintf "SELECT converge.create_group('%s', '%s'%s)", $name, $self->address($name),
	  $options ? ", $options" : '';
}

sub join_call
{
	my ($self, $name, $member, $options) = @_;
	return sprintf "SELECT converge.join_group('%s', '%s', '%s'%s)", $name, $self->address($name),
	  $self->address($member), $options ? ", $options" : '';
}

# These return the notices of the call.
sub create
{
	my ($self, $name, @more) = @_;
	return $self->_add($name, $self->create_call($name, @more));
}

sub join
{
	my ($self, $name, @more) = @_;
	return $self->_add($name, $self->join_call($name, @more));
}

sub _add
{
	my ($self, $name, $call) = @_;
	my ($rc, $out, $err) = $self->node($name)->try($call);
	die "$call: $err\n" if $rc != 0;
	$self->count_in($name) if $call !~ /witness => true/;
	return $err;
}

# Start a call on a node, and return the function that waits for its messages.  With a pattern,
# first wait until the messages so far match it.
sub start_call
{
	my ($self, $name, $call, $pattern) = @_;
	my $caller = $self->{server}->background_psql($name, on_error_stop => 0);
	$caller->query_until(qr/started/, "\\echo started\n$call;\n");
	Converge::wait_until("$name says $pattern",
		sub { $caller->{run}->pump_nb; $caller->{stderr} =~ $pattern })
	  if $pattern;
	return
	  sub { $caller->query('SELECT 1'); my $said = $caller->{stderr}; $caller->quit; return $said };
}

# Like join(), but stop the join at its first write to a table, and call a function meanwhile.
# Its argument is the session that holds the lock on that table.
sub join_stopped_at
{
	my ($self, $table, $meanwhile, $name, @more) = @_;
	my $holder = $self->{server}->background_psql($name);
	$holder->query_safe("BEGIN; LOCK $table IN SHARE MODE");
	my $finish = $self->start_call($name, $self->join_call($name, @more));
	$self->node($name)
	  ->wait_for(
		"SELECT count(*) > 0 FROM pg_locks WHERE relation = '$table'::regclass AND NOT granted")
	  or die "the join of $name does not write to $table\n";
	$meanwhile->($holder);
	$holder->quit;
	$self->count_in($name) if !grep { $_ eq $name } $self->names;
	return $finish->();
}

# Each node adds a column to a table and runs a statement on it, after "SET ...", and all end equal.
sub works_ok
{
	my ($self, $what, $set, $table, $write) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	for my $node ($self->nodes)
	{
		my $column = 'added_' . ++$self->{added};
		$node->sql("$set; ALTER TABLE $table ADD $column int; $write");
	}
	return $self->converged_ok("$what, all nodes write and migrate", $table);
}

# Which nodes converged_ok() compares.
sub count_in { my ($self, @names) = @_; push @{ $self->{names} }, @names; return }

sub count_out
{
	my ($self, $name) = @_;
	$self->{names} = [ grep { $_ ne $name } $self->names ];
	return;
}

# In a group, each node has a link to every other.
sub linked
{
	my ($self, $node) = @_;
	return grep { $_ ne $node->name } $self->names;
}

# Keep everybody out of a database, our own processes too, and let them back in.
sub take_down
{
	my ($self, $name) = @_;
	$self->{server}->safe_psql('postgres', "ALTER DATABASE $name ALLOW_CONNECTIONS false");
	$self->{server}->poll_query_until('postgres',
		"SELECT count(pg_terminate_backend(pid)) = 0 FROM pg_stat_activity WHERE datname = '$name'")
	  or die "$name stays up";
	return;
}

sub bring_up
{
	my ($self, $name) = @_;
	$self->{server}->safe_psql('postgres', "ALTER DATABASE $name ALLOW_CONNECTIONS true");
	$self->{server}->reload;
	return $self->node($name)->wait_ready;
}

1;
