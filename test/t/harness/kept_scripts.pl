# test/years/run.pl fails a kept script if one of its steps is passed over.  It runs here without
# servers: the operator is a stand-in for whom "never" never fits, and "late" only at the second
# try.
use strict;
use warnings;
use File::Temp;
use Files qw(spew);
use IPC::Run ();
use Test::More;

my $dir = File::Temp->newdir;
my $source = "$ENV{TESTDIR}/test";

sub put
{
	my ($path, $text) = @_;
	return spew("$dir/$path", $text);
}

system('cp', "$source/years/run.pl", "$dir") == 0 or die;
my %stand_in = (
	Application => 'sub ledger { }',
	Judge => 'sub verdict { }',
	Plan => 'sub steps { qw(fits never) }',
	Operator => 'my $tries; sub found_group { } sub step { $_[1] eq "never" '
	  . '|| $_[1] eq "late" && !$tries++ ? "not at work" : "" }',
	Site => 'sub nodes { } sub finish { } sub wait_for { $_[2]->() }');
put("Years/$_.pm",
		"package Years::$_; "
	  . "sub new { bless { application => bless {}, 'Years::Application' } } $stand_in{$_} 1;")
  for keys %stand_in;

# Returns whether the history passes, and what is said of it.
sub years
{
	my ($history) = @_;
	my $passes =
	  IPC::Run::run([ $^X, "-I$source/worlds", "$dir/run.pl", '--work', "$dir", $history ],
		'>&', \my $said);
	return ($passes, $said);
}

put($_, "fits\nnever\nfits\n") for 'scripts/dead', 'found-script';
put('scripts/slow', "fits\nlate\n");

my ($passes, $said) = years("$dir/scripts/dead");
ok(!$passes, 'a kept script with a step that never fits fails');
like(
	$said,
	qr/^not ok - dead: 2 of 3 steps.*^ +# steps: "never" was passed over: not at work$/ms,
	'the failure names the step that never fits');
unlike($said, qr/^# passed: /m, 'a resumed run would not leave the failed script out');
like(
	(years("$dir/scripts/slow"))[1],
	qr/^ok - slow: 2 of 2 steps.*^# passed: years /ms,
	'a step that fits later is carried out');
like(
	(years("$dir/found-script"))[1],
	qr/^ok - found-script: 2 of 3 steps/,
	'another script may have steps that do not fit');
like(
	(years(7))[1],
	qr/^ok - seed-7: 1 of 2 steps.*^# passed: years 7$/ms,
	'a seed may have steps that do not fit');

done_testing();
