# Nodes that were apart for longer than the log is kept merge each other's rows by themselves:
# both at once, with all kinds of tables, and then a third node that hears only one of them.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	topology => 'chain',
	one_server => 1,
	conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b, $c) = $g->nodes;
my @tables = qw(t parted keyless outside mails);
$g->all(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, v text, w text, n int NOT NULL DEFAULT 0,
	hits converge.pncounter NOT NULL DEFAULT 0);
CREATE TABLE parted (id int, region text, v text, PRIMARY KEY (id, region))
	PARTITION BY LIST (region);
CREATE TABLE parted_eu PARTITION OF parted FOR VALUES IN ('eu');
CREATE TABLE parted_us PARTITION OF parted FOR VALUES IN ('us');
CREATE TABLE keyless (v text);
CREATE TABLE outside (id int PRIMARY KEY, v text);
CREATE TABLE mails (id int PRIMARY KEY, mail text UNIQUE);
CREATE TABLE scores (id int PRIMARY KEY, best int);
SELECT converge.replicate(t) FROM unnest('{t,parted,keyless,mails,scores}'::regclass[]) t;
SELECT converge.replicate('outside', state => 'outside');
SQL
$a->sql(<<'SQL');
SELECT converge.set_strategy('t', 'n', 'counter');
INSERT INTO t (id, v) SELECT i, md5(i::text) FROM generate_series(1, 20000) i;
INSERT INTO parted SELECT i, CASE WHEN i % 2 = 0 THEN 'eu' ELSE 'us' END, 'first'
	FROM generate_series(1, 10) i;
INSERT INTO keyless SELECT 'row ' || i FROM generate_series(1, 10) i;
INSERT INTO outside SELECT i, 'first' FROM generate_series(1, 10) i;
SQL
$g->converged_ok('three nodes', @tables);

# Two rows that are quarantined everywhere; one of them will be discarded.
$g->pause;
$a->sql("INSERT INTO mails VALUES (1, 'one'), (2, 'two')");
$b->write_after($a);
$b->sql("INSERT INTO mails VALUES (11, 'one'), (12, 'two')");
$g->resume;
$g->converged_ok('with quarantined rows', @tables);
is($a->sql('SELECT count(*) FROM converge.stat_resync'),
	0, 'while the log serves, there is no resync');

# --- apart ------------------------------------------------------------------------------------
$g->pause;
$a->sql(<<'SQL');
UPDATE t SET v = 'of a' WHERE id IN (1, 2);
UPDATE t SET n = n + 1, hits = hits + 1 WHERE id = 3;
UPDATE t SET n = n + 2, hits = hits + 2 WHERE id = 3;
DELETE FROM t WHERE id IN (4, 5);
UPDATE t SET v = 'of a' WHERE id = 6;
DELETE FROM t WHERE id = 7;
INSERT INTO t (id, v) VALUES (7, 'again'), (-1, 'of a'), (-2, 'of a');
DELETE FROM t WHERE id BETWEEN 1000 AND 1299;
UPDATE parted SET region = 'us' WHERE id = 2;
DELETE FROM keyless WHERE v = 'row 1';
INSERT INTO keyless VALUES ('twice'), ('twice');
UPDATE outside SET v = 'of a' WHERE id = 1;
INSERT INTO mails VALUES (3, 'three');
SELECT converge.set_strategy('scores', 'best', 'max');
SQL
$b->write_after($a);
$b->sql(<<'SQL');
UPDATE t SET w = 'of b' WHERE id = 1;
UPDATE t SET v = 'of b' WHERE id = 2;
UPDATE t SET n = n + 10, hits = hits + 10 WHERE id = 3;
DELETE FROM t WHERE id IN (6, 8);
INSERT INTO t (id, v) VALUES (-1, 'of b'), (-3, 'of b');
DELETE FROM parted WHERE id = 1;
UPDATE keyless SET v = 'changed' WHERE v = 'row 2';
DELETE FROM outside WHERE id = 2;
INSERT INTO mails VALUES (13, 'three');
SELECT converge.discard('mails', '{"id": 12}');
SQL
$_->sql('TRUNCATE converge.conflict_log') for $a, $b;
$a->set('converge.auto_resync', 'off');
cut_log($a, $b);

# --- the setting, and the function --------------------------------------------------------------
$a->fails_ok(
	"SELECT converge.resync('b')",
	'55000',
	qr/could not resync with peer "b".*paused.*peer_resume/s,
	'resync() refuses a paused peer');
$a->fails_ok("SELECT converge.resync('nobody')",
	'42704', qr/nobody/, 'resync() refuses an unknown peer');
$a->fails_ok(
	"BEGIN; INSERT INTO keyless VALUES ('x'); SELECT converge.resync('b')",
	'25001',
	qr/cannot wait for a resync/,
	'resync() is refused in a transaction that holds rows');
$a->sql('CREATE ROLE someone');
$a->fails_ok(
	"SET ROLE someone; SELECT converge.$_",
	'42501',
	qr/permission denied/,
	"not everybody may call $_") for "resync('b')", "missing_rows('')", "log_bounds('')";
$a->fails_ok(
	"SELECT converge.missing_rows('')",
	'08P01',
	qr/cannot be called before converge\.hello/,
	'a peer that has not greeted cannot resync');
$a->resume('b');
ok( $a->wait_for(
		"SELECT errors > 3 AND last_error ~ 'removed from the log.*converge.resync'
		FROM converge.stat_peers"
	),
	'with the setting off the link fails, and says what to call');
is($a->sql('SELECT count(*) FROM converge.stat_resync'), 0,
	'no resync starts with the setting off');
is($a->sql("SELECT converge.resync('b')"), 't', 'resync() waits for its end');
is( $a->sql(
		resync_of(
			'b',
			'state, reason, rows_total, rows_received, rows_merged, bytes_received < 5000, '
			  . 'active, last_error')),
	'done|requested|12|12|12|t|f|',
	'only the rows that differ have come');
is( $a->sql(
		"SELECT string_agg(format('%s %s %s', key ->> 'id', conflict_type, origin), ', '
		ORDER BY (key ->> 'id')::int) FROM converge.conflicts WHERE \"table\" = 't'"),
	'-1 insert_exists b, 1 update_origin_differs b, 2 update_origin_differs b, '
	  . '3 update_origin_differs b, 6 delete_origin_differs b',
	'conflicts are logged as the log would have had them');

# --- by itself ------------------------------------------------------------------------------------
$b->resume('a');
$g->converged_ok('the other node merges by itself', @tables, { nodes => [qw(a b)] });
is( $b->sql(resync_of('a', 'state, reason, rows_received < 400')),
	'done|gap in the log|t',
	'stat_resync shows the resync for the gap');
$c->sql("UPDATE t SET n = n + 100, hits = hits + 100 WHERE id = 3");
$b->resume('c');
$c->resume('b');
$g->converged_ok('a third node gets from one what that never had in its log', @tables);
is( $c->sql(
		"SELECT string_agg(concat_ws(':', id, left(v, 5), w), ' ' ORDER BY id) FROM t
		WHERE id < 9 AND id <> 3"
	),
	'-3:of b -2:of a -1:of b 1:of a:of b 2:of b 7:again',
	'each column has its latest write, and deletes hold');
is($c->sql('SELECT n, hits::int8 FROM t WHERE id = 3'), '113|113', 'counters count once');
is($c->sql('SELECT count(*) FROM t WHERE id > 9'), 19991 - 300, 'packed tombstones count');
is($c->sql("SELECT count(*), count(*) FILTER (WHERE v IN ('twice', 'changed')) FROM keyless"),
	'11|3', 'a resync merges rows without a key');
is( $_->sql(
		"SELECT string_agg(key ->> 'id', ' ' ORDER BY key ->> 'id') FROM converge.quarantined_rows"
	),
	'11 13',
	'quarantined and discarded rows are as expected on ' . $_->name) for $g->nodes;
is($c->sql("SELECT strategy FROM converge.column_strategies WHERE attname = 'best'"),
	'max', 'a resync brings a strategy that was set without a row');
ok($_->wait_for('SELECT count(*) FROM converge.resync_spool', 0),
	'the spool is empty on ' . $_->name)
  for $g->nodes;

# --- afterwards -----------------------------------------------------------------------------------
$a->set('converge.auto_resync', 'on');
my $ended = "SELECT string_agg(ended_at::text, ' ' ORDER BY peer) FROM converge.stat_resync";
my @before = map { $_->sql($ended) } $g->nodes;
$_->sql('UPDATE t SET n = n + 1, hits = hits + 1 WHERE id = 3') for $g->nodes;
$g->converged_ok('the log serves again', @tables);
is_deeply([ map { $_->sql($ended) } $g->nodes ], \@before, 'later changes need no further resync');
$a->sql('ALTER SYSTEM SET converge.tombstone_retention = 0');
$a->server->reload;
ok($a->wait_for("SELECT count(*) FROM converge.tombstones WHERE relid = 't'::regclass", 0),
	'tombstones are forgotten after the resync');

# Both at the same moment, while both write.
$g->pause;
$_->sql("UPDATE t SET n = n + 1, v = '" . $_->name . "' WHERE id BETWEEN 5000 AND 9999") for $a, $b;
cut_log($a, $b);
my $script = PostgreSQL::Test::Utils::tempdir() . '/count.sql';
PostgreSQL::Test::Utils::append_to_file($script,
	"\\set id random(5000, 5020)\nUPDATE t SET n = n + 1, hits = hits + 1 WHERE id = :id;\n");
my @loads = map { [ $_, $_->start_load('-R', 50, '-T', 600, '-f', $script) ] } $a, $b;
$g->resume;
ok($_->wait_for("SELECT n FROM t WHERE id = 9999", 2), $_->name . ' catches up under load')
  for $g->nodes;
$_->[1]{harness}->signal('TERM') for @loads;
$_->[0]->stop_load($_->[1]) for @loads;
$g->converged_ok('after a resync under load', 't');
is($c->sql('SELECT sum(n) - sum(hits::int8) FROM t WHERE id BETWEEN 5000 AND 9999'),
	10000, 'a resync under load counts every write once');

done_testing();
