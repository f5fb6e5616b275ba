# An index of an extension's access method may need the rows that it is built with.  So a join
# builds it after the rows, also for a table that cannot be loaded in bulk.
use strict;
use warnings;
use Converge;
use Group;
use Test::More;

my $g = Group->new;
my ($a, $b) = map { $g->database($_) } qw(a b);

# A trigger that fires for replicated rows makes them come one by one.
$a->sql(<<'SQL');
CREATE EXTENSION bloom;
CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TABLE t (id int PRIMARY KEY, v int);
CREATE TRIGGER pass BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION pass();
ALTER TABLE t ENABLE ALWAYS TRIGGER pass;
CREATE INDEX other ON t USING bloom (v);
INSERT INTO t SELECT i, i FROM generate_series(1, 100) i;
SQL
$g->create('a');
$g->join('b', 'a');

my $rebuilt = q{SELECT relfilenode <> oid FROM pg_class WHERE relname = };
is($b->sql("$rebuilt 't_pkey'"), 'f', 'the rows of the table have come one by one');
is($b->sql("$rebuilt 'other'"), 't', "the index of an extension's method is built again");
is($b->sql('SET enable_seqscan = off; SELECT id FROM t WHERE v = 7'),
	'7', 'the rebuilt index finds rows');

done_testing();
