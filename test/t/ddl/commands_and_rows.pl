# Commands that bring rows, strategies or partitions along, and entries that are too
# large for one message.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	conf => "converge.accept_ddl = all\nconverge.replicate_ddl = on\n");
my ($a, $b) = $g->nodes;
$_->set('converge.new_schemas', 'local') for $g->nodes;

$g->all(
	q{CREATE ROLE app; CREATE SCHEMA shop AUTHORIZATION app; GRANT USAGE ON SCHEMA converge TO app;
	GRANT EXECUTE ON FUNCTION converge.execute_ddl(text) TO app;
	SELECT converge.replicate_schema('shop', future => true)}
);

# As the migrating role, in one transaction.
sub migrate
{
	my ($node, $sql) = @_;
	return $node->sql("SET ROLE app; SET search_path = shop; BEGIN; $sql; COMMIT");
}

migrate(
	$a, q{CREATE TABLE stock (id int PRIMARY KEY, n int NOT NULL); INSERT INTO stock VALUES (1, 10);
		SELECT converge.set_strategy('stock', 'n', 'counter'); INSERT INTO stock VALUES (2, 20)});
$g->converged_ok('a table that is made with rows and a strategy', 'shop.stock');
is($b->sql('SELECT strategy FROM converge.strategies'),
	'counter', 'the strategy of a new table is on the peer');
$b->pause('a');
$_->sql('UPDATE shop.stock SET n = n + 1 WHERE id = 1') for $a, $b;
$b->resume('a');
$g->converged_ok('after concurrent updates of the new table', 'shop.stock');
is($a->sql('SELECT n FROM shop.stock WHERE id = 1'), '12', 'the counter of the new table adds up');

# --- rows that are there already ---------------------------------------------------
# b hears of the command when a has gone on writing: what b has must not replace that.
$g->all('CREATE SCHEMA old AUTHORIZATION app');
my @old = ([ 'old.t', 'column' ], [ 'old.o', 'outside' ]);
my $make = join ';', map {
	"CREATE TABLE $_->[0] (id int PRIMARY KEY, v text, u int UNIQUE, n converge.pncounter);
	ALTER TABLE $_->[0] OWNER TO app;
	INSERT INTO $_->[0] SELECT i, 'both', i, 10 FROM generate_series(1, 4) i"
} @old;
$g->all("SET converge.replicate_ddl = off; $make");
$b->sql(
	"UPDATE $_->[0] SET v = 'of b' WHERE id = 4;
	INSERT INTO $_->[0] VALUES (5, 'only b', 5, 1), (6, 'only b', 7, 1)"
) for @old;
$b->pause('a');
for (@old)
{
	my ($table, $state) = @$_;
	$a->sql(
		"SET ROLE app;
		SELECT converge.execute_ddl('SELECT converge.replicate(''$table'', state => ''$state'')')"
	);
	$a->sql(
		"INSERT INTO $table VALUES (7, 'new', 7, 1); DELETE FROM $table WHERE id = 1;
		UPDATE $table SET v = 'newer', n = n + 1 WHERE id = 2"
	);
}
$b->resume('a');
for my $table (map { $_->[0] } @old)
{
	$g->converged_ok("replicate() can be a command, too: $table", $table);
	is( $b->sql(
			"SELECT string_agg(format('%s %s %s', id, v, n::bigint), ', ' ORDER BY id) FROM $table"
		),
		'2 newer 11, 3 both 10, 4 both 10, 5 only b 1, 7 new 1',
		'the rows of the issuer of replicate() count, and those that only others have');
	is( $_->sql(qq{SELECT count(*) FROM converge.quarantined_rows WHERE "table"::text ~ '$table'}),
		'1', 'a later claim of a unique value is quarantined') for $a, $b;
	$a->sql("UPDATE $table SET u = NULL WHERE id = 7");
	$g->converged_ok('after the unique value is freed', $table);
	is($b->sql("SELECT count(*) FROM $table WHERE id = 6"),
		'1', 'a quarantined row comes back when its value is free');
}

# A command that fails is named where its rows cannot go in.
$g->all(
	'SET converge.replicate_ddl = off; CREATE TABLE old.keyless (v text);
	ALTER TABLE old.keyless OWNER TO app; INSERT INTO old.keyless VALUES ($$x$$)'
);
$a->sql(q{SET ROLE app; SELECT converge.execute_ddl('SELECT converge.replicate(''old.keyless'')')});
ok( $b->wait_for(
		q{SELECT last_error ~
		'is not replicated on this node: An earlier replicated command failed on this node: '
		'table "keyless" has no key and is not empty'
		FROM converge.stat_peers}
	),
	'an error says why rows cannot go in');
$b->sql('DELETE FROM old.keyless');
$g->converged_ok('the rows go in when the cause is gone', 'old.keyless');
is($b->sql('SELECT count(*) FROM old.keyless'), '1', 'a row without a key arrives once');

$g->all(
	q{SET converge.replicate_ddl = off; CREATE TABLE old.hinted AS SELECT 'x' AS v;
	ALTER TABLE old.hinted OWNER TO app});
$a->sql(q{SET ROLE app; SELECT converge.execute_ddl('SELECT converge.replicate(''old.hinted'')')});
$b->wait_for(q{SELECT last_error ~ 'table "hinted" has no key' FROM converge.stat_peers});
$b->sql(q{SELECT converge.replicate_from('old.hinted', 'a')});
$g->converged_ok('replicate_from() removes that cause too, as the hint says', 'old.hinted');
is($a->sql('SELECT count(*) FROM old.hinted'), '1', 'it neither doubles nor deletes the row');

migrate(
	$a,
	q{CREATE TABLE parted (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
	CREATE TABLE low PARTITION OF parted FOR VALUES FROM (0) TO (10);
	INSERT INTO parted VALUES (1, 'x')});
migrate($a, q{CREATE TABLE high (id int PRIMARY KEY, v text); INSERT INTO high VALUES (10, 'y')});
$g->converged_ok('partitions travel', 'shop.parted');
$g->all(
	'SET converge.replicate_ddl = off; CREATE TABLE old.later (LIKE shop.parted, PRIMARY KEY (id));
	ALTER TABLE old.later OWNER TO app;
	INSERT INTO old.later VALUES (20, $$both$$), (21, $$both$$)');
$b->sql('INSERT INTO old.later VALUES (22, $$only b$$)');
$b->pause('a');
migrate($a, 'ALTER TABLE parted ATTACH PARTITION old.later FOR VALUES FROM (20) TO (30)');
$a->sql(
	'UPDATE shop.parted SET v = $$newer$$ WHERE id = 20; DELETE FROM shop.parted WHERE id = 21');
$b->resume('a');
$g->converged_ok('an attached partition brings its rows', 'shop.parted');
is( $b->sql('SELECT string_agg(v, $$, $$ ORDER BY id) FROM shop.parted WHERE id >= 20'),
	'newer, only b',
	'attached rows are as on the node that attached them first');

# --- a node that begins with a dump -------------------------------------------------------
migrate($a, q{ALTER TABLE stock DROP n; ALTER TABLE stock ADD n int; UPDATE stock SET n = 7});
$g->converged_ok('a column is dropped, and made again', 'shop.stock');
migrate($a, q{CREATE TABLE short (id int PRIMARY KEY); INSERT INTO short VALUES (1)});
migrate($a, 'DROP TABLE short');
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump.sql';
$a->server->command_ok([ 'pg_dump', '-f', $dump, '-d', $a->connstr ], 'pg_dump works');
my $c = Converge::Node->new('c', Converge::new_server('c', conf => "converge.accept_ddl = all\n"),
	'postgres');
$c->server->start;
Converge::create_roles($c->server);
$c->set('converge.node_name', 'c');
$c->sql('CREATE ROLE app');
my ($rc, undef, $err) =
  $c->server->psql('postgres', undef, extra_params => [ '-f', $dump ], on_error_stop => 1);
is($rc, 0, 'the dump loads') or diag $err;
$c->wait_ready;
$c->sql(
	q{SELECT converge.replicate_schema('shop', future => true);
	SELECT converge.replicate('old.' || t) FROM unnest('{t,o,keyless,hinted}'::text[]) t}
);
$c->set('converge.peers',
	'a=host=' . $a->server->host . ' port=' . $a->server->port . ' dbname=postgres');
$a->wait_for(q{SELECT EXISTS (SELECT FROM converge.hints WHERE node_name = 'c')});
migrate($a, q{ALTER TABLE stock ADD after text; UPDATE stock SET after = 'dump' WHERE id = 1});
ok( $c->wait_for('SELECT after FROM shop.stock WHERE id = 1', 'dump'),
	'a node from a dump runs the commands that come after the dump');
is($c->sql('SELECT min(n) FROM shop.stock'),
	'7', 'a node from a dump runs no command that the dump has already');
is( $c->sql(
		q{SELECT string_agg(format('%s %s', table_name, passed), ', ' ORDER BY table_name)
		FROM converge.table_history WHERE passed > 0}
	),
	'short 1',
	'what was written to a table that was gone by then is passed over');
$c->server->stop;

# --- a large one ----------------------------------------------------------------------
migrate(
	$a,
	q{CREATE TABLE large (id int PRIMARY KEY, v text);
	INSERT INTO large SELECT i, repeat('x', 500) FROM generate_series(1, 5000) i;
	ALTER TABLE large ADD w text; UPDATE large SET w = 'w' WHERE id % 2 = 0;
	ALTER TABLE large DROP v; INSERT INTO large (id, w) VALUES (0, 'z')}
);
$g->converged_ok('commands between the rows of a large transaction', 'shop.large');

is($_->sql('SELECT string_agg(error, $$; $$) FROM converge.command_results'),
	'', 'nothing failed on ' . $_->name)
  for $a, $b;
is( $_->sql(
		'SELECT count(*) = (SELECT count(*) FROM converge.command_results) FROM converge.commands'),
	't',
	'all commands of the large transaction were run') for $a, $b;

# --- commands that leave out a name or a type -------------------------------------------
$g->all('GRANT CREATE ON DATABASE postgres TO app');
migrate($a, 'CREATE SCHEMA IF NOT EXISTS AUTHORIZATION app') for 1, 2;
ok( $b->wait_for(q{SELECT to_regnamespace('app') IS NOT NULL}),
	'a schema that is named after its owner travels');
is($a->sql(q{SELECT count(*) FROM converge.commands WHERE command ~ 'AUTHORIZATION'}),
	'1', 'a schema that is named after its owner may be there already');

my $partition =
  'CREATE TABLE shop.both_made PARTITION OF shop.parted (v NOT NULL) FOR VALUES FROM (30) TO (40)';
$b->sql("SET converge.replicate_ddl = off; SET ROLE app; $partition");
migrate($a, $partition);
ok( $b->wait_for(
		'SELECT error FROM converge.command_results WHERE error IS NOT NULL',
		qr/"both_made" already exists/),
	'creating an existing partition, whose columns are named without types, fails on record');

done_testing();
