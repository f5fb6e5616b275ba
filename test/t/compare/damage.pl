# The files of one of three nodes are damaged while it is stopped, and the others write.  With no
# call by anybody, all end with the rows of a table that was never replicated.  Without damage,
# nothing is ever replaced.
use strict;
use warnings;
use Converge;
use File::Copy;
use PostgreSQL::Test::Utils;
use Test::More;

Converge::seed();
my $g = Converge->new_group(
	names => [qw(a b c)],
	conf => "converge.tombstone_retention = '1s'\nautovacuum = off\n");
my ($one, $two, $victim) = $g->nodes;
my %keys = (
	numbered => 'id int PRIMARY KEY',
	named => 'id int, code text PRIMARY KEY',
	keyless => 'id int');
my @tables = sort keys %keys;

for my $table (@tables)
{
	$g->all("CREATE TABLE $table ($keys{$table}, word text, hits converge.pncounter DEFAULT 0)");
	$g->all("CREATE INDEX ON $table (word)");
	$one->sql("CREATE UNLOGGED TABLE plain_$table (id int, word text, hits int DEFAULT 0)");
}
$g->replicate(@tables) if Converge::by_hand();
my $ids = 0;

# Run a statement on the node that writes the row with this id, and on the plain table.
sub write_rows
{
	my ($table, $n) = @_;
	my (@sql, @plain);
	for (1 .. $n)
	{
		my $kind = $ids < 40 ? 0 : int rand 3;
		my $id = $kind == 0 ? ++$ids : 1 + int rand $ids;
		my $word = 'word' . int rand 1e6;
		my @code = $table eq 'named' ? (', code', ", md5('$id')") : ('', '');
		$sql[ $id % 2 ] .= (
			"INSERT INTO $table (id, word$code[0]) VALUES ($id, '$word'$code[1]);",
			"UPDATE $table SET word = '$word', hits = hits OPERATOR(converge.+) 1 WHERE id = $id;",
			"DELETE FROM $table WHERE id = $id;")[$kind];
		push @plain,
		  ( "INSERT INTO plain_$table (id, word) VALUES ($id, '$word');",
			"UPDATE plain_$table SET word = '$word', hits = hits + 1 WHERE id = $id;",
			"DELETE FROM plain_$table WHERE id = $id;")[$kind];
	}
	($one, $two)[$_]->sql($sql[$_] // '') for 0, 1;
	return $one->sql("@plain");
}

sub rows_of
{
	my ($table) = @_;
	return "SELECT string_agg(concat_ws(':', id, word, hits::int8), ' ' ORDER BY id) FROM $table";
}

sub file_of
{
	my ($relation) = @_;
	return $victim->server->data_dir . '/'
	  . $victim->sql("CHECKPOINT; SELECT pg_relation_filepath($relation)");
}

# Give the victim a file as it was before some writes.
sub lose_writes
{
	my ($table, $relation) = @_;
	my $file = file_of($relation);
	copy($file, "$file.old") or die "$file: $!";

	# a row whose state was outside has none when it is back, and only its tombstone condemns it
	my $forgets = $table eq 'keyless' && rand() < 0.5;
	$_->set('converge.tombstone_retention', $forgets ? '1s' : '1d') for $g->nodes;
	write_rows($table, 30);
	$g->wait_converged($table);
	$victim->wait_for('SELECT count(*) FROM converge.tombstones', '0') if $forgets;
	$victim->sql("VACUUM $table") if rand() < 0.5;
	$victim->server->stop;
	return move("$file.old", $file) || die "$file: $!";
}

my %damages = (
	'flipped values' => sub {
		my $file = file_of("'$_[0]'");
		$victim->server->stop;

		# with checksums, the server would refuse the page
		run_log([ 'pg_checksums', '--disable', $victim->server->data_dir ]);
		my $bytes = slurp_file($file) =~ s/word(?=\d)/rand() < 0.1 ? 'ward' : 'word'/ger;
		unlink $file;
		append_to_file($file, $bytes);
	},
	'an earlier table' => sub { lose_writes($_[0], "'$_[0]'") },
	'an earlier index' => sub {
		lose_writes($_[0],
			"(SELECT key_index FROM converge.replicated WHERE relid = '$_[0]'::regclass)");
	});

sub compare_every
{
	my ($interval) = @_;
	$_->set('converge.compare_interval', $interval) for $g->nodes;
	return;
}
my $replaced = q{SELECT count(*) FROM converge.losses WHERE kind = 'damaged'};

# --- no damage, but lag and migrations ------------------------------------------------------------
compare_every('1s');
for my $round (1 .. 6)
{
	$victim->pause($_) for $round % 2 ? qw(a b) : ();
	write_rows($_, 60) for @tables;
	$victim->resume($_) for $round % 2 ? qw(a b) : ();
	$g->all("ALTER TABLE numbered ADD c$round int DEFAULT $round") if $round % 3 == 0;
	$_->wait_for(q{SELECT max(compared_at) > now() - interval '1s' FROM converge.stat_compare})
	  for $victim;
}
$g->converged_ok('without damage', @tables);
is($_->sql("SELECT sum(repaired), ($replaced) FROM converge.stat_compare"),
	'0|0', 'nothing is repaired on ' . $_->name)
  for $g->nodes;

# --- damage ---------------------------------------------------------------------------------------
for my $damage (sort keys %damages)
{
	for my $table (@tables)
	{
		compare_every(0);
		$_->wait_for(q{SELECT count(*) FROM pg_stat_activity WHERE backend_type ~ 'comparer'}, '0')
		  for $g->nodes;
		$g->wait_converged(@tables);
		$damages{$damage}->($table);
		write_rows($table, 20);
		$victim->start;
		compare_every('1s');
		write_rows($table, 20);
		my $right = $one->sql(rows_of("plain_$table"));
		ok($_->wait_for(rows_of($table), $right), "$damage, $table: node " . $_->name . ' is right')
		  for $victim, $one, $two;
		ok( $victim->happens(
				"SET enable_seqscan = off; SELECT count(*) FROM $table WHERE word > ''",
				$one->sql("SELECT count(*) FROM plain_$table")),
			'and its index on another column too');
	}
}
is($_->sql($replaced), 0, 'a healthy node replaces nothing: ' . $_->name) for $one, $two;
like($victim->sql(q{SELECT lost ->> 'word' FROM converge.losses WHERE kind = 'damaged'}),
	qr/^ward/m, 'the damaged versions are losses');

# --- an index entry of a lost row leads to the next row that is stored in its place ---------------
for my $table (qw(numbered keyless))
{
	my $name = "reused_$table";
	compare_every(0);
	$g->all("CREATE TABLE $name ($keys{$table}, word text, hits converge.pncounter DEFAULT 0)");
	$g->replicate($name) if Converge::by_hand();
	$one->sql("INSERT INTO $name VALUES (1, 'kept')");
	$g->wait_converged($name);
	my $file = file_of("'$name'");
	copy($file, "$file.old") or die "$file: $!";
	$one->sql("INSERT INTO $name VALUES (2, 'lost')");
	$g->wait_converged($name);
	$victim->server->stop;
	move("$file.old", $file) or die "$file: $!";
	$one->sql(
		"INSERT INTO $name VALUES (3, 'new');
		UPDATE $name SET word = 'updated', hits = hits OPERATOR(converge.+) 1 WHERE id = 2");
	$victim->start;
	ok( $victim->happens(rows_of($name), '1:kept:0 2:updated:1 3:new:0'),
		"$table: the update of a lost row does not go to the row in its place");
}

done_testing();
