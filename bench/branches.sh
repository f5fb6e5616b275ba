#!/usr/bin/env bash
# bench/branches.sh: what branches cost, beside shops that hold all rows; see branches.pl.
#   make -s bench-branches [ONLY="10 40 large reinitialize recover=40 backfill schema join"]
#       [SECONDS=n] [ROWS=n] [TABLES=n] [BUILD=quick]
#   make -s bench-labels [ROWS=n]: what a label costs the writer; see labels.pl.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

cvg_begin_built
cvg_initdb "$CVG_WORK/model" 1
bench_roles "$CVG_WORK/model"
as_user tee -a "$CVG_WORK/model/postgresql.conf" >/dev/null <<-CONF
	shared_preload_libraries = 'pg_converge'
	shared_buffers = '64MB'
	max_connections = 250
	max_worker_processes = 150
	autovacuum = off
	client_min_messages = error
CONF
as_user env CVG_BIN="$CVG_BIN" CVG_WORK="$CVG_WORK" ONLY="${ONLY:-}" ROWS="${ROWS:-}" \
	TABLES="${TABLES:-}" SECONDS_EACH="${SECONDS_EACH:-}" perl "$CVG_SRC/bench/${1:-branches}.pl"
