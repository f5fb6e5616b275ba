# What a vote leaves to a person: damage in a group of two, too much damage, and differences that
# the manual allows.
use strict;
use warnings;
use Converge;
use Damage qw(compare_tables file_of flip);
use File::Copy;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	local_ddl => 1,
	conf => "autovacuum = off\nconverge.tombstone_retention = '1d'\n");
my ($one, $two, $victim) = $g->nodes;
my @tables = qw(large own marked computed fenced back);
$g->all("CREATE TABLE $_ (id int PRIMARY KEY, word text)") for @tables;
$g->all(
	q{CREATE FUNCTION here() RETURNS text IMMUTABLE LANGUAGE sql
	AS $$ SELECT current_setting('cluster_name') $$;
	ALTER TABLE computed ADD node text GENERATED ALWAYS AS (here()) STORED});
$g->replicate(@tables) if Converge::by_hand();
$_->sql(<<'SQL') for $two, $victim;
CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql
	AS 'BEGIN NEW.word := ''copy''; RETURN NEW; END';
CREATE TRIGGER mark BEFORE INSERT ON marked FOR EACH ROW EXECUTE FUNCTION mark();
ALTER TABLE marked ENABLE REPLICA TRIGGER mark;
SQL
$one->sql("INSERT INTO $_ SELECT i, 'word' FROM generate_series(1, 300) i") for @tables;
$_->wait_synced for $g->nodes;

sub compare_on
{
	my ($node) = @_;
	return compare_tables($node, @tables);
}

sub wrong
{
	my ($node, $table) = @_;
	return $node->sql("SELECT count(*) FROM $table WHERE word <> 'word'");
}

# --- allowed differences, and too many ------------------------------------------------------------
$victim->sql(
	q{SET converge.always_capture = off; SET session_replication_role = replica;
	UPDATE own SET word = 'mine' WHERE id = 1});
flip($victim, 'large', 200);
flip($victim, 'fenced', 1);
$victim->set('converge.auto_repair', 'off');
compare_on($victim);
is(wrong($victim, 'fenced'), 1, 'without converge.auto_repair nothing is replaced');
$victim->set('converge.auto_repair', 'on');
compare_on($_) for $victim, $one;
is(wrong($victim, 'fenced'), 0, 'with it, a damaged row is');
is(wrong($victim, 'own'), 1, 'a write that stayed local on purpose is left alone');
is(wrong($one, 'marked'), 0, 'so is a row that triggers of the other nodes have changed');
is($victim->sql('SELECT DISTINCT node FROM computed'), 'c', 'and a generated column');
is(wrong($victim, 'large'), 200, 'and a difference that is too large for an accident');
is(join(' ', map { $_->sql('SELECT converge.ready()') } $one, $victim),
	't f', 'only the outvoted node is not ready');
$victim->sql(
	$victim->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'rows_outvoted'}));
$g->converged_ok('the printed command mends it', 'large');
is(wrong($one, 'large'), 0, 'with the version of the others');
ok($victim->wait_for('SELECT converge.ready()'), 'and the node is ready again');

# --- no majority ----------------------------------------------------------------------------------
my $id = 0;
for my $case ([ $victim, 'a', 'known' ], [ $one, 'c', 'known' ], [ $one, 'c', 'here' ])
{
	my ($node, $peer, $keep) = @$case;
	my $file = file_of($victim, 'back');
	copy($file, "$file.old") or die "$file: $!";
	$one->sql('DELETE FROM back WHERE id = ' . ++$id);
	$g->wait_converged('back');
	$_->server->stop for $two, $victim;
	move("$file.old", $file) or die "$file: $!";
	$victim->start;
	$victim->sql('REINDEX TABLE back');

	if ($id == 1)
	{
		compare_on($victim);
		is(join(' ', map { $_->sql('SELECT min(id) FROM back') } $one, $victim),
			'2 1', 'a deleted row that is back does not spread, and one vote is no majority');
	}
	is($node->sql("SELECT converge.repair('back', '$peer', '$keep')"),
		1, "repair() with $keep on " . $node->name);
	$two->start;
	$g->converged_ok('ends it', 'back');
	is($victim->sql('SELECT min(id) FROM back'), $id + 1, 'for good');
	is($victim->sql("SELECT count(*) FROM converge.compare('back', 'a')"),
		0, 'also in the tombstones');
}

# --- an index that lacks entries, and is not rebuilt ----------------------------------------------
$victim->set('converge.auto_repair', 'off');
my $index = file_of($victim, 'fenced_pkey');
copy($index, "$index.old") or die "$index: $!";
$one->sql(q{INSERT INTO fenced VALUES (301, 'word')});
$g->wait_converged('fenced');
$victim->server->stop;
move("$index.old", $index) or die "$index: $!";
$victim->start;
$one->sql(q{UPDATE fenced SET word = 'later' WHERE id = 301});
my $reindex = q{SELECT command FROM converge.diagnostics WHERE code = 'index_damaged'};
ok($victim->wait_for($reindex, 'REINDEX TABLE public.fenced;'), 'a damaged index is reported');
is($victim->sql('SELECT count(*) FROM fenced'), 301, 'before a row is stored twice');
$victim->sql($victim->sql($reindex));
$g->converged_ok('REINDEX lets the link go on', 'fenced');
is($victim->sql($reindex), '', 'and ends the finding');

done_testing();
