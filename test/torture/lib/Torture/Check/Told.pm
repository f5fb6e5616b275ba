# What a client was told that a quorum has, each quorum that is asked later has, too, and each node
# in the end.
#
# The number in a row only grows, and one client writes it.  A node that goes back to an
# earlier state takes along what it had confirmed, so only what was written after the last such
# moment is promised.  What was written before may win, by a clock that was ahead, over what
# came later: a number that is smaller than the first of those that are promised says nothing.
package Torture::Check::Told;

use strict;
use warnings;

sub check
{
	my ($h) = @_;
	my (@bad, %first, %last);
	my $since = 0;
	my @back = sort { $a <=> $b } @{ $h->{back} };
	my @events = sort { $a->[0] <=> $b->[0] } (map { [ $_, 'back' ] } @back),
	  (map { [ $_->{time}, 'told', $_ ] } @{ $h->{told} }),
	  (map { [ $_->{began}, 'asked', $_ ] } @{ $h->{asked} });
	for my $event (@events)
	{
		my ($time, $kind, $e) = @$event;
		if ($kind eq 'back')
		{
			$since = $time;
			(%first, %last) = ();
		}
		elsif ($kind eq 'told')
		{
			next if $e->{began} <= $since;
			$first{$_} //= $e->{rows}{$_} for keys %{ $e->{rows} };
			%last = (%last, %{ $e->{rows} });
		}
		elsif (!grep { $_ > $time && $_ <= $e->{time} } @back)
		{
			push @bad, map {
					"$e->{session} asked a quorum at $time and read "
				  . ($e->{rows}{$_} // 'nothing')
				  . " in row $_, where one had $last{$_}"
			  }
			  grep {
					 ($e->{rows}{$_} // 0) < $last{$_}
				  && (!$since || ($e->{rows}{$_} // 0) >= $first{$_})
			  } sort keys %last;
		}
	}
	for my $node (sort keys %{ $h->{final} })
	{
		my %there = map { @$_[ 0, 1 ] } @{ $h->{final}{$node}{told} || next };
		push @bad, map {
				"$node has "
			  . ($there{$_} // 'nothing')
			  . " in row $_ in the end, and a quorum had $last{$_}"
		  }
		  grep { ($there{$_} // 0) < $last{$_} && (!$since || ($there{$_} // 0) >= $first{$_}) }
		  sort keys %last;
	}
	return @bad;
}

1;
