# A branch sells while the office's DETACH CONCURRENTLY is interrupted, and while it attaches a
# table with a key to one without.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new;
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
my $low = 'FOR VALUES FROM (0) TO (100)';
$office->as_owner->sql(
	qq{CREATE TABLE sale (id int, shop int, v text, PRIMARY KEY (id, shop)) PARTITION BY RANGE (id);
	CREATE TABLE sale_1 PARTITION OF sale $low;
	CREATE TABLE visit (id int NOT NULL, v text) PARTITION BY RANGE (id);
	CREATE TABLE visit_1 (id int PRIMARY KEY, v text);
	SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop');
	SELECT converge.set_branch_access(t, read => 'all', write => 'all', deletes => true)
		FROM unnest('{visit, visit_1}'::regclass[]) t;
	INSERT INTO sale VALUES (1, 7), (2, 7), (3, 8); INSERT INTO visit_1 VALUES (1), (2), (3)});
$chain->sync;

sub rows_ok
{
	my ($node, $table, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $rows = "SELECT string_agg(concat(id, v), ' ' ORDER BY id),
		(SELECT count(*) FROM converge.quarantined_rows) FROM $table";
	return ok($node->happens($rows, "$want|0"), "$what: " . $node->name) || diag $node->sql($rows);
}

my $detach = 'ALTER TABLE sale DETACH PARTITION sale_1';
my $reader = $office->server->background_psql($office->dbname);
$reader->query_safe('BEGIN; SELECT count(*) FROM sale');
$office->as_owner->try("SET lock_timeout = '1s';\n$detach CONCURRENTLY")
  until $office->sql('SELECT count(*) FROM pg_inherits WHERE inhdetachpending');
$reader->quit;
$leeds->sql('INSERT INTO sale VALUES (4, 7); DELETE FROM sale WHERE id = 2');
$office->as_owner->sql(q{UPDATE sale_1 SET v = 'office' WHERE id IN (1, 3)});
$chain->sync;
$office->as_owner->sql("$detach FINALIZE");
$leeds->wait_for(q{SELECT NOT relispartition FROM pg_class WHERE relname = 'sale_1'});
$leeds->sql(q{UPDATE sale_1 SET v = 'leeds' WHERE id = 4});
rows_ok($office, 'sale_1', '1office 3office 4leeds', 'the detached table has all writes');
rows_ok($leeds, 'sale_1', '1office 4leeds', 'and the branch only its own rows');

$leeds->sql('INSERT INTO visit_1 VALUES (4)');
$office->as_owner->sql("ALTER TABLE visit ATTACH PARTITION visit_1 $low");
$chain->sync;
$leeds->sql(q{UPDATE visit SET v = 'leeds' WHERE id = 1; DELETE FROM visit WHERE id = 2});
$office->as_owner->sql(q{UPDATE visit SET v = 'office' WHERE id = 4});
rows_ok($_, 'visit', '1leeds 3 4office', 'each attached row is there once') for $office, $leeds;

done_testing();
