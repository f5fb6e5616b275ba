#!/usr/bin/env bash
# pg_converge_node [OPTION...]: run the server of the postgres image as a node of a group.
# pg_converge_node --ready: succeed if that node is ready for clients.
# pg_converge_node --member: succeed if it is a member in service, even one that is alone or behind.
# pg_converge_node --leader: succeed if it is the leader, and serves.
#
# "In containers" in docs/start/install.md lists the variables.  The node is the database POSTGRES_DB.
#
# The image's entrypoint gives its options also to the server that runs the scripts of a first start,
# which must not be a node yet.  So it gets only converge.auto_join=off.  It finds this script in its
# PATH under the name "postgres", and we replace that option when it starts the real server.
set -euo pipefail

if [ "${0##*/}" = postgres ]; then
	PATH=${PATH/"${0%/*}:"/}
	[ "${2:-}" = converge.auto_join=off ] || exec postgres "$@" # such as "postgres -C"
	shift 2
fi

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

# The entrypoint unsets its own variables before it starts the server, so we pass them on as ours.
if [ "${0##*/}" != postgres ]; then
	CONVERGE_POSTGRES_USER=$(variable POSTGRES_USER)
	CONVERGE_POSTGRES_DB=$(variable POSTGRES_DB)
	CONVERGE_POSTGRES_PASSWORD=$(variable POSTGRES_PASSWORD)
	export "${!CONVERGE_POSTGRES_@}"
fi
superuser=${CONVERGE_POSTGRES_USER:-postgres}
database=${CONVERGE_POSTGRES_DB:-$superuser}
superuser_password=$CONVERGE_POSTGRES_PASSWORD

# Runs psql on this container's server.  PGHOST and the like may be meant for an application.
sql()
(
	mapfile -t server <"$PGDATA/postmaster.pid" || exit
	unset "${!PG@}"
	export PGOPTIONS='-c converge.require_leader=off'
	# psql would take a name with "=" for a connection string
	PGDATABASE=$database PGPASSWORD=$superuser_password psql -XqAtw -v ON_ERROR_STOP=1 \
		-h "${server[4]:?the server has no socket}" -p "${server[3]}" -U "$superuser" "$@"
)

case ${1:-} in
	--ready) check='converge.ready()' ;;
	--member) check="converge.node_state() = 'member' AND current_setting('converge.ready')::bool" ;;
	--leader) check='converge.is_leader()' ;;
	*) check= ;;
esac
if [ -n "$check" ]; then
	[ "$(sql -c "SELECT $check")" = t ]
	exit
fi

if [ "${0##*/}" != postgres ]; then
	# The entrypoint gives up the rights of root, which the files may need.
	for name in NODE_NAME PEERS PASSWORD OWNER OWNER_PASSWORD OPTIONS REQUIRE_LEADER; do
		value=$(variable "CONVERGE_$name")
		export "CONVERGE_$name=$value"
	done
	: "${CONVERGE_NODE_NAME:?}" "${CONVERGE_PEERS:?}" "${CONVERGE_PASSWORD:?}"
	export CONVERGE_FIRST_START=on
	[ ! -s "$PGDATA/PG_VERSION" ] || CONVERGE_FIRST_START=off

	bin=$(mktemp -d)
	chmod 755 "$bin"
	ln -s "$(realpath "$0")" "$bin/postgres"
	PATH=$bin:$PATH exec docker-entrypoint.sh postgres -c converge.auto_join=off "$@"
fi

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

# Creates the roles and the extension, or sets the passwords again.
prepare()
{
	sql -1 -v first_start="$CONVERGE_FIRST_START" <<'END'
-- A statement would otherwise be logged with its password.
SET log_min_error_statement = panic;
SET log_statement = none;
SET client_min_messages = warning;
\getenv password CONVERGE_PASSWORD
\getenv owner CONVERGE_OWNER
\getenv owner_password CONVERGE_OWNER_PASSWORD
\getenv require_leader CONVERGE_REQUIRE_LEADER
SELECT format('%s ROLE %I LOGIN %s', CASE WHEN r.oid IS NULL THEN 'CREATE' ELSE 'ALTER' END,
    name, 'PASSWORD ' || quote_literal(nullif(password, '')))
FROM (VALUES ('replicator', :'password'), (:'owner', :'owner_password')) v (name, password)
    LEFT JOIN pg_roles r ON r.rolname = name
WHERE name <> '' \gexec
SELECT format('ALTER DATABASE %I OWNER TO %I', datname, :'owner') FROM pg_database
WHERE datname = current_database() AND pg_get_userbyid(datdba) = current_user
    AND :'owner' <> '' AND (:'first_start' OR to_regnamespace('converge') IS NULL) \gexec
SELECT format('ALTER DATABASE %I SET converge.require_leader = %L', current_database(), :'require_leader')
WHERE :'require_leader' <> '' \gexec

-- The scripts of the first start have run as the superuser.  Their views and functions may need
-- its rights, so the owner gets only tables, and the right to use their schemas and views.
WITH RECURSIVE made AS (SELECT c.*, nspowner, r.oid AS app
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace JOIN pg_roles r ON rolname = :'owner'
    WHERE :'first_start' AND c.oid >= 16384 AND relkind IN ('r', 'p', 'S', 'v', 'm')
        AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid) = (c.tableoid, c.oid)
            AND (deptype = 'e' OR relkind = 'S' AND deptype IN ('a', 'i')))),
-- An owner passes all policies and privileges, so we leave alone what the scripts have given to
-- another role, have protected by row security, or have granted to the application only in part.
unclaimed AS (SELECT oid FROM made c
    WHERE pg_get_userbyid(relowner) IN (current_user, :'owner')
        AND pg_get_userbyid(nspowner) IN (current_user, :'owner', 'pg_database_owner')
        AND NOT relrowsecurity
        AND (relkind IN ('S', 'v', 'm') AND has_table_privilege(app, oid, 'SELECT')
            OR (SELECT bool_and(has_table_privilege(app, oid, privilege))
                FROM unnest('{SELECT, INSERT, UPDATE, DELETE}'::text[]) privilege)
            OR NOT EXISTS (SELECT
                FROM (SELECT relacl UNION ALL SELECT attacl FROM pg_attribute WHERE attrelid = c.oid) a,
                    aclexplode(a.relacl)
                WHERE grantee <> 0 AND pg_has_role(app, grantee, 'USAGE')))),
-- Rows can also be read through a view, a parent or a partition.
shows (reader, source) AS (SELECT ev_class, refobjid
        FROM pg_rewrite w JOIN pg_depend ON (classid, objid) = (w.tableoid, w.oid)
        WHERE ev_type = '1' AND refclassid = 'pg_class'::regclass
    UNION SELECT inhparent, inhrelid FROM pg_inherits
    UNION SELECT inhrelid, inhparent FROM pg_inherits),
kept AS ((SELECT oid FROM pg_class EXCEPT TABLE unclaimed)
    UNION SELECT reader FROM shows JOIN kept ON source = oid),
given AS (SELECT * FROM made WHERE oid NOT IN (TABLE kept)),
tables AS (SELECT * FROM given WHERE relkind IN ('r', 'p', 'S'))
SELECT format('ALTER TABLE %s OWNER TO %I', oid::regclass, :'owner') FROM tables
UNION SELECT format('GRANT USAGE ON SCHEMA %s TO %I', relnamespace::regnamespace, :'owner') FROM tables
UNION SELECT format('GRANT SELECT ON %s TO %I', oid::regclass, :'owner')
    FROM given JOIN shows ON reader = oid
    WHERE relkind IN ('v', 'm') AND source IN (SELECT oid FROM tables) \gexec
CREATE EXTENSION IF NOT EXISTS pg_converge;
END
}

# A database that cannot be prepared, such as a standby's, is served all the same.
if [ "$CONVERGE_FIRST_START" = on ]; then
	# If a script has created the extension, the real server would not wait for the new owners.
	NOTIFY_SOCKET='' pg_ctl -w -o "$(printf '%q ' "$@" -c listen_addresses=)" start
	prepare || true
	pg_ctl -w -m fast stop
else
	# The server would take the failure of a child for a crash.
	{
		until sql -c '' 2>/dev/null; do sleep 0.2; done
		prepare || true
	} &
fi

export PGPASSFILE=${TMPDIR:-/tmp}/pg_converge.pgpass
rm -f "$PGPASSFILE"
(umask 077 && sed 's/[\\:]/\\&/g; s/^/*:*:*:replicator:/' <<<"$CONVERGE_PASSWORD" >"$PGPASSFILE")
unset CONVERGE_PASSWORD CONVERGE_OWNER_PASSWORD "${!CONVERGE_POSTGRES_@}"
# These would apply to the server's connections to its peers.
unset PGHOST PGHOSTADDR PGSERVICE PGPASSWORD

exec postgres -c converge.auto_join=on -c "converge.node_name=$CONVERGE_NODE_NAME" \
	-c "converge.peers=$(peers)" -c "converge.auto_join_options=$CONVERGE_OPTIONS" "$@"
