#!/usr/bin/env bash
# What would go wrong in this database if several nodes wrote to it?  One page, the worst first.
#	tools/assess.sh "host=... dbname=..."
# The server needs no extension, and nothing is changed there: it is one query in a transaction
# that only reads.  Its rules are the views behind converge.advise(), as expressions of WITH.
set -euo pipefail

# Prints the SQL of the views.  Keep it on one line: tools/package_files.sh replaces that line with
# its output, which gives pg_converge_assess, a script that needs no other file.
rules() { cd "$(dirname "$0")/.." && awk -f src/types/templates/expand.awk src/api/replicate/numbers.sql src/api/advise/application.sql src/api/advise/rules.sql; }

[ $# = 1 ] || { echo "usage: $0 \"host=... dbname=...\"" >&2; exit 2; }
ask() { PGOPTIONS='-c default_transaction_read_only=on -c jit=off -c search_path=pg_catalog -c statement_timeout=10min' psql -XqAt -v ON_ERROR_STOP=1 -d "$1" -f -; }

version=$(ask "$1" <<<'SHOW server_version_num')
[ "$version" -ge 150000 ] || { echo "This is PostgreSQL $((version / 10000)), and pg_converge needs 15 or later. Upgrade it first."; exit 0; }

# How the application writes, if somebody has looked.
statements=$(ask "$1" <<'SQL'
SELECT format('SELECT s.query FROM %I.pg_stat_statements s WHERE s.dbid = (SELECT d.oid FROM pg_database d WHERE d.datname = current_database()) AND s.query ~* ''^\W*(with|select|insert|update)\M.*\m(set|max|skip|pg_(try_)?advisory_(xact_)?lock)\M''', n.nspname)
FROM pg_extension e JOIN pg_namespace n ON n.oid = e.extnamespace JOIN pg_settings s ON s.name = 'pg_stat_statements.max' WHERE e.extname = 'pg_stat_statements'
SQL
)

# CREATE VIEW converge.x AS ...;  becomes  x AS (...),  except for those that get a stand-in below.
stand_ins='tables replicated strategies conflicted_columns numbering_columns own_numbers guards nodes refused_tables seen_statements leader_defaults'
views=$(rules |
	awk -v stand_ins="$stand_ins" '
	/^CREATE VIEW converge(_internal)?\.[a-z_]+ AS/ { name = $3; sub(/^[a-z_]+\./, "", name); names[++n] = name; sub(/^CREATE VIEW [^ ]+ AS/, ""); open = 1 }
	open { text[n] = text[n] $0 "\n"; if (/;$/) { sub(/;\n$/, "", text[n]); open = 0 } }
	END {
		for (i = 1; i <= n; i++) {
			if (index(" " stand_ins " ", " " names[i] " ")) continue
			gsub(/FROM converge(_internal)?\./, "FROM ", text[i]); gsub(/JOIN converge(_internal)?\./, "JOIN ", text[i])
			printf "%s AS (%s),\n", names[i], text[i]
		}
	}')

# A command is printed only if it runs on this server as it is, so without the extension.
ask "$1" <<SQL
WITH RECURSIVE tables("table", key, on_delete, granularity) AS (SELECT 0::regclass, 0::regclass, '', '' WHERE false),
replicated(relid, key_index) AS (SELECT 0::oid, 0::oid WHERE false),
strategies("table", column_name, strategy) AS (SELECT 0::regclass, ''::name, '' WHERE false),
conflicted_columns(relid, name, conflicts, had_arrays, strategy, gives_numbers, updates) AS (SELECT 0::oid, '', 0::int8, false, '', false, '' WHERE false),
numbering_columns(relid, name) AS (SELECT 0::oid, '' WHERE false),
own_numbers(total) AS (SELECT 0 WHERE false),
guards(table_name, index_name) AS (SELECT 'x', 'x' WHERE false),
nodes(voter) AS (SELECT false),
refused_tables(relid, message, hint) AS (SELECT 0::oid, '', '' WHERE false),
leader_defaults(role, asks) AS (SELECT '', false WHERE false),
seen_statements(query) AS (${statements:-SELECT '' WHERE false}),
$views
lines AS (
	SELECT severity, places, COALESCE("table"::text || COALESCE(' (' || column_name || ')', ''), 'database') AS place, finding, hint, commands
	FROM grouped_advice
	UNION ALL SELECT 1, 1, 'setting ' || name, name || ' is off, so an operating system crash can lose or corrupt data', 'Set it to on.', NULL
	FROM pg_settings WHERE name IN ('fsync', 'full_page_writes') AND setting = 'off'
	UNION ALL SELECT 4, 1, 'setting ' || name, 'pg_converge is not listed', 'Add it, and restart the server.', NULL
	FROM pg_settings WHERE name = 'shared_preload_libraries' AND setting !~ 'pg_converge'
)
SELECT format(E'Database %s, %s tables, %s, encoding %s (all nodes need the same)\n', current_database(), (SELECT count(*) FROM judged_tables),
	pg_size_pretty(pg_database_size(current_database())), pg_encoding_to_char(encoding)) FROM pg_database WHERE datname = current_database()
UNION ALL
(SELECT format(E'%s. %s: %s.\n   %s%s', row_number() OVER (ORDER BY severity, places DESC, place), place, finding, hint,
	(SELECT string_agg(E'\n      ' || c, '') FROM unnest(commands) c)) FROM lines ORDER BY severity, places DESC, place);
SQL
