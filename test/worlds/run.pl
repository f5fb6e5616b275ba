# Worlds: an application and its life, made from a seed, on nodes and on a plain
# PostgreSQL server.  Started by "make worlds"; the last line is "N passed, N failed".
#	--seed N     the first world (1)
#	--worlds N   how many; or --seconds N
#	--seeds LIST or just these
#	--ways LIST  of: in turn, side by side, rivals, crossing; and for every fourth world, or for
#	             all if no other way is listed: one writer, pairs
#	--known LIST kinds of failures to pass over
#	--reduce N   seconds for making a failure smaller (120)
#	--out DIR    where the scripts of failures are written
#	--patience N seconds to wait for nodes that are not in sync (60)
use strict;
use warnings;
use Getopt::Long;
use Test::More;
use Time::HiRes qw(time);
use Worlds::Application;
use Worlds::Judge;
use Worlds::Servers;
use Worlds::Shop;
use Worlds::Smaller;

my %opt = (
	seed => 1,
	worlds => 1e9,
	seconds => 1e9,
	ways => 'in turn,side by side,rivals,crossing,one writer,pairs',
	reduce => 120,
	known => '',
	out => '');
GetOptions(
	\%opt, 'seed=i', 'worlds=i', 'seconds=i', 'ways=s', 'known=s',
	'seeds=s', 'patience=i', 'reduce=i', 'out=s') or die;
-d $opt{out} or mkdir $opt{out} or die "$opt{out}: $!\n" if $opt{out};
my (@ways, @ways_of_shop);

for my $way (split /\s*,\s*/, $opt{ways})
{
	push @{ (grep { $_ eq $way } @Worlds::Shop::WAYS) ? \@ways_of_shop : \@ways }, $way;
}
my $judge = Worlds::Judge->new(Worlds::Servers->new($opt{patience}));
my $until = time + $opt{seconds};
my ($n, %kinds) = (0);
my @seeds = split /,/, $opt{seeds} // '';

while ($n < (@seeds || $opt{worlds}) && time < $until)
{
	my $seed = $seeds[$n] // $opt{seed} + $n;
	$n++;
	my $world =
	  @ways_of_shop && (!@ways || $seed % 4 == 0)
	  ? Worlds::Shop->new($seed)->world(@ways_of_shop)
	  : Worlds::Application->new($seed)->world(@ways);
	my $failure = $judge->run(Worlds::Smaller::without($world, {}));
	my $is_known = $failure && $opt{known} && $failure->{kind} =~ /$opt{known}/;
	next if ok(!$failure || $is_known, "world $seed");
	$kinds{ $failure->{kind} }++;
	diag "world $seed: $failure->{kind}: " . substr $failure->{text}, 0, 1000;
	# a long run spends its time on the first two failures of each kind
	my $seconds = @seeds || $kinds{ $failure->{kind} } <= 2 ? $opt{reduce} : 0;
	my ($small, $rest) = Worlds::Smaller::reduce($judge, $world, $failure, $seconds);
	my $script = Worlds::Smaller::script($small, $rest);
	diag "world $seed: ", Worlds::Smaller::size($small), ' of ', Worlds::Smaller::size($world),
	  " statements are left\n$script"
	  if $seconds;
	next if !$opt{out};
	unlink "$opt{out}/world-$seed.pl";
	PostgreSQL::Test::Utils::append_to_file("$opt{out}/world-$seed.pl", $script);
}
my $failed = 0;
$failed += $_ for values %kinds;
diag "$_: $kinds{$_}" for sort keys %kinds;
diag join ', ', map { "$_: $judge->{count}{$_}" } sort keys %{ $judge->{count} };
done_testing();
print { Test::More->builder->output } $n - $failed, " passed, $failed failed\n";
