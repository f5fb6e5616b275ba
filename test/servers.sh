#!/usr/bin/env bash
# test/servers.sh: regress, isolation and the short tier's TAP files on other versions of
# PostgreSQL, and then a group whose nodes run all of them.
#   make test-long LEVELS=servers [SERVERS="17 /opt/pg/bin/pg_config"]
#
# A version is taken from Debian's packages if they are installed, and otherwise from conda-forge,
# by micromamba, into a temporary folder.  SERVERS_BUILD=quick uses the build with assertions.
# The logs of each version stay in tmp_check_servers/, also those of a run that is interrupted.
# Last line: "N passed, N failed".
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"

passed=0 failed=0 installs='' build=${SERVERS_BUILD:-ship}
CVG_WORK=
cvg_work_begin

# The pg_config of a version, or the path given.
pg_config_of()
{
	local path

	for path in "$1" "/usr/lib/postgresql/$1/bin/pg_config"; do
		if cvg_usable_pg_config "$path"; then
			say "$path"
			return 0
		fi
	done
	command -v micromamba >/dev/null &&
		micromamba create -q -y -p "$CVG_WORK/$1" -c conda-forge "postgresql=$1" >&2 &&
		say "$CVG_WORK/$1/bin/pg_config"
}

# run NAME VARIABLE=VALUE... LEVELS: these levels of the short tier; NAME is that of their logs
run()
{
	local p f logs=$CVG_ROOT/tmp_check_servers/$1

	shift
	rm -rf "$logs"
	# shellcheck disable=SC2086
	env -u CVG_WORK TIER=short BUILD="$build" LOGS="$logs" "${@:1:$#-1}" bash "$CVG_ROOT/test/run.sh" ${!#} 2>&1 |
		tee "$CVG_WORK/out" | sed -E 's/^[0-9]+ passed, /# &/' || true
	read -r p f < <(sed -nE '$s/^([0-9]+) passed, ([0-9]+) failed.*/\1 \2/p' "$CVG_WORK/out") || p=0 f=1
	passed=$((passed + p)) failed=$((failed + f))
}

usual=$(cvg_find_pg_config)
for server in ${SERVERS:-16 17 18}; do
	if ! config=$(pg_config_of "$server"); then
		say "# skipped: PostgreSQL $server is not installed, and micromamba does not get it"
		continue
	fi
	say "--- $("$config" --version)"
	in_place=${IN_PLACE:-}
	[[ $config != "$CVG_WORK"/* ]] || in_place=1
	run "$("$config" --version | cut -d' ' -f2)" PG_CONFIG="$config" IN_PLACE="$in_place" 'regress isolation tap'
	IN_PLACE=$in_place cvg_private_install "$config"
	CVG_STRICT=1 cvg_install "$build" || continue
	installs+=" $(dirname "$CVG_BIN")"
done

if [ -n "$installs" ]; then
	say "--- one group with nodes of all these versions"
	IN_PLACE='' cvg_private_install "$usual"
	CVG_STRICT=1 cvg_install "$build"
	run mixed PG_CONFIG="$usual" IN_PLACE= CVG_INSTALLS="$(dirname "$CVG_BIN")$installs" \
		TESTS="${TESTS:-topologies conflicts/conflicts value_types crdt_columns}" tap
fi
say "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
