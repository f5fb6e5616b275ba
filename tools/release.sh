#!/usr/bin/env bash
# tools/release.sh NEXT: release the version of the control file, and begin the version NEXT.
#   make release NEXT=1.1.0
#
# It runs the gate, makes two commits, and pushes nothing.
# The first gives the release its date, and gets a tag.
# The second freezes the release's SQL scripts, sets the next version everywhere, moves the floor
# unless NEXT is a patch release, and adds the release's upgrade tests and dump.  Both are made in a
# temporary worktree, so a failure leaves the tree as it was.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

next=${1:-}
version=$(sed -n "s/^default_version = '\(.*\)'/\1/p" "$CVG_ROOT/pg_converge.control")
last=$(cvg_releases | tail -n 1)
floor_file=src/node/catalog/capabilities.h
floor=$(sed -n 's/^#define CVG_FLOOR\sCVG_RELEASE(\(.*\), \(.*\), \(.*\))$/\1.\2.\3/p' "$CVG_ROOT/$floor_file")
number='(0|[1-9][0-9]{0,2})'

[[ $next =~ ^$number\.$number\.$number$ ]] ||
	die "name the version that follows $version: make release NEXT=major.minor.patch"
printf '%s\n' "$version" "$next" | sort -CVu || die "$next does not come after $version"
[[ $next = *.0 || $next = "${version%.*}".* ]] || die "$next is no patch release of ${version%.*}"
[ -n "$floor" ] || die "$floor_file lacks CVG_FLOOR"
tested=$(cvg_git rev-parse HEAD)
changes=$(cvg_git status --porcelain)
[ -z "$changes" ] || die "the tree has changes that are not committed"
[ -z "$(cvg_git tag -l "v$version")" ] || die "the tag v$version exists already"

# replace OLD NEW FILE...: replace a text wherever it stands in these files.  Each must have it.
replace()
{
	local file

	for file in "${@:3}"; do
		grep -qF -- "$1" "$file" || die "$file lacks \"$1\""
		OLD=$1 NEW=$2 perl -pi -e 's/\Q$ENV{OLD}/$ENV{NEW}/g' "$file"
	done
}

freeze_scripts()
{
	local scripts=("pg_converge--$version.sql" "pg_converge--$last--$version.sql")

	MAKEFLAGS='' make --no-print-directory -s "${scripts[@]}"
	mv "${scripts[@]}" sql/released/
	rm "sql/released/pg_converge--$last.sql"
	replace "LAST_RELEASE = $last" "LAST_RELEASE = $version" Makefile
	replace "=${CVG_RELEASES[$last]})" "=${CVG_RELEASES[$last]} [$version]=$(git rev-parse --short=8 HEAD))" tools/lib.sh

	# every update begins with the same check of the schema
	sed '/^DROP FUNCTION converge.check_schema/q' "src/upgrade/scripts/$version.sql" >"src/upgrade/scripts/$next.sql"
	rm "src/upgrade/scripts/$version.sql"
}

set_version()
{
	local rule=----------------------------------------------------------------

	replace "'$version'" "'$next'" pg_converge.control "src/upgrade/scripts/$next.sql"
	replace "  \"version\": \"$version\"" "  \"version\": \"$next\"" META.json
	replace "--$version.sql" "--$next.sql" META.json
	replace "version ${version%.*} " "version ${next%.*} " README.md
	replace "## $version (" "$(printf '%s\n\n' "## $next (unreleased)" '### Fixed' '### Upgrade notes' \
		'- Run `ALTER EXTENSION pg_converge UPDATE` on each node.' '### Added' "## $version (")" CHANGELOG.md
	[[ $next != *.0 ]] ||
		printf '\n/* %s\n *\t\tRelease %s\n * %s\n */\n' $rule "$next" $rule >>src/node/catalog/capability_list.h
}

# Each release has a test of its direct upgrade, and since the floor also one of its upgrade node by
# node.  Of the latter, the test of the latest release has the code, which the others run.
add_upgrade_tests()
{
	local dir=test/t/upgrade old new

	old=$(cvg_upgrade_test direct "$last") new=$(cvg_upgrade_test direct "$version")
	cp "$dir/$old.pl" "$dir/$new.pl"
	replace "$last" "$version" "$dir/$new.pl"
	say "long upgrade/$new" >>test/tiers

	old=$(cvg_upgrade_test from "$last") new=$(cvg_upgrade_test from "$version")
	mv "$dir/$old.pl" "$dir/$new.pl"
	replace "built_release('$last')" "built_release('$version')" "$dir/$new.pl"
	cat >"$dir/$old.pl" <<-PERL
		# $new.pl, beginning with release $last.
		use strict;
		use warnings;
		use Converge;

		our \$built = Converge::built_release('$last');
		do "\$ENV{TESTDIR}/$dir/$new.pl" or die \$@ || \$!;
	PERL
	sed -i "s/\b$old\.pl/$new.pl/" $dir/from_*.pl
	sed -i "/^gate upgrade\/$old\$/i gate upgrade/$new" test/tiers
	sed -i '/^#/!d' test/released/{differences,left_out}.txt
	rm -f test/released/*.patch
}

# The next release talks to this one and its patch releases, and no longer to those before.
move_floor()
{
	local new=${version%.*}.0 release test

	replace "CVG_FLOOR	CVG_RELEASE(${floor//./, })" "CVG_FLOOR	CVG_RELEASE(${new//./, })" $floor_file
	sed -i "/^my \$older = /s/'.*'/'$floor'/; /^my \$floor = /s/'.*'/'$new'/" test/t/upgrade/through_floor.pl
	for release in $(cvg_releases); do
		[ "$release" != "$new" ] || break
		test=upgrade/$(cvg_upgrade_test from "$release")
		rm -f "test/t/$test.pl"
		sed -i "\, $test\$,d" test/tiers
	done
}

PARTS='' bash "$CVG_ROOT/test/gate.sh" || die "$version has not passed its gate"
[ "$(cvg_git rev-parse HEAD)$(cvg_git status --porcelain)" = "$tested" ] || die "the tree has changed during the gate"

work=$(mktemp -d)
trap 'rm -rf "$work"; cvg_git worktree prune' EXIT
cvg_git worktree add -q --detach "$work"
cd "$work"

replace "## $version (unreleased)" "## $version ($(date -u +%F))" CHANGELOG.md
git commit -q -a -m "Release $version"
freeze_scripts
set_version
add_upgrade_tests
[[ $next != *.0 ]] || move_floor
bash tools/dump_release.sh "$version" || die "could not make the dump of $version"
git add -A
git commit -q -m "Freeze $version and begin $next"

cvg_git merge -q --ff-only "$(git rev-parse HEAD)"
cvg_git tag -a -m "pg_converge $version" "v$version" HEAD^
say "$version is tagged as v$version, and $next has begun.  To publish it: git push --follow-tags"
