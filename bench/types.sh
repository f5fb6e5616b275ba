#!/usr/bin/env bash
# bench/types.sh: what the data types that merge cost, beside plain ones.
# See types.sql.  Everything happens in a temporary folder.
# TRACE=file.json.gz adds a recorded editing session: trace.sql.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

cvg_begin_built
cvg_initdb "$CVG_WORK/node" 1
bench_roles "$CVG_WORK/node"
as_user tee -a "$CVG_WORK/node/postgresql.conf" >/dev/null <<-CONF
	shared_preload_libraries = 'pg_converge'
	shared_buffers = '128MB'
	autovacuum = off
CONF
cvg_start "$CVG_WORK/node"
q 1 postgres "CREATE EXTENSION pg_converge"
# the scratch tables are in "public", and stay local
export PGOPTIONS='-c client_min_messages=warning -c converge.replicate_ddl=off'
q 1 postgres "CREATE SCHEMA app AUTHORIZATION app"
q 1 postgres "SELECT converge.create_group('london', 'host=$CVG_WORK port=1 dbname=postgres user=replicator',
	ddl => true, schemas => '{app}')" >/dev/null
q 1 postgres "CREATE EXTENSION hstore" 2>/dev/null || say "# without hstore, which is not installed"
PGOPTIONS+=' -c search_path=public,converge -c jit=off -c max_parallel_workers_per_gather=0'
as_user "$CVG_BIN/psql" -X -q -h "$CVG_WORK" -p 1 -U postgres -d postgres -f "$CVG_SRC/bench/types.sql"
if [ -n "${TRACE:-}" ]; then
	q 1 postgres "CREATE TABLE bench_raw (line text)"
	# one line, without the two characters that would mean anything
	zcat "$TRACE" | as_user "$CVG_BIN/psql" -X -q -h "$CVG_WORK" -p 1 -U postgres -d postgres \
		-c "COPY bench_raw FROM STDIN (FORMAT csv, DELIMITER E'\\x01', QUOTE E'\\x02')"
fi
bench_perl types.pl "" "$@"
cvg_stop "$CVG_WORK/node"
