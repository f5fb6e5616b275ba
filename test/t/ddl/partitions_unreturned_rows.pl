# A partition is removed while a quarantined row of it has returned on one node, and still waits for
# the sweep on the other.  Both nodes keep the row, unless the removing node had shown it.  A
# detached partition takes it along.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = $g->nodes;
my $create = 'CREATE TABLE T_1 PARTITION OF T FOR VALUES IN (1)';
my $drop = 'BEGIN; LOCK T; SELECT count(*) FROM T_1; DROP TABLE T_1; COMMIT';
my $detach = 'ALTER TABLE T DETACH PARTITION T_1; SELECT count(*) FROM T_1';
my $hashed = ' PARTITION BY HASH (id);'
  . 'CREATE TABLE T_1a PARTITION OF T_1 FOR VALUES WITH (MODULUS 1, REMAINDER 0)';
my %cases = (
	dropped => { run => $drop },
	detached => { run => $detach },
	background => { run => $detach =~ s/;/ CONCURRENTLY;/r },
	keyless => { run => $drop, key => '' },
	nested => { run => $detach, more => $hashed },
	nested_dropped => { run => $drop, more => $hashed },
	nested_altered => { run => $drop, more => "$hashed; ALTER TABLE T ADD note text" },
	expired => { run => "BEGIN; LOCK T; $detach; DROP TABLE T_1; COMMIT" },
	shown => { run => $drop, on => $b });
my @tables = sort keys %cases;

sub run
{
	my ($node, $table, $text) = @_;
	return $node->as_owner->sql($text =~ s/\bT(?=\b|_)/$table/gr);
}

sub quarantined
{
	return qq{SELECT string_agg("row" ->> 'day', ' ' ORDER BY "row" ->> 'day')
		FROM converge.quarantined_rows WHERE "table" = '$_[0]'::regclass};
}

run($a, $_,
		'CREATE TABLE T (gone int, id int, day int'
	  . ($cases{$_}{key} // ', PRIMARY KEY (id, day)')
	  . ') PARTITION BY LIST (day); ALTER TABLE T DROP gone;'
	  . 'CREATE TABLE T_0 PARTITION OF T FOR VALUES IN (1, 2)')
  for @tables;
$g->sync;
$g->pause;
run($a, $_, 'INSERT INTO T VALUES (1, 1), (1, 2)') for @tables;
run($b, $_, 'DROP TABLE T_0') for @tables;
$g->resume;
$g->sync;

# The sweep comes every few seconds, so it is seldom in time.  Each command says whether it was.
for my $table (@tables)
{
	my $case = $cases{$table};
	run($a, $table, $create . ($case->{more} // ''));
	$b->wait_for("SELECT count(*) FROM $table", '1');
	my $was_shown = run($case->{on} // $a, $table, $case->{run});
	note "$table: rows in the partition: $was_shown";
	$g->sync;
	$_->wait_for('SELECT count(*) FROM converge.pending_commands', '0') for $g->nodes;
	$g->sync;
	my $is_dropped = $case->{run} eq $drop;
	is( $_->sql(quarantined($table)),
		$was_shown || !$is_dropped ? '2' : '1 2',
		"$table: kept on " . $_->name) for $g->nodes;

	if ($table eq 'expired')
	{
		is( $a->sql(q{SELECT count(*) FROM converge.losses WHERE kind = 'table_dropped'}),
			1 - $was_shown,
			'a row that the dropped table has never shown is on record');
	}
	elsif (!$is_dropped)
	{
		ok( $_->happens("SELECT day FROM ${table}_1", '1'),
			"$table: detached with it on " . $_->name) for $g->nodes;
	}
}

done_testing();
