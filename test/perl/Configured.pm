# Servers whose nodes are set up in postgresql.conf: with converge.auto_join, or manually.
#
#   my $servers = Configured->new(qw(paris london));    # running, with a database "shop" each
#   $servers->configure('paris', [qw(paris london)]);   # the three settings, and a reload
#   $servers->await_group(qw(paris london));
#
# The database belongs to the ordinary role of as_owner(), and has no extension yet.
package Configured;

use strict;
use warnings;
use Converge;
use Release;

# If this is a result of Converge::built_release(), new servers begin with that release.
our $RELEASE;

sub new
{
	my ($class, @names) = @_;
	my $self = bless {}, $class;
	$self->add($_) for @names;
	return $self;
}

sub add
{
	my ($self, $name) = @_;
	my $server = $self->{$name} = Converge::new_server($name,
		$RELEASE ? (cluster => { install_path => Release::copy($RELEASE) }) : ());
	$server->start;
	Converge::create_roles($server);
	$self->create_database($name);
	return $self->node($name);
}

sub node
{
	my ($self, $name, $database) = @_;
	return Converge::Node->new($name, $self->{$name}, $database // 'shop');
}

# Gives a server an empty database, in place of the one that it has.
sub create_database
{
	my ($self, $name) = @_;
	return $self->node($name, 'postgres')
	  ->sql(
		"DROP DATABASE IF EXISTS shop WITH (FORCE); CREATE DATABASE shop OWNER $Converge::owner");
}

sub address
{
	my ($self, $name, $role) = @_;
	return $self->node($name)->conninfo . ' user=' . ($role // 'replicator');
}

# Writes the settings of a server, and has them take effect if it runs.  Each peer is a name, or a
# whole item.  More settings follow as pairs, without "converge.".
sub configure
{
	my ($self, $name, $peers, %more) = @_;
	my %settings = (
		node_name => $name,
		peers => join(', ', map { /=/ ? $_ : "$_=" . $self->address($_) } @$peers),
		auto_join => 'on',
		%more);
	my $server = $self->{$name};
	$server->append_conf('postgresql.conf',
		join '', map { "converge.$_ = '$settings{$_}'\n" } sort keys %settings);
	return if !$server->{_pid};
	my $admin = $self->node($name, 'postgres');
	my $loaded = $admin->sql('SELECT pg_conf_load_time()');
	$server->reload;
	return $admin->wait_for("SELECT pg_conf_load_time() > '$loaded'");
}

# Waits until each of these nodes is ready, and has exactly them as active members.
sub await_group
{
	my ($self, @names) = @_;
	my $members = join ',', sort @names;
	$self->node($_)->wait_for(
		"SELECT string_agg(node_name, ',' ORDER BY node_name),
			bool_and(state = 'active' AND (NOT is_local OR witness OR converge.ready()))
		FROM converge.nodes", "$members|t") for @names;
	return 1;
}

# Returns these nodes as a full mesh with the methods of Converge->new_group, once they are a group.
sub group
{
	my ($self, @names) = @_;
	$self->await_group(@names);
	my %nodes = map { $_ => $self->node($_) } @names;
	my $group = bless { names => \@names, nodes => \%nodes, ddl => 1 }, 'Converge';
	$group->{links} = $group->_links('mesh');
	$_->wait_for('SELECT converge.all_run(version) FROM converge.node_info()') for $group->nodes;
	return $group;
}

1;
