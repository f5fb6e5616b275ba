# Changes of keys beside nodes that are lost, joining or leaving, or have quarantined changes.
use strict;
use warnings;
use Group;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.max_retry_interval = '1s'\n");
my $server = $g->server;
my ($paris, $london) = map { $g->database($_, 'OWNER shop') } qw(paris london);
$paris->sql('SET ROLE shop; CREATE TABLE item (id int PRIMARY KEY, code int NOT NULL)');
$g->create('paris', 'ddl => true');
$g->join('london', 'paris', 'ddl => true');

sub finding
{
	my ($code, $columns) = @_;
	return "SELECT $columns FROM converge.diagnostics WHERE code = '$code'";
}

sub rekey
{
	my ($to) = @_;
	return "SET ROLE shop; ALTER TABLE item DROP CONSTRAINT item_pkey, ADD PRIMARY KEY ($to)";
}

# --- a primary key is added while a node has lost its database ---
$paris->sql('SET ROLE shop; CREATE TABLE link (a int, b int); INSERT INTO link VALUES (1, 1)');
$g->wait_converged('link');
$server->safe_psql('postgres', 'DROP DATABASE london WITH (FORCE)');
$g->count_out('london');
$paris->try('SET ROLE shop; ALTER TABLE link ADD PRIMARY KEY (a, b)');
my $change_key = $paris->sql(finding('key_pending', 'command'));
is($change_key, "SELECT converge.change_key('public.link');",
	'check() names a key that is pending');
$london = $g->database('london', 'OWNER shop');
$g->join('london', 'paris', 'ddl => true');
$london->sql('UPDATE link SET b = 2');
$g->converged_ok('a node joins while a key is pending', 'link');

# --- a join that stands still ---
my $tokyo = $g->database('tokyo', 'OWNER shop');
my ($holder, $caller) = map { $server->background_psql('tokyo', on_error_stop => 0) } 1, 2;

# It is kept at the end of its copy, for it cannot read a table whose key is being changed.
$holder->query_safe(
	q{SELECT pg_advisory_lock(1); ALTER TABLE converge.joining ADD CONSTRAINT gate
		CHECK (CASE state WHEN 'catching up' THEN pg_advisory_xact_lock_shared(1)::text = '' END)});
$caller->query_until(qr/started/,
	"\\echo started\n" . $g->join_call('tokyo', 'paris', 'ddl => true') . ";\n");
ok( $tokyo->wait_for(
		"SELECT count(*) > 0 FROM pg_locks
		WHERE locktype = 'advisory' AND objid = 1 AND NOT granted"
	),
	'a node is copying rows');
my $migration = $server->background_psql('paris');
$migration->query_safe("SET client_min_messages = warning; BEGIN; $change_key");
is( $london->sql(finding('key_changing', 'level, subject')),
	'warn|table link',
	'a change of a key does not wait for a joining node');
$holder->quit;
ok($tokyo->wait_for('SELECT state FROM converge.stat_join', 'done'), 'the node catches up');
is($tokyo->sql('SELECT state FROM converge.nodes WHERE is_local'),
	'joining', 'the node is still joining after it has caught up');
$migration->query_safe('COMMIT');
$caller->query('SELECT 1');
like($caller->{stderr}, qr/has joined the group/, 'the join ends with the migration');
$caller->quit;
$g->count_in('tokyo');
$tokyo->sql('UPDATE link SET b = 3');
$g->converged_ok('the new node writes under the new key', 'link');
is($_->sql('SELECT count(*) FROM converge.tables WHERE keyless'),
	'0', $_->name . ' has the new key')
  for $g->nodes;
$tokyo->try('SELECT converge.leave_group()');
$g->count_out('tokyo');
$paris->set('converge.accept_peers', '');
$paris->try(sprintf "SELECT converge.add_peer('tokyo', '%s')", $g->address('tokyo'));
ok($paris->wait_for(finding('peer_removed', 'command'), "SELECT converge.remove_peer('tokyo');"),
	'check() names a peer that has left');
$paris->sql("SELECT converge.remove_peer('tokyo')");

# --- a node dies inside a change ---
$migration->query_safe('BEGIN; ' . rekey('code'));
$london->pause('paris');
$paris->pause('london');
$migration->quit;
$g->take_down('paris');
ok($london->wait_for(finding('key_changing', 'level, subject'), 'fail|table item'),
	'check() names a table that a dead node holds');
$g->bring_up('paris');
$london->resume('paris');
$paris->resume('london');
ok($london->wait_for(finding('key_changing', 'count(*)'), '0'),
	'the hold ends when the dead node is back');

# --- quarantined changes are not applied ---
$london->sql(<<'SQL');
SET converge.replicate_ddl = off;
SET ROLE shop;
CREATE FUNCTION broken() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM 1 / 0; RETURN new; END';
CREATE TRIGGER broken BEFORE INSERT ON item FOR EACH ROW EXECUTE FUNCTION broken();
ALTER TABLE item ENABLE REPLICA TRIGGER broken;
SQL
$paris->sql('INSERT INTO item VALUES (1, 10), (2, 20)');
ok($london->wait_for('SELECT count(*) FROM converge.stuck_entries', '1'), 'an entry is stuck');
$london->try("SELECT converge.quarantine_stuck('paris')");
$paris->fails_ok(
	rekey('code'), '55000',
	qr/Node "london" has quarantined/,
	'quarantined changes keep the key from changing');
$london->fails_ok(
	rekey('code'), '55000',
	qr/This node has changes set aside/,
	'quarantined changes keep their own node from changing the key');
$paris->fails_ok(
	'SELECT converge.leave_group()',
	'55000',
	qr/"london" has changes set aside/,
	'quarantined changes keep their writer from leaving');
$london->sql(
	'SET converge.replicate_ddl = off; DROP TRIGGER broken ON item;
	SELECT converge.retry_quarantined()'
);
like(
	($paris->try(rekey('code') . '; RESET ROLE; SELECT converge.leave_group()'))[2],
	qr/is now the key.*has left/s,
	'changing the key and leaving work after a retry');
is($london->sql('SELECT count(*) FROM item'), '2', 'no quarantined row is lost');

done_testing();
