# A new column of type vclock merges concurrent writes, however it came to be.  One that does not is
# named by advise().
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($one, $two) = $g->nodes;

$g->all(<<'SQL');
CREATE DOMAIN version AS converge.vclock NOT NULL;
CREATE TABLE made (id int PRIMARY KEY, clock converge.vclock);
CREATE TABLE copied (LIKE made INCLUDING ALL);
CREATE TABLE of_domain (id int PRIMARY KEY, clock version);
CREATE TABLE added (id int PRIMARY KEY);
CREATE TABLE retyped (id int PRIMARY KEY, clock text);
CREATE TABLE chosen (id int PRIMARY KEY, clock converge.vclock);
SQL
my @merging = qw(made copied of_domain added retyped);
my @tables = (@merging, 'chosen');
$g->replicate(@tables) if Converge::by_hand();
$g->all(<<'SQL');
ALTER TABLE added ADD clock converge.vclock;
ALTER TABLE retyped ALTER clock TYPE converge.vclock USING clock::converge.vclock;
SQL
$two->sql(q{SELECT converge.set_strategy('chosen', 'clock', 'lww')});
$one->sql("INSERT INTO $_ (id, clock) VALUES (1, '{}')") for @tables;
$g->wait_converged(@tables);

$g->pause;
for my $node ($one, $two)
{
	my $name = $node->name;
	$node->sql("UPDATE $_ SET clock = converge.increment(clock, '$name')") for @tables;
}
$g->resume;
$g->converged_ok('after concurrent writes to clocks', @tables);
is($one->sql("SELECT clock FROM $_"), '{a:1,b:1}', "the clock of table $_ is merged") for @merging;
is($one->sql('SELECT clock FROM chosen'), '{b:1}', 'a strategy that was chosen takes precedence');

$one->sql(q{UPDATE made SET clock = '{a:1}'});
$g->wait_converged('made');
is($two->sql('SELECT clock FROM made'), '{a:1}', 'a later write replaces the clock');

# --- nobody has chosen that strategy, so it is in the way of nothing ------------------------------
$g->all(<<'SQL');
ALTER TABLE added ADD n int;
ALTER TABLE added ADD CHECK (clock IS NOT NULL OR n > 0);
ALTER TABLE made ALTER clock TYPE text;
SQL
$g->pause;
$_->sql(sprintf q{UPDATE added SET clock = '{%s:5}', n = 1}, $_->name) for $g->nodes;
$g->resume;
$g->converged_ok('a constraint on several columns, and a new type', qw(added made));
my $strategies =
  q{SELECT count(*) FROM converge.strategies WHERE "table"::text IN ('added', 'made')};
is($_->sql($strategies),
	0, 'a constraint or a new type takes the implicit strategy away on node ' . $_->name)
  for $g->nodes;

# --- a column that does not merge, as those of earlier releases ----------------------------------
my $advice = q{FROM converge.advise() WHERE finding LIKE 'vector clock is not merged%'};
is($one->sql("SELECT count(*) $advice"), 0, 'advise() names no clock that has a strategy');
$g->all('CREATE TABLE tied (id int PRIMARY KEY, clock converge.vclock, n int, '
	  . 'CONSTRAINT c CHECK (clock IS NOT NULL OR n > 0))');
$g->replicate('tied') if Converge::by_hand();
$g->all('ALTER TABLE tied DROP CONSTRAINT c');
is($one->sql(qq{SELECT "table" $advice}), 'tied', 'advise() names a clock without a strategy');
$one->sql($one->sql("SELECT suggestion $advice"));
$two->wait_for("SELECT count(*) $advice", '0');
is($two->sql(q{SELECT strategy FROM converge.strategies WHERE "table" = 'tied'::regclass}),
	'function:converge.merge', 'the suggestion of advise() makes the clock merge on all nodes');

done_testing();
