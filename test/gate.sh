#!/usr/bin/env bash
# test/gate.sh: what a release must pass as a whole.   make test-release [PARTS="short package"]
#
# Its seeds are fixed, and it uses no pass of an earlier run.  The search for new faults is left to
# "make test-long".
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$(dirname "$0")/parts.sh"

# An option that is left in the environment must not narrow the gate.
. "$(dirname "$0")/passed.sh"
unset "${CVG_TEST_OPTIONS[@]}" CVG_RESUME HISTORIES SERVER TESTS

all='short assertions long released package'
read -ra parts <<<"$(tr 'A-Z,\n' 'a-z  ' <<<"${PARTS:-$all}")"
[ -z "${LEVELS:-}" ] || die "the gate has no LEVELS; PARTS chooses among: $all"
for part in "${parts[@]:-}"; do
	[[ " $all " = *" $part "* ]] || die "the gate has no part \"$part\"; it has: $all"
done

commit=$(cvg_git describe --always --dirty)
"$CVG_ROOT/tools/setup.sh" --test
PG_CONFIG=$("$CVG_ROOT/tools/server.sh" 15)
newest=$("$CVG_ROOT/tools/server.sh" 18)
export PG_CONFIG CI=true

for part in "${parts[@]}"; do
	case $part in
		short) run_part short '' TIER=short BUILD=ship CONNECTIONS=new ;;
		assertions)
			run_part assertions 'regress isolation tap worlds' TIER=short SERVER=assertions WORLDS=3 \
				PG_CONFIG="$newest"
			;;
		long)
			run_part long 'tap years' TIER=long HISTORIES=kept \
				TESTS="$(sed -n 's,^gate \(.*\),/\1.pl,p' "$CVG_ROOT/test/tiers")"
			;;
		released)
			run_part released 'released judges' TIER=long \
				CVG_GATE_RUNS_LONG="$(grep -ow long <<<"${parts[*]}")"
			;;
		package) run_part package package TIER=long ;;
	esac
done
say "# tested: $commit, on $(cvg_version "$PG_CONFIG") and $(cvg_version "$newest")"
for part in $all; do
	[[ " ${parts[*]} " = *" $part "* ]] || say "# left out: $part"
done
sum_parts
