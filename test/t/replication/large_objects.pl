# A replicated row cannot get the number of a large object, which only one node has.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my $one = $g->node('a')->as_owner;
$g->migrate(<<'SQL');
CREATE DOMAIN blob AS oid;
CREATE TABLE letter (id int PRIMARY KEY, note text, body oid, scan blob, pages blob[])
  PARTITION BY RANGE (id);
CREATE TABLE early PARTITION OF letter FOR VALUES FROM (0) TO (100);
CREATE TABLE late PARTITION OF letter DEFAULT;
CREATE TABLE plain (id int PRIMARY KEY, body oid);
CREATE TABLE history (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), body oid);
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN INSERT INTO history (body) VALUES (OLD.body); RETURN coalesce(NEW, OLD); END';
CREATE TRIGGER keep AFTER UPDATE ON letter FOR EACH ROW EXECUTE FUNCTION keep();
CREATE TRIGGER keep BEFORE UPDATE OR DELETE ON plain FOR EACH ROW EXECUTE FUNCTION keep();
SQL
$g->replicate(qw(letter plain history));
my $object = $one->sql(q{SELECT lo_from_bytea(0, 'Dear Ann')});

$one->runs_ok(q{INSERT INTO letter VALUES (1, '', 'pg_class'::regclass, NULL, '{7,NULL}')},
	'other OIDs can be stored');
$one->fails_ok($_, '0A000', qr/cannot store a large object.*bytea/s, "is refused: $_")
  for q{INSERT INTO plain VALUES (1, lo_from_bytea(0, 'Dear Bob'))},
  "INSERT INTO letter (id, body) VALUES (2, $object)", "UPDATE letter SET scan = $object",
  "UPDATE letter SET pages = pages || ${object}::blob", "COPY plain FROM STDIN;\n1\t$object\n\\.\n";

$one->fails_ok(
	"BEGIN; INSERT INTO plain VALUES (1, 50001); $_; COMMIT",
	'0A000',
	qr/cannot store a large object/,
	"is refused at the commit: $_"
) for 'SELECT lo_create(50001)', 'SELECT lo_create(50001); UPDATE plain SET id = 2';
$one->runs_ok("BEGIN; SAVEPOINT s; INSERT INTO plain VALUES (1, $object); ROLLBACK TO s; COMMIT",
	'a row that is rolled back does not count');

$one->runs_ok(
	qq{SELECT set_config('search_path', '', false); SET check_function_bodies = off;
	INSERT INTO public.letter VALUES (2, '', $object, $object, '{$object}');
	INSERT INTO public.plain VALUES (1, $object)}, 'a restore may write the number');
$one->runs_ok($_, "leaves the number alone: $_")
  for q{UPDATE letter SET note = 'read', body = body}, 'UPDATE plain SET id = 2',
  'UPDATE letter SET id = 200 WHERE id = 2', 'UPDATE letter SET pages = pages || 7::blob',
  "BEGIN; DELETE FROM plain; INSERT INTO plain VALUES (3, $object); COMMIT";
is($one->sql("SELECT count(*) FROM history WHERE body = $object"),
	'4', 'triggers have copied it meanwhile');
$one->fails_ok(
	"INSERT INTO plain VALUES (4, $object)",
	'0A000',
	qr/large object/,
	'the next transaction is refused again');
$g->converged_ok('the rows that were written are on both nodes', qw(letter plain history));
my $named =
  q{SELECT string_agg(subject || substring(finding FROM ' ".*"'), ', ' ORDER BY subject, finding)
	FROM converge.diagnostics WHERE code = 'large_objects_local' AND subject !~ 'history'};
is( $one->sql($named) =~ s/public\.//gr,
	'table letter "body", table letter "pages", table letter "scan", table plain "body"',
	'check() names the columns that refer to one');

SKIP:
{
	skip 'does not apply: make_local() needs replicated DDL', 1 if Converge::by_hand();
	$one->sql(q{SELECT converge.make_local('plain')});
	$one->runs_ok("INSERT INTO plain VALUES (4, $object)", 'the hint helps');
}

done_testing();
