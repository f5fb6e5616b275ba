# Several groups for the tests of shards, each with its own range of sequence offsets.
#
#   my $shards = Shards->new([ east => qw(paris london) ], [ west => qw(boston denver) ]);
#   $shards->migrate('CREATE TABLE t (id int PRIMARY KEY)');
#   $shards->declare(t => 'id');
package Shards;

use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Release;
use Test::More;

# The folder of an earlier release with which new groups begin (Converge::built_release), or undef.
our $release;

sub new
{
	my ($class, @groups) = @_;
	plan skip_all => 'does not apply: shards need groups with sequence offsets'
	  if Converge::by_hand();
	my $self = bless { names => [], groups => {} }, $class;
	$self->add_group(@$_) for @groups;
	return $self;
}

# Creates a group, which is not yet declared as a shard.
sub add_group
{
	my ($self, $name, @nodes) = @_;
	my $first = 4 * @{ $self->{names} } + 1;
	my $range = sprintf "converge.id_share_range = '%d-%d'\n", $first, $first + 3;
	push @{ $self->{names} }, $name;
	my %installs = $release ? (installs => { map { $_ => Release::copy($release) } @nodes }) : ();
	return $self->{groups}{$name} =
	  Converge->new_group(names => \@nodes, conf => $range, %installs);
}

sub group { my ($self, $name) = @_; return $self->{groups}{$name} }
sub groups { my ($self) = @_; return @{ $self->{groups} }{ @{ $self->{names} } } }

sub nodes
{
	my ($self) = @_;
	return map { $_->nodes } $self->groups;
}

sub migrate
{
	my ($self, $sql) = @_;
	$_->migrate($sql) for $self->groups;
	return;
}

sub wait_converged
{
	my ($self, @tables) = @_;
	$_->wait_converged(@tables) for $self->groups;
	return;
}

# The connection string with the hosts of these nodes.
sub conninfo
{
	my (@nodes) = @_;
	return sprintf 'host=%s port=%s dbname=%s', join(',', map { $_->server->host } @nodes),
	  join(',', map { $_->server->port } @nodes), $nodes[0]->dbname;
}

# Makes a shard of each group, shards these tables by these columns, and gives each node a router.
# The first shard keeps all buckets.
sub declare
{
	my ($self, %keys) = @_;
	my ($first) = $self->nodes;
	$_->sql(
		"CREATE EXTENSION IF NOT EXISTS dblink; CREATE EXTENSION IF NOT EXISTS postgres_fdw;
		GRANT SET ON PARAMETER session_replication_role TO $Converge::owner") for $self->nodes;
	$first->sql("SELECT converge.add_shard('$_', '" . conninfo($self->group($_)->nodes) . "')")
	  for @{ $self->{names} };
	$first->sql("SELECT converge.shard_table('$_', '$keys{$_}')") for sort keys %keys;
	my $mappings = join '', map {
			"CREATE USER MAPPING IF NOT EXISTS FOR PUBLIC SERVER converge_$_ OPTIONS "
		  . "(user '$Converge::owner', password_required 'false');"
	} @{ $self->{names} };
	$_->sql("SELECT converge.create_router(); $mappings") for $self->nodes;
	return;
}

# How many rows of a table are in a group that does not own them.
sub strays
{
	my ($self, $table, $key) = @_;
	my $strays = 0;
	$strays += $_->sql(
		"SELECT count(*) FROM $table
		WHERE converge.shard_of($key) <> (SELECT name FROM converge.shards WHERE is_local)"
	) for $self->nodes;
	return $strays;
}

# The codes of all warnings and failures of check(), on all nodes.  Tests run without fsync.
sub findings
{
	my ($self) = @_;
	$self->wait_converged;
	$_->sql('SELECT FROM converge.check()') for $self->nodes;    # asks the peers for new facts
	return join ' ', grep { $_ ne '' } map {
		$_->sql(
			"SELECT string_agg(code, ' ') FROM converge_internal.current_findings
			WHERE level <> 'ok' AND code <> 'durability_off'"
		)
	} $self->nodes;
}

# Has a move wait when it is about to store a map with this step on the node.  Returns the session
# that keeps it there until the session ends.  The owner's trigger fires only on that node.
sub stop_at
{
	my ($node, $step) = @_;
	$node->sql(<<"SQL") if $node->sql("SELECT to_regproc('stop_at') IS NULL") eq 't';
SET converge.replicate_ddl = off;
CREATE FUNCTION public.stop_at() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS
	'BEGIN PERFORM pg_advisory_xact_lock_shared(hashtext((NEW.map).step)); RETURN NEW; END';
CREATE TRIGGER stop_at BEFORE INSERT ON converge_shards.maps FOR EACH ROW
	EXECUTE FUNCTION public.stop_at();
SQL
	my $session = $node->server->background_psql($node->dbname, on_error_stop => 0);
	$session->query_safe("SELECT pg_advisory_lock(hashtext('$step'))");
	return $session;
}

sub wait_stopped
{
	my ($node) = @_;
	return $node->wait_for(
		"SELECT count(*) FROM pg_stat_activity
		WHERE application_name = 'pg_converge shards' AND wait_event = 'advisory'",
		'1');
}

# Runs statements in the background.  The function that is returned waits, and returns all their
# output.
sub start
{
	my ($node, $sql) = @_;
	my $output = '';
	my $psql = IPC::Run::start(
		[
			$node->server->installed_command('psql'),
			'-XAtq', '-v', 'VERBOSITY=verbose', '-d', $node->connstr, '-c', $sql
		],
		'<',
		\undef,
		'>',
		\$output,
		'2>&1');
	return sub { $psql->finish; note $output; return $output };
}

1;
