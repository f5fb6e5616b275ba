#!/usr/bin/perl
# judge.pl TREE OUTPUT TEST...: compares what the last release's tests have found in TREE with the
# list differences.txt.  A TEST is "regress", "isolation" or a TAP file that has run, and the file
# OUTPUT has what their harness has printed.  The last line is "N passed, N failed", where a test
# passes if it has all listed differences and no other.
use strict;
use warnings;
use File::Basename qw(basename dirname);

my ($tree, $output, @tests) = @ARGV;
my @kinds = ('corrected result', 'reworded message', 'internals');

sub lines_of
{
	my ($path) = @_;
	open my $file, '<', $path or return;
	chomp(my @lines = <$file>);
	close $file;
	return @lines;
}

# Text as it stands in the list: single spaces, no separator, and not too long.
sub tidy
{
	my ($text) = @_;
	return substr(join(' ', split ' ', $text =~ tr/|/ /r), 0, 100) =~ s/ $//r;
}

# Each run of changed lines in a file of pg_regress, by the name of its test and its first line.
sub changed_output
{
	my ($path) = @_;
	my ($name, $in_change, @found);
	for my $line (lines_of($path))
	{
		my $is_change = $line =~ /^[-+]/ && $line !~ m{^(---|\+\+\+) /};
		$name = $1 if $line =~ m{^\+\+\+ \S*/(\w+)\.out};
		push @found, tidy("$name: $line") if $is_change && !$in_change;
		$in_change = $is_change;
	}
	return @found;
}

# The failed checks of a TAP file, and whether it has ended early.
sub failed_checks
{
	my ($test) = @_;
	return if grep { /\Q$test\E \.+ ok\b/ } lines_of($output);    # some files have no log
	my @lines = map { s/^\[[\d:.]+\]\([\d.]+s\) //r }
	  lines_of("$tree/tmp_check/log/regress_log_" . basename($test, '.pl'));
	return (map { /^not ok \d+ - (.*)/ ? tidy($1) : () } @lines),
	  (grep { /^1\.\.\d+/ } @lines) ? () : 'ends early';
}

my %listed;
for my $line (grep { !/^\s*(#|$)/ } lines_of(dirname(__FILE__) . '/differences.txt'))
{
	my ($test, $what, $kind, $reason) = split /\s*\|\s*/, $line, 4;
	die "differences.txt: expected \"test | what | kind | reason\" in: $line\n"
	  if !$reason || !grep { $_ eq $kind } @kinds;
	$listed{$test}{$what} = 1;
}

my %diffs = (regress => 'regression.diffs', isolation => 'output_iso/regression.diffs');
my $failed = 0;
for my $test (@tests)
{
	my $name = $test =~ s{^test/t/|\.pl$}{}gr;
	my %found =
	  map { $_ => 1 } $diffs{$test} ? changed_output("$tree/$diffs{$test}") : failed_checks($test);
	my @wrong = (
		(map { "differs: $name | $_" } grep { !$listed{$name}{$_} } sort keys %found),
		(   map { "no longer differs: $name | $_" }
			grep { !$found{$_} } sort keys %{ $listed{$name} }));
	print "not ok - $_\n" for @wrong;
	$failed++ if @wrong;
}
printf "%d passed, %d failed\n", @tests - $failed, $failed;
exit($failed ? 1 : 0);
