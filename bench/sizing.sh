#!/usr/bin/env bash
# bench/sizing.sh: the tables of docs/start/sizing.md.   make -s bench-sizing [ROWS=n]
#
# Two nodes as in the README; the first server also has an ordinary database to compare with.  Only
# bytes and counts are measured, so neither the load of the machine nor the build matters.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

rows=${ROWS:-100000}
few=$((rows / 20))

"$CVG_ROOT/tools/setup.sh"
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
cvg_work_begin
cvg_private_install "$pc"
CVG_STRICT=1 cvg_install quick || die "the build failed"
bench_group 1 2
q 1 postgres "CREATE DATABASE plain OWNER app"

# Nothing but the step that is measured may write WAL, or empty the change log.
for port in 1 2; do
	for setting in "autovacuum = off" "checkpoint_timeout = '1h'" "max_wal_size = '16GB'" "full_page_writes = off" \
		"converge.log_segment_size = '1GB'" "converge.compare_interval = 0"; do
		q $port postgres "ALTER SYSTEM SET $setting"
	done
	q $port postgres "SELECT pg_reload_conf()" >/dev/null
done

app() { PGOPTIONS='-c role=app -c client_min_messages=warning' q 1 "$@"; }
sync() { q 1 postgres "SELECT converge.wait_for_sync('1h')" >/dev/null; }
wal() { q "$1" postgres "SELECT pg_current_wal_insert_lsn() - '0/0'"; }

own_tables="FROM pg_class WHERE relnamespace = 'converge'::regnamespace AND relkind = 'r'"
log_size() { q 1 postgres "SELECT coalesce(sum(pg_column_size(l.*)), 0) FROM converge.log l"; }

# Row states and tombstones, without dead rows.
state_size()
{
	local tables="$own_tables AND relname ~ 'state|tombstone'"

	q 1 postgres "VACUUM FULL $(q 1 postgres "SELECT string_agg(oid::regclass::text, ', ') $tables")"
	q 1 postgres "SELECT sum(pg_total_relation_size(oid)) $tables"
}

table_size() { q 1 "$1" "VACUUM FULL t" && q 1 "$1" "SELECT pg_total_relation_size('t')"; }

# most_temporary PORT FILE: until it is killed, keep the largest size of the temporary files in FILE
most_temporary()
{
	local most=0 now

	for (( ; ; )); do
		now=$(find "$CVG_WORK/n$1/base/pgsql_tmp" -type f -printf '%s\n' 2>/dev/null | awk '{ n += $1 } END { print n + 0 }') || true
		[ "${now:-0}" -le "$most" ] || { most=$now && say "$most" >"$2.new" && mv "$2.new" "$2"; }
		sleep 0.05
	done
}

# step NAME COUNT SQL: a line of the first table, in bytes for each of so many rows
step()
{
	local name=$1 n=$2 sql=$3 plain writer peer log watcher temporary table

	plain=$(wal 1)
	app plain "$sql"
	plain=$(($(wal 1) - plain))

	# the writer's file is largest just before the commit, and the peer's for as long as it applies
	[[ $sql = DO* ]] || sql+="; SET ROLE NONE; SELECT coalesce(sum(size), 0) FROM pg_ls_tmpdir()"
	say 0 >"$CVG_WORK/temporary"
	most_temporary 2 "$CVG_WORK/temporary" &
	watcher=$!
	writer=$(wal 1) peer=$(wal 2) log=$(log_size)
	temporary=$(app postgres "$sql")
	sync
	writer=$(($(wal 1) - writer)) peer=$(($(wal 2) - peer)) log=$(($(log_size) - log))
	kill "$watcher"
	wait "$watcher" 2>/dev/null || true

	table=$(table_size plain)
	say "| $name | $((table / n)) | $((($(table_size postgres) - table + $(state_size) - states_before) / n)) | $((log / n))" \
		"| $((plain / n)) | $((writer / n)) | $((peer / n))" \
		"| $((${temporary:-0} / n)) | $(($(<"$CVG_WORK/temporary") / n)) |"
}

# new_table KEY-COLUMN.  The former one stays, or its states would go during a later step.
new_table()
{
	local database

	formers=$((${formers:-0} + 1))
	for database in plain postgres; do
		app $database "ALTER TABLE IF EXISTS t RENAME TO former$formers; CREATE TABLE t ($1, n int, note text, at timestamptz DEFAULT now())"
	done
	sync
	states_before=$(state_size)
}

insert="INSERT INTO t (n, note) SELECT i, md5(i::text) FROM generate_series(1, $rows) i"
say "| bytes per row | table and index | row states, tombstones | change log | WAL, plain server | WAL, writing node | WAL, peer | temporary files, writing node | temporary files, peer |"
say "| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |"
new_table "id bigserial PRIMARY KEY"
step "\`INSERT\` of all rows" "$rows" "$insert"
step "then an \`UPDATE\` of one column" "$rows" "UPDATE t SET n = n + 1"
step "then a \`DELETE\`" "$rows" "DELETE FROM t"
new_table "id bigserial PRIMARY KEY"
step "\`INSERT\`, one row per transaction" "$few" \
	"DO 'BEGIN FOR i IN 1 .. $few LOOP INSERT INTO t (n, note) VALUES (i, md5(i::text)); COMMIT; END LOOP; END'"
new_table "id uuid PRIMARY KEY DEFAULT gen_random_uuid()"
step "\`INSERT\`, random \`uuid\` key" "$rows" "$insert"
new_table "id bigserial"
step "\`INSERT\`, table without a key" "$rows" "$insert"

# --- processes, after all that ---------------------------------------------------------------------
say ""
say "| process | number on each server | peak private memory |"
say "| --- | ---: | ---: |"

# process NAME PORT CONDITION
process()
{
	local pids

	pids=$(q "$2" postgres "SELECT pid FROM pg_stat_activity WHERE $3")
	# shellcheck disable=SC2046,SC2086
	say "| $1 | $(wc -w <<<"$pids") | $(awk '/^VmHWM/ { kb = $2 } /^Rss(File|Shmem)/ { kb -= $2 } /^RssShmem/ && kb > most { most = kb }
		END { printf "%.0f MB", most / 1024 }' $(printf '/proc/%s/status ' $pids)) |"
}
for kind in launcher manager receiver; do
	process $kind 2 "backend_type = 'pg_converge $kind'"
done
process "backend that serves the peer" 1 "usename = 'replicator'"

# --- the rest ----------------------------------------------------------------------------------------
say ""
say "| | plain server | node |"
say "| --- | ---: | ---: |"
cvg_initdb "$CVG_WORK/empty" 3
shared() { as_user "$CVG_BIN/postgres" -D "$CVG_WORK/empty" -C shared_memory_size -c shared_preload_libraries="$1" 2>/dev/null; }
say "| shared memory of the server | $(shared '') MB | $(shared pg_converge) MB |"

# locks NAME SQL
locks()
{
	local count="SELECT count(*) FROM pg_locks WHERE pid = pg_backend_pid() AND relation IS DISTINCT FROM 'pg_locks'::regclass"

	say "| $1 | $(app plain "BEGIN; $2; $count; ROLLBACK") | $(app postgres "BEGIN; $2; $count; ROLLBACK") |"
}
new_table "id bigserial PRIMARY KEY"
locks "locks of a transaction that inserts a row" "INSERT INTO t (n) VALUES (1)"
locks "locks of a transaction that creates 100 tables" "$(printf 'CREATE TABLE t%d (id int PRIMARY KEY); ' $(seq 100))"
idle=$(wal 2)
sleep 20
say "| WAL of an idle minute | | $((($(wal 2) - idle) * 3 / 1024)) kB |"
say ""
say "$(q 1 postgres "SELECT split_part(version(), ' (', 1)"), $rows rows ($few in single transactions)."
