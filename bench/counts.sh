#!/usr/bin/env bash
# bench/counts.sh: the instructions that a backend runs for a write, on a node and on a plain
# server, and those that the node's peer runs to apply it; a table in Markdown.  make -s bench-counts
#
# Valgrind's callgrind counts them, so the figures do not depend on what else the machine does.
# They leave out the kernel, cache misses and background processes.  The peer is down during the
# writes, and then applies them in transactions of 30 rows, as it would under a steady load.
#
#   ONLY="insert copy"   picks loads
#   LEADER=1             compares a session that asks for the leader with one that does not
#   TIMES=n              transactions that are counted, after 300 that warm the session up
#   PROFILES=folder      keeps a profile of each figure, for callgrind_annotate
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

loads=${ONLY:-first again insert order tpcb table copy delete}
[ -z "${LEADER:-}" ] || loads=${ONLY:-select again insert order tpcb}
times=${TIMES:-1000}
bulk_rows=20000
tables=40
declare -A ports=([plain]=1 [pg_converge]=2 [receiver]=3 [asking]=2) counts units

# Callgrind writes a profile, and begins the next one, whenever a process calls this function.
# The writer calls it in a query, and the receiver in a trigger on the table "marks".
marker=pg_trigger_depth

declare -A titles=(
	[select]='`SELECT` of one row'
	[first]='`UPDATE` of a row whose state is packed'
	[again]='`UPDATE` of a row that was just written'
	[insert]='`INSERT` of one row'
	[order]='an order: `INSERT` with foreign keys, and `UPDATE`'
	[tpcb]="pgbench's TPC-B"
	[table]="a connection's first \`UPDATE\` of a table"
	[copy]='`COPY`, for each row'
	[delete]='a bulk `DELETE`, for each row')

# script LOAD: print the pgbench script of a load, in which :turn counts the transactions.
script()
{
	case $1 in
		select) printf '%s\n' '\set id permute(:turn, 100000, 1) + 1' 'SELECT n FROM wide WHERE id = :id;' ;;
		first) printf '%s\n' '\set id permute(:turn, 100000, 1) + 1' 'UPDATE wide SET n = n + 1 WHERE id = :id;' ;;
		again) printf '%s\n' '\set id permute(:turn % 100, 100000, 1) + 1' 'UPDATE wide SET n = n + 1 WHERE id = :id;' ;;
		insert) say "INSERT INTO growing VALUES (nextval('ids'), 1, '$(printf '%084d' 0)');" ;;
		order)
			printf '%s\n' '\set customer random(1, 20000)' '\set article random(1, 10000)' 'BEGIN;' \
				"INSERT INTO orders VALUES (nextval('ids'), :customer, :article, 9.99, now());" \
				'UPDATE customers SET balance = balance - 9.99 WHERE id = :customer;' 'COMMIT;'
			;;
		tpcb) "$CVG_BIN/pgbench" --show-script=tpcb-like 2>&1 | sed '/^--/d' ;;
		table) say 'UPDATE small_:turn SET n = n + 1 WHERE id = 1;' ;;
		copy) say "COPY loaded_:turn FROM '$CVG_WORK/rows';" ;;
		delete) say 'DELETE FROM emptied_:turn;' ;;
	esac
}

# start_new SYSTEM KIND: create a server, and start it.
start_new()
{
	bench_initdb "$1" "${ports[$1]}" "$2"
	as_user tee -a "$CVG_WORK/$1/postgresql.conf" >/dev/null <<-CONF
		full_page_writes = off
		maintenance_io_concurrency = 0	# under valgrind, apply may take all reads for slow ones
		converge.apply_batch_rows = 30
		converge.compare_interval = 0
		converge.connect_timeout = 600
	CONF
	cvg_start "$CVG_WORK/$1"
	q "${ports[$1]}" postgres "ALTER DATABASE postgres OWNER TO app; GRANT pg_read_server_files TO app"
}

# create_tables PORT: create the tables of all loads.
create_tables()
{
	q "$1" postgres "SET ROLE app; CREATE SEQUENCE ids CACHE 1000;
		CREATE TABLE wide (id int PRIMARY KEY, n int, filler text);
		CREATE TABLE growing (id bigint PRIMARY KEY, n int, filler text);
		CREATE TABLE customers (id int PRIMARY KEY, name text, balance numeric);
		CREATE TABLE articles (id int PRIMARY KEY, name text);
		CREATE TABLE orders (id bigint PRIMARY KEY, customer int REFERENCES customers,
			article int REFERENCES articles, amount numeric, placed timestamptz);
		CREATE INDEX ON orders (customer); CREATE INDEX ON orders (article); CREATE INDEX ON orders (placed);
		CREATE TABLE loaded_1 (id int PRIMARY KEY, n int, t text);
		CREATE TABLE loaded_2 (LIKE loaded_1 INCLUDING ALL);
		$(seq -f 'CREATE TABLE emptied_%g (LIKE loaded_1 INCLUDING ALL);' 2)
		$(seq -f 'CREATE TABLE small_%g (id int PRIMARY KEY, n int);' "$tables")
		CREATE TABLE marks (id bigint PRIMARY KEY DEFAULT nextval('ids'));
		CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM $marker(); RETURN NULL; END';
		CREATE TRIGGER mark AFTER INSERT ON marks FOR EACH ROW EXECUTE FUNCTION mark();
		ALTER TABLE marks ENABLE REPLICA TRIGGER mark"
	as_user "$CVG_BIN/pgbench" -i -q -I tp -h "$CVG_WORK" -p "$1" -U app postgres 2>/dev/null
}

# fill_tables PORT: insert the rows that the loads start from.
fill_tables()
{
	q "$1" postgres "INSERT INTO wide SELECT i, 0, repeat('0', 84) FROM generate_series(1, 100000) i;
		INSERT INTO customers SELECT i, 'customer ' || i, 0 FROM generate_series(1, 20000) i;
		INSERT INTO articles SELECT i, 'article ' || i FROM generate_series(1, 10000) i;
		$(seq -f 'INSERT INTO small_%g SELECT i, 0 FROM generate_series(1, 100) i;' "$tables")
		$(seq -f "INSERT INTO emptied_%g SELECT i, i, md5(i::text) FROM generate_series(1, $bulk_rows) i;" 2)
		INSERT INTO pgbench_accounts SELECT i, 1, 0, '' FROM generate_series(1, 100000) i;
		INSERT INTO pgbench_tellers SELECT i, 1, 0 FROM generate_series(1, 10) i;
		INSERT INTO pgbench_branches VALUES (1, 0)"
}

# finish SYSTEM: vacuum a server, and stop it.
finish()
{
	q "${ports[$1]}" postgres "VACUUM ANALYZE"
	cvg_stop "$CVG_WORK/$1"
}

prepare_plain()
{
	start_new plain plain
	create_tables "${ports[plain]}"
	fill_tables "${ports[plain]}"
	finish plain
}

prepare_group()
{
	local writer=${ports[pg_converge]} peer=${ports[receiver]} address="host=$CVG_WORK dbname=postgres user=replicator port"
	local quiet='SET client_min_messages = error'

	start_new pg_converge pg_converge
	start_new receiver pg_converge
	create_tables "$writer"
	q "$writer" postgres "CREATE EXTENSION pg_converge"
	q "$peer" postgres "CREATE EXTENSION pg_converge"
	q "$writer" postgres "$quiet; SELECT converge.create_group('writer', '$address=$writer', ddl => true)" >/dev/null
	PGOPTIONS='-c client_min_messages=error' q "$peer" postgres \
		"SELECT converge.join_group('peer', '$address=$peer', '$address=$writer', ddl => true)" >/dev/null
	fill_tables "$writer"
	q "$writer" postgres "SELECT converge.wait_for_sync('10min')" >/dev/null
	finish receiver
	finish pg_converge
}

# start_counted SYSTEM: start a server under callgrind.
start_counted()
{
	as_user valgrind -q --tool=callgrind --vgdb=no --dump-before=$marker --callgrind-out-file="$CVG_WORK/profile.%p" \
		"$CVG_BIN/postgres" -D "$CVG_WORK/$1" >>"$CVG_WORK/$1.log" 2>&1 &
	until_says 300 ready awk 'NR == 8 { print $1 }' "$CVG_WORK/$1/postmaster.pid" || die "$(tail "$CVG_WORK/$1.log")"
}

# record SYSTEM LOAD PROFILE: enter the instructions for each transaction or row in "counts".
record()
{
	counts[$1.$2]=$(($(sed -n 's/^totals: //p' "$3") / units[$2]))
	[ -z "${PROFILES:-}" ] || install -D -m 644 "$3" "$PROFILES/$1.$2.callgrind"
}

# count_writer SYSTEM LOAD: run a load, and count its backend.
count_writer()
{
	local warm=300 counted=$times rows=1 mode=prepared mark='INSERT INTO marks DEFAULT VALUES;'

	case $2 in
		table) warm=10 counted=$((tables - 10)) mode=simple ;;
		copy | delete) warm=1 counted=1 mode=simple rows=$bulk_rows ;;
	esac
	units[$2]=$((counted * rows))
	printf '%s\n' '\set turn :turn + 1' \
		"\\if :turn = $warm + 1" "$mark" "SELECT $marker();" '\endif' \
		"$(script "$2")" \
		"\\if :turn = $warm + $counted" "SELECT $marker();" "$mark" '\endif' |
		as_user tee "$CVG_WORK/load.sql" >/dev/null
	as_user "$CVG_BIN/pgbench" -n -h "$CVG_WORK" -p "${ports[$1]}" -U app -M $mode --random-seed=1 -s 1 -D turn=0 \
		-t $((warm + counted)) -f "$CVG_WORK/load.sql" postgres >"$CVG_WORK/pgbench.out" 2>&1 ||
		die "$(cat "$CVG_WORK/pgbench.out")"
	record "$1" "$2" "$CVG_WORK"/profile.*.2
	rm "$CVG_WORK"/profile.*.[12]
}

# count_writers SYSTEM: count the backend of each load.
count_writers()
{
	local load

	start_counted "$1"
	for load in $loads; do count_writer "$1" "$load"; done
	cvg_stop "$CVG_WORK/$1"
}

# count_marks: print how many profiles have been written at a mark.
count_marks()
{
	find "$CVG_WORK" -maxdepth 1 -name 'profile.*.*' | wc -l
}

# count_receiver: let the peer apply all loads.  Every second profile is between the marks of a load.
count_receiver()
{
	local load number=0

	cvg_start "$CVG_WORK/pg_converge"
	start_counted receiver
	until_says 3600 $((2 * ${#units[@]})) count_marks || die "$(tail "$CVG_WORK/receiver.log")"
	cvg_stop "$CVG_WORK/pg_converge"
	cvg_stop "$CVG_WORK/receiver"
	for load in $loads; do
		number=$((number + 2))
		record receiver "$load" "$CVG_WORK"/profile.*."$number"
	done
}

# compare_leader: count each load in two sessions of one server, and print the table.  An earlier run
# has left the rows as both find them.
compare_leader()
{
	local load

	start_counted pg_converge
	q "${ports[asking]}" postgres "SELECT converge.set_leader('writer', force => true)" >/dev/null
	printf '%s\n' '| instructions | any session | asks for the leader | added |' '| --- | ---: | ---: | ---: |'
	for load in $loads; do
		count_writer pg_converge "$load"
		count_writer pg_converge "$load"
		PGOPTIONS='-c converge.require_leader=on' count_writer asking "$load"
		awk -v title="${titles[$load]}" -v any="${counts[pg_converge.$load]}" -v asks="${counts[asking.$load]}" \
			'BEGIN { printf "| %s | %d | %d | %.2f %% |\n", title, any, asks, 100 * (asks / any - 1) }'
	done
	cvg_stop "$CVG_WORK/pg_converge"
}

for load in $loads; do
	[ -n "${titles[$load]:-}" ] || die "there is no load \"$load\"; there are: ${!titles[*]}"
done
cvg_begin_built --packages valgrind
seq "$bulk_rows" | awk '{ print $1 "\t" $1 * 7 % 1000 "\trow" }' | as_user tee "$CVG_WORK/rows" >/dev/null
if [ -n "${LEADER:-}" ]; then
	prepare_group
	compare_leader
	exit
fi
prepare_plain
count_writers plain
prepare_group
count_writers pg_converge
count_receiver

printf '%s\n' '| instructions | plain | writer | added | ratio | receiver |' '| --- | ---: | ---: | ---: | ---: | ---: |'
for load in $loads; do
	awk -v title="${titles[$load]}" -v plain="${counts[plain.$load]}" -v ours="${counts[pg_converge.$load]}" \
		-v receiver="${counts[receiver.$load]}" \
		'BEGIN { printf "| %s | %d | %d | %d | %.2f | %d |\n", title, plain, ours, ours - plain, ours / plain, receiver }'
done
