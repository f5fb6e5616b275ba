# A database from a dump is written to before its tables are replicated again: the rows
# that were written are other ones than the dump's states say, all others keep theirs.
# Wherever the states are.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => ['a'], ddl => 0, exclude => 'all');
my $a = $g->node('a');
my %place = (
	e => 'outside',
	o => 'outside',
	c => 'column',
	p => 'outside',
	late => 'outside',
	untouched => 'outside');
$a->sql(<<'SQL');
CREATE TABLE o (id text PRIMARY KEY, v text);
CREATE TABLE c (id text PRIMARY KEY, v text);
CREATE TABLE p (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (10) TO (20);
CREATE TABLE late (id int PRIMARY KEY, v text);
CREATE TABLE emptied (id int PRIMARY KEY, v text);
CREATE TABLE named (id int NOT NULL UNIQUE, v text);
CREATE TABLE unnamed (id int NOT NULL UNIQUE, v text);
CREATE TABLE untouched (id int PRIMARY KEY, v text);
CREATE TYPE label AS ENUM ('1', '2', '3', '4', '5', '6', '7', '8', '9', '10', '11', '12', 'new');
CREATE TABLE e (id label PRIMARY KEY, v text);
INSERT INTO e SELECT i::text::label, 'a' FROM generate_series(1, 12) i;
SQL
my $rows = "SELECT i, 'a' FROM generate_series(1, 12) i";
$a->sql("INSERT INTO $_ $rows") for qw(o c p emptied named unnamed untouched);
$a->sql("SELECT converge.replicate('$_', state => '$place{$_}')") for sort keys %place;
$a->sql(
	"SELECT converge.replicate('emptied', state => 'outside'),
	converge.replicate('named', key => 'named_id_key', state => 'outside')"
);
$a->sql("SELECT converge.replicate('unnamed', key => 'unnamed_id_key', state => 'outside')");
$a->sql("INSERT INTO late $rows");
# half of them have an entry of their own, the others that of the table
$a->sql("UPDATE $_ SET v = 'a2' WHERE id::text::int % 2 = 0")
  for qw(e o c p emptied named unnamed untouched);

my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump.sql';
command_ok([ 'pg_dump', '-f', $dump, '-d', $a->connstr ], 'pg_dump dumps the node');
my $server = Converge::new_server('copy');
$server->start;
Converge::create_roles($server);
$server->safe_psql('postgres',
	"CREATE TYPE other AS ENUM ('so', 'labels', 'have', 'other', 'numbers')");
my ($rc, $out, $err) =
  $server->psql('postgres', undef, extra_params => [ '-f', $dump ], on_error_stop => 0);
unlike($err, qr/ERROR/, 'the dump loads without an error');
my $copy = Converge::Node->new('copy', $server, 'postgres');

# Before its own trigger hears of a row, another one has deleted it, and written it again.
$copy->sql(<<'SQL');
CREATE FUNCTION follow() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
	EXECUTE format('DELETE FROM %I WHERE id = $1', TG_TABLE_NAME) USING '8';
	EXECUTE format('INSERT INTO %I VALUES ($1, $2)', TG_TABLE_NAME) USING '8', 'again';
	RETURN NULL;
END $$;
SQL
for my $table (qw(o c))
{
	$copy->sql(<<"SQL");
UPDATE $table SET v = 'since' WHERE id IN ('1', '2');
DELETE FROM $table WHERE id IN ('3', '4', '5', '6');
INSERT INTO $table VALUES ('5', 'since'), ('6', 'since'), ('new', 'since');
UPDATE $table SET id = 'moved' WHERE id = '10';
INSERT INTO $table VALUES ('11', 'is there'), ('12', 'is there') ON CONFLICT DO NOTHING;
BEGIN; UPDATE $table SET v = 'no'; ROLLBACK;
CREATE TRIGGER a_follow AFTER UPDATE ON $table FOR EACH ROW WHEN (NEW.id = '7')
	EXECUTE FUNCTION follow();
UPDATE $table SET v = 'since' WHERE id IN ('7', '8');
DROP TRIGGER a_follow ON $table;
SQL
}
$copy->sql(
	"UPDATE p SET v = 'since' WHERE id = 1; UPDATE p SET id = 15 WHERE id = 2;
	INSERT INTO late VALUES (13, 'since')"
);
$copy->sql(
	"SET converge.always_capture = off; SET session_replication_role = replica;
	INSERT INTO late VALUES (14, 'without triggers')"
);
$copy->sql(
	"UPDATE e SET v = 'since' WHERE id = '2'; DELETE FROM e WHERE id IN ('3', '4', '6');
	INSERT INTO e VALUES ('4', 'since'), ('new', 'since')"
);
$copy->sql("TRUNCATE emptied; INSERT INTO emptied VALUES (1, 'since')");
# as in a dump of 0.2.0, whose trigger does not say what the key is
$copy->sql(
	'CREATE OR REPLACE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON unnamed
	FOR EACH ROW EXECUTE FUNCTION converge.capture()'
);
$copy->sql("UPDATE $_ SET v = 'since' WHERE id = 1") for qw(named unnamed);

# --- a node that has these rows is asked before -----------------------------------------------
$copy->set('converge.node_name', 'copy');
$copy->wait_ready;
my $asks = "SET converge.peers = 'a=${\ $g->conninfo('copy', 'a') }'; SELECT converge.replicate";
$copy->fails_ok(
	"$asks('$_')", '55000',
	qr/"$_" has different rows than on peer "a"/,
	"rows of $_ that were written since are new to the group") for qw(o c p);
$copy->sql("$asks('untouched')");

# --- and if it is another group -----------------------------------------------------------------
my $since = "SELECT string_agg(id::text, ' ' ORDER BY id::text) FROM %s
	WHERE converge.writer(converge.state(%1\$s)) = 'copy'";
my $states = "SELECT string_agg(id || converge.state(%s)::text, ' ' ORDER BY id::text) FROM %1\$s
	WHERE id::text IN (%s)";
my %written = (
	e => '2 4 new',
	o => '1 2 5 6 7 8 moved new',
	c => '1 2 5 6 7 8 moved new',
	p => '1 15',
	late => '13 14',
	emptied => '1',
	named => '1',
	unnamed => '1 10 11 12 2 3 4 5 6 7 8 9');
my %kept = (
	e => q('1', '5', '7', '8', '9', '10', '11', '12'),
	o => q('9', '11', '12'),
	c => q('9', '11', '12'),
	p => q('3', '4', '5', '6', '7', '8', '9', '10', '11', '12'),
	late => q('1', '2', '12'),
	untouched => q('1', '2'));
for my $table (sort keys %written)
{
	$copy->sql(
		$table =~ /named/
		? "SELECT converge.replicate('$table', key => '${table}_id_key')"
		: "SELECT converge.replicate('$table')");
	is($copy->sql(sprintf $since, $table),
		$written{$table}, "$table: rows that were written since are new");
}
for my $table (sort keys %kept)
{
	my $sql = sprintf $states, $table, $kept{$table};
	is($copy->sql($sql), $a->sql($sql), "$table: unchanged rows have the states of the dump");
}
is($copy->sql("SELECT count(*) FROM converge.states WHERE state IS NULL AND key <> ''"),
	'0', 'no restored row is without a state');
is($copy->sql("SELECT count(*) FROM converge.states WHERE relid = 'e'::regclass AND key <> ''"),
	'6', 'no state is left of a row that was deleted');
$copy->sql(
	"UPDATE o SET v = 'on'; DELETE FROM o WHERE id = '9';
	INSERT INTO o VALUES ('3', 'on'), ('9', 'on')"
);
is( $copy->sql(sprintf $since, 'o'),
	'1 11 12 2 3 5 6 7 8 9 moved new',
	'later writes to the restored table count as new');

done_testing();
