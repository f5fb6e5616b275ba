# Migrations and a change of a key in the middle of a copy in parts, with and without replicated
# DDL.
use strict;
use warnings;
use Group;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.max_retry_interval = '300ms'\n");

# A group of one.  Its table "big" holds up each database that has the advisory lock 1,
# and is large enough to be asked for before "item".
sub first_node
{
	my ($name, $options) = @_;
	my $node = $g->database($name, 'OWNER shop');
	$node->sql(<<'SQL');
SET ROLE shop;
CREATE FUNCTION gate(id int) RETURNS bool
	LANGUAGE sql AS 'SELECT id <> 300 OR pg_advisory_xact_lock_shared(1) IS NOT NULL';
CREATE TABLE big (id int PRIMARY KEY CHECK (gate(id)), pad text);
INSERT INTO big SELECT i, repeat('x', 1900) FROM generate_series(1, 400) i;
CREATE TABLE item (id int PRIMARY KEY, code text NOT NULL, price int);
INSERT INTO item SELECT i, 'c' || i, nullif(i, 5) FROM generate_series(1, 10) i;
SQL
	$g->create($name, $options);
	return $node;
}

# Join, and run the statements on the member while the rows are copied.  Returns what the call says.
sub join_beside
{
	my ($name, $member, $options, @statements) = @_;
	my $node = $g->database($name, 'OWNER shop');
	my ($holder, $caller) = map { $g->server->background_psql($name, on_error_stop => 0) } 1, 2;
	$holder->query_safe('SELECT pg_advisory_lock(1)');
	$caller->query_until(qr/started/,
		"\\echo started\n" . $g->join_call($name, $member->name, $options) . ";\n");
	$node->wait_for("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted", 1);
	$member->runs_ok("SET ROLE shop; $_", "the member does not wait for the new node: $_")
	  for @statements;
	$holder->quit;
	$caller->query('SELECT 1');
	my $said = $caller->{stderr};
	$caller->quit;
	$g->count_in($name);
	return $said;
}

# --- migrations that are run on each node ---------------------------------------------------------
my $first = first_node('third', 'ddl => false');
my @migration = ('ALTER TABLE item ADD note text', 'CREATE TABLE late (id int PRIMARY KEY)');
like(
	join_beside(
		'fourth', $first, undef, @migration,
		"UPDATE item SET note = 'new'; INSERT INTO late VALUES (1)"),
	qr/could not finish copying.*keeps what it has/s,
	'without replicated DDL the join waits for the migration');
$g->node('fourth')->runs_ok("SET ROLE shop; $_", "the migration can be run on the new node: $_")
  for @migration;
$g->node('fourth')->runs_ok($g->join_call('fourth', 'third'), 'the node joins after its migration');
$g->converged_ok('after a join across migrations by hand', 'big', 'item', 'late');

# --- commands that travel -------------------------------------------------------------------------
$g->count_out($_) for $g->names;
$first = first_node('first', 'ddl => true');
like(
	join_beside(
		'second',
		$first,
		'ddl => true',
		'UPDATE item SET price = 0 WHERE price IS NULL',
		'ALTER TABLE item ALTER price SET NOT NULL',
		'DELETE FROM item WHERE id = 3',
		'ALTER TABLE item DROP CONSTRAINT item_pkey, ADD PRIMARY KEY (code)',
		"DELETE FROM item WHERE code = 'c4'",
		'ALTER TABLE item ALTER price TYPE int8 USING price * 100'),
	qr/has joined the group/,
	'a node joins across a new key and converted values');
$g->node('second')->sql("UPDATE item SET price = price + 1 WHERE code = 'c1'");
$g->converged_ok('after a join across a new key', 'big', 'item');
is( $g->node('second')->sql('SELECT converge_internal.definitions()'),
	$first->sql('SELECT converge_internal.definitions()'),
	'a node that has joined across a new key has the same definitions');

done_testing();
