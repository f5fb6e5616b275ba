# Votes that would be wrong: by the copy of a disputed row, against a write that came late for a
# migration, and against every node at once.  And what repair() keeps of the rows that it removes.
use strict;
use warnings;
use Converge;
use Damage qw(compare_tables flip);
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "autovacuum = off\n");
my ($healthy, $damaged) = $g->nodes;
my @disputed = qw(known_here known_there unnoticed);
my @tables = (@disputed, qw(t_a t_b t_c));
$g->all("CREATE TABLE $_ (id int PRIMARY KEY, word text)") for @tables;
$healthy->sql("INSERT INTO $_ SELECT i, 'word' FROM generate_series(1, 300) i") for @tables;
$g->wait_converged(@tables);

# --- copies ---------------------------------------------------------------------------------------
flip($damaged, $_, 1) for @disputed;
compare_tables($healthy, 'known_here');
compare_tables($damaged, 'known_there');
my $copy = Converge::Node->new('c', Converge::new_server('c', extension => 1), 'postgres');
$copy->start;
Converge::create_roles($copy->server);
$copy->sql(
	sprintf q{CREATE EXTENSION IF NOT EXISTS pg_converge;
	SELECT converge.join_group('c', '%s user=replicator', '%s user=replicator', ddl => true)},
	$copy->conninfo, $damaged->conninfo);
my @nodes = ($healthy, $damaged, $copy);
$_->wait_synced for @nodes;
compare_tables($_, @disputed) for $copy, $damaged, $healthy;
is($healthy->sql("SELECT DISTINCT word FROM $_"), 'word', "a copy has no vote on a dispute: $_")
  for @disputed;

$healthy->sql("SELECT converge.repair('$_', 'b', 'here')") for @disputed;
$_->wait_synced for @nodes;
is($healthy->sql(q{SELECT DISTINCT kind, lost ->> 'word', kept ->> 'word' FROM converge.losses}),
	'repaired|ward|word', "repair() keeps the peer's version that it overwrites");
my $doubts = 'SELECT relid::regclass FROM converge.doubts';
$copy->sql(q{SELECT converge.repair('known_there', 'b')});
is($copy->sql($doubts), 'known_there', 'a doubt outlasts being equal with one peer');
$copy->sql(q{SELECT converge.repair('known_there', 'a')});
is($copy->sql($doubts), '', 'a doubt ends when the table is equal with all peers');

# --- a late update of a column that has another type by now ---------------------------------------
$g->all('CREATE TABLE late (id int PRIMARY KEY, n converge.pncounter)');
$healthy->sql('INSERT INTO late VALUES (1, 100)');
$_->wait_synced for @nodes;
$_->pause('c'), $copy->pause($_->name) for $g->nodes;
$copy->sql('UPDATE late SET n = n + 5');
$healthy->try('SET converge.ddl_consistency = one; ALTER TABLE late ALTER n TYPE bigint');
$damaged->wait_for('SELECT pg_typeof(n) FROM late', 'bigint');
$_->resume('c'), $copy->resume($_->name) for $g->nodes;
$_->wait_synced for @nodes;
compare_tables($_, 'late') for @nodes;
is($copy->sql('SELECT n FROM late'), 105, 'nodes that could not convert an update have no vote');
$healthy->sql(q{SELECT converge.repair('late', 'c', 'there')});
ok($damaged->happens('SELECT n FROM late', 105), 'a repair brings that update to all nodes');

# --- all nodes are outvoted -----------------------------------------------------------------------
sub ready_ok
{
	my ($expected, $name) = @_;
	Converge::wait_until(
		$name,
		sub {
			join(' ', map { $_->sql('SELECT converge.ready()') } @nodes) eq $expected;
		});
	return pass($name);
}
flip($_, 't_' . $_->name, 200) for @nodes;
$_->wait_synced for @nodes;
compare_tables($_, 't_' . $_->name) for $healthy, $damaged;
ready_ok('f f t', 'outvoted nodes are not ready');
$copy->set('converge.ready', 'off');
ready_ok('t t f', 'outvoted nodes stand in while the last one is out of service');
$copy->set('converge.ready', 'on');
$damaged->set('converge.auto_repair', 'off');
ready_ok('f t t', 'without converge.auto_repair a vote leaves a node ready');
my $advice = q{SELECT command FROM converge.diagnostics WHERE code = 'rows_outvoted'};
is($damaged->sql($advice), '', 'without converge.auto_repair a vote gives no advice');
$damaged->set('converge.auto_repair', 'on');
compare_tables($copy, 't_c');
ready_ok('t t t', 'if all nodes are outvoted, all are ready');
$copy->sql($copy->sql($advice));
ready_ok('f f t', 'a repaired node takes over');
is($copy->sql(q{SELECT count(*) FROM converge.losses WHERE lost ->> 'word' = 'ward'}),
	200, 'repair() keeps our versions that it overwrites');

# --- rows that only one node has ------------------------------------------------------------------
$g->all('CREATE TABLE child (parent int REFERENCES t_c ON DELETE CASCADE, note text)');
my $local = 'SET converge.always_capture = off; SET session_replication_role = replica';
$healthy->sql("$local; INSERT INTO t_c VALUES (1001, 'ours')");
$healthy->sql(q{INSERT INTO child VALUES (1001, 'cascaded')});
$healthy->sql(q{SELECT converge.repair('t_c', 'b', 'there')});
$damaged->sql("$local; INSERT INTO t_c VALUES (1002, 'theirs')");
$healthy->sql(q{SELECT converge.repair('t_c', 'b', 'here')});
is( $healthy->sql(
		q{SELECT string_agg(concat(lost ->> 'word', lost ->> 'note'), ' ' ORDER BY lost::text)
		FROM converge.losses WHERE kind = 'repaired' AND kept IS NULL}),
	'ours theirs cascaded',
	'repair() keeps the rows that it deletes, on either node and through foreign keys');
$healthy->wait_for('SELECT count(*) FROM converge.tombstones', '0');
$healthy->sql(q{SELECT converge.restore('t_c', '{"id": 1002}')});
ok($copy->wait_for('SELECT word FROM t_c WHERE id > 1000', 'theirs'), 'restore() brings one back');

done_testing();
