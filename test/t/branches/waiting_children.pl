# Children that an office has loaded before their parent get its label when an office writes that
# parent.  A parent from a branch labels none, and neither does one that only replaces itself.
use strict;
use warnings;
use Chains;
use Test::More;

my $chain = Chains->new('waiting');
$chain->do_found(qw(office depot));
$chain->migrate('office', $_) for q{
	CREATE TABLE bill (id int PRIMARY KEY, shop int NOT NULL) PARTITION BY RANGE (id);
	CREATE TABLE bills PARTITION OF bill DEFAULT;
	CREATE TABLE part (id int PRIMARY KEY, bill int NOT NULL REFERENCES bill DEFERRABLE,
		to_shop int);
	CREATE TABLE scan (part int REFERENCES part)}, q{
	SELECT converge.set_branch_access('bill', 'own', 'own', 'shop');
	SELECT converge.set_branch_access('part', 'own', 'own', through => 'bill',
		also_read_by => 'to_shop');
	SELECT converge.set_branch_access('scan', 'own', 'own', through => 'part')};
$chain->do_open(leeds => 7, york => 8);
my ($office, $depot, $leeds) = map { $chain->node($_) } qw(office depot leeds);
my $load = 'SET session_replication_role = replica;';

sub labels_are
{
	my ($bill, $expected, $name) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$chain->do_sync;
	return is(
		$office->sql("SELECT string_agg(_branch, ' ' ORDER BY id) FROM part WHERE bill = $bill"),
		$expected, $name);
}

$office->sql("$load $_")
  for 'INSERT INTO scan VALUES (1)',
  'INSERT INTO part SELECT i, i FROM generate_series(1, 9) i; INSERT INTO part VALUES (11, 1, 8)';
labels_are(1, '{} {NULL,8}', 'children without a parent stay with the offices');

$office->sql("$load INSERT INTO bill VALUES (1, 7)");
labels_are(1, '{7} {7,8}', 'a loaded parent labels them');
is($leeds->sql('SELECT count(*) FROM part; SELECT count(*) FROM scan'),
	"2\n1", 'the shop gets them, and their children');

$office->as_owner->sql("COPY bill FROM STDIN;\n2\t8\n\\.\n");
labels_are(2, '{8}', 'so does a parent from an ordinary session');
$office->as_owner->sql($_)
  for 'INSERT INTO bill VALUES (30, 7)', 'UPDATE bill SET id = 3 WHERE id = 30';
labels_are(3, '{7}', 'and one that gets their key by an update');
$depot->sql("$load INSERT INTO bill VALUES (4, 7)");
labels_are(4, '{7}', 'and one that another office loads');
$office->as_owner->sql('BEGIN; SAVEPOINT s; INSERT INTO bill VALUES (5, 7); ROLLBACK TO s; COMMIT');
labels_are(5, '{}', 'a parent that is rolled back labels none');

$leeds->as_owner->sql('INSERT INTO bill VALUES (6, 7)');
labels_are(6, '{}', 'a parent from a branch labels none');
$office->as_owner->sql('UPDATE bill SET shop = 8 WHERE id = 6');
labels_are(6, '{8}', 'until an office moves it');

# --- children that were taken from the branches ---------------------------------------------------
$office->as_owner->sql($_)
  for q{UPDATE part SET _branch = '{}' WHERE bill = 2},
  q{BEGIN; SET CONSTRAINTS ALL DEFERRED; DELETE FROM bill WHERE id = 2;
	INSERT INTO bill VALUES (2, 8), (7, 8); COMMIT},
  q{BEGIN; INSERT INTO bill VALUES (20, 7); INSERT INTO part VALUES (20, 20);
	UPDATE part SET _branch = '{}' WHERE id = 20; COMMIT};
labels_are(2, '{}', 'a parent that is deleted and inserted again gives none back');
labels_are(7, '{8}', 'while a new one beside it labels its own');
labels_are(20, '{}', "a transaction's own choice of {} stands");
$office->sql("$load DELETE FROM bill WHERE id = 2");
$office->sql(
	"$load SELECT set_config('search_path', '', false); SET check_function_bodies = off;
	INSERT INTO public.bill VALUES (2, 8)");
labels_are(2, '{}', 'a parent from a dump gives none back');

# --- the record of waiting children ---------------------------------------------------------------
my $recorded = q{SELECT string_agg(relid::regclass::text, ' ') FROM converge.waiting_children};
my $searched = q{UPDATE converge.orphan_searches SET doubted_at = now()};
$_->sql("$searched; UPDATE bill SET shop = shop WHERE id = 1") for $office, $depot;
ok($_->happens($recorded, 'part'), 'a search leaves one record at ' . $_->name) for $office, $depot;
$depot->as_owner->sql('INSERT INTO bill VALUES (5, 7), (8, 7), (9, 7)');
labels_are(9, '{7}', 'by which an ordinary session of another office finds them');
ok($office->happens("$searched; UPDATE bill SET shop = shop WHERE id = 1; $recorded", ''),
	'the record goes when no child waits');

done_testing();
