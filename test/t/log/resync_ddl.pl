# Commands and migrations inside a gap of the log.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	local_ddl => 1,
	one_server => 1,
	conf => "converge.accept_ddl = 'all'\n");
my ($a, $b, $c) = $g->nodes;
$a->sql('CREATE ROLE app');
$g->all(<<'SQL');
GRANT ALL ON SCHEMA public TO app;
SET ROLE app;
CREATE TYPE mood AS ENUM ('fine');
CREATE TABLE t (id int PRIMARY KEY, old text, m mood);
CREATE TABLE dropped (id int PRIMARY KEY);
CREATE TABLE by_hand (id int PRIMARY KEY, v varchar(20));
RESET ROLE;
SELECT converge.replicate_schema('public', future => true);
SQL
$a->sql(
	"INSERT INTO t SELECT i, 'row ' || i, 'fine' FROM generate_series(1, 5) i;
	INSERT INTO dropped VALUES (1)"
);
$g->converged_ok('three nodes', qw(t dropped));

sub leave_b { $b->pause('a', 'c'); return }

sub let_b_back
{
	$g->converged_ok('two nodes go on with migrations', { nodes => [qw(a c)] });
	cut_log($a, $c);
	$b->resume('a', 'c');
	return;
}

# --- commands that travel -------------------------------------------------------------------------
leave_b();
$b->sql("UPDATE t SET old = 'written under its old name' WHERE id = 1");
$a->sql(<<'SQL');
SET converge.replicate_ddl = on;
SET ROLE app;
DELETE FROM t WHERE id = 2;
ALTER TABLE t RENAME old TO v;
ALTER TABLE t ADD COLUMN filled int;
UPDATE t SET filled = id * 10;
ALTER TABLE t ALTER filled SET NOT NULL;
ALTER TYPE mood ADD VALUE 'great';
UPDATE t SET m = 'great' WHERE id = 3;
INSERT INTO dropped VALUES (2);
DROP TABLE dropped;
CREATE TABLE created (id int PRIMARY KEY, v text);
INSERT INTO created VALUES (1, 'new');
SQL
let_b_back();
$g->converged_ok('a node catches up over migrations', qw(t created));
is( $b->sql(
		"SELECT string_agg(concat_ws(':', id, v, m, filled), ' ' ORDER BY id) FROM t WHERE id < 4"),
	'1:written under its old name:fine:10 3:row 3:great:30',
	'a resync brings the rows that migrations have written');
ok( $b->wait_for(
		"SELECT attnotnull FROM pg_attribute WHERE attrelid = 't'::regclass AND attname = 'filled'"
	),
	'a command that needs the rows runs after them');
ok( $b->wait_for(
		"SELECT count(*) FILTER (WHERE command !~ '^-- '), count(error), to_regclass('dropped')
	FROM converge.command_results LEFT JOIN converge.commands USING (id)", '6|0|'),
	'every command has run');
is($b->sql("SELECT count(*) FROM converge.stat_resync WHERE state = 'done'"),
	1, 'one resync has closed the gaps of both links');

# --- a migration by hand --------------------------------------------------------------------------
leave_b();
$b->sql('ALTER TABLE by_hand ALTER v TYPE varchar(5)');
$_->sql('ALTER TABLE by_hand ADD COLUMN extra int') for $a, $c;
$c->sql("INSERT INTO by_hand (id, v, extra) VALUES (1, 'short', 1), (2, 'longer than five', 2)");
let_b_back();
ok( $b->wait_for(
		"SELECT bool_or(state = 'merging' AND last_error ~ 'column \"extra\"')
		FROM converge.stat_resync"
	),
	'a resync waits for a column, and names it');
$b->fails_ok(
	"SELECT converge.resync('a')",
	'55000',
	qr/could not resync.*column "extra"/s,
	'resync() names the missing column');
$b->sql('ALTER TABLE by_hand ADD COLUMN extra int');
ok( $b->wait_for(
		'SELECT id, extra, (SELECT count(*) FROM converge.quarantine) FROM by_hand', '1|1|1'),
	'the resync goes on by itself, and quarantines a value that does not fit');
ok($b->wait_for("SELECT count(*) FROM converge.resync_spool", 0),
	'the spool of the other link is dropped');

# --- a table that the peer has given up -----------------------------------------------------------
leave_b();
$a->sql("SELECT converge.unreplicate('created')");
$c->sql("INSERT INTO created VALUES (2, 'skipped by a')");
$g->converged_ok('two nodes go on after a table is given up', { nodes => [qw(a c)] });
cut_log($a, $c);
$b->resume('a');
ok( $b->wait_for(
		resync_of('a', 'last_error'),
		qr/table public\.created is replicated on this node, but no longer on peer "a"/),
	'progress is not taken over from a peer that has skipped changes');
$b->resume('c');
ok( $b->wait_for('SELECT v FROM created WHERE id = 2', 'skipped by a'),
	'progress is taken over from a peer that has the skipped changes');
$g->converged_ok('after the skipped changes have arrived', 't');

done_testing();
