#!/usr/bin/env bash
# test/run.sh [LEVEL...]: the tests of a tier, or the levels named.
#
#   TIER=short  (make test)       lint unit sim regress isolation tap worlds years demo
#   TIER=long   (make test-long)  unit to worlds at full size on the build that ships, and hand
#                                 settings released judges fuzz package torture assertions (with
#                                 years) servers mutants
#   named only: linters (make lint), build, containers, and laws, the laws of every CRDT type and
#   every strategy on LAWS (a million) random states each, without sanitizers.
#
# Levels run side by side, in up to three lanes; see the end of this file.
# Each level prints "N passed, N failed", counting test cases; the last line of all is their sum.
# What failed or was skipped is named again at the end.  A failure leaves its logs and diffs in
# tmp_check/ of the tree, and so does an interruption; LOGS=dir keeps them there in any case.
# In the long tier whatever is skipped has failed; with CI set, so has what could not run at all.
# "make test-long" leaves out what has passed before (test/passed.sh), unless ANEW=1.
#
# SERVER=assertions or SERVER=17 runs the levels on that server of tools/server.sh.
# TESTS="join ddl/keys" picks the TAP files with these words in their path, of either tier.
# REWRITE=1 has manual/tour, manual/tutorial and manual/two_datacenters write real output into their pages.
# DUMP=1 has upgrade/direct_* write the dumps of their releases (tools/dump_release.sh).
# JOBS=n runs so many at a time, LAG=test or LAG=server has the test or the servers lag
# behind (test/perl/Pace.pm).
# MINUTES=n is how long torture lasts, or each target of fuzz; SEED=n what torture
# does; SOAK=1 draws its curves; LOOPBACK=1 does without network namespaces;
# WAYS="rivals" and WORLDS=n choose worlds, and COMMIT=id tries them on another commit.
# CROWD=n has torture run so many nodes, with a fan-out.
# FORGET=1 has deleted rows forgotten at once.  SETUP=hand has isolation tests, TAP files,
# worlds and torture run on nodes that are configured by hand, with row states in columns.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$(dirname "$0")/passed.sh"

export TIER=${TIER:-short}
case $TIER in
	short)
		levels=${*:-lint unit sim tap regress isolation worlds years demo}
		: "${BUILD:=quick}" "${ROWS:=100000}" "${BIG_VALUE_MB:=5}"
		export ROWS BIG_VALUE_MB
		# thousands of short processes spend less on page faults if their heaps grow by huge pages
		[ $# -gt 0 ] || export GLIBC_TUNABLES=${GLIBC_TUNABLES-glibc.malloc.hugetlb=1:glibc.malloc.top_pad=4194304}
		;;
	long)
		levels=${*:-$CVG_LONG_LEVELS}
		: "${BUILD:=ship}"
		;;
	*) die "TIER is short or long, not \"$TIER\"" ;;
esac

# Looking for all that some test may need takes seconds, which one chosen test should not wait for.
if [ "$TIER" = long ]; then
	"$CVG_ROOT/tools/setup.sh" --test
elif [ -n "${TESTS:-}" ] || [ "$levels" = build ]; then
	"$CVG_ROOT/tools/setup.sh" --tap
else
	"$CVG_ROOT/tools/setup.sh" --short-tests
fi
if [ -n "${SERVER:-}" ]; then
	PG_CONFIG=$("$CVG_ROOT/tools/server.sh" "$SERVER")
	unset SERVER
fi
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
resume_begin "$pc"
cvg_work_begin
cvg_private_install "$pc"

keep_logs()
{
	local f logs=${LOGS:-$CVG_ROOT/tmp_check}

	[ -n "${LOGS:-}" ] || rm -rf "$logs"
	mkdir -p "$logs"
	for f in "$CVG_WORK"/{src,beside}/{tmp_check/log,log/postmaster.log,results,regression.diffs,output_iso} \
		"$CVG_WORK"/torture/history "$CVG_WORK"/torture/*.log \
		"$CVG_WORK"/*.out "$CVG_WORK"/found; do
		[ ! -e "$f" ] || cp -a "$f" "$logs/" 2>/dev/null || true
	done
	say "# logs of this run: $logs"
}
trap 'keep_logs; exit 130' HUP INT TERM

# level NAME COMMAND...: run it, and add its counts to $CVG_WORK/levels
level()
{
	local name=$1 out=$CVG_WORK/$1.out p f s e earlier='' t=$SECONDS

	shift
	say "=== $name"
	set +e
	"$@" 2>&1 | tee "$out"
	local rc=${PIPESTATUS[0]}
	set -e
	read -r p f s e < <(count_cases "$out")
	if [ "$rc" -ne 0 ] && [ "$f" -eq 0 ]; then
		f=1
	fi
	if [ $((f + e)) -eq 0 ] && ! grep -aqE '^[0-9]+ passed, [0-9]+ failed$' "$out"; then
		say "# $name said nothing of passed and failed"
		f=1
	fi
	if [ "$f" -gt 0 ]; then
		{ grep -aE '^not ok|Wstat: |Base64: |^# +(Failed test|at |got:|expected:|die: |with sql|last )|^error running SQL|^with sql' "$out" || tail -n 3 "$out"; } |
			awk -v name="$name" 'NR <= 20 { print "# " name ": " substr($0, 1, 200) }' >>"$CVG_WORK/remarks"
	fi
	sed -nE "s/^# ((skipped( in part)?|does not apply|left out): )/# $name: \\1/p" "$out" >>"$CVG_WORK/remarks"
	if [ "$TIER" = long ] && [ "$s" -gt 0 ]; then
		say "# $name: in the long tier, what is skipped has failed" >>"$CVG_WORK/remarks"
		f=$((f + s))
	elif [ -n "${CI:-}" ] && grep -aq '^# skipped: ' "$out"; then
		say "# $name: in CI, what could not run has failed" >>"$CVG_WORK/remarks"
		f=$((f + 1))
	fi
	[ "$e" -eq 0 ] || printf -v earlier ' %5d passed in an earlier run' "$e"
	printf '%-10s %5d passed %4d failed %4d skipped %5d s%s\n' "$name" "$p" "$f" "$s" $((SECONDS - t)) "$earlier" \
		>>"$CVG_WORK/levels"
}

# by_tier SHORT LONG
by_tier()
{
	if [ "$TIER" = short ]; then say "$1"; else say "$2"; fi
}

run_build()
{
	# another commit is built beside the tests of this one
	if [ -n "${COMMIT:-}" ]; then
		cvg_install_commit "$COMMIT" "$CVG_PG" || return 1
		echo "1 passed, 0 failed"
		return 0
	fi
	CVG_STRICT=1 cvg_install "$BUILD" || return 1
	perl "$CVG_SRC/test/lint/lint.pl" "$CVG_BUILD/pg_converge.so"
}

run_lint()
{
	perl "$CVG_ROOT/test/lint/lint.pl"
}

run_linters()
{
	"$CVG_ROOT/tools/setup.sh" --lint
	# not the private copy, whose path would keep the cache of clang-tidy from being used
	PG_CONFIG=$pc bash "$CVG_ROOT/test/lint/linters.sh"
}

run_unit()
{
	# TESTS there are programs, not what was asked of "make test"
	[ "$TIER" = long ] || local -x CASES=${CASES:-100}
	# for so few cases, more optimizing takes longer than it saves
	[ "$TIER" = long ] || local -x B=build/short OPT=-Og
	# recording where each block was allocated is slow, and only adds to the report of a fault
	[ "$TIER" = long ] || local -x ASAN_OPTIONS=${ASAN_OPTIONS:-malloc_context_size=2}
	MAKEFLAGS='' make --no-print-directory -s -C "$CVG_ROOT/test/unit" -j "$(nproc)" PG_CONFIG="$pc" check
}

# SEEDS=n histories from SEED=n on; without SEEDS those of the tier.
run_sim()
{
	# for so few histories, more optimizing takes longer than it saves
	[ "$TIER" != short ] || [ -n "${SEEDS:-}" ] || local -x B=build-short OPT=-O1
	make --no-print-directory -s -C "$CVG_ROOT/test/sim" -j "$(nproc)" PG_CONFIG="$pc" \
		SEEDS="${SEEDS:-}" SEED="${SEED:-1}" "$([ -n "${SEEDS:-}" ] && echo seeds || by_tier check-short check)"
}

run_fuzz()
{
	have_fuzzer || {
		say "# skipped: there is no clang-22 with libFuzzer"
		say "0 passed, 0 failed"
		return 0
	}
	# as torture: in the tiers always the same
	[ -n "${MINUTES:-}" ] || : "${SEED:=1}"
	as_user make --no-print-directory -s -C "$CVG_SRC/test/fuzz" -j "$(nproc)" PG_CONFIG="$pc" \
		${MINUTES:+SECONDS_EACH=$((MINUTES * 60))} SEED="${SEED:-0}" check
}

run_laws()
{
	local tests

	tests=$(cd "$CVG_SRC/test/unit" && grep -lE '"(crdt|cell|core/leaves)\.h"' test_*.c | sed 's/\.c$//' | tr '\n' ' ')
	as_user env CASES="${LAWS:-1000000}" make --no-print-directory -s -C "$CVG_SRC/test/unit" -j "$(nproc)" \
		PG_CONFIG="$pc" B=build/laws SAN=-O2 TESTS="$tests" check
}

# no_crash_in LOG...: a crash or a failed assertion in one of these logs is a failed test, as is a missing log.
no_crash_in()
{
	perl -I "$CVG_SRC/test/perl" -MCrashes -e 'exit !!Crashes::report(@ARGV)' "$@" && return 0
	say "0 passed, 1 failed"
	return 1
}

# run_regress TARGET LOG: pg_regress and pg_isolation_regress start a server of their own from the
# private installation; the Makefile's installcheck has their options.
run_regress()
{
	local rc=0

	as_user env PATH="$CVG_BIN:$PATH" make --no-print-directory -s -C "$CVG_SRC" \
		PG_CONFIG="$PG_CONFIG" "$1" 2>&1 | perl "$CVG_SRC/test/regress.pl" || rc=1
	no_crash_in "$CVG_SRC/$2" && return $rc
}

# install_release RELEASE: give an earlier release an installation of its own, for test/perl/Release.pm.
# Releases fail assertions that can no longer be mended, so their server is one without any.  It is
# of the same minor release: an older one may not understand the catalogs that a newer one has written.
install_release()
(
	dir=$CVG_WORK/releases/$1 server=$pc
	[ ! -d "$dir" ] && cvg_has_commit "${CVG_RELEASES[$1]}" || exit 0
	if [[ $("$pc" --configure) = *--enable-cassert* ]]; then
		server=$("$CVG_ROOT/tools/server.sh" "$(cvg_version "$pc")") || exit 1
	fi
	cvg_private_install "$server" "$dir"
	ln -sr "${CVG_BIN%/*}" "$dir/server" && cvg_install_commit "${CVG_RELEASES[$1]}" "$dir"
)

# releases_of FILE...: the releases that these TAP files need.
releases_of()
{
	sed -n "s/.*built_release('\([0-9.]*\)').*/\1/p" "$@" | sort -ruV
}

# install_releases RELEASE...: install them one by one.  Each holds the lock of its folder from
# now until it is there, so that only the TAP files that need it wait.  $! is the job.
install_releases()
{
	local release lock rc=0
	local -A locks=()

	mkdir -p "$CVG_WORK/releases"
	for release; do
		exec {lock}>"$CVG_WORK/releases/$release.lock"
		flock "$lock"
		locks[$release]=$lock
	done
	{
		for release; do
			install_release "$release" || rc=1
			flock -u "${locks[$release]}"
		done
		exit $rc
	} &
	for lock in "${locks[@]}"; do exec {lock}>&-; done
}

run_tap()
{
	local pgxs files file installing rc=0 left=()

	pgxs=$(dirname "$("$PG_CONFIG" --pgxs)")/../test
	cd "$CVG_SRC"
	# shellcheck disable=SC2086
	files=$(set -f; perl test/choose.pl "$TIER" ${TESTS:-}) || return 1
	for file in $files; do
		passed_earlier "$file" || left+=("$file")
	done
	[ ${#left[@]} -gt 0 ] || return 0
	# a file that has failed in an earlier level has left its servers' folders
	rm -rf tmp_check/t_*_data
	# shellcheck disable=SC2046
	install_releases $(releases_of "${left[@]}")
	installing=$!
	as_user env PATH="$CVG_BIN:$PATH" TESTDIR="$CVG_SRC" TESTDATADIR="$CVG_SRC/tmp_check" \
		TESTLOGDIR="$CVG_SRC/tmp_check/log" CVG_BIN="$CVG_BIN" PG_REGRESS="$pgxs/regress/pg_regress" \
		perl test/tap.pl -j "${JOBS:-$(($(by_tier 3 2) * $(nproc)))}" -I "$(cvg_test_modules)" -I "$CVG_SRC/test/perl" "${left[@]}" |
		record_passes || rc=1
	wait $installing && [ $rc = 0 ] || return 1
	# the tests have run on a copy of the tree
	[ -z "${REWRITE:-}" ] || cp docs/start/{tour,tutorial,two_datacenters}.md "$CVG_ROOT/docs/start/"
	[ -z "${DUMP:-}" ] || cp test/dumps/*.sql "$CVG_ROOT/test/dumps/"
}

run_isolation()
{
	local state=outside

	[ "${SETUP:-}" != hand ] || state=column
	PGOPTIONS="${PGOPTIONS:-} -c converge.default_state=$state" run_regress isolationcheck output_iso/log/postmaster.log
}

# Isolation tests and some TAP files once more, on nodes that are configured by hand.
run_hand()
{
	local rc=0

	export SETUP=hand
	as_one_test isolation run_isolation || rc=1
	TESTS=${TESTS:-conflicts/conflicts conflicts/strategies.pl quarantine/quarantine.pl crdt_columns
		replication/shapes big_transactions replication/crash compare/compare.pl log/resync.pl
		resync_restored two_nodes replication/table_checks untouched_large_values prefetch
		keys_used_again ddl/ddl ddl/readded_columns.pl reused_table_names ddl/migrations partitions_missing altered_types identity/dumps
		applications/change_feeds manual/moving _upgrade after_large_deletes} run_tap || rc=1
	return $rc
}

# The TAP files of restores, copies and failovers once more, on groups that converge.auto_join makes.
run_settings()
{
	export SETUP=settings
	TESTS=${TESTS:-identity/identity identity/copies duplicate_nodes moved_entries repeated_failover
		resync_restored restored_key} run_tap
}

# The last release's own tests on today's library: regress, isolation, the short TAP files, those of
# its gate and of the manual, and all that it has added, except those of test/released/left_out.txt.
# TESTS chooses any of its TAP files instead.
# They read the current version from the control file, and the released ones from sql/released/.
run_released()
(
	read -r previous release < <(cvg_releases | tail -n 2 | xargs)
	today=$CVG_SRC CVG_SRC=$CVG_WORK/released out=$CVG_WORK/released.log tests=() rc=0
	cvg_has_commit "${CVG_RELEASES[$previous]}" || {
		say "# skipped: this clone lacks the last two releases"
		say "0 passed, 0 failed"
		exit 0
	}
	as_user mkdir "$CVG_SRC"
	cvg_git archive "${CVG_RELEASES[$release]}" | as_user tar -x -C "$CVG_SRC"
	as_user cp "$today/pg_converge.control" "$CVG_SRC/"
	as_user cp "$today"/sql/released/* "$CVG_SRC/sql/released/"
	cd "$CVG_SRC"
	for patch in "$today"/test/released/*.patch; do
		[ ! -e "$patch" ] || as_user env GIT_CEILING_DIRECTORIES="$CVG_WORK" git apply "$patch" || exit 1
	done
	# a mistake in the list should not show only after all tests
	perl "$today/test/released/judge.pl" . /dev/null >/dev/null || exit 1
	if [ -z "${TESTS:-}" ]; then
		run_regress regresscheck log/postmaster.log >"$out" 2>&1 || [ -s regression.diffs ] || rc=1
		run_isolation >>"$out" 2>&1 || [ -s output_iso/regression.diffs ] || rc=1
		tests=(regress isolation)
		TESTS="$(perl test/choose.pl short) manual/ $(cvg_git diff --name-only --no-renames --diff-filter=A \
			"${CVG_RELEASES[$previous]}" "${CVG_RELEASES[$release]}" -- 'test/t/*.pl')"
		TESTS+=" $(sed -n 's,^gate \(.*\),test/t/\1.pl,p' test/tiers)"
		# those of the harness never load the library
		TESTS=$(xargs -n 1 <<<"$TESTS" | grep -v ^test/t/harness/)
		TESTS=$(grep -vxFf <(sed '/^#/d; s,.*,test/t/&.pl,' "$today/test/released/left_out.txt") <<<"$TESTS")
		if [ -n "${CVG_GATE_RUNS_LONG:-}" ]; then
			repeated=$(bash "$CVG_ROOT/test/released/repeated.sh" "${CVG_RELEASES[$release]}") || exit 1
			say "# left out: $(grep -cxF "$repeated" <(sort -u <<<"$TESTS")) TAP files that the part \"long\" runs unchanged"
			TESTS=$(grep -vxF "$repeated" <<<"$TESTS")
		fi
	fi
	# shellcheck disable=SC2046,SC2086
	for older in $(releases_of $(perl test/choose.pl short $TESTS)); do install_release "$older" || rc=1; done
	CVG_RESUME='' run_tap >>"$out" 2>&1 || true
	grep -aE '^# (skipped|does not apply)' "$out" || true
	no_crash_in tmp_check/log/*.log || rc=1
	# shellcheck disable=SC2046,SC2086
	perl "$today/test/released/judge.pl" . "$out" "${tests[@]}" $(perl test/choose.pl short $TESTS) || rc=1
	cp -a tmp_check regression.diffs output_iso "$today/" 2>/dev/null || true
	exit $rc
)

# An application and its life on nodes and on a plain server.
run_worlds()
{
	local pgxs options rc=0

	perl -MDBD::Pg -e 1 2>/dev/null || {
		say "# skipped: there is no DBD::Pg"
		say "0 passed, 0 failed"
		return 0
	}
	pgxs=$(dirname "$("$PG_CONFIG" --pgxs)")/../test
	# as torture: in the tiers always the same
	if [ -z "${MINUTES:-}" ]; then
		options=(--seed "${SEED:-201}" --worlds "$(by_tier 1 45)")
	else
		options=(--seed "${SEED:-1}" --seconds $((MINUTES * 60)) --out "$CVG_WORK/found")
	fi
	[ -z "${WAYS:-}" ] || options+=(--ways "$WAYS")
	[ -z "${WORLDS:-}" ] || options+=(--worlds "$WORLDS")
	[ -z "${REDUCE:-}" ] || options+=(--reduce "$REDUCE")
	cd "$CVG_SRC"
	as_user mkdir -p "$CVG_WORK/found"
	as_user env PATH="$CVG_BIN:$PATH" TESTDIR="$CVG_SRC" TESTDATADIR="$CVG_SRC/tmp_check" TESTLOGDIR="$CVG_SRC/tmp_check/log" \
		CVG_BIN="$CVG_BIN" PG_REGRESS="$pgxs/regress/pg_regress" \
		perl -I "$(cvg_test_modules)" -I test/perl -I test/worlds test/worlds/run.pl "${options[@]}" 2>&1 || rc=1
	no_crash_in tmp_check/log/run_*.log && return $rc
}

# A group through years of operation: the scripts of the tier, and in the long one some seeds.
run_years()
{
	local kept=test/years/scripts first=${SEED:-1} histories history left=() jobs=${JOBS:-2} slot

	if [ -n "${SCRIPT:-}" ]; then
		histories=$(realpath --relative-to="$CVG_ROOT" "$SCRIPT") || return 1
		if [ "${histories%/*}" != $kept ]; then
			histories=$CVG_WORK/script
			install -m 644 "$SCRIPT" "$histories" || return 1
		fi
	elif [ "${HISTORIES:-}" = kept ]; then
		# a script that makes the group old checks costs, and takes longer than all others together
		histories=$(cd "$CVG_SRC" && grep -L '^old ' $kept/*)
		jobs=${JOBS:-3}	# with two, they would outlast the TAP files of the gate
	elif [ -n "${HISTORIES:-}" ]; then
		histories=$(seq "$first" $((first + HISTORIES - 1)))
	elif [ "$TIER" = long ]; then
		histories=$(cd "$CVG_SRC" && ls -d $kept/* && seq "$first" $((first + 19)))
	else
		histories=$kept/first-month
	fi
	for history in $histories; do
		passed_earlier "years $history" || left+=("$history")
	done
	[ ${#left[@]} -gt 0 ] || return 0
	cd "$CVG_SRC"
	# each of the histories that run at once has a folder for its servers
	for ((slot = 0; slot < jobs; slot++)); do
		as_user mkdir -p "$CVG_WORK/found" "$CVG_WORK/y$slot"
		ln -sfn ../found "$CVG_WORK/y$slot/found"
	done
	printf '%s\0' "${left[@]}" | as_user xargs -0 -n 1 -P "$jobs" --process-slot-var=slot \
		sh -c 'exec perl test/years/run.pl --work "$0$slot" "$@"' "$CVG_WORK/y" --bin "$CVG_BIN" --seed "$first" \
		--reduce "${REDUCE:-$(by_tier 0 600)}" ${STEPS:+--steps "$STEPS"} ${PATIENCE:+--patience "$PATIENCE"} |
		record_passes
}

# What the README has a newcomer type.  The demo itself fails if the nodes differ or lose money.
run_demo()
{
	local script scripts='demo tour' rc=0

	[ "$TIER" != long ] || scripts+=' demo_leader'
	for script in $scripts; do
		if env -u CVG_WORK -u KEEP -u COUNTERS PG_CONFIG="$pc" CVG_STRICT=1 LOAD_SECONDS=6 \
			bash "$CVG_ROOT/tools/$script.sh" </dev/null >"$CVG_WORK/make_$script.out" 2>&1; then
			printf 'ok - make %s\n1 passed, 0 failed\n' $script
		else
			printf 'not ok - make %s: %s\n0 passed, 1 failed\n' $script "$(tail -n 1 "$CVG_WORK/make_$script.out")"
			rc=1
		fi
	done
	return $rc
}

# First the checkers on histories that are known to be bad, then a real one.
run_torture()
{
	local rc=0 options=()

	perl "$CVG_SRC/test/torture/selftest.pl" || rc=1
	# in the tiers always the same faults; "make torture" looks for new ones
	[ -n "${MINUTES:-}" ] || : "${SEED:=1}"
	[ -z "${SEED:-}" ] || options+=(--seed "$SEED")
	[ -z "${FAULTS:-}" ] || options+=(--faults "$FAULTS")
	[ -z "${FORGET:-}" ] || options+=(--forget)
	[ -z "${SOAK:-}" ] || options+=(--soak "$CVG_WORK/soak.tsv")
	[ -z "${CROWD:-}" ] || options+=(--crowd "$CROWD")
	CVG_USER=$CVG_USER bash "$CVG_SRC/test/torture/torture.sh" "$CVG_WORK/torture" "$CVG_BIN" $((${MINUTES:-2} * 60)) "${options[@]}" || rc=1
	# in the tiers also a large group; a failed run has left its logs in the same folder
	if [ -z "${MINUTES:-}" ] && [ $rc = 0 ]; then
		CVG_USER=$CVG_USER bash "$CVG_SRC/test/torture/torture.sh" "$CVG_WORK/torture" "$CVG_BIN" 120 --seed "$SEED" --crowd 24 || rc=1
	fi
	if [ -s "$CVG_WORK/soak.tsv" ]; then
		mkdir -p "$CVG_ROOT/tmp_check_soak"
		cp "$CVG_WORK/soak.tsv" "$CVG_ROOT/tmp_check_soak/"
		perl "$CVG_SRC/test/torture/soak.pl" "$CVG_WORK/soak.tsv" "$CVG_ROOT/tmp_check_soak/soak.svg"
		say "# curves: $CVG_ROOT/tmp_check_soak/soak.svg"
	fi
	return $rc
}

# The short tier's levels that have servers, the TAP files of the gate and "make years", on a server
# with assertions.  The long tier runs years only here, so the build is its optimized one; this server
# turns our assertions on.
run_assertions()
{
	local server rc=0

	server=$(PG_CONFIG=$pc "$CVG_ROOT/tools/server.sh" assertions) || return 1
	cvg_run_levels assertions/short "regress isolation tap worlds" PG_CONFIG="$server" TIER=short BUILD="$BUILD" \
		TESTS="${TESTS:-$(cd "$CVG_ROOT" && perl test/choose.pl gate)}" || rc=1
	cvg_run_levels assertions/years years PG_CONFIG="$server" TIER=long BUILD="$BUILD" || rc=1
	return $rc
}

# Levels that are not run as_one_test record their own passes, one by one.
run_level()
{
	case $1 in
		build) level build run_build ;;
		lint | linters | unit | sim | fuzz | laws | isolation | worlds | demo | torture) level "$1" as_one_test "$1" "run_$1" ;;
		regress) level regress as_one_test regress run_regress regresscheck log/postmaster.log ;;
		package | containers) level "$1" as_one_test "$1" bash "$CVG_ROOT/test/$1.sh" ;;
		released) level released as_one_test "released ${TESTS:-}" run_released ;;
		judges) level judges as_one_test judges env PG_CONFIG="$pc" BUILD="$BUILD" bash "$CVG_ROOT/test/released/judges.sh" ;;
		tap | hand | settings | years | assertions) level "$1" "run_$1" ;;
		mutants) level mutants env PG_CONFIG="$pc" bash "$CVG_ROOT/test/mutants/run.sh" ${MUTANTS:-} ;;
		servers) level servers env PG_CONFIG="$pc" bash "$CVG_ROOT/test/servers.sh" ;;
	esac
}

# lane NICENESS LEVEL...: run levels beside others.  What each says is printed when it has ended.
lane()
{
	local name

	renice -n "$1" -p $BASHPID >/dev/null 2>&1 || true
	for name in "${@:2}"; do
		run_level "$name" >"$CVG_WORK/$name.said"
		cat "$CVG_WORK/$name.said"
	done
}

# Levels with servers wait much of the time.  So beside those that run many groups at once (main)
# run those with one group (single), and with the time that is left those that only compute.
# What is limited by time, or installs into the system, runs alone afterwards.
main=() single=() computing=() alone=() build=''
for l in $levels; do
	case $l in
		build) build=1 ;;
		tap | hand | settings | released) build=1 main+=("$l") ;;
		assertions | servers) main+=("$l") ;;
		regress | isolation | worlds | years) build=1 single+=("$l") ;;
		demo | judges | mutants) single+=("$l") ;;
		lint | linters | unit | sim | laws) computing+=("$l") ;;
		torture) build=1 alone+=("$l") ;;
		fuzz | package | containers) alone+=("$l") ;;
		*) die "unknown level $l" ;;
	esac
done
[ ${#main[@]} -gt 0 ] || main=("${single[@]}") single=()
[ ${#main[@]} -gt 0 ] || main=("${computing[@]}") computing=()
touch "$CVG_WORK/levels" "$CVG_WORK/remarks"
[ -z "$build" ] || run_level build
if awk '$4 > 0 { exit 1 }' "$CVG_WORK/levels"; then
	# tests leave their servers and results in the copy of the tree, so that lane has its own
	[ ${#single[@]} = 0 ] || cp -a "$CVG_SRC" "$CVG_WORK/beside"
	# A pipeline runs the lanes at once, and unlike jobs in the background they all get a Ctrl-C.
	{
		for l in "${main[@]}"; do run_level "$l"; done >&3 3>&- |
			CVG_SRC=$CVG_WORK/beside lane 0 "${single[@]}" >&3 3>&- |
			lane 10 "${computing[@]}" 3>&-
	} 3>&1
	for l in "${alone[@]}"; do run_level "$l"; done
fi
read -r total_passed total_failed total_skipped total_earlier < <(awk '{ p += $2; f += $4; s += $6; e += $10 }
	END { print p + 0, f + 0, s + 0, e + 0 }' "$CVG_WORK/levels")
earlier=
[ "$total_earlier" -eq 0 ] || earlier="; $total_earlier of the passes are from an earlier run (ANEW=1 repeats them)"

[ "$total_failed" -eq 0 ] && [ -z "${LOGS:-}" ] || keep_logs
say ""
cat "$CVG_WORK/levels" "$CVG_WORK/remarks"
say "# $SECONDS s in all"
say "$total_passed passed, $total_failed failed, $total_skipped skipped$earlier"
[ "$total_failed" -eq 0 ]
