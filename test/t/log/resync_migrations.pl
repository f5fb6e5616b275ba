# A resync ends where the log would have.  Each migration is run several times, in schemas of its
# own: once it reaches a node through the log, and then through resyncs.  That node has unsent
# writes.  CASES=regex in the environment chooses some.
use strict;
use warnings;
use Converge;
use Dumps qw(dump_of);
use Gaps;
use PostgreSQL::Test::Cluster;
use Test::More;

my $ITEMS =
	'CREATE TABLE t (id int PRIMARY KEY, v text, w int); '
  . 'INSERT INTO t SELECT i, i, i FROM generate_series(1, 6) i';
my $EVENTS = <<'SQL';
CREATE TABLE t (id int PRIMARY KEY, v text, w int) PARTITION BY RANGE (id);
CREATE TABLE old PARTITION OF t FOR VALUES FROM (0) TO (10);
CREATE TABLE new PARTITION OF t FOR VALUES FROM (10) TO (20);
INSERT INTO t SELECT i, i, i FROM unnest('{1,2,3,4,11,12}'::int[]) i
SQL
my $WRITES =
	q{DELETE FROM t WHERE id = 1; UPDATE t SET v = '20' WHERE id = 2; }
  . q{INSERT INTO t (id, v, w) VALUES (7, '7', 7)};

# What the other node has written to those two tables, and not sent.
my $UNSENT =
	q{INSERT INTO t (id, v, w) VALUES (8, '8', 8); UPDATE t SET v = '30' WHERE id = 3; }
  . q{DELETE FROM t WHERE id IN (6, 12)};

# name => [ the schema before, the transactions inside the gap ... ].
my %CASES = (
	lookup_table => [
		$ITEMS, 'CREATE TABLE kind (id int PRIMARY KEY); INSERT INTO kind VALUES (1), (2);
			ALTER TABLE t ADD kind int NOT NULL DEFAULT 1 REFERENCES kind',
		'UPDATE t SET kind = 2 WHERE id = 2'
	],
	clean_and_convert => [
		"$ITEMS; UPDATE t SET v = 'n/a' WHERE id < 3",
		q{DELETE FROM t WHERE id = 1; UPDATE t SET v = NULL WHERE v = 'n/a'; }
		  . q{ALTER TABLE t ALTER v TYPE int USING v::int},
		'INSERT INTO t VALUES (7, 7)'
	],
	convert_twice => [
		$ITEMS,
		$WRITES,
		'ALTER TABLE t ALTER w TYPE bigint USING w * 100',
		'UPDATE t SET w = w + 1 WHERE id = 3',
		'ALTER TABLE t ALTER w TYPE bigint USING w + 5'
	],
	unique_and_refer => [
		"$ITEMS; UPDATE t SET w = 3 WHERE id < 3",
		'DELETE FROM t WHERE id = 1; UPDATE t SET w = 20 WHERE id = 2;
		ALTER TABLE t ADD UNIQUE (w);
		CREATE TABLE child (id int PRIMARY KEY, w int REFERENCES t (w));
		INSERT INTO child VALUES (1, 20), (2, 3)'
	],
	empty_and_not_null => [
		$ITEMS,
		'DELETE FROM t; ALTER TABLE t ADD code int NOT NULL',
		'INSERT INTO t VALUES (1, 1, 1, 1)'
	],
	truncate_and_not_null => [
		$ITEMS,
		'TRUNCATE t; ALTER TABLE t ADD code int NOT NULL; INSERT INTO t VALUES (2, 1, 1, 1)'
	],
	fill_and_not_null => [
		$ITEMS,
		'ALTER TABLE t ADD code int',
		'UPDATE t SET code = id * 2',
		'ALTER TABLE t ALTER code SET NOT NULL'
	],
	check_later => [
		$ITEMS,
		'ALTER TABLE t ADD CONSTRAINT large CHECK (w > 2) NOT VALID',
		'UPDATE t SET w = 9 WHERE w <= 2',
		'ALTER TABLE t VALIDATE CONSTRAINT large'
	],
	not_valid => [
		$ITEMS,
		'INSERT INTO t VALUES (7, 7, -7); UPDATE t SET w = -1 WHERE id = 1',
		'ALTER TABLE t ADD CHECK (w > 0) NOT VALID'
	],
	domain => [
		'CREATE DOMAIN d int; CREATE TABLE t (id int PRIMARY KEY, w d); '
		  . 'INSERT INTO t VALUES (1, -1), (2, 200)',
		'UPDATE t SET w = 1 WHERE id = 1; INSERT INTO t VALUES (3, 300)',
		'ALTER DOMAIN d ADD CHECK (VALUE > 0)',
		'ALTER DOMAIN d ADD CONSTRAINT small CHECK (VALUE < 100) NOT VALID'
	],
	remove_orphans => [
		"$ITEMS; CREATE TABLE child (id int PRIMARY KEY, t int); "
		  . "INSERT INTO child VALUES (1, 1), (2, 99), (3, 7)",
		'DELETE FROM child WHERE t = 99; INSERT INTO t VALUES (7); '
		  . 'ALTER TABLE child ADD CONSTRAINT fk FOREIGN KEY (t) REFERENCES t NOT VALID',
		'ALTER TABLE child VALIDATE CONSTRAINT fk'
	],
	expression_index => [
		"$ITEMS; UPDATE t SET v = 'x' WHERE id = 1",
		q{UPDATE t SET v = '1' WHERE id = 1; CREATE INDEX ON t ((v::int))}
	],
	rebuild_table => [
		$ITEMS, $WRITES,
		'CREATE TABLE next (id int PRIMARY KEY, v text); INSERT INTO next SELECT id, v FROM t;
		DROP TABLE t; ALTER TABLE next RENAME TO t', 'DELETE FROM t WHERE id = 3'
	],
	replace_column => [
		$ITEMS,
		$WRITES,
		'ALTER TABLE t ADD x bigint; UPDATE t SET x = w * 2; ALTER TABLE t DROP w; '
		  . 'ALTER TABLE t RENAME x TO w'
	],
	swap_columns => [
		$ITEMS, $WRITES,
		'ALTER TABLE t RENAME v TO x; ALTER TABLE t RENAME w TO v; ALTER TABLE t RENAME x TO w',
		'UPDATE t SET v = 0 WHERE id = 3'
	],
	swap_tables => [
		"$ITEMS; CREATE TABLE u (LIKE t INCLUDING ALL); INSERT INTO u VALUES (1), (2)",
		$WRITES,
		'ALTER TABLE t RENAME TO x; ALTER TABLE u RENAME TO t; ALTER TABLE x RENAME TO u',
		'DELETE FROM t WHERE id = 2'
	],
	copy_of_table =>
	  [ $ITEMS, $WRITES, 'CREATE TABLE copy AS SELECT * FROM t', 'DELETE FROM t WHERE id = 3' ],
	generated => [
		'CREATE TABLE t (id int PRIMARY KEY, v text, w int, '
		  . 'g int GENERATED ALWAYS AS (w * 2) STORED); INSERT INTO t VALUES (1, 1, 1), (2, 2, 2)',
		'UPDATE t SET w = 10 WHERE id = 1',
		'ALTER TABLE t ALTER g DROP EXPRESSION',
		'UPDATE t SET w = 20 WHERE id = 2'
	],
	convert_key => [
		q{CREATE TABLE t (id text PRIMARY KEY, v text); }
		  . q{INSERT INTO t VALUES ('1'), ('01'), ('2'), ('x'), ('3')},
		q{DELETE FROM t WHERE id IN ('01', 'x', '2'); }
		  . q{ALTER TABLE t ALTER id TYPE int USING id::int * 10},
		'DELETE FROM t WHERE id = 30'
	],
	enum => [
		q{CREATE TYPE e AS ENUM ('a', 'z'); CREATE TABLE t (id int PRIMARY KEY, e e); }
		  . q{CREATE INDEX ON t (e); INSERT INTO t VALUES (1, 'a')},
		q{ALTER TYPE e RENAME VALUE 'a' TO 'b'},
		q{ALTER TYPE e ADD VALUE 'c' AFTER 'b'},
		q{ALTER TYPE e ADD VALUE 'a'},
		q{ALTER TABLE t ALTER e SET DEFAULT 'c'; }
		  . q{INSERT INTO t VALUES (2, DEFAULT), (3, 'a'), (4, 'b')},
		q{CREATE TYPE f AS ENUM ('a')},
		q{ALTER TYPE f ADD VALUE 'b'},
		q{ALTER TABLE t ADD f f DEFAULT 'b'; INSERT INTO t VALUES (5)}
	],
	views => [
		"$ITEMS; CREATE MATERIALIZED VIEW total AS SELECT sum(w) FROM t; "
		  . "CREATE MATERIALIZED VIEW stale AS TABLE t",
		$WRITES,
		'REFRESH MATERIALIZED VIEW total',
		'CREATE MATERIALIZED VIEW twice AS SELECT 2 * sum AS sum FROM total',
		'REFRESH MATERIALIZED VIEW total',
		'CREATE MATERIALIZED VIEW share AS SELECT 1 / count(*) AS n FROM t WHERE id = 7; '
		  . 'ALTER MATERIALIZED VIEW share RENAME TO part'
	],
	detach => [
		$EVENTS,
		$WRITES,
		'ALTER TABLE t DETACH PARTITION old',
		'ALTER TABLE old RENAME TO archive; ALTER TABLE archive ADD note text',
		'CREATE TABLE old PARTITION OF t FOR VALUES FROM (0) TO (10); '
		  . 'INSERT INTO t VALUES (3), (4); DELETE FROM t WHERE id = 3'
	],
	detach_concurrently =>
	  [ $EVENTS, $WRITES, 'COMMIT; ALTER TABLE t DETACH PARTITION old CONCURRENTLY; BEGIN' ],
	index_concurrently => [
		"$ITEMS; UPDATE t SET w = 2 WHERE id = 1",
		$WRITES,
		'COMMIT; CREATE UNIQUE INDEX CONCURRENTLY ON t (w); BEGIN'
	],
	detach_keyless =>
	  [ $EVENTS =~ s/ PRIMARY KEY//r, $WRITES, 'ALTER TABLE t DETACH PARTITION old' ],
	detach_and_attach => [
		$EVENTS, $WRITES,
		'ALTER TABLE t DETACH PARTITION old',
		'ALTER TABLE t ATTACH PARTITION old FOR VALUES FROM (2) TO (9)'
	],
	move_partition => [
		$EVENTS, $WRITES,
		'CREATE TABLE archive (LIKE t INCLUDING ALL) PARTITION BY RANGE (id);
		ALTER TABLE t DETACH PARTITION old;
		ALTER TABLE archive ATTACH PARTITION old DEFAULT'
	],

	# without unsent writes: one that is quarantined before the DETACH does not show in the detached
	# table
	fill_and_detach => [
		"$EVENTS;",
		'ALTER TABLE t ADD code int; UPDATE t SET code = id; ALTER TABLE t ALTER code SET NOT NULL',
		'ALTER TABLE t DETACH PARTITION old'
	],
	drop_partition => [
		$EVENTS, $WRITES,
		'DROP TABLE old', 'CREATE TABLE rest PARTITION OF t DEFAULT; INSERT INTO t VALUES (3)'
	],
	fill_and_drop => [
		$EVENTS,
		'ALTER TABLE t ADD code int; UPDATE t SET code = id; ALTER TABLE t ALTER code SET NOT NULL',
		'DROP TABLE old'
	],
	split_default => [
		"$EVENTS; CREATE TABLE rest PARTITION OF t DEFAULT; INSERT INTO t VALUES (21), (22), (31)",
		'DELETE FROM t WHERE id = 21; CREATE TABLE next PARTITION OF t '
		  . 'FOR VALUES FROM (20) TO (30); INSERT INTO t VALUES (23)'
	],
	partition_a_table => [
		$ITEMS, $WRITES,
		'ALTER TABLE t RENAME TO old;
		CREATE TABLE t (LIKE old INCLUDING ALL) PARTITION BY RANGE (id);
		ALTER TABLE t ATTACH PARTITION old
		FOR VALUES FROM (2) TO (10)', 'DELETE FROM t WHERE id = 3'
	],
	load_and_attach => [
		$EVENTS,
		'CREATE TABLE next (LIKE t INCLUDING ALL); INSERT INTO next VALUES (21), (22), (99)',
		'DELETE FROM next WHERE id = 99; '
		  . 'ALTER TABLE t ATTACH PARTITION next FOR VALUES FROM (20) TO (30)'
	]);

# These need all nodes, so only one that is restored from a backup can miss them.
my %KEY_CHANGES = (
	other_key => [
		$ITEMS,
		"$WRITES; UPDATE t SET w = 30 WHERE id = 3",
		'ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (w)',
		'DELETE FROM t WHERE w = 4; INSERT INTO t VALUES (5, 5, 50)'
	],
	new_key_column => [
		$ITEMS,
		$WRITES,
		'ALTER TABLE t ADD code int; UPDATE t SET code = -id; '
		  . 'ALTER TABLE t ALTER code SET NOT NULL',
		'ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (code)'
	],
	no_key => [
		$ITEMS, $WRITES,
		'ALTER TABLE t DROP CONSTRAINT t_pkey',
		'DELETE FROM t WHERE id = 3; INSERT INTO t VALUES (4)'
	],
	first_key => [
		'CREATE TABLE t (id int NOT NULL, v text); INSERT INTO t VALUES (1, 1), (1, 2), (2, 3)',
		q{DELETE FROM t WHERE v = '2'},
		'ALTER TABLE t ADD PRIMARY KEY (id)',
		'DELETE FROM t WHERE id = 2'
	],
	options => [
		$ITEMS, $WRITES,
		q{SELECT converge.set_table_options('t', on_delete => 'delete_wins')},
		'DELETE FROM t WHERE id = 3'
	],
	partitioned_key => [
		$EVENTS, $WRITES,
		'ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (w, id)',
		'DELETE FROM t WHERE id = 11'
	]);

if ($ENV{CASES})
{
	for my $cases (\%CASES, \%KEY_CHANGES)
	{
		delete @$cases{ grep { !/^(?:$ENV{CASES})$/ } keys %$cases };
	}
}

my $g = Converge->new_group(names => [qw(first away)], conf => "converge.ddl_consistency = one\n");
my ($first, $away) = $g->nodes;

# Run transactions of some cases, each in the schema for this round.
sub run
{
	my ($node, $round, $cases, $choose) = @_;
	my $sql = 'SET client_min_messages = error;';
	for my $case (sort keys %$cases)
	{
		$sql .= "SET search_path = ${round}_$case; BEGIN; $_; COMMIT;\n"
		  for $choose->("${round}_$case", @{ $cases->{$case} });
	}
	return $node->as_owner->sql($sql);
}

sub create
{
	my ($round, $cases) = @_;
	run($first, $round, $cases,
		sub {
			"CREATE SCHEMA $_[0]; SELECT converge.replicate_schema('$_[0]', future => true); $_[1]";
		});
	return $g->wait_converged;
}

sub migrate
{
	my ($round, $cases) = @_;
	return run($first, $round, $cases, sub { @_[ 2 .. $#_ ] });
}

# The rows of a schema's tables and views, and those in quarantine.
sub rows
{
	my ($node, $schema) = @_;
	my $queries = $node->sql(<<"SQL");
SELECT format('SELECT %L, to_jsonb(r) - ''_converge'' FROM ONLY %s r ORDER BY 2;',
	relname, oid::regclass)
FROM pg_class WHERE relnamespace = '$schema'::regnamespace
	AND (relkind = 'r' OR relkind = 'm' AND relispopulated) ORDER BY relname
SQL
	return $node->sql("$queries SELECT 'quarantined', key FROM converge.quarantined_rows "
		  . "WHERE \"table\"::text ~ '^$schema\\.' ORDER BY 2");
}

sub definitions
{
	my ($node, $round) = @_;
	my $dump = dump_of($node, '--schema-only', '--no-security-labels', "--schema=${round}_*");
	$dump =~ s/,\n *CONSTRAINT old_id_check .*//g;    # only DETACH CONCURRENTLY leaves that behind
	return $dump =~ s/^\\(?:un)?restrict .*//gmr =~ s/\b${round}_//gr;
}

sub failures
{
	my ($node) = @_;
	return $node->sql(
		'SELECT command, error FROM converge.command_results LEFT JOIN converge.commands USING (id)
		WHERE error IS NOT NULL'
	);
}

sub last_resync
{
	my ($node) = @_;
	return $node->sql("SELECT max(ended_at) FROM converge.stat_resync WHERE state = 'done'");
}

# Notes and rows that are sent again go back and forth, and some commands run in the background.
sub settle
{
	for my $node (($g->nodes) x 3)
	{
		$node->wait_synced;
		$node->wait_for('SELECT count(*) FROM converge.pending_commands', 0);
	}
	return $g->wait_converged;
}

# Both nodes work while the other one is down.  Then some of them lose their logs.
sub apart
{
	my ($round, @cut) = @_;
	my %cut = map { $_->name => 1 } @cut;
	create($round, \%CASES);
	$first->server->stop;
	$away->pause('first') if !@cut;
	run($away, $round, \%CASES, sub { $_[1] eq $ITEMS || $_[1] eq $EVENTS ? $UNSENT : () });
	$away->as_owner->sql(
		"CREATE TABLE ${round}_of_away (id int PRIMARY KEY);
		INSERT INTO ${round}_of_away VALUES (1)"
	);
	cut_log($away) if $cut{away};
	$away->server->stop;
	$first->start;
	migrate($round, \%CASES);
	$first->as_owner->sql("CREATE TABLE ${round}_of_first (id int PRIMARY KEY)");
	cut_log($first) if $cut{first};

	# through the log the unsent writes arrive first, and in a resync the commands meet them at home
	my ($one, $other) = @cut ? ($away, $first) : ($first, $away);
	$first->pause('away');
	$away->start;
	$first->resume('away') if $one == $first;
	$one->wait_for("SELECT to_regclass('${round}_of_${\ $other->name }') IS NOT NULL");
	$other->resume($one->name);
	settle();
	is(failures($_), '', "$round: no command has failed on " . $_->name) for $g->nodes;
	return;
}

sub same_as_log_ok
{
	my ($round) = @_;
	for my $node ($g->nodes)
	{
		my $where = "$round, " . $node->name;

		# who resyncs with the other node also gets the late writes that are in its detached tables
		my %model = $round eq 'both' ? (detach => $away, detach_concurrently => $away) : ();
		is( rows($node, "${round}_$_"),
			rows($model{$_} // $node, "log_$_"),
			"$where: the rows of $_ are as through the log") for sort keys %CASES;
		is(Converge::first_difference(definitions($node, $round), definitions($node, 'log')),
			'', "$where: the definitions are as through the log");
	}
	return;
}

if (%CASES)
{
	apart('log');
	is(last_resync($away), '', 'the round through the log has needed no resync');
	is(Converge::first_difference(definitions($away, 'log'), definitions($first, 'log')),
		'', 'both have the same definitions');
	apart('resync', $first);
	isnt(last_resync($away), '', 'the round with a gap has used a resync');
	same_as_log_ok('resync');
	apart('both', $first, $away);
	isnt(last_resync($first), '', 'gaps on both sides have caused a resync in each direction');
	same_as_log_ok('both');
}

if (%KEY_CHANGES)
{
	create('restored', \%KEY_CHANGES);
	$away->server->stop;
	$away->server->backup_fs_cold('old');
	$away->start;
	settle();
	migrate('restored', \%KEY_CHANGES);
	settle();
	my %logged = map { $_ => rows($away, "restored_$_") } keys %KEY_CHANGES;
	my $definitions = definitions($away, 'restored');
	my $server = PostgreSQL::Test::Cluster->new('restored');
	$away->server->stop;
	cut_log($first);
	$server->init_from_backup($away->server, 'old');
	$server->start;
	$away = $g->{nodes}{away} = Converge::Node->new('away', $server, 'postgres');
	$first->sql(sprintf "SELECT converge.add_peer('away', '%s user=replicator')", $away->conninfo);
	settle();
	is(rows($away, "restored_$_"), $logged{$_}, "restored: the rows of $_ are as through the log")
	  for sort keys %KEY_CHANGES;
	is(Converge::first_difference(definitions($away, 'restored'), $definitions),
		'', 'restored: the definitions are as through the log');
	is(failures($away), '', 'restored: no command has failed');
	$g->converged_ok(
		'restored: rows have the same states on both nodes',
		map { "restored_$_.t" } sort keys %KEY_CHANGES);
}

done_testing();
