# Dumps: a copy made with pg_dump is an ordinary database, unless it gets a node name
# of its own.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, n int, v text); CREATE TABLE keyless (v text)');
$g->replicate('t', 'keyless');
$a->sql("SELECT converge.set_strategy('t', 'n', 'counter')");
$a->sql("INSERT INTO t VALUES (1, 5, 'x'); INSERT INTO keyless VALUES ('k')");
$a->sql('ALTER TABLE t RENAME n TO counted');
$b->sql('ALTER TABLE t RENAME n TO counted');
$g->converged_ok('two nodes', 't', 'keyless');
$a->fails_ok(
	"SECURITY LABEL FOR pg_converge ON COLUMN t.v IS '1 a counter'",
	'0A000',
	qr/can only be set by restoring a dump/,
	'strategies are set in one way only');
$a->fails_ok(
	"SECURITY LABEL ON COLUMN t.v IS '1 a counter'",
	'22023',
	qr/no security label providers have been loaded/,
	'a label for no provider in particular is none of ours');

sub load
{
	my ($name, @options) = @_;
	my $file = PostgreSQL::Test::Utils::tempdir() . "/$name.sql";
	command_ok([ 'pg_dump', @options, '-f', $file, '-d', $a->connstr ],
		"pg_dump makes a dump for $name");
	my $server = Converge::new_server($name);
	$server->start;
	Converge::create_roles($server);
	my ($rc, $out, $err) =
	  $server->psql('postgres', undef, extra_params => [ '-f', $file ], on_error_stop => 0);
	is(join("\n", grep { /ERROR/ && !/database "postgres" already exists/ } split /\n/, $err),
		'', "the dump for $name loads");
	return Converge::Node->new($name, $server, 'postgres');
}

# --- without a node name -------------------------------------------------------------------
my $staging = load('staging');
my $states = 'SELECT converge.birth(converge.state(t)) FROM t UNION ALL
	SELECT converge.birth(converge.state(keyless)) FROM keyless';
is($staging->sql($states), $a->sql($states), 'a dump brings the states of rows');
$staging->sql(
	"INSERT INTO t VALUES (2, 1, 'y'); UPDATE t SET counted = 7, v = 'z' WHERE id = 1;
	DELETE FROM t WHERE id = 2"
);
is($staging->sql('SELECT id, counted, v, converge.state(t) IS NULL FROM t'),
	'1|7|z|t', 'without a node name, restored tables are ordinary ones');
$staging->sql("INSERT INTO keyless VALUES ('l'); TRUNCATE keyless");
$staging->sql("SELECT converge.unreplicate('t'), converge.unreplicate('keyless')");
is($staging->sql('SELECT * FROM t'),
	'1|7|z', 'unreplicate() takes away what is left of replication');
$staging->fails_ok(
	"SELECT converge.unreplicate('t')",
	'55000',
	qr/"t" is not replicated/,
	'a second unreplicate() is refused');

# --- with a name of its own ----------------------------------------------------------------
my $node = load('node');
$node->set('converge.node_name', 'node');
$node->wait_ready;
$node->fails_ok(
	'UPDATE t SET v = v',
	'55000',
	qr/Call converge.replicate\(\), or converge.unreplicate\(\)/,
	'a node is told to replicate the tables');
$node->sql("SELECT converge.replicate('t')");
is($node->sql('SELECT column_name, strategy, set_by FROM converge.strategies'),
	'counted|counter|a', 'strategies come along with a dump');
$node->sql('UPDATE t SET counted = counted + 1');
like($node->sql('SELECT counted, converge.describe(converge.state(t)) FROM t'),
	qr/^6\|.*a.*node/, 'counted values come along with a dump');

# --- with the settings of the original ------------------------------------------------------
my $copy = load('copy', '--create');
is($copy->sql('SHOW converge.node_name'), 'a', 'a dump with --create has the settings of the node');
$copy->sql("UPDATE t SET v = 'copy'");
is($copy->sql('SELECT count(*) FROM converge.node'),
	'0', 'a copy with the settings of the original is no node');
is( $copy->sql(
		"SELECT count(*) FROM pg_stat_activity WHERE backend_type LIKE 'pg_converge receiver%'"),
	'0',
	'a copy with the settings of the original connects to nobody');
$copy->fails_ok(
	"SELECT converge.replicate('t')",
	'55000',
	qr/converge.node_name belongs to another database/,
	'replicate() says that the node name belongs to another database');
$copy->set('converge.peers', '');
$copy->set('converge.node_name', 'copy');
$copy->wait_ready;
$copy->sql("SELECT converge.replicate('t')");
is($copy->sql('SELECT replica_id FROM converge.node_info()'),
	'copy', 'the copy is a node once it has a name of its own');

$g->converged_ok('the original goes on', 't');
# --- as a node that reads the change logs from their beginning --------------------------------
$g->all(
	"CREATE TYPE mood AS ENUM ('sad', 'ok');
	CREATE TABLE m (id int PRIMARY KEY, gone int, n text, m mood DEFAULT 'ok')"
);
$g->replicate('m');
$a->sql("INSERT INTO m VALUES (1, 1, 'first'), (2, 2, 'second'); DELETE FROM m WHERE id = 2");
$g->converged_ok('with a new table', 'm');
$g->all(
	'ALTER TABLE m DROP gone; ALTER TABLE m RENAME n TO name; ALTER TABLE m ADD later int DEFAULT 7;
	ALTER TABLE m RENAME TO moved'
);
$g->all(
	"ALTER TYPE mood RENAME VALUE 'ok' TO 'well'; ALTER TYPE mood RENAME VALUE 'well' TO 'fine'");
$a->sql("INSERT INTO moved (id, name) VALUES (3, 'third')");
$g->converged_ok('after the table is altered', 'moved');
$g->all('CREATE TABLE dropped (id int PRIMARY KEY, v text)');
$g->replicate('dropped');
$a->sql("INSERT INTO dropped VALUES (1, 'x')");
$g->converged_ok('with a second new table', 'dropped');
$g->all('DROP TABLE dropped');
$a->sql("INSERT INTO moved (id, name) VALUES (4, 'fourth')");
my $late = load('late', '--schema-only');
$late->set('converge.node_name', 'late');
$late->set('converge.peers',
	'a=host=' . $a->server->host . ' port=' . $a->server->port . ' dbname=postgres');
$late->wait_ready;
$late->sql(
	"SELECT converge.replicate('t'), converge.replicate('keyless'), converge.replicate('moved')");
ok( $late->wait_for(
		'SELECT id, name, later, m FROM moved ORDER BY id',
		"1|first|7|fine\n3|third|7|fine\n4|fourth|7|fine"),
	'columns and names of old entries are those of the time, '
	  . 'and nothing waits for a table that is dropped everywhere');
is( $late->sql('SELECT id, counted, v FROM t'),
	$a->sql('SELECT id, counted, v FROM t'),
	'the late node has the rows of the first table');
$late->server->stop;

done_testing();
