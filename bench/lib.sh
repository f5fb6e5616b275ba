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

# bench_default_initdb NAME PORT KIND: make a server with no settings but those of cvg_initdb and
# those that its KIND needs: plain, pg_converge, subscription or pglogical.
bench_default_initdb()
{
	local conf=$CVG_WORK/$1/postgresql.conf

	cvg_initdb "$CVG_WORK/$1" "$2"
	bench_roles "$CVG_WORK/$1"
	case $3 in
		pg_converge) say "shared_preload_libraries = 'pg_converge'" ;;
		subscription) say "wal_level = logical" ;;
		pglogical)
			printf '%s\n' "shared_preload_libraries = 'pglogical'" "wal_level = logical" "track_commit_timestamp = on"
			# newer servers want to be told which libraries may decode the WAL
			if as_user "$CVG_BIN/postgres" --describe-config | grep ^output_plugin_libraries >/dev/null; then
				say "output_plugin_libraries = 'pgoutput, pglogical_output'"
			fi
			;;
	esac | as_user tee -a "$conf" >/dev/null
}

# bench_initdb NAME PORT KIND: make such a server for short measurements, which nothing in the
# background may disturb.
bench_initdb()
{
	bench_default_initdb "$@"
	as_user tee -a "$CVG_WORK/$1/postgresql.conf" >/dev/null <<-CONF
		shared_buffers = '256MB'
		max_wal_size = '16GB'
		checkpoint_timeout = '1h'
		autovacuum = off
		synchronous_commit = on
		max_locks_per_transaction = 256
		converge.max_retry_interval = '500ms'
		wal_retrieve_retry_interval = '500ms'
	CONF
}

# bench_in_rounds ARGUMENT...: run the calling script ROUNDS times, each time on new servers, and
# exit.  Within a round it does nothing.  Results.pm puts the samples of all rounds together.
bench_in_rounds()
{
	local round

	[ -z "${ROUND:-}" ] || return 0
	for ((round = 1; round <= ${ROUNDS:-3}; round++)); do
		say "# round $round of ${ROUNDS:-3}"
		ROUND=$round bash "$0" "$@"
	done
	exit 0
}

# bench_await_quiet: wait until the machine has no other work, or fail.
bench_await_quiet()
{
	CVG_WORK=$CVG_WORK perl -I"$CVG_ROOT/bench" -MMachine \
		-e 'printf "Cores busy with other work at the start: %.2f.\n\n", Machine::await_quiet()'
}

# bench_perl SCRIPT PAGE ARGUMENT...: run a script of bench/, which writes the page to build/bench/,
# or with --results to bench/.  With an empty PAGE it only prints.  Its rows are saved for as long as
# the library and the scripts stay the same; see Results.pm.
bench_perl()
{
	local script=$1 folder=$CVG_ROOT/build/bench page saved args=() arg commit rc=0

	page=$folder/$2
	for arg in "${@:3}"; do
		case $arg in
			--results) page=$CVG_ROOT/bench/$2 ;;
			*) args+=("$arg") ;;
		esac
	done
	[ "$page" = "$folder/$2" ] || [ -n "$2" ] || die "this benchmark only prints, so it takes no --results"
	[ "$page" = "$folder/$2" ] || [ "${BUILD:-ship}${BUSY:-}" = ship ] ||
		die "--results takes neither BUSY nor another build than the one that ships"
	[ -n "$2" ] || page=/dev/null
	saved=$folder/${script%.pl}${BUSY:+-busy}-$(cat "$("$PG_CONFIG" --pkglibdir)/pg_converge.so" \
		"$CVG_SRC"/bench/*.{pl,pm,sh,sql,c} "$CVG_SRC/test/perl/proxy.pl" | cksum | cut -d' ' -f1).rows
	mkdir -p "$folder"
	touch "$saved"
	install -m 644 "$saved" "$CVG_WORK/saved.rows"
	commit=$(git -C "$CVG_ROOT" -c safe.directory='*' describe --always --exclude '*' 2>/dev/null || echo unknown)
	git -C "$CVG_ROOT" -c safe.directory='*' diff --quiet HEAD -- . ':!*.md' 2>/dev/null || commit+=-dirty
	as_user env CVG_BIN="$CVG_BIN" CVG_WORK="$CVG_WORK" CVG_COMMIT="$commit" CVG_SAVED="$CVG_WORK/saved.rows" \
		perl "$CVG_SRC/bench/$script" ${args[@]+"${args[@]}"} 3>>"$saved" 4<>"$page" || rc=$?
	if [ -s "$page" ]; then say "# the page is ${page#"$CVG_ROOT"/}"; elif [ -n "$2" ]; then rm "$page"; fi
	return $rc
}
