# The terms of a chain as the judge understands them.  It never asks a server.
#
# "access" has the read, write and deletes of each table, and "owns" the values of each branch.
# Every table of a history has a column with a shop's number, which splits it if a right is "own".
# That is named "shop", or "outlet" after a rename.
package Chains::Terms;

use strict;
use warnings;
use List::Util qw(any);
use Storable qw(dclone);

sub new { my ($class) = @_; return bless { access => {}, owns => {} }, $class }
sub copy { my ($self) = @_; return dclone($self) }
sub tables { my ($self) = @_; my @names = sort keys %{ $self->{access} }; return @names }
sub has_table { my ($self, $table) = @_; return exists $self->{access}{$table} }
sub owned { my ($self, $branch) = @_; return @{ $self->{owns}{$branch} // [] } }

sub has_owned { my ($self, $branch, $value) = @_; return $self->{has_owned}{$branch}{$value} }

sub set_values
{
	my ($self, $branch, @values) = @_;
	$self->{owns}{$branch} = \@values;
	$self->{has_owned}{$branch}{$_} = 1 for @values;
	return;
}

sub set_access
{
	my ($self, $table, $read, $write, $deletes) = @_;
	$self->{was_unsplit}{$table} = 1 if $self->has_table($table) && !$self->is_split($table);
	$self->{access}{$table} =
	  { read => $read, write => $write, deletes => $deletes || $write eq 'own' };
	return;
}

sub column { my ($self, $table) = @_; return $self->{renamed}{$table} ? 'outlet' : 'shop' }
sub rename_column { my ($self, $table) = @_; return $self->{renamed}{$table} ^= 1 }

# The table is dropped, or becomes a partition of $parent.
sub remove_table
{
	my ($self, $table, $parent) = @_;
	$self->{parents}{$table} = $parent;
	$self->{removed}{$table} = delete $self->{access}{$table};
	return;
}

# Has a delete always won in this table?
sub deletes_win
{
	my ($self, $table) = @_;
	return $self->is_split($table) && !$self->{was_unsplit}{$table};
}

sub is_split
{
	my ($self, $table) = @_;
	return any { $_ eq 'own' } @{ $self->{access}{$table} }{qw(read write)};
}

# May a branch "read", "insert", "update" or "delete" a row of this shop?
sub allow
{
	my ($self, $branch, $action, $table, $shop) = @_;
	my $access = $self->{access}{$table} or return 0;
	my $reach = $access->{ $action eq 'read' ? 'read' : 'write' };
	return 0 if $action eq 'delete' && !$access->{deletes};
	return $reach eq 'all' || $reach eq 'own' && any { $_ == $shop } $self->owned($branch);
}

# May a branch read a row of this shop, or could it before it lost a value or the table?
sub could_read
{
	my ($self, $branch, $table, $shop) = @_;
	local $self->{owns}{$branch} = [ keys %{ $self->{has_owned}{$branch} } ];
	local $self->{access} = { %{ $self->{removed} // {} }, %{ $self->{access} } };
	return any { $self->allow($branch, 'read', $_, $shop) } $table, $self->{parents}{$table} // ();
}

1;
