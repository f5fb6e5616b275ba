# A job creates and drops a table again and again.  Each run costs the same, and what it leaves in
# our tables is removed once no member can need it.
use strict;
use warnings;
use Converge;
use Gaps qw(resync_of);
use Test::More;

my $g = Converge->new_group(local_ddl => 1);
my ($a, $b) = $g->nodes;
my $owner = $a->as_owner;
my $job =
	"CREATE TABLE stage (id serial PRIMARY KEY, x text); INSERT INTO stage (x) VALUES ('x'); "
  . "DROP TABLE stage";
my $left = 'SELECT ' . join ', ',
  map { "(SELECT count(*) FROM converge.$_)" }
  qw(commands command_results table_history gone_tables),
  "notes WHERE kind <> 'forgetting'", "descriptors WHERE position('stage' IN body) > 0",
  'record_keys WHERE key = 0';

sub rows_read
{
	return $owner->sql(
		"BEGIN; $job; SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0))
			FROM pg_stat_xact_user_tables WHERE schemaname = 'converge'; COMMIT");
}

sub set_hint_age
{
	my ($node, $age) = @_;
	$node->sql("ALTER SYSTEM SET converge.max_hint_age = '$age'");
	$node->sql('SELECT pg_reload_conf()');
	return;
}

# --- the cost of a run ---
$g->all('CREATE TABLE kept (id int PRIMARY KEY); CREATE TABLE stage_old (id int PRIMARY KEY)');
$owner->sql("BEGIN; $job; COMMIT;" x 2);
my $few = rows_read();
$owner->sql("BEGIN; $job; COMMIT;" x 15);
cmp_ok(rows_read(), '<=', $few + 5,
	'a run reads no more rows of ours after many runs than after two');
$owner->sql('INSERT INTO stage_old VALUES (1)');
$g->converged_ok('all runs arrive', 'stage_old');
$b->server->stop;
$b->server->backup_fs_cold('old');
$b->start;
$b->wait_ready;

# --- a command that has failed on one node keeps all later ones ---
$b->sql('CREATE VIEW in_the_way AS SELECT FROM stage_old');
$owner->sql('DROP TABLE stage_old');
$owner->sql(
	"CREATE TABLE stage_$_ (id int PRIMARY KEY); INSERT INTO stage_$_ VALUES (1);
	DROP TABLE stage_$_"
) for 1 .. 3;
$owner->sql("COMMENT ON TABLE kept IS 'again';" x 4);
$b->wait_for('SELECT count(*) FROM converge.command_results WHERE error IS NOT NULL', 1);
set_hint_age($_, '1s') for $a, $b;
ok( $b->wait_for('SELECT count(*) FROM converge.commands', 13),
	'the runs before a failed command are forgotten');
$b->sql(
	'DROP VIEW in_the_way;
	SELECT converge.run_ddl(id) FROM converge.command_results WHERE error IS NOT NULL'
);
ok($_->wait_for($left, '3|3|1|0|3|0|3'),
	'once the failed command has run, only what still matters is left on ' . $_->name)
  for $a, $b;
is( $a->sql(
		'SELECT string_agg(left(command, 17), \', \' ORDER BY issued_at) FROM converge.commands'),
	'CREATE TABLE kept, COMMENT ON TABLE , COMMENT ON TABLE ',
	'the commands of the existing table are kept, with its first and last comment');
ok($a->wait_for('SELECT count(*) < 20 FROM converge.seen_commands'),
	'the list of commands that were seen is short too');

# --- a node that is away keeps everything; one that is restored catches up without the commands ---
$b->server->stop;
$owner->sql("BEGIN; $job; COMMIT");
$owner->sql(
	'CREATE TABLE stage (id int PRIMARY KEY, other text);
	CREATE TABLE stage_old (id text PRIMARY KEY)'
);
$owner->sql("INSERT INTO stage VALUES (1, 'new'); INSERT INTO stage_old VALUES ('new')");
$a->wait_for("SELECT max(issued_at) < now() - interval '5s' FROM converge.commands");
is($a->sql('SELECT count(*) FROM converge.commands'),
	7, 'nothing is forgotten while a member is away');
my $server = PostgreSQL::Test::Cluster->new('restored');
$server->init_from_backup($b->server, 'old');
$server->start;
$b = $g->{nodes}{b} = Converge::Node->new('b', $server, 'postgres');
$b->wait_ready;
$g->set_peers('a', 'b');
$g->converged_ok('a node from an older backup drops the table whose commands are forgotten',
	qw(stage stage_old));
is($b->sql(resync_of('a', 'state')), 'done',
	'the restored node resyncs, though the log is not cut');
is($b->sql('SELECT count(*) FROM converge.command_results WHERE error IS NOT NULL'),
	0, 'no command fails on the restored node');

# --- numbers go on beyond 16 bits ---
$a->sql(<<'SQL');
INSERT INTO converge.notes
	VALUES ('a:' || (extract(epoch FROM now() - '2000-01-01 UTC') * 1e6)::int8, 'dropped',
	'{"schema": "public", "table": "often", "number": 29998}')
SQL
$owner->sql(
	'CREATE TABLE often (id int PRIMARY KEY); INSERT INTO often VALUES (1); DROP TABLE often;' x 3
	  . 'CREATE TABLE often (id int PRIMARY KEY); INSERT INTO often VALUES (2)');
$g->converged_ok('a name is used more than 30,000 times', 'often');
is($b->sql("SELECT number FROM converge.table_history WHERE relid = 'often'::regclass"),
	32770, 'no number of a table is used twice');

done_testing();
