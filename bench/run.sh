#!/usr/bin/env bash
# bench/run.sh [--quick] [--rounds N] [--seconds N] [--only NAME,...] [--results]
#
# A table of ratios against plain PostgreSQL on this machine, in one run, with
# medians of interleaved rounds; see bench.pl for what is measured and how.
# No pass or fail.  Everything happens in a temporary folder.
#
# Names for --only: update insert tpcb state store large copy bulk memory apply latency idle compare comparing join check
# tables sessions.
# --results writes the table to bench/RESULTS.md too.  PEER=pglogical measures two
# nodes with that extension beside ours; Debian's package is installed if it is missing.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"

PEER=${PEER:-}
case $PEER in "" | pglogical) ;; *) die "PEER may be pglogical" ;; esac
cvg_begin_built ${PEER:+--peer "$PEER"}
as_user gcc -O2 -Wall -I"$("$pc" --includedir)" -L"$("$pc" --libdir)" \
	-o "$CVG_WORK/latency" "$CVG_SRC/bench/latency.c" -lpq || die "could not build bench/latency.c"

# newer servers want to be told which libraries may decode the WAL
plugins=
if as_user "$CVG_BIN/postgres" --describe-config | grep ^output_plugin_libraries >/dev/null; then
	plugins="output_plugin_libraries = 'pgoutput, ${PEER}_output'"
fi
# as many files as it takes to have 1,000 sessions
ulimit -n "$(ulimit -H -n)"
for n in plain a b ${PEER:+p q}; do
	case $n in plain) port=1 ;; a) port=2 ;; b) port=3 ;; p) port=4 ;; q) port=5 ;; esac
	cvg_initdb "$CVG_WORK/$n" "$port"
	as_user tee -a "$CVG_WORK/$n/postgresql.conf" >/dev/null <<-CONF
		shared_buffers = '256MB'
		max_wal_size = '16GB'
		checkpoint_timeout = '1h'
		autovacuum = off
		synchronous_commit = on
		max_locks_per_transaction = 256
	CONF
	case $n in
		a | b) printf '%s\n' "shared_preload_libraries = 'pg_converge'" "converge.max_retry_interval = '500ms'" ;;
		p | q) printf '%s\n' "shared_preload_libraries = '$PEER'" "wal_level = logical" "track_commit_timestamp = on" "$plugins" ;;
	esac | as_user tee -a "$CVG_WORK/$n/postgresql.conf" >/dev/null
	cvg_start "$CVG_WORK/$n"
done

args=() results=
for arg; do
	case $arg in
		--results) results=$CVG_WORK/RESULTS.md && args+=(--results "$results") ;;
		*) args+=("$arg") ;;
	esac
done
commit=$(git -C "$CVG_ROOT" -c safe.directory='*' describe --always --dirty --exclude '*' 2>/dev/null || echo unknown)
as_user env CVG_BIN="$CVG_BIN" CVG_WORK="$CVG_WORK" CVG_COMMIT="$commit" \
	CVG_EXTVERSION="$(sed -n "s/^default_version *= *'\(.*\)'/\1/p" "$CVG_ROOT/pg_converge.control")" \
	perl "$CVG_SRC/bench/bench.pl" ${PEER:+--peer "$PEER"} ${args[@]+"${args[@]}"}
[ -z "$results" ] || cat "$results" >"$CVG_ROOT/bench/RESULTS.md"
