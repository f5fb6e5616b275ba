# A large node that joins again keeps its rows until all of the peer's have arrived, and goes on
# where it was after a broken connection, and after a restart of either server.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(proxied => 1, local_ddl => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, noise bytea, filler text)');
$g->replicate('t');

# 8 MB that cannot be compressed, and 6 MB that can
$a->sql(
	"INSERT INTO t SELECT i, (SELECT string_agg(sha512((i || '.' || j)::bytea), '')
	FROM generate_series(1, 16) j), repeat('filler ', 110) FROM generate_series(1, 8000) i");
$g->all('ALTER TABLE t ADD CHECK (id <> 7) NOT VALID');
$g->wait_converged('t');
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	INSERT INTO t VALUES (-1)'
);

# The line breaks once, and the copy is then held up at about 6,000 rows.
$b->sql(<<'SQL');
CREATE FUNCTION shut() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE serialization_failure; END';
CREATE TRIGGER shut BEFORE UPDATE ON converge.copy_positions FOR EACH ROW WHEN (new.rows > 6000)
	EXECUTE FUNCTION shut();
ALTER TABLE converge.copy_positions ENABLE ALWAYS TRIGGER shut;
SQL
$g->fault('truncate', 'b', 'a', 3_000_000);
$b->sql("SELECT converge.join('a', false)");
ok( $b->wait_for("SELECT rows > 5000, last_error ~ 'serialization' FROM converge.stat_join", 't|t'),
	'a join comes some way');
is($g->fault('pending', 'b', 'a'), 0, 'the connection of the join has broken');
is($b->sql("SET lock_timeout = '1ms'; SELECT count(*) FROM t"),
	8001, 'the old rows can be read during a join');
cmp_ok(
	$b->sql('SELECT sum(length(message)) FROM converge.resync_spool'),
	'<',
	14_000_000 * 0.8,
	'nothing has arrived twice after the break');

my $spooled = 'SELECT xmin FROM converge.resync_spool ORDER BY number LIMIT 1';
my $first = $b->sql($spooled);
$a->sql(
	"DELETE FROM t WHERE id IN (1, 8000); UPDATE t SET filler = 'later' WHERE id IN (2, 7999);
	INSERT INTO t SELECT generate_series(8001, 8010)");
$a->server->restart;
$b->server->restart;
$b->wait_for("SELECT last_error ~ 'serialization' FROM converge.stat_join");
is($b->sql($spooled), $first, 'what has arrived survives a restart of both servers');
$b->sql('DROP FUNCTION shut CASCADE');
ok($b->wait_for('SELECT state FROM converge.stat_join', 'done'),
	'the join ends after the restarts');
is($b->sql('SELECT count(*), min(id), bool_or(id = 7) FROM t'),
	'8008|2|t', 'the node has the rows of the peer in place of its own');
$g->converged_ok('after the resumed join', 't');
is( $b->sql(
		'SELECT (SELECT count(*) FROM converge.resync_spool),
		(SELECT count(*) FROM converge.copy_positions)'
	),
	'0|0',
	'the join leaves no spool or position behind');

# --- a join that fails leaves the node as it was -----------------------------------------------
$a->sql('ALTER TABLE t ADD extra int');
$b->fails_ok(
	"SELECT converge.join('a')",
	'55000',
	qr/column "extra".*No rows were changed/s,
	'a table that cannot take the rows is noticed before they are sent');
$b->runs_ok('INSERT INTO t (id) VALUES (9000)', 'the node takes writes after a failed join');

# --- requests that no node makes ---------------------------------------------------------------
for my $function (qw(copy_start copy_tables copy_rest))
{
	$a->fails_ok(
		"SELECT converge.$function('\\x01')",
		'08P01',
		qr/cannot be called before converge.hello/,
		"$function() needs a greeting");
	$a->fails_ok(
		"SET ROLE application; SELECT converge.$function('\\x01')",
		'42501',
		qr/permission denied/,
		"$function() needs the role of a peer");
}
done_testing();
