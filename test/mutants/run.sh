#!/usr/bin/env bash
# test/mutants/run.sh [NAME...]: make each deliberate mistake of mutants.pl in a copy of the source,
# and run the one test that has to notice it.  That test must pass without the mistake.
#
#   KINDS="unit sim"  picks mutants by their test: unit, sim, model, isolation, tap
#
# "make test-long" leaves a mutant out if its definition, its file and its test are as in an earlier
# pass, or as in the last release, before which all are run.  ANEW=1 runs all.
#
# The copy and what is compiled of it are kept in build/mutants, the outputs in tmp_check_mutants.
set -euo pipefail
. "$(dirname "$0")/../../tools/lib.sh"
. "$(dirname "$0")/../passed.sh"

tool() { perl "$CVG_ROOT/test/mutants/mutants.pl" "$@"; }

mutants=$(tool list "$@")
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
tree=$CVG_ROOT/build/mutants
logs=$CVG_ROOT/tmp_check_mutants
# A simulator's mutant has a range of this many seeds, from the one that mutants.pl names.
seeds=10000
optimize=-O0

# failure STATUS: a test that has run out of time has noticed nothing
failure()
{
	[ "$1" = 124 ] || return 1
	say "it has timed out"
	return 2
}

# compile FOLDER PROGRAM: in test/unit or test/sim
compile()
{
	MAKEFLAGS='' make -s -C "$tree/test/$1" -j "$(nproc)" PG_CONFIG="$pc" B="build$optimize" \
		OPT=$optimize SAN=$optimize "build$optimize/$2"
}

# on_servers LEVEL [VARIABLE=VALUE...]
on_servers()
{
	local said rc

	said=$(env -u CVG_RESUME -u SETUP -u STATE -u SEED MAKEFLAGS= TIER=short BUILD=quick "${@:2}" \
		timeout 900 bash "$tree/test/run.sh" "$1" 2>&1) && return 0
	rc=$?
	say "$said"
	[[ $said = *"=== $1"* ]] || return 2
	failure $rc
}

# run_test KIND WORD...: returns 0 if the test passes, 1 if it fails, 2 if it cannot be run
run_test()
{
	case $1 in
		unit)
			compile unit "$2" || return 2
			CASES=200 SEED=1 timeout 600 "$tree/test/unit/build$optimize/$2" || failure $?
			;;
		sim | model)
			compile sim "$2" || return 2
			simulate "${@:2}" || failure $?
			;;
		isolation) on_servers isolation "MAKEFLAGS=ISOLATION=${2%.spec}" "${@:3}" ;;
		tap)
			on_servers tap "TESTS=/$2.pl" FAIL_FAST=1 \
				"PG_TEST_TIMEOUT_DEFAULT=${PG_TEST_TIMEOUT_DEFAULT:-60}" "${@:3}"
			;;
	esac
}

# simulate PROGRAM OPTION...: one history, or those of -n up to the first that fails
simulate()
{
	local brief=()

	[ "$1" != sim ] || brief=(-q 2)
	timeout 3600 "$tree/test/sim/build$optimize/$1" -n 1 "${brief[@]}" "${@:2}"
}

# The line of an output that says what went wrong first.
reason()
{
	{ grep -aE -m 1 'Failed test|: failed: |^not ok|^seed |in vain|FAILED|ERROR' "$1" || tail -n 1 "$1"; } |
		tr -s ' \t' ' ' | cut -c1-140
}

# passes KIND TEST: without a mistake.  Each test is run so only once.
passes()
{
	! grep -qxF "$2" "$logs/passed" || return 0
	# shellcheck disable=SC2086
	run_test "$1" $2 && say "$2" >>"$logs/passed"
}

# mutated NAME KIND WORD...: run_test with the mistake, about which the compiler may complain
mutated()
{
	local rc=0

	if [ "$2" = model ]; then
		run_test "${@:2}" -M 1
		return
	fi
	tool apply "$1" "$tree" || return 2
	COPT=-w run_test "${@:2}" || rc=$?
	tool revert "$1" "$tree"
	return $rc
}

# judge NAME KIND TEST: says what came of it, and returns whether the mutant was noticed
judge()
{
	local name=$1 kind=$2 test=$3 out=$logs/$1.out rc=0 seed

	# shellcheck disable=SC2086
	mutated "$name" "$kind" $test >"$out" 2>&1 || rc=$?

	# Optimizing pays only if the first seed does not notice.
	if [[ $rc = 0 && $test = *' -s '* ]]; then
		# shellcheck disable=SC2086
		optimize=-O2 mutated "$name" "$kind" $test -n $seeds >"$out" 2>&1 || rc=$?
		if seed=$(grep -a -m 1 -oP '^seed \K\d+' "$out"); then
			test=$(sed -E "s/ -s [0-9]+/ -s $seed/" <<<"$test")
		fi
	fi
	[ $rc != 0 ] || { say "not noticed by $test"; return 1; }
	[ $rc = 1 ] || { say "cannot be tried: $(reason "$out")"; return 1; }
	if ! passes "$kind" "$test" >"$logs/$name.without.out" 2>&1; then
		say "$test fails without it, too: $(reason "$logs/$name.without.out")"
		return 1
	fi
	say "$test: $(reason "$out")"
}

# The fingerprints that the mutants had in the last release, if those may be left out.
released_fingerprints()
{
	local commit=${CVG_RELEASES[$(cvg_releases | tail -n 1)]} dir

	[ -n "${CVG_RESUME:-}" ] && [ -z "${ANEW:-}" ] && cvg_has_commit "$commit" || return 0
	dir=$(mktemp -d)
	cvg_git archive "$commit" src test | tar -x -C "$dir" && tool fingerprints "$dir"
	rm -rf "$dir"
}

run_all()
{
	local passed=0 failed=0 earlier=0 unchanged=0 name kind test said fingerprints released fingerprint

	mkdir -p "$logs"
	: >"$logs/passed"
	resume_begin "$pc"
	cvg_copy_tree "$tree"
	fingerprints=$(tool fingerprints "$tree") && released=$(released_fingerprints) || return 1
	while read -r name kind test; do
		[[ " ${KINDS:-$kind} " = *" $kind "* ]] || continue
		fingerprint=$(grep "^$name " <<<"$fingerprints")
		if [ "$kind" = none ]; then
			say "# skipped in part: no test is known to notice $name"
		elif [[ $released = *"$fingerprint"* ]]; then
			unchanged=$((unchanged + 1))
		elif passed_earlier "mutant $fingerprint"; then
			earlier=$((earlier + 1))
		elif said=$(judge "$name" "$kind" "$test" </dev/null); then
			say "ok - $name: $said"
			record_pass "mutant $fingerprint"
			passed=$((passed + 1))
		else
			say "not ok - $name: $said"
			failed=$((failed + 1))
		fi
	done <<<"$mutants"
	[ $((passed + failed + earlier + unchanged)) -gt 0 ] || die "none of these mutants has such a test"
	[ $unchanged = 0 ] || say "# left out: $unchanged mutants are as in the last release (ANEW=1 runs them)"
	say "$passed passed, $failed failed"
	[ $failed = 0 ]
}

cvg_locked "$tree" run_all
