# Columns whose values merge are dropped and added again under their names, on one node
# after the other, while all write: nothing of the old ones comes back.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(ddl => 0, exclude => 'all', names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
my $columns =
	"n converge.pncounter DEFAULT 0, s converge.gset DEFAULT '{}', m converge.orset DEFAULT '{}', "
  . "k int DEFAULT 0";

$g->all("CREATE TABLE t (id int PRIMARY KEY, u int UNIQUE, v int, $columns)");
$g->replicate('t');
$a->sql("SELECT converge.set_strategy('t', 'k', 'counter')");
$a->sql("INSERT INTO t SELECT i, i, 0, 10, '{old}', '{old}', 10 FROM generate_series(1, 9) i");
$g->converged_ok('before the migration', 't');

# --- a deleted row, and a quarantined one ------------------------------------------------
$a->sql('DELETE FROM t WHERE id = 9');
$a->pause('b');
$b->pause('a');
$_->pause('c') for $a, $b;
$a->sql("INSERT INTO t VALUES (20, 20, 0, 10, '{old}', '{old}', 10)");
$b->sql("INSERT INTO t VALUES (21, 20, 0, 10, '{old}', '{old}', 10)");
$a->resume('b');
$b->resume('a');
$_->resume('c') for $a, $b;
ok($_->wait_for('SELECT count(*) FROM converge.quarantine', '1'),
	'a row is quarantined on ' . $_->name)
  for $g->nodes;
$g->converged_ok('after a row is deleted', 't');

# --- a and c are migrated first ----------------------------------------------------------
my $migration = 'ALTER TABLE t DROP n, DROP s, DROP m, DROP k; ALTER TABLE t '
  . join(', ', map { "ADD $_" } split /, /, $columns);
$_->sql($migration) for $a, $c;
$a->sql("SELECT converge.set_strategy('t', 'k', 'counter')");
my $add = sub {
	my ($node, $what, $where) = @_;
	$node->sql(
		"UPDATE t SET n = n + 1, s = s OPERATOR(converge.+) ARRAY['$what'],
		m = m OPERATOR(converge.+) ARRAY['$what'], k = k + 1 WHERE $where"
	);
};
$add->($b, 'b', 'id IN (1, 2, 3)');
$b->sql("INSERT INTO t VALUES (10, 10, 0, 70, '{b}', '{b}', 70); UPDATE t SET v = 1 WHERE id = 4");
ok($_->wait_for('SELECT sum(v) FROM t', '1'), 'what the other writes is taken on ' . $_->name)
  for $a, $c;
is($_->sql('SELECT n::bigint, s::text[], m::text[], k FROM t WHERE id IN (1, 10) ORDER BY id'),
	"0|{}|{}|0\n0|{}|{}|0", 'values of dropped columns are not taken')
  for $a, $c;
$add->($a, 'a', 'id IN (2, 3, 4)');

# --- and then b ---------------------------------------------------------------------------
$b->sql($migration);
$add->($b, 'new', 'id IN (3, 4)');
$a->sql('INSERT INTO t (id, u, v) VALUES (9, 9, 0); UPDATE t SET u = 100 + id WHERE id = 20');
ok($_->wait_for('SELECT count(*) FROM converge.quarantine', '0'),
	'the quarantined row is back on ' . $_->name)
  for $g->nodes;
$g->converged_ok('after the migration', 't');
for my $n ($g->nodes)
{
	is( $n->sql(
			'SELECT id, n::bigint, s::text[], m::text[], k FROM t
			WHERE n::bigint > 0 OR k > 0 ORDER BY id'
		),
		"2|1|{a}|{a}|1\n3|2|{a,new}|{a,new}|2\n4|2|{a,new}|{a,new}|2",
		'the new columns have only what was written to them, on ' . $n->name);
	is($n->sql("SELECT count(*) FROM t WHERE 'old' = ANY (s::text[] || m::text[])"),
		'0', 'rows that were deleted or quarantined have no old values');
	is($n->sql('SELECT count(*) FROM converge.former_columns'),
		'0', 'no node is waited for after all are migrated');
}

# --- a table without rows -----------------------------------------------------------------------
$g->all('CREATE TABLE vacant (id int PRIMARY KEY, n converge.pncounter DEFAULT 0)');
$g->replicate('vacant');
my $told = q{SELECT count(*) FROM converge.peer_facts, converge.check()
	WHERE about -> 'tables' ? 'public.vacant' AND subject = 'sync'};
ok($a->wait_for($told, '2'), 'the other nodes have the empty table');
$a->sql('ALTER TABLE vacant DROP n; ALTER TABLE vacant ADD n converge.pncounter DEFAULT 0');
$b->sql('INSERT INTO vacant VALUES (1, 5)');
ok( $a->wait_for('SELECT n::bigint FROM vacant', '0'),
	'what another node writes to the former column is not taken');
$_->sql('ALTER TABLE vacant DROP n; ALTER TABLE vacant ADD n converge.pncounter DEFAULT 0')
  for $b, $c;
$b->sql('UPDATE vacant SET n = n + 1');
$g->converged_ok('after a write to the new column', 'vacant');
is($a->sql('SELECT n::bigint FROM vacant'),
	'1', 'what another node writes to the new column is taken');

# --- a node that gets a table after all that has no other column ------------------------------
$a->sql(
	"CREATE TABLE late (id int PRIMARY KEY, n converge.pncounter DEFAULT 0);
	SELECT converge.replicate('late')"
);
$a->sql(
	'INSERT INTO late VALUES (1, 1); ALTER TABLE late DROP n;
	ALTER TABLE late ADD n converge.pncounter DEFAULT 0'
);
for my $n ($b, $c)
{
	$n->sql(
		"CREATE TABLE late (id int PRIMARY KEY, n converge.pncounter DEFAULT 0);
		SELECT converge.replicate('late')"
	);
	$n->sql(sprintf 'INSERT INTO late VALUES (%d, 5)', $n == $b ? 2 : 3);
}
ok($a->wait_for('SELECT id, n::bigint FROM late WHERE id > 1 ORDER BY id', "2|5\n3|5"),
	'what a younger table has is taken at once');

# --- a node that reads the logs of a table from their start ---------------------------------------
# It has the table after one of the others, or both, have been migrated.
for my $when (qw(between after))
{
	my $migrate =
		"ALTER TABLE $when DROP n, DROP k, DROP v; "
	  . "ALTER TABLE $when ADD n converge.pncounter DEFAULT 0, ADD k int DEFAULT 0, "
	  . "ADD v text DEFAULT 'x', ADD w int DEFAULT 7";
	my $write = sub {
		my ($node, $id) = @_;
		my $name = $node->name;
		$node->sql("UPDATE $when SET n = n + 1, k = k + 1, v = '$name' WHERE id = $id");
	};
	my $late = sub {
		$c->sql(
			"CREATE TABLE $when (id int PRIMARY KEY, title text, n converge.pncounter DEFAULT 0,
				k int DEFAULT 0, v text DEFAULT 'x', w int DEFAULT 7);
			SELECT converge.replicate('$when')"
		);
		ok( $c->wait_for("SELECT count(*) FROM $when", '5'),
			"a node gets the rows $when the migrations of the others");
		is($c->sql("SELECT count(*) FROM $when WHERE n::bigint > 1 OR k > 1 OR v = 'old'"),
			'0', 'a node that reads the logs from their start gets no old values');
		$write->($c, 4);
	};
	$_->sql(
		"CREATE TABLE $when (id int PRIMARY KEY, name text, n converge.pncounter DEFAULT 0,
			k int DEFAULT 0, v text DEFAULT 'x'); SELECT converge.replicate('$when')"
	) for $a, $b;
	$a->sql("SELECT converge.set_strategy('$when', 'k', 'counter')");
	$a->sql("INSERT INTO $when SELECT i, i, 10, 10, 'old' FROM generate_series(1, 5) i");
	$g->converged_ok("two nodes have table $when", $when, { nodes => [qw(a b)] });
	$_->sql("ALTER TABLE $when RENAME name TO title") for $a, $b;
	$a->sql("$migrate; SELECT converge.set_strategy('$when', 'k', 'counter')");
	$write->($a, 2);
	$write->($b, 5);
	$late->() if $when eq 'between';
	$b->sql($migrate);
	$write->($b, 3);
	$late->() if $when eq 'after';
	$g->converged_ok('after a node has read the logs from their start', $when);
	is( $_->sql("SELECT id, title, n::bigint, k, v, w FROM $when ORDER BY id"),
		"1|1|0|0|x|7\n2|2|1|1|a|7\n3|3|1|1|b|7\n4|4|1|1|c|7\n5|5|0|0|x|7",
		'the new columns have only what was written to them, on ' . $_->name) for $g->nodes;
}

# --- a node that joins between two such migrations ----------------------------------------------
my @met = qw(met handmade);
my $define = join '; ',
  map { "CREATE TABLE $_ (id int PRIMARY KEY, n converge.pncounter DEFAULT 0, v text DEFAULT 'x')" }
  @met;
my $again = join '; ', map {
		"ALTER TABLE $_ DROP n, DROP v; "
	  . "ALTER TABLE $_ ADD n converge.pncounter DEFAULT 0, ADD v text DEFAULT 'x'"
} @met;
for my $n ($a, $b)
{
	$n->sql($define);
	$n->sql("SELECT converge.replicate('$_')") for @met;
}
$a->sql("INSERT INTO $_ VALUES (1, 10, 'old'), (2, 10, 'old')") for @met;
$g->converged_ok('tables of two nodes', @met, { nodes => [qw(a b)] });
$a->sql($again);
my $dump = PostgreSQL::Test::Utils::tempdir() . '/met.sql';
$a->server->command_ok([ 'pg_dump', '--schema-only', '-t', 'met', '-f', $dump, '-d', $a->connstr ],
	'pg_dump dumps a table for the third node');
$c->server->command_ok([ 'psql', '-Xq', '-v', 'ON_ERROR_STOP=1', '-f', $dump, '-d', $c->connstr ],
	'the third node loads the dump');
$c->sql((split /; /, $define)[1]);
is($c->sql("SELECT converge.join('a')"), 't', 'the third node joins a node that has been migrated');
$b->sql("UPDATE $_ SET n = n + 5, v = 'b' WHERE id = 1; INSERT INTO $_ VALUES (3, 5, 'b')")
  for @met;

for my $n ($a, $c)
{
	ok( $n->wait_for("SELECT count(*) FROM $_ WHERE id = 3", '1'),
		'what the last one writes arrives on ' . $n->name) for @met;
	is($n->sql("SELECT id, n::bigint, v FROM $_ ORDER BY id"),
		"1|0|x\n2|0|x\n3|0|x", "values of dropped columns of $_ are not taken")
	  for @met;
}
$c->sql("UPDATE $_ SET n = n + 1, v = 'c' WHERE id = 2") for @met;
$b->sql($again);
$b->sql("UPDATE $_ SET n = n + 1, v = 'new' WHERE id = 3") for @met;
$g->converged_ok('after a join between two migrations', @met);
is($c->sql("SELECT id, n::bigint, v FROM $_ ORDER BY id"),
	"1|0|x\n2|1|c\n3|1|new", "the new columns of $_ have only what was written to them")
  for @met;
is($c->sql('SELECT count(*) FROM converge.former_columns'),
	'0', 'no node is waited for after the join');

# --- and one that joins a node whose turn is still to come ----------------------------------------
($define, $again) = map { s/handmade/turn/gr } (split /; /, $define)[1], join '; ',
  (split /; /, $again)[ 2, 3 ];
$_->sql("$define; SELECT converge.replicate('turn')") for $a, $b;
$a->sql("INSERT INTO turn VALUES (1, 10, 'old')");
$g->converged_ok('another table of two nodes', 'turn', { nodes => [qw(a b)] });
$b->pause('a');
$a->sql("$again; UPDATE turn SET n = n + 1");
$c->sql($define);
$c->sql("SELECT converge.join('b', false)");
ok( $c->wait_for('SELECT n::bigint, v FROM turn', '10|old'),
	'a node joins one that has not been migrated');
$b->resume('a');
my $waits = qr/column "n" of table "public.turn" is a different column on the origin node/;
ok($_->wait_for('SELECT last_error FROM converge.stat_peers', $waits),
	'the migration is still awaited from ' . $_->name)
  for $b, $c;
$_->sql($again) for $b, $c;
$g->converged_ok('after a join to an unmigrated node', 'turn');
is($c->sql('SELECT n::bigint, v FROM turn'),
	'1|x', 'no old value is left after a join to an unmigrated node');

done_testing();
