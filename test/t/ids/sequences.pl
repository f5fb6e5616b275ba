# Sequences of every kind keep to the sequence offset of their node, however they are called, set or
# altered.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN; CREATE ROLE guest');
my ($paris, $london) = map { $g->database($_, 'OWNER shop') } qw(paris london);

sub app
{
	my ($node, $sql) = @_;
	return $node->sql("SET ROLE shop; SET client_min_messages = warning; $sql");
}
sub migrate { my ($sql) = @_; app($paris, $sql); return $paris->wait_synced }

sub on_both
{
	my ($sql) = @_;
	return join ' / ', map { app($_, $sql) =~ tr/\n/ /r } $paris, $london;
}

sub draw
{
	my ($name, $n) = @_;
	return on_both("SELECT nextval('$name') FROM generate_series(1, " . ($n // 1) . ')');
}

sub marks
{
	my ($name) = @_;
	return $london->sql(qq{SELECT count(*) FROM converge.sequence_marks WHERE sequence = '$name'});
}

app($paris, q{
	CREATE SCHEMA ids; CREATE SEQUENCE ids.invoice; SELECT setval('ids.invoice', 100);
	CREATE SEQUENCE used INCREMENT 50; SELECT setval('used', 1001);
	CREATE SEQUENCE sixteen INCREMENT 16;
	CREATE TABLE bill (id int GENERATED ALWAYS AS IDENTITY (START 100000) PRIMARY KEY)});
$g->create('paris', 'ddl => true');
$g->join('london', 'paris', 'ddl => true');

# --- as declared ---
is(draw('ids.invoice'), '113 / 114', 'a sequence in a schema without tables keeps to the offsets');
is( draw('used', 2),
	'1601 2401 / 1651 2451',
	'blocks that were in use before the group are not repeated');
is( draw('sixteen', 2),
	'257 513 / 273 529',
	'blocks as large as the number of shares do not overlap');
is( on_both('TRUNCATE bill RESTART IDENTITY; INSERT INTO bill DEFAULT VALUES RETURNING id'),
	'100001 / 100002',
	'RESTART IDENTITY keeps the declared start');
migrate(
	q{CREATE SEQUENCE down INCREMENT -10 START -20; CREATE SEQUENCE ring MAXVALUE 20 CYCLE;
	CREATE SEQUENCE turn MAXVALUE 2 CYCLE; CREATE SEQUENCE few INCREMENT 50 MAXVALUE 900;
	CREATE TABLE tiny
		(id int GENERATED ALWAYS AS IDENTITY (MINVALUE 0 MAXVALUE 1 CYCLE) PRIMARY KEY)}
);
is(draw('down', 2), '-170 -330 / -180 -340', 'descending blocks do not overlap');
is(draw('ring', 3), '1 17 1 / 2 18 2', 'a sequence that cycles keeps to the offsets');
is(draw('turn', 3), '1 2 1 / 1 2 1', 'a short cycle of no column is left alone');
$london->fails_ok(
	'INSERT INTO tiny DEFAULT VALUES',
	'2200H',
	qr/no values for this node/,
	'a short sequence of a key fails if it has no value for the node');
$paris->fails_ok(
	"SELECT nextval('few'), nextval('few')",
	'2200H',
	qr/reached maximum/,
	'a node does not take the blocks of others in the end');

# --- every way to draw ---
migrate(
	q{DROP SEQUENCE few; CREATE SEQUENCE pet_seq INCREMENT 50;
	CREATE TABLE pet (id int PRIMARY KEY DEFAULT nextval('pet_seq'),
		tag int GENERATED ALWAYS AS IDENTITY (INCREMENT 50), how text);
	CREATE FUNCTION by_text() RETURNS int8 LANGUAGE sql AS $$SELECT NEXTVAL('pet_seq')$$;
	CREATE FUNCTION by_body() RETURNS int8 RETURN nextval('pet_seq');
	CREATE FUNCTION by_default(n int8 DEFAULT nextval('pet_seq')) RETURNS int8 RETURN n;
	CREATE FUNCTION by_inlined() RETURNS int8 LANGUAGE sql AS $$SELECT by_default()$$;
	CREATE VIEW by_view AS SELECT nextval('pet_seq');
	CREATE PROCEDURE add_pet(int8) LANGUAGE sql AS $$INSERT INTO pet (id, how)
		VALUES ($1, 'call')$$;
	GRANT INSERT ON bill TO guest});
app($london, <<'SQL');
INSERT INTO pet VALUES (DEFAULT, DEFAULT, 'values'), (DEFAULT, DEFAULT, 'values');
INSERT INTO pet (id, how) VALUES (by_text(), 'text'), (by_body(), 'body'),
	((TABLE by_view), 'view'), (nextval('pet' || '_seq'), 'name');
INSERT INTO pet (id, how) VALUES (by_default(), 'default'), (by_default(), 'default'),
	(by_inlined(), 'inlined'), (by_inlined(), 'inlined');
DO $$DECLARE n int := nextval('pet_seq'); BEGIN INSERT INTO pet (id, how) VALUES (n, 'do'); END$$;
CALL add_pet(nextval('pet_seq'));
PREPARE p (int) AS INSERT INTO pet (id, how) VALUES ($1, 'execute'); EXECUTE p(nextval('pet_seq'));
MERGE INTO pet USING (SELECT) s ON false WHEN NOT MATCHED THEN INSERT (how) VALUES ('merge');
COPY pet (how) FROM STDIN WHERE how <> 'no';
copy
no
copy
\.
SQL
is( $london->sql(
		'SELECT count(*),
		string_agg(how, $$ $$) FILTER (WHERE id % 800 <> 51 OR tag % 800 <> 51) FROM pet'
	),
	'16|',
	'all calls keep to the blocks of the node');
is(app($london, "SELECT nextval('pet_seq') = currval('pet_seq'), lastval() % 800"),
	't|51', 'currval() and lastval() give the drawn value');
is(($london->try('SET ROLE guest; INSERT INTO bill DEFAULT VALUES'))[2],
	'', 'an identity column needs no privilege on its sequence');
$london->fails_ok(
	"SET ROLE guest; $_",
	'42501',
	qr/permission denied|must be superuser/,
	"$_ needs a privilege")
  for "SELECT nextval('bill_id_seq')", "SELECT converge_internal.shared_nextval('bill_id_seq')",
  "SELECT setval('pet_seq', 5)", 'COPY pet (how) FROM STDIN';
$london->fails_ok(
	"SET ROLE shop; COPY pet (how) FROM '${\ PostgreSQL::Test::Utils::tempdir()}/pets'",
	'42501', qr/pg_read_server_files/, 'COPY from a file needs a privilege');
$london->fails_ok(
	"SELECT setval('pet_seq', 0)",
	'22003',
	qr/out of bounds/,
	'setval() checks its value');

# --- imports ---
migrate(
	q{CREATE TABLE customer (id serial PRIMARY KEY);
	INSERT INTO customer SELECT generate_series(1, 1000)}
);
is(draw('customer_id_seq'), '1009 / 1010', 'rows that come with their ids move the sequence');
migrate('INSERT INTO customer VALUES (5000), (2147483647)');
is(draw('customer_id_seq'), '5009 / 5010',
	'a single imported id moves the sequence, unless it is at the very end');
migrate('UPDATE customer SET id = 6002 WHERE id = 5000');
is(draw('customer_id_seq'), '6017 / 6018', 'an id that is changed moves the sequence');
migrate(
	'CREATE SEQUENCE vet_seq INCREMENT 50; CREATE TABLE vet (id numeric PRIMARY KEY);
	INSERT INTO vet SELECT generate_series(1, 770)'
);
is(draw('vet_seq'), '1601 / 851', 'no block reaches back into imported rows');
is(app($paris, "SELECT setval('ids.invoice', 7000), currval('ids.invoice')"),
	'7000|7000', 'setval() sets currval()');
$paris->wait_synced;
is(on_both("SELECT last_value FROM pg_sequences WHERE sequencename = 'invoice'"),
	'7008 / 7009', 'pg_sequences has a last value');
is(draw('ids.invoice'), '7009 / 7010', 'setval() moves the sequence on all nodes');
like(
	($paris->try("SET ROLE shop; $_"))[2],
	qr/NOTICE: .* was not moved back/,
	"$_ says that the sequence was not moved back"
) for "SELECT setval('ids.invoice', 1, false)", 'ALTER SEQUENCE ids.invoice RESTART WITH 50';
migrate(
	'BEGIN; SAVEPOINT s; ALTER SEQUENCE ids.invoice RESTART WITH 900000; ROLLBACK TO s; COMMIT');
is(draw('ids.invoice'), '7025 / 7026',
	'a sequence moves neither back, nor forward by what is rolled back');
migrate('ALTER TABLE bill ALTER id RESTART WITH 200000');
is(draw('bill_id_seq'), '200001 / 200002', 'RESTART WITH moves the sequence of an identity column');
$london->wait_synced;
migrate('ALTER SEQUENCE ids.invoice RESTART; ALTER SEQUENCE customer_id_seq RESTART');
is( draw('ids.invoice') . ', ' . draw('customer_id_seq'),
	'1 / 2, 6017 / 6018',
	'RESTART goes back, but not before rows');

migrate('CREATE TABLE cached (id int GENERATED BY DEFAULT AS IDENTITY (CACHE 20) PRIMARY KEY)');
my $session = $g->server->background_psql('london');
$session->query_safe('INSERT INTO cached DEFAULT VALUES');
migrate('INSERT INTO cached SELECT generate_series(3, 100)');
is($session->query_safe('INSERT INTO cached DEFAULT VALUES RETURNING id'),
	'322', 'cached values are given up');
app($_,
	'INSERT INTO cached VALUES (' . $session->query_safe("SELECT nextval('cached_id_seq')") . ')')
  for $london, $paris, $london;
$paris->wait_synced;
is($session->query_safe("SELECT nextval('cached_id_seq')"),
	'386', 'cached values are not given up for their own rows, wherever these are inserted');
$session->quit;

my $script = PostgreSQL::Test::Utils::tempdir() . '/race.sql';
append_to_file($script,
		"INSERT INTO race DEFAULT VALUES;\n"
	  . "SELECT setval('race_id_seq', max(id) + 3), setval('used', max(block)) FROM race;\n");
migrate(q{CREATE TABLE race (id serial PRIMARY KEY, block int8 DEFAULT nextval('used'))});
my @loads = map { $_->start_load('-c', 3, '-t', 50, '-f', $script) } $paris, $london;
$paris->finish_load($_) for @loads;
$_->wait_synced for $g->nodes;
is($paris->sql('SELECT count(DISTINCT block), max(id % 16) FROM race'),
	'300|2', 'setval() while others draw repeats no block');

# --- migrations ---
app($london, "SELECT max(nextval('ids.invoice')) FROM generate_series(1, 1000)");
$london->wait_synced;
migrate('ALTER SEQUENCE ids.invoice INCREMENT 50');
is(on_both("SELECT n % 800, n > 16050 FROM nextval('ids.invoice') n"),
	'1|t / 51|t', 'a new step begins after the values of all nodes');
$_->wait_synced for $g->nodes;
my $marks = marks('"ids"."invoice"');
migrate('ALTER SEQUENCE ids.invoice RENAME TO "a.""b"; ALTER SCHEMA ids RENAME TO numbers');
ok($marks > 0 && marks('"numbers"."a.""b"') == $marks, 'marks follow a new name');
migrate(q{SELECT setval('numbers."a.""b"', 80000000)});
is(app($london, q{SELECT nextval('numbers."a.""b"')}),
	'80000051', 'a renamed sequence goes on from its marks');
$london->wait_synced;
migrate('BEGIN; DROP SEQUENCE numbers."a.""b"; CREATE SEQUENCE numbers."a.""b"; COMMIT');
is(marks('"numbers"."a.""b"') . ' ' . draw('numbers."a.""b"'),
	'0 1 / 2', 'marks are dropped with their sequence');

like(
	($paris->try('ALTER SEQUENCE used INCREMENT 20'))[2],
	qr/ERROR: .*only with converge.accept_superuser_ddl/s,
	"a superuser's change is refused");
my $locally =
  'BEGIN; SET LOCAL converge.replicate_ddl = off; ALTER SEQUENCE used INCREMENT 20; COMMIT';
$paris->sql($locally);
like(
	$london->sql("SELECT level, finding FROM converge.diagnostics WHERE code = 'sequence_differs'"),
	qr/^fail.*"paris", where the increment is 20$/,
	'check() finds a sequence that differs');
$london->sql($locally);

my $scarce = "FROM converge.diagnostics WHERE code = 'ids_running_out'";
migrate(
	q{CREATE TABLE branch (id smallserial PRIMARY KEY);
	CREATE TABLE desk (id int PRIMARY KEY, branch int2 REFERENCES branch);
	INSERT INTO branch SELECT FROM generate_series(1, 1640)});
is( app($london, "SELECT level, subject, finding $scarce"),
	'warn|sequence branch_id_seq|80% of its ids are used',
	'ids run out on another node');
$london->sql($london->sql("SELECT command $scarce"));
$london->wait_synced;
migrate(
	'INSERT INTO branch SELECT FROM generate_series(1, 500);
	INSERT INTO desk SELECT 1, max(id) FROM branch'
);
is(on_both("SELECT count(*) $scarce"),
	'0 / 0', 'the command widens sequence and columns on all nodes');
my @definitions =
  map { $_->sql('SELECT * FROM information_schema.sequences ORDER BY 2, 3') =~ s/^\w+//mgr }
  $g->nodes;
is($definitions[0], $definitions[1], 'the nodes have equal definitions of sequences');

# --- costs ---
migrate('CREATE SEQUENCE busy');
is( app($paris,
		q{RESET ROLE; SET default_transaction_isolation = serializable;
		SET converge.id_margin = 100;
		DO $$BEGIN FOR i IN 1..50 LOOP PERFORM nextval('busy'); COMMIT; END LOOP; END$$;
		SELECT kind, first <= 60, last BETWEEN 700 AND 900 FROM converge.sequence_marks
			WHERE sequence ~ 'busy' ORDER BY 1}
	),
	"day|t|t\nreserved|t|t",
	'a mark replaces the one before');

# Predicate locks outlive their transaction while another one is open.
migrate(
	q{CREATE TABLE message (id bigserial PRIMARY KEY, n int); SET converge.default_state = outside;
	CREATE TABLE beside (id int8 PRIMARY KEY, n int)}
);
$session = $g->server->background_psql('paris');
$session->query_safe('BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT FROM message');
app($paris,
	'SET default_transaction_isolation = serializable;' . join '',
	map {
		"INSERT INTO $_ VALUES (1000), (2000); INSERT INTO $_ VALUES (3000); UPDATE $_ SET n = 1;"
		  . "DELETE FROM $_; INSERT INTO $_ VALUES (1000); DELETE FROM $_; "
		  . "INSERT INTO $_ VALUES (1000), (2000);"
	} qw(message beside));
app($paris,
		q{SET default_transaction_isolation = serializable; SELECT setval('message_id_seq', 9000);}
	  . 'INSERT INTO message DEFAULT VALUES;' x 3);
is( $paris->sql(
		q{SELECT string_agg(DISTINCT c.relname, ' ') FROM pg_locks l JOIN pg_class c
		ON c.oid = l.relation WHERE l.mode = 'SIReadLock' AND c.relname !~ '_pkey'}),
	'beside message',
	'our own tables get no predicate locks');
$session->quit;
migrate('CREATE SEQUENCE lonely');
$g->take_down('london');
is( join(
		'|',
		$paris->try(
			q{SET converge.write_consistency = 'all'; SET converge.read_consistency = 'all';
			SET converge.consistency_timeout = '10ms'; SELECT nextval('lonely')})),
	'0|1|',
	'nextval() waits for no node');
$paris->sql("SELECT nextval('lonely') FROM generate_series(1, 10000)");
my $clock = $paris->clock;
$paris->sql("SELECT nextval('lonely') FROM generate_series(1, 1000)");
is($paris->clock, $clock, 'nextval() seldom writes an entry');
$g->bring_up('london');
$g->converged_ok('after all uses of sequences',
	qw(pet customer race branch converge.sequence_marks));

done_testing();
