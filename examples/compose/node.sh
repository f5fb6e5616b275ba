#!/usr/bin/env bash
# pg_converge_node [OPTION...]: run the server of the postgres image as a node of a group.
# pg_converge_node --ready: succeed if that node is ready for clients.
#
# "In containers" in docs/start/install.md lists the variables.  The node is the database POSTGRES_DB.
set -euo pipefail

superuser=${POSTGRES_USER:-postgres}
database=${POSTGRES_DB:-$superuser}

sql() { PGPASSWORD=${POSTGRES_PASSWORD:-} psql -XqAtw -v ON_ERROR_STOP=1 -U "$superuser" -d "$database" "$@"; }

if [ "${1:-}" = --ready ]; then
	[ "$(sql -c 'SELECT converge.ready()')" = t ]
	exit
fi
: "${CONVERGE_NODE_NAME:?}" "${CONVERGE_PEERS:?}" "${CONVERGE_PASSWORD:?}"

# Prints converge.peers.  A list of plain names means hosts of those names.
peers()
{
	local name list=

	if [[ $CONVERGE_PEERS == *=* ]]; then
		printf '%s' "$CONVERGE_PEERS"
		return
	fi
	for name in ${CONVERGE_PEERS//,/ }; do
		list+="${list:+, }$name=host=$name dbname='${database//\'/\\\'}' user=replicator"
	done
	printf '%s' "$list"
}

# Creates the roles and the extension, or sets the passwords again.  This waits for the real server:
# the one that runs the scripts of a first start listens on no address.
prepare()
{
	until [ -n "$(sql -c 'SHOW listen_addresses' 2>/dev/null)" ]; do sleep 0.2; done
	CONVERGE_OWNER=${CONVERGE_OWNER:-} CONVERGE_OWNER_PASSWORD=${CONVERGE_OWNER_PASSWORD:-} sql -1 <<'END'
-- A statement would otherwise be logged with its password.
SET log_min_error_statement = panic;
SET log_statement = none;
SET client_min_messages = warning;
\getenv password CONVERGE_PASSWORD
\getenv owner CONVERGE_OWNER
\getenv owner_password CONVERGE_OWNER_PASSWORD
SELECT format('%s ROLE %I LOGIN PASSWORD %L', CASE WHEN r.oid IS NULL THEN 'CREATE' ELSE 'ALTER' END,
    name, nullif(password, ''))
FROM (VALUES ('replicator', :'password'), (:'owner', :'owner_password')) v (name, password)
    LEFT JOIN pg_roles r ON r.rolname = name
WHERE name <> '' \gexec
SELECT format('ALTER DATABASE %I OWNER TO %I', current_database(), :'owner')
WHERE :'owner' <> '' AND to_regnamespace('converge') IS NULL \gexec
CREATE EXTENSION IF NOT EXISTS pg_converge;
END
}

# The server would take the failure of a child for a crash.
{ prepare || true; } &

export PGPASSFILE=${TMPDIR:-/tmp}/pg_converge.pgpass
rm -f "$PGPASSFILE"
(umask 077 && sed 's/[\\:]/\\&/g; s/^/*:*:*:replicator:/' <<<"$CONVERGE_PASSWORD" >"$PGPASSFILE")
[ "$(id -u)" != 0 ] || chown postgres "$PGPASSFILE"
unset CONVERGE_PASSWORD CONVERGE_OWNER_PASSWORD

exec docker-entrypoint.sh postgres -c converge.auto_join=on -c "converge.node_name=$CONVERGE_NODE_NAME" \
	-c "converge.peers=$(peers)" -c "converge.auto_join_options=${CONVERGE_OPTIONS:-}" "$@"
