# Sessions that stay open, for the tests of the leader.  The server may end them at any time.
package Asking;
use strict;
use warnings;
use Converge;

my @sessions;

# Opens a session that asks for the leader, and runs these statements in it.
sub session
{
	my ($class, $node, $sql, $user) = @_;
	local $ENV{PGOPTIONS} = '-c converge.require_leader=on';
	my $self = $class->unasked($node, $user);
	$self->run($sql) if defined $sql;
	return $self;
}

# Opens a session that has only the defaults of its role.
sub unasked
{
	my ($class, $node, $user) = @_;
	local @ENV{ defined $user ? 'PGUSER' : () } = $user;
	my $psql = $node->server->background_psql($node->dbname, on_error_stop => 0);
	my $self = bless { node => $node, psql => $psql }, $class;
	push @sessions, $self;
	$self->{pid} = $self->run('SELECT pg_backend_pid()');
	return $self;
}

# Sends statements, and does not wait for their answer.
sub start
{
	my ($self, $sql) = @_;
	@{ $self->{psql} }{qw(stdout stderr)} = ('', '');
	$self->{psql}{stdin} .= "$sql;\n\\echo done\n\\warn done\n";
	$self->{psql}{run}->pump_nb;
	return $self;
}

# Returns what those have printed, with the errors last.
sub answer
{
	my ($self) = @_;
	my $psql = $self->{psql};
	$psql->{run}->pump
	  while $psql->{run}->pumpable && grep { !/^done$/m } @$psql{qw(stdout stderr)};
	return "$psql->{stdout}$psql->{stderr}" =~ s/^done\n//gmr =~ s/\n\z//r;
}

sub run { my ($self, $sql) = @_; return $self->start($sql)->answer }

# A query that is true while the session's process runs.
sub query
{
	my ($self) = @_;
	return "SELECT EXISTS (SELECT FROM pg_stat_activity WHERE pid = $self->{pid})";
}

sub lives { my ($self) = @_; return $self->{node}->sql($self->query) eq 't' }

# Does the server end the session before long?
sub ends { my ($self) = @_; return $self->{node}->happens($self->query, 'f') }

# Returns the names of those of these nodes that serve.
sub serving
{
	my @nodes = @_;
	return join ' ', map { $_->name } grep { $_->sql('SELECT converge.is_leader()') eq 't' } @nodes;
}

END { local $? = $?; $_->{psql}{run}->kill_kill for @sessions }

1;
