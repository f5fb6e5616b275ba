#!/usr/bin/env bash
# test/budget.sh MINUTES: as much of the long tier as fits.   make test-long MINUTES=60
#
# What has not run for longest comes first (test/passed.sh keeps those times), and searches take new
# seeds.  A test that the end of the time cuts short counts as run, or it would block all others.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$(dirname "$0")/parts.sh"
. "$(dirname "$0")/passed.sh"
cd "$CVG_ROOT"

[[ $1 =~ ^[1-9][0-9]*$ ]] || die "MINUTES is a whole number above 0, not \"$1\""
tools/setup.sh --test
end=$((SECONDS + $1 * 60)) seed=${SEED:-$(($(date +%s) / 60 % 100000 * 1000))}

# shellcheck disable=SC2086
all=$(set -f; perl test/choose.pl long ${TESTS:-})
[ -n "${TESTS:-}" ] || all+=" ${CVG_LONG_LEVELS/ tap / } new-years new-histories"
unset MINUTES SEED TESTS

# Prints the levels and TAP files in their order.  Those that have never run are shuffled, but the
# large levels come last among them, since one of these can take the whole time.
oldest_first()
{
	local test never

	for test in $all; do
		[[ $test =~ \.pl$|^(new-.*|unit|fuzz|worlds|torture)$ ]] && never=0 || never=1
		say "$(stat -c %Y "$(last_run_of "$test")" 2>/dev/null || say $never) $RANDOM $test"
	done | sort -k1,1n -k2,2n | cut -d' ' -f3
}

# has_ended TEST: whether it is a TAP file for which the last part has a result.
has_ended()
{
	[[ $1 = *.pl && $part_said =~ "$1"\ \.+\ (ok|skipped)|(not\ ok\ -|earlier\ run:)\ "$1" ]]
}

mapfile -t queue < <(oldest_first)
cut_short=() batches=0
while ((${#queue[@]} > 0 && SECONDS < end)); do
	# TAP files wait much of the time, so several run together
	n=1 name=${queue[0]} levels=${queue[0]} options=()
	while [[ $n -lt $((10 * $(nproc))) && $name = *.pl && ${queue[n]:-} = *.pl ]]; do n=$((n + 1)); done
	tests=("${queue[@]:0:n}") queue=("${queue[@]:n}")
	case $name in
		*.pl) name=tap-$seed-$((++batches)) levels=tap options=(TESTS="${tests[*]}" SEED="$seed") ;;
		new-years) levels=years options=(HISTORIES=2 SEED="$seed") ;;
		new-histories) levels=sim options=(SEEDS=1000 SEED="$seed") ;;
		unit | fuzz | judges | worlds | torture) options=(SEED="$seed") ;;
	esac
	[ "$levels" = tap ] || note_run "$name"
	note_run budget
	run_part "$name" "$levels" TIER=long CVG_RESUME=1 "${options[@]}" \
		bash test/timeout.sh $((end > SECONDS ? end - SECONDS : 1)) && continue
	for test in "${tests[@]}"; do
		if has_ended "$test"; then
			continue
		elif [[ $test != *.pl || $(last_run_of "$test") -nt $(last_run_of budget) ]]; then
			cut_short+=("$test")
		else
			queue+=("$test")
		fi
	done
done
say "# the searches had SEED=$seed"
[ ${#cut_short[@]} = 0 ] || say "# cut short: ${cut_short[*]#test/t/}"
[ ${#queue[@]} = 0 ] || say "# left out (${#queue[@]}): ${queue[*]#test/t/}"
sum_parts
