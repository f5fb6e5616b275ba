#!/usr/bin/env bash
# tools/demo_branches.sh: an office, and shops that hold and write only their own sales.
#   make demo BRANCHES=3
set -euo pipefail
. "$(dirname "$0")/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

towns=(office leeds york bath hull ely wells derby ripon)
[[ $BRANCHES =~ ^[2-8]$ ]] || die "BRANCHES must be a number from 2 to 8, not \"$BRANCHES\""
"$CVG_ROOT/tools/setup.sh"
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
say "Building pg_converge for $("$pc" --version) ..."
cvg_work_begin
cvg_private_install "$pc"
cvg_install quick || die "the build failed"

# The office has the number 0, and each shop owns the rows with its number.
shops=$(seq "$BRANCHES")
sql() { q $((10 + $1)) postgres "SET client_min_messages = error; $2"; }
app() { sql "$1" "SET ROLE app; $2"; }

# start NUMBER: start the server of a node, with the roles of all shops.
start()
{
	local n

	bench_default_initdb "${towns[$1]}" $((10 + $1)) pg_converge
	cvg_start "$CVG_WORK/${towns[$1]}"
	for n in $shops; do sql "$1" "CREATE ROLE ${towns[n]} LOGIN"; done
	sql "$1" "ALTER DATABASE postgres OWNER TO app; CREATE EXTENSION pg_converge"
}

say "Starting an office and $BRANCHES branches ..."
office="host=$CVG_WORK port=10 dbname=postgres"
{
	start 0
	sql 0 "SELECT converge.create_group('office', '$office user=replicator')"
	app 0 "CREATE TABLE price (item text PRIMARY KEY, cents int NOT NULL);
		CREATE TABLE sale (id bigserial PRIMARY KEY, shop_id int NOT NULL);
		CREATE TABLE sale_line (id bigserial PRIMARY KEY, sale_id bigint NOT NULL REFERENCES sale,
			item text REFERENCES price, cents int);
		INSERT INTO price VALUES ('tea', 240), ('bun', 180)"
} >/dev/null

call="converge.set_schema_access('public', by => 'shop_id', write => 'own', others => 'all')"
say ""
say "SELECT * FROM $call;"
printf '%-10s %-5s %-6s %s\n' table read write reason
app 0 "SELECT format('%-10s %-5s %-6s %s', \"table\", read, write, reason) FROM $call"
say ""
{
	for n in $shops; do
		name=${towns[n]}
		start "$n"
		sql 0 "SELECT converge.add_branch('$name', owns => '{$n}'), converge.grant_peer('$name'),
			converge.add_peer('$name', 'branch user=$name')"
		sql "$n" "SELECT converge.join_group('$name', 'inbound user=$name', '$office user=$name')"
	done
} >/dev/null

# sell NUMBER: sell at a shop until the file "stop" exists.
sell()
{
	until [ -e "$CVG_WORK/stop" ]; do
		app "$1" "WITH s AS (INSERT INTO sale (shop_id) VALUES ($1) RETURNING id)
			INSERT INTO sale_line (sale_id, item, cents) SELECT id, item, cents FROM s, price" || return
		say "$1" >>"$CVG_WORK/sold"
		sleep "0.0$1"
	done
}
sold() { awk -v shop="${1:-}" 'shop == "" || $1 == shop { n++ } END { print n + 0 }' "$CVG_WORK/sold"; }

# report TEXT: say it, and let the shops sell some more.
report()
{
	local before

	before=$(sold)
	printf '%6d sales   %s\n' "$before" "$1"
	until [ "$(sold)" -ge $((before + 100)) ]; do
		[ "$(jobs -r | wc -l)" = "$BRANCHES" ] || die "a sale has failed"
		sleep 0.1
	done
}

# line NUMBER VERB: pause or resume both directions between a shop and the office.
line()
{
	sql 0 "SELECT converge.peer_$2('${towns[$1]}')" >/dev/null
	sql "$1" "SELECT converge.peer_$2('office')" >/dev/null
}

as_user touch "$CVG_WORK/sold"
for n in $shops; do sell "$n" & done
report "all shops sell"
line 1 pause
report "leeds is cut off, and sells on"
app 0 "ALTER TABLE sale ADD paid_by text NOT NULL DEFAULT 'cash';
	UPDATE price SET cents = 260 WHERE item = 'tea'"
report "the office has added a column to the sales, and raised the price of tea"
! refusal=$(app 2 "UPDATE price SET cents = 1" 2>&1) || die "YORK HAS CHANGED THE PRICES"
report "york tries to change the prices: $(sed -n 's/^DETAIL: *//p' <<<"$refusal")"
line 1 resume
report "leeds is back, runs the migration, and sends its sales"
touch "$CVG_WORK/stop"
wait

say ""
printf '%-8s %8s %8s %8s %8s %12s\n' node sold holds lines 'of shops' 'price of tea'
for n in 0 $shops; do sql "$n" "SELECT converge.wait_for_sync('1min')" >/dev/null; done
for n in 0 $shops; do
	read -r holds of lines tea <<<"$(sql "$n" "SELECT concat_ws(' ', count(paid_by),
		count(DISTINCT shop_id), (SELECT count(*) FROM sale_line),
		(SELECT cents FROM price WHERE item = 'tea')) FROM sale")"
	printf '%-8s %8s %8s %8s %8s %12s\n' "${towns[n]}" "$(sold "$n")" "$holds" "$lines" "$of" "$tea"
	[ "$holds $lines $tea" = "$(sold "${n#0}") $((2 * holds)) 260" ] ||
		die "${towns[n]} DOES NOT HAVE ITS SHARE"
done
say ""
say "The office has all sales, and each shop has its own."
