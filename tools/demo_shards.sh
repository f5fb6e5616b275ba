#!/usr/bin/env bash
# tools/demo_shards.sh: groups of two nodes that share a ledger, lose a node and move buckets under
# load.   make demo SHARDS=2
set -euo pipefail
. "$(dirname "$0")/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

[[ $SHARDS =~ ^[2-8]$ ]] || die "SHARDS must be a number from 2 to 8, not \"$SHARDS\""
"$CVG_ROOT/tools/setup.sh"
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
say "Building pg_converge for $("$pc" --version) ..."
cvg_work_begin
cvg_private_install "$pc"
cvg_install quick || die "the build failed"
export PGOPTIONS='-c client_min_messages=error -c converge.consistency_timeout=1min'

# The nodes of group g1 are n11 and n12, and have those numbers as their ports.
sql() { q "$1" postgres "$2"; }
groups=$(seq "$SHARDS")
ports=$(for g in $groups; do say "${g}1 ${g}2"; done)

say "Starting $SHARDS groups of two nodes ..."
{
	for g in $groups; do
		bench_group "${g}1" "${g}2"
		for port in "${g}1" "${g}2"; do
			sql "$port" "SELECT converge.set_id_share_range('$((2 * g - 1))-$((2 * g))')"
			sql "$port" "CREATE EXTENSION dblink; CREATE EXTENSION postgres_fdw;
				GRANT SET ON PARAMETER session_replication_role TO app"
		done
		sql "${g}1" "SET ROLE app; SET converge.write_consistency = 'all';
			CREATE TABLE account (id int PRIMARY KEY, balance bigint NOT NULL);
			CREATE TABLE entry (id bigserial PRIMARY KEY, account_id int NOT NULL REFERENCES account, amount int);
			SELECT converge.set_strategy('account', 'balance', 'counter')"
		sql 11 "SELECT converge.add_shard('g$g', 'host=$CVG_WORK,$CVG_WORK port=${g}1,${g}2 dbname=postgres')"
	done
	sql 11 "INSERT INTO account SELECT g, 0 FROM generate_series(1, 1000) g"
	sql 11 "SELECT converge.shard_table('account', 'id'), converge.shard_table('entry', 'account_id')"
	for port in $ports; do
		sql "$port" "SELECT converge.create_router(); $(for g in $groups; do
			say "CREATE USER MAPPING FOR PUBLIC SERVER converge_g$g OPTIONS (user 'app', password_required 'false');"
		done)" 2>"$CVG_WORK/router.err" || die "$(cat "$CVG_WORK/router.err")"
	done
	sql 11 "SELECT converge.rebalance_shards()"
} >/dev/null

# pay PORT: book payments through that node's router, until the file "stop" exists.  As an
# application would, it retries one that fails; its id tells whether it has committed after all.
pay()
{
	local n=0

	until [ -e "$CVG_WORK/stop" ]; do
		n=$((n + 1))
		until sql "$1" "DO \$\$ BEGIN
			FOR i IN 1..5 LOOP
				INSERT INTO router.entry VALUES (-($1 * 1000000 + $n * 10 + i), 1 + ($n * 37 + $1) % 1000, 1) ON CONFLICT DO NOTHING;
				UPDATE router.account SET balance = balance + 1 WHERE id = 1 + ($n * 37 + $1) % 1000 AND FOUND;
			END LOOP; END \$\$" 2>>"$CVG_WORK/retried"; do
			[ -d "$CVG_WORK" ] || return
		done
		say 5 >>"$CVG_WORK/paid"
	done
}
paid() { awk '{ n += $1 } END { print n + 0 }' "$CVG_WORK/paid"; }

# report TEXT: say it, and let the clients book some more.
report()
{
	local before

	before=$(paid)
	printf '%6d payments   %s\n' "$before" "$1"
	until [ "$(paid)" -ge $((before + 100)) ]; do sleep 0.1; done
}

as_user touch "$CVG_WORK/paid"
pay 12 &
pay 22 &
report "two clients pay into 1,000 accounts, through the routers of n12 and n22"
as_user "$CVG_BIN/pg_ctl" -D "$CVG_WORK/n21" -s -m immediate stop
report "n21 has crashed, and the routers use n22"
key=$(sql 11 "SELECT min(id) FROM account")
sql 11 "SELECT converge.move_buckets(ARRAY[converge.bucket_of($key)], 'g2')" >/dev/null
report "the bucket of account $key has moved from g1 to $(sql 11 "SELECT converge.shard_of($key)")"
touch "$CVG_WORK/stop"
wait
cvg_start "$CVG_WORK/n21"
until_q 11 postgres "SELECT converge.finish_move()" t 120 || die "the move cannot be finished"
printf '%6d payments   %s\n' "$(paid)" "n21 is back, and g1 has deleted its copies"

say ""
printf '%-6s %-6s %8s %9s %8s %9s\n' node shard buckets accounts entries balances
for port in $ports; do
	sql "$port" "SELECT converge.wait_for_sync('1min')" >/dev/null
	sql "$port" "SELECT 'n$port', name, cardinality(buckets), count(*), (SELECT count(*) FROM entry), sum(balance)
		FROM converge.shards, account WHERE is_local GROUP BY name, buckets" |
		awk -F'|' '{ printf "%-6s %-6s %8s %9s %8s %9s\n", $1, $2, $3, $4, $5, $6 }'
done
read -r accounts entries balances <<<"$(sql 11 "SELECT concat_ws(' ', count(*), (SELECT count(*) FROM router.entry), sum(balance)) FROM router.account")"
say ""
say "Payments confirmed: $(paid). Through the router: $accounts accounts, $entries entries, balances of $balances."
say "Transactions retried: $(grep -c '^ERROR' "$CVG_WORK/retried" || true)."
[ "$accounts $entries $balances" = "1000 $(paid) $(paid)" ] || die "THE LEDGER IS NOT WHOLE"
say "The ledger is whole."
