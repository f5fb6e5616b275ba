# Migrations of nodes that can talk: they take turns, and hold each other's writers.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], topology => 'chain');
my ($one, $two, $three) = map { $_->as_owner } $g->nodes;
my $waiting = q{SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'
	AND wait_event_type = 'Extension' AND usename = 'application'};

sub session
{
	return $_[0]->server->background_psql(
		$_[0]->dbname,
		extra_params => [qw(-U application)],
		on_error_stop => 0);
}

# Sends statements without waiting for them.
sub tell_session { return $_[0]->query_until(qr/started/, "\\echo started\n$_[1];\n") }

sub last_state { return ($_[0]->query('\echo :LAST_ERROR_SQLSTATE'))[0] }

$g->migrate(
	'CREATE TABLE schema_migrations (version int PRIMARY KEY);
	CREATE TABLE item (id int PRIMARY KEY, price int);
	CREATE TABLE other (id int PRIMARY KEY); INSERT INTO item VALUES (1, 1), (2, 2)');

# --- two nodes at once, which are not even peers --------------------------------------------------
my $migration = 'BEGIN; SELECT FROM schema_migrations; ALTER TABLE item ADD cents bigint;
	UPDATE item SET cents = price * 100;
	ALTER TABLE item DROP price; ALTER TABLE item RENAME cents TO price;
	INSERT INTO schema_migrations VALUES (1)';
my ($first, $second) = map { session($_) } $one, $three;
$first->query_safe($migration);
tell_session($second, 'BEGIN; SELECT FROM schema_migrations; ALTER TABLE item ADD cents bigint');
ok($g->node('c')->wait_for($waiting, '1'), 'the second migration waits');
$two->fails_ok("SET lock_timeout = '200ms'; UPDATE item SET price = 9",
	'55P03', qr/migration/, 'writers of a table wait for its migration');
$two->runs_ok('INSERT INTO other VALUES (1)', 'writers of other tables do not wait');
$two->fails_ok("SET lock_timeout = '200ms'; SELECT sum(price) FROM item",
	'55P03', qr/migration/, 'readers of a table wait for its migration, as on one server');
$first->query_safe('COMMIT');
is(last_state($second), '40001', 'the second migration fails when the first has arrived');
$second->query('ROLLBACK');
is($three->sql('SELECT version FROM schema_migrations'),
	'1', 'a retry of the second migration would find nothing to do');
$two->sql('UPDATE item SET price = price + 1 WHERE id = 1');
$g->converged_ok('after two migrations at once', 'item');
is($three->sql('SELECT sum(price) FROM item'), '301', 'the rows are migrated only once');

# --- a tool that reads its versions in a transaction of their own ---------------------------------
$second->query('SELECT FROM schema_migrations');
$one->sql('BEGIN; CREATE TABLE tax (rate int); INSERT INTO schema_migrations VALUES (2); COMMIT');
$second->query('CREATE TABLE IF NOT EXISTS later (n int)');
like($second->{stderr} . last_state($second),
	qr/40001/, 'a step that was decided on too early fails');
$second->query('CREATE TABLE IF NOT EXISTS later (n int)');
is($three->sql(q{SELECT to_regclass('later')}),
	'later', 'a step that was too early succeeds when it is repeated');

# --- a tool that records a committed step, while that of another node tries the lock table --------
$g->migrate(
	'CREATE TABLE databasechangelog (id int PRIMARY KEY);
	CREATE TABLE databasechangeloglock (locked bool PRIMARY KEY)'
);
$second->{stderr} = '';
$second->query('SELECT FROM databasechangelog, databasechangeloglock');
$one->sql('INSERT INTO databasechangeloglock VALUES (false)');
$second->query('INSERT INTO databasechangelog VALUES (1)');
is($three->sql('SELECT count(*) FROM databasechangelog'), '1', 'the step is recorded');
$second->query('UPDATE databasechangeloglock SET locked = true');
like(
	$second->{stderr},
	qr/changed table "databasechangeloglock"/,
	'only a write to the table that has changed fails');

# --- a tool tries its lock just after that of another node has taken it ---------------------------
$second->{stderr} = '';
$second->query('SELECT FROM databasechangeloglock');
$one->sql('UPDATE databasechangeloglock SET locked = true');
is( $second->query('UPDATE databasechangeloglock SET locked = true WHERE NOT locked RETURNING 1')
	  . $second->{stderr},
	'',
	'an attempt at a lock that is taken finds no row, and does not fail');
$second->quit;

# --- the migration has the rows that were written before it ---------------------------------------
my $writer = session($three);
$writer->query_safe('BEGIN; INSERT INTO item VALUES (3, 300)');
tell_session(
	$first,
	'BEGIN; ALTER TABLE item ADD slug text; UPDATE item SET slug = id;
	ALTER TABLE item ALTER slug SET NOT NULL; COMMIT'
);
ok($g->node('a')->wait_for($waiting, '1'), 'a migration waits for a writer on another node');
$writer->query_safe('COMMIT');
$writer->quit;
$first->query_safe('SELECT');
$g->converged_ok('after a migration has waited for a writer', 'item');
is($two->sql('SELECT string_agg(slug, $$ $$ ORDER BY id) FROM item'),
	'1 2 3', 'the row of the awaited writer is migrated too');

# --- the migrating node is lost -------------------------------------------------------------------
$first->query_safe('BEGIN; ALTER TABLE item DROP slug');
$two->fails_ok("SET lock_timeout = '100ms'; DELETE FROM item",
	'55P03', qr/migration/, 'an open migration holds its table on another node');
$one->server->stop('immediate');
$first->{run}->kill_kill;
$_->runs_ok("SET lock_timeout = '20s'; UPDATE item SET price = 7 WHERE id = 3",
	'the hold ends on ' . $_->name)
  for $two, $three;

# --- a node is down -------------------------------------------------------------------------------
my ($rc, undef, $said) = $two->try('ALTER TABLE item ADD CHECK (price > 0)');
like(
	"$rc $said",
	qr/^0 .*WARNING:  migration goes on without node "a"/s,
	'a migration goes on without a node that is down');
($rc) = $two->try('SET converge.ddl_consistency = quorum; ALTER TABLE item ADD x int');
is($rc, 0, 'a migration that asks for a majority goes on while one node is down');
($rc, undef, $said) = $two->try("SET converge.ddl_consistency = 'ALL'; ALTER TABLE item ADD y int");
like(
	$said,
	qr/cannot migrate without all nodes.*"a"/s,
	'a migration that asks for all nodes fails while one is down');
$one->start;
$g->converged_ok('the node catches up', 'item');
is(join('', $g->all('SELECT string_agg(error, $$; $$) FROM converge.command_results')),
	'', 'no command has failed');

done_testing();
