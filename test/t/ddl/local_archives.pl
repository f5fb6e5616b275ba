# A detached partition becomes local, so that it can be changed like any ordinary table.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = map { $_->as_owner } $g->nodes;

$g->migrate(
	'CREATE TABLE log (n int) PARTITION BY LIST (n); CREATE TABLE old_log PARTITION OF log DEFAULT;
	INSERT INTO log VALUES (1)');
$a->sql('ALTER TABLE log DETACH PARTITION old_log');
my $drop = 'ALTER TABLE old_log DROP _converge';
my (undef, undef, $error) = $a->try($drop);
my ($function) = $error =~ /HINT: .* use (converge\.\w+)\(\)/;
$a->runs_ok("SELECT $function('old_log'); $drop", 'the hint lets the state column be dropped');
$g->sync;
is($b->sql('TABLE old_log'), '1', 'on all nodes');

# Returns the commands that detach the partition of a new table, and drop its key.
sub archive
{
	my ($table) = @_;
	$g->migrate(
		"CREATE TABLE $table (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
		CREATE TABLE ${table}_1 PARTITION OF $table DEFAULT;
		INSERT INTO $table SELECT generate_series(1, 2), 'old'");
	$g->sync;
	return "ALTER TABLE $table DETACH PARTITION ${table}_1;
		ALTER TABLE ${table}_1 DROP CONSTRAINT ${table}_1_pkey";
}

my $leave = archive('rekeyed');
(undef, undef, my $notice) =
  $a->try("BEGIN; $leave; ALTER TABLE rekeyed_1 ADD PRIMARY KEY (id, v); COMMIT");
like($notice, qr/"rekeyed_1" is no longer replicated/, 'a partition that loses its key says so');
$a->sql('DELETE FROM rekeyed_1');
$g->sync;
is( $b->sql(
		q{SELECT count(*), (SELECT pg_get_constraintdef(oid) FROM pg_constraint
			WHERE conname = 'rekeyed_1_pkey') FROM rekeyed_1}),
	'2|PRIMARY KEY (id, v)',
	'it gets another key in the same migration, and is local');

$leave = archive('back');
$g->pause;
$b->sql(q{UPDATE back SET v = 'late' WHERE id = 1; INSERT INTO back VALUES (3, 'late')});
$a->write_after($b);
$a->sql("BEGIN; $leave; ALTER TABLE back ATTACH PARTITION back_1 DEFAULT; COMMIT");
$g->resume;
$g->converged_ok('it can be attached again', 'back');
is( $b->sql(q{SELECT string_agg(id || v, ' ' ORDER BY id) FROM back}),
	'1old 2old 3late',
	'its rows count as new, like those of any local table');
like($a->sql('SELECT lost FROM converge.losses'), qr/late/, 'an update that they beat is a loss');

done_testing();
