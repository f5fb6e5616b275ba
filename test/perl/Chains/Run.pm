# Runs histories of Chains.pm as tests.  The environment overrides the arguments:
#
#   SEED=n        the first seed
#   SEEDS=n       how many seeds
#   EPISODES=n    the length of each history
#   SCRIPT=file   runs the steps that a failure has printed instead, of which you can leave some out
package Chains::Run;

use strict;
use warnings;
use Chains;
use Chains::Plan;
use PostgreSQL::Test::Utils qw(slurp_file);
use Test::More;

my %counts;

sub history_ok
{
	my ($name, @steps) = @_;
	my $chain = Chains->new($name);
	my @wrong = $chain->live(@steps);
	$counts{$_} += $chain->counts->{$_} for keys %{ $chain->counts };
	return ok(!@wrong, $name) || diag join "\n", @wrong, map { "$steps[$_ - 1] # $_" } 1 .. @steps;
}

# Takes seed, seeds, episodes, restores and labels, as Chains::Plan::steps() does.  "shows" names
# the counts of Chains.pm that these histories must raise.
sub histories_ok
{
	my (%opt) = @_;
	plan skip_all => 'needs the program zstd' if system('zstd --version >/dev/null 2>&1') != 0;
	return history_ok(
		'script',
		grep { /\S/ } map { s/^# +|#.*//gr } split /\n/,
		slurp_file($ENV{SCRIPT})) if $ENV{SCRIPT};
	my @chosen = grep { $ENV{ uc $_ } } qw(seed seeds episodes);
	$opt{$_} = $ENV{ uc $_ } for @chosen;
	history_ok("seed$_", Chains::Plan::steps($_, @opt{qw(episodes restores labels)}))
	  for $opt{seed} .. $opt{seed} + $opt{seeds} - 1;
	note "$counts{$_} $_" for sort keys %counts;
	ok($counts{$_}, "the histories have $_") for @chosen ? () : @{ $opt{shows} };
	return;
}

1;
