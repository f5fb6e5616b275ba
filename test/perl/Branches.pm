# A chain: the hub "office", and branches that connect to it, each with a role of its own name.
#
#   my $chain = Branches->new('CREATE TABLE sale (...); SELECT converge.set_branch_access(...)');
#   my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
#   $chain->sync;
#
# The statements are run by the owner of the database, when the office is ready.
package Branches;

use strict;
use warnings;
use parent 'Configured';
use File::Path ();
use PostgreSQL::Test::Utils ();
use Test::More ();

sub new
{
	my ($class, $schema) = @_;
	my $self = $class->SUPER::new('office');
	my $office = $self->node('office');
	$self->{_items} = {};
	$office->sql('CREATE EXTENSION pg_converge');
	$self->list_shops;
	$office->wait_for('SELECT converge.ready()');
	$office->as_owner->sql($schema) if $schema;
	return $self;
}

# Changes the office's items for some shops, as in (leeds => 'branch').  undef removes one.
sub list_shops
{
	my ($self, %words) = @_;
	my $items = $self->{_items};
	@$items{ keys %words } = values %words;
	delete @$items{ grep { !defined $words{$_} } keys %words };
	return $self->configure('office',
		[ 'office', map { "$_=$items->{$_} user=$_" } sort keys %$items ]);
}

# Starts the server of a shop, which tries to join from now on.
sub start_shop
{
	my ($self, $name) = @_;
	my $shop = $self->add($name);
	$self->configure($name,
		[ "$name=inbound user=$name", 'office=' . $self->address('office', $name) ]);
	$shop->sql("CREATE ROLE $name LOGIN; CREATE EXTENSION pg_converge");
	return $shop;
}

# Declares a branch that owns these values, has it join, and returns its node.
sub open_branch
{
	my ($self, $name, @owns) = @_;
	my $owns = join ',', map { qq{"$_"} } @owns;
	$self->node('office')
	  ->sql("CREATE ROLE $name LOGIN; SELECT converge.add_branch('$name', '{$owns}')");
	$self->list_shops($name => 'branch');
	$self->start_shop($name)->wait_joined;
	return $self->node($name);
}

# Has a shop join that holds all rows, and returns its node.
sub open_full_shop
{
	my ($self, $name) = @_;
	$self->node('office')->sql("CREATE ROLE $name LOGIN");
	$self->list_shops($name => 'inbound');
	$self->start_shop($name)->wait_joined;
	return $self->node($name);
}

# Returns the office, for statements of the role of this shop.
sub login
{
	my ($self, $name) = @_;
	my $office = $self->node('office');
	return bless { %$office, user => $name }, ref $office;
}

# Is a text in the data directory or the log of a node?
sub has_in_files
{
	my ($self, $name, $text) = @_;
	$self->node($name)->sql('CHECKPOINT');
	return system('grep', '-rqsF', $text, $self->{$name}->data_dir, $self->{$name}->logfile) == 0;
}

# Takes a base backup of a node.
sub back_up
{
	my ($self, $name) = @_;
	my $server = $self->{$name};
	$self->{_backups}{$name} = PostgreSQL::Test::Utils::tempdir() . '/data';
	$server->stop;
	PostgreSQL::Test::Utils::system_or_bail(qw(cp -a), $server->data_dir, $self->{_backups}{$name});
	$server->start;
	$self->node($name)->wait_ready;
	return;
}

# Sets a node back to that backup.  If "unnoticed", its files look as after a machine's snapshot.
sub restore
{
	my ($self, $name, $unnoticed) = @_;
	my ($server, $backup) = ($self->{$name}, $self->{_backups}{$name});
	my $data = $server->data_dir;
	$server->stop('immediate');
	rename $data, "$data.lost" or die "$data: $!\n";
	PostgreSQL::Test::Utils::system_or_bail(qw(cp -a), $backup, $data);
	if ($unnoticed)
	{
		PostgreSQL::Test::Utils::system_or_bail('cp', map { "$_/global/pg_control" } $data,
			"$data.lost");
		rename "$data.lost/global/pg_control", "$data/global/pg_control" or die "$data: $!\n";
	}
	File::Path::remove_tree("$data.lost");
	$server->start;
	$self->node($name)->wait_ready;
	return;
}

# Takes a dump of the office, in place of a base backup.
sub dump_office
{
	my ($self) = @_;
	$self->{_dump} = PostgreSQL::Test::Utils::tempdir() . '/dump';
	PostgreSQL::Test::Utils::system_or_bail(qw(pg_dump -Fc -f),
		$self->{_dump}, '-d', $self->node('office')->connstr);
	return;
}

# Replaces the office's database by that dump.
sub restore_dump
{
	my ($self) = @_;
	my $office = $self->node('office');
	$self->create_database('office');
	PostgreSQL::Test::Utils::system_or_bail(qw(pg_restore -d), $office->connstr, $self->{_dump});
	$office->wait_for('SELECT converge.ready()');
	return;
}

# Waits until check() has this finding on a node, and returns its hints.
sub await_finding
{
	my ($self, $name, $code) = @_;
	my $query = "SELECT string_agg(what_to_do, ' ') FROM converge.diagnostics WHERE code = '$code'";
	$self->node($name)->wait_for($query, qr/./);
	return $self->node($name)->sql($query);
}

# Tests that check() soon has no failure on these nodes.
sub is_well_ok { my ($self, @names) = @_; return $self->_lacks_ok('fail', @names) }

# Likewise, and no warning either, except that test servers have fsync off.
sub has_no_warnings_ok { my ($self, @names) = @_; return $self->_lacks_ok('fail,warn', @names) }

sub _lacks_ok
{
	my ($self, $levels, @names) = @_;
	my $query = "SELECT string_agg(subject || ': ' || finding, '; ') FROM converge.diagnostics
		WHERE level = ANY ('{$levels}') AND subject <> 'setting fsync'";
	Test::More::ok($_->happens($query, ''), "no finding is $levels on " . $_->name)
	  or Test::More::diag($_->sql($query))
	  for map { $self->node($_) } @names;
	return;
}

# Waits until all branches have followed their orders, and are in sync.
sub await_reinitialized
{
	my ($self) = @_;
	$self->node('office')
	  ->wait_for(q{SELECT bool_and(state IN ('active', 'removed')) FROM converge.branches});
	return $self->sync;
}

# Waits until the office and these shops, or all that run, have each other's changes.
sub sync
{
	my ($self, @names) = @_;
	@names = grep { $self->{$_} && $self->{$_}{_pid} } sort keys %{ $self->{_items} } if !@names;
	$self->node($_)->wait_synced for @names, @names;
	return;
}

1;
