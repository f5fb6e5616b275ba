# test/parts.sh: several runs of test/run.sh, called parts, with one summary.
# shellcheck shell=bash
#
# Sourced after tools/lib.sh.  The logs of a part that does not pass stay in tmp_check_servers/.

parts_summary='' parts_passed=0 parts_failed=0 parts_skipped=0 parts_earlier=0

# count_part OUTPUT STATUS: prints "PASSED FAILED SKIPPED EARLIER".  A part that was cut short has no
# summary of its own, so its TAP files are counted, and any sign of a failure or a skip counts as one.
count_part()
{
	if [ "$2" = 124 ]; then
		awk '/\.pl \.+ ok/ { p++ }
			/^not ok|^[0-9]+ passed, [1-9]|^# skipped|^seed [0-9]+:/ { f = 1 }
			END { print p + 0, f + 0, 0, 0 }' "$1"
	else
		awk '/^[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped/ { p = $1; f = $3; s = $5; e = $7 }
			END { print p + 0, f + 0, s + 0, e + 0 }' "$1"
	fi
}

# run_part NAME LEVELS [VARIABLE=VALUE...] [bash test/timeout.sh SECONDS]: returns 1 only if the time
# was too short.  What had failed by then still counts.  Sets part_said to its output.
run_part()
{
	local out rc=0 began=$SECONDS passed failed skipped earlier

	say "##### $1"
	out=$(mktemp)
	cvg_run_levels "$1" "$2" MAKEFLAGS= "${@:3}" </dev/null 2>&1 | tee -i "$out" || rc=$?
	read -r passed failed skipped earlier < <(count_part "$out" $rc)
	# shellcheck disable=SC2034
	part_said=$(tr -d '\0' <"$out")
	rm -f "$out"
	[ $rc != 130 ] || exit $rc
	((rc == 0 || rc == 124 || failed > 0)) || failed=1
	((failed > 0 || rc != 0)) || rm -rf "$CVG_ROOT/tmp_check_servers/$1"
	parts_passed=$((parts_passed + passed)) parts_failed=$((parts_failed + failed))
	parts_skipped=$((parts_skipped + skipped)) parts_earlier=$((parts_earlier + earlier))
	printf -v parts_summary '%s%-24s %5d passed %4d failed %4d skipped %5d s\n' "$parts_summary" \
		"$1" "$passed" "$failed" "$skipped" $((SECONDS - began))
	[ $rc != 124 ]
}

# Print the summary, and return whether nothing has failed.
sum_parts()
{
	printf '\n%s' "$parts_summary"
	((parts_earlier == 0)) || say "# $parts_earlier of the passes are from an earlier run"
	say "# $SECONDS s in all"
	say "$parts_passed passed, $parts_failed failed, $parts_skipped skipped"
	[ "$parts_failed" = 0 ]
}
