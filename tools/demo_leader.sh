#!/usr/bin/env bash
# tools/demo_leader.sh: an application that was written for one server, in two datacenters: a
# switchover, a dead leader and its return, under load.   make demo LEADER=1
#
# paris and london have the rows, and tokyo is a witness.  They are servers of their own, in a
# temporary folder.  The clients are psql, with one connection string.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

declare -A port=([paris]=5501 [london]=5502 [tokyo]=5503)
db=shop

"$CVG_ROOT/tools/setup.sh"
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"

say "Building pg_converge for $("$pc" --version) ..."
cvg_work_begin
cvg_private_install "$pc"
cvg_install quick || die "the build failed"

on() { PGOPTIONS='-c client_min_messages=warning' q "${port[$1]}" $db "$2"; }
address() { say "'host=$CVG_WORK port=${port[$1]} dbname=$db user=replicator'"; }

# show NODE SQL: print a statement, and run it.
show()
{
	say "  $1=# $2;"
	on "$1" "$2" >/dev/null
}

# add_node NAME CALL: start a server, and make it a node.
add_node()
{
	cvg_initdb "$CVG_WORK/$1" "${port[$1]}"
	printf '%s\n' "shared_preload_libraries = 'pg_converge'" "converge.max_retry_interval = '1s'" |
		as_user tee -a "$CVG_WORK/$1/postgresql.conf" >/dev/null
	cvg_start "$CVG_WORK/$1"
	q "${port[$1]}" postgres 'CREATE ROLE replicator LOGIN; CREATE ROLE app LOGIN'
	q "${port[$1]}" postgres "CREATE DATABASE $db OWNER app"
	on "$1" 'CREATE EXTENSION pg_converge'
	on "$1" "SELECT converge.$2" >/dev/null
}

# Places orders until it is told to stop, and prints the node and the id of each confirmed one.
client()
{
	until [ -e "$CVG_WORK/stop" ]; do
		for _ in {1..200}; do
			say "INSERT INTO orders DEFAULT VALUES RETURNING current_setting('converge.node_name'), id;" \
				'SELECT WHERE pg_sleep(0.01) IS NULL;'
		done | as_user stdbuf -oL "$CVG_BIN/psql" -XqAt -v ON_ERROR_STOP=1 -d "$conninfo" 2>/dev/null ||
			sleep 0.05
	done
}

orders_at() { grep -c "^$1|" "$CVG_WORK/confirmed" || true; }

# Waits a second, and prints the orders that each node has confirmed since the last call.
declare -A shown=([paris]=0 [london]=0)
tick()
{
	local name now

	sleep 1
	printf '%4d s' $((SECONDS - began))
	for name in paris london; do
		now=$(orders_at $name)
		printf '   %s %4d orders' $name $((now - shown[$name]))
		shown[$name]=$now
	done
	say ""
}

# tick_until NODE SQL: show the seconds until the query says yes, and two more.
tick_until()
{
	local deadline=$((SECONDS + 60))

	until [ "$(on "$1" "$2" 2>/dev/null)" = t ]; do
		[ $SECONDS -lt $deadline ] || die "$1 does not say yes to: $2"
		tick
	done
	tick
	tick
}

# Prints how many confirmed orders a node lacks.
lacking()
{
	local ids

	ids=$(cut -s -d'|' -f2 "$CVG_WORK/confirmed" | paste -sd,)
	on "$1" "SELECT count(*) FROM (SELECT unnest('{$ids}'::int8[]) EXCEPT SELECT id FROM orders) o"
}

say "Starting paris, london, and the witness tokyo ..."
add_node paris "create_group('paris', $(address paris), ddl => true)"
add_node london "join_group('london', $(address london), $(address paris), ddl => true)"
add_node tokyo "join_group('tokyo', $(address tokyo), $(address paris), witness => true)"
on paris 'SET ROLE app; CREATE TABLE orders (id bigserial PRIMARY KEY)'
for name in paris london; do show $name 'ALTER ROLE app SET converge.require_leader = on'; done
show paris "SELECT converge.set_leader('paris', failover => '5s')"

conninfo="host=$CVG_WORK,$CVG_WORK port=${port[paris]},${port[london]} dbname=$db user=app target_session_attrs=read-write"
say ""
say "Two clients place orders through \"host=paris,london target_session_attrs=read-write\"."
began=$SECONDS
clients=()
for _ in 1 2; do
	client >>"$CVG_WORK/confirmed" &
	clients+=($!)
done
tick_until paris 'SELECT count(*) > 0 FROM orders'

say "A switchover:"
show paris "SELECT converge.set_leader('london')"
tick_until london 'SELECT converge.is_leader()'

say "The line from london stalls for a second, and then london loses its power."
on paris "SELECT converge.peer_pause('london')" >/dev/null
tick
as_user "$CVG_BIN/pg_ctl" -D "$CVG_WORK/london" -s -m immediate stop
on paris "SELECT converge.peer_resume('london')" >/dev/null
unsent=$(lacking paris)
say "$unsent confirmed orders are only on its disk. The voters wait until its lease has run out."
tick_until paris 'SELECT converge.is_leader()'

say "london starts again. It needs no rewind, and the lead stays in paris."
cvg_start "$CVG_WORK/london"
tick_until london 'SELECT converge.ready()'

touch "$CVG_WORK/stop"
wait "${clients[@]}"
say ""
for name in paris london; do
	until_says 60 0 lacking $name || die "$name lacks $(lacking $name) confirmed orders"
done
say "Both nodes have all $(($(orders_at paris) + $(orders_at london))) confirmed orders, also the $unsent that london had not sent."
