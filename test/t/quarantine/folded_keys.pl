# Late changes of keys that a conversion has made equal leave all nodes equal, and lose no row in
# silence.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], conf => "converge.tombstone_retention = '1d'\n");
my ($one, $two) = map { $_->as_owner } $g->nodes;

my $keep = q{INSERT INTO T VALUES ('ann', 1, 1)};
my $add = q{INSERT INTO T VALUES ('Ann', 2, 2)};
my $both = "$keep; $add";
my $one_birth = "$both; SELECT converge.unreplicate('T'); SELECT converge.replicate('T')";
my $delete = q{DELETE FROM T WHERE id = 'Ann'};
my $other = q{DELETE FROM T WHERE id = 'ann'};
my $update = q{UPDATE T SET v = 3 WHERE id = 'Ann'};
my $lower = 'ALTER TABLE T ALTER id TYPE text USING lower(id)';
my $clean = "$delete; $lower";

# A case has the first rows; what the nodes b, a and again b then run while they are apart; and the
# values that must remain, if that does not depend on the policy.
my %cases = (
	deleted => [ $both, '', $clean, $delete, '1|1' ],
	one_birth => [ $one_birth, '', $clean, $delete, '1|1' ],
	again => [ "$both; $other; $keep", '', $clean, $delete, '1|1' ],
	used_since => [ $both, '', "$clean; UPDATE T SET v = 4", $delete, '4|1' ],
	updated_and_deleted => [ $both, '', $clean, "$update; $delete", '1|1' ],
	brief => [ $keep, '', $lower, "$add; $delete", '1|1' ],
	brief_again => [ "$both; $delete", '', $lower, "$add; $delete", '1|1' ],
	both_late => [ '', '', $lower, "$both; $delete", '1|1' ],
	renamed => [ $keep, '', $lower, q{UPDATE T SET id = 'Ann'}, '1|1' ],
	own_row => [ $both, '', $clean, $other, '' ],
	twice => [ $both, '', $clean, $clean, '1|1' ],
	twice_brief => [ $keep, '', $lower, "$add; $delete; $lower" ],
	inserted => [ $keep, '', $lower, $add ],
	updated_before => [ $both, $update, $clean, '' ],
	updated_after => [ $both, '', $clean, $update ],
	one_birth_updated => [ $one_birth, '', $clean, $update ],
	all_updated => [ $one_birth, '', $clean, 'UPDATE T SET v = v + 5' ],
	other_kept => [ $both, '', $clean, "$other; $update" ]);
my @policies = qw(lww delete_wins update_wins);
my %tables;

for my $policy (@policies)
{
	for my $name (sort keys %cases)
	{
		my $table = "${name}_$policy";
		$tables{$table} = $cases{$name};
		$one->sql("CREATE TABLE T (id text PRIMARY KEY, v int, w int)" =~ s/\bT\b/$table/r);
		$one->sql($one_birth =~ s/\bT\b/$table/gr) if $cases{$name}[0] eq $one_birth;
		$one->sql("SELECT converge.set_table_options('$table', on_delete => '$policy')");
		$one->sql($cases{$name}[0] =~ s/\bT\b/$table/gr) if $cases{$name}[0] ne $one_birth;
	}
	$one->sql(
		"CREATE TABLE wider_$policy (id int PRIMARY KEY);
		SELECT converge.set_table_options('wider_$policy', on_delete => '$policy')");
}
$g->wait_converged;
$g->pause;
for my $step (1 .. 3)
{
	($step == 2 ? $one : $two)
	  ->sql(join ';', map { $tables{$_}[$step] =~ s/\bT\b/$_/gr } sort keys %tables);
}
for my $table (map { "wider_$_" } @policies)
{
	$one->sql("INSERT INTO $table VALUES (1); DELETE FROM $table; INSERT INTO $table VALUES (1)");
	$two->sql("INSERT INTO $table VALUES (1); DELETE FROM $table");
	$one->sql("ALTER TABLE $table ALTER id TYPE bigint");
}
$g->resume;
$g->wait_converged for 1, 2;

for my $table (sort keys %tables)
{
	my @rows = map { $_->sql("SELECT v, w FROM $table") } $g->nodes;
	my $right = $tables{$table}[4];
	is_deeply(\@rows, [ ($right // $rows[0]) x 3 ], "$table: all nodes have the row that stays");
	next if defined $right || $table =~ /other_kept/ || $rows[0] =~ /^[16]\|1/;
	my $lost = qq{SELECT 1 FROM converge.losses
		WHERE "table" = '$table'::regclass AND lost -> 'w' = '1'};
	ok(scalar(grep { $_->sql($lost) } $g->nodes), "$table: the row that has gone is a loss");
}
$g->converged_ok('after late changes of converted keys', sort keys %tables);
$g->converged_ok('a wider key skips no late delete', map { "wider_$_" } @policies);

$_->set('converge.tombstone_retention' => '0', 'converge.conflict_retention' => '1s') for $g->nodes;
ok($g->node('a')->happens('SELECT count(*) FROM converge.folded_keys', '0'),
	'the notes about these keys expire like tombstones');

done_testing();
