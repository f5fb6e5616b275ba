#!/usr/bin/env bash
# bench/failover.sh: how long a client waits when the lead moves, and how many of its commits are
# lost, beside Patroni; a table in Markdown.  failover.pl says what is measured.  make -s bench-failover
#
#   ONLY=pg_converge   picks a system; the other is "Patroni"
#   ROUNDS=n           how often each event happens, 3 unless told.  Patroni takes 3 minutes for a round
#   BUSY=1             measures although the machine has other work
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

packages='iproute2 nftables libdbd-pg-perl'
[ "${ONLY:-}" = pg_converge ] || packages+=' patroni python3-etcd etcd-server'
cvg_begin_built --packages "$packages"
bench_await_quiet
bench_perl failover.pl ''
