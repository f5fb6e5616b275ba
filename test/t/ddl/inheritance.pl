# Tables with inheritance children: each is replicated as a table of its own.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all', one_server => 1);
my ($a, $b) = $g->nodes;

sub rows
{
	return $_[0]->sql(
		"SELECT string_agg(tableoid::regclass || ':' || id || v, ' '
		ORDER BY tableoid::regclass::text, id) FROM $_[1]"
	);
}

sub with_column
{
	return $a->sql(
		"SELECT string_agg(attrelid::regclass::text, ' ' ORDER BY attrelid::regclass::text)
		FROM pg_attribute WHERE attname = '_converge' AND attrelid::regclass::text ~ '^$_[0]'");
}

# converged_ok() reads a table together with its children, whose rows have no state in the parent.
sub equal_ok
{
	my ($what, @tables) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return ok($g->wait_converged(@tables), $what);
}

for my $case (
	[ 'c', 'column', 'column' ],
	[ 'o', 'outside', 'outside' ],
	[ 'm', 'column', 'outside' ],
	[ 'n', 'outside', 'column' ])
{
	my ($p, $parent_state, $child_state) = @$case;
	my @tables = ("${p}_car", "${p}_truck");
	$g->all(
		"CREATE TABLE ${p}_car (id int PRIMARY KEY, v text);
		CREATE TABLE ${p}_truck (load int, PRIMARY KEY (id)) INHERITS (${p}_car);
		CREATE TABLE ${p}_local () INHERITS (${p}_car)");
	$a->sql(
		"INSERT INTO ${p}_car VALUES (1, 'c'); INSERT INTO ${p}_truck
			VALUES (1, 't', 5), (2, 't', 5); INSERT INTO ${p}_local VALUES (1, 'l')"
	);
	$g->all(
		"SELECT converge.replicate('${p}_car', state => '$parent_state'),
		converge.replicate('${p}_truck', state => '$child_state')"
	);
	equal_ok("$parent_state, $child_state: existing rows are replicated", @tables);
	is( rows($b, "${p}_car"),
		"${p}_car:1c ${p}_truck:1t ${p}_truck:2t",
		'each row is in its own table, but for the child that is local');

	$g->pause;
	$a->sql("UPDATE ${p}_car SET v = v || '!' WHERE id = 1");
	$b->sql("UPDATE ${p}_truck SET load = 6; DELETE FROM ${p}_car WHERE id = 2");
	$g->resume;
	equal_ok('writes through the parent are replicated', @tables);
	is( rows($b, "${p}_car") . $a->sql("SELECT load FROM ${p}_truck"),
		"${p}_car:1c! ${p}_truck:1t!6",
		'writes through the parent reach the children');

	# a command for the parent changes the children, on one node first
	my $migration = "SET client_min_messages = warning; ALTER TABLE ${p}_car RENAME v TO w;
		ALTER TABLE ${p}_car ALTER w TYPE text USING upper(w),
		ADD token uuid DEFAULT converge.uuid7()";
	$g->pause;
	$a->sql($migration);
	$b->sql("INSERT INTO ${p}_truck (id, v) VALUES (3, 'late')");
	$b->sql($migration);
	$g->resume;
	equal_ok('the nodes are equal after a migration of the parent', @tables);
	is($a->sql("SELECT w FROM ${p}_truck WHERE id = 3"),
		'LATE', 'the children follow a migration of the parent');
	is($a->sql("SELECT count(*) FROM converge.compare('${p}_car', 'b')"),
		'0', 'compare() sees the parent alone');

	$b->sql("TRUNCATE ${p}_car");
	equal_ok('the nodes are equal after TRUNCATE', @tables);
	is($a->sql("SELECT string_agg(tableoid::regclass::text, ' ') FROM ${p}_car"),
		"${p}_local", 'TRUNCATE of the parent empties the children');
}

# --- who has the column ---------------------------------------------------------------------------
$a->sql(q{INSERT INTO c_truck (id, w) VALUES (7, 'x')});
is(with_column('o_'), '', 'with states outside, no table has the column');
is(with_column('c_'), 'c_car c_local c_truck', 'children inherit the state column');
$a->sql(q{SELECT converge.move_state('c_car', 'outside')});
is(with_column('c_'), 'c_truck',
	'when the parent loses the state column, a child that needs it keeps it');
$a->sql(
	q{SELECT converge.move_state('c_car', 'column'), converge.move_state('c_truck', 'outside')});
is($a->sql('SELECT count(_converge), count(converge.state(t)) FROM c_truck t'),
	'0|1', 'a child with states outside leaves the state column null');
$a->sql(q{UPDATE c_truck SET w = 'y'});
equal_ok('a child with states outside goes on replicating', 'c_truck');
$a->sql('ALTER TABLE c_truck NO INHERIT c_car');
is(with_column('c_'), 'c_car c_local', 'NO INHERIT takes the state column away');
$a->sql('ALTER TABLE c_truck INHERIT c_car');
is(with_column('c_'), 'c_car c_local c_truck', 'INHERIT adds the state column');
$a->sql(q{SELECT converge.unreplicate('c_car')});
is(with_column('c_'), '', 'unreplicate() takes the state column from all children');

# --- states that were copied from the parent are not the child's ----------------------------------
$g->all(
	q{CREATE TABLE log (v text); SELECT converge.replicate('log');
	CREATE TABLE log_old () INHERITS (log)}
);
$a->sql(
	q{INSERT INTO log VALUES ('x'); INSERT INTO log_old SELECT * FROM ONLY log;
	INSERT INTO log_old SELECT * FROM ONLY log}
);
$g->replicate('log_old');
equal_ok('a child without a key, with copies of a row, is equal on both nodes', 'log', 'log_old');
is($b->sql('SELECT count(*) FROM log'), '3', 'a child without a key keeps all copies of a row');

done_testing();
