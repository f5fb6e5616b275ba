# Row states outside of their table: the table stays as it is, and nodes that keep them
# in a column do not notice.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	ddl => 0,
	exclude => 'all',
	conf => "converge.pack_states_after = -1\n");
my ($a, $b) = $g->nodes;

sub replicate
{
	my ($table) = @_;
	$a->sql("SELECT converge.replicate('$table', state => 'outside')");
	$b->sql("SELECT converge.replicate('$table', state => 'column')");
	return;
}

# --- the table as others see it ------------------------------------------------------------
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text); CREATE TABLE history (id int, v text)');
$a->sql(
	q{CREATE FUNCTION keep() RETURNS trigger
		LANGUAGE plpgsql AS 'BEGIN INSERT INTO history SELECT OLD.*; RETURN NULL; END';
	CREATE TRIGGER keep AFTER UPDATE OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION keep()});
$a->sql("INSERT INTO t SELECT i, 'old' FROM generate_series(1, 100) i");
my $file = $a->sql("SELECT pg_relation_filenode('t')");
replicate('t');
is($a->sql("SELECT pg_relation_filenode('t')"), $file, 'replicate() does not rewrite the table');
$g->converged_ok('rows that were there', 't');
is($b->sql('SELECT count(*) FROM t'), '100', 'existing rows are on both nodes');
is($a->sql('SELECT count(*) FROM converge.states WHERE key <> \'\''),
	'0', 'existing rows need no stored state');
is($a->sql('SELECT * FROM t WHERE id = 1'), '1|old', 'SELECT * has the columns of the table');
$a->sql("UPDATE t SET v = 'new' WHERE id = 1");
is($a->sql('SELECT * FROM history'),
	'1|old', 'a history trigger sees only the columns of the table');
is($a->sql('SELECT count(*) FROM t NATURAL JOIN history'),
	'0', 'NATURAL JOIN joins by the columns of the table alone');
$a->sql('DROP TRIGGER keep ON t');
$g->all('ALTER TABLE t ADD n int');
$a->sql("INSERT INTO t VALUES (101, 'by position', 7)");
$g->converged_ok('a column is added, and values go by position', 't');
is( $b->sql('SELECT id, v, n FROM t WHERE id IN (1, 101) ORDER BY id'),
	"1|new|\n101|by position|7",
	'values that were given by position arrive');
my ($schema, $err) = run_command([ 'pg_dump', '-s', '-t', 't', '-d', $a->connstr ]);
unlike($schema, qr/\b_converge\b|row_state/, 'the schema in a dump has no column of ours');
like($schema, qr/converge_stamp/, 'the schema in a dump has our triggers');
is($a->sql("SELECT state FROM converge.tables WHERE \"table\" = 't'::regclass"),
	'outside', 'converge.tables says where the states are');

# --- writes ---------------------------------------------------------------------------------
$a->sql(
	"DELETE FROM t WHERE id = 2; UPDATE t SET id = 203 WHERE id = 3;
	INSERT INTO t VALUES (3, 'again')"
);
$b->sql(
	"DELETE FROM t WHERE id = 4; UPDATE t SET id = 205 WHERE id = 5;
	INSERT INTO t (id, v) VALUES (5, 'again')"
);
$g->converged_ok('deletes, new keys, and old keys again', 't');
$a->sql("INSERT INTO t VALUES (4, 'back'), (2, 'back')");
$g->converged_ok('rows over the tombstones of both', 't');
is( $b->sql(
		'SELECT string_agg(id || v, \' \' ORDER BY id) FROM t WHERE id IN (2, 3, 4, 5, 203, 205)'),
	'2back 3again 4back 5again 203old 205old',
	'reused keys have the values that were written');
$g->pause;
$a->sql(
	"UPDATE t SET v = 'a' WHERE id BETWEEN 10 AND 19; DELETE FROM t WHERE id BETWEEN 20 AND 29;
	INSERT INTO t VALUES (300, 'a')"
);
$b->write_after($a);
$b->sql(
	"UPDATE t SET n = 1 WHERE id BETWEEN 10 AND 29; DELETE FROM t WHERE id = 10;
	INSERT INTO t (id, v) VALUES (300, 'b')"
);
$g->resume;
$g->converged_ok('concurrent writes', 't');
is($a->sql('SELECT v, n FROM t WHERE id = 11'),
	'a|1', 'concurrent writes to different columns are both there');
is($a->sql('SELECT v FROM t WHERE id = 300'), 'b', 'the later of two concurrent rows wins');
is( $a->sql("SELECT count(*) FROM t WHERE converge.writer(converge.state(t)) = 'b'"),
	$b->sql("SELECT count(*) FROM t WHERE converge.writer(converge.state(t)) = 'b'"),
	'state() says the same wherever the state is kept');

# --- what a statement's own triggers write ---------------------------------------------------
$g->all('CREATE TABLE tree (id int PRIMARY KEY, parent int, depth int, touched int DEFAULT 0)');
replicate('tree');
$a->sql(
	q{CREATE FUNCTION follow() RETURNS trigger LANGUAGE plpgsql AS $$
		BEGIN
		IF pg_trigger_depth() > 1 THEN RETURN NULL; END IF;
		UPDATE tree SET touched = touched + 1, depth = depth + 10 WHERE id = NEW.id + 1;
		DELETE FROM tree WHERE id = NEW.id + 2 AND id % 5 = 0;
		INSERT INTO tree VALUES (NEW.id + 1000, NEW.id, 0)
		ON CONFLICT (id) DO UPDATE SET touched = tree.touched + 100;
		RETURN NULL;
		END $$;
	CREATE TRIGGER follow AFTER INSERT OR UPDATE ON tree FOR EACH ROW EXECUTE FUNCTION follow()});
$a->sql('INSERT INTO tree SELECT i, i - 1, i FROM generate_series(1, 20) i');
$g->converged_ok('rows that a trigger writes to before their own events', 'tree');
$a->sql('UPDATE tree SET depth = depth + 1 WHERE id < 100');
$g->converged_ok('updated rows that a trigger writes to before their own events', 'tree');
$a->sql(
	'BEGIN; UPDATE tree SET depth = 0 WHERE id = 1; DELETE FROM tree WHERE id = 1;
	INSERT INTO tree VALUES (1, 1, 1); SAVEPOINT s; DELETE FROM tree WHERE id = 2; ROLLBACK TO s;
	UPDATE tree SET touched = -1 WHERE id = 2; COMMIT'
);
$g->converged_ok('one row, several times in a transaction', 'tree');

# --- rows that are deleted by who has just written them, and changed elsewhere meanwhile ------
$g->all('CREATE TABLE gone (id int PRIMARY KEY, state text, note text, n int DEFAULT 0)');
replicate('gone');
$a->sql("SELECT converge.set_strategy('gone', 'n', 'counter')");
$a->sql("INSERT INTO gone SELECT i, 'open', '' FROM generate_series(1, 20) i");
$g->converged_ok('with rows to be deleted', 'gone');
$a->sql(
	q{CREATE FUNCTION sweep() RETURNS trigger LANGUAGE plpgsql AS $$
		BEGIN
		UPDATE gone SET state = state || '!', n = n + 5 WHERE id = NEW.id + 1 AND id = 12;
		DELETE FROM gone WHERE id BETWEEN NEW.id + 1 AND NEW.id + 4 AND id > 11;
		RETURN NULL;
		END $$;
	CREATE TRIGGER sweep AFTER INSERT OR UPDATE ON gone FOR EACH ROW WHEN (pg_trigger_depth() = 0)
		EXECUTE FUNCTION sweep()}
);
$g->pause;
$a->sql(
	"BEGIN; UPDATE gone SET state = 'sold' WHERE id <= 3; UPDATE gone SET n = n + 1 WHERE id <= 2;
	DELETE FROM gone WHERE id <= 3; COMMIT"
);
$a->sql(
	"BEGIN; UPDATE gone SET state = 'moved' WHERE id = 4;
	UPDATE gone SET id = 104 WHERE id = 4; COMMIT"
);
$a->sql("UPDATE gone SET state = 'swept', n = n + 1 WHERE id BETWEEN 11 AND 18");
$a->sql("INSERT INTO gone SELECT i, 'never seen', 'a' FROM generate_series(31, 33) i");
$b->write_after($a);
$b->sql("UPDATE gone SET note = 'call back' WHERE id < 20; INSERT INTO gone VALUES (32, 'b', 'b')");
$g->resume;
$g->converged_ok('a later write brings deleted rows back', 'gone');
is( $b->sql(
		'SELECT state, note, n, count(*) FROM gone WHERE id < 20 GROUP BY 1, 2, 3 ORDER BY 1, 2, 3'
	),
	"open|call back|0|7\nsold|call back|0|1\nsold|call back|1|2\n"
	  . "swept|call back|1|7\nswept!|call back|6|1",
	'revived rows have what was written before they were deleted');
is($a->sql("SELECT count(*) FROM converge.compare('gone', 'b')"),
	'0', 'compare() finds no difference in revived rows');
$a->sql('DROP TRIGGER sweep ON gone');

# --- types that merge, and strategies ---------------------------------------------------------
$g->all(
	'CREATE TABLE m (id int PRIMARY KEY, c converge.pncounter, s converge.orset,
	n int DEFAULT 0, j jsonb)'
);
replicate('m');
$a->sql(
	"SELECT converge.set_strategy('m', 'n', 'counter'),
	converge.set_strategy('m', 'j', 'jsonb_merge')"
);
$a->sql(q{INSERT INTO m VALUES (1, 5, '{x}', 5, '{"a": 1}'), (2, 1, '{}', 1, '{}')});
$g->converged_ok('merging columns', 'm');
$g->pause;
$a->sql(
	q{SET search_path = public, converge;
	UPDATE m SET c = c + 1, s = s + 'a', n = n + 1, j = j || '{"b": 2}' WHERE id = 1;
	DELETE FROM m WHERE id = 2; INSERT INTO m VALUES (2, 3, '{}', 3, '{}')}
);
$b->sql(
	q{SET search_path = public, converge; UPDATE m SET c = c + 10, s = s + 'b', n = n + 10,
		j = j || '{"c": 3}' WHERE id = 1; UPDATE m SET c = c + 10, n = n + 10 WHERE id = 2}
);
$g->resume;
$g->converged_ok('after concurrent writes to merging columns', 'm');
is( $a->sql('SELECT c::bigint, n, j FROM m WHERE id = 1'),
	'16|16|{"a": 1, "b": 2, "c": 3}',
	'merging columns lose no write');

# --- partitions, TRUNCATE ---------------------------------------------------------------------
$g->all(
	'CREATE TABLE p (id int, at int, v text, PRIMARY KEY (id, at)) PARTITION BY RANGE (at);
	CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
	CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (10) TO (20)'
);
replicate('p');
$a->sql("INSERT INTO p SELECT i, i, 'p' FROM generate_series(0, 19) i");
$a->sql('UPDATE p SET at = 15 WHERE id = 3');
$b->sql("UPDATE p SET v = 'b' WHERE id = 4");
$g->converged_ok('partitions, and a row that moves', 'p');
$g->all('CREATE TABLE p3 PARTITION OF p FOR VALUES FROM (20) TO (30)');
$a->sql('INSERT INTO p VALUES (20, 20)');
$a->sql('TRUNCATE p2');
$g->converged_ok('a new partition; one is emptied', 'p');
is($a->sql("SELECT count(*) FROM converge.states WHERE relid = 'p2'::regclass AND key <> ''"),
	'0', 'an emptied partition has no stored states');
$a->sql('DROP TABLE p1');
$b->sql('DROP TABLE p1');
ok( $a->wait_for(
		"SELECT count(*) FROM converge.states s
		WHERE NOT EXISTS (SELECT FROM pg_class c WHERE c.oid = s.relid)",
		'0'),
	'what a dropped partition leaves is cleared away');
$a->sql(
	'CREATE TABLE p4 (id int, at int, v text, PRIMARY KEY (id, at), _converge converge.row_state)');
$a->fails_ok(
	'ALTER TABLE p ATTACH PARTITION p4 FOR VALUES FROM (30) TO (40)',
	'42804',
	qr/"p4" has a column "_converge"/,
	'a partition with a column for states is refused');
$a->sql(
	'ALTER TABLE p4 DROP _converge; INSERT INTO p4 VALUES (30, 30);
	ALTER TABLE p ATTACH PARTITION p4 FOR VALUES FROM (30) TO (40)'
);
$b->sql('CREATE TABLE p4 PARTITION OF p FOR VALUES FROM (30) TO (40)');
$g->converged_ok('a partition with rows is attached', 'p');

# --- where entries are ------------------------------------------------------------------------
$g->all('CREATE TABLE h (id int PRIMARY KEY, v int)');
replicate('h');

# Each row is written to, wherever its entry went; there is one of each, and it has the state.
sub entries_ok
{
	my ($what, @sql) = @_;
	$a->sql($_) for @sql;
	$g->wait_converged('h');    # or b would bring deleted rows back, with packed states
	$a->sql('UPDATE h SET v = v + 1');
	$b->sql('UPDATE h SET v = v + 1');
	$g->converged_ok($what, 'h');
	return is(
		$a->sql(
			"SELECT count(*) - (SELECT count(*) FROM h) FROM converge.states
			WHERE relid = 'h'::regclass AND key <> ''"
		),
		'0',
		"$what: each row has a stored state");
}

# One statement would pack their states.
sub singly
{
	my ($range) = @_;
	return "DO 'BEGIN FOR i IN $range LOOP INSERT INTO h VALUES (i, 0); END LOOP; END'";
}
entries_ok('rows in order', singly('1 .. 1000'));
my $scans = q{SELECT pg_stat_get_xact_numscans('converge.states_key_idx'::regclass)};
my ($scans_before, $scans_after) = split /\n/, $a->sql(
	"SET converge.check_caches = off; BEGIN; $scans;
	UPDATE h SET v = v + 1 WHERE id BETWEEN 101 AND 900; $scans; COMMIT"
);
note 'searches of the index: ', $scans_after - $scans_before;
cmp_ok($scans_after - $scans_before, '<', 100, 'entries are mostly found without their index');
entries_ok(
	'the table of entries has another file',
	'DELETE FROM h WHERE id % 3 = 0',
	'VACUUM FULL converge.states');
entries_ok(
	'other entries take their places',
	'DELETE FROM h WHERE id % 3 = 1',
	'VACUUM converge.states',
	singly('REVERSE 3000 .. 2000'));
entries_ok(
	'the places are gone',
	'DELETE FROM h WHERE id > 500',
	'VACUUM converge.states',
	singly('2500 .. 2600'));
entries_ok(
	'some entries were never committed',
	'BEGIN; ' . singly('4000 .. 4100') . '; ROLLBACK',
	'BEGIN; SAVEPOINT s; '
	  . singly('4000 .. 4050')
	  . '; UPDATE h SET v = 0; ROLLBACK TO s; '
	  . singly('REVERSE 4050 .. 4000')
	  . '; COMMIT');

# --- a default that differs for each row -------------------------------------------------------
$g->all('ALTER TABLE t ADD u uuid DEFAULT converge.uuid7()');
$g->converged_ok('a default by chance is the same on both', 't');
is($a->sql('SELECT count(*) - count(DISTINCT u) FROM t'),
	'0', 'a random default differs for each row, old ones too');

# --- moving the states -------------------------------------------------------------------------
append_to_file(my $script = $a->server->basedir . '/write.sql', <<'SQL');
\set i random(400, 600)
INSERT INTO t (id, v) VALUES (:i, 'load') ON CONFLICT (id) DO UPDATE SET n = coalesce(t.n, 0) + 1;
DELETE FROM t WHERE id = :i + 3;
SQL
my @loads = map { [ $_, $_->start_load('-f', $script, '-T', $Converge::timeout) ] } $a, $b;
for my $place (qw(column outside column outside))
{
	$a->sql("SELECT converge.move_state('t', '$place')");
	my $count = $b->sql('SELECT last_seq + 20 FROM converge.node_info()');
	$b->wait_for("SELECT last_seq > $count FROM converge.node_info()");
}
$_->[0]->stop_load($_->[1]) for @loads;
$g->converged_ok('states are moved while both nodes write', 't');
for my $table (qw(t m p))
{
	$a->sql("SELECT converge.move_state('$table', 'column')");
	$b->sql("SELECT converge.move_state('$table', 'Outside')");
	$g->converged_ok("the states of $table change places", $table);
}
is( $a->sql(
		"SELECT count(*) FROM pg_attribute WHERE attrelid = 't'::regclass AND attname = '_converge'"
	),
	'1',
	'the state column is back after the move');
$a->sql(
	"UPDATE t SET v = 'moved' WHERE id < 15; DELETE FROM t WHERE id = 15; UPDATE m SET n = n + 1;
	INSERT INTO p VALUES (21, 21)"
);
$b->sql(
	"UPDATE t SET v = 'moved' WHERE id > 90; DELETE FROM t WHERE id = 16; UPDATE m SET c = c + 1;
	INSERT INTO p VALUES (22, 22)"
);
$g->converged_ok('after writes to moved states', qw(t m p));

# --- comparing, repairing ------------------------------------------------------------------------
$b->sql(
	"SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM t WHERE id = 50; UPDATE t SET v = 'lost' WHERE id = 51"
);
is( $a->sql("SELECT string_agg(key::text, ' ' ORDER BY key::text) FROM converge.compare('t', 'b')"),
	'{"id": 50} {"id": 51}',
	'compare() finds what triggers have missed');
$a->sql("SELECT converge.repair('t', 'b', keep => 'here')");
$g->converged_ok('after repair()', 't');

# --- the type of the key -----------------------------------------------------------------------
$g->all('ALTER TABLE m ALTER id TYPE bigint');
$a->sql('UPDATE m SET n = n + 1');
$b->sql('UPDATE m SET n = n + 1');
$g->converged_ok('a wider key finds the same states', 'm');
$b->fails_ok(
	'ALTER TABLE m ALTER id TYPE text',
	'55006',
	qr/cannot convert key column "id" of table "m"/,
	'a key cannot become a text');

# --- refusals -------------------------------------------------------------------------------------
$g->all('CREATE TABLE nokey (v text)');
$a->fails_ok(
	"SELECT converge.replicate('nokey', state => 'outside')",
	'55000',
	qr/row states of table "nokey" outside the table because it has no key/,
	'a table without a key needs the column');
$a->sql("SET converge.default_state = outside; SELECT converge.replicate('nokey')");
is($a->sql("SELECT state FROM converge.tables WHERE \"table\" = 'nokey'::regclass"),
	'column', 'a table without a key gets the column');
$a->fails_ok("SELECT converge.move_state('nokey', 'outside')",
	'55000', qr/has no key/, 'a table without a key cannot move its states outside');
$a->fails_ok(
	"SELECT converge.move_state('t', 'there')",
	'22023',
	qr/invalid value for parameter "state": "there"/,
	'move_state() refuses an unknown place');
$a->fails_ok(
	"SELECT converge.replicate('t', state => 'outside')",
	'42710',
	qr/with its row states in another place/,
	'replicate() does not move states');
$b->sql('CREATE ROLE nobody');
$b->fails_ok(
	"SET ROLE nobody; SELECT converge.state(ROW(1, 'x', 1, NULL)::t)",
	'42501',
	qr/permission denied for table t/,
	'state() says nothing of a table that one may not read');
$b->fails_ok(
	'SET ROLE nobody; SELECT * FROM converge.states',
	'42501',
	qr/permission denied/,
	'an ordinary role cannot read converge.states');
$b->fails_ok(
	'CREATE VIEW w AS SELECT 1; SELECT converge.state(w) FROM w',
	'55000',
	qr/not replicated/,
	'state() refuses a view');

# --- dumps ----------------------------------------------------------------------------------------
my $states = "SELECT md5(string_agg(converge.state(t)::text, ' ' ORDER BY id)) FROM t";
my $was = $b->sql($states);
my $in_partitions = "SELECT string_agg(converge.state(p)::text, ' ' ORDER BY id, at) FROM p";
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump.sql';
command_ok([ 'pg_dump', '-T', 'tree', '-f', $dump, '-d', $b->connstr ],
	'pg_dump can leave a table out');
my $server = Converge::new_server('copy');
$server->start;
Converge::create_roles($server);
($schema, my $out, $err) =
  $server->psql('postgres', undef, extra_params => [ '-f', $dump ], on_error_stop => 0);
unlike($err, qr/ERROR/, 'a dump that leaves a table out can be loaded');
my $copy = Converge::Node->new('copy', $server, 'postgres');
is( $copy->sql("$states; $in_partitions"),
	$b->sql("$states; $in_partitions"),
	'state() finds restored states before the tables are replicated');
$copy->set('converge.node_name', 'copy');
$copy->wait_ready;
$copy->sql("SELECT converge.replicate('t')");
is($copy->sql($states), $was, 'the states came with the dump');
is($copy->sql('SELECT state FROM converge.tables'), 'outside', 'restored states are outside again');
$copy->sql("UPDATE t SET v = 'copy' WHERE id = 1");
is($copy->sql('SELECT converge.writer(converge.state(t)) FROM t WHERE id = 1'),
	'copy', 'the copy writes');
is($copy->sql('SELECT count(*) FROM converge.states WHERE relid = 0::oid'),
	'0', 'no states are restored for the table that was left out');
my $entries = $copy->sql("SELECT count(*) FROM converge.states WHERE relid = 't'::regclass");
$copy->sql("COPY converge.states TO '$dump.states'; COPY converge.states FROM '$dump.states'");
is($copy->sql("SELECT count(*) FROM converge.states WHERE relid = 't'::regclass"),
	$entries, 'nothing is loaded for a replicated table');

# --- rows that one transaction writes twice take no memory ----------------------------------------
$g->all('CREATE TABLE twice (id int PRIMARY KEY, n int)');
replicate('twice');
# the states of small transactions are not packed at once
$a->sql(
	'DO $$ BEGIN FOR i IN 0 .. 249 LOOP INSERT INTO twice SELECT -20 * i - generate_series(1, 20);
		COMMIT; END LOOP; END $$'
);
cmp_ok(
	$a->sql(
		q{BEGIN; INSERT INTO twice SELECT generate_series(1, 10000); UPDATE twice SET n = 1;
		DELETE FROM twice WHERE abs(id) > 1000;
		SELECT sum(total_bytes) FROM pg_backend_memory_contexts WHERE name = 'Combo CIDs'; COMMIT}),
	'<',
	100_000,
	'few combo command ids are needed');
$g->converged_ok('after rows were written twice', 'twice');

# --- a collation by which other keys are equal has other hashes -----------------------------------
SKIP:
{
	skip 'does not apply: the server was built without ICU', 2
	  if !$a->sql(
		q{SELECT count(*) FROM pg_collation WHERE collprovider = 'i' AND collname <> 'unicode'});
	$g->all(
		q{CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2',
			deterministic = false); CREATE TABLE mail (address text PRIMARY KEY)}
	);
	replicate('mail');
	$a->fails_ok(
		'ALTER TABLE mail ALTER address TYPE text COLLATE any_case',
		'55006',
		qr/cannot convert key column "address"/,
		'a key cannot get a nondeterministic collation');
	is(($a->try('BEGIN; ALTER TABLE mail ALTER address TYPE text COLLATE "C"; ROLLBACK'))[0],
		0, 'a key can get a deterministic collation');
}

# --- a key that would be rounded ------------------------------------------------------------------
$g->all(
	'CREATE DOMAIN whole AS numeric(9, 0);
	CREATE TABLE price (amount numeric(6, 2), at timestamp(3), PRIMARY KEY (amount, at))'
);
replicate('price');
$a->fails_ok(
	"ALTER TABLE price ALTER $_",
	'55006',
	qr/cannot convert key column/,
	"a change that would round a key is refused: $_"
) for 'amount TYPE numeric(6, 1)', 'amount TYPE whole', 'at TYPE timestamp(0)';
is(($a->try("BEGIN; ALTER TABLE price ALTER $_; ROLLBACK"))[0],
	0, "a change that rounds no key is allowed: $_")
  for 'amount TYPE numeric(9, 2)', 'amount TYPE numeric', 'at TYPE timestamp(6)';

# --- a key that would lose spaces -----------------------------------------------------------------
$g->all(
	'CREATE DOMAIN short AS varchar(2);
	CREATE TABLE code ("The Code" text, tags varchar(9)[], PRIMARY KEY ("The Code", tags))'
);
replicate('code');
$a->sql(q{INSERT INTO code VALUES ('ab  ', '{"x  "}'), ('cd', '{}')});
$a->fails_ok(
	"ALTER TABLE code ALTER $_",
	'55006',
	qr/cannot convert key column/,
	"a change that would cut spaces off a key is refused: $_"
) for '"The Code" TYPE varchar(3)', '"The Code" TYPE short', 'tags TYPE varchar(2)[]';
is(($a->try("BEGIN; ALTER TABLE code ALTER $_; ROLLBACK"))[0],
	0, "a change that keeps the spaces of a key is allowed: $_")
  for '"The Code" TYPE varchar(4)', 'tags TYPE varchar(10)[]';
$a->fails_ok('ALTER TABLE code ALTER "The Code" TYPE varchar(1)',
	'22001', qr/too long/, 'the server refuses to cut off more than spaces');

# --- another key than the primary one: writes to a detached partition are those of the right rows
$g->all(
	q{CREATE TABLE seat (id int, "it's" int NOT NULL, hall int, v text, PRIMARY KEY (id, hall),
		CONSTRAINT by_number UNIQUE ("it's", hall)) PARTITION BY LIST (hall);
	CREATE TABLE seat_1 PARTITION OF seat FOR VALUES IN (1) PARTITION BY LIST (hall);
	CREATE TABLE seat_leaf PARTITION OF seat_1 DEFAULT;
	SELECT converge.replicate('seat', key => 'by_number', state => 'outside')});
$a->sql("INSERT INTO seat VALUES (1, 2, 1, 'old'), (2, 1, 1, 'old')");
$g->converged_ok('rows by another key', 'seat');
$a->sql("ALTER TABLE seat DETACH PARTITION seat_1; UPDATE seat_1 SET v = 'new' WHERE id = 1");
my $stateless = 'SELECT id FROM %s t WHERE converge.state(t) IS NULL';
is($a->sql(sprintf $stateless, 'seat_1'), 1, 'the row that is written gives its state away');
$a->sql('ALTER TABLE seat ATTACH PARTITION seat_1 FOR VALUES IN (1)');
$g->converged_ok('a written row is sent when its partition is back', 'seat');
is($b->sql("SELECT string_agg(v, ',' ORDER BY id) FROM seat"),
	'new,old', 'the row of the detached partition arrives with its new value');
$g->all(q{ALTER TABLE seat RENAME "it's" TO number});
command_ok(
	[ 'pg_dump', '-Fc', '-f', $dump, '-d', $a->connstr ],
	'pg_dump works after the key has got another name');
$a->sql('CREATE DATABASE restored');
command_ok([ 'pg_restore', '-d', $a->server->connstr('restored'), $dump ],
	'the dump with a renamed key is restored');
is( $a->server->safe_psql(
		'restored', "UPDATE seat SET v = 'newer' WHERE id = 2; " . sprintf $stateless, 'seat_1'),
	2,
	'a written row gives its state away in the restored database');

# --- a table that has states outside, but for a partition that came later -------------------------
$a->sql(
	q{CREATE TABLE trunk (id int PRIMARY KEY) PARTITION BY RANGE (id);
	CREATE TABLE branch PARTITION OF trunk DEFAULT PARTITION BY RANGE (id)}
);
$a->sql(q{SELECT converge.replicate('trunk', state => 'outside')});
$a->sql(
	'ALTER TABLE trunk DETACH PARTITION branch; CREATE TABLE twig PARTITION OF branch DEFAULT;
	INSERT INTO branch VALUES (1)'
);
$b->sql('CREATE TABLE branch (id int PRIMARY KEY)');
$a->sql("SELECT converge.replicate('branch')");
$b->sql("SELECT converge.replicate('branch')");
ok( $b->wait_for('SELECT count(*) FROM branch', 1),
	'a table with a later partition can be replicated');

# --- unreplicate ----------------------------------------------------------------------------------
$b->sql("SELECT converge.unreplicate('t'), converge.unreplicate('m')");
is($b->sql("SELECT count(*) FROM pg_trigger WHERE tgrelid = 't'::regclass"),
	'0', 'unreplicate() leaves the table as it was');
ok( $b->wait_for(
		"SELECT count(*) FROM converge.states WHERE relid IN ('t'::regclass, 'm'::regclass)", '0'),
	'unreplicate() leaves no states');
done_testing();
