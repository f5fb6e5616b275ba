# converge.compare(): what differs between two nodes is found while both write, and nothing else is.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	exclude => [qw(other copy copy_states)],
	conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b, $c) = $g->nodes;
$g->all(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, v text, n converge.pncounter NOT NULL DEFAULT 0);
CREATE TABLE keyless (v text);
CREATE TABLE parted (id int, region text, PRIMARY KEY (id, region)) PARTITION BY LIST (region);
CREATE TABLE parted_eu PARTITION OF parted FOR VALUES IN ('eu');
CREATE TABLE parted_us PARTITION OF parted FOR VALUES IN ('us');
CREATE TABLE u (id int PRIMARY KEY, name varchar(20) UNIQUE);
CREATE TABLE other (id int PRIMARY KEY);
SELECT converge.replicate('t'), converge.replicate('keyless'), converge.replicate('parted'),
	converge.replicate('u');
SQL
$a->sql("INSERT INTO t SELECT i, 'v' || i FROM generate_series(1, 5000) i");
$a->sql(
	"INSERT INTO parted SELECT i, CASE i % 2 WHEN 0 THEN 'eu' ELSE 'us' END
	FROM generate_series(1, 100) i"
);
$a->sql("INSERT INTO keyless VALUES ('x'), ('x'), ('y')");
my @tables = qw(t keyless parted u);
$g->converged_ok('three nodes', @tables);

# Everything that is said to differ, as text.
sub differences
{
	my ($node, $peer, @of) = @_;
	return join "\n", map {
		$node->sql(
			"SELECT '$_', key, kind, here ->> 'v', there ->> 'v'
			FROM converge.compare('$_', '$peer') ORDER BY key::text COLLATE \"C\", kind"
		)
	} @of;
}

is(differences($a, 'b', @tables), "\n\n\n", 'equal tables do not differ');

# --- what is refused -------------------------------------------------------------------------
$a->fails_ok(
	"SELECT * FROM converge.compare('t', 'nobody')",
	'42704',
	qr/peer "nobody" is not in converge.peers/,
	'compare() refuses an unknown peer');
$a->fails_ok(
	"SELECT * FROM converge.compare('other', 'b')",
	'55000',
	qr/"other" is not replicated/,
	'compare() refuses a table that is not replicated');
$a->fails_ok(
	"SELECT * FROM converge.compare('parted_eu', 'b')",
	'55000',
	qr/"parted_eu" is not replicated/,
	'compare() refuses a single partition');
$a->fails_ok(
	"BEGIN; UPDATE t SET v = v WHERE id = 1; SELECT * FROM converge.compare('t', 'b')",
	'25001',
	qr/in a transaction that has modified/,
	'own changes cannot be compared yet');
$a->sql('CREATE ROLE somebody');
$a->fails_ok(
	"SET ROLE somebody; SELECT * FROM converge.compare('t', 'b')",
	'42501',
	qr/must be owner of table t|permission denied/,
	'compare() is only for the owner');

# --- damage, while all write ---------------------------------------------------------------------
$b->sql(<<'SQL');
SET converge.always_capture = off; SET session_replication_role = replica;
UPDATE t SET v = 'changed' WHERE id = 10;
DELETE FROM t WHERE id = 20;
INSERT INTO t (id, v) VALUES (9999, 'smuggled');
DELETE FROM parted WHERE id = 7;
DELETE FROM keyless WHERE v = 'y';
SQL
my $script = PostgreSQL::Test::Utils::tempdir() . '/writes.sql';
PostgreSQL::Test::Utils::append_to_file($script, <<'SQL');
\set i random(1000, 1500)
UPDATE t SET v = 'late', n = n + 1 WHERE id = :i;
DELETE FROM t WHERE id = :i + 1000;
INSERT INTO t (id, v) VALUES (:i + 1000, 'back') ON CONFLICT DO NOTHING;
SQL
my @loads = map { $_->start_load('-f', $script, '-c', 2, '-R', 100, '-T', 300) } $g->nodes;

my $rounds = ($ENV{TIER} // '') eq 'short' ? 2 : 10;
is( differences($a, 'b', qw(t parted keyless)),
	<<'TXT' =~ s/\n\z//r, "just the writes past the extension are found, $_") for 1 .. $rounds;
t|{"id": 10}|content|v10|changed
t|{"id": 20}|lost_there|v20|
t|{"id": 9999}|lost_here||smuggled
parted|{"id": 7, "region": "us"}|lost_there||
keyless||lost_there|y|
TXT
is( differences($b, 'a', 't'),
	<<'TXT' =~ s/\n\z//r, 'the other node sees the differences the other way round');
t|{"id": 10}|content|changed|v10
t|{"id": 20}|lost_here||v20
t|{"id": 9999}|lost_there|smuggled|
TXT
$_->stop_load(shift @loads) for $g->nodes;

# --- repair ---------------------------------------------------------------------------------------
$a->fails_ok(
	"SELECT converge.repair('t', 'b', 'mine')",
	'22023',
	qr/invalid value for parameter "keep": "mine"/,
	'who is to keep what must be said');
# version, schema, table, key: the row 9999, which has no state
is( $b->sql(
		q{SELECT get_byte(converge.fetch('\x01067075626c696301740511'::bytea || int4send(9999)), 1)}
	),
	0,
	'a row without a clock is none to who fetches it');
$a->sql("INSERT INTO t (id, v) VALUES (8000, 'dead')");
$b->wait_for('SELECT count(*) FROM t WHERE id = 8000', 1);
$b->keep_rows('t', 'copy');
$a->sql('DELETE FROM t WHERE id = 8000');
$b->wait_for('SELECT count(*) FROM t WHERE id = 8000', 0);
# b loses a delete, too
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM converge.tombstones WHERE relid = $$t$$::regclass'
);
$b->put_back('t', 'copy', 8000);
is($a->sql("SELECT kind FROM converge.compare('t', 'b') WHERE key = '{\"id\": 8000}'"),
	'lost_there', 'a lost delete is found');
is(join('|', map { $a->sql("SELECT converge.repair('$_', 'b')") } qw(t parted keyless)),
	'2|1|1', 'what clocks prove is repaired at once');
$b->wait_for(
	"SELECT (SELECT string_agg(id::text, ',') FROM t WHERE id IN (20, 8000)),
	(SELECT count(*) FROM parted), (SELECT count(*) FROM keyless)",
	'20|100|3');
is( differences($a, 'b', 't'),
	qq(t|{"id": 10}|content|v10|changed\nt|{"id": 9999}|lost_here||smuggled),
	'repair() leaves the rest to people, or to the other node');
is($b->sql("SELECT converge.repair('t', 'a')"),
	1, 'repair() on the other node sends what has no clock yet');
is($a->sql("SELECT converge.repair('t', 'b', 'HERE')"), 1, 'repair() with HERE keeps one version');
$b->wait_for('SELECT v FROM t WHERE id = 10', 'v10');
# its counter was never written by a node, and is shown in another way
$a->sql('DELETE FROM t WHERE id = 9999');
$g->converged_ok('after the repairs', @tables);
is(differences($a, 'b', @tables), "\n\n\n", 'nothing differs after the repairs');

# Long after a delete nobody knows of it.
$_->sql('ALTER SYSTEM SET converge.tombstone_retention = 0; SELECT pg_reload_conf()') for $g->nodes;
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM t WHERE id IN (40, 41)'
);
$a->wait_for("SELECT string_agg(kind, ',') FROM converge.compare('t', 'b')", 'gone,gone');
is($a->sql("SELECT converge.repair('t', 'b')"), 0, 'repair() does nothing where no clock decides');
is($b->sql("SELECT converge.repair('t', 'a', 'here')"),
	2, 'repair() with "here" deletes rows that only the peer has');
$g->converged_ok('both rows are deleted', @tables);
is($a->sql('SELECT count(*) FROM t WHERE id IN (40, 41)'),
	0, 'the rows that repair() has deleted are gone on a');

# --- quarantined rows are no difference, and can be read ------------------------------------------
$a->pause('b', 'c');
$b->pause('a', 'c');
$a->sql("INSERT INTO u VALUES (1, 'same')");
$b->sql("INSERT INTO u VALUES (2, 'same')");
$a->resume('b', 'c');
$b->resume('a', 'c');
$g->converged_ok('one of two rival rows is quarantined', 'u');
is(differences($a, 'b', 'u'), '', 'a quarantined row does not differ');
is( $a->sql('SELECT "table", key, "row", reason FROM converge.quarantined_rows'),
	'u|{"id": 2}|{"id": 2, "name": "same"}|unique',
	'quarantined_rows shows the quarantined row');

# --- NaN has many bit patterns, and a dump keeps none of them -------------------------------------
$g->all(
	"CREATE TABLE floats (id int PRIMARY KEY, r real, d float8);
	SELECT converge.replicate('floats')"
);
$a->sql("INSERT INTO floats VALUES (1, -'NaN'::real, -'NaN'::float8)");
$g->converged_ok('NaN with a sign', 'floats');
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	UPDATE floats SET r = r::text::real, d = d::text::float8'
);
is(differences($a, 'b', 'floats'), '', 'NaN with a sign equals the NaN that is read from its text');

# --- another definition ---------------------------------------------------------------------------
$b->sql('ALTER TABLE u ADD COLUMN more int');
$a->fails_ok(
	"SELECT * FROM converge.compare('u', 'b')",
	'55000',
	qr/has different columns on peer "b"/,
	'tables must have the same columns');

done_testing();
