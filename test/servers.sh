#!/usr/bin/env bash
# test/servers.sh: regress, isolation and the TAP files of the gate on other versions of
# PostgreSQL, and then a group whose nodes run all of them.
#   make test-long LEVELS=servers [SERVERS="17 /opt/pg/bin/pg_config"]
#
# The servers are those of tools/server.sh.  The usual one and the last get the build that ships,
# and those between the quick one; SERVERS_BUILD=quick or ship gives that build to all.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"

"$CVG_ROOT/tools/setup.sh" --test
rc=0 installs='' build=${SERVERS_BUILD:-ship}
usual=$(cvg_find_pg_config)
files=$(cd "$CVG_ROOT" && perl test/choose.pl gate)
CVG_WORK=
cvg_work_begin

# add_install PG_CONFIG BUILD: install the extension in a copy of this server, for the mixed group.
add_install()
{
	cvg_private_install "$1"
	CVG_STRICT=1 cvg_install "$2" && installs+=" $(dirname "$CVG_BIN")"
}

add_install "$usual" "$build"
read -ra servers <<<"${SERVERS:-16 17 18}"
for server in "${servers[@]}"; do
	[ "$server" = "${servers[-1]}" ] && its_build=$build || its_build=${SERVERS_BUILD:-quick}
	if ! config=$("$CVG_ROOT/tools/server.sh" "$server"); then
		say "not ok - PostgreSQL $server is not to be had"
		say "0 passed, 1 failed"
		rc=1
		continue
	fi
	say "--- $("$config" --version)"
	cvg_run_levels "$(cvg_version "$config")" "regress isolation tap" \
		PG_CONFIG="$config" TIER=short BUILD="$its_build" TESTS="${TESTS:-$files}" || rc=1
	[ "$config" = "$usual" ] || add_install "$config" "$its_build" || rc=1
done

say "--- one group with nodes of all these versions"
cvg_run_levels mixed tap PG_CONFIG="$usual" TIER=short BUILD="$build" CVG_INSTALLS="$installs" \
	TESTS="${TESTS:-topologies conflicts/conflicts value_types crdt_columns features/}" || rc=1
exit $rc
