#!/usr/bin/env bash
# bench/large.sh [--rows N,...] [--minutes N] [--results]
#
# A large database becomes a group and gets a second node, beside a dump and restore and the first
# copy of a subscription; then a group is updated for an hour.  large.pl says what is measured.
# No pass or fail.  The temporary folder takes about 12 GB.
#
# --rows has the sizes of the table, 1000000,10000000 unless told; 0 leaves that part out.
# It runs ROUNDS times, 3 unless told.
# --minutes is the length of the updates, 60 unless told; 0 leaves them out.
# --results writes bench/RESULTS-large.md; a part that is left out stays as it is.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

bench_in_rounds "$@"
cvg_begin_built

# the ports are those of Servers.pm; large.pl starts the servers
for server in a:2:pg_converge b:3:pg_converge s:6:subscription t:7:subscription; do
	IFS=: read -r name port kind <<<"$server"
	bench_initdb "$name" "$port" "$kind"
	printf '%s\n' "autovacuum = on" "max_wal_size = '2GB'" "checkpoint_timeout = '5min'" |
		as_user tee -a "$CVG_WORK/$name/postgresql.conf" >/dev/null
done
bench_perl large.pl RESULTS-large.md "$@"
