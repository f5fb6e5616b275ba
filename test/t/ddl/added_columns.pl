# A column is added on two nodes, and the third inserts rows without it: over deleted rows, over
# live ones, and over tombstones that were written to since.  All end with the value that the third
# one gives these rows.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], ddl => 0, exclude => [qw(t_whole_rows)]);
my ($a, $b, $c) = $g->nodes;
my %kind = (
	plain => [ 'ADD a int', '' ],
	default => [ 'ADD a int DEFAULT 3', 3 ],
	default_later => [ 'ADD a int; ALTER TABLE T ALTER a SET DEFAULT 7', '' ],
	name_reused => [ 'RENAME v TO z; ALTER TABLE T ADD v int; ALTER TABLE T ADD a int', '' ],
	retyped => [ 'ADD a int; ALTER TABLE T ALTER a TYPE bigint', '' ],
	retyped_value => [ 'ADD a int DEFAULT 3; ALTER TABLE T ALTER a TYPE bigint', 3 ],
	retyped_using => [ 'ADD a int; ALTER TABLE T ALTER a TYPE bigint USING coalesce(a, 9)', 9 ],
	domain => [ 'ADD a positive', 4 ],
	whole_rows => [ 'ADD a int', '' ]);
my @tables = map { "t_$_" } sort keys %kind;

sub each_table
{
	my ($node, $sql) = @_;
	return $node->sql(join ';', map { $sql =~ s/\bT\b/$_/gr } @tables);
}

sub migrate
{
	my ($node) = @_;
	return $node->sql(join ';',
		map { "ALTER TABLE T $kind{$_}[0]" =~ s/\bT\b/t_$_/gr } sort keys %kind);
}

# entries come in order, and the last table is written last
sub arrived
{
	my ($node, $sql, $want) = @_;
	return ok($node->wait_for("SELECT count(*) FROM $sql", $want),
		$node->name . " has $want: $sql");
}

$g->all('CREATE DOMAIN positive AS int DEFAULT 4 CHECK (VALUE > 0)');
$g->all("CREATE TABLE $_ (id int PRIMARY KEY, v text DEFAULT 'v', n int)") for @tables;
$g->replicate($_) for grep { $_ ne 't_whole_rows' } @tables;
$_->sql("SELECT converge.replicate('t_whole_rows', granularity => 'row')") for $g->nodes;
each_table($b, 'INSERT INTO T (id) SELECT generate_series(1, 6) UNION SELECT 9');
$g->converged_ok('at the beginning', @tables);

$a->pause(qw(b c));
$b->pause(qw(a c));
$c->pause('a');
migrate($a);
each_table(
	$a,
	'UPDATE T SET n = 1 WHERE id IN (2, 5); UPDATE T SET a = 5 WHERE id IN (3, 4, 9);
	INSERT INTO T (id, a) VALUES (7, 5)'
);
$b->write_after($a);
each_table($b, 'DELETE FROM T WHERE id IN (1, 2, 3, 5)');
arrived($c, 't_whole_rows', 3);

# a's updates come to tombstones that have no such column
migrate($c);
$c->resume('a');
arrived($c, 't_whole_rows WHERE id = 7', 1);
each_table($c, 'DELETE FROM T WHERE id = 6');
$b->write_after($c);
each_table(
	$b,
	'INSERT INTO T (id) VALUES (1), (2), (3), (7), (8); DELETE FROM T WHERE id = 4;
	INSERT INTO T (id) VALUES (4); UPDATE T SET n = 2 WHERE id IN (6, 9)'
);
arrived($c, 't_whole_rows WHERE id = 8', 1);

migrate($b);
$_->[0]->resume(@{$_}[ 1, 2 ]) for [ $a, qw(b c) ], [ $b, qw(a c) ];
$_->sql('SELECT converge.wait_for_sync()') for $g->nodes;
for my $k (sort keys %kind)
{
	# the later update of row 9 overwrites the new column only where rows move as a whole
	my $want =
	  join(' ', map { "$_:$kind{$k}[1]" } 1 .. 4, 6 .. 8) . ($k eq 'whole_rows' ? ' 9:' : ' 9:5');
	is($_->sql("SELECT string_agg(concat(id, ':', a), ' ' ORDER BY id) FROM t_$k"),
		$want, "$k has the expected rows on " . $_->name)
	  for $g->nodes;
}

done_testing();
