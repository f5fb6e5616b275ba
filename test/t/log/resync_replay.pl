# The commands of a gap and its rows are one transaction: what waits for it, and what breaks and
# crashes do to it.  resync_migrations.pl has the kinds of migrations.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

# Compressed, the whole answer would fit into the buffers of a socket, and could not be cut off.
my $g = Converge->new_group(proxied => 1, local_ddl => 1, conf => 'converge.compression = off');
my ($a, $b) = $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE price (id int PRIMARY KEY, amount int);
CREATE TABLE bulk (id int PRIMARY KEY, v text);
CREATE TABLE event (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
CREATE TABLE event_1 PARTITION OF event FOR VALUES FROM (0) TO (10);
CREATE TABLE event_2 PARTITION OF event FOR VALUES FROM (10) TO (20);
CREATE TABLE event_rest PARTITION OF event DEFAULT;
CREATE TABLE code (id text PRIMARY KEY, v text);
CREATE TABLE given_up (id text PRIMARY KEY);
INSERT INTO price VALUES (1, 5), (2, 7);
INSERT INTO bulk VALUES (0);
INSERT INTO code SELECT i, repeat(md5(i::text), 4) FROM generate_series(1, 6000) i;
INSERT INTO given_up VALUES (1);
SQL

# Let b's transfer go as far as some more messages, and break the link there.
sub interrupt_after
{
	my ($messages, $begin) = @_;
	my $holder = $b->server->background_psql('postgres');
	$holder->query_safe(
		"BEGIN; INSERT INTO converge.resync_spool SELECT 'a', 3, 0, n, ''
			FROM generate_series($messages, $messages + 3) n"
	);
	$begin->();
	$b->wait_for(
		"SELECT count(*) FROM pg_stat_activity
		WHERE backend_type ~ '^pg_converge' AND wait_event = 'transactionid'",
		1);
	$g->fault('cut', 'b', 'a');
	$holder->quit;
	return $b->wait_for(resync_of('a', 'state, active'), 'receiving|f');
}

# --- commands between two parts of a transfer -----------------------------------------------------
$b->pause('a');
$a->as_owner->sql(<<'SQL');
INSERT INTO event VALUES (1, 'dropped'), (11, 'archived');
UPDATE price SET amount = 6 WHERE id = 1;
ALTER TABLE price ALTER amount TYPE bigint USING amount * 100;
INSERT INTO bulk SELECT i, repeat(md5(i::text), 4) FROM generate_series(1, 12000) i;
UPDATE bulk SET v = 'last' WHERE id = 0;
SQL
cut_log($a);
interrupt_after(30, sub { $b->resume('a') });
$a->as_owner->sql('DROP TABLE event_1; ALTER TABLE event DETACH PARTITION event_2');

# --- a crash, and who waits -----------------------------------------------------------------------
my $holder = $b->server->background_psql('postgres');
$holder->query_safe('BEGIN; SELECT FROM bulk WHERE id = 0 FOR UPDATE');
$g->fault('heal', 'b', 'a');
ok($b->wait_for(resync_of('a', "state, last_error ~ 'lock'"), 'merging|t'),
	'the merge waits for a row');
is( $b->sql(
		'SELECT sum(amount), pg_typeof(min(amount)),
		(SELECT count(*) FROM converge.commands WHERE command ~ $$USING$$) FROM price'
	),
	'12|integer|0',
	'no migration of a waiting merge is visible');
$b->sql('CHECKPOINT');
$b->kill9;
eval { $holder->quit };
$b->start;
$g->converged_ok('after a crash the merge is made again', qw(price bulk event));
is($b->sql("SELECT string_agg(amount::text, ' ' ORDER BY id) FROM price"),
	'600 700', 'values are converted once');
is( $b->sql(
		'SELECT (SELECT count(*) FROM event), (SELECT count(*) FROM converge.quarantine),
		(SELECT v FROM event_2)'
	),
	'0|0|archived',
	'rows that had arrived leave with their partitions');

$b->pause('a');
$a->as_owner->sql("ALTER TABLE price ADD note text; UPDATE bulk SET v = repeat(v, 2)");
cut_log($a);
$b->resume('a');
$g->converged_ok('a small migration beside many rows', qw(price bulk));
is( $b->sql(
		"SELECT max(b.cmin::text::int) < min(a.cmin::text::int) FROM bulk b, pg_attribute a
		WHERE attrelid = 'price'::regclass AND attname = 'note'"
	),
	't',
	'a migration locks its table only when the rows of other tables are merged');

# --- tables that are copied whole -----------------------------------------------------------------
$_->[0]->pause($_->[1]) for [ $a, 'b' ], [ $b, 'a' ];
$b->sql("INSERT INTO code VALUES ('9000', 'unsent')");
$a->as_owner->sql(
	"DELETE FROM code WHERE id = '2'; ALTER TABLE code ALTER id TYPE int USING id::int;
	ALTER TABLE given_up ALTER id TYPE int USING id::int");
$a->sql("SELECT converge.unreplicate('given_up')");
cut_log($a);
interrupt_after(25, sub { $b->resume('a') });
is($b->sql('SELECT count(*) FROM code'), 6001, 'no row is removed before its copy is complete');
$a->sql('DELETE FROM code WHERE id = 3');
$b->sql('CHECKPOINT');
$b->kill9;
$b->start;
$g->fault('heal', 'b', 'a');
$b->wait_for(resync_of('a', 'state'), 'done');
is( $b->sql(
		"SELECT count(*), min(v) FILTER (WHERE id = 9000),
		count(*) FILTER (WHERE id IN (2, 3)) FROM code"
	),
	'5999|unsent|0',
	'a copy goes on after a crash, and keeps the rows that the peer has not seen');
is($b->sql(resync_of('a', 'rows_received < 12000')), 't', 'other tables are not copied');
is($b->sql('TABLE given_up'), 1, 'a table that the peer cannot send keeps its rows');
$a->resume('b');
$g->converged_ok('after tables were copied whole', 'code');

done_testing();
