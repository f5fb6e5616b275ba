#!/usr/bin/env bash
# bench/without.sh: what those pay who ask for nothing: UPDATE at level `one`, beside the
# same code without a part of it; a table in Markdown.  make bench-without
#
# Two pairs of nodes run side by side, one of them with a build that lacks the part, and take
# turns of a second each, so that what else goes on in the machine meets both.  Half-way they
# change builds, so that it does not matter which pair is the luckier one.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"
turns=${TURNS:-20}

cvg_begin_built
bench_await_quiet
library=$("$PG_CONFIG" --pkglibdir)/pg_converge.so
as_user cp "$library" "$CVG_WORK/with.so"

# start_pair PORT BUILD: the nodes PORT and PORT + 1
start_pair()
{
	local port

	as_user cp --remove-destination "$CVG_WORK/$2.so" "$library"
	for port in "$1" $(($1 + 1)); do cvg_start "$CVG_WORK/n$port"; done
	q "$1" postgres "SET client_min_messages = warning; SELECT converge.wait_for_sync('1min')" >/dev/null
}
stop_pair() { for port in "$1" $(($1 + 1)); do cvg_stop "$CVG_WORK/n$port"; done; }

for first in 1 3; do
	bench_group $first $((first + 1))
	q $first postgres "SET ROLE app; CREATE TABLE t (id int PRIMARY KEY, v int, pad text)"
	q $first postgres "INSERT INTO t SELECT i, 0, repeat('x', 100) FROM generate_series(1, 10000) i"
	q $first postgres "SET client_min_messages = warning; SELECT converge.wait_for_sync('1min')" >/dev/null
	stop_pair $first
done
printf '%s\n' '\set i random(1, 10000)' 'UPDATE t SET v = v + 1 WHERE id = :i;' | as_user tee "$CVG_WORK/update.sql" >/dev/null

# tps PORT: of one turn
tps()
{
	as_user "$CVG_BIN/pgbench" -n -M prepared -h "$CVG_WORK" -p "$1" -U postgres -T 1 -f "$CVG_WORK/update.sql" postgres 2>/dev/null |
		sed -n 's/^tps = \([0-9.]*\).*/\1/p'
}

# half WITH WITHOUT: the pairs at these ports take turns; adds lines "tps-with tps-without"
half()
{
	local a b

	start_pair "$1" with
	start_pair "$2" without
	tps "$1" >/dev/null
	tps "$2" >/dev/null
	for ((i = 0; i < turns; i++)); do
		# who was second is first now
		if ((i % 2)); then a=$(tps "$1") b=$(tps "$2"); else b=$(tps "$2") a=$(tps "$1"); fi
		echo "$a $b"
	done >"$CVG_WORK/half.$1"
	stop_pair "$1"
	stop_pair "$2"
}

# the median of what awk prints for each line of a half
middle() { awk "{ print $2 }" "$CVG_WORK/half.$1" | sort -n | awk '{ v[NR] = $1 } END { print (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2 }'; }

# without WHAT EXPRESSION FILE...: lines that sed deletes
without()
{
	local what=$1 lines=$2 f

	shift 2
	(cd "$CVG_SRC" && as_user sed -i.whole "$lines" "$@")
	cvg_build_install || die "the build without $what failed"
	as_user cp "$library" "$CVG_WORK/without.so"
	if cmp -s "$CVG_WORK/with.so" "$CVG_WORK/without.so"; then die "there are no $what to be left out"; fi
	(cd "$CVG_SRC" && for f; do as_user mv "$f.whole" "$f" && as_user touch "$f"; done)
	half 1 3
	half 3 1
	awk -v what="$what" -v a="$(middle 1 '$1 / $2')" -v b="$(middle 3 '$1 / $2')" -v with="$(middle 1 '$1')" -v also="$(middle 3 '$1')" \
		'BEGIN { printf "| %s | %.0f | %.3f | %.3f, %.3f |\n", what, (with + also) / 2, sqrt(a * b), a, b }'
}

printf '| UPDATE at level `one` | tps | with / without | before and after the change of builds |\n| --- | --- | --- | --- |\n'
without "hooks of levels" '/^	cvg_levels_/d' src/steps.c
without "statistics of delays" '/if (!cvg_figures_is_watching(db))/d; /cvg_figures_watch(db, /d; /count_delays(it, now);/d; /cvg_figures_reported(db, /d' \
	src/storage/log/xactlog.c src/replication/receive/intake.c src/replication/reports/reports.c
