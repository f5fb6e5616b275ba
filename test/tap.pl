#!/usr/bin/perl
# Runs TAP test files and counts each as one test case.
# usage: tap.pl [-j N] file.pl...     last line: "N passed, N failed"
# FAIL_FAST=1 in the environment ends each file at its first failure.
use strict;
use warnings;
use Getopt::Long;
use TAP::Harness;
use Time::HiRes qw(time);

my ($jobs, $verbose, @lib) = (1, 0);
GetOptions('j=i' => \$jobs, 'v' => \$verbose, 'I=s' => \@lib) or die;
my $harness = TAP::Harness->new({
	jobs => $jobs,
	verbosity => $verbose,
	lib => \@lib,
	switches => $ENV{FAIL_FAST} ? [qw(-Itest/mutants -MFailFast)] : [],
	timer => 1,
	failures => 1,
	color => 0,
});
my $sum = $harness->runtests(@ARGV);

my ($passed, $failed) = (0, 0);
for my $file ($sum->descriptions)
{
	my ($parser) = $sum->parsers($file);
	if ($parser->has_problems) { $failed++ }
	elsif ($parser->skip_all) { print "# skipped: $file: " . $parser->skip_all . "\n" }
	else { $passed++ }
	print "# skipped in part: $file: " . $parser->skipped . " assertions\n" if $parser->skipped;
}
print "$passed passed, $failed failed\n";
exit($failed ? 1 : 0);
