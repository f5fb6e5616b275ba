# A new strategy applies to the concurrent values that rows have kept.  It warns of the rows that it
# changes, and records what some of them have shown.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = $g->nodes;

# Returns what set_strategy() says on node a.
sub change
{
	my ($failed, undef, $said) = $a->as_owner->try("SELECT converge.set_strategy($_[0])");
	die $said if $failed;
	return $said;
}

sub losses
{
	my ($node, $table) = @_;
	return $node->sql(
		qq{SELECT kind, key, column_name, lost, kept FROM converge.losses
		WHERE "table" = '$table'::regclass ORDER BY id});
}

$g->migrate(
	q{CREATE TABLE player (id int PRIMARY KEY, badges text[], best int, name text);
	CREATE TABLE keyless (what text, best int);
	CREATE TABLE unheard (id int PRIMARY KEY, best int);
	CREATE TABLE many (id int PRIMARY KEY, best int, note text) PARTITION BY HASH (id);
	CREATE TABLE many_0 PARTITION OF many FOR VALUES WITH (MODULUS 2, REMAINDER 0);
	CREATE TABLE many_1 PARTITION OF many FOR VALUES WITH (MODULUS 2, REMAINDER 1)});
change($_)
  for q{'player', 'badges', 'union'}, q{'player', 'name', 'siblings'},
  map { "'$_', 'best', 'max'" } qw(player keyless unheard many);
$a->sql(
	q{INSERT INTO player VALUES (1, '{new}', 0, ''), (2, '{new}', 0, '');
	INSERT INTO keyless VALUES ('x', 0); INSERT INTO unheard VALUES (1, 0);
	INSERT INTO many SELECT generate_series(1, 300), 0});
$g->sync;
$g->pause;
$a->sql(
	q{UPDATE player SET badges = '{gold}', best = 32, name = 'Ann' WHERE id = 1;
	UPDATE player SET best = 1 WHERE id = 2; UPDATE keyless SET best = 32;
	UPDATE many SET best = 32, note = CASE WHEN id <= 5 THEN 'a' END});
$b->sql(
	q{UPDATE player SET badges = '{fair}', best = 7, name = 'Anne' WHERE id = 1;
	UPDATE player SET best = 2 WHERE id = 2; UPDATE keyless SET best = 7;
	UPDATE many SET best = 7, note = CASE WHEN id <= 5 THEN 'b' END});
$g->resume;
$g->sync;

# --- only what a row has shown counts -----------------------------------------------------------
is(change(q{'player', 'name', 'lww'}), '', 'siblings that were never shown are no loss');
like(
	change(q{'player', 'best', 'lww'}),
	qr/WARNING: .*new strategy changes 1 row of table "player"/,
	'the warning counts the rows that change');
change(q{'player', 'lww'});
change(q{'keyless', 'best', 'min'});
$g->sync;
for my $node ($g->nodes)
{
	is($node->sql('SELECT badges, best FROM player WHERE id = 1'),
		'{fair}|7', 'the later write wins');
	is( losses($node, 'player'),
		qq{strategy_changed|{"id": 1}|best|32|7\n}
		  . qq{strategy_changed|{"id": 1}|badges|["gold", "fair"]|["fair"]},
		'each changed value is a loss on ' . $node->name);
	is(losses($node, 'keyless'), 'strategy_changed||best|32|7', 'also without a key');
}
my $findings = q{SELECT finding FROM converge.check() WHERE subject ~ 'player'};
like(
	$a->sql($findings),
	qr/\A.*1 row with a value that a new strategy has changed.*\z/,
	'check() reports that once, although the strategy is lww');
$a->sql(q{SELECT converge.acknowledge('player')});
ok($b->wait_for($findings, ''), 'one acknowledgment is enough');

# --- the hint -----------------------------------------------------------------------------------
change(q{'player', 'best', 'max'});
$a->sql('SELECT converge.resolve(p) FROM player p');
is(change(q{'player', 'best', 'lww'}), '', 'resolved rows do not change');
is($a->sql('SELECT best FROM player WHERE id = 1'), '32', 'and have their former values');

# --- a value that only the other node has shown -------------------------------------------------
$g->sync;
$g->pause;
$b->sql('UPDATE unheard SET best = 32');
$a->sql('UPDATE unheard SET best = 7');
$b->resume('a');
$b->wait_for("SELECT converge.vclock_le('${\ $a->clock }', progress) FROM converge.node_info()");
is($b->sql('SELECT best FROM unheard'), '32', 'one node has merged two writes');
is(change(q{'unheard', 'best', 'lww'}), '', 'the setting node knows of no other value');
$b->wait_for('SELECT best FROM unheard', '7');
is(losses($b, 'unheard'), 'strategy_changed|{"id": 1}|best|32|7', 'its peer records the loss');
$g->resume;

# --- a value that jsonb cannot hold -------------------------------------------------------------
$g->migrate(
	q{CREATE FUNCTION longer(a json, b json) RETURNS json LANGUAGE sql IMMUTABLE
	AS 'SELECT CASE WHEN length(a::text) > length(b::text) THEN a ELSE b END';
	CREATE TABLE odd (id int PRIMARY KEY, v json)});
change(q{'odd', 'v', 'function:public.longer'});
$a->sql(q{INSERT INTO odd VALUES (1, '1')});
$g->sync;
$g->pause;
$a->sql(q{UPDATE odd SET v = '"a\u0000b"'});
$b->sql(q{UPDATE odd SET v = '2'});
$g->resume;
$g->sync;
change(q{'odd', 'v', 'lww'});
$g->sync;
is( losses($_, 'odd'),
	q{strategy_changed|{"id": 1}|v|"\"a\\\\u0000b\""|2},
	'it is on record as text on ' . $_->name) for $g->nodes;

# --- a row that is quarantined meanwhile --------------------------------------------------------
$g->migrate(
	q{CREATE TABLE seat (id int PRIMARY KEY, best int, n int) PARTITION BY LIST (id);
	CREATE TABLE seat_1 PARTITION OF seat FOR VALUES IN (1); INSERT INTO seat VALUES (1, 0)});
change(q{'seat', 'best', 'max'});
$g->sync;
$g->pause;
$a->sql('UPDATE seat SET best = 32');
$b->sql('UPDATE seat SET best = 7');
$g->resume;
$g->sync;
$g->pause;
$a->as_owner->sql('DROP TABLE seat_1');
$b->sql('UPDATE seat SET n = 1');
$g->resume;
$g->sync;
like(change(q{'seat', 'best', 'lww'}), qr/changes 1 row/, 'a quarantined row counts');
$g->sync;
is(losses($_, 'seat'), 'strategy_changed|{"id": 1}|best|32|7', 'it is on record on ' . $_->name)
  for $g->nodes;
is($_->sql(q{SELECT "row" ->> 'best' FROM converge.quarantined_rows}),
	'7', 'the row shows its new value on ' . $_->name)
  for $g->nodes;

# --- many rows ----------------------------------------------------------------------------------
my $count = q{SELECT count(*) FILTER (WHERE kind = 'strategy_changed'),
	count(*) FILTER (WHERE kind = 'overwritten') FROM converge.losses};
like(
	change(q{'many', 'best', 'lww'}),
	qr/\A[^\n]*changes 300 rows of table "many".*100 of the rows(?!.*WARNING)/s,
	'one warning counts the rows of all partitions');
$g->sync;
is($_->sql(qq{$count WHERE "table" = 'many'::regclass}), '100|5', 'a hundred are on record')
  for $g->nodes;
like(
	$a->sql(q{SELECT finding FROM converge.check() WHERE subject ~ 'many'}),
	qr/at least 100 rows with a value that a new strategy has changed/,
	'check() does not take them for all');
$a->server->append_conf('postgresql.conf', 'converge.conflict_limit = 5');
$a->server->restart;
ok($a->wait_for($count, '5|5'), 'at the limit, they push out no other loss');

done_testing();
