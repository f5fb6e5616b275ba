#!/usr/bin/perl
# Runs TAP test files and counts each as one test case.
# usage: tap.pl [-j N] [-I DIR] file.pl...     last line: "N passed, N failed"
#
# A file has also failed if one of its servers has crashed; their logs are in TESTLOGDIR.
# FAIL_FAST=1 in the environment ends each file at its first failure.
use strict;
use warnings;
use FindBin;
use lib "$FindBin::Bin/perl";
use Crashes;
use File::Basename qw(basename);
use Getopt::Long;
use List::Util qw(any);
use TAP::Harness;

my ($jobs, $verbose, @lib) = (1, 0);
GetOptions('j=i' => \$jobs, 'v' => \$verbose, 'I=s' => \@lib) or die;
my ($passed, $failed) = (0, 0);
$| = 1;

# The logs of a file's servers.  Those of join.pl begin with "join_", but so do those of join_parts.pl.
sub logs_of
{
	my ($file) = @_;
	my $name = basename($file, '.pl');
	my @longer = grep { /^\Q${name}_/ } map { basename($_, '.pl') } @ARGV;
	return grep { my $log = basename($_); !any { $log =~ /^\Q${_}_/ } @longer } glob "$ENV{TESTLOGDIR}/${name}_*.log";
}

# Counts a file that has ended.
sub judge
{
	my ($file, $parser) = @_;
	my $crashes = Crashes::report(logs_of($file));
	if ($crashes || $parser->has_problems) { $failed++ }
	elsif ($parser->skip_all) { print "# skipped: $file: " . $parser->skip_all . "\n" }
	else { $passed++ }
	print "# skipped in part: $file: " . $parser->skipped . " assertions\n" if $parser->skipped;
	return;
}

my $harness = TAP::Harness->new({
	jobs => $jobs,
	verbosity => $verbose,
	lib => \@lib,
	switches => $ENV{FAIL_FAST} ? [qw(-Itest/mutants -MFailFast)] : [],
	timer => 1,
	failures => 1,
	color => 0,
});
$harness->callback(after_test => sub { my ($job, $parser) = @_; judge($job->[0], $parser) });
$harness->runtests(@ARGV);
print "$passed passed, $failed failed\n";
exit($failed ? 1 : 0);
