#!/usr/bin/env bash
# tools/picture.sh: write docs/operations/report.png, the report of three nodes that sell tea for ten seconds.
# It needs chromium, and a machine that has nothing else to do.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

names=('' paris london tokyo)
"$CVG_ROOT/tools/setup.sh" --packages chromium
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
cvg_work_begin
cvg_private_install "$pc"
CVG_STRICT=1 cvg_install quick || die "the build failed"

address="host=$CVG_WORK dbname=shop user=replicator port"
for port in 1 2 3; do
	dir=$CVG_WORK/${names[port]}
	cvg_initdb "$dir" $port
	bench_roles "$dir"
	printf '%s\n' "shared_preload_libraries = 'pg_converge'" "fsync = on" | as_user tee -a "$dir/postgresql.conf" >/dev/null
	cvg_start "$dir"
	q $port postgres "CREATE DATABASE shop OWNER app"
	q $port shop "CREATE EXTENSION pg_converge"
	call="join_group('${names[port]}', '$address=$port', '$address=1')"
	[ $port != 1 ] || call="create_group('paris', '$address=1')"
	PGOPTIONS='-c client_min_messages=warning' q $port shop "SELECT converge.$call" >/dev/null
done
sync() { for port in 1 2 3; do q $port shop "SELECT converge.wait_for_sync()" >/dev/null; done; }
q 1 shop "SET ROLE app; CREATE TABLE cart (id bigserial PRIMARY KEY, item text)"
sync
for port in 1 2 3; do q $port shop "SELECT converge.stat_reset()" >/dev/null; done

say "INSERT INTO cart (item) VALUES ('tea');" >"$CVG_WORK/sale.sql"
for port in 1 2 3; do
	as_user "$CVG_BIN/pgbench" -n -R 30 -T 10 -f "$CVG_WORK/sale.sql" -h "$CVG_WORK" -p $port -U app shop >/dev/null &
done
wait
sync
until_q 1 shop "SELECT string_agg(level, ' ') FROM converge.check()" ok 60 ||
	die "the group is not healthy: $(q 1 shop 'SELECT * FROM converge.check()')"
q 1 shop "SELECT converge.report()" >"$CVG_WORK/report.html"

options=(--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-component-update --disable-sync)
[ "$(id -u)" != 0 ] || options+=(--no-sandbox)
chromium "${options[@]}" --user-data-dir="$CVG_WORK/profile" --hide-scrollbars --window-size=1000,960 \
	--screenshot="$CVG_ROOT/docs/operations/report.png" "file://$CVG_WORK/report.html" 2>/dev/null
