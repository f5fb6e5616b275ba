# unite_latest() merges duplicates like inserts of one key.  The table "keyed" gets the same writes
# as "call", but has the ticket as its key, and so shows the right result.
use strict;
use warnings;
use Choices;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], one_server => 1);
my @nodes = map { $_->as_owner } $g->nodes;
my $p = $nodes[0];
my $columns = q{seconds int, state text, hits converge.counter DEFAULT 0, doc converge.merged_jsonb,
	body converge.merged_text, tags converge.merged_set, steps text[], code text UNIQUE};
$g->migrate(<<"SQL");
CREATE TABLE keyed (ticket text PRIMARY KEY, $columns);
CREATE TABLE call (id int PRIMARY KEY, ticket text UNIQUE, $columns, CHECK (cardinality(tags) < 3));
CREATE TABLE leg (call int REFERENCES call, side int, bytes int, PRIMARY KEY (call, side));
SQL
$p->sql("SELECT converge.set_strategy('$_', 'steps', 'list')") for qw(call keyed);

# Upsert both tables.  The last digit of the id is the node, and the others are the ticket.
sub upsert
{
	my ($id, %row) = @_;
	$row{ticket} = int($id / 10);
	my $names = join ', ', sort keys %row;
	my $values = join ', ', map { defined ? "'$_'" : 'NULL' } @row{ sort keys %row };
	my $else = "ON CONFLICT (ticket) DO UPDATE SET ($names) = ROW($values)";
	return $nodes[ $id % 10 ]->sql(
		"INSERT INTO keyed ($names) VALUES ($values) $else;
		INSERT INTO call (id, $names) VALUES ($id, $values) $else");
}

sub query
{
	my ($table, $ticket) = @_;
	return "SELECT seconds, state, hits::int8, doc, body, tags, ARRAY(SELECT unnest(steps)
		ORDER BY 1), code FROM $table WHERE ticket = '$ticket'";
}

sub merged_ok
{
	my ($ticket, $name) = @_;
	return is($p->sql(query('call', $ticket)), $p->sql(query('keyed', $ticket)), $name);
}

sub unite
{
	return join ';', map { qq{SELECT converge.unite_latest('call', '{"id": $_}')} } @_;
}

$g->wait_converged;
$g->pause;
for my $n (0, 1)
{
	upsert(
		10 + $n,
		(map { $_ => $n + 1 } qw(seconds hits body code)),
		(map { $_ => "{$n}" } qw(tags steps)),
		doc => qq{{"both": $n, "$n": true}});
	$nodes[$n]->sql("INSERT INTO leg VALUES (1$n, 1, $n)");
}
upsert(10, state => 'open');
upsert(11, seconds => 120);
upsert(20, state => 'open', body => 'text');
upsert(21, body => '');
upsert($_, seconds => $_, state => $_ % 2) for 30 .. 32, 40 .. 42, 60 .. 62;
upsert(50, tags => '{a,b}');
upsert(51, tags => '{c}', code => 'x');
upsert($_, seconds => $_) for 71, 70;
upsert($_, tags => '{a,b}', doc => '{"a": 1, "b": 1}', steps => '{a,b}', body => 'a') for 90, 91;
upsert(91, tags => '{b}', doc => '{"b": 1}', steps => '{a,b,c}', body => '');
upsert(100, body => 'open', doc => '{"state": "open"}', tags => '{a}');
upsert(101, body => 'closed', doc => '{"state": "closed"}', tags => '{a}');
upsert(101, tags => undef);
upsert(100, seconds => 1);
upsert($_, steps => '{10}') for 110, 111;
upsert($_, steps => '{10,5}') for 110, 111;
$g->resume;
$g->wait_converged;

my $before = $p->sql(query('call', 1));
is( $p->sql(
		q{SELECT new_row -> 'seconds' FROM converge.preview_unite_latest('call', '{"id": 11}')
		WHERE relation = 'call'::regclass AND action = 'update'}),
	120,
	'the preview shows the later value');
$p->sql(grep { /"id": 11/ } Choices::commands($p, 'call', 'unite_latest'));
merged_ok(1, 'the offered command merges each column like two inserts');
is($p->sql('SELECT call, bytes FROM leg'), '10|1', 'referring duplicates get the later values');
is( $p->sql(
		q{BEGIN; SELECT converge.restore('call', '{"id": 11}', '{"ticket": "z", "code": "z"}');
		ROLLBACK}),
	'{"id": 11}',
	'restore() brings the removed row back');
$p->sql(q{SELECT converge.undo_unite('call', '{"id": 11}', '{"ticket": "z"}')});
is($p->sql(query('call', 1)), $before, 'undo_unite() gives the kept row its former values');
is($p->sql('SELECT call, bytes FROM leg ORDER BY 1'), "10|0\n11|1", 'referring rows are undone');

$p->sql(unite(21, 31, 32, 42, 41, 91, 101, 111));
merged_ok(11, 'equal appends are two');
merged_ok(9, 'equal defaults undo no edit');
merged_ok(10, 'a write to another column makes no text or document later');
merged_ok(2, 'a later null wins, but an empty text does not');
is( $p->sql(
		q{SELECT key -> 'id' FROM converge.losses WHERE kind = 'united' AND NOT acknowledged
		ORDER BY 1}),
	"21\n41\n101",
	'an erased value and one that has lost are reported');
merged_ok(3, 'an earlier repair does not count as the latest write');
merged_ok(4, 'an equal value passes its time on');
$p->fails_ok(unite(51), '23514', qr/call_tags_check/,
	'a result that violates a constraint is refused');


# A merge that does not wait is an ordinary concurrent write.
$g->pause;
upsert($_, seconds => $_) for 120, 121, 130, 131;
$g->resume;
$g->wait_converged;
$g->pause;
$nodes[1]->sql('UPDATE call SET seconds = 777 WHERE id = 120');
$p->write_after($nodes[1]);
$p->sql(unite(121));
$_->sql(unite(131)) for @nodes[ 0, 1 ];
$g->resume;
$g->converged_ok('nodes that merge while they are apart agree', 'call');
is( $p->sql(
		q{SELECT seconds, kind, lost FROM call, converge.losses
		WHERE call.id = 120 AND key = '{"id": 120}' AND NOT acknowledged}),
	'121|overwritten|777',
	'an update that had not arrived is on record');
merged_ok(13, 'two nodes can merge the same rows');

$_->sql(q{SELECT converge.unite_latest_always('call')}) for @nodes;
ok($p->wait_for('SELECT key FROM converge.quarantined_rows', '{"id": 51}'),
	'the rule merges all duplicates that it can');
merged_ok($_, "the rule keeps the latest values of ticket $_") for 6, 7;
$g->converged_ok('the nodes agree', qw(call leg));

$g->pause;
upsert($_, seconds => $_) for 80, 81;
$g->node('a')->resume('b');
$g->node('b')->resume('a');
$g->node('a')->wait_for(
	q{SELECT count(*) FROM converge.quarantine
	WHERE since < converge_internal.received_until('b') - interval '1 s'}, '2');
is($g->node('a')->sql('SELECT converge.end_quarantined()'), 0, 'the rule waits for a third node');
$g->resume;
$p->wait_for('SELECT seconds FROM call WHERE id = 80', '81');

$p->sql(q{SELECT converge.unite_latest_always('call', NULL); UPDATE call SET tags = '{}'});
ok($p->wait_for('SELECT code FROM call WHERE id = 50', 'x'), 'another node with the rule steps in');

done_testing();
