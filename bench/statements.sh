#!/usr/bin/env bash
# bench/statements.sh: the CPU time of everyday statements in their own session, on a node of a group
# of two and on a plain server, and what the node's peer then spends; a table in Markdown.
#   make -s bench-statements [ONLY=regex] [ROUNDS=n] [RELEASE=2.0.0]
#
# ONLY picks lines by their titles.  Each round has new tables, and the lowest figure is shown, since
# other work on the machine can only add to it.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

writer=1 peer=2 plain=3

app() { PGOPTIONS='-c role=app -c client_min_messages=error' q "$1" postgres "$2" >/dev/null; }
await_peer() { q $writer postgres "SELECT converge.wait_for_sync('10min')" >/dev/null; }

# session_time PORT: run the file "script", and print the nanoseconds that its backend has spent.
session_time()
{
	# shellcheck disable=SC2016
	local clock='\! cut -d" " -f1 /proc/$BACKEND/schedstat'

	printf '%s\n' 'SELECT pg_backend_pid() \gset' '\setenv BACKEND :pg_backend_pid' '\o /dev/null' \
		"$clock" "\\i $CVG_WORK/script" "$clock" |
		PGOPTIONS='-c client_min_messages=error' as_user "$CVG_BIN/psql" -XqAt -v ON_ERROR_STOP=1 \
			-h "$CVG_WORK" -p "$1" -U app -d postgres | awk 'NR == 1 { a = $1 } NR == 2 { printf "%.0f", $1 - a }'
}

# server_time PORT: print the nanoseconds that a server's processes have spent, also those that have ended.
server_time()
{
	local postmaster child

	read -r postmaster <"$CVG_WORK/n$1/postmaster.pid"
	{
		awk -v hz="$(getconf CLK_TCK)" '{ printf "%.0f\n", ($16 + $17) * 1e9 / hz }' "/proc/$postmaster/stat"
		for child in $(pgrep -P "$postmaster"); do cat "/proc/$child/schedstat" 2>/dev/null || true; done
	} | awk '{ sum += $1 } END { printf "%.0f", sum }'
}

# run_round SETUP: print the nanoseconds of the plain server, the writer and the peer.
run_round()
{
	local port own ours before

	for port in $plain $writer; do
		app "$port" "CREATE SCHEMA app"
		app "$port" "$1" || return 1
	done
	await_peer
	own=$(session_time $plain) || return 1
	before=$(server_time $peer)
	ours=$(session_time $writer) || return 1
	await_peer
	say "$own $ours $(($(server_time $peer) - before))"
}

# measure TITLE SETUP TIMES SQL: print a line of the table.  In SQL, @ is the number of the run.
measure()
{
	local i rounds=

	[[ $1 =~ ${ONLY:-.} ]] || return 0
	for ((i = 1; i <= $3; i++)); do say "${4//@/$i};"; done >"$CVG_WORK/script"
	for ((i = 0; i < ${ROUNDS:-3}; i++)); do
		rounds+=$(run_round "$2")$'\n' || [ -n "${RELEASE:-}" ] || die "\"$1\" has failed"
		app $plain "DROP SCHEMA IF EXISTS app CASCADE"
		app $writer "DROP SCHEMA IF EXISTS app CASCADE"
	done
	awk -v title="$1" -v n="$3" '
		NF == 3 { for (i = 1; i <= 3; i++) if (!(i in least) || $i < least[i]) least[i] = $i }
		END {
			if (!(1 in least)) printf "| %s | | refused | | |\n", title
			else printf "| %s | %.3f | %.3f | %.1f | %.3f |\n", title, least[1] / n / 1e6, least[2] / n / 1e6,
				least[2] / least[1], least[3] / n / 1e6
		}' <<<"$rounds"
}

# These print SQL that makes the table t, or a value for it.
fill() { say "INSERT INTO t SELECT i, i, md5(i::text) FROM generate_series(1, $1) i"; }
rows() { say "CREATE TABLE t (id int PRIMARY KEY${2:-}, n int, v text); $(fill "$1")"; }
one_row() { say "CREATE TABLE t (id int PRIMARY KEY, n int, v $1); INSERT INTO t VALUES (1, 0, $2)"; }
partitions()
{
	say "CREATE TABLE t (id int PRIMARY KEY, n int, v text) PARTITION BY RANGE (id);
		CREATE TABLE part PARTITION OF t FOR VALUES FROM (0) TO (999999); $(fill "$1")"
}
counters()
{
	say "CREATE TABLE t (id int PRIMARY KEY, c converge.counter);
		INSERT INTO t SELECT i, i % 100 FROM generate_series(1, $1) i"
}
text="(SELECT string_agg(left(md5(i::text), 1 + i % 8), ' ') FROM generate_series(1, 18000) i)"
object="(SELECT jsonb_object_agg('k' || i, jsonb_build_object('a', i, 'b', md5(i::text))) FROM generate_series(1, 1000) i)"
items="ARRAY(SELECT md5(i::text) FROM generate_series(1, 1000) i)"

measure_rows()
{
	measure "read by key" "$(rows 10000)" 2000 "SELECT * FROM t WHERE id = @"
	measure "update by key" "$(rows 10000)" 2000 "UPDATE t SET n = n + 1 WHERE id = @"
	measure "update by key, in a partition" "$(partitions 10000)" 2000 "UPDATE t SET n = n + 1 WHERE id = @"
	measure "update by a deferrable key" "$(rows 10000 ' DEFERRABLE')" 2000 "UPDATE t SET n = n + 1 WHERE id = @"
	measure "upsert" "$(rows 1000)" 2000 "INSERT INTO t VALUES (@, 1) ON CONFLICT (id) DO UPDATE SET n = t.n + 1"
	measure "insert of 200,000 rows" "$(rows 0)" 1 "$(fill 200000)"
	measure "insert of 200,000 rows with an \`oid\`" "CREATE TABLE t (id int PRIMARY KEY, n oid, v text)" 1 "$(fill 200000)"
	measure "update of 200,000 rows" "$(rows 200000)" 1 "UPDATE t SET n = n + 1"
	measure "delete of 200,000 rows" "$(rows 200000)" 1 "DELETE FROM t"
	measure "delete of 200,000 rows of a partition" "$(partitions 200000)" 1 "DELETE FROM t"
}

measure_merging()
{
	measure "counter" "$(one_row converge.counter 0)" 2000 "UPDATE t SET v = v + 1"
	measure "new keys for 20,000 counters" "$(counters 20000)" 1 "UPDATE t SET id = -id"
	measure "one word in a \`merged_text\` of 100 kB" "$(one_row converge.merged_text "$text")" 100 \
		"UPDATE t SET v = overlay(v PLACING ' w@ ' FROM @ * 900 FOR 0)"
	measure "one item in a \`merged_list\` of 1,000" "$(one_row converge.merged_list "$items")" 200 \
		"UPDATE t SET v = v || 'x@'::text"
	measure "one key in a \`merged_jsonb\` of 1,000" "$(one_row converge.merged_jsonb "$object")" 100 \
		"UPDATE t SET v = jsonb_set(v, '{k@,a}', '0')"
	measure "grouping by 100,000 values of \`pncounter\`" "CREATE TABLE t (id int PRIMARY KEY, c converge.pncounter);
		INSERT INTO t SELECT i, i % 100 FROM generate_series(1, 100000) i" 3 "SELECT c, count(*) FROM t GROUP BY c"
	measure "sorting 100,000 values of \`pncounter\`" "CREATE TABLE t (id int PRIMARY KEY, c converge.pncounter);
		INSERT INTO t SELECT i, i * 7919 % 100003 FROM generate_series(1, 100000) i" 3 "SELECT id FROM t ORDER BY c OFFSET 99999"
}

measure_commands()
{
	local token="ALTER TABLE t ADD token@ uuid DEFAULT gen_random_uuid()" view
	local detach="ALTER TABLE t DETACH PARTITION part" attach="ALTER TABLE t ATTACH PARTITION part FOR VALUES FROM (0) TO (999999)"

	measure "create table" "SELECT" 30 "CREATE TABLE t@ (id serial PRIMARY KEY, v text UNIQUE)"
	measure "add a column" "$(rows 1000)" 30 "ALTER TABLE t ADD c@ int"
	measure "add a column and fill 100 rows" "$(rows 100)" 30 "BEGIN; ALTER TABLE t ADD c@ int; UPDATE t SET c@ = n; COMMIT"
	measure "add a random column to 100 rows" "$(rows 100)" 20 "$token"
	measure "add a random column to 200,000 rows" "$(rows 200000)" 1 "$token"
	measure "disable and enable triggers" "$(rows 10);
		CREATE TRIGGER same BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()" 30 \
		"ALTER TABLE t DISABLE TRIGGER same; ALTER TABLE t ENABLE TRIGGER same"
	view="CREATE MATERIALIZED VIEW m AS SELECT * FROM t; CREATE UNIQUE INDEX ON m (id)"
	measure "refresh 100 rows concurrently" "$(rows 100); $view" 10 "REFRESH MATERIALIZED VIEW CONCURRENTLY m"
	measure "refresh 100,000 rows concurrently" "$(rows 100000); $view" 1 "REFRESH MATERIALIZED VIEW CONCURRENTLY m"
	measure "detach and attach 100 rows" "$(partitions 100)" 20 "$detach; $attach"
	measure "detach 200,000 rows" "$(partitions 200000)" 1 "$detach"
	measure "detach 100,000 rows and as many deletes" "$(partitions 200000); DELETE FROM t WHERE id % 2 = 0" 1 "$detach"
	measure "attach 200,000 rows" "$(partitions 200000); $detach" 1 "$attach"
	measure "drop a partition of 200,000 rows" "$(partitions 200000)" 1 "DROP TABLE part"
}

# shellcheck disable=SC2119
cvg_begin_built
bench_group $writer $peer
bench_default_initdb plain $plain plain
cvg_start "$CVG_WORK/plain"
q $plain postgres "ALTER DATABASE postgres OWNER TO app; CREATE SCHEMA converge AUTHORIZATION app;
	CREATE DOMAIN converge.counter bigint; CREATE DOMAIN converge.pncounter bigint; CREATE DOMAIN converge.merged_text text;
	CREATE DOMAIN converge.merged_list text[]; CREATE DOMAIN converge.merged_jsonb jsonb"
for port in $writer $peer $plain; do
	for setting in "autovacuum = off" "max_wal_size = '16GB'" "max_parallel_workers_per_gather = 0" "jit = off"; do
		q "$port" postgres "ALTER SYSTEM SET $setting"
	done
	q "$port" postgres "SELECT pg_reload_conf()" >/dev/null
done

printf '%s\n' '| CPU ms | plain | writer | ratio | peer |' '| --- | ---: | ---: | ---: | ---: |'
measure_rows
measure_merging
measure_commands
