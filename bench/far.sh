#!/usr/bin/env bash
# bench/far.sh [--only NAME,...] [--alone] [--results]
#
# Nodes that are far apart, on bad lines and slow disks, beside a subscription and pglogical in the
# same run; far.pl says what is measured.  No pass or fail.  Each of ROUNDS runs, 3 unless told,
# takes about eight minutes.
#
# Names for --only: long-line busy-line slow-disk line-that-breaks behind-a-batch thin-line
# round-trips mesh-bytes migrations one-way.
# --alone measures only pg_converge; otherwise Debian's pglogical is installed if it is missing.
# --results writes bench/RESULTS-far.md.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

bench_in_rounds "$@"
case " $* " in *" --alone "*) others= ;; *) others=yes ;; esac
cvg_begin_built ${others:+--peer pglogical}

# the ports are those of Servers.pm; far.pl starts the servers that it needs
bench_initdb plain 1 plain
for server in a:2 b:3 m1:11 m2:12 m3:13 m4:14; do
	bench_initdb "${server%:*}" "${server#*:}" pg_converge
done
for server in ${others:+p:4:pglogical q:5:pglogical s:6:subscription t:7:subscription}; do
	IFS=: read -r name port kind <<<"$server"
	bench_initdb "$name" "$port" "$kind"

	# a session can ask to wait for the subscriber, which confirms each transaction at once
	printf '%s\n' "synchronous_commit = local" "synchronous_standby_names = '*'" "pglogical.synchronous_commit = on" |
		as_user tee -a "$CVG_WORK/$name/postgresql.conf" >/dev/null
done
bench_perl far.pl RESULTS-far.md "$@"
