#!/usr/bin/env bash
# tools/demo_inventory.sh: the Django project of examples/inventory on both sides of a network
# partition.   make demo-inventory
#
# The two nodes are servers of their own, in a temporary folder.  They talk to each other through a
# proxy, which cuts their connections.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

declare -A port=([paris]=5501 [london]=5502) proxied=([paris]=1 [london]=2)
db=inventory

"$CVG_ROOT/tools/setup.sh" --packages "python3-django python3-psycopg2"
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"

say "Building pg_converge for $("$pc" --version) ..."
cvg_work_begin
cvg_private_install "$pc"
cvg_install quick || die "the build failed"

coproc PROXY { as_user perl "$CVG_SRC/test/perl/proxy.pl"; }

# proxy COMMAND...: tell the proxy to make, cut or heal the way to a node.
proxy()
{
	local answer

	echo "$*" >&"${PROXY[1]}"
	read -r -t 30 answer <&"${PROXY[0]}" || die "the proxy does not answer"
	[ "${answer%% *}" = ok ] || die "proxy: $* -> $answer"
}

# manage NODE ARGUMENT...: run the project's manage.py as the owner of the database.
manage()
{
	as_user env PGHOST="$CVG_WORK" PGPORT="${port[$1]}" PGUSER=shop PGDATABASE=$db \
		/usr/bin/python3 -B "$CVG_SRC/examples/inventory/manage.py" "${@:2}"
}

# on NODE SQL: run a statement as a superuser.
on() { PGOPTIONS='-c client_min_messages=error' q "${port[$1]}" $db "$2"; }
address() { echo "host=$CVG_WORK port=${proxied[$1]} dbname=$db user=replicator"; }

# Wait until both nodes have each other's changes.
sync_nodes()
{
	local node

	for node in paris london; do
		until_says 120 t on $node "SELECT converge.wait_for_sync()" || die "$node is not in sync"
	done
}

# Print the inventory of both nodes.
show()
{
	local node

	for node in paris london; do
		say "$node:"
		manage $node story show
	done
}

say "Starting the nodes paris and london ..."
for node in paris london; do
	cvg_initdb "$CVG_WORK/$node" "${port[$node]}"
	as_user tee -a "$CVG_WORK/$node/postgresql.conf" >/dev/null <<-CONF
		shared_preload_libraries = 'pg_converge'
		converge.max_retry_interval = '2s'
		fsync = on
	CONF
	cvg_start "$CVG_WORK/$node"
	proxy link $node "$CVG_WORK/.s.PGSQL.${proxied[$node]}" "$CVG_WORK/.s.PGSQL.${port[$node]}"
	q "${port[$node]}" postgres "CREATE ROLE shop LOGIN; CREATE ROLE replicator LOGIN"
	q "${port[$node]}" postgres "CREATE DATABASE $db OWNER shop"
	on $node "CREATE EXTENSION pg_converge"
done
on paris "SELECT converge.create_group('paris', '$(address paris)')" >/dev/null
on london "SELECT converge.join_group('london', '$(address london)', '$(address paris)')" >/dev/null
manage paris migrate --verbosity 0
manage paris story open
sync_nodes
say $'\nBefore the partition, both nodes have:'
manage london story show

say $'\nThe network is cut.  Both nodes sell teapots, and edit the same product and the same order.'
for node in paris london; do proxy cut $node; done
for node in paris london; do manage $node story $node; done
show

say $'\nThe network is back.'
for node in paris london; do proxy heal $node; done
sync_nodes
show
say $'\nAll edits of the product are merged.  What needs a decision is in converge.check_text():\n'
on paris "SET ROLE shop; SELECT converge.check_text()"
