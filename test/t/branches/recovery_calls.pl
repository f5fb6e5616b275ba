# A recovery takes back erasures, refreshes, keys and options, and stops at a dump without states.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE person (id int PRIMARY KEY, name text, old text);
	CREATE TABLE stock (shop int PRIMARY KEY, n converge.counter);
	CREATE TABLE memo (id int PRIMARY KEY, code text NOT NULL, said text);
	CREATE UNIQUE INDEX memo_code ON memo (code);
	CREATE TABLE cart (id int PRIMARY KEY);
	CREATE TABLE sale_3 (shop int, day int, PRIMARY KEY (shop, day));
	INSERT INTO sale_3 VALUES (7, 21), (7, 22);
	CREATE TABLE patient (name text PRIMARY KEY, note text);
	CREATE TABLE sale (shop int, day int, PRIMARY KEY (shop, day)) PARTITION BY RANGE (day);
	CREATE TABLE sale_1 PARTITION OF sale FOR VALUES FROM (0) TO (10);
	SELECT converge.set_branch_access(t, 'all', 'all') FROM unnest('{person,memo}'::regclass[]) t;
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
	FROM unnest('{stock,sale}'::regclass[]) t;
	CREATE MATERIALIZED VIEW people AS SELECT count(*) FROM person;
	INSERT INTO person VALUES (1, 'private', NULL), (4, 'di', 'kept');
	INSERT INTO stock VALUES (7, 100);
	INSERT INTO patient VALUES ('ann', 'private'), ('bob', 'well');
	INSERT INTO memo VALUES (1, 'a', 'old')});
my $office = $chain->node('office');
my $app = $office->as_owner;
my $leeds = $chain->open_branch(leeds => 7);
$_->set('converge.tombstone_retention', '1h') for $office, $leeds;
$leeds->sql('INSERT INTO sale VALUES (7, 1); UPDATE stock SET n = n - 10');
$chain->sync;

# --- calls, a new partition and refreshes, while a report keeps a table locked ---
$chain->dump_office;
for my $command (
	q{DELETE FROM person; SELECT converge.erase('person', '{"id": 1}')},
	q{DELETE FROM patient WHERE name = 'ann'; SELECT converge.erase('patient', '{"name": "ann"}')},
	q{INSERT INTO person VALUES (2, 'bob'), (3, 'eve')},
	q{SELECT converge.change_key('memo', 'memo_code')},
	q{SELECT converge.set_table_options('memo', on_delete => 'delete_wins')},
	q{SELECT converge.make_local('cart')},
	'CREATE TABLE sale_2 PARTITION OF sale FOR VALUES FROM (10) TO (20)',
	'ALTER TABLE person DROP old; DELETE FROM person WHERE id = 4',
	'CREATE MATERIALIZED VIEW names AS SELECT max(name) FROM person',
	'CREATE INDEX CONCURRENTLY ON person (name)',
	'DELETE FROM sale_3 WHERE day = 22',
	'ALTER TABLE sale ATTACH PARTITION sale_3 FOR VALUES FROM (20) TO (30)',
	('REFRESH MATERIALIZED VIEW people') x 3)
{
	$app->sql($command);
	$chain->sync;
}
$leeds->sql(q{INSERT INTO sale VALUES (7, 11); UPDATE memo SET said = 'new'});
$chain->sync;
my $tables = q{SELECT "table"::text, key, on_delete FROM converge.tables ORDER BY 1};
my $before = $leeds->sql($tables);
$chain->restore_dump;
my $report = $office->server->background_psql($office->dbname);
$report->query_safe('BEGIN; SELECT count(*) FROM sale');
$office->sql(q{SELECT converge.recover_from('leeds')});
$office->wait_for(q{SELECT count(*) > 0 FROM pg_locks WHERE NOT granted});
$leeds->runs_ok('INSERT INTO sale VALUES (7, 12)', 'a shop sells while the recovery waits');
$report->quit;
my $stop = q{SELECT what_to_do FROM converge.diagnostics WHERE finding ~ 'read rows of.*sale_3'};
ok($office->happens($stop, qr/settle_migration/), 'it stops before a hidden table is attached');
$app->sql('DELETE FROM sale_3 WHERE day = 22');
$office->sql($office->sql($stop) =~ /(SELECT converge.settle.*;)/);
$chain->await_reinitialized;
is( $_->sql('TABLE person ORDER BY 1; TABLE memo; TABLE sale_2 ORDER BY 2; TABLE people'),
	"2|bob\n3|eve\n1|a|new\n7|11\n7|12\n2",
	'all is back on ' . $_->name) for $office, $leeds;
is($office->sql('TABLE names'), 'eve', 'a new view has the rows that came back');
is( $office->sql(
		q{SELECT lost ->> 'old', acknowledged FROM converge.losses WHERE kind = 'column_dropped'}),
	'kept|t',
	'a dropped value is on record, although the shop reads its row');
is($office->sql('SELECT name FROM patient'), 'bob', 'a row that no shop had is erased again');
is($leeds->sql($tables), $before, "the shop's tables are replicated as they were");
is($office->sql(q{SELECT count(*) FROM converge.losses l WHERE l::text ~ 'private'}),
	0, 'no loss keeps the erased row');
$chain->is_well_ok(qw(office leeds));

# --- a dump without states stops the hand-in, and a whole one recovers ---
$chain->dump_office;
$leeds->sql('UPDATE stock SET n = n - 1');
$chain->sync;
$chain->create_database('office');
$office->sql('CREATE EXTENSION pg_converge');
$office->wait_for('SELECT converge.ready()');
run_command([ qw(pg_restore -d), $office->connstr, $chain->{_dump} ]);
$office->sql(q{SELECT converge.add_branch('leeds', '{7}')});
$office->sql(q{SELECT converge.set_branch_access('stock', 'own', 'own', 'shop')});
$office->sql(q{SELECT converge.recover_from('leeds')});
$office->wait_for(
	q{SELECT count(*) > 0 FROM converge.diagnostics
	WHERE code IN ('branch_rows_without_states', 'recovery_waiting')});
is($office->sql('SELECT n FROM stock'), 90, 'nothing is counted twice');
is($leeds->sql('SELECT n FROM stock'), 89, 'and the shop keeps its rows');
$chain->restore_dump;
$office->sql(q{SELECT converge.recover_from('leeds')});
$chain->await_reinitialized;
is($_->sql('SELECT n FROM stock'), 89, 'the whole dump recovers ' . $_->name) for $office, $leeds;

done_testing();
