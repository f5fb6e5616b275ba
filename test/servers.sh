#!/usr/bin/env bash
# test/servers.sh: regress, isolation and the short tier's TAP files on other versions of
# PostgreSQL.   make test-long LEVELS=servers [SERVERS="17 /opt/pg/bin/pg_config"]
#
# A version is taken from Debian's packages if they are installed, and otherwise from conda-forge,
# by micromamba, into a temporary folder.  Last line: "N passed, N failed".
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"

passed=0 failed=0
fetched=$(mktemp -d)
trap 'rm -rf "$fetched"' EXIT
chmod 755 "$fetched"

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
		micromamba create -q -y -p "$fetched/$1" -c conda-forge "postgresql=$1" >&2 &&
		say "$fetched/$1/bin/pg_config"
}

for server in ${SERVERS:-16 17 18}; do
	if ! config=$(pg_config_of "$server"); then
		say "# skipped: PostgreSQL $server is not installed, and micromamba does not get it"
		continue
	fi
	say "--- $("$config" --version)"
	env -u CVG_WORK PG_CONFIG="$config" TIER=short BUILD=ship bash "$CVG_ROOT/test/run.sh" regress isolation tap 2>&1 |
		tee "$fetched/out" | sed -E 's/^[0-9]+ passed, /# &/' || true
	read -r p f < <(sed -nE '$s/^([0-9]+) passed, ([0-9]+) failed.*/\1 \2/p' "$fetched/out") || p=0 f=1
	passed=$((passed + p)) failed=$((failed + f))
done
say "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
