#!/usr/bin/env bash
# tools/valgrind.sh: two nodes of one server under valgrind's memcheck.   make valgrind
#
# They go through each kind of change, conflicts, deletes, quarantine and a restart, on the server
# with assertions of tools/server.sh.  Every report that has pg_converge.so in its stack is a failure.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

pc=$("$CVG_ROOT/tools/server.sh" assertions)
cvg_work_begin
install -m 644 "${pc%/bin/*}/source/src/tools/valgrind.supp" "$CVG_WORK/"
cvg_private_install "$pc"
cvg_build_install || die "the build failed"
data=$CVG_WORK/data
cvg_initdb "$data" 1
as_user tee -a "$data/postgresql.conf" >/dev/null <<-CONF
	shared_preload_libraries = 'pg_converge'
	authentication_timeout = '10min'
	wal_sender_timeout = 0
	converge.connect_timeout = '5min'
	converge.tombstone_retention = 0
CONF

# Under valgrind every process writes a log of its own.
start_server()
{
	as_user valgrind --quiet --trace-children=yes --leak-check=no --track-origins=yes \
		--error-limit=no --time-stamp=no --gen-suppressions=no \
		--suppressions="$CVG_WORK/valgrind.supp" --log-file="$CVG_WORK/valgrind.%p.log" \
		"$CVG_BIN/postgres" -D "$data" >>"$data.log" 2>&1 &
	until_q 1 postgres 'SELECT 1' 1 300 || { tail -n 20 "$data.log" >&2; die "the server does not start"; }
}

stop_server()
{
	as_user "$CVG_BIN/pg_ctl" -D "$data" -w -s -t 300 -m fast stop
	wait || true
}

start_server
# Each database is the other's peer.
for n in one two; do
	q 1 postgres "CREATE DATABASE $n"
	q 1 postgres "ALTER DATABASE $n SET converge.node_name = '$n'"
	q 1 postgres "ALTER DATABASE $n SET converge.peers = 'one=host=$CVG_WORK port=1 dbname=one user=postgres, two=host=$CVG_WORK port=1 dbname=two user=postgres'"
	q 1 $n "CREATE EXTENSION pg_converge"
	q 1 $n "CREATE TABLE t (id int PRIMARY KEY, n int, v text, w numeric, x jsonb, y text[] CHECK (cardinality(y) < 9))"
	q 1 $n "CREATE TABLE u (id int PRIMARY KEY, code int UNIQUE); CREATE TABLE h (id int, v text)"
	q 1 $n "SELECT count(converge.replicate(x)) FROM unnest('{t,u,h}'::regclass[]) x" >/dev/null
done
synced() { q 1 "$1" "SELECT converge.wait_for_sync('600s')" >/dev/null; }
equal()
{
	until_q 1 one "SELECT (SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming') > 0" t 300
	synced one && synced two && synced one || return 1
	for t in t u h; do
		[ "$(q 1 one "SELECT converge.digest('$t')")" = "$(q 1 two "SELECT converge.digest('$t')")" ] || return 1
	done
}
rounds=0
for round in 1 2; do
	for n in one two; do
		[ $n = one ] && k=$((round * 2)) || k=$((round * 2 + 1))
		q 1 $n "INSERT INTO t SELECT i, i, repeat('v', i * 50), i / 7.0, jsonb_build_object('i', i), ARRAY['a', i::text] FROM generate_series(1, 60) i ON CONFLICT (id) DO UPDATE SET v = excluded.v || '$n'"
		q 1 $n "UPDATE t SET n = n + 1 WHERE id % 3 = 0; UPDATE t SET id = -$k WHERE id = $k + 20; DELETE FROM t WHERE id % 7 = $round"
		q 1 $n "INSERT INTO u SELECT i + $k * 100, i FROM generate_series(1, 10) i ON CONFLICT DO NOTHING"
		q 1 $n "INSERT INTO h SELECT i, '$n' FROM generate_series(1, 200) i; DELETE FROM h WHERE id % 2 = 0 AND v = '$n'"
		q 1 $n "BEGIN; SAVEPOINT s; UPDATE t SET v = 'gone'; ROLLBACK TO s; UPDATE t SET w = w + 1 WHERE id < 9; COMMIT"
		q 1 $n "INSERT INTO t SELECT i, i, repeat(md5(i::text), 900) FROM generate_series(1000, 1100) i ON CONFLICT DO NOTHING; DELETE FROM t WHERE id >= 1000"
		q 1 $n "SELECT count(*) FROM converge.stat_peers, converge.conflicts, converge.quarantine, converge.tables, converge.hints, converge.node_info()" >/dev/null
	done
	if equal; then
		rounds=$((rounds + 1))
	fi
	[ $round = 2 ] || { stop_server; start_server; }
done
stop_server

# A block of valgrind's log is one report; those of ours count.
reports=$(awk 'FNR == 1 { block = "" }
	/^==[0-9]+== *$/ { if (block ~ /pg_converge/) n++; block = ""; next }
	{ block = block "\n" $0 }
	END { if (block ~ /pg_converge/) n++; print n + 0 }' "$CVG_WORK"/valgrind.*.log)
if [ "$reports" -gt 0 ]; then
	grep -h -B 4 -A 12 pg_converge "$CVG_WORK"/valgrind.*.log | head -n 100
fi
failed=$((2 - rounds + (reports > 0)))
say "# $(ls "$CVG_WORK"/valgrind.*.log | wc -l) processes, $reports reports of valgrind about pg_converge, $rounds of 2 rounds ended equal"
say "$((3 - failed)) passed, $failed failed"
[ $failed -eq 0 ]
