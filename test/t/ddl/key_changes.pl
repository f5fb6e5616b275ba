# Migrations add, replace and drop the key of a replicated table, with replicated DDL. The nodes are
# a chain, so the barrier has to reach one that is no peer. See also key_barrier.pl.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	local_ddl => 1,
	topology => 'chain',
	one_server => 1,
	conf => "converge.accept_ddl = 'all'\nconverge.default_state = 'outside'");
my ($a, $b, $c) = $g->nodes;
$a->sql('CREATE ROLE app');
$g->all(
	q{GRANT CREATE ON SCHEMA public TO app;
	SELECT converge.replicate_schema('public', future => true)}
);

my $as_app = 'SET converge.replicate_ddl = on; SET ROLE app; SET client_min_messages = warning;';
sub migrate { return $a->sql("$as_app $_[0]") }

# All nodes have the same rows, this key, and the column _converge or not.
sub key_ok
{
	my ($table, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->wait_converged;
	$_->wait_for('SELECT count(*) FROM converge.pending_commands', '0') for $g->nodes;
	$g->converged_ok($what, $table);
	my @have = $g->all(
		qq{SELECT concat_ws(' ', coalesce(key::text, 'none'), state,
		(SELECT attname FROM pg_attribute WHERE attrelid = "table" AND attname = '_converge'))
		FROM converge.tables WHERE "table" = '$table'::regclass});
	return is_deeply(\@have, [ ($want) x 3 ], "$what: all nodes have the expected key");
}

# --- a key that comes after the table, as in a dump -----------------------------------------------
migrate(
	q{CREATE TABLE pref (name text NOT NULL, value text);
	INSERT INTO pref VALUES ('a', '1'), ('b', '2')}
);
key_ok('pref', 'none column _converge', 'no key yet');
migrate('ALTER TABLE ONLY pref ADD CONSTRAINT pref_pkey PRIMARY KEY (name)');
key_ok('pref', 'pref_pkey outside', 'a primary key is added');
$g->pause;
$_->sql("INSERT INTO pref VALUES ('theme', '"
	  . $_->name
	  . "') ON CONFLICT (name) DO UPDATE SET value = excluded.value")
  for $a, $b;
$g->resume;
$g->converged_ok('two upserts', 'pref');
is( $c->sql(
		q{SELECT value, (SELECT count(*) FROM converge.quarantine) FROM pref WHERE name = 'theme'}),
	'b|0',
	'two upserts are merged under the new key');

migrate(
	'BEGIN; CREATE TABLE users (id int NOT NULL, mail text NOT NULL);
	INSERT INTO users VALUES (1, $$x$$);
	CREATE UNIQUE INDEX users_mail ON users (mail); COMMIT');
key_ok('users', 'users_mail outside', 'a unique index');
migrate('ALTER TABLE users ADD PRIMARY KEY (id)');
key_ok('users', 'users_pkey outside', 'a primary key after a unique index');

migrate(
	'CREATE TABLE tag (name text); CREATE UNIQUE INDEX tag_name ON tag (name);
	INSERT INTO tag VALUES ($$x$$), ($$y$$)'
);
key_ok('tag', 'none column _converge', 'a unique index that allows nulls');
migrate('ALTER TABLE tag ALTER name SET NOT NULL');
key_ok('tag', 'tag_name outside', 'SET NOT NULL');
migrate('DROP INDEX CONCURRENTLY tag_name');
key_ok('tag', 'none column _converge', 'DROP INDEX CONCURRENTLY');
migrate('CREATE UNIQUE INDEX CONCURRENTLY tag_name ON tag (name)');
key_ok('tag', 'none column _converge', 'CREATE INDEX CONCURRENTLY');
$b->sql(q{SELECT converge.change_key('tag')});
key_ok('tag', 'tag_name outside', 'change_key()');

migrate(
	'CREATE TABLE visit (id int NOT NULL, year int NOT NULL) PARTITION BY LIST (year);
	CREATE TABLE visit_1 (id int NOT NULL, year int NOT NULL);
	ALTER TABLE ONLY visit ATTACH PARTITION visit_1 FOR VALUES IN (1);
	INSERT INTO visit_1 VALUES (1, 1), (2, 1);
	ALTER TABLE ONLY visit ADD CONSTRAINT visit_pkey PRIMARY KEY (id, year);
	ALTER TABLE ONLY visit_1 ADD CONSTRAINT visit_1_pkey PRIMARY KEY (id, year);
	ALTER INDEX visit_pkey ATTACH PARTITION visit_1_pkey');
key_ok('visit', 'visit_pkey outside', 'a partitioned table as pg_dump writes it');
migrate(
	'CREATE TABLE visit_2 (LIKE visit); INSERT INTO visit_2 VALUES (3, 2);
	ALTER TABLE visit ATTACH PARTITION visit_2 FOR VALUES IN (2);
	CREATE TABLE visit_3 (LIKE visit INCLUDING ALL); INSERT INTO visit_3 VALUES (4, 3);
	ALTER TABLE visit ATTACH PARTITION visit_3 FOR VALUES IN (3)');
key_ok('visit', 'visit_pkey outside', 'partitions that were prepared with LIKE');
migrate('ALTER TABLE visit DROP CONSTRAINT visit_pkey, ADD PRIMARY KEY (year, id)');
$b->sql('DELETE FROM visit WHERE id = 1');
key_ok('visit', 'visit_pkey outside', 'a partition with its key columns in another order');
is($c->sql('SELECT array_agg(id ORDER BY id) FROM visit'),
	'{2,3,4}', 'a partitioned table keeps all rows under its new key');

migrate(
	'CREATE TABLE seen (id int NOT NULL); CREATE VIEW seen_all AS SELECT * FROM seen;
	ALTER TABLE seen ADD PRIMARY KEY (id)'
);
key_ok('seen', 'seen_pkey column _converge', 'a view has the column');

migrate(
	'CREATE TABLE post (id int PRIMARY KEY,
		author int REFERENCES users DEFERRABLE INITIALLY DEFERRED);
	INSERT INTO post VALUES (1, 1)'
);
migrate(
	'BEGIN; ALTER TABLE post DROP CONSTRAINT post_pkey;
	ALTER TABLE post ADD u uuid DEFAULT gen_random_uuid();
	ALTER TABLE post ADD PRIMARY KEY (u); COMMIT');
key_ok('post', 'post_pkey outside', 'several steps in a transaction, with a deferred foreign key');

migrate(
	'CREATE TABLE typed (id int PRIMARY KEY, v text);
	INSERT INTO typed SELECT generate_series(1, 3)'
);
$g->wait_converged('typed');
$g->pause;
$c->sql(q{UPDATE typed SET v = 'late' WHERE id = 1; DELETE FROM typed WHERE id = 2});
migrate('ALTER TABLE typed ALTER id TYPE text');
$g->resume;
key_ok('typed', 'typed_pkey outside', 'a key of another type');
is($a->sql(q{SELECT string_agg(concat(id, v), ' ' ORDER BY id) FROM typed}),
	'1late 3', 'a change of the type of a key needs no barrier');

# --- another key for a table with rows, while writes of another node are on their way -------------
# CREATE TABLE by hand and replicate(), so that the rows share one birth
sub old_table
{
	my ($name) = @_;
	$g->all(
		"SELECT converge.replicate_schema('public', future => false); SET ROLE app;
		CREATE TABLE $name (site text, name text, n int DEFAULT 0, note text,
			PRIMARY KEY (site, name))");
	$a->sql("INSERT INTO $name SELECT 's', i FROM generate_series(1, 300) i");
	$g->replicate($name);
	$a->sql(
		"SELECT converge.set_strategy('$name', 'n', 'counter');
		DELETE FROM $name WHERE name::int > 150"
	);
	$g->wait_converged($name);
}

my %migration = (
	at_once => 'ALTER TABLE at_once DROP CONSTRAINT at_once_pkey, '
	  . 'ADD IF NOT EXISTS id uuid PRIMARY KEY DEFAULT gen_random_uuid()',
	in_steps => 'ALTER TABLE in_steps DROP CONSTRAINT in_steps_pkey;
		UPDATE in_steps SET n = 0 WHERE name = $$5$$;
		ALTER TABLE in_steps ADD id uuid NOT NULL DEFAULT gen_random_uuid();
		ALTER TABLE in_steps ADD PRIMARY KEY (id)',
	by_column => 'BEGIN; ALTER TABLE by_column DROP COLUMN site; '
	  . 'ALTER TABLE by_column ADD PRIMARY KEY (name); COMMIT',
	numbered => 'ALTER TABLE numbered DROP CONSTRAINT numbered_pkey, ADD id serial PRIMARY KEY',
	for_good => 'ALTER TABLE for_good DROP CONSTRAINT for_good_pkey');
for my $t (sort keys %migration)
{
	old_table($t);
	$b->pause('c');
	$c->sql(
		"UPDATE $t SET n = n + 1, note = 'late' WHERE name = '1'; DELETE FROM $t WHERE name = '2';
		UPDATE $t SET name = 'moved' WHERE name = '6';
		INSERT INTO $t (site, name) VALUES ('s', 'new')");
	migrate("UPDATE $t SET n = n + 10 WHERE name = '1'");
	my $session = $a->server->background_psql($a->dbname);
	$session->query_until(qr/started/,
		"\\echo started\n$as_app $migration{$t}; DELETE FROM $t WHERE name = '3';\n");
	ok( $a->wait_for(
			"SELECT count(*) FROM pg_stat_activity
			WHERE wait_event_type = 'Extension' AND query LIKE '%ALTER TABLE $t %'",
			'1'),
		"$t: the migration waits for the late node");
	$b->resume('c');
	$session->query_safe('SELECT 1');
	$session->quit;
	key_ok($t, $t eq 'for_good' ? 'none column _converge' : "${t}_pkey outside", $t);
	is( $a->sql(
			"SELECT count(*), sum(n), max(note), count(*) FILTER (WHERE name IN ('2', '3', '6')),
			max(name) FROM $t"
		),
		'149|11|late|0|new',
		"$t: what was written under the old key counts");
	$c->sql("UPDATE $t SET note = 'c' WHERE name IN ('4', 'new')");
	$g->converged_ok("$t: writes go on", $t);
}
is($c->sql('SELECT min(id), max(id) FROM numbered'), '1|150', 'a serial key numbers the rows');
my $number = 0;
$_->sql(sprintf 'SELECT converge.own_sequences(%d, 4)', ++$number) for $g->nodes;
migrate(
	'ALTER TABLE for_good
	ADD id bigint GENERATED ALWAYS AS IDENTITY (START 1000 INCREMENT 10) PRIMARY KEY'
);
key_ok('for_good', 'for_good_pkey outside', 'an identity key for a table without one');
$_->sql(q{INSERT INTO for_good (site, name) VALUES ('t', 'more')}) for $g->nodes;
$g->converged_ok('all nodes go on numbering', 'for_good');
is($b->sql('SELECT count(*), min(id) FROM for_good'),
	'152|1000', 'no number of the identity key is taken twice');
is($_->sql('SELECT count(*) FROM converge.command_results WHERE error IS NOT NULL'),
	'0', 'no command has failed on ' . $_->name)
  for $b, $c;

# --- what is refused, or needs no change ----------------------------------------------------------
my $logged = 'SELECT count(*) FROM converge.column_history';
my $before = $a->sql($logged);
$a->sql('ALTER TABLE pref DROP CONSTRAINT pref_pkey, ADD CONSTRAINT pref_key PRIMARY KEY (name)');
$a->sql('BEGIN; ALTER TABLE pref DROP CONSTRAINT pref_key; ROLLBACK');
is($a->sql($logged), $before, 'a new index on the same columns is no new key');
ok( $c->wait_for(
		q{DO $$ BEGIN UPDATE pref SET value = 'z'; EXCEPTION WHEN serialization_failure THEN END $$;
		SELECT min(value) FROM pref}, 'z'),
	'a hold ends if the migration is rolled back');
$g->converged_ok('a change of the key is rolled back', 'pref');

$a->sql(q{SELECT converge.change_key('users', 'users_mail')});
key_ok('users', 'users_mail outside', 'a key by name');
$c->fails_ok(
	'DROP INDEX users_mail',
	'55006',
	qr/requires the index that identifies its rows/,
	'a key that was chosen by name stays');
$g->all(
	q{CREATE TABLE loose (id int); SET client_min_messages = warning;
	SELECT converge.replicate('loose')}
);
$a->fails_ok(
	q{SELECT converge.change_key('loose')},
	'55000',
	qr/has no index that can be used as its key/,
	'change_key() needs an index');
$a->fails_ok(
	q{CREATE ROLE other; SET ROLE other; SELECT converge.change_key('users')},
	'42501',
	qr/must be owner/,
	'change_key() is only for the owner');

$b->sql(q{ALTER TABLE pref ADD CHECK (value <> 'bad')});
$a->sql(q{INSERT INTO pref VALUES ('q', 'bad')});
$b->wait_for('SELECT count(*) FROM converge.quarantine', '1');
$b->fails_ok(
	'ALTER TABLE pref DROP CONSTRAINT pref_pkey',
	'55000',
	qr/while it has quarantined rows/,
	'quarantined rows prevent a change of the key');
$a->fails_ok(
	'ALTER TABLE pref DROP CONSTRAINT pref_key, ADD PRIMARY KEY (value)',
	'55000',
	qr/Node "b" has quarantined rows/,
	'quarantined rows on another node prevent a change of the key');

done_testing();
