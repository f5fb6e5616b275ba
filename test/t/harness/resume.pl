# test/passed.sh and test/tap.pl on a small tree of their own: what is left out when a run is
# resumed, and what is never taken for a pass.
use strict;
use warnings;
use File::Find;
use File::Temp;
use Files qw(slurp spew);
use IPC::Run ();
use Test::More;

my $source = $ENV{TESTDIR};
my $tree = File::Temp->newdir;

sub put
{
	my ($path, $text) = @_;
	spew("$tree/$path", $text);
	chmod 0755, "$tree/$path";
	return;
}

# Runs commands in the small tree as test/run.sh would, and returns what they say.
sub run
{
	my ($commands, %env) = @_;
	local %ENV = (
		PATH => $ENV{PATH},
		CVG_RESUME => 1,
		CVG_WORK => "$tree/build",
		TESTLOGDIR => "$tree/build/log",
		%env);
	IPC::Run::run(
		[
			'bash',
			'-c',
			"cd '$tree'; . tools/lib.sh; . test/passed.sh; "
			  . "resume_begin build/bin/pg_config; $commands"
		],
		'>&',
		\my $said);
	return $said // '';
}

put($_, slurp("$source/$_"))
  for qw(tools/lib.sh test/passed.sh test/inputs.pl test/tap.pl test/perl/Crashes.pm);
put('.gitignore', "/build/\n");
put('build/bin/pg_config', "#!/bin/sh\necho '$tree/build/bin'\n");
put('build/bin/postgres', 'one server');
put('code', 'as it was');
system('git', 'init', '-q', "$tree") == 0 or die 'git init has failed';

# --- a level as a whole -------------------------------------------------------------------
my $level = q{as_one_test unit echo '7 passed, 0 failed'};
my ($ran, $left_out) = ("7 passed, 0 failed\n", "# 7 passed in an earlier run: unit\n");
is(run($level), $ran, 'a level runs');
is(run($level), $left_out, 'a level that has passed is left out the next time');
is(run("{ $level; echo '2 passed, 1 failed'; } >build/out; count_cases build/out"),
	"9 1 0 7\n", 'the cases of a level that is left out count as earlier ones');
is(run($level, CVG_RESUME => ''), $ran, 'other targets than test-long always run a level');
is(run($level, $_ => 2), $ran, "a level runs again with another $_") for qw(BUILD LAG SEED SETUP);
is(run($level, JOBS => 1),
	$left_out, 'a level does not run again for an option that changes nothing');

for my $change (
	[ 'code', 'an edited file' ],
	[ 'new', 'a new file' ],
	[ 'build/bin/postgres', 'another server' ])
{
	my ($path, $what) = @$change;
	my $before = -e "$tree/$path" && slurp("$tree/$path");
	put($path, 'changed');
	is(run($level), $ran, "a level runs again with $what");
	$before ? put($path, $before) : unlink "$tree/$path";
}
is(run($level), $left_out, 'the pass counts again when all is as it was');

is(run('as_one_test unit false', ANEW => 1) . run($level),
	$ran, 'ANEW runs a level, and its failure is not hidden by the older pass');
for my $case (
	[ 'a failure', q{echo '1 passed, 1 failed'} ],
	[ 'an exit code', q{echo '1 passed, 0 failed'; exit 1} ],
	[ 'a skip', q{echo '# skipped: this'; echo '1 passed, 0 failed'} ],
	[ 'an edit while it ran', q{echo edited >code; echo '1 passed, 0 failed'} ])
{
	my ($what, $commands) = @$case;
	run(qq{as_one_test sim sh -c "$commands"});
	put('code', 'as it was');
	is(run('passed_earlier sim'), '', "no pass is recorded after $what");
}

# --- what a pass depends on ---------------------------------------------------------------
my %text = (
	'test/t/a/plain.pl' => "# see docs/start/tour.md\nuse Nodes;",
	'test/t/a/reader.pl' => 'use Pages;',
	'test/t/a/again.pl' => 'do "test/t/a/plain.pl";',
	'test/perl/Pages.pm' => 'type("docs/start/tour.md");',
	'docs/start/tour.md' => "```\npsql -f examples/shop.sql\n```\n");
my @tests = (qw(sim lint), (map { "test/t/a/$_.pl" } qw(plain reader again)), 'years 1');
my $each = 'for test in ' . join(' ', map { "'$_'" } @tests) . '; do %s; done';
put($_, $text{$_}) for keys %text;
run(sprintf $each, 'record_pass "$test"');
for my $change (
	[ 'CHANGELOG.md', 'lint' ],
	[ 'test/tiers', 'lint' ],
	[ 'test/package.sh', 'lint' ],
	[ 'tools/demo.sh', 'lint' ],
	[ 'test/years/scripts/new', 'lint' ],
	[ 'test/years/run.pl', 'lint years 1' ],
	[ 'test/sim/sim.c', 'sim lint' ],
	[ 'docs/start/tour.md', 'lint reader' ],
	[ 'examples/shop.sql', 'lint reader' ],
	[ 'test/t/a/plain.pl', 'lint plain again' ],
	[ 'test/perl/Nodes.pm', 'lint plain again' ],
	[ 'src/init.c', 'sim lint plain reader again years 1' ])
{
	my ($path, $expected) = @$change;
	put($path, 'changed');
	my $void = run(sprintf $each, 'passed_earlier "$test" >/dev/null || basename "$test" .pl');
	is(join(' ', split ' ', $void), $expected, "a change of $path voids only: $expected");
	$text{$path} ? put($path, $text{$path}) : unlink "$tree/$path";
}

# Returns the mutants whose fingerprints differ between the source and its copy.
sub changed_mutants
{
	my @lists = map { [`$^X $source/test/mutants/mutants.pl fingerprints $_`] } $source,
	  "$tree/build";
	return join ' ', map { (split)[0] } grep { $_ ne shift @{ $lists[1] } } @{ $lists[0] };
}

system('cp', '-r', "$source/src", "$source/test", "$tree/build") == 0 or die 'cp has failed';
is(changed_mutants(), '', 'no mutant has changed in a copy of the tree');
for my $path (qw(src/core/members/shard_host.c test/unit/test_shard_host.c test/mutants/mutants.pl))
{
	put("build/$path", slurp("$source/$path") =~ s/(?<=keeps its ticket across)|\z/ /r);
	like(
		changed_mutants(),
		qr/^(?=.*host-survives-restart)(host-\S+ ?)+$/,
		"a change of $path concerns only its own mutants");
	put("build/$path", slurp("$source/$path"));
}

# --- TAP files ----------------------------------------------------------------------------
my %tap = (
	good => '1..1\nok 1',
	bad => '1..1\nnot ok 1',
	skips => '1..0 # SKIP there is no such program',
	in_part => '1..2\nok 1\nok 2 # skip there is no pooler',
	other => '1..2\nok 1\nok 2 # skip does not apply: not on this server',
	good_trap => '1..1\nok 1',
	segfault => '1..1\nok 1');
put("t/$_.pl", qq{print "$tap{$_}\\n";\n}) for keys %tap;
put('t/kills.pl', "kill 'KILL', getppid;\n");
put('build/log/good_a.log', "LOG:  server process (PID 7) was terminated by signal 9: Killed\n");
put('build/log/good_trap_a.log', qq{TRAP: failed Assert("false"), File: "a.c", Line: 1, PID: 7\n});
put('build/log/segfault_a.log',
	qq{LOG:  background worker "w" (PID 7) was terminated by signal 11: Segmentation fault\n});
my $files = join ' ', map { "t/$_.pl" } sort keys %tap;
my $recorded = "for file in $files; do passed_earlier \$file || true; done";

my $said = run("perl test/tap.pl -j 2 $files | record_passes");
like(
	$said,
	qr/^3 passed, 3 failed$/m,
	'a crash fails a file whose own checks pass, and a kill does not');
like($said, qr/^not ok - good_trap_a\.log: TRAP: /m, 'the log with the crash is named');
is(join('', sort $said =~ /^# (?:skipped|does not apply).*\n/mg),
	<<'SAID', 'skips are named with their reasons');
# does not apply: t/other.pl: not on this server
# skipped in part: t/in_part.pl: there is no pooler
# skipped: t/skips.pl: there is no such program
SAID
is(join(' ', run($recorded) =~ m{t/(\w+)}g),
	'good other', 'only files that have passed without a skip are recorded');

run('perl test/tap.pl t/other.pl t/kills.pl t/good.pl | record_passes', SEED => 3);
is(join(' ', run($recorded, SEED => 3) =~ m{t/(\w+)}g),
	'other', 'a run that is killed keeps what it had passed');

# --- a budget -----------------------------------------------------------------------------
put($_, slurp("$source/$_")) for qw(test/budget.sh test/parts.sh test/timeout.sh);
put('tools/setup.sh', "#!/bin/sh\n");
put('test/choose.pl', 'print "test/t/a/old.pl\n"');
put('test/run.sh', <<'SH');
echo "ran $1 $TESTS $SEED"
[ "$1" != fuzz ] || { printf '0 passed, 1 failed\n5 passed, 0 failed, 0 skipped\n'; exit 124; }
echo '1 passed, 0 failed, 0 skipped'
SH
run('bash test/budget.sh 10 || touch -d yesterday "$(last_run_of test/t/a/old.pl)"');
$said = run('bash test/budget.sh 10 || echo refused');
like($said, qr{\A.*\nran tap test/t/a/old\.pl }, 'what has not run for longest comes first');
like($said, qr/^ran worlds +(\d+)\n.* SEED=\1$/ms, 'a search gets a seed, which is printed');
like($said, qr/^# cut short: fuzz$/m, 'a test that the budget ends is named');
like($said, qr/^17 passed, 1 failed.*\nrefused/m, 'a failure before that end counts');

put('test/choose.pl', 'print map { "test/t/a/$_.pl\n" } qw(good bad slow late)');
put('test/run.sh', <<'SH');
. tools/lib.sh; . test/passed.sh; sleep 0.1
printf '# started: test/t/a/%s.pl\n' good bad slow | record_passes
printf 'test/t/a/good.pl .. ok\nnot ok - test/t/a/bad.pl\n' | record_passes
exit 124
SH
put('test/budget.sh', slurp("$source/test/budget.sh") =~ s/SECONDS < end/batches == 0/r);
like(
	run('TESTS=a bash test/budget.sh 10'),
	qr{^# cut short: a/slow\.pl\n# left out \(1\): a/late\.pl$}m,
	'only the TAP files without a result are named');
my $noted = q{echo '# started: marked.pl' | record_passes; ls build/last_run};
unlike(run("$_; $noted"), qr/marked/, "with $_, a file has not run for the budget")
  for qw(CVG_RESUME= TIER=short SETUP=hand);
like(run($noted), qr/marked/, 'in the long tier it has');

# --- the parts of the gate ----------------------------------------------------------------
put('test/gate.sh', slurp("$source/test/gate.sh"));
put('tools/server.sh', "#!/bin/sh\necho '$tree/build/bin/pg_config'\n");
put('test/run.sh', q{echo "ran $1"; echo '1 passed, 0 failed, 0 skipped'});
run('git -c user.name=test -c user.email=test@localhost commit -q --allow-empty -m tree');
like(
	run('bash test/gate.sh', PARTS => 'Released,package'),
	qr/^2 passed, 0 failed/m,
	'parts may have another case, and commas');
like(
	run("$_ bash test/gate.sh"),
	qr/\A.*the gate has no .*\n\z/,
	"$_ is refused before anything runs") for q{PARTS='short packages'}, q{PARTS=' '}, 'LEVELS=tap';

# Of three files of the gate, one has changed, and another uses a module that has.
put('test/released/repeated.sh', slurp("$source/test/released/repeated.sh"));
put('test/tiers', join '', map { "gate g/$_\n" } qw(same edited helped));
put("test/t/g/$_.pl", "use Common;\n") for qw(same edited);
put('test/t/g/helped.pl', "use Common;\nuse Helper;\n");
put("test/perl/$_.pm", "1;\n") for qw(Common Helper);
run('git add -A && git -c user.name=test -c user.email=test@localhost commit -q -m release');
put($_, "use Common;\n1;\n") for qw(test/t/g/edited.pl test/perl/Common.pm test/perl/Helper.pm);
is(run('bash test/released/repeated.sh HEAD'),
	"test/t/g/same.pl\n", 'only an unchanged test of the last release need not run twice');

# --- lists that must be complete ----------------------------------------------------------
# These say where things are, or are set by tests for the programs that they start.
my %known = map { $_ => 1 } split(' ', run('echo "${CVG_TEST_OPTIONS[@]}"')),
  qw(ASKED DATA_SOURCE_NAME DPKG_MAINTSCRIPT_PACKAGE IN_NAMESPACE JAVA_OPTS LC_ALL LD_PRELOAD
  NODE_PATH PATH PGAPPNAME PGCLIENTENCODING PGPASSFILE PG_CLUSTER_CONF_ROOT
  PYTHONDONTWRITEBYTECODE PYTHONPATH TESTDIR TESTLOGDIR);
my %read;
find(
	sub {
		$read{$_} = 1 for /\.(p[lm]|[ch])$/ ? slurp($_) =~ /(?:\$ENV\{|getenv\(")([A-Z_]+)/g : ();
	},
	"$source/test");
is(join(' ', grep { !$known{$_} && !/^CVG_/ } sort keys %read),
	'', 'all variables that tests read are in CVG_TEST_OPTIONS of test/passed.sh');

my $levels = run('printf %s "$CVG_LONG_LEVELS"');
my ($nightly) = slurp("$source/.github/workflows/test.yml") =~ /level: \[(.*)\]/;
is( $nightly =~ s/,//gr,
	"$levels containers",
	'the nightly workflow has each level of the long tier, and containers');

done_testing();
