#!/usr/bin/perl
# tools/format_perl.pl [--check] [FILE...]: format Perl files with perltidy (tools/perltidyrc).
# Without files: all but those of release 0.1.0 (test/lint/released.txt).  With --check, the files
# that would change are only listed.
#
# perltidy breaks no comment, string or pattern, so lines that are still too wide are listed and
# left to the author.  Its versions differ in where they break lines.  As in PostgreSQL, one version
# is therefore the standard; --usable only says whether that one is installed.
use strict;
use warnings;
use Cwd qw(abs_path);
use Digest::SHA qw(sha1_hex);
use File::Find;
use File::Path qw(make_path);
use FindBin;
use Getopt::Long;
use Text::Tabs;

my $STANDARD = '20220613';    # that of Debian 12; the workflow installs it too
my $PROFILE = 'tools/perltidyrc';
my $CACHE = 'build/perltidy';
my $LIMIT = 100;

sub slurp
{
	my ($path) = @_;
	open my $in, '<', $path or die "$path: $!\n";
	local $/ = undef;
	return scalar <$in>;
}

sub write_file
{
	my ($path, $text) = @_;
	open my $out, '>', $path or die "$path: $!\n";
	print $out $text;
	close $out or die "$path: $!\n";
	return;
}

sub newer_files
{
	my %released = map { $_ => 1 } split /\n/, slurp('test/lint/released.txt');
	my @found;
	my $visit = sub {
		$File::Find::prune = 1 if m{/(build|node_modules)$};
		push @found, $_ if /\.p[lm]$/ && !$released{$_};
	};
	find({ no_chdir => 1, wanted => $visit }, qw(src test tools bench docs examples));
	return @found;
}

# Returns the formatted text of a file.  The cache has an empty file for each text that is known to
# be formatted, which is named after all that went into it.
sub formatted
{
	my ($file, $text) = @_;
	my $known = "$CACHE/" . sha1_hex($STANDARD, slurp($PROFILE), $text);
	return $text if -e $known && !$ENV{ANEW};
	my $failed = Perl::Tidy::perltidy(
		argv => '--converge --encode-output-strings',
		perltidyrc => $PROFILE,
		source => \$text,
		destination => \my $new,
		errorfile => \my $errors);
	die "$file: perltidy has failed\n", $errors // '' if $failed;
	write_file($known, '') if $new eq $text;
	return $new;
}

# Returns the numbers of the lines that are too wide.
sub wide_lines
{
	my ($text) = @_;
	local $Text::Tabs::tabstop = 4;
	utf8::decode($text);
	my @lines = expand(split /\n/, $text);
	return grep { length $lines[ $_ - 1 ] > $LIMIT } 1 .. @lines;
}

GetOptions(check => \my $check, usable => \my $only_ask) or exit 2;
my $usable = eval { require Perl::Tidy } && Perl::Tidy->VERSION eq $STANDARD;
warn "there is no perltidy $STANDARD, see docs/development/testing.md#linters\n" if !$usable;
exit($usable ? 0 : 1) if $only_ask;

my $root = abs_path("$FindBin::Bin/..");
my @files = map { (abs_path($_) // die "$_: $!\n") =~ s{^\Q$root\E/}{}r } @ARGV;
chdir $root or die "$root: $!\n";
@files = newer_files() if !@files;
make_path($CACHE);

my @findings;
for my $file (sort @files)
{
	my $text = slurp($file);
	my $new = $usable ? formatted($file, $text) : $text;
	if ($new ne $text && $check)
	{
		push @findings, qq{$file: run "make format"\n};
		next;
	}
	write_file($file, $new) if $new ne $text;
	push @findings, map { "$file:$_: wrap this line by hand\n" } wide_lines($new);
}
print @findings;
exit(@findings ? 1 : 0);
