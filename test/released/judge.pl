#!/usr/bin/perl
# judge.pl TREE OUTPUT TEST...: compares what the last release's tests have found in TREE with the
# list differences.txt.  A TEST is "regress", "isolation" or a TAP file that has run, and the file
# OUTPUT has what their harness has printed.  The last line is "N passed, N failed", where a test
# passes if it runs to its end, and has all listed differences and no other.
use strict;
use warnings;
use Digest::SHA qw(sha1_hex);
use File::Basename qw(basename dirname);
use File::Glob qw(bsd_glob);

my ($tree, $output, @tests) = @ARGV;
my $here = dirname(__FILE__);

sub text_of
{
	my ($path) = @_;
	open my $file, '<', $path or return '';
	local $/;
	return <$file> // '';
}

# Text as it stands in the list: single spaces, no separator, and not too long.
sub tidy
{
	my ($text) = @_;
	return substr(join(' ', split ' ', $text =~ tr/|/ /r), 0, 100) =~ s/ $//r;
}

# Each run of changed lines in a file of pg_regress: its test, its first line, and a hash of all.
sub changed_output
{
	my ($path) = @_;
	my (undef, %diff) = split m{^--- .*\n\+\+\+ .*/(\w+)\.out.*\n}m, text_of($path);
	my @found;
	for my $name (keys %diff)
	{
		push @found, tidy("$name: " . s/\n.*//sr) . ' #' . substr sha1_hex($_), 0, 6
		  for $diff{$name} =~ /^((?:[-+].*\n)+)/gm;
	}
	return @found;
}

# The failed checks of a TAP file, and whether it has ended early.
sub failed_checks
{
	my ($test) = @_;
	return if text_of($output) =~ /\Q$test\E \.+ (ok|skipped)\b/;    # some files have no log
	my $log = text_of("$tree/tmp_check/log/regress_log_" . basename($test, '.pl'));
	$log =~ s/^\[[\d:.]+\]\([\d.]+s\) //gm;
	my @failed = map { tidy($_) } $log =~ /^not ok (?:\d+ - )?(.*)/gm;
	return @failed, @failed && $log =~ /^1\.\.\d+/m ? () : 'ends early';
}

# Each kind of difference, with the text from which its reason must quote.
my $manual = join '',
  map { text_of($_) } "$tree/README.md", bsd_glob("$tree/docs/{start,app*,operations,ref*}/*.md");
my ($unreleased) = text_of("$here/../../CHANGELOG.md") =~ /^## (.*?)^## /ms;
my %quotes = (
	'corrected result' => [ "the last release's manual", $manual ],
	'changed behavior' =>
	  [ 'the upgrade notes', $unreleased =~ /^### Upgrade notes(.*?)(?:^###|\z)/ms ],
	'reworded message' => [],
	internals => []);

my %listed;
for my $line (grep { !/^\s*(#|$)/ } split /\n/, text_of("$here/differences.txt"))
{
	my ($test, $what, $kind, $reason) = split /\s*\|\s*/, $line, 4;
	die "differences.txt: expected \"test | what | kind | reason\" in: $line\n"
	  if !$reason || !$quotes{$kind};
	die "differences.txt: a test that ends early needs a patch: $line\n" if $what eq 'ends early';
	my ($source, $text) = @{ $quotes{$kind} };
	die "differences.txt: the reason must quote $source in: $line\n"
	  if $source && !($reason =~ /"(.{15,})"/ && index($text // '', $1) >= 0);
	$listed{$test}{$what} = 1;
}

my %patched =
  map { $_ => 1 } map { text_of($_) =~ m{^\+\+\+ b/(\S+)}gm } bsd_glob("$here/*.patch");
die "only a TAP file may be patched, and not $_\n" for grep { !m{^test/t/.*\.pl$} } keys %patched;

my %diffs = (regress => 'regression.diffs', isolation => 'output_iso/regression.diffs');
my $failed = 0;
for my $test (@tests)
{
	my $name = $test =~ s{^test/t/|\.pl$}{}gr;
	my @found = $diffs{$test} ? changed_output("$tree/$diffs{$test}") : failed_checks($test);
	push @found, 'patched' if $patched{$test};

	# one line of the list must not cover two checks with the same name
	my %times;
	my %found = map { (++$times{$_} > 1 ? "$_ ($times{$_})" : $_) => 1 } @found;
	my @wrong = (
		(map { "differs: $name | $_" } grep { !$listed{$name}{$_} } sort keys %found),
		(   map { "no longer differs: $name | $_" }
			grep { !$found{$_} } sort keys %{ $listed{$name} }));
	print "not ok - $_\n" for @wrong;
	$failed++ if @wrong;
}
printf "%d passed, %d failed\n", @tests - $failed, $failed;
exit($failed ? 1 : 0);
