#!/usr/bin/env bash
# bench/growth.sh: how the cost of a transaction grows with nodes, tables, columns and
# rows; see growth.pl.  make bench-growth [SECONDS=n] [ONLY="nodes=16 rows"] [ROUNDS=n]
# Everything happens in a temporary folder, which takes some 10 GB for the largest tables.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

bench_in_rounds "$@"
cvg_begin_built
# all rows fit into memory, and "a" has them twice
for n in plain a; do
	case $n in plain) port=1 ;; a) port=2 ;; esac
	cvg_initdb "$CVG_WORK/$n" "$port"
	bench_roles "$CVG_WORK/$n"
	as_user tee -a "$CVG_WORK/$n/postgresql.conf" >/dev/null <<-CONF
		shared_buffers = '$([ $n = plain ] && echo 2 || echo 4)GB'
		max_wal_size = '16GB'
		checkpoint_timeout = '1h'
		autovacuum = off
		max_locks_per_transaction = 1000
	CONF
	# sixteen nodes have fifteen receivers each
	[ $n = plain ] || as_user tee -a "$CVG_WORK/$n/postgresql.conf" >/dev/null <<-CONF
		shared_preload_libraries = 'pg_converge'
		max_connections = 900
		max_worker_processes = 400
	CONF
	cvg_start "$CVG_WORK/$n"
done
bench_perl growth.pl "" "$@"
