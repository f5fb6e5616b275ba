#!/usr/bin/perl
# test/inputs.pl TEST: a filter for the output of sha1sum, which passes the lines of those files
# that can change the result of a test.  TEST is named as in test/passed.sh.  Run from the root of
# the tree.
#
# A file counts for all tests, unless name_of() gives it a name.  Then it counts only where that
# name stands in the code of the test, or in the code of another such file that counts.
use strict;
use warnings;
use List::Util qw(any);

my ($test) = @ARGV;
my @lines = <STDIN>;
my @files = map { /^\S+  (.*)/ } @lines;

# The files with which a test begins.  Any other test depends on the whole tree.
sub own_files
{
	return qr/^\Q$test\E$/ if $test =~ m{^test/t/(?!harness/)};
	return qr{^test/years/(?!scripts/)|^\Q$1\E$} if $test =~ m{^years (\d+|test/.*)$};
	return qr{^test/$test/} if $test =~ /^(unit|sim|fuzz|worlds|torture)$/;
	return qr{^test/released/|^CHANGELOG\.md$} if $test =~ /^released /;
	return qr{^(expected/|sql/\w+\.sql)} if $test eq 'regress';
	return qr{^test/(specs|expected)/} if $test eq 'isolation';
	return qr{^(?!test/t/)} if $test eq 'package';
	return qr/^/;
}

# A pattern for the ways in which code refers to a file, or nothing if every test depends on it.
sub name_of
{
	local ($_) = @_;
	return quotemeta if m{^(test/(years/scripts/|tiers)|expected/|sql/\w+\.sql)};
	return qq{[/'"](\Q$1\E|\\*)\\.md} if m{^(?|docs/.*?([^/]+)|(README))\.md$};
	return quotemeta if /\.md$/;
	return "(\\b(use|require)\\b.*\\b|-M)$1\\b" if m{^test/perl/(\w+)\.pm$};
	return "\\b${1}::$2\\b" if m{^test/perl/(\w+)/(\w+)\.pm$};
	return "\\b\Q$1\E"
	  if m{^(?|test/((?:containers|count|package|servers)\.sh)|tools/(?!lib|server|setup)(.*))$};
	return "\\b\Q$1\E" if m{^(?:test/t|test/perl|docs)/.*?([^/]+)$};
	return "(test|\\.\\.)/$1\\b" if m{^test/(\w+)/};
	return "/\Q$1\E\\b|\Q$1\E/" if m{^(bench|examples|monitoring|debian|rpm|\.github|\.ci)/};
	return;
}

# The text of a file without its comments.  Of a page, that is its examples.
sub code_of
{
	my ($path) = @_;
	return '' if $path =~ /\.out$/;
	open my $file, '<', $path or return '';
	my $text = do { local $/; <$file> };
	close $file;
	return join '', $text =~ /^```(.*?)^```/gms if $path =~ /\.md$/;
	return $text =~ s{/\*.*?\*/}{}gsr if $path =~ /\.[ch]$/;
	return $text =~ s{^\s*(#|--|//).*|^"""(?s:.*?)"""}{}gmr;
}

my (%counts, %named);
for my $path (@files)
{
	my $name = name_of($path);
	defined $name ? push @{ $named{$name} }, $path : ($counts{$path} = 1);
}

# test/run.sh and test/tap.pl judge the logs of all servers with this module.
my $own = own_files();
my @found = ('test/perl/Crashes.pm', grep { /$own/ } @files);
while (@found)
{
	$counts{$_} = 1 for @found;

	# the one reads the last release's tree, and the other only packs most of its files
	last if $test =~ /^(released|package)/;
	my $code = join '', map { code_of($_) } @found;
	my @open = grep {
		any { !$counts{$_} }
		  @{ $named{$_} }
	} keys %named;
	@found = map { @{ $named{$_} } } grep { $code =~ /$_/ } @open;
}
print @lines[ grep { $counts{ $files[$_] } } 0 .. $#files ];
