#!/bin/sh
# What a container runs: a server whose database "shop" is the node $NODE, one of $NODES.
# /run/secrets/users has a line for each role, as in ~/.pgpass:  *:*:*:name:password
set -eu
PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
users=/run/postgresql/users data=/var/lib/postgresql/data new=/var/lib/postgresql/new

if [ "$(id -u)" = 0 ]; then
	chown postgres: /var/lib/postgresql /run/postgresql
	install -o postgres -g postgres -m 600 /run/secrets/users $users
	exec setpriv --reuid=postgres --regid=postgres --init-groups "$0"
fi

export PGPASSFILE=$users

if [ ! -d $data ]; then
	rm -rf $new
	initdb -D $new -E UTF8 --locale=C.UTF-8 --auth-local=peer --auth-host=scram-sha-256
	echo 'host shop all all scram-sha-256' >>$new/pg_hba.conf
	cat >>$new/postgresql.conf <<-END
		listen_addresses = '*'
		shared_preload_libraries = 'pg_converge'
		max_worker_processes = 32
	END
	pg_ctl -D $new -w -o "-c listen_addresses='' -c log_min_error_statement=panic" start
	psql -X -v ON_ERROR_STOP=1 <<-END
		CREATE TEMP TABLE users (host text, port text, database text, name text, password text);
		\copy users FROM $users (DELIMITER ':')
		SELECT format('CREATE ROLE %I LOGIN PASSWORD %L', name, password) FROM users \gexec
		ALTER ROLE shop NOLOGIN;		-- until the node is in its group
		CREATE DATABASE shop OWNER shop;
		\c shop
		CREATE EXTENSION pg_converge;
	END
	pg_ctl -D $new -w stop
	mv $new $data
fi

address() { echo "host=$1 dbname=shop user=replicator"; }
sql() { psql -XqAt -v ON_ERROR_STOP=1 -v node="$NODE" -v own="$(address "$NODE")" "$@"; }
state() { sql -d "$1" -c 'SELECT state FROM converge.nodes WHERE is_local' 2>/dev/null; }

# Join through any node that is a member.  If there is none, the first node creates the group.
# The place in $NODES is the id share, so that a node can join while another one is down.
enter_group()
{
	share=$(echo "$NODES" | tr -s ' ' '\n' | grep -nxF "$NODE" | cut -d: -f1)
	for member in $NODES; do
		if [ "$member" != "$NODE" ] && [ "$(state "$(address "$member")")" = active ]; then
			sql -d shop -v member="$(address "$member")" -v share="$share" <<-END
				SELECT converge.join_group(:'node', :'own', :'member', ddl => true,
					id_share => :share, accept_peers => '$NODES');
			END
			return
		fi
	done
	[ "$share" = 1 ] && sql -d shop <<-END
		SELECT converge.create_group(:'node', :'own', ddl => true, accept_peers => '$NODES');
	END
}

# The other nodes must be able to connect meanwhile, so this runs beside the server.
(
	until [ "$(state shop)" = active ] || { pg_isready -q && enter_group; }; do sleep 1; done
	sql -d shop -c 'ALTER ROLE shop LOGIN' || true
) &
exec postgres -D $data
