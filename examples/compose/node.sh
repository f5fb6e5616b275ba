#!/usr/bin/env bash
# Prepares a server to be a node: the roles, the extension, and the password file for its peers.
# The entrypoint of the postgres image runs this once, when it has created the data directory.
set -eo pipefail

psql -X -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" --dbname shop <<'END'
-- A statement that fails would otherwise be logged with its password.
SET log_min_error_statement = panic;
\getenv shop SHOP_PASSWORD
\getenv replicator REPLICATOR_PASSWORD
CREATE ROLE replicator LOGIN PASSWORD :'replicator';
-- group.sh lets this role log in when the node has joined.
CREATE ROLE shop NOLOGIN PASSWORD :'shop';
ALTER DATABASE shop OWNER TO shop;
CREATE EXTENSION pg_converge;
END

# The home folder is /var/lib/postgresql, which is in the volume.
(umask 077 && sed 's/[\\:]/\\&/g; s/^/*:*:shop:replicator:/' <<<"$REPLICATOR_PASSWORD" >~/.pgpass)
