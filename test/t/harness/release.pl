# "make release" on a copy of the tree.  It fails here, and not on the day of a release, if a file
# no longer has the version where tools/release.sh looks for it.
use strict;
use warnings;
use File::Temp;
use Files qw(slurp spew);
use Test::More;

my $tree = File::Temp->newdir;

# Runs commands in the copy, and returns what they say.
sub run
{
	my ($commands) = @_;
	return `exec 2>&1; unset MAKEFLAGS MAKELEVEL; cd '$tree' && $commands` =~ s/\n\z//r;
}

my $files = '.gitignore *.md *.json *.control Makefile make sql src test tools';
run("cd '$ENV{TESTDIR}' && cp -r $files '$tree'");
spew("$tree/test/gate.sh", 'exit ${CVG_GATE:-0}');

# The real one builds the release, and runs its direct upgrade.
spew("$tree/tools/dump_release.sh", '[ -z "$CVG_NO_DUMP" ] && echo "$1" >"test/dumps/$1.sql"');
run('git init -q; git config user.name test; git config user.email test@localhost');
run('git add -A; git commit -qm begin');
my ($version) = slurp("$tree/pg_converge.control") =~ /^default_version = '(.*)'/m;

like(run('make release NEXT=v99'), qr/name the version/, 'what is no version is refused');
like(run("make release NEXT=$version"), qr/does not come after/, 'the same version is refused');
like(run('make release NEXT=99.0.1'), qr/no patch release/,
	'a patch of another release is refused');
like(run('make release NEXT=99.0.0 CVG_NO_DUMP=1'), qr/not make the dump/, 'the dump must be made');
like(run('make release NEXT=99.0.0 CVG_GATE=1'), qr/not passed its gate/, 'the gate must pass');
spew("$tree/README.md", 'no version');
like(run('make release NEXT=99.0.0'), qr/not committed/, 'uncommitted changes are refused');
like(
	run('git commit -qam other; make release NEXT=99.0.0'),
	qr/README.md lacks/,
	'a file without the version is named');
is(run('git tag; git status -s; git log -1 --format=%s'), 'other', 'a failure changes nothing');
run('git reset -q --hard HEAD^');

sub floor
{
	return join '.',
	  slurp("$tree/src/node/catalog/capabilities.h") =~
	  /CVG_FLOOR\s+CVG_RELEASE\((\d+), (\d+), (\d+)\)/;
}

# The releases that some TAP files begin with, in their order.
sub releases_in
{
	my ($files) = @_;
	return join ' ',
	  sort { version->parse($a) <=> version->parse($b) }
	  run("cat $files") =~ /built_release\('([\d.]+)'/g;
}

# Two patch releases, a release after a patch release, and one after an ordinary release.
my ($series, $patch) = $version =~ /(.*)\.(.*)/;
my $direct = releases_in('test/t/upgrade/direct_*');
my ($older, $floor) = split ' ', releases_in('test/t/upgrade/through_floor.pl');
is(floor(), $floor, 'the way through the floor is tested for the floor');
for my $next ((map { "$series." . ($patch + $_) } 1, 2), qw(99.0.0 99.10.0))
{
	($older, $floor) = ($floor, $version =~ s/\d+$/0/r) if $next =~ /\.0$/;
	$direct .= " $version";
	my $script = run("make -s pg_converge--$version.sql; sha1sum <pg_converge--$version.sql");
	like(run("make release NEXT=$next"), qr/^\Q$version\E is tagged/, "$version is released");
	like(
		run("git show v$version:CHANGELOG.md | grep -m 1 '^## '"),
		qr/^## \Q$version\E \([\d-]{10}\)$/,
		"$version has its date");
	is(run("sha1sum <sql/released/pg_converge--$version.sql"),
		$script, "the script of $version is frozen");
	is(run('ls sql/released | grep -v -- --.*--'),
		"pg_converge--$version.sql", "only the install script of $version is left");
	is(run("grep -lF $version META.json pg_converge.control src/upgrade/scripts/*.sql"),
		'', "$next replaces $version");
	is(run("make -s pg_converge--$version--$next.sql && echo made"),
		'made', "the update to $next can be made");
	is(run("bash -c '. tools/lib.sh; git describe \${CVG_RELEASES[$version]}'"),
		"v$version", "the tests know the commit of $version");
	is(floor(), $floor, "the floor of $next is $floor");
	is( releases_in(q{$(perl test/choose.pl gate | grep upgrade/from_)}),
		$direct =~ s/.*(?=\b\Q$floor\E\b)//r,
		"the gate of $next updates each release since the floor node by node");
	is( releases_in('test/t/upgrade/from_*'),
		$direct =~ s/.*(?=\b\Q$floor\E\b)//r,
		"no test of $next updates an earlier one node by node");
	is( run(q{sed -n 's,^do "$ENV{TESTDIR}/\(.*\)" or.*,\1,p' test/t/upgrade/from_* |
			xargs -r grep -L done_testing}
		),
		'',
		'the short ones of those tests run the one with the code');
	is(releases_in(q{$(perl test/choose.pl long | grep upgrade/direct_)}),
		$direct, "each release before $next has a test of its direct upgrade");
	is( releases_in('test/t/upgrade/through_floor.pl'),
		"$older $floor",
		"the way to $next is tested through its floor");
	is(run("git show HEAD:test/dumps/$version.sql"), $version, "the dump of $version is committed");
	is(run('cat test/released/*.txt test/released/*.patch 2>/dev/null | grep -v "^#"'),
		'', "the tests of $version have no exceptions yet");
	$version = $next;
}

done_testing();
