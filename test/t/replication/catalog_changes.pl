# What a session knows of tables follows the catalogs: names of schemas and types
# change, and the extension itself is made anew, while sessions stay open.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all');
my ($a, $b) = $g->nodes;
$g->all(<<'SQL');
CREATE SCHEMA shop;
CREATE SCHEMA types;
CREATE TYPE mood AS ENUM ('ok', 'bad');
CREATE TYPE types.size AS ENUM ('s', 'l');
CREATE DOMAIN types.amount AS int CHECK (VALUE >= 0);
CREATE TYPE pair AS (x int, y int);
CREATE TABLE shop.t (id int PRIMARY KEY, m mood, ms mood[], s types.size, n types.amount, p pair);
SQL
$g->replicate('shop.t');

# one that stays open writes on each node; so does the receiver of the other
my %session = map { $_->name => $_->server->background_psql('postgres') } $a, $b;
my $id = 0;
my $table = 'shop.t';

sub written_ok
{
	my ($what, $values) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	for my $name (qw(a b))
	{
		$id++;
		$session{$name}->query_safe(
			"INSERT INTO $table VALUES ($id, $values); UPDATE $table SET m = m WHERE id = $id");
	}
	$g->converged_ok($what, $table);
	is($b->sql("SELECT count(*) FROM $table"), $id, "$what: all rows are there");
}

my $row = "'ok', '{ok,bad}', 's', 1, '(1,2)'";
written_ok('before any change', $row);
$g->all('ALTER SCHEMA shop RENAME TO "the Shop"');
$table = '"the Shop".t';
written_ok('a schema was renamed', $row);
$g->all('ALTER TYPE mood RENAME TO feeling');
written_ok('an enum was renamed', $row);
$g->all('ALTER SCHEMA types RENAME TO kinds');
written_ok('the schema of types was renamed', $row);
$g->all('ALTER TYPE kinds.size SET SCHEMA public');
written_ok('a type went to another schema', $row);
$g->all('ALTER DOMAIN kinds.amount RENAME TO number');
written_ok('a domain was renamed', $row);
$g->all('ALTER DOMAIN kinds.number DROP CONSTRAINT amount_check');
written_ok('a domain lost its check', "'ok', '{}', 'l', -1, '(1,2)'");
$g->all("ALTER TYPE feeling RENAME VALUE 'bad' TO 'worse'; ALTER TYPE feeling ADD VALUE 'fine'");
written_ok('labels of an enum were changed', "'worse', '{worse,fine}', 'l', 1, '(1,2)'");
$g->all('ALTER TYPE pair ADD ATTRIBUTE z int; ALTER TYPE pair RENAME ATTRIBUTE x TO a');
written_ok('attributes of a composite type were changed', "'fine', '{ok}', 'l', 1, '(1,2,3)'");

# --- the extension made again ---------------------------------------------------------
# at once, so that the manager of the old one has not noticed yet
$g->all(<<'SQL');
DROP EXTENSION pg_converge CASCADE;
TRUNCATE "the Shop".t;
CREATE EXTENSION pg_converge;
SELECT converge.grant_peer('replicator');
SQL
$_->sql(qq{SELECT converge.replicate('"the Shop".t')}) for $a, $b;
$id = 0;
written_ok('the extension was made again', "'fine', '{ok}', 'l', 1, '(1,2,3)'");
is($_->sql('SELECT count(*) > 0 FROM converge.descriptors'),
	't', 'the new extension describes the table on ' . $_->name)
  for $a, $b;

# on one node only: it goes on as somebody new, and gets what it had given
$a->sql(
	q{DROP EXTENSION pg_converge CASCADE; TRUNCATE "the Shop".t; CREATE EXTENSION pg_converge;
	SELECT converge.grant_peer('replicator')}
);
$a->sql(qq{SELECT converge.replicate('"the Shop".t')});
$a->wait_for('SELECT converge.ready()');
written_ok('the extension was made again on one node', "'fine', '{ok}', 'l', 1, '(1,2,3)'");

# --- a change that a session hears of while it reads what the table is --------------------------
# The reader waits for a table that it reads last; what it has read by then is changed meanwhile.
$a->sql('CREATE TABLE heard (id int PRIMARY KEY, n int)');
$a->sql("SELECT converge.replicate('heard')");
$a->sql('INSERT INTO heard SELECT i, 0 FROM generate_series(1, 1000) i');
my ($holder, $reader) = map { $a->server->background_psql('postgres') } 1 .. 2;
$holder->query_safe('BEGIN; LOCK TABLE converge.former_columns IN ACCESS EXCLUSIVE MODE');
$reader->query_until(qr/reads/, "\\echo reads\nUPDATE heard SET n = n + 1 WHERE id = 1;\n");
ok( $a->wait_for(
		"SELECT count(*) FROM pg_locks
		WHERE relation = 'converge.former_columns'::regclass AND NOT granted",
		'1'),
	'a session reads what a table is');
$a->sql(
	q{INSERT INTO converge.column_strategies SELECT 'heard'::regclass, 'n', 'counter', replica_id,
		1, 2 FROM converge.node_info(); ANALYZE heard}
);
$holder->query_safe('COMMIT');
$reader->query_safe('UPDATE heard SET n = n + 1 WHERE id = 2');
like($a->sql('SELECT converge.describe(converge.state(heard)) FROM heard WHERE id = 2'),
	qr/counts/, 'the next statement of the session knows what has changed');
$_->quit for $holder, $reader;

$_->quit for values %session;
done_testing();
