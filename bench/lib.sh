# bench/lib.sh: what the benchmarks share.  Sourced by bash, after tools/lib.sh.

# bench_roles DIR: give a server that is not running the roles of the README.
bench_roles()
{
	printf 'CREATE ROLE %s LOGIN\n' replicator app |
		as_user "$CVG_BIN/postgres" --single -D "$1" -c log_checkpoints=off postgres >/dev/null
}

# bench_group PORT...: start a server for each port, and make a group of them as the README does.
# The nodes are named nPORT.
bench_group()
{
	local port call address="host=$CVG_WORK dbname=postgres user=replicator port"

	for port; do
		cvg_initdb "$CVG_WORK/n$port" "$port"
		bench_roles "$CVG_WORK/n$port"
		say "shared_preload_libraries = 'pg_converge'" | as_user tee -a "$CVG_WORK/n$port/postgresql.conf" >/dev/null
		cvg_start "$CVG_WORK/n$port"
		q "$port" postgres "ALTER DATABASE postgres OWNER TO app; CREATE EXTENSION pg_converge"
		call="join_group('n$port', '$address=$port', '$address=$1', ddl => true)"
		[ "$port" != "$1" ] || call="create_group('n$port', '$address=$port', ddl => true)"
		PGOPTIONS='-c client_min_messages=warning' q "$port" postgres "SELECT converge.$call" >/dev/null
	done
	for port; do
		until_q "$port" postgres "SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'" $(($# - 1)) 60
	done
}

# bench_initdb NAME PORT KIND: make a server.  KIND is plain, pg_converge, subscription or pglogical.
bench_initdb()
{
	local conf=$CVG_WORK/$1/postgresql.conf

	cvg_initdb "$CVG_WORK/$1" "$2"
	bench_roles "$CVG_WORK/$1"
	as_user tee -a "$conf" >/dev/null <<-CONF
		shared_buffers = '256MB'
		max_wal_size = '16GB'
		checkpoint_timeout = '1h'
		autovacuum = off
		synchronous_commit = on
		max_locks_per_transaction = 256
	CONF
	case $3 in
		pg_converge) printf '%s\n' "shared_preload_libraries = 'pg_converge'" "converge.max_retry_interval = '500ms'" ;;
		subscription) printf '%s\n' "wal_level = logical" "wal_retrieve_retry_interval = '500ms'" ;;
		pglogical)
			printf '%s\n' "shared_preload_libraries = 'pglogical'" "wal_level = logical" "track_commit_timestamp = on"
			# newer servers want to be told which libraries may decode the WAL
			if as_user "$CVG_BIN/postgres" --describe-config | grep ^output_plugin_libraries >/dev/null; then
				say "output_plugin_libraries = 'pgoutput, pglogical_output'"
			fi
			;;
	esac | as_user tee -a "$conf" >/dev/null
}

# bench_perl SCRIPT PAGE ARGUMENT...: run a script of bench/.  With --results it writes that page.
bench_perl()
{
	local script=$1 page=$2 args=() results= arg commit

	for arg in "${@:3}"; do
		case $arg in
			--results) results=$CVG_WORK/$page && args+=(--results "$results") ;;
			*) args+=("$arg") ;;
		esac
	done
	commit=$(git -C "$CVG_ROOT" -c safe.directory='*' describe --always --dirty --exclude '*' 2>/dev/null || echo unknown)
	as_user env CVG_BIN="$CVG_BIN" CVG_WORK="$CVG_WORK" CVG_COMMIT="$commit" \
		CVG_EXTVERSION="$(sed -n "s/^default_version *= *'\(.*\)'/\1/p" "$CVG_ROOT/pg_converge.control")" \
		perl "$CVG_SRC/bench/$script" ${args[@]+"${args[@]}"}
	[ -z "$results" ] || cat "$results" >"$CVG_ROOT/bench/$page"
}
