# This library on the SQL objects of a release before the floor: reads and dumps go on, nothing is
# written that would not be captured, and ALTER EXTENSION UPDATE ends the refusals.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils qw(run_command);
use Release;
use Test::More;

my $refusal = qr/has not been updated.*Run ALTER EXTENSION pg_converge UPDATE/s;
my %built = (
	'0.5.0' => Converge::built_release('0.5.0'),
	'1.0.0' => Converge::built_release('1.0.0'));

for my $release (sort keys %built)
{
	my @names = map { $_ . $release =~ tr/.//dr } qw(a b);
	my $g = Converge->new_group(
		names => \@names,
		installs => { map { $_ => Release::copy($built{$release}) } @names });
	my ($node, $peer) = $g->nodes;
	my $app = $node->as_owner;
	$app->sql(
		q{CREATE TABLE item (id serial PRIMARY KEY, name text);
		CREATE TABLE line (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY);
		CREATE TABLE visit (page text); CREATE VIEW named AS SELECT * FROM item;
		CREATE TABLE sale (id int PRIMARY KEY) PARTITION BY RANGE (id);
		CREATE TABLE sale_1 PARTITION OF sale DEFAULT;
		CREATE TABLE draft (id int PRIMARY KEY); SELECT converge.unreplicate('draft');
		INSERT INTO item (name) VALUES ('bolt'); INSERT INTO visit VALUES ('home')});
	$g->sync;
	$node->sql('CREATE DATABASE only_types');
	$node->server->safe_psql('only_types', 'CREATE EXTENSION pg_converge');
	$_->server->stop for $g->nodes;
	Release::update($_) for $g->nodes;
	$_->server->start for $g->nodes;

	$app->fails_ok($_, '55000', $refusal, "$release: refused: $_")
	  for "INSERT INTO item VALUES (7, 'nut')", "UPDATE named SET name = 'nut'",
	  'DELETE FROM item', 'TRUNCATE item', "COPY visit FROM STDIN;\nnews\n\\.\n",
	  'INSERT INTO sale VALUES (1)', 'INSERT INTO sale_1 VALUES (1)',
	  'MERGE INTO item USING draft ON false WHEN NOT MATCHED THEN INSERT VALUES (8)',
	  'DELETE FROM visit',
	  "SELECT nextval('item_id_seq')", "SELECT nextval('item_id' || '_seq')",
	  'INSERT INTO line DEFAULT VALUES', 'ALTER TABLE item ADD price int', 'DROP TABLE item',
	  'CREATE TABLE later (id int PRIMARY KEY)', 'GRANT SELECT ON item TO PUBLIC',
	  'EXPLAIN ANALYZE CREATE TABLE later AS SELECT 1 AS id';
	$node->fails_ok($_, '55000', $refusal, "$release: refused to a superuser: $_")
	  for "SET converge.fast_capture = off; INSERT INTO item VALUES (7, 'nut')",
	  "SET session_replication_role = replica; INSERT INTO item VALUES (7, 'nut')",
	  "BEGIN; ALTER EXTENSION pg_converge UPDATE; UPDATE item SET name = 'x'; ROLLBACK;
		DELETE FROM item", "SELECT converge.hello('')", "SELECT converge.replicate('draft')",
	  'SELECT converge.next_id()', 'SELECT converge.own_sequences(1, 16)',
	  "SELECT converge.unreplicate('item')", 'SELECT * FROM converge.check()';
	is($app->sql('SELECT converge.ready()'), 'f', "$release: the node is not ready");
	is($app->sql('SELECT name, page FROM named, visit'), 'bolt|home', "$release: reads go on");
	$app->runs_ok(
		'INSERT INTO draft VALUES (1); CREATE TEMP TABLE t AS SELECT name FROM item;
		CREATE INDEX ON t (name); DROP TABLE t; VACUUM ANALYZE item',
		"$release: so do local writes, temporary tables and maintenance");
	is( $node->server->safe_psql(
			'only_types', 'CREATE TABLE t (id serial); INSERT INTO t DEFAULT VALUES RETURNING id'),
		1,
		"$release: a database that is no node refuses nothing");

	for my $role ($Converge::owner, $node->sql('SELECT current_user'))
	{
		my ($dump, $errors) = run_command([ 'pg_dump', '-U', $role, '-d', $node->connstr ]);
		is($errors, '', "$release: $role can dump");
		like($dump, qr/\tbolt\n.*dump complete/s, "$release: that dump has the rows");
	}

	my $update = $node->server->background_psql($node->dbname);
	$update->query_safe('BEGIN; SET LOCAL client_min_messages = error');
	$update->query_safe(
		"ALTER EXTENSION pg_converge UPDATE; INSERT INTO item (name) VALUES ('nut')");
	ok( $node->happens(
			q{SELECT count(*) > 0 FROM pg_locks WHERE locktype = 'transactionid' AND NOT granted}),
		"$release: the manager waits for the update");
	$update->query_safe('COMMIT');
	$update->quit;
	ok( $node->happens(q{SELECT last_error ~ 'has not been updated' FROM converge.stat_peers}, 't'),
		"$release: a peer is told why the other node does not serve it");
	$peer->sql('ALTER EXTENSION pg_converge UPDATE');
	ok($peer->happens('SELECT string_agg(name, \' \' ORDER BY name) FROM item', 'bolt nut'),
		"$release: a write in the transaction of the update is captured");
	$g->converged_ok("$release: the nodes are equal", qw(item visit sale line));
	$_->server->stop for $g->nodes;
}

done_testing();
