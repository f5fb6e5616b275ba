#!/usr/bin/perl
# Years: the life of a group on real servers, with an application and an operator.  Started by
# "make years"; the last line is "N passed, N failed".
#	--work DIR, --bin DIR   where servers run, and their programs
#	--seed N        the seed of what a script leaves to chance (1)
#	--steps N       the length of a history that is made from a seed (14)
#	--reduce N      seconds for making a failure smaller (600)
#	--patience N    seconds to wait for the nodes in the end (120)
#	HISTORY...      each a seed, or a script with one step a line
# A history that fails leaves its script and its servers' logs in DIR/found.  One that passes is
# named at once, for test/passed.sh.  A kept script, which is one of scripts/, must carry out all
# its steps.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin, "$FindBin::Bin/../torture/lib", "$FindBin::Bin/../worlds";
use Cwd qw(abs_path);
use File::Basename qw(basename dirname);
use File::Path qw(make_path remove_tree);
use Getopt::Long;
use List::Util qw(any head);
use POSIX qw(strftime);
use Worlds::Smaller;
use Years::Application;
use Years::Judge;
use Years::Operator;
use Years::Plan;
use Years::Site;

my %opt = (seed => 1, steps => 14, reduce => 600, patience => 120);
GetOptions(\%opt, qw(work=s bin=s seed=i steps=i reduce=i patience=i)) or exit 2;
my $servers = "$opt{work}/years";
my ($passed, $failed, %done) = (0, 0);
$| = 1;

# Runs a history.  With $kept, a step that does not fit is tried until it does, so that a slow
# machine decides nothing, and it is wrong if it never does.
# Returns { wrong => what the judge says, told => the steps with their outcomes, done => those
# carried out, commits }.
sub live
{
	my ($kept, $seed, @steps) = @_;
	srand $seed;
	remove_tree($servers);
	make_path($servers, "$opt{work}/templates");
	my $site = Years::Site->new(
		work => $servers,
		templates => "$opt{work}/templates",
		bin => $opt{bin},
		proxy => "$FindBin::Bin/../perl/proxy.pl",
		application => Years::Application->new);
	my $operator = Years::Operator->new($site, $opt{patience});
	my (@told, @done, @passed_over, @wrong);

	# a server that is frozen would not notice that it is told to stop
	local @SIG{qw(HUP INT TERM)} = (sub { $site->finish; exit 130 }) x 3;
	eval {
		$operator->found_group(@steps && $steps[0] eq 'settings');
		for my $step (@steps)
		{
			push @told, sprintf '%-36s # %s', $step, strftime('%T', localtime);
			my $why = $operator->step($step);
			$site->wait_for($opt{patience}, sub { !($why = $operator->step($step)) })
			  if $why && $kept;
			$told[-1] .= " $why" if $why;
			$why ? push @passed_over, "\"$step\" was passed over: $why" : push @done, $step;
		}
		$operator->step('mend');
		@wrong = Years::Judge->new($site, $opt{patience})->verdict($operator->{version});
		1;
	} or @wrong = [ 'unfinished', split /\n/, $@ ];
	push @wrong, [ 'steps', @passed_over ] if $kept && @passed_over;
	eval { $site->stop($_, 'immediate'); 1 }
	  or push @wrong, [ 'unfinished', split /\n/, $@ ]
	  for $site->nodes;
	$site->finish;
	return {
		wrong => \@wrong,
		told => \@told,
		done => \@done,
		commits => scalar grep { $_->{status} eq 'ok' } $site->{application}->ledger
	};
}

sub script
{
	my ($history) = @_;
	my @findings = map {
		my ($check, @lines) = @$_;
		map { "# $check: " . substr s/\s+/ /gr, 0, 600 } head 10, @lines
	} @{ $history->{wrong} };
	return join '', map { "$_\n" } @findings, @{ $history->{told} };
}

sub keep
{
	my ($name, $history) = @_;
	remove_tree(my $dir = "$opt{work}/found/$name");
	make_path($dir);
	rename $_, "$dir/" . basename($_) for glob "$servers/*.log";
	open my $file, '>', "$dir/script" or die "$dir/script: $!\n";
	print $file script($history);
	close $file or die "$dir/script: $!\n";
	return $history;
}

# Leave out steps as long as the same check fails.
sub reduce
{
	my ($name, $history, $seed, @steps) = @_;
	my ($check, $until, %without) = ($history->{wrong}[0][0], time + $opt{reduce});
	return $history if $check eq 'steps';
	my $try = sub {
		return 0 if time >= $until;
		my %now = (%without, map { $_ => 1 } @_);
		my $smaller = live(0, $seed, @steps[ grep { !$now{$_} } 0 .. $#steps ]);
		return 0 if !any { $_->[0] eq $check } @{ $smaller->{wrong} };
		%without = %now;
		return $history = keep($name, $smaller);
	};
	Worlds::Smaller::leave_out($try, 0 .. $#steps);
	return $history;
}

# Runs a history, reports on it, and returns whether it has passed.
sub test
{
	my ($name, $kept, $seed, @steps) = @_;
	my $began = time;
	my $history = live($kept, $seed, @steps);
	my @checks = map { $_->[0] } @{ $history->{wrong} };
	$done{ (split)[0] }++ for @{ $history->{done} };
	@checks ? $failed++ : $passed++;
	printf "%s - %s: %d of %d steps, %d commits, %d s%s\n", @checks ? 'not ok' : 'ok', $name,
	  scalar @{ $history->{done} },
	  scalar @steps, $history->{commits}, time - $began, @checks ? "; wrong: @checks" : '';
	print script(reduce($name, keep($name, $history), $seed, @steps)) =~ s/^/    /gmr if @checks;
	return !@checks;
}

sub test_script
{
	my ($path) = @_;
	open my $file, '<', $path or die "$path: $!\n";
	my @steps = grep { length } map { join ' ', split ' ', s/#.*//r } <$file>;
	close $file;
	return test(basename($path), dirname(abs_path($path)) eq "$FindBin::RealBin/scripts",
		$opt{seed}, @steps);
}

for my $history (@ARGV)
{
	my $good =
	  $history =~ /^\d+$/
	  ? test("seed-$history", 0, $history, Years::Plan::steps($history, $opt{steps}))
	  : test_script($history);
	print "# passed: years $history\n" if $good;
}
print '# steps carried out: ', join(', ', map { "$_ $done{$_}" } sort keys %done), "\n";
print "$passed passed, $failed failed\n";
exit($failed ? 1 : 0);
