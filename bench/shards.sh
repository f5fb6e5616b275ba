#!/usr/bin/env bash
# bench/shards.sh: what a node stores and applies with 1, 2 and 4 groups, and what a statement
# through the router costs; tables in Markdown.  make -s bench-shards
#
# All figures are counts, so they depend on neither the machine nor the build.  Each group has a
# node on each of two servers.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
rows=4000

"$CVG_ROOT/tools/setup.sh"
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
cvg_work_begin
cvg_private_install "$pc"
cvg_install quick || die "the build failed"
export PGOPTIONS='-c client_min_messages=error'

for port in 1 2; do
	cvg_initdb "$CVG_WORK/s$port" $port
	say "shared_preload_libraries = 'pg_converge'" | as_user tee -a "$CVG_WORK/s$port/postgresql.conf" >/dev/null
	cvg_start "$CVG_WORK/s$port"
	q $port postgres "CREATE ROLE app LOGIN; GRANT SET ON PARAMETER session_replication_role TO app"
done

# add_group NUMBER: create a group, and declare it as a shard.
add_group()
{
	local db=g$1 address="host=$CVG_WORK dbname=g$1 user=postgres port" port

	for port in 1 2; do
		q $port postgres "CREATE DATABASE $db OWNER app"
		q $port "$db" "CREATE EXTENSION pg_converge"
	done
	q 1 "$db" "ALTER DATABASE $db SET converge.id_share_range = '$((2 * $1 - 1))-$((2 * $1))';
		CREATE EXTENSION dblink; CREATE EXTENSION postgres_fdw; SET ROLE app; CREATE TABLE t (id int PRIMARY KEY, v int)"
	q 1 "$db" "SELECT converge.create_group('${db}a', '$address=1', ddl => true)"
	q 2 "$db" "SELECT converge.join_group('${db}b', '$address=2', '$address=1', ddl => true)"
	q 1 g1 "SET converge.consistency_timeout = '1min';
		SELECT converge.add_shard('$db', 'host=$CVG_WORK,$CVG_WORK port=1,2 dbname=$db')"
	[ "$1" != 1 ] || q 1 g1 "SELECT converge.shard_table('t', 'id')"
	q 1 g1 "SELECT converge.create_router();
		CREATE USER MAPPING FOR PUBLIC SERVER converge_$db OPTIONS (user 'app', password_required 'false')" \
		2>"$CVG_WORK/router.err" || die "$(cat "$CVG_WORK/router.err")"
} >/dev/null

# on_second_nodes GROUPS QUERY: a line for each group, once its second node has caught up.
on_second_nodes()
{
	local g

	for g in $(seq "$1"); do
		# the second call returns after another answer, before which the link has updated its statistics
		q 2 "g$g" "SELECT converge.wait_for_sync('1min'), converge.wait_for_sync('1min')" >/dev/null
		q 2 "g$g" "$2"
	done
}

range() { sort -n | awk '{ n[NR] = $1; sum += $1 } END { printf "%d (%d to %d)", sum / NR, n[1], n[NR] }'; }

say "| groups | buckets moved | rows stored on a node | changes applied by a node |"
say "| --- | --- | --- | --- |"
groups=0
applied='SELECT sum(rows) FROM converge.stat_peers'
for wanted in 1 2 4; do
	while [ $groups -lt $wanted ]; do add_group $((++groups)); done
	[ $groups != 1 ] || q 1 g1 "INSERT INTO router.t SELECT g, 0 FROM generate_series(1, $rows) g"
	moved=$(q 1 g1 "SET converge.consistency_timeout = '1min'; SELECT converge.rebalance_shards()")
	before=$(on_second_nodes $groups "$applied")
	q 1 g1 "UPDATE router.t SET v = $groups"
	changes=$(paste <(on_second_nodes $groups "$applied") <(say "$before") | awk '{ print $1 - $2 }' | range)
	say "| $groups | $moved | $(on_second_nodes $groups 'SELECT count(*) FROM t' | range) | $changes |"
done

# round_trips STATEMENT: how many messages the shards answer for it, in a session that is connected.
round_trips()
{
	local before

	before=$(wc -l <"$CVG_WORK/s1.log")
	as_user "$CVG_BIN/psql" -Xq -v ON_ERROR_STOP=1 -h "$CVG_WORK" -p 1 -U postgres -d g1 \
		-c "SELECT count(*) FROM router.t" -c "DO 'BEGIN RAISE LOG ''begin counting''; END'" -c "$1" >/dev/null
	tail -n +"$((before + 1))" "$CVG_WORK/s1.log" | sed -n '/LOG: *begin counting/,$p' |
		grep -cE 'postgres_fdw LOG: +duration: [0-9.]+ ms +(statement|parse pgsql_fdw|execute)' || true
}

q 1 postgres "ALTER ROLE app SET log_min_duration_statement = 0"
say ""
say "| statement, with 4 groups | round trips, direct | through the router |"
say "| --- | --- | --- |"
for statement in "SELECT v FROM @ WHERE id = 7" "UPDATE @ SET v = v + 1 WHERE id = 7" "INSERT INTO @ VALUES (0, 0)" \
	"DELETE FROM @ WHERE id = 7" "SELECT * FROM @ WHERE v < 0"; do
	direct=1
	[[ $statement != *"v < 0" ]] || direct=4
	say "| \`${statement/@/t}\` | $direct | 1 + $(round_trips "${statement/@/router.t}") |"
done
