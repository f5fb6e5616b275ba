#!/usr/bin/env bash
# bench/nodes.sh: what a node costs in a large group; see nodes.pl.
#   make -s bench-nodes [ONLY="mesh=16 fanout=64 hub"] [SECONDS=n] [HEARTBEAT=10s] [BUILD=quick]
#
# Except for the CPU time, the machine and the build do not matter as long as the
# nodes keep up with their heartbeats.  The largest groups need about 8 GB of memory.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

cvg_begin_built
cvg_initdb "$CVG_WORK/model" 1
bench_roles "$CVG_WORK/model"
as_user tee -a "$CVG_WORK/model/postgresql.conf" >/dev/null <<-CONF
	shared_preload_libraries = 'pg_converge'
	shared_buffers = '64MB'
	max_connections = 450
	max_worker_processes = 250
	converge.exchange = off
	converge.heartbeat_interval = '${HEARTBEAT:-1s}'
CONF
as_user env CVG_BIN="$CVG_BIN" CVG_WORK="$CVG_WORK" ONLY="${ONLY:-}" SECONDS_EACH="${SECONDS_EACH:-}" \
	perl "$CVG_SRC/bench/nodes.pl"
