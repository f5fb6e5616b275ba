#!/usr/bin/env bash
# tools/demo.sh: three nodes, pgbench against all of them at once, one of them
# cut off and healed.   make demo [KEEP=1] [SECONDS=n] [COUNTERS=0]
#
# pgbench is the distribution's, with its own schema and TPC-B script.  The
# nodes are servers of their own, in a temporary folder; the third talks to the
# other two through a proxy, so that it can be cut off.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

seconds=${LOAD_SECONDS:-}
seconds=${seconds:-15}
case $seconds in
	'' | *[!0-9]*) die "SECONDS must be a number, not \"$seconds\"" ;;
esac
[ "$seconds" -ge 6 ] || seconds=6
names=(paris london tokyo)
ports=(5501 5502 5503)
tables=(pgbench_accounts pgbench_branches pgbench_tellers pgbench_history)
db=bank

"$CVG_ROOT/tools/setup.sh"
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"

say "Building pg_converge for $("$pc" --version) ..."
cvg_work_begin
cvg_private_install "$pc"
cvg_install quick || die "the build failed"

# --- three nodes ------------------------------------------------------------
say "Starting three nodes: ${names[*]} ..."
for i in 0 1 2; do
	dir=$CVG_WORK/${names[i]}
	cvg_initdb "$dir" "${ports[i]}"
	as_user tee -a "$dir/postgresql.conf" >/dev/null <<-CONF
		shared_preload_libraries = 'pg_converge'
		max_worker_processes = 32
		shared_buffers = '64MB'
		max_wal_size = '2GB'
		autovacuum_naptime = 30
		converge.heartbeat_interval = '1s'
		converge.max_retry_interval = '2s'
	CONF
	cvg_start "$dir"
	q "${ports[i]}" postgres "CREATE DATABASE $db"
done

# The links of tokyo, both ways, go through the proxy.
coproc PROXY { as_user perl "$CVG_SRC/test/perl/proxy.pl"; }
proxy()
{
	local answer

	echo "$*" >&"${PROXY[1]}"
	read -r -t 30 answer <&"${PROXY[0]}" || die "the proxy does not answer"
	[ "${answer%% *}" = ok ] || die "proxy: $* -> $answer"
}
link_port=0
declare -A via
for pair in "tokyo paris 5501" "tokyo london 5502" "paris tokyo 5503" "london tokyo 5503"; do
	read -r from to port <<<"$pair"
	link_port=$((link_port + 1))
	proxy link "$from>$to" "$CVG_WORK/.s.PGSQL.$link_port" "$CVG_WORK/.s.PGSQL.$port"
	via[$from,$to]=$link_port
done
tokyo_links=("tokyo>paris" "tokyo>london" "paris>tokyo" "london>tokyo")

now_ms() { date +%s%3N; }
address() { echo "host=$CVG_WORK port=$1 dbname=$db user=postgres"; }

# set_peers direct|proxied: the addresses of the links of tokyo
set_peers()
{
	local i j port

	for i in 0 1 2; do
		for j in 0 1 2; do
			port=${via[${names[i]},${names[j]}]:-}
			[ -n "$port" ] || continue
			[ "$1" = proxied ] || port=${ports[j]}
			q "${ports[i]}" $db "SELECT converge.add_peer('${names[j]}', '$(address "$port")')" >/dev/null
		done
	done
}

# --- pgbench's own tables, filled on one node only ---------------------------
bench()
{
	local i=$1

	shift
	as_user "$CVG_BIN/pgbench" -h "$CVG_WORK" -p "${ports[i]}" -U postgres "$@" $db
}
say "pgbench -i and create_group() on ${names[0]}; join_group() on the others ..."
bench 0 -i -q >/dev/null 2>&1
t0=$(now_ms)
for i in 0 1 2; do
	call="join_group('${names[i]}', '$(address "${ports[i]}")', '$(address "${ports[0]}")')"
	[ $i != 0 ] || call="create_group('${names[0]}', '$(address "${ports[0]}")')"
	q "${ports[i]}" $db "CREATE EXTENSION pg_converge"
	q "${ports[i]}" $db "SELECT converge.$call" >"$CVG_WORK/call.out" 2>&1 || die "$(cat "$CVG_WORK/call.out")"
done
set_peers proxied
if [ "${COUNTERS:-}" != 0 ]; then
	say "set_strategy(..., 'counter') for the three balances on ${names[0]}, which replicates it ..."
	for c in accounts,abalance tellers,tbalance branches,bbalance; do
		q "${ports[0]}" $db "SELECT converge.set_strategy('pgbench_${c%,*}', '${c#*,}', 'counter')" >/dev/null
	done
fi

digests() { q "$1" $db "SELECT $(printf "converge.digest('%s') || " "${tables[@]}") ''"; }
# Does everybody have what everybody wrote, and are the rows equal?
has="SELECT progress FROM converge.node_info()"
equal()
{
	local a b c

	a=$(q "${ports[0]}" $db "$has") b=$(q "${ports[1]}" $db "$has") c=$(q "${ports[2]}" $db "$has")
	[ "$a" = "$b" ] && [ "$b" = "$c" ] || return 1
	a=$(digests "${ports[0]}") b=$(digests "${ports[1]}") c=$(digests "${ports[2]}")
	[ "$a" = "$b" ] && [ "$b" = "$c" ]
}
wait_equal()
{
	local deadline=$(($(now_ms) + $1 * 1000))

	until equal; do
		[ "$(now_ms)" -lt "$deadline" ] || return 1
		sleep 0.1
	done
}
trouble()
{
	say "The nodes are not in sync after $1 s. Their peer statistics:"
	for i in 0 1 2; do
		say "--- ${names[i]}"
		as_user "$CVG_BIN/psql" -X -x -h "$CVG_WORK" -p "${ports[i]}" -U postgres -d $db \
			-c 'SELECT * FROM converge.stat_peers'
		tail -n 5 "$CVG_WORK/${names[i]}.log"
	done
	exit 1
}
wait_equal 120 || trouble 120
say "100,000 accounts are on all three after $(awk "BEGIN {printf \"%.1f\", ($(now_ms) - $t0) / 1000}") s."

# --- load on all, one cut off in the middle ----------------------------------
say ""
say "pgbench (TPC-B) against all three for $seconds s; ${names[2]} is cut off from second $((seconds / 3)) to $((seconds * 2 / 3))."
pids=()
for i in 0 1 2; do
	bench "$i" -n -c 2 -T "$seconds" -P 1 >"$CVG_WORK/bench$i.out" 2>"$CVG_WORK/bench$i.err" &
	pids+=($!)
done
# Transactions a second on node $1 in second $2, which is one of pgbench's own clock: ours
# falls behind on a busy machine.  Nothing if pgbench has not come to that yet.
tps_of() { awk -v s="$2" '$1 == "progress:" && $2 >= s { print $4; exit }' "$CVG_WORK/bench$1.err"; }
state=linked
for ((s = 1; s <= seconds; s++)); do
	line=$(printf '%4d s ' $s)
	for i in 0 1 2; do
		until [ -n "$(tps_of $i $s)" ] || ! kill -0 "${pids[i]}" 2>/dev/null; do
			sleep 0.1
		done
		tps=$(tps_of $i $s)
		line+=$(printf '  %s %5s tps' "${names[i]}" "${tps%.*}")
	done
	say "$line   $state"
	if [ $s -eq $((seconds / 3)) ]; then
		for l in "${tokyo_links[@]}"; do proxy cut "$l"; done
		state="${names[2]} is cut off"
	elif [ $s -eq $((seconds * 2 / 3)) ]; then
		for l in "${tokyo_links[@]}"; do proxy heal "$l"; done
		healed=$(now_ms)
		state="${names[2]} is back"
	fi
done
for p in "${pids[@]}"; do wait "$p" || die "pgbench failed: $(cat "$CVG_WORK"/bench?.err | grep -v progress)"; done
ended=$(now_ms)
say ""
say "The load has finished; waiting until all nodes are in sync ..."
wait_equal 300 || trouble 300
done_at=$(now_ms)

# --- what happened -------------------------------------------------------------
say ""
printf '%-8s %14s %13s %15s %10s   %s\n' node "transactions" "entries sent" "entries applied" conflicts "digest of accounts"
for i in 0 1 2; do
	tx=$(grep -oE 'actually processed: [0-9]+' "$CVG_WORK/bench$i.out" | grep -oE '[0-9]+')
	sent=$(q "${ports[i]}" $db "SELECT count(*) FROM converge.log l JOIN converge.node n ON n.origin = l.origin WHERE seq > 0 AND coalesce(part, 0) = 0")
	got=$(q "${ports[i]}" $db "SELECT sum(greatest(-spill, 1)) FROM converge.log l JOIN converge.node n ON n.origin <> l.origin WHERE part = 0")
	conflicts=$(q "${ports[i]}" $db "SELECT sum(conflicts) FROM converge.stat_peers")
	digest=$(q "${ports[i]}" $db "SELECT converge.digest('pgbench_accounts')")
	printf '%-8s %14s %13s %15s %10s   %s\n' "${names[i]}" "$tx" "$sent" "$got" "$conflicts" "${digest:0:32}"
done
say ""
for t in "${tables[@]}"; do
	d=$(for i in 0 1 2; do q "${ports[i]}" $db "SELECT converge.digest('$t')"; done | sort -u | wc -l)
	n=$(q "${ports[0]}" $db "SELECT count(*) FROM $t")
	[ "$d" = 1 ] && verdict="equal on all three nodes" || verdict="DIFFERENT"
	printf '%-18s %9s rows   %s\n' "$t" "$n" "$verdict"
done
say ""
say "Converged $(awk "BEGIN {printf \"%.1f\", ($done_at - $ended) / 1000}") s after the load ended, $(awk "BEGIN {printf \"%.1f\", ($done_at - $healed) / 1000}") s after ${names[2]} was back."
sums=$(q "${ports[0]}" $db "SELECT (SELECT sum(abalance) FROM pgbench_accounts) || ' ' ||
	(SELECT sum(tbalance) FROM pgbench_tellers) || ' ' || (SELECT sum(bbalance) FROM pgbench_branches) || ' ' ||
	(SELECT sum(delta) FROM pgbench_history)")
read -r accounts tellers branches deltas <<<"$sums"
say "Sum of the balances of accounts $accounts, of tellers $tellers, of branches $branches;"
say "sum of all deltas in pgbench_history: $deltas."
if [ "${COUNTERS:-}" != 0 ]; then
	[ "$accounts $tellers $branches" = "$deltas $deltas $deltas" ] || die "THE SUMS DIFFER"
	say "The balances are counters, so all four sums are $deltas: no money was lost."
else
	say "Without counters, a balance that two nodes changed at the same time ends with the value written last."
	say "So the sums differ by what those conflicts overwrote, which converge.conflicts has."
fi

if [ -n "${KEEP:-}" ]; then
	set_peers direct
	for i in 0 1 2; do
		until_q "${ports[i]}" $db "SELECT bool_and(state = 'streaming')::text FROM converge.stat_peers" true 30 || true
	done
	CVG_KEEP=1
	say ""
	say "The nodes are still running. Connect with:"
	prefix=
	[ -z "$CVG_USER" ] || prefix="setpriv --reuid=$CVG_USER --regid=$(id -g "$CVG_USER") --clear-groups "
	for i in 0 1 2; do
		say "  $CVG_BIN/psql -h $CVG_WORK -p ${ports[i]} -U postgres $db     # ${names[i]}"
	done
	say "For example: SELECT * FROM converge.stat_peers; SELECT * FROM converge.conflicts LIMIT 5;"
	say "             UPDATE pgbench_accounts SET abalance = 42 WHERE aid = 1;  -- and look at the others"
	say "When done:"
	say "  for n in ${names[*]}; do ${prefix}$CVG_BIN/pg_ctl -D $CVG_WORK/\$n -m fast stop; done; rm -rf $CVG_WORK"
fi
