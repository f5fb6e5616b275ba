# A column is dropped and added again under its name, on one node after the other: what
# was written to the old one does not come back.
# The nodes have the SQL objects of 0.2.0, and so cannot number their columns (src/past/readded.c).
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(version => '0.2.0', names => [qw(a b)]);
my ($a, $b) = $g->nodes;
my @tables = qw(t u);

$g->all("CREATE TABLE t (id int PRIMARY KEY, c text, v int); CREATE TABLE u (id int, c text DEFAULT 'x', v int, PRIMARY KEY (id)) PARTITION BY HASH (id)");
$g->all('CREATE TABLE u0 PARTITION OF u FOR VALUES WITH (MODULUS 2, REMAINDER 0); CREATE TABLE u1 PARTITION OF u FOR VALUES WITH (MODULUS 2, REMAINDER 1)');
$g->replicate(@tables);
$a->sql("INSERT INTO $_ SELECT i, 'first', 1 FROM generate_series(1, 6) i") for @tables;
$g->converged_ok('before the migration', @tables);
ok($_->wait_for(q{SELECT converge.all_run('0.2.0')}), 'all can be told, says ' . $_->name) for $a, $b;

my $migration = q{ALTER TABLE t DROP c; ALTER TABLE t ADD c text DEFAULT 'new'; ALTER TABLE u DROP c, ADD c text};
$a->sql($migration);
$b->sql("UPDATE $_ SET c = 'old' WHERE id < 5; INSERT INTO $_ (id, c) VALUES (7, 'old')") for @tables;
ok($a->wait_for('SELECT count(*) FROM u WHERE id = 7', '1'), 'the node that was migrated first takes what the other writes');
$a->sql("UPDATE $_ SET c = 'a' WHERE id = 2; INSERT INTO $_ (id, c) VALUES (8, 'a')") for @tables;
ok($b->wait_for('SELECT last_error FROM converge.stat_peers', qr/column "c" of table "t" was dropped and added again at the origin/),
	'values of the new column wait for it');
$b->sql($migration);
$b->sql("UPDATE $_ SET c = 'b' WHERE id = 3") for @tables;
$g->converged_ok('after the migration', @tables);
for my $n ($a, $b)
{
	is($n->sql("SELECT string_agg(id || coalesce(c, '-'), ' ' ORDER BY id) FROM t"), '1new 2a 3b 4new 5new 6new 7new 8a', 'the new column has only what was written to it, on ' . $n->name);
	is($n->sql("SELECT string_agg(id || coalesce(c, '-'), ' ' ORDER BY id) FROM u"), '1- 2a 3b 4- 5- 6- 7- 8a', '... in one statement and partitions, too');
}

# --- a column that takes the name of a renamed one is not an old one again -------------------
$g->all('ALTER TABLE t RENAME v TO w; ALTER TABLE t ADD v int');
is($a->sql("SELECT count(*) FROM converge.commands WHERE command LIKE '%another column: v %'"), '0', 'a renamed column lives on');

done_testing();
