#!/usr/bin/env bash
# bench/truncate.sh: what it costs to empty a large table, as docs/applications/replication.md has it.
#   make -s bench-truncate [ROWS=n]
#
# Two nodes as in the README; the first server also has an ordinary database to compare with.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

rows=${ROWS:-1000000}

# shellcheck disable=SC2119
cvg_begin_built
bench_group 1 2
q 1 postgres "CREATE DATABASE plain OWNER app"
for port in 1 2; do
	for setting in "autovacuum = off" "max_wal_size = '16GB'" "converge.compare_interval = 0"; do
		q $port postgres "ALTER SYSTEM SET $setting"
	done
	q $port postgres "SELECT pg_reload_conf()" >/dev/null
done

app() { PGOPTIONS='-c role=app -c client_min_messages=warning' q 1 "$@"; }
sync() { q 1 postgres "SELECT converge.wait_for_sync('1h')" >/dev/null; }
milliseconds() { date +%s%3N; }
wal() { q "$1" postgres "SELECT pg_current_wal_insert_lsn() - '0/0'"; }
disk() { q "$1" "$2" "SELECT pg_database_size(current_database())"; }
megabytes() { printf '%+d' $(($1 / 1000000)); }

partition='CREATE TABLE rest PARTITION OF t DEFAULT'

# line NAME DATABASE SQL: fill a new table, run the SQL, and print what that has cost
line()
{
	local database=$2 began written applied wal1 wal2 disk1 disk2 peer='| | |'

	app "$database" "DROP TABLE IF EXISTS t;
		CREATE TABLE t (id bigint PRIMARY KEY, note text) PARTITION BY RANGE (id); $partition"
	app "$database" "INSERT INTO t SELECT i, md5(i::text) || md5(-i || '') || md5(i || 'x')
		FROM generate_series(1, $rows) i"
	sync
	for port in 1 2; do
		q $port postgres VACUUM
		q $port postgres CHECKPOINT
	done
	size=$(q 1 "$database" "SELECT pg_total_relation_size('rest') / 1000000")
	wal1=$(wal 1) wal2=$(wal 2) disk1=$(disk 1 "$database") disk2=$(disk 2 postgres)
	began=$(milliseconds)
	app "$database" "$3"
	written=$(milliseconds)
	sync
	applied=$(milliseconds)
	[ "$database" = plain ] || peer="$((applied - written)) | $((($(wal 2) - wal2) / 1000000)) | $(
		megabytes $(($(disk 2 postgres) - disk2))) |"
	say "| $1 | $((written - began)) | $((($(wal 1) - wal1) / 1000000))" \
		"| $(megabytes $(($(disk 1 "$database") - disk1))) | $peer"
}

say "| | writer: ms | WAL, MB | disk, MB | each peer: further ms | WAL, MB | disk, MB |"
say "| --- | ---: | ---: | ---: | ---: | ---: | ---: |"
line "\`TRUNCATE\` on a plain server" plain "TRUNCATE t"
line "a new partition" postgres "DROP TABLE rest; $partition"
line "\`TRUNCATE\`" postgres "TRUNCATE t"
say ""
say "$(q 1 postgres "SELECT split_part(version(), ' (', 1)"), $rows rows, $size MB with the index."
