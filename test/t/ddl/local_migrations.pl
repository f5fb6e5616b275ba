# Where DDL is not replicated, a migration that writes replicated rows gets a warning.  Its run on
# a second node is refused, or else check() reports it.
use strict;
use warnings;
use Converge;
use Test::More;

my $group = Converge->new_group(ddl => 0);
my ($first, $second) = map { $_->as_owner } $group->nodes;
my $twice = q{SELECT string_agg(subject, ', ' ORDER BY subject) FROM converge.diagnostics
	WHERE code = 'migration_wrote_twice'};
my $warning = qr/WARNING:  migration has written rows of replicated table/;

$group->migrate(
	q{CREATE TABLE schema_migrations (version text PRIMARY KEY, at timestamptz DEFAULT now());
	CREATE TABLE item (id int PRIMARY KEY, price int);
	CREATE TABLE post (id int PRIMARY KEY, n int)});
$group->replicate(qw(item post)) if Converge::by_hand();
$first->sql('INSERT INTO item VALUES (1, 12); INSERT INTO post VALUES (1, 0)');
$group->wait_converged(qw(item post));

# Runs SQL on a node, and returns its warnings.
sub warnings_of
{
	my ($node, $sql) = @_;
	my ($failed, undef, $messages) = $node->try($sql);
	die $messages if $failed;
	return $messages;
}

# Runs the command of the finding on the second node, and waits until both nodes have none.
sub acknowledge
{
	$second->sql($second->sql($twice =~ s/subject, ', '/command, ' '/r));
	return ok(
		$first->happens($twice, '') && $second->happens($twice, ''),
		'the command of the finding ends it on both nodes');
}

# --- what is no such migration --------------------------------------------------------------------
for my $sql (
	q{BEGIN; ALTER TABLE item ADD code uuid DEFAULT converge.uuid7();
		INSERT INTO schema_migrations VALUES ('1'); COMMIT},
	q{BEGIN; UPDATE item SET price = 0 WHERE false;
		INSERT INTO schema_migrations VALUES ('2'); COMMIT},
	q{BEGIN; CREATE TEMP TABLE load (id int); CREATE INDEX ON load (id);
		UPDATE post SET n = 1; COMMIT},
	q{BEGIN; ALTER TABLE post ADD gone int; UPDATE post SET n = 2; ROLLBACK; UPDATE post SET n = 0})
{
	unlike(warnings_of($_, $sql), $warning, 'no warning for ' . substr $sql, 7, 30)
	  for $first, $second;
}
$group->wait_converged(qw(item post));
is($first->sql($twice), '', 'none of these is a finding');

# --- a migration that a tool records --------------------------------------------------------------
like(
	warnings_of(
		$first,
		q{BEGIN; UPDATE item SET price = 1200 WHERE id = 1;
		INSERT INTO schema_migrations VALUES ('3'); COMMIT}),
	qr/$warning "item".*write rows on one node only/s,
	'a migration of a tool that writes replicated rows gets a warning');
$group->wait_converged('item');
is($second->sql($twice), '', 'one run is no finding');
my $again = q{UPDATE item SET price = price * 100; INSERT INTO schema_migrations VALUES ('3')};
$second->fails_ok(
	"BEGIN; $again; COMMIT",
	'55000',
	qr/rows of table "item" on node "${\ $first->name }" already/,
	'its second run is refused');
is($second->sql('SELECT price FROM item'), '1200', 'the rows are written once');
like(
	warnings_of(
		$second,
		q{UPDATE item SET price = 120000 WHERE id = 1; INSERT INTO schema_migrations VALUES ('3')}),
	$warning,
	'so does its second run, with other values and without a transaction');
ok($_->happens($twice, 'table item'), 'the second run is a finding on ' . $_->name)
  for $first, $second;
acknowledge();

like(
	warnings_of(
		$_,
		q{SET converge.ddl_consistency = 'one'; BEGIN; UPDATE item SET price = 1;
		INSERT INTO schema_migrations VALUES ('3a'); COMMIT}),
	$warning,
	'a setting overrules the refusal on ' . $_->name) for $first, $second;
ok($first->happens($twice, 'table item') && $second->happens($twice, 'table item'),
	'that is a finding too');
acknowledge();

# Returns a migration that adds to the price, and that a tool records with this version.
sub raising
{
	return "UPDATE item SET price = price + 1; INSERT INTO schema_migrations VALUES ('$_[0]')";
}

# Starts SQL on a node as a superuser, and returns the session.
sub begin_on
{
	my ($node, $sql) = @_;
	my $session = $node->server->background_psql($node->dbname, on_error_stop => 0);
	$session->query_until(qr/started/, "\\echo started\n$sql;\n");
	return $session;
}

# Ends such a session, and returns its messages.
sub messages_of
{
	$_[0]->quit;
	return $_[0]{stderr};
}

# --- while the first node runs its next migration ---
$group->migrate('CREATE TABLE note (id serial PRIMARY KEY)');
warnings_of($first, raising('3b'));
my $next = begin_on($first, 'BEGIN');
$next->query_safe('ALTER TABLE note ADD body text; ALTER SEQUENCE note_id_seq RENAME TO numbers');
$second->fails_ok('BEGIN; ' . raising('3b') . '; COMMIT',
	'55000', qr/already/, 'the locks of its next migration do not hide the first run');
$next->quit;

# --- on both nodes at once ---
for my $case (
	[ $first, $second, '3c', qr/is committing it too/ ],
	[ $second, $first, '3d', qr/on node "\w+" already/ ])
{
	my ($early, $late, $version, $refusal) = @$case;
	my $in_commit = q{SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'
		AND query = 'COMMIT;' AND wait_event_type IN ('Lock', 'Extension')};
	my $migration = 'BEGIN; ' . raising($version) . '; COMMIT';

	$group->wait_converged('item');
	my $price = $first->sql('SELECT price FROM item');
	my $brake = begin_on($early, 'BEGIN');
	$brake->query_safe('LOCK converge.log IN SHARE MODE');
	my @runs = begin_on($early, $migration);
	$group->node($early->name)->wait_for($in_commit, '1') or die 'the commit does not wait';
	push @runs, begin_on($late, $migration);
	my $is_later_name = $late->name gt $early->name;
	my $messages = $is_later_name ? messages_of($runs[1]) : undef;
	$is_later_name or $group->node($late->name)->wait_for($in_commit, '1') or die 'no wait';
	$brake->quit;
	like($messages // messages_of($runs[1]), $refusal, 'of two at once, one is refused');
	unlike(messages_of($runs[0]), qr/ERROR/, 'the other commits');
	$group->wait_converged('item');
	is($late->sql('SELECT price FROM item'), $price + 1, 'the rows are written once');
}

# --- after a rollback ---
my $undo = q{UPDATE item SET price = price - 1; DELETE FROM schema_migrations WHERE version = '3e'};
warnings_of($first, "BEGIN; $_; COMMIT")
  for raising('3e'), $undo, q{INSERT INTO schema_migrations VALUES ('3e')};
$second->runs_ok('BEGIN; ' . raising('3e') . '; COMMIT',
	'a migration that was rolled back, and then only marked as done, runs on the other node');
warnings_of($first, "BEGIN; $_; COMMIT") for raising('3f'), $undo =~ s/3e/3f/r, raising('3f');
$second->fails_ok(
	'BEGIN; ' . raising('3f') . '; COMMIT', '55000',
	qr/already/, 'one that was run again after its rollback does not');

# --- tenants, which have a tool's table each, and write to one shared table ---
my $tenant = sub { 'BEGIN; ' . raising('1') =~ s/schema_migrations/$_[0].$&/r . '; COMMIT' };
$_->sql(
	'CREATE SCHEMA acme CREATE TABLE schema_migrations (version text);
	CREATE SCHEMA bolt CREATE TABLE schema_migrations (version text)') for $group->nodes;
for my $node ($group->nodes)
{
	my $owner = $first->sql('SELECT current_user');
	$node->sql("GRANT ALL ON SCHEMA $_ TO $owner; GRANT ALL ON $_.schema_migrations TO $owner")
	  for qw(acme bolt);
}
warnings_of($first, $tenant->($_)) for qw(acme bolt);
$second->fails_ok($tenant->($_), '55000', qr/already/, "the second run for $_ is refused")
  for qw(acme bolt);
warnings_of($first, $tenant->('acme') =~ s/'1'/'2'/r);
$second->runs_ok($tenant->('bolt') =~ s/'1'/'2'/r, 'the same version of another tenant runs');

# Returns a step of a tool that keeps only its current version.
sub step
{
	my ($from, $to) = @_;
	return "BEGIN; UPDATE item SET price = price + $to - $from;
		UPDATE alembic_version SET version_num = '$to' WHERE version_num = '$from'; COMMIT";
}
$group->migrate(
	q{CREATE TABLE alembic_version (version_num text); INSERT INTO alembic_version VALUES ('1')});
warnings_of($first, step(1, 2));
$second->fails_ok(step(1, 2), '55000', qr/already/, 'a tool that updates its version is refused');
warnings_of($second, $_) for q{UPDATE alembic_version SET version_num = '2'}, step(2, 3);
$second->runs_ok(step(3, 2), 'but not when it goes back to the version of the other node');
ok($second->happens($twice, 'table item'), 'check() still reports versions that ran on both');
acknowledge();

# --- a migration that is a script -----------------------------------------------------------------
my $script = 'BEGIN; ALTER TABLE post ADD replies int; UPDATE post SET replies = 3; COMMIT';
like(warnings_of($first, $script), qr/$warning "post"/, 'DDL with an UPDATE gets a warning');
warnings_of($second, lc $script =~ s/ /\n  /gr);
ok($first->happens($twice, 'table post'), 'its second run is a finding, however it is spelled');
acknowledge();

# --- as the manual advises ------------------------------------------------------------------------
$group->migrate(
	q{BEGIN; ALTER TABLE item ADD cents int; INSERT INTO schema_migrations VALUES ('4'); COMMIT});
unlike(warnings_of($first, 'UPDATE item SET cents = price'),
	$warning, 'rows that are written apart from the migration get no warning');

done_testing();
