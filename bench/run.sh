#!/usr/bin/env bash
# bench/run.sh [--quick] [--rounds N] [--seconds N] [--only NAME,...]
#
# A table of ratios against plain PostgreSQL on this machine, in one run, with
# medians of interleaved rounds; see bench.pl for what is measured and how.
# No pass or fail.  Everything happens in a temporary folder.
#
# Names for --only: update insert orders tpcb state store large copy bulk memory apply latency idle compare comparing join
# check tables sessions.
# PEER=pglogical measures two
# nodes with that extension beside ours; Debian's package is installed if it is missing.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

PEER=${PEER:-}
case $PEER in "" | pglogical) ;; *) die "PEER may be pglogical" ;; esac
cvg_begin_built ${PEER:+--peer "$PEER"}
as_user "$(cvg_cc)" -std=gnu23 -O2 -Wall -I"$("$pc" --includedir)" -L"$("$pc" --libdir)" \
	-o "$CVG_WORK/latency" "$CVG_SRC/bench/latency.c" -lpq || die "could not build bench/latency.c"

# as many files as it takes to have 1,000 sessions
ulimit -n "$(ulimit -H -n)"
for server in plain:1:plain a:2:pg_converge b:3:pg_converge ${PEER:+p:4:$PEER q:5:$PEER}; do
	IFS=: read -r name port kind <<<"$server"
	bench_initdb "$name" "$port" "$kind"
	cvg_start "$CVG_WORK/$name"
done
bench_perl bench.pl "" ${PEER:+--peer "$PEER"} "$@"
