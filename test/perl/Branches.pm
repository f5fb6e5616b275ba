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

# Waits until the office and these shops, or all that run, have each other's changes.
sub sync
{
	my ($self, @names) = @_;
	@names = grep { $self->{$_} && $self->{$_}{_pid} } sort keys %{ $self->{_items} } if !@names;
	$self->node($_)->wait_synced for @names, @names;
	return;
}

1;
