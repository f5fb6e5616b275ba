#!/usr/bin/env bash
# bench/counts.sh: the instructions that a backend runs for a write, on a node and on a plain
# server; a table in Markdown.  make -s bench-counts
#
# Valgrind's callgrind counts them, so the figures do not depend on what else the machine does.
# They leave out the kernel, cache misses, background processes and the other nodes.
#
#   ONLY="insert copy"   picks loads
#   TIMES=n              transactions that are counted, after 300 that warm the session up
#   PROFILES=folder      keeps a profile of each figure, for callgrind_annotate
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

loads=${ONLY:-first again insert tpcb copy}
times=${TIMES:-1000}
copy_rows=20000
declare -A ports=([plain]=1 [pg_converge]=2) counts

# Callgrind writes a profile, and begins the next one, whenever a backend calls this function.
marker=pg_trigger_depth

declare -A titles=(
	[first]='`UPDATE` of a row whose state is packed'
	[again]='`UPDATE` of a row that was just written'
	[insert]='`INSERT` of one row'
	[tpcb]="pgbench's TPC-B"
	[copy]='`COPY`, for each row')

# script LOAD: print the pgbench script of a load, in which :turn counts the transactions.
script()
{
	case $1 in
		first) printf '%s\n' '\set id permute(:turn, 100000, 1) + 1' 'UPDATE wide SET n = n + 1 WHERE id = :id;' ;;
		again) printf '%s\n' '\set id permute(:turn % 100, 100000, 1) + 1' 'UPDATE wide SET n = n + 1 WHERE id = :id;' ;;
		insert) say "INSERT INTO growing VALUES (nextval('ids'), 1, '$(printf '%084d' 0)');" ;;
		tpcb) "$CVG_BIN/pgbench" --show-script=tpcb-like 2>&1 | sed '/^--/d' ;;
		copy) say "COPY loaded_:turn FROM '$CVG_WORK/rows';" ;;
	esac
}

# prepare SYSTEM: make a server with the tables of all loads, and stop it.
prepare()
{
	local port=${ports[$1]}

	bench_initdb "$1" "$port" "$1"
	say "full_page_writes = off" | as_user tee -a "$CVG_WORK/$1/postgresql.conf" >/dev/null
	cvg_start "$CVG_WORK/$1"
	q "$port" postgres "ALTER DATABASE postgres OWNER TO app; GRANT pg_read_server_files TO app"
	q "$port" postgres "SET ROLE app; CREATE SEQUENCE ids CACHE 1000;
		CREATE TABLE wide (id int PRIMARY KEY, n int, filler text);
		CREATE TABLE growing (id bigint PRIMARY KEY, n int, filler text);
		CREATE TABLE loaded_1 (id int PRIMARY KEY, n int, t text);
		CREATE TABLE loaded_2 (LIKE loaded_1 INCLUDING ALL)"
	as_user "$CVG_BIN/pgbench" -i -q -I tp -h "$CVG_WORK" -p "$port" -U app postgres 2>/dev/null
	if [ "$1" = pg_converge ]; then
		q "$port" postgres "CREATE EXTENSION pg_converge"
		q "$port" postgres "SET client_min_messages = error; SELECT converge.create_group('writer',
			'host=$CVG_WORK port=$port dbname=postgres user=replicator', ddl => true)" >/dev/null
	fi
	q "$port" postgres "INSERT INTO wide SELECT i, 0, repeat('0', 84) FROM generate_series(1, 100000) i;
		INSERT INTO pgbench_accounts SELECT i, 1, 0, '' FROM generate_series(1, 100000) i;
		INSERT INTO pgbench_tellers SELECT i, 1, 0 FROM generate_series(1, 10) i;
		INSERT INTO pgbench_branches VALUES (1, 0)"
	q "$port" postgres "VACUUM ANALYZE"
	cvg_stop "$CVG_WORK/$1"
}

# count SYSTEM LOAD: run a load, and enter its instructions for each transaction or row in "counts".
count()
{
	local warm=300 counted=$times units=$times mode=prepared profile

	[ "$2" != copy ] || warm=1 counted=1 units=$copy_rows mode=simple
	{
		printf '%s\n' '\set turn :turn + 1' "\\if :turn = $warm + 1 or :turn = $warm + $counted + 1" "SELECT $marker();" '\endif'
		printf '%s\n' "\\if :turn <= $warm + $counted" "$(script "$2")" '\endif'
	} | as_user tee "$CVG_WORK/load.sql" >/dev/null
	rm -f "$CVG_WORK"/profile.*.[12]
	as_user "$CVG_BIN/pgbench" -n -h "$CVG_WORK" -p "${ports[$1]}" -U app -M $mode --random-seed=1 -s 1 -D turn=0 \
		-t $((warm + counted + 1)) -f "$CVG_WORK/load.sql" postgres >"$CVG_WORK/pgbench.out" 2>&1 ||
		die "$(cat "$CVG_WORK/pgbench.out")"
	profile=$(ls "$CVG_WORK"/profile.*.2)
	counts[$1.$2]=$(($(sed -n 's/^totals: //p' "$profile") / units))
	[ -z "${PROFILES:-}" ] || install -D -m 644 "$profile" "$PROFILES/$1.$2.callgrind"
}

# count_all SYSTEM: start its server under callgrind, and count each load.
count_all()
{
	local load

	as_user valgrind -q --tool=callgrind --vgdb=no --dump-before=$marker --callgrind-out-file="$CVG_WORK/profile.%p" \
		"$CVG_BIN/postgres" -D "$CVG_WORK/$1" >>"$CVG_WORK/$1.log" 2>&1 &
	until_says 300 ready awk 'NR == 8 { print $1 }' "$CVG_WORK/$1/postmaster.pid" || die "$(tail "$CVG_WORK/$1.log")"
	for load in $loads; do count "$1" "$load"; done
	cvg_stop "$CVG_WORK/$1"
}

for load in $loads; do
	[ -n "${titles[$load]:-}" ] || die "there is no load \"$load\"; there are: ${!titles[*]}"
done
cvg_begin_built --packages valgrind
seq "$copy_rows" | awk '{ print $1 "\t" $1 * 7 % 1000 "\trow" }' | as_user tee "$CVG_WORK/rows" >/dev/null
for system in plain pg_converge; do
	prepare $system
	count_all $system
done

printf '%s\n' '| instructions of the writing backend | plain | pg_converge | ratio |' '| --- | ---: | ---: | ---: |'
for load in $loads; do
	awk -v title="${titles[$load]}" -v plain="${counts[plain.$load]}" -v ours="${counts[pg_converge.$load]}" \
		'BEGIN { printf "| %s | %d | %d | %.2f |\n", title, plain, ours, ours / plain }'
done
