# A command asks only about its own objects: it reads about as many rows of the catalogs, and of our
# tables, beside many other tables as beside few.  converge.replicated, in which DROP TABLE looks
# for the keys that it drops, is not counted.
use strict;
use warnings;
use Converge;
use Test::More;

my $group = Converge->new_group(nodes => [qw(a b)]);
my $node = $group->node('a');
my @commands = (
	'CREATE TABLE @ (id serial PRIMARY KEY, v int)',
	'CREATE TABLE @_plain (id int PRIMARY KEY, at timestamptz DEFAULT now())',
	'CREATE TABLE @_keyless (v int)',
	'INSERT INTO @ (v) VALUES (1); ALTER TABLE @ ADD w int',
	'CREATE INDEX ON @ (v)',
	'CREATE SEQUENCE @_free',
	q{CREATE TYPE @_mood AS ENUM ('ok')},
	q{ALTER TYPE @_mood RENAME VALUE 'ok' TO 'fine'},
	'CREATE TRIGGER touch BEFORE INSERT ON @ FOR EACH ROW EXECUTE FUNCTION touch()',
	'ALTER TABLE @ RENAME w TO x',
	'DROP TABLE @');

# The rows that each command reads, in a session that has run such commands before.  Counting reads
# catalogs too, which the first interval shows.
sub rows_read
{
	my $count = 'SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0))'
	  . q{ FROM pg_stat_xact_all_tables WHERE relid <> 'converge.replicated'::regclass;};
	$node->sql('ANALYZE');
	my $script = join '', map({ s/@/warm/gr . ';' } @commands),
	  $count x 3, map { s/@/probe/gr . ";$count" } @commands;
	my (undef, @counts) = split /\n/, $node->as_owner->sql("BEGIN; $script ROLLBACK");
	my ($counting, @rows) = map { $counts[ $_ + 1 ] - $counts[$_] } 0 .. @commands;
	return map { $_ - $counting } @rows;
}

$group->migrate(<<'SQL');
CREATE TABLE first (id int PRIMARY KEY);
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'
SQL
my @few = rows_read();
my $columns = join '', map { ", c$_ int" } 1 .. 20;
$group->migrate(join '', map { "CREATE TABLE other$_ (id serial PRIMARY KEY $columns);" } 1 .. 100);
my @many = rows_read();
cmp_ok($many[$_] - $few[$_], '<=', 100, "100 other tables add few rows read by $commands[$_]")
  for 0 .. $#commands;

done_testing();
