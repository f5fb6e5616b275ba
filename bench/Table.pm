# The page of "make bench": figures of each system, and their ratios to those of plain PostgreSQL.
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
		beside => $self{peer},
		options => join(' ', map { $_ // '' } @self{qw(peer rounds seconds quick)}),
		page => \&page);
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

sub page
{
	my ($self) = @_;
	my $peer = $self->{peer} ? " PEER=$self->{peer}" : '';
	return <<"PAGE";
# Results of `make bench`

Written by `make bench$peer BENCH=--results`; do not edit.

"plain" is the same server without the library on the same machine; the others are two nodes on the
same cores, each with shared_buffers = 256MB, no autovacuum and, unless a line says otherwise,
fsync = off. 2 clients, prepared statements, tables of 100,000 rows.
Our nodes are made as in the README,
by `create_group()` and `join_group()`.

A figure is the median of $self->{rounds} rounds, in which all take turns, with the lowest and the
highest in parentheses. A round of `pgbench` lasts $self->{seconds} s. A figure without a range was
the same in all rounds, or is measured once.

${\ Results::markdown($self->head, $self->rows) }
${\ $self->circumstances }
PAGE
}

1;
