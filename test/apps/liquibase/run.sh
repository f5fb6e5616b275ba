#!/bin/bash
# run.sh PROGRAM COMMAND...: Liquibase on the database that PGPORT, PGUSER and PGDATABASE name.
exec bash "$1" "--url=jdbc:postgresql://127.0.0.1:$PGPORT/$PGDATABASE" "--username=$PGUSER" \
	--changelog-file=changelog.sql --changelog-lock-poll-rate=1 "${@:2}"
