#!/usr/bin/perl
# test/choose.pl TIER [WORD...]: the TAP files of a tier, or those of any tier that have one of the
# words in their path, in the order of test/tiers.  Run from the root of the tree.
# The tier "gate" has the short files too, and "long" has all.
use strict;
use warnings;

my ($tier, @words) = @ARGV;
my (%tier_of, %position);
open my $tiers, '<', 'test/tiers' or die "test/tiers: $!\n";
while (my $line = <$tiers>)
{
	next if $line =~ /^\s*(#|$)/;
	my ($its_tier, $name) = $line =~ /^(short|gate|long)\s+(\S+)\s*$/
	  or die "test/tiers:$.: expected short, gate or long, and a name\n";
	-e "test/t/$name.pl" or die "test/tiers:$.: there is no test/t/$name.pl\n";
	$tier_of{"test/t/$name.pl"} = $its_tier;
	$position{"test/t/$name.pl"} = $.;
}
close $tiers;

my @files = glob 'test/t/*/*.pl';
my %chosen;
for my $word (@words)
{
	my @found = grep { index($_, $word) >= 0 } @files;
	@found or die "no TAP file has \"$word\" in its path\n";
	$chosen{$_} = 1 for @found;
}
my %rank = (short => 0, gate => 1, long => 2);
exists $rank{$tier} or die "the tier is short, gate or long, not \"$tier\"\n";
@files = grep { @words ? $chosen{$_} : $rank{ $tier_of{$_} // 'short' } <= $rank{$tier} } @files;
print "$_\n" for sort { ($position{$a} // 0) <=> ($position{$b} // 0) || $a cmp $b } @files;
