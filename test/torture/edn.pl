#!/usr/bin/perl
# Histories as other checkers read them: edn.pl FILE... prints what clients did with registers, and
# with rows at level quorum, as Jepsen's operations in EDN, one a line.  docs/development/torture.md
# says what to do with them.
use strict;
use warnings;
use FindBin;
use lib "$FindBin::Bin/lib";
use Torture::History;

die "usage: edn.pl FILE...\n" unless @ARGV;
my $h = Torture::History->load(@ARGV);

# [ begun, ended, session, outcome, micro-operations as begun, as ended ]
my @operations;

# The value that a register has before anybody writes to it.
sub value
{
	my ($v) = @_;
	return $v =~ /^(init|0)$/ ? 'nil' : $v =~ /^\d+$/ ? $v : '"' . $v =~ s/(["\\])/\\$1/gr . '"';
}

sub add
{
	my ($begun, $ended, $session, $outcome, $f, $table, $rows) = @_;
	my @keys = sort { $a <=> $b } keys %$rows;
	my $done = join ' ', map { "[:$f :$table$_ " . value($rows->{$_}) . ']' } @keys;
	push @operations,
	  [
		$begun, $ended, $session, $outcome,
		$f eq 'r' ? join(' ', map { "[:r :$table$_ nil]" } @keys) : $done, $done
	  ];
}

my %outcome = (ok => 'ok', failed => 'fail', unknown => 'info');
for my $session (values %{ $h->{sessions} })
{
	for my $e (@{ $session->{events} })
	{
		my $txn = $e->{kind} eq 'W' ? $h->{txns}{ $e->{txn} } : undef;
		add($e->{time}, $e->{time}, $session->{id}, 'ok', 'r', 'reg', $e->{regs})
		  if $e->{kind} eq 'R';
		add($e->{time}, $txn->{time} // $e->{time},
			$session->{id}, $outcome{ $txn->{said} },
			'w', 'reg', $e->{regs}) if $txn;
	}
}
add(@$_{qw(began time session)}, 'ok', 'w', 'told', $_->{rows}) for @{ $h->{told} };
add(@$_{qw(began time session)}, 'info', 'w', 'told', $_->{rows}) for @{ $h->{untold} };
add(@$_{qw(began time session)}, 'ok', 'r', 'told', $_->{rows}) for @{ $h->{asked} };

# Who does not know what became of an operation does nothing more under that number.
my (%process, $processes);
my @lines;
for my $o (sort { $a->[0] <=> $b->[0] || $a->[1] <=> $b->[1] } @operations)
{
	my ($begun, $ended, $session, $outcome, $before, $after) = @$o;
	my $process = $process{$session} //= $processes++ || 0;
	delete $process{$session} if $outcome eq 'info';
	push @lines, [ $begun, 0, scalar @lines, 'invoke', $process, $before ],
	  [ $ended, $begun == $ended ? 0 : -1, scalar @lines + 1, $outcome, $process, $after ];
}
my $index = 0;
my $since;
for my $line (sort { $a->[0] <=> $b->[0] || $a->[1] <=> $b->[1] || $a->[2] <=> $b->[2] } @lines)
{
	my ($time, undef, undef, $type, $process, $value) = @$line;
	$since //= $time;
	printf "{:index %d, :time %.0f, :type :%s, :process %d, :f :txn, :value [%s]}\n", $index++,
	  ($time - $since) * 1e9, $type, $process, $value;
}
