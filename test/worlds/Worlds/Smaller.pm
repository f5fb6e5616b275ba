# Makes a world that fails smaller, and writes it as a test that runs alone.
#
# The parts that can be left out have names: "7" is item 7, "7.2" its third statement, and "c4"
# column 4.
package Worlds::Smaller;

use strict;
use warnings;
use Time::HiRes qw(time);
use Worlds::Kinds;

# The world as the judge runs it: without these parts, and without the marks around columns.
sub without
{
	my ($world, $without) = @_;
	my $copy = sub {
		my ($x, $again) = @_;
		return $x =~ s/\x01(\d+)\x02(.*?)\x03/$without->{"c$1"} ? '' : $2/gser if !ref $x;
		return [
			map { $again->($_, $again) }
			grep { ref $_ ne 'HASH' || !$without->{ $_->{number} } } @$x
		  ]
		  if ref $x eq 'ARRAY';
		my %item = map { $_ => $again->($x->{$_}, $again) } keys %$x;
		# a partition that stayed detached on one node would be a failure of our own making
		$item{do} = [
			map { $item{do}[$_] }
			  grep { !$without->{"$item{number}.$_"} || $item{do}[$_] =~ /TACH PARTITION/ }
			  0 .. $#{ $item{do} }
		  ]
		  if $item{do};
		return $item{do} && !@{ $item{do} } ? () : \%item;
	};
	return $copy->($world, $copy);
}

sub rounds
{
	my ($world) = @_;
	return grep { $_->{way} } @{ $world->{items} };
}

sub steps
{
	my ($world) = @_;
	return map { @{ $_->{items} } } rounds($world);
}

sub definitions
{
	my ($world) = @_;
	return grep { !$_->{way} } @{ $world->{items} };
}

# Large parts that probably do not matter: everything about one table.
sub guesses
{
	my ($world) = @_;
	my @guesses;
	for my $table (qw(doc|part_of wide audit\w* t3\w* t2\w* t1\w*))
	{
		my $about = qr/\b(?:see_)?(?:$table)\b/;
		my @statements = map {
			my $item = $_;
			map { "$item->{number}.$_" } grep { $item->{do}[$_] =~ $about } 0 .. $#{ $item->{do} }
		} grep { $_->{do} } steps($world);
		push @guesses,
		  [
			@statements,
			map { $_->{number} } grep { !$_->{do} && words($_) =~ $about } steps($world),
			definitions($world)
		  ];
	}
	return @guesses;
}

# Offers ever smaller runs of the units to a function, which returns true if it can do without them.
sub leave_out
{
	my ($try, @units) = @_;
	for (my $size = int((@units + 1) / 2); $size > 0; $size = int($size / 2))
	{
		for (my $i = 0; $i < @units;)
		{
			my @part = @units[ $i .. ($i + $size > @units ? $#units : $i + $size - 1) ];
			$try->(@part) ? splice(@units, $i, scalar @part) : ($i += $size);
		}
	}
	return;
}

# Leaves out whatever it can while the world fails in the same way.  Returns the smaller world and
# its failure.
sub reduce
{
	my ($judge, $world, $failure, $seconds) = @_;
	my $until = time + $seconds;
	my %without =
	  map { $_ => 1 } grep { !$judge->{reached}{$_} } map { $_->{number} } steps($world),
	  rounds($world);
	my $try = sub {
		my @more = @_;
		return 0 if !@more || time > $until;
		my %now = (%without, map { $_ => 1 } @more);
		my $came = $judge->run(without($world, \%now));
		return 0 if !$came || $came->{kind} ne $failure->{kind};
		%without = %now;
		$failure = $came;
		return 1;
	};
	local $judge->{count} = {};
	local $judge->{servers}{patience} = 5;
	$try->(@$_) for guesses($world);
	my @lists = (
		sub {
			map { $_->{number} } rounds(@_);
		},
		sub {
			map { $_->{number} } steps(@_);
		},
		sub {
			my %left = map { $_->{number} => 1 } steps(@_);
			map {
				my $item = $_;
				map { "$item->{number}.$_" } 0 .. $#{ $item->{do} }
			} grep { $left{ $_->{number} } && @{ $_->{do} // [] } > 1 } steps($world);
		},
		sub {
			my %left = map { $_->{number} => 1 } definitions(@_);
			map { "c$_" }
			  map { words($_) =~ /\x01(\d+)/g }
			  grep { $left{ $_->{number} } && words($_) =~ /CREATE TABLE/ } definitions($world);
		},
		# a table that is not replicated would differ, too
		sub {
			map { $_->{number} }
			  grep { words($_) !~ /converge[.]replicate/ } reverse definitions(@_);
		});
	leave_out($try, grep { !$without{$_} } $_->(without($world, \%without))) for @lists;
	return (without($world, \%without), $failure);
}

# How many statements the rounds have.
sub size
{
	my ($world) = @_;
	return
	  scalar map { @{ $_->{do} // $_->{tend} // $_->{migrate} // [ $_->{care} ] } } steps($world);
}

sub source
{
	my ($x, $indent) = @_;
	return $x =~ /['\\]/ ? 'q~' . $x =~ s/([~\\])/\\$1/gr . '~' : "'$x'" if !ref $x;
	return '{ '
	  . join(', ',
		map { "$_ => " . source($x->{$_}, $indent) }
		sort { !!ref $x->{$a} <=> !!ref $x->{$b} or $a cmp $b } grep { $_ ne 'number' } keys %$x)
	  . ' }'
	  if ref $x eq 'HASH';
	return '[ ' . join(', ', map { source($_) } @$x) . ' ]'
	  if !grep { ref } @$x and @$x < 2 || length "@$x" < 60;
	return "[\n" . join(",\n", map { "$indent\t" . source($_, "$indent\t") } @$x) . ' ]';
}

# A TAP test that fails in the same way.
sub script
{
	my ($world, $failure) = @_;
	return
		"# World $world->{seed}: $failure->{kind}\n"
	  . (substr($failure->{text}, 0, 2000) =~ s/\s+\z//r =~ s/^/# /gmr) . "\n"
	  . "use strict;\nuse warnings;\nuse lib 'test/worlds';\nuse Worlds::Judge;\n\n"
	  . 'Worlds::Judge::alone('
	  . join(', ', map { "$_ => " . source($world->{$_}, '') } qw(group nodes role items)) . ");\n";
}

1;
