# A hub called "office", and shops behind NAT that connect to it, on servers of Configured.pm.
#
#   my $servers = Shops->new(bath => 'own', hull => 'shared');    # the role of each shop
#   $servers->list_shops(qw(bath hull));
#   $servers->open_shop('bath');
package Shops;

use strict;
use warnings;
use parent 'Configured';

sub new
{
	my ($class, %roles) = @_;
	my $self = $class->SUPER::new('office');
	$self->add_shop($_, $roles{$_}) for sort keys %roles;
	return $self;
}

# Starts the server of a shop that will log in with this role, and returns its node.
sub add_shop
{
	my ($self, $name, $role) = @_;
	$self->{_roles}{$name} = $role;
	return $self->add($name);
}

# Makes exactly these shops the peers of the hub.
sub list_shops
{
	my ($self, @names) = @_;
	return $self->configure('office',
		[ 'office', map { "$_=inbound user=$self->{_roles}{$_}" } @names ]);
}

# Has a shop join through the hub, and waits until it has joined.
sub open_shop
{
	my ($self, $name) = @_;
	my $role = $self->{_roles}{$name};
	$self->configure($name,
		[ "$name=inbound user=$role", 'office=' . $self->address('office', $role) ]);
	$self->node($name)->sql("CREATE ROLE $role LOGIN; CREATE EXTENSION pg_converge");
	return $self->node($name)->wait_joined;
}

1;
