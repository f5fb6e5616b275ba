#!/usr/bin/env bash
# bench/growth.sh: how the cost of a transaction grows with nodes, tables, columns and
# rows; see growth.pl.  make -s bench-growth [SECONDS=n] [ONLY="nodes=16 rows"]
# Everything happens in a temporary folder, which takes some 10 GB for the largest tables.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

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
cat <<-HEAD
	# Results of \`make bench-growth\`

	Written by \`make -s bench-growth > bench/RESULTS-growth.md\`; do not edit. $(q 1 postgres "SELECT split_part(version(), ' on ', 1)"),
	$(nproc) cores, $(date -u +%F). CPU time of a single-row UPDATE, with all that follows from it on the other nodes, beside the same on
	one server without the extension. A group as in the README; two nodes, where nothing else is said, and 2 clients.

HEAD
as_user env CVG_BIN="$CVG_BIN" CVG_WORK="$CVG_WORK" SECONDS_EACH="${SECONDS_EACH:-}" ONLY="${ONLY:-}" perl "$CVG_SRC/bench/growth.pl"
