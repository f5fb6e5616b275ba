# Migrations that follow each other, or are followed by writes, before other nodes have caught up.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my ($g, $one, $three);

sub rows_ok
{
	my ($table, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $query = "SELECT string_agg(id || ':' || v, ' ' ORDER BY id::text) FROM $table";
	$_->wait_for($query, $want) for $g->nodes;
	return is_deeply([ $g->all($query) ], [ ($want) x 3 ], $what);
}

sub table { return "CREATE TABLE $_[0] (id int PRIMARY KEY, v text);" }
sub filled { return table($_[0]) . "INSERT INTO $_[0] VALUES (1, 'old'), (2, 'old');" }

sub late_writes
{
	return "UPDATE $_[0] SET v = 'late' WHERE id = 1; DELETE FROM $_[0] WHERE id = 2;
		INSERT INTO $_[0] VALUES (3, 'late');";
}

sub attach { return "ALTER TABLE parent$_[0] ATTACH PARTITION p$_[0] FOR VALUES FROM (0) TO (9);" }

# The nodes catch up by resyncs, and then, in a second group, from their logs.
for my $resyncs (1, 0)
{
	$g = Converge->new_group(
		names => [ map { "$_$resyncs" } qw(a b c) ],
		one_server => 1,
		conf => "converge.tombstone_retention = '0'\n");
	($one, undef, $three) = map { $_->as_owner } $g->nodes;
	$g->migrate(
		join '',
		(map { filled($_) } qw(orders left_side right_side twice moved p1 p2 p3 source)),
		'CREATE SCHEMA archive;',
		(   map { "CREATE TABLE parent$_ (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);" }
			  1 .. 3),
		q{CREATE TYPE state AS ENUM ('open', 'done', 'held'); CREATE TYPE side AS ENUM ('l', 'r');
		CREATE TYPE pair AS (s state); CREATE TYPE span AS RANGE (subtype = state);
		CREATE TABLE task (id state PRIMARY KEY, v text);
		INSERT INTO task VALUES ('open', 'old'), ('done', 'old');
		CREATE TABLE step (s state, id int, v text, PRIMARY KEY (s, id));
		INSERT INTO step VALUES ('open', 1, 'old'), ('open', 2, 'old'), ('open', 4, 'old');
		CREATE TABLE hand (id side PRIMARY KEY, v text);
		INSERT INTO hand VALUES ('l', 'l'), ('r', 'r');
		CREATE TABLE nested (id int PRIMARY KEY, p pair, r span)});
	$g->wait_converged;
	$g->pause;

	# a new table takes the name of a renamed one
	$three->sql(join '', map { late_writes($_) } qw(orders left_side twice moved));
	$one->sql(
			'ALTER TABLE orders RENAME TO old_orders;'
		  . table('orders')
		  . "INSERT INTO orders VALUES (1, 'new'), (2, 'new');
		BEGIN; ALTER TABLE left_side RENAME TO t; ALTER TABLE right_side RENAME TO left_side;
		ALTER TABLE t RENAME TO right_side; COMMIT;
		ALTER TABLE twice RENAME TO twice1;"
		  . filled('twice')
		  . 'ALTER TABLE twice RENAME TO twice2;'
		  . table('twice')
		  . 'ALTER TABLE moved SET SCHEMA archive;'
		  . filled('moved'));

	# the migrating node deletes after its ATTACH
	$one->sql(attach(1)
		  . 'DELETE FROM parent1 WHERE id = 1; BEGIN;'
		  . attach(2)
		  . 'DELETE FROM p2 WHERE id = 1; COMMIT;'
		  . attach(3)
		  . "TRUNCATE parent3; INSERT INTO parent3 VALUES (2, 'new')");

	# a label of an enum in a key is renamed
	$three->sql(
		q{DELETE FROM task WHERE id = 'open'; INSERT INTO task VALUES ('held', 'late');
		DELETE FROM hand WHERE id = 'l'; INSERT INTO nested VALUES (1, '(held)', '[done,held]');}
		  . late_writes('step') =~ s/VALUES \(/VALUES ('open', /r);
	$one->sql(
		q{DELETE FROM step WHERE id = 4; ALTER TYPE state RENAME VALUE 'open' TO 'new';
		ALTER TYPE state RENAME VALUE 'held' TO 'paused'; ALTER TYPE state ADD VALUE 'open';
		INSERT INTO task VALUES ('open', 'reused');
		ALTER TYPE side RENAME VALUE 'l' TO 'x'; ALTER TYPE side RENAME VALUE 'r' TO 'l';
		ALTER TYPE side RENAME VALUE 'x' TO 'r'});
	cut_log($g->nodes) if $resyncs;
	$g->resume;
	$g->wait_converged;

	my $late = '1:late 3:late';
	rows_ok('old_orders', $late, 'late writes reach a renamed table');
	rows_ok('orders', '1:new 2:new', 'and not the one that has taken its name');
	rows_ok('right_side', $late, 'they follow a table that has swapped names');
	rows_ok('left_side', '1:old 2:old', 'and leave the other one alone');
	rows_ok('twice1', $late, 'they reach the first of three tables of one name');
	rows_ok('(TABLE twice2 UNION ALL TABLE twice) t', '1:old 2:old', 'and neither of the others');
	rows_ok('archive.moved', $late, 'they follow a table into another schema');
	rows_ok('moved', '1:old 2:old', 'and not its successor');

	rows_ok('parent1', '2:old', 'a delete right after ATTACH stays');
	rows_ok('parent2', '2:old', 'so does one in the same transaction');
	rows_ok('parent3', '2:new', 'and a TRUNCATE');

	rows_ok(
		'task',
		'done:old open:reused paused:late',
		'late changes follow a renamed label in a key');
	rows_ok('step', $late, 'also in a key of two columns');
	rows_ok('hand', 'l:r', 'and if two labels are swapped');
	rows_ok(
		q{(SELECT p::text AS id, r::text AS v FROM nested) t},
		'(paused):[done,paused]',
		'and in a composite or range type');
}

# --- LOCK TABLE precedes the first command --------------------------------------------------------
# A write that races with the migration is either in its copy, or waits until the migration is over.
my $round = 0;
for my $mode ('SHARE', 'EXCLUSIVE', 'ACCESS EXCLUSIVE')
{
	for my $write_first (1, 0)
	{
		my $id = 10 + ++$round;
		my $write = "SET lock_timeout = '200ms'; INSERT INTO source VALUES ($id, 'raced')";
		my $migrator = $one->server->background_psql(
			$one->dbname,
			extra_params => [qw(-U application)],
			on_error_stop => 0);
		my $state = sub { return ($migrator->query("$_[0]\n\\echo :SQLSTATE"))[0] };
		my $lock = "BEGIN; LOCK TABLE source IN $mode MODE;";
		$state->($lock);
		$three->sql($write) if $write_first;
		if ($state->(table("copy$id")) =~ /40001/)
		{
			$state->("ROLLBACK; $lock");
			$state->(table("copy$id"));
		}
		$three->fails_ok($write, '55P03', qr/migration/, "$mode holds back a later writer")
		  if !$write_first;
		$state->("INSERT INTO copy$id SELECT id, v FROM source; COMMIT;");
		$migrator->quit;
		$g->wait_converged;
		is( $three->sql("SELECT count(*) FROM copy$id"),
			$three->sql('SELECT count(*) FROM source'),
			"a copy after $mode misses no row");
	}
}

done_testing();
