#!/usr/bin/env bash
# pg_converge_node [OPTION...]: run the server of the postgres image as a node of a group.
# pg_converge_node --ready: succeed if that node is ready for clients.
# pg_converge_node --member: succeed if it is a member in service, even one that is alone or behind.
#
# "In containers" in docs/start/install.md lists the variables.  The node is the database POSTGRES_DB.
set -euo pipefail

# Prints a variable, or the file that NAME_FILE names, as the entrypoint of the image reads them.
# That reads its own variables again, and refuses to start if we set both forms.
variable()
{
	local file=${1}_FILE

	if [ -z "${!file:-}" ]; then
		printf '%s' "${!1:-}"
	elif [ -z "${!1:-}" ]; then
		cat -- "${!file}"
	else
		echo "error: both $1 and $file are set (but are exclusive)" >&2
		return 1
	fi
}

superuser=$(variable POSTGRES_USER)
: "${superuser:=postgres}"
database=$(variable POSTGRES_DB)
: "${database:=$superuser}"
superuser_password=$(variable POSTGRES_PASSWORD)

# psql would take a name with "=" for a connection string
sql() { PGDATABASE=$database PGPASSWORD=$superuser_password psql -XqAtw -v ON_ERROR_STOP=1 -U "$superuser" "$@"; }

case ${1:-} in
	--ready) check='converge.ready()' ;;
	--member) check="converge.node_state() = 'member' AND current_setting('converge.ready')::bool" ;;
	*) check= ;;
esac
if [ -n "$check" ]; then
	[ "$(sql -c "SELECT $check")" = t ]
	exit
fi
for name in NODE_NAME PEERS PASSWORD OWNER OWNER_PASSWORD OPTIONS; do
	value=$(variable "CONVERGE_$name")
	declare "CONVERGE_$name=$value"
done
: "${CONVERGE_NODE_NAME:?}" "${CONVERGE_PEERS:?}" "${CONVERGE_PASSWORD:?}"
first_start=on
[ ! -s "${PGDATA:-}/PG_VERSION" ] || first_start=off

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
	export CONVERGE_PASSWORD CONVERGE_OWNER CONVERGE_OWNER_PASSWORD
	sql -1 -v first_start=$first_start <<'END'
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
-- The scripts of the first start have run as the superuser.  Their views and functions may need
-- its rights, so the owner gets only the tables, and the right to use their schemas and views.
WITH tables AS (SELECT * FROM pg_class c
    WHERE :'first_start' AND :'owner' <> '' AND oid >= 16384 AND relkind IN ('r', 'p', 'S')
        AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid) = (c.tableoid, c.oid)
            AND (deptype = 'e' OR relkind = 'S' AND deptype IN ('a', 'i')))),
views AS (SELECT ev_class FROM pg_rewrite w JOIN pg_depend ON (classid, objid) = (w.tableoid, w.oid)
    WHERE refclassid = 'pg_class'::regclass AND refobjid IN (SELECT oid FROM tables))
SELECT format('ALTER TABLE %s OWNER TO %I', oid::regclass, :'owner') FROM tables
UNION SELECT format('GRANT USAGE ON SCHEMA %s TO %I', relnamespace::regnamespace, :'owner') FROM tables
UNION SELECT format('GRANT SELECT ON %s TO %I', ev_class::regclass, :'owner') FROM views \gexec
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
