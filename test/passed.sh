# test/passed.sh: the record of what has passed, by which "make test-long" is resumed.
# shellcheck shell=bash
#
# Sourced after tools/lib.sh.  A pass is a file in build/passed/ that holds the number of its test
# cases.  The file's name is a hash of the test's name, the files that it depends on
# (test/inputs.pl), the servers and the options.  Nothing is recorded or left out unless CVG_RESUME
# is set, as "make test-long" does.

# The variables that change what a test does.  test/t/harness/resume.pl looks for any that are missing.
CVG_TEST_OPTIONS=(BIG_VALUE_MB BUILD CASES CLOCK COMMIT CONNECTIONS COPT EPISODES FAIL_FAST
	FAST_CAPTURE FAULTS FORGET FORMS ISOLATION LAG LAWS LOOPBACK MINUTES PAGES PAGILA
	PATIENCE PGOPTIONS PG_TEST_TIMEOUT_DEFAULT REGRESS DUMP REWRITE ROUNDS ROWS SCRIPT SEARCH SEED SEEDS
	SETUP SOAK STEPS TIER TOOLS TRACE TRANSACTIONS VERDICTS WAYS WORLDS)

# shellcheck disable=SC2034
CVG_LONG_LEVELS='unit sim fuzz regress isolation tap hand settings released judges worlds package torture assertions servers mutants'

# last_run_of TEST: the file whose time says when "make test-long" has last run a test.
last_run_of()
{
	say "$CVG_ROOT/build/last_run/${1//\//_}"
}

note_run()
{
	mkdir -p "$CVG_ROOT/build/last_run" && touch "$(last_run_of "$1")"
}

# note_long_run TEST: note a run, unless it has another size or setup, or is an earlier release's test.
note_long_run()
{
	[[ -z ${CVG_RESUME:-} || ${TIER:-long} != long || -n ${SETUP:-} ]] || note_run "$1"
}

# A hash of each file of the tree that git does not ignore, committed or not.
file_hashes()
(
	cd "$CVG_ROOT" || exit
	git -c safe.directory="$CVG_ROOT" ls-files -z --cached --others --exclude-standard | LC_ALL=C sort -zu |
		{ xargs -0 sha1sum 2>/dev/null || true; }
)

# inputs_of TEST HASHES: those lines of file_hashes that concern the test.  The name of a mutant
# includes its fingerprint instead.
inputs_of()
(
	[[ $1 != 'mutant '* ]] || exit 0
	cd "$CVG_ROOT" && perl test/inputs.pl "$1" <<<"$2" || say "$2"
)

# resume_begin PG_CONFIG: note the tree and the servers that this run tests.
resume_begin()
{
	local install

	[ -e "$CVG_ROOT/.git" ] || CVG_RESUME=''
	[ -n "${CVG_RESUME:-}" ] || return 0
	mkdir -p "$CVG_ROOT/build/passed"
	tested_tree=$(file_hashes)
	tested_servers=$(sha1sum <"$("$1" --bindir)/postgres"; for install in ${CVG_INSTALLS:-}; do sha1sum <"$install/bin/postgres"; done)
}

# record_of TEST: the file that records its pass.
record_of()
{
	local option hash

	read -r hash _ < <({
		printf '%s\n' "$1" "$tested_servers"
		inputs_of "$1" "$tested_tree"
		for option in "${CVG_TEST_OPTIONS[@]}"; do say "$option=${!option:-}"; done
	} | sha1sum)
	say "$CVG_ROOT/build/passed/$hash"
}

# passed_earlier TEST: whether it can be left out.  If so, its cases are printed for test/run.sh to
# count.  ANEW=1 forgets the pass instead.
passed_earlier()
{
	local record

	[ -n "${CVG_RESUME:-}" ] || return 1
	record=$(record_of "$1")
	[ -z "${ANEW:-}" ] || rm -f "$record"
	[ -s "$record" ] && say "# $(<"$record") passed in an earlier run: $1"
}

# record_pass TEST [CASES]: record it, unless one of its files has changed since the run began.
record_pass()
{
	[ -n "${CVG_RESUME:-}" ] || return 0
	note_long_run "${1%% *}"
	[ "$(inputs_of "$1" "$(file_hashes)")" = "$(inputs_of "$1" "$tested_tree")" ] || return 0
	say "${2:-1}" >"$(record_of "$1")"
}

# A filter for a program that runs many tests: each line "# passed: TEST" is recorded as it comes.
# A TAP file that fails counts as never run, so that a budget tries it again soon.
record_passes()
{
	local line

	while IFS= read -r line || [ -n "$line" ]; do
		case $line in
			'# passed: '*) record_pass "${line#'# passed: '}" ;;
			'# started: '*) note_long_run "${line#'# started: '}" ;;
			'not ok - '*.pl) rm -f "$(last_run_of "${line#'not ok - '}")" && say "$line" ;;
			*) say "$line" ;;
		esac
	done
}

# count_cases FILE: "PASSED FAILED SKIPPED EARLIER" of the output of a level.  EARLIER are among PASSED.
count_cases()
{
	awk '/^[0-9]+ passed, [0-9]+ failed$/ { p += $1; f += $3 }
		/^# skipped( in part)?: / { s++ }
		/^# [0-9]+ passed in an earlier run: / { e += $2 }
		END { print p + e, f + 0, s + 0, e + 0 }' "$1"
}

# as_one_test NAME COMMAND...: run a level that is resumed only as a whole, unless it has passed.
as_one_test()
{
	local out=$CVG_WORK/$BASHPID.whole passed failed skipped

	! passed_earlier "$1" || return 0
	"${@:2}" 2>&1 | tee "$out" || return 1
	read -r passed failed skipped _ < <(count_cases "$out")
	((passed == 0 || failed > 0 || skipped > 0)) || record_pass "$1" "$passed"
}
