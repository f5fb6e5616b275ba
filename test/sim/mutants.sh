#!/usr/bin/env bash
# test/sim/mutants.sh: mistakes in the code of src/core that the simulators run, each made in a
# copy of the source (test/mutants/mutants.pl).  Says how many histories it takes until a
# simulator notices; unit tests notice the rest.
# NAMES="one-pass ..." picks.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$here/../..
tool() { perl "$root/test/mutants/mutants.pl" "$@"; }
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
mkdir -p "$tree/test"
cp -rp "$root/src" "$tree/src"
cp -rp "$here" "$tree/test/sim"
cp -rp "$root/test/unit" "$tree/test/unit"
passed=0 failed=0

# build PROGRAM: a simulator, or a unit test
build()
{
	case $1 in
		test_*) make -s -C "$tree/test/unit" PG_CONFIG="$PG_CONFIG" "build/$1" ;;
		*) make -s -C "$tree/test/sim" PG_CONFIG="$PG_CONFIG" "build/$1" ;;
	esac
}

# first_failure -n SEEDS [-s FIRST] OPTIONS...: in steps, so that most of them are not run; of $program.
# FIRST is the last seed that is known to notice the mistake.
first_failure()
{
	local seeds=$2 first=1 s

	shift 2
	if [ "${1:-}" = -s ]; then
		first=$2
		shift 2
	fi
	for ((s = first; s < first + seeds; s += 4)); do
		case $program in
			sim) "$tree/test/sim/build/sim" -q 1 -v 1 -n 4 -s $s "$@" ;;
			*) "$tree/test/sim/build/$program" -n 4 -s $s ;;
		esac || return 1
	done
}

for name in ${NAMES:-$(tool list 'src/core/gossip/(receive|pass|flight|parts|links|membership|progress|quorum|difference|heard|token|newcomer|resync|copies|columns|tables|key_barrier|contention|id_shares)[.]c|fetch_ahead|wall_clock|pace.h|token.h|majority|row/arrival[.]c')}; do
	tool apply "$name" "$tree"
	program=$(tool simulator "$name")
	build "$program"
	by=
	# shellcheck disable=SC2046
	if ! out=$(first_failure $(tool sim "$name")); then
		by=$(sed -n 's/^\(seed [0-9]*\): /\1: /p' <<<"$out" | head -n 1)
		by=${by:-${out%%$'\n'*}}	# a fixed history has no seed
	fi
	if [ -z "$by" ] && [ "$program" = sim ]; then
		for test in test_receive test_pass test_links test_stream test_causality; do
			build $test
			CASES=2000 "$tree/test/unit/build/$test" >"$tree/out" 2>&1 || { by="$test"; break; }
		done
	fi
	if [ -n "$by" ]; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
	printf '%-24s %s\n' "$name" "${by:-NOT NOTICED}"
	tool revert "$name" "$tree"
done
echo "$passed passed, $failed failed"
[ $failed = 0 ]
