#!/usr/bin/env bash
# bench/sustained.sh [--seconds N] [--scale N] [--load NAME] [--results]
#
# Reads and writes with default settings, on a plain server, with pglogical and with pg_converge,
# in short turns; sustained.pl says what is measured.  No pass or fail.
#
# --seconds is each system's time for a load, 150 unless told.  --scale is pgbench's, 10 unless told.
# --load may be repeated: read, mix and tpcb unless told, or update or connect.  Each takes about
# ten minutes, and gets a section of the page.
# --results writes bench/RESULTS-sustained.md.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

cvg_begin_built --peer pglogical

# the ports are those of Servers.pm; sustained.pl starts the servers, each on its core
for server in plain:1:plain a:2:pg_converge b:3:pg_converge p:4:pglogical q:5:pglogical \
	s:6:pg_converge t:7:pg_converge; do
	IFS=: read -r name port kind <<<"$server"
	bench_default_initdb "$name" "$port" "$kind"
	say "fsync = on" | as_user tee -a "$CVG_WORK/$name/postgresql.conf" >/dev/null
done
bench_perl sustained.pl RESULTS-sustained.md "$@"
