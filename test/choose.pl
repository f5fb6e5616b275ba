#!/usr/bin/perl
# test/choose.pl TIER [WORD...]: the TAP files of a tier, or those of any tier that have one of the
# words in their path, in the order of test/tiers.  Run from the root of the tree.
#
# test/choose.pl share COUNT COMMIT: so many of the long files, which follow from the commit, each
# with the Debian packages that it needs.
use strict;
use warnings;
use Digest::MD5 qw(md5_hex);

my ($tier, @words) = @ARGV;
my (%tier_of, %position, %needs);
open my $tiers, '<', 'test/tiers' or die "test/tiers: $!\n";
while (my $line = <$tiers>)
{
	next if $line =~ /^\s*(#|$)/;
	my ($its_tier, $name, $needs) = $line =~ /^(short|long)\s+(\S+)\s*(.*?)\s*$/
	  or die "test/tiers:$.: expected \"short NAME\" or \"long NAME\"\n";
	-e "test/t/$name.pl" or die "test/tiers:$.: there is no test/t/$name.pl\n";
	$tier_of{"test/t/$name.pl"} = $its_tier;
	$position{"test/t/$name.pl"} = $.;
	$needs{"test/t/$name.pl"} = $needs;
}
close $tiers;

# A file that may skip itself takes turns only if test/tiers says what it needs.
sub takes_turns
{
	my ($file) = @_;
	return 0 if ($tier_of{$file} // '') ne 'long' || $needs{$file} eq 'only';
	open my $source, '<', $file or die "$file: $!\n";
	my $may_skip = grep { /\b(skip_all|built_release)\b|^\s*SKIP:/ } <$source>;
	close $source;
	return $needs{$file} || !$may_skip;
}

my @files = glob 'test/t/*/*.pl';
if ($tier eq 'share')
{
	my ($count, $commit) = @words;
	die "the share is a number of files, not \"$count\"\n" if $count !~ /^\d+$/;
	@files = sort { md5_hex("$commit $a") cmp md5_hex("$commit $b") } grep { takes_turns($_) } @files;
	print "$_ $needs{$_}\n" for splice @files, 0, $count;
	exit;
}

my %chosen;
for my $word (@words)
{
	my @found = grep { index($_, $word) >= 0 } @files;
	@found or die "no TAP file has \"$word\" in its path\n";
	$chosen{$_} = 1 for @found;
}
@files = grep { @words ? $chosen{$_} : $tier eq 'long' || ($tier_of{$_} // 'short') eq 'short' } @files;
print "$_\n" for sort { ($position{$a} // 0) <=> ($position{$b} // 0) || $a cmp $b } @files;
