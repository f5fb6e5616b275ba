#!/usr/bin/env bash
# bench/keeping_up.sh: how many busy cores of a writer its peer keeps up with; a table in Markdown.
# make bench-keeping-up
#
# Each load makes a backlog while the link is paused.  The CPU time that the writer has spent is
# then divided by the time that the peer needs, without helpers and with them.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

cvg_begin_built

bench_group 1 2
cd "$CVG_WORK"
for n in 1 2; do
	for setting in "shared_buffers = '512MB'" "max_wal_size = '8GB'" "autovacuum = off" "fsync = off" "max_worker_processes = 20"; do
		say "$setting" | as_user tee -a "n$n/postgresql.conf" >/dev/null
	done
	as_user "$CVG_BIN/pg_ctl" -s -w -D "n$n" -m fast stop
	cvg_start "$CVG_WORK/n$n"
done

pgbench() { as_user "$CVG_BIN/pgbench" -h "$CVG_WORK" -p 1 -U app "$@" postgres >/dev/null; }
await_peer() { [ "$(q 1 postgres "SELECT converge.wait_for_sync('5min')")" = t ] || die "the peer does not catch up"; }

# The CPU time of the writing server and its processes so far, in clock ticks.
writer_ticks()
{
	local postmaster

	postmaster=$(head -1 n1/postmaster.pid)
	for pid in "$postmaster" $(pgrep -P "$postmaster"); do cat "/proc/$pid/stat" 2>/dev/null || true; done |
		awk '{ t += $14 + $15 + $16 + $17 } END { print t }'
}

# turn HELPERS PGBENCH-ARGUMENT...: prints HELPERS, the writer's CPU seconds and the peer's seconds
turn()
{
	local before spent began

	q 2 postgres "ALTER SYSTEM SET converge.apply_helpers = $1"
	q 2 postgres "SELECT pg_reload_conf()" >/dev/null
	q 1 postgres "TRUNCATE doc"
	await_peer
	q 2 postgres "SELECT converge.peer_pause('n1')" >/dev/null
	before=$(writer_ticks)
	pgbench -n -c 4 -M prepared "${@:2}"
	sleep 0.5	# the time of a process counts again once the postmaster has reaped it
	spent=$(($(writer_ticks) - before))
	began=$(date +%s.%N)
	q 2 postgres "SELECT converge.peer_resume('n1')" >/dev/null
	await_peer
	awk "BEGIN { print \"$1\", $spent / $(getconf CLK_TCK), $(date +%s.%N) - $began }"
}

# cores HELPERS: the median and the range of the five turns with this setting.  The writer does the
# same work in all ten, so its mean counts.
cores()
{
	awk -v helpers="$1" '{ spent += $2 } $1 == helpers { took[NR] = $3 }
		END { for (i in took) printf "%.1f\n", spent / NR / took[i] }' |
		sort -n | xargs | awk '{ printf "%s (%s to %s)", $3, $1, $5 }'
}

# line WHAT PGBENCH-ARGUMENT...: the two settings take turns, since the machine may drift
line()
{
	local turns

	turns=$(for helpers in 0 DEFAULT DEFAULT 0 0 DEFAULT DEFAULT 0 0 DEFAULT; do turn $helpers "${@:2}"; done)
	echo "| $1 | $(cores 0 <<<"$turns") | $(cores DEFAULT <<<"$turns") |"
}

pgbench -iq -I dtGvp -s 10 2>/dev/null
q 1 postgres "SET ROLE app;
	CREATE TABLE doc (id bigserial PRIMARY KEY, slug uuid UNIQUE DEFAULT gen_random_uuid(), at timestamptz DEFAULT now(), body text);
	CREATE INDEX ON doc (at);
	CREATE INDEX ON doc USING gin (to_tsvector('english', body))"
say "INSERT INTO doc (body) SELECT string_agg('word' || (random() * 20000)::int, ' ') FROM generate_series(1, 80)" |
	as_user tee documents.sql >/dev/null
say "INSERT INTO doc (body) SELECT 'x' FROM generate_series(1, 20)" | as_user tee batches.sql >/dev/null
printf '%s\n' '\set aid random(1, 1000000)' 'UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid = :aid' |
	as_user tee updates.sql >/dev/null
await_peer

bench_await_quiet
echo "| busy cores of a writer that a peer with $(nproc) cores keeps up with | one worker | with helpers |"
echo "| --- | ---: | ---: |"
line "TPC-B" -b tpcb-like -t 3000
line "updates of one random row" -f updates.sql -t 15000
line "inserts of 20 rows" -f batches.sql -t 2000
line "documents with a full-text index" -f documents.sql -t 3000
