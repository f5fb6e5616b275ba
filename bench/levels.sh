#!/usr/bin/env bash
# bench/levels.sh: what levels of consistency cost, on three nodes of this machine;
# a table in Markdown.  make bench-levels [SECONDS=n]
#
# One client, one row by its key at a time, with prepared statements: the time of
# each transaction as pgbench logs it.  Everything happens in a temporary folder.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"
seconds=${SECONDS_EACH:-5}

cvg_begin_built

bench_group 1 2 3
q 1 postgres "SET ROLE app; CREATE TABLE t (id int PRIMARY KEY, v int, pad text);
	CREATE TABLE names (id uuid PRIMARY KEY DEFAULT converge.uuid7(), name text, guarded text UNIQUE)"
q 1 postgres "SELECT converge.wait_for_sync('1min')" >/dev/null
for n in 1 2 3; do q $n postgres "SET client_min_messages = warning; SELECT converge.unreplicate('names')" >/dev/null; done
q 1 postgres "SET ROLE app; SELECT converge.replicate('names', on_delete => 'delete_wins')" >/dev/null
q 1 postgres "INSERT INTO t SELECT i, 0, repeat('x', 100) FROM generate_series(1, 10000) i"
for n in 1 2 3; do q $n postgres "SELECT converge.wait_for_sync('1min')" >/dev/null; done

q 1 postgres "SELECT converge.set_voters('{n1,n2,n3}')" >/dev/null
q 1 postgres "SELECT converge.unique_everywhere('names_guarded_key')" >/dev/null

cd "$CVG_WORK"
printf '%s\n' 'INSERT INTO names (name) VALUES (converge.uuid7()::text);' | as_user tee insert.sql >/dev/null
printf '%s\n' 'INSERT INTO names (guarded) VALUES (converge.uuid7()::text);' | as_user tee guarded.sql >/dev/null
printf '%s\n' '\set i random(1, 10000)' 'UPDATE t SET v = v + 1 WHERE id = :i;' | as_user tee update.sql >/dev/null
printf '%s\n' '\set i random(1, 10000)' 'SELECT v FROM t WHERE id = :i;' | as_user tee select.sql >/dev/null

# load PORT SCRIPT SECONDS SETTING...: a client; its transactions go to log.PORT.*
load()
{
	local port=$1 script=$2 duration=$3

	shift 3
	as_user env PGOPTIONS="$*" "$CVG_BIN/pgbench" -n -M prepared -h "$CVG_WORK" -p "$port" -U postgres \
		-T "$duration" -l --log-prefix="log.$port" -f "$script" postgres 2>/dev/null
}

# line WHAT SCRIPT SETTING: median and 95th percentile in ms
line()
{
	rm -f log.1.*
	load 1 "$2" "$seconds" "$3" >/dev/null
	cat log.1.* | awk '{ print $3 }' | sort -n |
		awk -v what="$1" '{ us[NR] = $1 } END { printf "| %s | %.3f | %.3f |\n", what, us[int((NR + 1) / 2)] / 1000, us[int(NR * 0.95) + 1] / 1000 }'
}

bench_await_quiet
echo "| one client, three nodes on $(nproc) cores | median, ms | 95 %, ms |"
echo "| --- | --- | --- |"
line "UPDATE" update.sql ""
line "UPDATE, \`write_consistency = 'quorum'\`" update.sql "-c converge.write_consistency=quorum"
line "UPDATE, \`write_consistency = 'each_quorum'\`, two datacenters" update.sql "-c converge.write_consistency=each_quorum -c converge.topology=n1=eu,n2=eu,n3=asia"
line "INSERT" insert.sql ""
line "INSERT, \`write_consistency = 'quorum'\`" insert.sql "-c converge.write_consistency=quorum"
line "INSERT of a guarded value" guarded.sql ""
line "SELECT" select.sql ""
line "SELECT, \`read_consistency = 'quorum'\`" select.sql "-c converge.read_consistency=quorum"
line "SELECT, \`session_guarantees = 'causal'\`" select.sql "-c converge.session_guarantees=causal"
for n in 2 3; do load $n update.sql $((2 * seconds + 2)) "" >/dev/null & done
line "SELECT, \`max_staleness = '10s'\`" select.sql "-c converge.max_staleness=10s"
line "UPDATE while the other nodes write" update.sql ""
line "the same, \`write_consistency = 'quorum'\`" update.sql "-c converge.write_consistency=quorum"
wait
