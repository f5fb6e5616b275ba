# The rows of "make bench": figures of each system, and their ratios to those of plain PostgreSQL.
package Table;

use strict;
use warnings;
use parent 'Results';
use List::Util qw(all);

# peer: another extension, or undef.  rounds, seconds and quick are the options of bench.pl.
sub new
{
	my ($class, %self) = @_;
	return $class->SUPER::new(
		%self,
		names => [ 'plain', $self{peer} // (), 'pg_converge' ],
		options => join(' ', map { $_ // '' } @self{qw(peer rounds seconds quick)}));
}

# Returns the ratios of two lists of values, round by round.
sub ratios
{
	my ($values, $plain) = @_;
	return [] if !$values || !$plain || !all { $_ > 0 } @$plain;
	return [ map { sprintf '%.2f', $values->[$_] / $plain->[$_] } 0 .. $#$values ];
}

# Add a row from lists of values by system.  A list that an earlier row has shown is used only for
# the ratios.
sub medians
{
	my ($self, $figure, $format, $values) = @_;
	my @lists = @$values{ @{ $self->{names} } };
	my @shown = map {
		!$_ || $self->{shown}{$_}
		  ? []
		  : [ map { sprintf $format, $_ } @$_ ]
	} @lists;
	$self->{shown}{$_} = $_ for grep { defined } @lists;
	return $self->add_row($figure, @shown, map { ratios($_, $lists[0]) } @lists[ 1 .. $#lists ]);
}

sub head
{
	my ($self) = @_;
	my @names = @{ $self->{names} };
	return [ 'figure', @names, map { "$_ / plain" } @names[ 1 .. $#names ] ];
}

1;
