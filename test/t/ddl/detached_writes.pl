# A row that is written in a detached partition loses its state.  The write must win all the same,
# also over a row that was deleted and inserted again.
use strict;
use warnings;
use Converge;
use Dumps qw(dump_of);
use List::Util qw(uniq);
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all', one_server => 1);
my ($a, $b) = $g->nodes;
my $all = 'FOR VALUES FROM (0) TO (100)';

for my $case (
	[qw(column delete_wins)], [qw(outside delete_wins)],
	[qw(column update_wins)], [qw(outside lww)])
{
	my ($state, $policy) = @$case;
	my $s = "${state}_$policy";
	$g->all(
		"CREATE SCHEMA $s; CREATE TABLE $s.t (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
		CREATE TABLE $s.part PARTITION OF $s.t $all;
		SELECT converge.replicate('$s.t', on_delete => '$policy', state => '$state')");
	$a->sql("INSERT INTO $s.t SELECT i, 'first' FROM generate_series(1, 4) i");
	$a->sql(
		"BEGIN; DELETE FROM $s.t WHERE id < 4;
		INSERT INTO $s.t SELECT i, 'second' FROM generate_series(1, 3) i; COMMIT"
	);
	$a->wait_synced;
	$b->sql(
		"ALTER TABLE $s.t DETACH PARTITION $s.part;
		UPDATE $s.part SET v = 'updated' WHERE id IN (1, 4);
		DELETE FROM $s.part WHERE id = 3;
		INSERT INTO $s.part VALUES (3, 'inserted'), (5, 'inserted');
		ALTER TABLE $s.t ATTACH PARTITION $s.part $all");

	# a applies that and sends its rows again, which tells b what its states had
	$b->wait_synced;
	$a->wait_synced;
	is( $_->sql("SELECT string_agg(v, ' ' ORDER BY id) FROM $s.t"),
		'updated second inserted updated inserted',
		"$s: the writes to the detached partition have won on " . $_->name) for $g->nodes;
	$g->converged_ok("$s: after the partition is attached", "$s.t");
	$b->sql("DELETE FROM $s.t");
	ok( $a->wait_for("SELECT count(*) FROM $s.t", '0'),
		"$s: rows of the attached partition can be deleted");
}

# The leaves of a detached partition are still partitions.  A dump's rows are new writes there too.
for my $state (qw(column outside))
{
	my $s = "reloaded_$state";
	$g->all(
		"CREATE SCHEMA $s; CREATE TABLE $s.t (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
		CREATE TABLE $s.part PARTITION OF $s.t $all PARTITION BY RANGE (id);
		CREATE TABLE $s.leaf PARTITION OF $s.part $all;
		SELECT converge.replicate('$s.t', state => '$state')");
	$b->sql("INSERT INTO $s.t VALUES (1, 'dumped')");
	my $dump = dump_of($b, '--data-only', "--table=$s.leaf");
	$b->sql("UPDATE $s.t SET v = 'spoilt'; INSERT INTO $s.t VALUES (2, 'spoilt')");
	$b->wait_synced;
	$b->sql("ALTER TABLE $s.t DETACH PARTITION $s.part; DELETE FROM $s.part WHERE id = 1");
	$b->sql("$dump\nUPDATE $s.part SET v = 'updated' WHERE id = 2");
	$b->sql("ALTER TABLE $s.t ATTACH PARTITION $s.part $all");
	$_->wait_synced for $b, $a;
	is( $_->sql("SELECT string_agg(v, ' ' ORDER BY id) FROM $s.t"),
		'dumped updated',
		"$s: the writes of a dump's session have won on " . $_->name) for $g->nodes;
}

# A detached partition that is replicated by itself keeps the states of written rows.
for my $state (qw(column outside))
{
	my $s = "alone_$state";
	$g->all(
		"CREATE SCHEMA $s; CREATE TABLE $s.t (id int PRIMARY KEY, v text, w text,
			n converge.counter DEFAULT 100) PARTITION BY RANGE (id);
		CREATE TABLE $s.part PARTITION OF $s.t $all;
		SELECT converge.replicate('$s.t', state => '$state')");
	$g->all("ALTER TABLE $s.t DETACH PARTITION $s.part; SELECT converge.replicate('$s.part')");
	$a->sql("INSERT INTO $s.part VALUES (1, 'first', 'first')");
	$a->wait_synced;
	$a->pause('b');
	$b->pause('a');
	$b->sql("UPDATE $s.part SET w = 'b', n = n - 1");
	$a->sql("UPDATE $s.part SET v = 'a', n = n - 10");
	$a->resume('b');
	$b->resume('a');
	$_->wait_synced for $a, $b;
	is($_->sql("SELECT v, w, n FROM $s.part"), 'a|b|89', "$s: both updates hold on " . $_->name)
	  for $g->nodes;
}

# Writes from before that call cannot be merged.  It is refused, and its hint gives equal rows.
my %writes = (
	update => [ 'UPDATE part SET n = n + 1 WHERE id = 1', '1:101 2:100' ],
	delete => [ 'DELETE FROM part WHERE id = 2', '1:100' ]);
for my $state (qw(column outside))
{
	for my $case ([ update => $a, $b ], [ delete => $b, $a ], [ delete => $a, $b, 'late' ])
	{
		my ($kind, $writer, $other, $is_late) = @$case;
		my $s = join '_', 'early', $state, $kind, $is_late // ();
		my ($write, $rows) = @{ $writes{$kind} };
		my $replicate = "SELECT converge.replicate('$s.part')";
		$g->all(
			"CREATE SCHEMA $s;
			CREATE TABLE $s.t (id int PRIMARY KEY, n converge.counter) PARTITION BY RANGE (id);
			CREATE TABLE $s.part PARTITION OF $s.t $all;
			SELECT converge.replicate('$s.t', state => '$state')");
		$a->sql("INSERT INTO $s.t VALUES (1, 100), (2, 100)");
		$a->wait_synced;
		$g->all("ALTER TABLE $s.t DETACH PARTITION $s.part");
		$writer->sql($write =~ s/part/$s.part/r);
		$other->sql($replicate) if $is_late;
		my (undef, undef, $error) = $writer->try($replicate);
		my ($hint) = $error =~ /written to since it was detached.*HINT: .*(SELECT .*\);)$/ms;
		ok($hint, "$s: replicate() is refused") or next;
		$_->sql($hint) for $writer, $is_late ? () : $other;
		$_->wait_synced for $a, $b;
		is( $_->sql("SELECT string_agg(id || ':' || n, ' ' ORDER BY id) FROM $s.part"),
			$is_late ? '1:100 2:100' : $rows,
			"$s: the hint gives the chosen rows to " . $_->name) for $g->nodes;
		$g->converged_ok("$s: their states are equal too", "$s.part");
	}
}

# --- a counter is changed while one node has detached its partition ------------------------------
for my $state (qw(column outside))
{
	my $s = "counted_$state";
	my $lost = qq{SELECT concat(key ->> 'id', ':', lost ->> 'n') FROM converge.losses
		WHERE "table" = '$s.t'::regclass};
	$g->all(
		"CREATE SCHEMA $s;
		CREATE TABLE $s.t (id int PRIMARY KEY, n converge.counter) PARTITION BY RANGE (id);
		CREATE TABLE $s.part PARTITION OF $s.t $all;
		SELECT converge.replicate('$s.t', state => '$state')");
	$a->sql("INSERT INTO $s.t SELECT generate_series(1, 4), 10");
	$a->wait_synced;
	$b->sql("INSERT INTO $s.t VALUES (5, 10); UPDATE $s.t SET n = n + 100");
	$b->wait_synced;
	$a->sql(
		"ALTER TABLE $s.t DETACH PARTITION $s.part; UPDATE $s.part SET n = n + 1 WHERE id <> 4");
	$b->sql("UPDATE $s.t SET n = n + 20 WHERE id IN (2, 4)");
	$b->wait_synced;
	$g->pause;
	$b->sql("UPDATE $s.t SET n = n + 30 WHERE id = 3");
	$a->sql("ALTER TABLE $s.t ATTACH PARTITION $s.part $all");
	$g->resume;
	$a->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0');
	$g->converged_ok("$s: after the partition is back", "$s.t");
	is( $b->sql("SELECT string_agg(n::text, ' ' ORDER BY id) FROM $s.t"),
		'111 111 111 130 111',
		"$s: no addition counts twice");
	is(join(' ', grep { /:\d/ } uniq sort map { split /\n/, $_->sql($lost) } $a, $b),
		'2:130 3:140', "$s: only the additions that were made meanwhile are on record");

	# both detach it, and the one that has not written attaches it last
	$g->all("ALTER TABLE $s.t DETACH PARTITION $s.part");
	$a->sql("UPDATE $s.part SET n = n + 1; ALTER TABLE $s.t ATTACH PARTITION $s.part $all");
	$a->wait_synced;
	$b->sql("ALTER TABLE $s.t ATTACH PARTITION $s.part $all");
	$b->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0');
	$g->converged_ok("$s: after both have attached it", "$s.t");
	is( $b->sql("SELECT string_agg(n::text, ' ' ORDER BY id) FROM $s.t"),
		'112 112 112 131 112',
		"$s: the rows that were written replace the others");

	# neither row of a new key has the additions of the other
	$a->sql("ALTER TABLE $s.t DETACH PARTITION $s.part; INSERT INTO $s.part VALUES (7, 3)");
	$b->sql("INSERT INTO $s.t VALUES (7, 4)");
	$b->wait_synced;
	$a->sql("ALTER TABLE $s.t ATTACH PARTITION $s.part $all");
	$a->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0');
	$g->converged_ok("$s: after both have inserted a key", "$s.t");
	is($b->sql("SELECT n FROM $s.t WHERE id = 7"), '7', "$s: both inserts count");
}

done_testing();
