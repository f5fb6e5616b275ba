#!/usr/bin/env bash
# tools/tour.sh: the three nodes of docs/start/tour.md, on servers of their own in a temporary
# folder.  They run until you press Enter.   make tour
set -euo pipefail
. "$(dirname "$0")/lib.sh"

names=(paris london tokyo)
ports=(5501 5502 5503)

"$CVG_ROOT/tools/setup.sh"
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
say "Building pg_converge for $("$pc" --version) ..."
cvg_work_begin
cvg_private_install "$pc"
cvg_install quick || die "the build failed"

address() { echo "host=$CVG_WORK port=$1 dbname=shop user=postgres"; }
say "Starting three nodes: ${names[*]} ..."
for i in 0 1 2; do
	dir=$CVG_WORK/${names[i]}
	cvg_initdb "$dir" "${ports[i]}"
	as_user tee -a "$dir/postgresql.conf" >/dev/null <<-CONF
		shared_preload_libraries = 'pg_converge'
		max_worker_processes = 32
		fsync = on
	CONF
	cvg_start "$dir"
	q "${ports[i]}" postgres "CREATE ROLE shop LOGIN"
	q "${ports[i]}" postgres "CREATE DATABASE shop OWNER shop"
	q "${ports[i]}" shop "CREATE EXTENSION pg_converge"
	call="join_group('${names[i]}', '$(address "${ports[i]}")', '$(address "${ports[0]}")'"
	[ $i != 0 ] || call="create_group('${names[0]}', '$(address "${ports[0]}")'"
	q "${ports[i]}" shop "SELECT converge.$call)" >"$CVG_WORK/call.out" 2>&1 ||
		die "$(cat "$CVG_WORK/call.out")"
done

say ""
say "Open three terminals in one folder, and connect with:"
for i in 0 1 2; do
	say "  $CVG_BIN/psql -q -v PROMPT1='${names[i]}=# ' -h $CVG_WORK -p ${ports[i]} -U postgres shop"
done
say ""
say "Then follow docs/start/tour.md. Press Enter here to stop the nodes and remove them."
read -r || true
