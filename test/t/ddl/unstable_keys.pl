# A table whose primary key is deferrable or generated is replicated as one without a key.  A new
# table that cannot be replicated at all is refused.
use strict;
use warnings;
use Converge;
use Test::More;

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = map { $_->as_owner } $g->nodes;

$g->migrate(<<'SQL');
CREATE TABLE track (list int, place int, title text,
  PRIMARY KEY (list, place) DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE coded (id int PRIMARY KEY DEFERRABLE, code text NOT NULL UNIQUE);
CREATE TABLE mail (address text,
  folded text GENERATED ALWAYS AS (lower(address)) STORED PRIMARY KEY);
CREATE TABLE parted (id int PRIMARY KEY DEFERRABLE) PARTITION BY HASH (id);
CREATE TABLE part PARTITION OF parted FOR VALUES WITH (MODULUS 1, REMAINDER 0);
SQL
my @tables = qw(track coded mail parted);
is( $two->sql(
		q{SELECT string_agg("table" || ' ' || keyless, ', ' ORDER BY "table"::text)
	FROM converge.tables}),
	'coded false, mail true, parted true, track true',
	'each is replicated, by another unique index if it has one');

$one->sql(
	q{INSERT INTO track SELECT 1, i, 'song ' || i FROM generate_series(1, 200) i;
	INSERT INTO coded VALUES (1, 'a'), (2, 'b'); INSERT INTO mail VALUES ('Ann');
	INSERT INTO parted VALUES (1), (2)});
$g->sync;
$two->sql(
	q{UPDATE track SET place = place % 200 + 1; UPDATE coded SET id = 3 - id;
	UPDATE mail SET address = 'Bob'; UPDATE parted SET id = id + 1;
	BEGIN; UPDATE track SET place = 2 WHERE title = 'song 200';
	UPDATE track SET place = 1 WHERE title = 'song 1'; COMMIT});
$g->converged_ok('rows can swap their keys', @tables);
is( $one->sql(
		q{SELECT count(*), min(title) FILTER (WHERE place = 2),
		(SELECT count(*) FROM converge.quarantined_rows) FROM track}),
	'200|song 200|0',
	'as on one server');

$g->pause;
$_->sql(q{INSERT INTO track VALUES (2, 1, current_setting('converge.node_name'))}) for $one, $two;
$g->resume;
$g->converged_ok('two nodes insert one key', 'track');
is($one->sql('SELECT count(*) FROM converge.quarantined_rows'), '1', 'the later is quarantined');
is($g->node('a')->sql(q{SELECT count(*) FROM converge.check() WHERE finding ~ 'primary key'}),
	'0', 'check() does not ask for another key');

# the column of states, and the ways around it
like(
	($one->try('CREATE TABLE seat (id int PRIMARY KEY DEFERRABLE, who text)'))[2],
	qr/has no key.*does not count if it is deferrable/s,
	'a notice says why the table gets a column');
$g->migrate(
	q{CREATE TABLE rank (id int PRIMARY KEY DEFERRABLE, who text);
	CREATE TABLE archive (id int PRIMARY KEY, who text);
	INSERT INTO seat VALUES (1, 'Ann'); INSERT INTO rank VALUES (2, 'Bob')});
$one->fails_ok(
	'INSERT INTO archive SELECT * FROM seat',
	'42601',
	qr/more expressions/,
	'SELECT * has that column');
$one->runs_ok('INSERT INTO archive SELECT * FROM coded', 'but not with another unique index');
$one->sql('DELETE FROM archive');
$g->migrate('ALTER TABLE seat DROP CONSTRAINT seat_pkey, ADD PRIMARY KEY (id) NOT DEFERRABLE');
$one->runs_ok('INSERT INTO archive SELECT * FROM seat', 'nor once the key is not deferrable');
$g->migrate(q{SELECT converge.make_local('rank')});
$two->runs_ok('INSERT INTO archive SELECT * FROM rank', 'nor once the table is local');
$g->converged_ok('after these steps', qw(seat archive));

# such a table is local if release 1.1.0 has created it
$_->sql(q{SET converge.replicate_ddl = off; SELECT converge.unreplicate('mail')}) for $g->nodes;
like(
	($one->try(q{SELECT converge.replicate_schema('public', future => true)}))[2],
	qr/table "mail" stays local/,
	'one that is local stays so');

like(
	$one->sql(q{SELECT detail FROM converge.obstacles('{mail}')}),
	qr/deferrable or generated.*shows in SELECT/,
	'obstacles() says why it would get a column');

$one->sql(q{INSERT INTO mail VALUES ('Cy')});
$two->sql(q{INSERT INTO mail VALUES ('Di'), ('Ed')});
$one->sql(q{SELECT converge.replicate('mail')});
$g->converged_ok('replicate() takes it with the rows of each node', 'mail');
is( $two->sql(
		q{SELECT string_agg(address, ' ' ORDER BY address),
		(SELECT count(*) FROM converge.quarantined_rows) FROM mail}),
	'Bob Cy Di Ed|2',
	'and a key that both had is quarantined once');

# nothing would catch the duplicates in a table without any key
$g->migrate('CREATE TABLE loose (v int)');
$_->sql(q{SET converge.replicate_ddl = off; SELECT converge.unreplicate('loose')}) for $g->nodes;
$two->sql('INSERT INTO loose VALUES (1)');
$one->fails_ok(
	q{SELECT converge.replicate('loose')},
	'55000',
	qr/not empty on node "b"/,
	'a table without a key is refused if a peer has rows');
$two->sql('DELETE FROM loose');
$one->sql(q{SELECT converge.replicate('loose'); INSERT INTO loose VALUES (2)});
ok($two->happens('SELECT v FROM loose', '2'), 'until those are deleted');

$g->migrate('CREATE TYPE pair AS (a int, b int)');
my (undef, undef, $error) = $one->try('CREATE TABLE typed OF pair');
my ($call) = $error =~ /ERROR: .*cannot replicate typed table.*first call (.*\))\./s;
ok($call, 'a typed table is refused');
$one->runs_ok("SELECT $call; CREATE TABLE typed OF pair", 'until the hint is followed');
ok($two->happens(q{SELECT count(*) FROM pg_class WHERE relname = 'typed'}, '1'),
	'then all nodes have it');

done_testing();
