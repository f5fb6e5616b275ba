#!/usr/bin/env bash
# bench/nodes.sh: what a node costs in a large group; see nodes.pl.
#   make -s bench-nodes [ONLY="mesh=16 fanout=64 hub"] [SECONDS=n]
#
# Only bytes and counts are measured, so neither the load of the machine nor the build matters.  The
# largest groups need about 8 GB of memory.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

BUILD=${BUILD:-quick} cvg_begin_built
cvg_initdb "$CVG_WORK/model" 1
bench_roles "$CVG_WORK/model"
as_user tee -a "$CVG_WORK/model/postgresql.conf" >/dev/null <<-CONF
	shared_preload_libraries = 'pg_converge'
	shared_buffers = '64MB'
	max_connections = 450
	max_worker_processes = 250
CONF
as_user env CVG_BIN="$CVG_BIN" CVG_WORK="$CVG_WORK" ONLY="${ONLY:-}" SECONDS_EACH="${SECONDS_EACH:-}" \
	perl "$CVG_SRC/bench/nodes.pl"
